//! Contracts have versions that all parties sign, and terms that the ledger enforces.
//!
//! Once a version is proposed, its terms never change. [`review`] handles everything that depends
//! on time. [`splits`], [`rent`] and the clubs put the terms into effect.

mod actions {
    pub(super) mod decline;
    pub(super) mod notice;
    pub(super) mod propose;
    pub(super) mod sign;
}
pub(crate) mod decided;
mod keys;
pub(crate) mod membership;
mod parties;
pub(crate) mod query;
pub(crate) mod reach;
mod rent;
mod review;
pub(crate) mod splits;
mod terms;
pub(crate) mod texts;
pub(crate) mod verify;

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Contract, ContractKind, ContractState, ContractVersion, MailKind, MemberId, Refusal, Sats,
    SiteId,
};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::{Derived, Index};
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::precond;
use crate::core::scope::Scope;
use crate::core::search::{Document, Searchable};
use crate::core::tables;
use crate::jobs::email;

pub(crate) static FEATURE: Feature = Feature {
    name: "contracts",
    tables: &[keys::TABLES],
    actions: actions![
        ContractDecline,
        ContractNotice,
        ContractPropose,
        ContractSign
    ],
    records: &[CONTRACTS],
    deadlines: &[&review::REVIEWS],
    conclude: decided::adopt,
    derived: &[Derived::Index(&LIVE)],
    personal: texts::TABLES,
    blocks_erasure: texts::blocks_erasure,
    blocks_member_leaving: require_unbound,
    machine_move_parties: reach::move_parties,
    blocks_site_removal: &[
        SiteBlocker::any(3, || reason!("part/site_contracts"), exist_at).reserving(exist_at),
    ],
    waits_after_leap: true,
    ..Feature::NONE
};

/// Indexes the contracts that still matter, since anybody can propose one and failed proposals are
/// kept for ever. `site/ID` and `member/ID` list contracts that are binding or have money owing.
/// `offer/SITE/MEMBER` lists memberships that are only proposed.
static LIVE: Index = Index {
    name: "live-contracts",
    table: keys::CONTRACTS,
    groups: |key, value| {
        let row: Contract = tables::decode(key, value);
        if !row.binds() && row.owed_sats == Sats::ZERO {
            let is_offer = row.proposed.is_some() && row.kind() == ContractKind::Membership;
            let members = row.member_ids.iter().filter(|_| is_offer);
            return members
                .map(|id| format!("offer/{}/{id}", row.site_id))
                .collect();
        }
        let members = row.member_ids.iter().map(|id| format!("member/{id}"));
        members.chain([format!("site/{}", row.site_id)]).collect()
    },
};

/// The contracts that all parties have ever agreed to, by site.
pub(crate) static AGREED_BY_SITE: Index = Index {
    name: "agreed-contracts",
    table: keys::CONTRACTS,
    groups: |key, value| {
        let row: Contract = tables::decode(key, value);
        let is_agreed = row.current.is_some() || row.next.is_some();
        Vec::from_iter(is_agreed.then(|| row.site_id.into()))
    },
};

const CONTRACTS: Source = Source {
    number: 31,
    topic: "contract",
    // Use the current parties, so that a former party cannot see past events either.
    audience: Audience::Member(|state, event| {
        let now = match event {
            Event::Contract(it) => find(state, &it.id),
            _ => None,
        };
        Whose::Circle(now.map_or_else(Circle::default, |now| Circle {
            members: now.member_ids,
            staff_of: vec![now.site_id],
            ..Circle::default()
        }))
    }),
    table: keys::CONTRACTS,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    search: Some(Searchable {
        kind: "contract",
        position: 10,
        document,
    }),
    ..Source::DEFAULT
};

fn record(contract: Contract) -> RecordEvent {
    RecordEvent::new("contract", Event::Contract(contract))
}

pub(crate) fn find(state: &dyn StateRead, id: &str) -> Option<Contract> {
    // A contract can be far larger than a declared cost covers.
    tables::read_listed(state, &keys::contract(id))
}

/// Loads the contracts listed under an index prefix.
fn listed(state: &dyn StateRead, index: &[u8]) -> Vec<Contract> {
    tables::rows(state, index)
        .filter_map(|id: String| find(state, &id))
        .collect()
}

