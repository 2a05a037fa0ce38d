//! Times relative to the present, and on the clocks of a member's club.

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    calendar::Zone,
    v1::{Club, Refusal},
};
use dctrl_ui::format::date;
use maud::Markup;

use super::current_user::CurrentUser;

const HOUR_MS: u64 = 60 * 60 * 1000;
const DAY_MS: u64 = 24 * HOUR_MS;

/// The time in `days` days, rounded up to the hour so that reloading a page does not change it.
pub(crate) fn in_days(days: u64) -> u64 {
    now_ms()
        .next_multiple_of(HOUR_MS)
        .saturating_add(days.saturating_mul(DAY_MS))
}

/// Shows a time both relative to today and exactly.
pub(crate) fn relative(at_ms: u64) -> Markup {
    date::relative(at_ms, now_ms())
}

/// The time zone of a club, if there is one.
#[derive(Default)]
pub(crate) struct LocalZone(Option<Zone>);

impl LocalZone {
    pub(crate) fn of(club: Option<&Club>) -> Self {
        Self(club.map(Club::clocks))
    }

    /// A time on the club's clocks. Without a club it is in UTC, and says so.
    pub(crate) fn time(&self, time_ms: u64) -> String {
        match &self.0 {
            Some(zone) => date::local(time_ms, zone),
            None => date::here(time_ms),
        }
    }
}

impl CurrentUser {
    /// That of the user's own club.
    pub(crate) async fn zone(&self) -> Result<LocalZone, Refusal> {
        Ok(LocalZone::of(
            self.membership(&self.member.id, false).await?.club.as_ref(),
        ))
    }
}
