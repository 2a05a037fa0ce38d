//! What becomes of a member's records in the workshop when they are erased, or merged into another.

use dctrl_proto::v1::{
    Booking, MemberId, Qualification, SiteId, TextReaders, Tool, ToolFault, ToolSession, Training,
    WorkshopVisitor,
};
use prost::Message;

use super::records::{BOOKINGS_BY_USER, QUALIFICATIONS_BY_MEMBER, Record, Removable};
use super::{bookings, sessions, trainings};
use crate::StateRead;
use crate::core::personal::{ErasedAt, PersonalTable, TextUse, VisitText};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::rights;

const fn without_texts<R: Record>(
    erase: fn(&mut Scope<'_>, &[u8], &[u8], ErasedAt),
) -> PersonalTable {
    PersonalTable {
        table: R::TABLE,
        texts: |_, _, value, _| value.to_vec(),
        erase,
    }
}

pub(super) const TABLES: &[PersonalTable] = &[
    without_texts::<Qualification>(erase_qualification),
    without_texts::<WorkshopVisitor>(erase_visit),
    without_texts::<Booking>(erase_booking),
    without_texts::<ToolSession>(erase_session),
    PersonalTable {
        table: ToolFault::TABLE,
        texts: fault_texts,
        erase: erase_fault,
    },
];

/// The club's members read why a tool is locked.
pub(super) fn fault_readers(site_id: &SiteId, member_id: &MemberId) -> TextUse {
    let readers = TextReaders {
        staff: true,
        members: true,
        ..TextReaders::default()
    };
    TextUse::at_site(site_id, member_id, readers)
}

fn fault_texts(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut it: ToolFault = tables::decode(key, value);
    let usage = fault_readers(&it.site_id, &it.member_id);
    visit(&usage, &mut it.reason);
    if let Some(photo) = &mut it.photo {
        visit(&usage, &mut photo.key);
    }
    it.encode_to_vec()
}

/// The tool stays locked.
fn erase_fault(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let mut it: ToolFault = tables::decode(key, value);
    if erased_at(scope, &it.member_id, &it.site_id).is_some_and(|at_ms| it.time_ms <= at_ms) {
        super::actions::faults::keep_photo(scope, &it, None);
        (it.member_id, it.photo) = (MemberId::NONE, None);
        it.save(scope);
    }
}

/// Somebody who erases their details but stays a member keeps their trainings and bookings.
fn is_gone(scope: &Scope<'_>, id: &MemberId, site_id: &SiteId, erased_at: ErasedAt) -> bool {
    erased_at(scope, id, site_id).is_some() && !rights::belongs(scope, id, site_id)
}

fn erase_qualification(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let mut it: Qualification = tables::decode(key, value);
    if is_gone(scope, &it.member_id, &it.site_id, erased_at) {
        trainings::withdraw(scope, it);
    } else if is_gone(scope, &it.by_id, &it.site_id, erased_at) {
        it.by_id.clear();
        it.save(scope);
    }
}

/// A ban stays, or a visitor could lift it herself.
fn erase_visit(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let it: WorkshopVisitor = tables::decode(key, value);
    if !it.is_banned && erased_at(scope, &it.member_id, &it.site_id).is_some() {
        it.remove(scope);
    }
}

fn erase_booking(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let it: Booking = tables::decode(key, value);
    if is_gone(scope, &it.member_id, &it.site_id, erased_at) {
        bookings::remove(scope, it);
    }
}

/// A session that is running is still to be paid for.
fn erase_session(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let it: ToolSession = tables::decode(key, value);
    let is_erased =
        erased_at(scope, &it.member_id, &it.site_id).is_some_and(|at_ms| it.started_ms <= at_ms);
    if is_erased && it.ended_ms > 0 {
        sessions::forget(scope, it);
    }
}

/// Gives a duplicate's trainings and bookings at a club to the entry that it is merged into.
pub(crate) fn merge(scope: &mut Scope<'_>, site_id: &SiteId, id: &MemberId, into_id: &MemberId) {
    let held: Vec<Qualification> = QUALIFICATIONS_BY_MEMBER.rows(scope, id);
    for it in held.into_iter().filter(|it| it.site_id == site_id) {
        if let Some(training) = Training::find(scope, &it.training_id) {
            let mut kept = trainings::renewed(scope, &training, into_id, &it.by_id, it.trained_ms);
            kept.used_ms = kept.used_ms.max(it.used_ms);
            kept.is_trainer |= it.is_trainer;
            kept.is_maintainer |= it.is_maintainer;
            trainings::save(scope, &training, kept);
        }
        trainings::withdraw(scope, it);
    }
    let booked: Vec<Booking> = BOOKINGS_BY_USER.rows(scope, &format!("{site_id}/{id}"));
    for mut booking in booked {
        booking.member_id.clone_from(into_id);
        if let Some(wiring) = Tool::find(scope, &booking.tool_id).and_then(|it| it.wiring) {
            super::lists::renew(scope, &wiring.machine_id);
        }
        booking.save(scope);
    }
}
