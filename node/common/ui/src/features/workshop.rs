//! Describes the use of tools, for statements and pages.

use dctrl_proto::v1::ToolUse;

use crate::format::number::decimal;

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
