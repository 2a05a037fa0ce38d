//! `contract.notice`: one party ends it, as early as its terms allow.

use dctrl_proto::v1::{Contract, ContractNotice, ContractVersion, MemberId, Refusal};

use crate::club::contracts::{self, membership, parties, review};
use crate::club::dues;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;

impl Action for ContractNotice {
    type Plan = Contract;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("contract_id", &self.contract_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Contract, Refusal> {
        let (state, id) = (view.state, caller.member_id()?);
        let mut contract = parties::own(state, caller, &self.contract_id)?;
        ensure(contract.binds(), || {
            precond(reason!("contract.state/not_binding"))
        })?;
        let is_bound = contract
            .agreed()
            .any(|one| one.says().member_ids().any(|one| one == id));
        ensure(
            is_bound || parties::is_site(state, caller, &contract),
            || denied(reason!("contract.party/notice")),
        )?;
        ensure(!contract.agreed().all(ContractVersion::is_decided), || {
            precond(reason!("contract.decided"))
        })?;
        let today = club_records::zone(state, &contract.site_id).day(view.time_ms);
        let earliest = |one: &ContractVersion| {
            let (terms, from) = (one.says(), dues::day(&one.from_on));
            let least =
                (terms.term_months > 0).then(|| from.plus_months(terms.term_months).plus(-1));
            let day = today
                .plus(terms.notice_days)
                .max(least.unwrap_or(today))
                .max(dues::day(&contract.first_on));
            membership::period_end(state, terms, day)
        };
        let paid = contract
            .agreed()
            .filter_map(|one| membership::paid_until(state, one.says()));
        let last = contract
            .agreed()
            .map(earliest)
            .chain(paid)
            .max()
            .unwrap_or(today);
        ensure(contract.reaches(&last.plus(1).to_string()), || {
            precond(reason!("contract.ends", last_on = contract.last_on))
        })?;
        (contract.last_on, contract.notice_by) = (last.to_string(), id.to_owned());
        Ok(contract)
    }

    fn execute(self, mut contract: Contract, scope: &mut Scope<'_>, _: &Caller) -> String {
        let words = format!(
            "{} has given notice. It ends with {}.",
            contract.notice_by, contract.last_on
        );
        // Signatures from before would undo the notice.
        contracts::drop_proposed(scope, &mut contract, &words);
        contracts::write(scope, &contract, &MemberId::NONE, &words);
        review::review(scope, contract);
        self.contract_id
    }
}
