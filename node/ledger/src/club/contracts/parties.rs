//! Who is a party to a contract, and who has still to sign.
//!
//! What a site earns lies in the common wallet, so that the federation is a party wherever it is
//! shared: no operator gives it away alone.

use std::collections::BTreeSet;

use dctrl_proto::action::Role;
use dctrl_proto::contract::FEDERATION;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Contract, ContractKind, ContractVersion, MemberId, Refusal};

use crate::StateRead;
use crate::club::contracts;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, not_found};
use crate::core::scope::View;
use crate::core::votes::majority;
use crate::identity::members;
use crate::identity::sites::{self, rights};

fn manages(view: &View<'_>, member_id: &MemberId, contract: &Contract) -> bool {
    rights::has_while_active(view.state, member_id, &contract.site_id, Permission::Manage)
}

/// Whether the signer can speak for the site.
pub(super) fn is_site(state: &dyn StateRead, caller: &Caller, contract: &Contract) -> bool {
    caller
        .member_id()
        .is_ok_and(|id| rights::has_while_active(state, id, &contract.site_id, Permission::Manage))
}

/// Whether the signer is a party, or can speak for one.
pub(super) fn is_party(state: &dyn StateRead, caller: &Caller, contract: &Contract) -> bool {
    caller
        .member_id()
        .is_ok_and(|id| contract.member_ids.iter().any(|one| one == id))
        || is_site(state, caller, contract)
        || (contract.kind() == ContractKind::RevenueShare && caller.has(Role::Operator))
}

/// Refuses who may not put an end to the version that is being signed.
pub(super) fn require_say(
    state: &dyn StateRead,
    caller: &Caller,
    contract: &Contract,
) -> Result<(), Refusal> {
    let id = caller.member_id()?;
    let has_say = contract
        .proposed
        .as_ref()
        .is_none_or(|one| one.proposed_by == id)
        || contract.member_ids.iter().any(|one| one == id)
        || is_site(state, caller, contract);
    ensure(has_say, || denied(reason!("contract.party/federation")))
}

/// A contract binds more than a key's daily sum.
pub(super) fn require_key(caller: &Caller) -> Result<(), Refusal> {
    ensure(caller.has_admin_key(), || {
        denied(reason!("key.limited/contract"))
    })
}

/// A contract of the signer's. That of others is answered like one that is not there.
pub(super) fn own(state: &dyn StateRead, caller: &Caller, id: &str) -> Result<Contract, Refusal> {
    require_key(caller)?;
    let found = contracts::find(state, id).filter(|one| is_party(state, caller, one));
    found.ok_or_else(|| not_found(reason!("contract/not_a_party", id)))
}

/// Who has not signed a version, by the roles that its signers have now. Whom an earlier one
/// names has to agree to lose their part.
pub(super) fn awaited(
    view: &View<'_>,
    contract: &Contract,
    version: &ContractVersion,
) -> Vec<String> {
    let state = view.state;
    let named = contract
        .agreed()
        .chain([version])
        .flat_map(|one| one.says().member_ids());
    let named = BTreeSet::from_iter(named).into_iter();
    let mut awaits: Vec<String> = named
        .filter(|id| !version.is_signed_by(id))
        .map(|id| format!("member/{id}"))
        .collect();
    let for_site = version
        .signatures
        .iter()
        .any(|one| manages(view, &one.member_id, contract));
    if !for_site && sites::find(state, &contract.site_id).is_some() {
        awaits.push(format!("site/{}", contract.site_id));
    }
    if contract.kind() == ContractKind::RevenueShare {
        let all = members::operators(state);
        if all
            .iter()
            .filter(|one| version.is_signed_by(&one.id))
            .count()
            < majority(all.len())
        {
            awaits.push(FEDERATION.to_owned());
        }
    }
    awaits
}

/// All who answer for it.
pub(super) fn people(view: &View<'_>, contract: &Contract) -> BTreeSet<MemberId> {
    let mut all = rights::holders(view, &contract.site_id, Permission::Manage);
    all.extend(
        contract
            .live()
            .flat_map(|one| one.says().member_ids())
            .cloned(),
    );
    if contract.kind() == ContractKind::RevenueShare {
        all.extend(members::operators(view.state).into_iter().map(|one| one.id));
    }
    all
}