/// The memberships of a club that are proposed to a member, and do not bind yet.
fn offers(state: &dyn StateRead, site_id: &SiteId, member_id: &MemberId) -> Vec<Contract> {
    if LIVE.is_complete(state) {
        return LIVE.rows(state, &format!("offer/{site_id}/{member_id}"));
    }
    let mut all = listed(state, &keys::of_member(member_id));
    all.retain(|one| {
        let is_open = one.proposed.is_some() && !one.binds() && one.owed_sats == Sats::ZERO;
        is_open && one.kind() == ContractKind::Membership && one.site_id == site_id
    });
    all
}

/// A member's binding or unpaid contracts. Until the index is built, this returns all of theirs.
fn of_member(state: &dyn StateRead, id: &MemberId) -> Vec<Contract> {
    match LIVE.is_complete(state) {
        true => LIVE.rows(state, &format!("member/{id}")),
        false => listed(state, &keys::of_member(id)),
    }
}

/// Like `of_member`, but for a site.
fn of_site(state: &dyn StateRead, id: &SiteId) -> Vec<Contract> {
    match LIVE.is_complete(state) {
        true => LIVE.rows(state, &format!("site/{id}")),
        false => listed(state, &keys::of_site(id)),
    }
}

/// Whether a site has ever had a contract.
pub(crate) fn exist_at(state: &dyn StateRead, site_id: &SiteId) -> bool {
    !state.scan(&keys::of_site(site_id), None, 1).is_empty()
}

/// Refuses while a contract binds the member, or they owe for one.
fn require_unbound(state: &dyn StateRead, member_id: &MemberId) -> Result<(), Refusal> {
    let names = |one: &ContractVersion| one.says().member_ids().any(|id| id == member_id);
    let mut all = of_member(state, member_id).into_iter();
    match all.find(|one| (one.binds() || one.owed_sats > Sats::ZERO) && one.agreed().any(names)) {
        Some(contract) => Err(precond(reason!(
            "member.contract",
            contract_id = contract.id
        ))),
        None => Ok(()),
    }
}

/// Saves a version next to its contract, with the document that it was proposed in.
fn file(scope: &mut Scope<'_>, contract_id: &str, version: &mut ContractVersion) {
    let key = keys::version(contract_id, version.number);
    if let Some(before) = tables::read::<ContractVersion>(scope, &key) {
        version.document = before.document;
    }
    scope.put(key, version);
    version.document.clear();
}

/// Abandons the proposed version. A contract that was never agreed becomes void.
fn drop_proposed(scope: &mut Scope<'_>, contract: &mut Contract, why: &str) {
    if let Some(mut version) = contract.proposed.take() {
        why.clone_into(&mut version.dropped);
        file(scope, &contract.id, &mut version);
    }
    if contract.state() == ContractState::Proposed {
        contract.set_state(ContractState::Void);
    }
}

/// Saves and emits the contract if it has changed.
fn save(scope: &mut Scope<'_>, mut contract: Contract) {
    let first = contract.live().next().map(|one| one.says().title.clone());
    if let Some(title) = first {
        let named = contract.live().flat_map(|one| one.says().member_ids());
        let named = std::collections::BTreeSet::from_iter(named.cloned());
        (contract.title, contract.member_ids) = (title, named.into_iter().collect());
    }
    let before = find(scope, &contract.id);
    if before.as_ref() == Some(&contract) {
        return;
    }
    for key in before.iter().flat_map(keys::indexes) {
        scope.delete(key);
    }
    for key in keys::indexes(&contract) {
        scope.put(key, &contract.id);
    }
    scope.put(keys::contract(&contract.id), &contract);
    scope.emit_record(record(contract));
}

/// Emails everybody responsible for the contract, except the member `but`.
fn write(scope: &mut Scope<'_>, contract: &Contract, but: &MemberId, what: &str) {
    let words = format!("Contract {}: {what}", contract.id);
    for id in parties::people(&scope.view(), contract)
        .iter()
        .filter(|id| *id != but)
    {
        email::enqueue(scope, id, &SiteId::NONE, MailKind::Contract, &words);
    }
}

fn document(event: &Event) -> Option<Document> {
    let Event::Contract(it) = event else {
        return None;
    };
    let kind = it.kind().words();
    let terms = it
        .live()
        .flat_map(|one| [one.says().text.as_str(), &one.says().title]);
    let mut parts = Vec::from_iter(terms.filter(|part| **part != it.title));
    parts.extend([kind.as_str(), &it.site_id, &it.id]);
    parts.extend(it.member_ids.iter().map(MemberId::as_str));
    let mut seen = BTreeSet::new();
    parts.retain(|part| seen.insert(*part));
    Some(Document {
        time_ms: it.live().next_back().map_or(0, |one| one.proposed_at_ms),
        ..Document::new(&it.id, &it.title, &parts)
    })
}
