//! `contract.sign`: one more signature; with the last one the version is agreed.

use dctrl_proto::v1::{
    Contract, ContractKind, ContractSign, ContractSignature, ContractState, ContractVersion,
    MemberKey, Refusal,
};

use crate::clubs;
use crate::contracts::{self, parties, review, terms};
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, exists};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, key_kinds};

/// The version with this number, if it is the one that is being signed.
pub(super) fn proposed(contract: &Contract, number: u32) -> Result<&ContractVersion, Refusal> {
    let open = contract
        .proposed
        .as_ref()
        .filter(|one| one.number == number);
    open.ok_or_else(|| {
        aborted(
            "contract.version",
            format!(
                "Version {number} is not being signed; the contract is at version {}.",
                contract.version
            ),
        )
    })
}

impl Action for ContractSign {
    type Plan = (Contract, ContractVersion);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("contract_id", &self.contract_id)?;
        ids::bytes32("digest", &self.digest)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let contract = parties::own(view.state, caller, &self.contract_id)?;
        let mut version = proposed(&contract, self.version)?.clone();
        ensure(version.digest == self.digest, || {
            aborted(
                "contract.digest",
                "This version has another text than the one that you mean.",
            )
        })?;
        let member_id = caller.member_id()?.to_owned();
        ensure(!version.is_signed_by(&member_id), || {
            exists("contract.signed", "You have signed it already.")
        })?;
        let MemberKey { kind, public, .. } =
            key_kinds::find(view.state, &caller.key).unwrap_or_default();
        version.signatures.push(ContractSignature {
            member_id,
            key: Some(MemberKey {
                key: caller.key.to_vec(),
                kind,
                public,
                ..MemberKey::default()
            }),
            action: Some((*caller.signed).clone()),
            time_ms: view.time_ms,
        });
        version.awaits = parties::awaited(view.state, &contract, &version);
        let from = terms::first_day(
            version.says(),
            clubs::zone(view.state, &contract.site_id).day(view.time_ms),
        );
        terms::require(view, &contract, version.says(), from)?;
        if version.awaits.is_empty() {
            version.from_on = from.to_string();
        }
        Ok((contract, version))
    }

    fn execute(
        self,
        (mut contract, mut version): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        if version.awaits.is_empty() {
            version.agreed_height = scope.height();
        }
        contracts::file(scope, &contract.id, &mut version);
        if version.awaits.is_empty() {
            let words = format!(
                "All have signed version {}. It holds from {}.",
                version.number, version.from_on
            );
            agree(&mut contract, version);
            contracts::write(
                scope,
                &contract,
                caller.member_id().unwrap_or_default(),
                &words,
            );
        } else {
            contract.proposed = Some(version);
        }
        review::review(scope, contract);
        self.contract_id
    }
}

/// It takes the place of one that has not begun, and of a notice.
fn agree(contract: &mut Contract, version: ContractVersion) {
    if contract.current.is_none() {
        contract.set_state(ContractState::Agreed);
        contract.first_on.clone_from(&version.from_on);
        if contract.kind() == ContractKind::Hosting {
            contract.next_on.clone_from(&version.from_on);
        }
    }
    contract.last_on.clone_from(&version.says().ends_on);
    contract.notice_by.clear();
    (contract.proposed, contract.next) = (None, Some(version));
}
