//! Describes the use of tools, for statements and pages.

use dctrl_proto::v1::{ToolPrices, ToolUse};

use crate::format::{date, money, number::decimal};

/// A length of time, such as `1 h 20 min`.
#[must_use]
pub fn duration(minutes: u64) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => t!("workshop-minutes", minutes = minutes),
        (hours, 0) => t!("workshop-hours", hours = hours),
        (hours, minutes) => t!("workshop-hours-minutes", hours = hours, minutes = minutes),
    }
}

/// An amount of energy, such as `0.450 kWh`.
#[must_use]
pub fn energy(watt_hours: u64) -> String {
    format!("{} kWh", decimal(watt_hours, 3))
}

/// What a session or some material was charged for.
#[must_use]
pub fn used(it: &ToolUse) -> String {
    if !it.day.is_empty() {
        return t!("workshop-tools-on-day", day = date::day(&it.day));
    }
    if it.count > 0 {
        return format!("{}: {} × {}", it.name, it.count, it.material);
    }
    let free = (it.free_minutes > 0).then(|| {
        t!(
            "workshop-of-which-free",
            time = duration(it.free_minutes.into())
        )
    });
    let parts = [
        Some(duration(it.minutes.into())),
        free,
        (it.watt_hours > 0).then(|| energy(it.watt_hours)),
    ];
    format!(
        "{}: {}",
        it.name,
        Vec::from_iter(parts.into_iter().flatten()).join(", ")
    )
}

/// A tool's prices, or `None` if it is free.
#[must_use]
pub fn prices(it: ToolPrices, currency: &str) -> Option<String> {
    let shown = |price: u64| (price > 0).then(|| money::amount(currency, price.cast_signed()));
    let parts = [
        shown(it.per_session).map(|price| t!("workshop-per-session", price = price)),
        shown(it.per_hour).map(|price| t!("workshop-per-hour", price = price)),
        shown(it.per_kwh).map(|price| t!("workshop-per-kwh", price = price)),
    ];
    (!it.is_free()).then(|| Vec::from_iter(parts.into_iter().flatten()).join(", "))
}

/// The prices that a session was charged at.
#[must_use]
pub fn charged_at(it: &ToolUse, currency: &str) -> Option<String> {
    let charged = ToolPrices {
        per_session: it.per_session,
        per_hour: it.per_hour,
        per_kwh: it.per_kwh,
    };
    prices(charged, currency)
}
