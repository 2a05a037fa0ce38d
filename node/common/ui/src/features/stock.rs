//! Describes lots and restocking visits.

use crate::format::date::day;
use dctrl_proto::v1::{Lot, SlotVisit};

/// Such as `4 of lot L7, best before 31 January 2027`.
#[must_use]
pub fn lot(lot: &Lot) -> String {
    let name = if lot.name.is_empty() {
        String::new()
    } else {
        format!(" of lot {}", lot.name)
    };
    match lot.best_before.as_str() {
        "" => format!("{}{name} without a date", lot.units),
        date => format!("{}{name}, best before {}", lot.units, day(date)),
    }
}

/// What was found and done.
#[must_use]
pub fn visit(said: &SlotVisit) -> String {
    let (expected, counted) = (said.expected(), said.counted.unwrap_or(said.expected()));
    let numbers = [
        (expected.saturating_sub(counted), "missing"),
        (counted.saturating_sub(expected), "too many"),
        (said.discarded, "taken out"),
        (said.added, "put in"),
    ];
    let parts = numbers
        .iter()
        .filter(|(units, _)| *units > 0)
        .map(|(units, what)| format!("{units} {what}"));
    let parts: Vec<String> = said
        .counted
        .map(|units| format!("{units} counted"))
        .into_iter()
        .chain(parts)
        .collect();
    match said.reason.as_str() {
        "" => parts.join(", "),
        reason => format!("{} ({reason})", parts.join(", ")),
    }
}
