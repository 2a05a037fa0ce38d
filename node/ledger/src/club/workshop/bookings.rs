//! Keeps a tool's calendar, and releases bookings that nobody uses.

use dctrl_proto::v1::{Booking, MemberId, SiteId, TimeSpan, Tool};
use dctrl_proto::workshop::MINUTE_MS;

use super::records::{self, BOOKINGS_BY_USER, Record, Removable};
use super::{access, billing, sessions};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::identity::club_records;
use crate::identity::responsibility::shares;

pub(super) const TABLES: &[&[u8]] = &[
    b"booking-due/",
    b"booking-due-at/",
    b"booking-leaver/",
    b"booking-leaver-at/",
];

/// Each cancellation writes its tool's whole calendar, so more might not fit into one step.
const CANCELLED_AT_ONCE_MAX: usize = 16;

/// By booking: when it counts as a no-show, and then its end.
pub(super) static DEADLINES: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(|state, id| {
        shares::of_site(
            state,
            &Tool::find(state, shares::first_part(id))
                .unwrap_or_default()
                .site_id,
        )
    }),
    fire: release_or_keep,
};

/// By site and member: somebody with bookings may have left. It is a step of its own, so that nobody can
/// book so much that they could not be banned.
pub(super) static LEAVERS: Queue = Queue {
    table: TABLES[2],
    times: Some(TABLES[3]),
    operator_of: Some(shares::of_site),
    fire: cancel_some,
};

/// Frees somebody's times at the end of the block, if they have left by then.
pub(super) fn review(scope: &mut Scope<'_>, member_id: &MemberId, site_id: &SiteId) {
    let user = format!("{site_id}/{member_id}");
    if BOOKINGS_BY_USER.has(scope, &user) {
        LEAVERS.enqueue(scope, &user);
    }
}

fn cancel_some(scope: &mut Scope<'_>, user: &str) {
    let some: Vec<Booking> = BOOKINGS_BY_USER.first(scope, user, CANCELLED_AT_ONCE_MAX);
    let has_left = |it: &Booking| access::has_left(scope, &it.site_id, &it.member_id);
    if !some.first().is_some_and(has_left) {
        return;
    }
    for booking in some {
        match Tool::find(scope, &booking.tool_id) {
            Some(tool) => cancel(scope, &tool, booking),
            None => remove(scope, booking),
        }
    }
    if BOOKINGS_BY_USER.has(scope, user) {
        LEAVERS.set(scope, user, Some(scope.time_ms() + 1));
    }
}

/// The booking that includes this moment.
pub(super) fn at(state: &dyn StateRead, tool: &Tool, time_ms: u64) -> Option<Booking> {
    let mut spans = tool.booked.iter();
    let span = spans.find(|it| (it.from_ms..it.until_ms).contains(&time_ms))?;
    Booking::find(state, &format!("{}/{}", tool.id, span.from_ms))
}

pub(super) fn add(scope: &mut Scope<'_>, mut tool: Tool, booking: Booking) {
    let wait_ms = u64::from(tool.rules().no_show_minutes) * MINUTE_MS;
    let due_ms = match wait_ms == 0 || booking.is_kept {
        true => booking.until_ms,
        false => (booking.from_ms.max(scope.time_ms()) + wait_ms).min(booking.until_ms),
    };
    DEADLINES.set(scope, &booking.path(), Some(due_ms));
    tool.booked.push(TimeSpan {
        from_ms: booking.from_ms,
        until_ms: booking.until_ms,
    });
    tool.booked.sort_by_key(|it| it.from_ms);
    tool.save(scope);
    booking.save(scope);
}

pub(super) fn remove(scope: &mut Scope<'_>, booking: Booking) {
    DEADLINES.set(scope, &booking.path(), None);
    if let Some(mut tool) = Tool::find(scope, &booking.tool_id) {
        tool.booked.retain(|it| it.from_ms != booking.from_ms);
        tool.save(scope);
    }
    booking.remove(scope);
}

fn when(state: &dyn StateRead, booking: &Booking) -> String {
    let local = club_records::zone(state, &booking.site_id).local(booking.from_ms);
    format!(
        "{} at {:02}:{:02}",
        local.date(),
        local.hour(),
        local.minute()
    )
}

/// Removes a booking, and tells its owner.
pub(super) fn cancel(scope: &mut Scope<'_>, tool: &Tool, booking: Booking) {
    let (name, when) = (tool.name(), when(scope, &booking));
    let words = format!("Your booking of “{name}” on {when} has been cancelled.");
    super::tell(scope, &booking.member_id, &booking.site_id, &words);
    remove(scope, booking);
}

/// A member has used a tool between these times, so their bookings then are no longer released.
pub(super) fn keep(scope: &mut Scope<'_>, tool: &Tool, member_id: &MemberId, used: TimeSpan) {
    let overlaps = |it: &&TimeSpan| it.from_ms <= used.until_ms && used.from_ms < it.until_ms;
    for span in tool.booked.iter().filter(overlaps) {
        let booking = at(scope, tool, span.from_ms);
        if let Some(mut booking) = booking.filter(|it| it.member_id == member_id && !it.is_kept) {
            booking.is_kept = true;
            booking.save(scope);
        }
    }
}

/// A booking is released only if its owner could have come, and the ledger would know if they had.
fn release_or_keep(scope: &mut Scope<'_>, path: &str) {
    let Some(booking) = Booking::find(scope, path) else {
        return;
    };
    let tool = Tool::find(scope, &booking.tool_id);
    let Some(tool) = tool.filter(|_| scope.time_ms() < booking.until_ms) else {
        return remove(scope, booking);
    };
    let is_excused = booking.is_kept
        || tool.is_locked
        || !tool.session_id.is_empty()
        || sessions::require_ready(&scope.view(), &tool).is_err();
    if is_excused {
        return DEADLINES.set(scope, path, Some(booking.until_ms));
    }
    let (name, when) = (tool.name(), when(scope, &booking));
    let words = format!("You did not start “{name}” on {when}, so your booking was released.");
    super::tell(scope, &booking.member_id, &booking.site_id, &words);
    billing::count(scope, &tool, booking.from_ms, |month| month.no_shows += 1);
    remove(scope, booking);
}

pub(super) fn of(state: &dyn StateRead, tool: &Tool) -> Vec<Booking> {
    records::below(state, &tool.id)
}

/// Who has the first 20 bookings of the next two days.
pub(super) fn next_users(scope: &Scope<'_>, tool: &Tool) -> Vec<MemberId> {
    let is_soon = |it: &&TimeSpan| it.from_ms < scope.time_ms() + 2 * DAY_MS;
    let spans = tool.booked.iter().filter(is_soon).take(20);
    spans
        .filter_map(|it| Some(at(scope, tool, it.from_ms)?.member_id))
        .collect()
}
