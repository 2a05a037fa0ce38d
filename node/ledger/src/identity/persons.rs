//! Sealed personal data, and which nodes hold the keys to it.

mod actions {
    pub(super) mod announce;
    pub(super) mod erase;
    pub(super) mod set;
    pub(super) mod share;
}
pub(crate) mod addresses;
pub(crate) mod consent;
pub(crate) mod custodians;
pub(crate) mod earlier;
pub(crate) mod holders;
pub(crate) mod query;

use dctrl_proto::action::Role;
use dctrl_proto::v1::{MemberId, Person, Refusal};

use crate::StateRead;
use crate::core::caller::{Caller, has_role};
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::keys::text;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{club_records, members};

pub(crate) use actions::set::{SEALED_BYTES_MAX, Writer, change_club, keep_sealed, require_sealed};

pub(crate) const PERSONS: &[u8] = b"person/";
const CUSTODIANS: &[u8] = b"keeper/";
/// The height of the last block that gave data custodians something to do.
const CHANGED: &[u8] = b"persons-changed";

pub(crate) static FEATURE: Feature = Feature {
    name: "persons",
    tables: &[&[PERSONS, CUSTODIANS, CHANGED]],
    actions: actions![KeeperAnnounce, PersonErase, PersonSet, PersonShare],
    derived: &[Derived::Index(&holders::BY_HOLDERS)],
    watched: &[PERSONS],
    ..Feature::NONE
};

/// A member's stored personal data, or an empty record if there is none.
#[must_use]
pub fn person(state: &dyn StateRead, member_id: &MemberId) -> Person {
    tables::read(state, &text(PERSONS, member_id)).unwrap_or_else(|| Person {
        member_id: member_id.to_owned(),
        ..Person::default()
    })
}

pub(crate) fn save(scope: &mut Scope<'_>, person: &Person) {
    scope.put(text(PERSONS, &person.member_id), person);
    wake_custodians(scope);
}

pub(crate) fn wake_custodians(scope: &mut Scope<'_>) {
    let height = scope.height();
    scope.put(CHANGED.to_vec(), &height);
}

/// Refuses all but the member and those who manage the people of their club.
pub(crate) fn require_care(
    state: &dyn StateRead,
    caller: &Caller,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    if caller.member_id()? == member_id {
        return Ok(());
    }
    club_records::require_staff(state, caller, member_id)?;
    require_no_peer(state, caller, member_id)
}

/// No operator redirects the email of another one, or of a copayer.
pub(crate) fn require_no_peer(
    state: &dyn StateRead,
    caller: &Caller,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    let is_peer = members::find(state, member_id)
        .is_some_and(|it| has_role(&it, Role::Operator) || has_role(&it, Role::Copayer));
    ensure(!is_peer || caller.member_id()? == member_id, || {
        denied(reason!("member.together/themselves"))
    })
}
