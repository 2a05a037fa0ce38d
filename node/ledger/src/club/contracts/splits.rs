//! Writes the shares of a revenue contract to the records that each sale reads.

use dctrl_proto::v1::{Contract, ContractSplit};

use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::payouts::{shares, splits};

/// Its present version holds from now on.
pub(super) fn begin(scope: &mut Scope<'_>, contract: &Contract) {
    let key = splits::key(&contract.site_id);
    let current = contract.current.as_ref();
    let terms = current.expect("a version has just begun").says();
    let before: ContractSplit = tables::read(scope, &key).unwrap_or_default();
    let split = ContractSplit {
        contract_id: contract.id.clone(),
        shares: terms.shares.clone(),
        budget_per_mille: terms.budget_per_mille,
        since_height: scope.height(),
    };
    scope.put(key, &split);
    shares::release(scope, before.shares.into_iter().map(|one| one.member_id));
}

/// It holds no more, if it did.
pub(super) fn end(scope: &mut Scope<'_>, contract: &Contract) {
    let key = splits::key(&contract.site_id);
    if let Some(split) =
        tables::read(scope, &key).filter(|it: &ContractSplit| it.contract_id == contract.id)
    {
        scope.delete(key);
        shares::release(scope, split.shares.into_iter().map(|one| one.member_id));
    }
}
