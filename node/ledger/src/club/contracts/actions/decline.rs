//! `contract.decline`: a party turns a version down, or takes it back.

use dctrl_proto::v1::{Contract, ContractDecline, Refusal};

use super::sign::proposed;
use crate::StateRead;
use crate::club::contracts::{self, parties, review};
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

impl Action for ContractDecline {
    type Plan = Contract;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("contract_id", &self.contract_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Contract, Refusal> {
        let contract = parties::own(view.state, caller, &self.contract_id)?;
        proposed(&contract, self.version)?;
        parties::require_say(view.state, caller, &contract)?;
        Ok(contract)
    }

    fn execute(self, mut contract: Contract, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let by = &caller.signing_member().id;
        let words = format!(
            "{by} has turned down version {}. {}",
            self.version, self.reason
        );
        contracts::write(scope, &contract, by, words.trim_ascii_end());
        contracts::drop_proposed(scope, &mut contract, words.trim_ascii_end());
        review::review(scope, contract);
        self.contract_id
    }

    fn readers(self, state: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        contracts::texts::usage_of(&contracts::find(state, &self.contract_id)?)
            .map(ActionTexts::new)
    }
}
