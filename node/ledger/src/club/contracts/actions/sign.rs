//! `contract.sign`: adds a signature. The version is agreed once all parties have signed.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{
    Contract, ContractKind, ContractSign, ContractSignature, ContractState, ContractVersion,
    MemberKey, Refusal,
};
use prost::Message;

use crate::club::contracts::{self, parties, review, terms};
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, exhausted, exists, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, key_kinds};
use crate::identity::club_records;

/// Signatures are stored verbatim. One made with the largest RSA key is about 1,300 bytes.
const SIGNATURE_BYTES_MAX: usize = 2048;

/// Beyond this many signatures, a version only accepts those that it may still need.
const SPARE_SIGNATURES_MAX: usize = 32;

/// Limits signatures, as each contract event carries them all and a site's managers are unlimited.
fn require_room(
    view: &View<'_>,
    caller: &Caller,
    contract: &Contract,
    version: &ContractVersion,
) -> Result<(), Refusal> {
    ensure(caller.signed.encoded_len() <= SIGNATURE_BYTES_MAX, || {
        invalid(
            "",
            reason!("contract.signature_size", max = SIGNATURE_BYTES_MAX),
        )
    })?;
    // A site may need a new signature each time that its signer loses their role.
    let count = version.signatures.len();
    let for_site = || {
        let awaits = parties::awaited(view, contract, version);
        count < 2 * SPARE_SIGNATURES_MAX && awaits.contains(&format!("site/{}", contract.site_id))
    };
    let is_named = contract
        .member_ids
        .iter()
        .any(|id| caller.member_id() == Ok(id));
    let has_room = count < SPARE_SIGNATURES_MAX || is_named || caller.has(Role::Operator);
    ensure(has_room || for_site(), || {
        exhausted(reason!("contract.signatures"))
    })
}

/// The version with this number, if it is the one that is being signed.
pub(super) fn proposed(contract: &Contract, number: u32) -> Result<&ContractVersion, Refusal> {
    let open = contract
        .proposed
        .as_ref()
        .filter(|one| one.number == number);
    open.ok_or_else(|| {
        aborted(reason!(
            "contract.version/not_proposed",
            number,
            version = contract.version
        ))
    })
}

impl Action for ContractSign {
    type Plan = (Contract, ContractVersion);

    const COST: u64 = 100;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("contract_id", &self.contract_id)?;
        ids::bytes32("digest", &self.digest)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let contract = parties::own(view.state, caller, &self.contract_id)?;
        let mut version = proposed(&contract, self.version)?.clone();
        ensure(version.digest == self.digest, || {
            aborted(reason!("contract.digest/version"))
        })?;
        let member_id = caller.member_id()?.to_owned();
        ensure(!version.is_signed_by(&member_id), || {
            exists(reason!("contract.signed/already"))
        })?;
        require_room(view, caller, &contract, &version)?;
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
        version.awaits = parties::awaited(view, &contract, &version);
        let from = terms::first_day(
            version.says(),
            club_records::zone(view.state, &contract.site_id).day(view.time_ms),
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
            contracts::write(scope, &contract, &caller.signing_member().id, &words);
        } else {
            contract.proposed = Some(version);
        }
        review::review(scope, contract);
        self.contract_id
    }
}

/// Marks a version as agreed. It replaces any version that has not started, and cancels any notice.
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
