//! The accounts of recorded cash, and whose debt each of them is.
//!
//! Everybody who records cash has a cash box, `asset:cash:<member>`. It belongs to one operator for good.
//! Somebody who also works for a second operator has another, `asset:cash:<member>:<operator>`.

use dctrl_proto::action::Role;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::MemberId;

use crate::StateRead;
use crate::core::caller::has_role;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::rights;
use crate::identity::{members, responsibility};
use crate::money::books;

/// By account: the operator's id.
const OWNERS: &[u8] = b"cash-box-owner/";
/// The non-empty cash boxes, by operator and account.
const FILLED: &[u8] = b"cash-box-filled/";

pub(super) const TABLES: &[&[u8]] = &[OWNERS, FILLED];

pub(super) fn owner(state: &dyn StateRead, account: &str) -> Option<MemberId> {
    tables::read::<String>(state, &text(OWNERS, account)).map(MemberId::from)
}

/// The operator who owes the cash that somebody records for a member. An operator owes it
/// themselves, and staff record for the operator of their site.
pub(crate) fn debtor(state: &dyn StateRead, by: &MemberId, member_id: &MemberId) -> MemberId {
    if members::find(state, by).is_some_and(|one| has_role(&one, Role::Operator)) {
        return by.clone();
    }
    let members_own = responsibility::for_member(state, member_id);
    let sites = rights::tops(state, by, Permission::Cash);
    let operators = sites.iter().map(|id| responsibility::for_site(state, id));
    operators
        .min_by_key(|id| *id != members_own)
        .unwrap_or_default()
}

/// The account in which somebody records cash for an operator.
pub(crate) fn account(state: &dyn StateRead, by: &MemberId, operator_id: &MemberId) -> String {
    let first = format!("{}{by}", books::CASH);
    match owner(state, &first) {
        Some(owner) if owner != operator_id => format!("{first}:{operator_id}"),
        _ => first,
    }
}

/// Assigns a cash box to an operator, unless it already has an owner.
pub(crate) fn open(scope: &mut Scope<'_>, account: &str, operator_id: &MemberId) {
    if owner(scope, account).is_none() {
        scope.put(text(OWNERS, account), &operator_id.to_string());
    }
}

pub(super) fn set_filled(scope: &mut Scope<'_>, account: &str, operator_id: &MemberId, is: bool) {
    let key = text(FILLED, &format!("{operator_id}/{account}"));
    match is {
        true => scope.put_bytes(key, &[]),
        false => scope.delete(key),
    }
}

/// The first `count` of an operator's cash boxes that are not empty.
pub(super) fn filled(state: &dyn StateRead, operator_id: &MemberId, count: usize) -> Vec<String> {
    let prefix = text(FILLED, &format!("{operator_id}/"));
    let rows = state.scan(&prefix, None, count).into_iter();
    rows.map(|(key, _)| String::from_utf8_lossy(&key[prefix.len()..]).into_owned())
        .collect()
}
