//! Describes lots and restocking visits.

use crate::format::date::day;
use dctrl_proto::v1::{Lot, SlotVisit};

/// Describes a lot, such as `4 of lot L7, best before 31 January 2027`.
#[must_use]
pub fn lot(lot: &Lot) -> String {
    let what = match lot.name.as_str() {
        "" => lot.units.to_string(),
        name => t!("stock-of-lot", name = name, units = lot.units),
    };
    match lot.best_before.as_str() {
        "" => t!("stock-without-date", what = what),
        date => t!("stock-best-before", what = what, day = day(date)),
    }
}

/// Describes what a restocker found and did at a slot.
#[must_use]
pub fn visit(said: &SlotVisit) -> String {
    let (expected, counted) = (said.expected(), said.counted.unwrap_or(said.expected()));
    let (missing, extra) = (
        expected.saturating_sub(counted),
        counted.saturating_sub(expected),
    );
    let numbers = [
        (missing, t!("stock-missing", count = missing)),
        (extra, t!("stock-too-many", count = extra)),
        (
            said.discarded,
            t!("stock-taken-out", count = said.discarded),
        ),
        (said.added, t!("stock-put-in", count = said.added)),
    ];
    let parts = numbers
        .into_iter()
        .filter(|(units, _)| *units > 0)
        .map(|(_, words)| words);
    let parts: Vec<String> = said
        .counted
        .map(|units| t!("stock-counted", units = units))
        .into_iter()
        .chain(parts)
        .collect();
    match said.reason.as_str() {
        "" => parts.join(", "),
        reason => format!("{} ({reason})", parts.join(", ")),
    }
}
