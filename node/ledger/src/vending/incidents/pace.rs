//! Learns how long a machine usually goes without a sale, so that a much longer pause stands out.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::MachineId;
use prost::Message;

use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::scope::Scope;
use crate::core::tables;

/// By machine.
pub(super) const PACES: &[u8] = b"sales-pace/";

/// A machine has a usual pace after two weekends, and sales in so many different hours.
const LEARNING_MS: u64 = 14 * DAY_MS;
const HOURS_MIN: u32 = 10;
/// After this time, a long pause counts half.
const HALVING_MS: u64 = 56 * DAY_MS;

#[derive(Clone, PartialEq, Message)]
struct Pace {
    #[prost(uint64, tag = "1")]
    first_ms: u64,
    /// The last sale, to within an hour.
    #[prost(uint64, tag = "2")]
    last_ms: u64,
    /// The longest pause of late.
    #[prost(uint64, tag = "3")]
    pause_ms: u64,
    /// In how many hours it has sold.
    #[prost(uint32, tag = "4")]
    hours: u32,
}

/// Notes a sale. Only the first one of an hour writes anything.
pub(crate) fn count_sale(scope: &mut Scope<'_>, machine_id: &MachineId) {
    if !scope.has(Change::MachineIncidents) {
        return;
    }
    let (key, now_ms) = (text(PACES, machine_id), scope.time_ms());
    let mut pace = tables::read(scope, &key).unwrap_or(Pace {
        first_ms: now_ms,
        last_ms: now_ms,
        ..Pace::default()
    });
    let since_ms = now_ms.saturating_sub(pace.last_ms);
    if pace.hours == 0 || since_ms >= HOUR_MS {
        let faded = u128::from(pace.pause_ms) * u128::from(HALVING_MS);
        let faded = faded / u128::from(HALVING_MS + since_ms);
        pace.pause_ms = since_ms.max(faded.try_into().unwrap_or(u64::MAX));
        (pace.last_ms, pace.hours) = (now_ms, pace.hours.saturating_add(1));
        scope.put(key, &pace);
    }
}

/// Whether a machine has sold nothing for a day, and for twice as long as its longest pause of late.
pub(super) fn is_unusual(state: &dyn StateRead, machine_id: &MachineId, now_ms: u64) -> bool {
    let pace: Pace = tables::read(state, &text(PACES, machine_id)).unwrap_or_default();
    let is_known = pace.hours >= HOURS_MIN && pace.last_ms >= pace.first_ms + LEARNING_MS;
    is_known && now_ms.saturating_sub(pace.last_ms) > DAY_MS.max(2 * pace.pause_ms)
}
