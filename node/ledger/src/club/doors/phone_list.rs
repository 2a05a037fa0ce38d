//! The part of a door's list that says who may open it by phone.

use dctrl_proto::door::Times;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Door, DoorOpen, Member, MemberId, PhoneKey};

use super::{Entrance, lists};
use crate::StateRead;
use crate::club::phones;
use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::members::keys::MEMBERS;

/// By door and member: the digest of their pass.
pub(super) const TABLE: &[u8] = b"door-phone/";

pub(super) fn key(door: &Door, member_id: &MemberId) -> Vec<u8> {
    text(TABLE, &format!("{}/{member_id}", door.machine_id))
}

/// A member's encoded pass. A key with limits opens the door only as it would for a plain member.
pub(in crate::club) fn pass(
    state: &dyn StateRead,
    at: &Entrance,
    id: &MemberId,
) -> Option<Vec<u8>> {
    let own = at.door.by_phone.then(|| at.for_member(state, id).ok())??;
    let plain = at.as_plain_member(state, id).ok();
    phones::pass(state, id, |_, _, limits| {
        let times = if limits.is_none_or(|it| it.desk) {
            Some(own)
        } else {
            plain
        };
        PhoneKey {
            starts: times.is_some() && phones::may_sign::<DoorOpen>(limits),
            hours: match times {
                Some(Times::During(bits)) => bits.into(),
                _ => 0,
            },
            ..PhoneKey::default()
        }
    })
}

pub(super) fn update(scope: &mut Scope<'_>, at: &Entrance, id: &MemberId) {
    if scope.has(Change::UseStaysPrivate) {
        let right = phones::digest(pass(scope, at, id));
        lists::set_entry(scope, at, key(&at.door, id), right);
    }
}

/// Whether a door has the entries of exactly those who may open it.
pub(super) fn is_right(state: &dyn StateRead, at: &Entrance) -> bool {
    let right = tables::rows(state, MEMBERS).filter_map(|it: Member| {
        Some((
            key(&at.door, &it.id),
            phones::digest(pass(state, at, &it.id))?,
        ))
    });
    right.eq(tables::walk(state, &key(&at.door, &MemberId::NONE)))
}
