//! Tells whether the time has leapt.
//!
//! Several voters check each other's clocks. A sole voter instead confirms its time twice a day, for
//! as long as it can explain it. While a block is far ahead of that, whatever would bill, warn or
//! lock out a member waits.

use dctrl_proto::server::LEAP_MS;

use super::scope::Scope;
use super::tables;
use crate::StateRead;

pub(crate) const CONFIRMED: &[u8] = b"clock-confirmed";

/// The last time that the sole voter has confirmed, if it has ever done so.
#[must_use]
pub fn confirmed_time_ms(state: &dyn StateRead) -> Option<u64> {
    tables::read(state, CONFIRMED)
}

pub(crate) fn has_leapt_at(state: &dyn StateRead, time_ms: u64) -> bool {
    confirmed_time_ms(state).is_some_and(|confirmed_ms| time_ms > confirmed_ms + LEAP_MS)
}

/// Whether the last block is far ahead of the confirmed time.
#[must_use]
pub fn is_after_leap(state: &dyn StateRead) -> bool {
    confirmed_time_ms(state).is_some() && has_leapt_at(state, tables::meta(state).time_ms)
}

pub(crate) fn has_leapt(scope: &Scope<'_>) -> bool {
    has_leapt_at(scope, scope.time_ms())
}
