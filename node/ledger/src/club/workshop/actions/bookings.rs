//! Makes and cancels bookings.

use dctrl_proto::v1::{Booking, BookingCancel, BookingMake, Refusal, Tool};
use dctrl_proto::workshop::MINUTE_MS;

use super::super::access::{self, User};
use super::super::records::Record;
use super::super::{bookings, known_tool};
use super::phone::{daily, too_often};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::members::limits::PerDay;

/// The most bookings of one tool, so that those of all tools fit into an agent's list.
const BOOKINGS_MAX: usize = 250;
const LENGTH_MS_MIN: u64 = 15 * MINUTE_MS;
const LENGTH_MS_MAX: u64 = 14 * DAY_MS;
/// A booking can begin with the hour or half hour that is under way.
const LATE_MS: u64 = 60 * MINUTE_MS;

fn made(caller: &Caller, tool: &Tool) -> PerDay {
    daily(caller, tool, "booking", 50)
}

/// The club's rules, which do not bind maintainers.
fn require_rules(view: &View<'_>, tool: &Tool, it: &Booking) -> Result<(), Refusal> {
    let minutes = tool.rules().booking_minutes_max;
    ensure(minutes > 0, || precond(reason!("booking.none")))?;
    ensure(
        it.until_ms - it.from_ms <= u64::from(minutes) * MINUTE_MS,
        || precond(reason!("booking.length", minutes)),
    )?;
    let (zone, days) = (
        club_records::zone(view.state, &tool.site_id),
        tool.rules().days_ahead,
    );
    ensure(
        zone.day(it.from_ms) <= zone.day(view.time_ms).plus(days),
        || precond(reason!("booking.ahead", days)),
    )?;
    let own = bookings::of(view.state, tool)
        .into_iter()
        .filter(|other| other.member_id == it.member_id);
    ensure(own.count() < tool.rules().bookings_max as usize, || {
        exhausted(reason!("booking.count"))
    })
}

impl Action for BookingMake {
    type Plan = (Box<Tool>, Booking);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        let length_ms = self.until_ms.saturating_sub(self.from_ms);
        let is_whole = [self.from_ms, length_ms]
            .iter()
            .all(|it| it.is_multiple_of(MINUTE_MS));
        ensure(
            is_whole && (LENGTH_MS_MIN..=LENGTH_MS_MAX).contains(&length_ms),
            || invalid("until_ms", reason!("booking.time")),
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own, now_ms) = (view.state, caller.member_id()?, view.time_ms);
        let tool = known_tool(state, caller, &self.tool_id)?;
        let is_maintainer = access::require_maintainer(state, caller, &tool).is_ok();
        if !is_maintainer {
            User::at(state, &tool.site_id, own)?.require_use(state, &tool)?;
        }
        let starts = now_ms.saturating_sub(LATE_MS)..now_ms + 367 * DAY_MS;
        ensure(
            starts.contains(&self.from_ms) && self.until_ms > now_ms,
            || precond(reason!("booking.past")),
        )?;
        let booking = Booking {
            tool_id: tool.id.clone(),
            site_id: tool.site_id.clone(),
            member_id: own.clone(),
            from_ms: self.from_ms,
            until_ms: self.until_ms,
            // A maintainer may have booked it to take it apart.
            is_kept: is_maintainer,
            removed: false,
        };
        if !is_maintainer {
            require_rules(view, &tool, &booking)?;
        }
        let is_free = (tool.booked.iter())
            .all(|it| it.until_ms <= self.from_ms || self.until_ms <= it.from_ms);
        ensure(is_free, || precond(reason!("booking.taken")))?;
        ensure(tool.booked.len() < BOOKINGS_MAX, || {
            exhausted(reason!("booking.full", max = BOOKINGS_MAX))
        })?;
        ensure(made(caller, &tool).allows(view), too_often)?;
        Ok((Box::new(tool), booking))
    }

    fn execute(
        self,
        (tool, booking): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        made(caller, &tool).count(scope);
        bookings::add(scope, *tool, booking);
        self.tool_id
    }
}

impl Action for BookingCancel {
    type Plan = (Box<Tool>, Booking);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let booking = Booking::find(state, &format!("{}/{}", self.tool_id, self.from_ms));
        let is_own = booking.iter().any(|it| it.member_id == own);
        let tool = match Tool::find(state, &self.tool_id).filter(|_| is_own) {
            Some(tool) => tool,
            None => known_tool(state, caller, &self.tool_id)?,
        };
        let booking = booking.ok_or_else(|| not_found(reason!("booking")))?;
        if !is_own {
            access::require_maintainer(state, caller, &tool)?;
        }
        Ok((Box::new(tool), booking))
    }

    fn execute(
        self,
        (tool, booking): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        if booking.member_id == caller.signing_member().id {
            bookings::remove(scope, booking);
        } else {
            bookings::cancel(scope, &tool, booking);
        }
        self.tool_id
    }
}
