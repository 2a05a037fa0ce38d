//! How each site's earnings are shared now: what a sale reads, without the contract's text.

use dctrl_proto::v1::{Contract, ContractSplit, Share};

use crate::StateRead;
use crate::contracts::keys;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::payouts::shares;

/// A site's own, or else that of all sites.
pub(crate) fn of(state: &dyn StateRead, site_id: &str) -> Option<ContractSplit> {
    tables::read(state, &keys::split(site_id)).or_else(|| tables::read(state, &keys::split("")))
}

/// All shares, those that began last at the end.
pub(crate) fn shares(state: &dyn StateRead) -> Vec<Share> {
    let mut all: Vec<ContractSplit> = tables::rows(state, keys::SPLITS).collect();
    all.sort_by_key(|one| one.since_height);
    all.into_iter().flat_map(|one| one.shares).collect()
}

/// Its present version holds from now on.
pub(super) fn begin(scope: &mut Scope<'_>, contract: &Contract) {
    let (key, terms) = (
        keys::split(&contract.site_id),
        contract
            .current
            .clone()
            .unwrap_or_default()
            .terms
            .unwrap_or_default(),
    );
    let before: ContractSplit = tables::read(scope, &key).unwrap_or_default();
    let split = ContractSplit {
        contract_id: contract.id.clone(),
        shares: terms.shares,
        budget_per_mille: terms.budget_per_mille,
        since_height: scope.height(),
    };
    scope.put(key, &split);
    shares::release(scope, before.shares.into_iter().map(|one| one.member_id));
}

/// It holds no more, if it did.
pub(super) fn end(scope: &mut Scope<'_>, contract: &Contract) {
    let key = keys::split(&contract.site_id);
    if let Some(split) =
        tables::read(scope, &key).filter(|it: &ContractSplit| it.contract_id == contract.id)
    {
        scope.delete(key);
        shares::release(scope, split.shares.into_iter().map(|one| one.member_id));
    }
}
