//! Reads of members.

use dctrl_proto::v1::{Member, MemberId, MemberStatus};

use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::page::{Page, kept_by_id};
use crate::identity::members::{keys, records};
use crate::identity::visibility;

/// The members that `reader` may see, by id.
#[must_use]
pub fn members(state: &dyn StateRead, reader: &Reader, limit: usize, after: &str) -> Page<Member> {
    let shown = |row: &Member| visibility::shows(state, reader, || records::member(row.clone()));
    let id = |row: &Member| row.id.to_string();
    kept_by_id(state, keys::MEMBERS, limit, after, shown, id)
}

/// Looks up a member without checking access.
#[must_use]
pub fn member(state: &dyn StateRead, id: &MemberId) -> Option<Member> {
    super::find(state, id)
}

/// A member's sign-in state, or `None` if there is no such member.
#[must_use]
pub fn sign_in_state(state: &dyn StateRead, id: &MemberId) -> Option<dctrl_proto::v1::SignInState> {
    super::find(state, id).map(|_| super::sign_in_state(state, id))
}

/// The active members who have signed in on some device.
#[must_use]
pub fn members_with_keys(state: &dyn StateRead) -> Vec<MemberId> {
    crate::core::tables::rows::<Member>(state, keys::MEMBERS)
        .filter(|it| {
            it.status() == MemberStatus::Active && !(it.key.is_empty() && it.keys.is_empty())
        })
        .map(|it| it.id)
        .collect()
}
