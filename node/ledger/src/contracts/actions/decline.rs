//! `contract.decline`: a party turns a version down, or takes it back.

use dctrl_proto::v1::{Contract, ContractDecline, Refusal};

use super::sign::proposed;
use crate::contracts::{self, parties, review};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

impl Action for ContractDecline {
    type Plan = Contract;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("contract_id", &self.contract_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Contract, Refusal> {
        let (contract, id) = (
            parties::own(view.state, caller, &self.contract_id)?,
            caller.member_id()?,
        );
        let has_say = proposed(&contract, self.version)?.proposed_by == id
            || contract.member_ids.iter().any(|one| one == id)
            || parties::is_site(view.state, caller, &contract);
        ensure(has_say, || {
            denied(
                "contract.party",
                "One operator does not speak for the federation: leave it unsigned.",
            )
        })?;
        Ok(contract)
    }

    fn execute(self, mut contract: Contract, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let by = caller.member_id().unwrap_or_default();
        let words = format!(
            "{by} has turned down version {}. {}",
            self.version, self.reason
        );
        contracts::write(scope, &contract, by, words.trim_ascii_end());
        contracts::drop_proposed(scope, &mut contract, words.trim_ascii_end());
        review::review(scope, contract);
        self.contract_id
    }
}
