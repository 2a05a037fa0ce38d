//! Members: who they are, and with which keys they sign.

mod actions {
    pub(super) mod add_key;
    pub(super) mod leave;
    pub(super) mod revoke_key;
    pub(super) mod set;
    pub(super) mod suspend;
}
mod change;
mod holding;
pub(crate) mod keys;
pub(crate) mod limits;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod suspension;

pub(crate) use holding::{KEYS_MAX, all_keys, require_room, require_unheld, save};

use dctrl_proto::action::Role;
use dctrl_proto::v1::{
    Genesis, Member, MemberEvent, MemberId, MemberStatus, Refusal, SignInState, TabView,
};
use prost::Message;

use crate::StateRead;
use crate::core::caller::{Principal, has_role, hold_key};
use crate::core::feature::{self, Feature};
use crate::core::genesis::{Problems, Unique};
use crate::core::index::{Derived, Index};
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::tree::Provable;
use crate::identity::club_records;
use crate::identity::responsibility::quota::Quota;

pub(crate) use actions::set::check_member;

pub(crate) static FEATURE: Feature = Feature {
    name: "members",
    tables: &[keys::TABLES],
    actions: actions![KeyAdd, KeyRevoke, MemberLeave, MemberSet, MemberSuspend],
    records: &[records::MEMBERS],
    personal: &[PersonalTable::of_texts(keys::MEMBERS, texts)],
    check,
    found,
    audit: holding::audit,
    provable: &[Provable {
        table: keys::MEMBERS,
        shown: |_, reader, id| crate::core::audience::require_self(reader, &id.into()),
    }],
    derived: &[Derived::Index(&OPERATORS)],
    ..Feature::NONE
};

/// Operators and copayers answer to the whole federation, so a name that they have in clear stays so.
fn texts(state: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut member: Member = tables::decode(key, value);
    let site_id = club_records::site_of(state, &member.id);
    if !has_role(&member, Role::Operator) && !has_role(&member, Role::Copayer) {
        visit(
            &TextUse::profile(&site_id, &member.id, true),
            &mut member.name,
        );
    }
    for key in &mut member.keys {
        visit(
            &TextUse::profile(&site_id, &member.id, false),
            &mut key.label,
        );
    }
    member.encode_to_vec()
}

/// Only those with a key count, since only they can sign. One who leaves frees their place.
pub(crate) static QUOTA: Quota = Quota {
    things: "members",
    reason: |max| reason!("member.quota", max),
    max: 20_000,
    binds_sole_operator: false,
};

/// The operators who may act, in one group without a name.
static OPERATORS: Index = Index {
    name: "operators",
    table: keys::MEMBERS,
    groups: |key, value| {
        let row: Member = tables::decode(key, value);
        Vec::from_iter(is_operator(&row).then(String::new))
    },
};

/// The member with this id.
pub(crate) fn find(state: &dyn StateRead, id: &MemberId) -> Option<Member> {
    tables::read(state, &keys::member(id))
}

/// The same, or NOTFOUND.
pub(crate) fn require(state: &dyn StateRead, id: &MemberId) -> Result<Member, Refusal> {
    find(state, id).ok_or_else(|| not_found(reason!("member/unknown", id)))
}

/// What the ledger keeps about the member's ways in.
pub(crate) fn sign_in_state(state: &dyn StateRead, id: &MemberId) -> SignInState {
    tables::read(state, &keys::sign_in(id)).unwrap_or_default()
}

/// Whether they have ever been able to sign. Somebody whom a club has listed has not.
pub(crate) fn has_signed_in(state: &dyn StateRead, member: &Member) -> bool {
    !member.key.is_empty() || sign_in_state(state, &member.id).had_everyday_key
}

/// Whether the member runs a part of the federation, and may act.
pub(crate) fn is_operator(member: &Member) -> bool {
    member.status() == MemberStatus::Active && has_role(member, Role::Operator)
}

/// The operators who may act, by id.
pub(crate) fn operators(state: &dyn StateRead) -> Vec<Member> {
    OPERATORS.rows(state, "")
}

pub(crate) fn has_several_operators(state: &dyn StateRead) -> bool {
    OPERATORS.first::<Member>(state, "", 2).len() > 1
}

fn check(genesis: &Genesis, problems: &mut Problems) {
    problems.size("members", genesis.members.len());
    let mut ids = Unique::default();
    for (index, member) in genesis.members.iter().enumerate() {
        let at = format!("members[{index}]");
        problems.take(check_member(&at, member));
        if !member.keys.is_empty() {
            problems.add(format!("{at}.keys"), reason!("member.keys"));
        }
        problems.take(ids.claim("genesis.duplicate", member.id.as_bytes(), at + ".id"));
    }
}

fn found(scope: &mut Scope<'_>, genesis: &Genesis) {
    for member in &genesis.members {
        let who = Principal::Member(member.id.clone());
        hold_key(scope, &who, &[], &member.key);
        scope.put(keys::member(&member.id), member);
    }
}

/// A member's balance and debt.
pub(crate) fn tab(state: &dyn StateRead, member_id: &MemberId) -> TabView {
    let read = feature::all().find_map(|feature| feature.member_tab);
    read.expect("one feature keeps the tabs")(state, member_id)
}

/// The operator whose quotas a member uses. Leaving their home site does not change it.
pub(crate) fn counted_for(state: &dyn StateRead, id: &MemberId) -> MemberId {
    QUOTA
        .holder(state, id)
        .unwrap_or_else(|| super::responsibility::for_member(state, id))
}

/// Has an entry added to a member's history.
pub(crate) fn record_change(scope: &mut Scope<'_>, event: &MemberEvent) {
    for feature in scope.features() {
        (feature.member_changed)(scope, event.clone());
    }
}
