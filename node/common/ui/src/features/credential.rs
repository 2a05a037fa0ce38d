//! Words for the credentials that wait for a club's review.

use std::cmp::Reverse;

use dctrl_proto::{
    calendar::Zone,
    credential::{ADDRESS, BANK_ACCOUNT, CARD_ACCOUNT, FIRST_KEY, FOB, ROLE},
    v1::{Credential, Doubt},
};

use crate::{
    features::names::{self, Names},
    format::date,
    text,
};

/// Sorts accounts before the rest, what every member has last, and otherwise the newest first.
#[must_use]
pub fn urgency(it: &Credential) -> (u8, bool, Reverse<u64>) {
    let rank = match it.kind.as_str() {
        BANK_ACCOUNT | CARD_ACCOUNT => 0,
        ADDRESS | FOB | FIRST_KEY => 2,
        _ => 1,
    };
    (rank, !it.is_stopped, Reverse(it.made_ms))
}

/// What it is, such as "Fob of Ida Berg".
#[must_use]
pub fn describe(it: &Credential, names: &Names) -> String {
    let label = match it.kind.as_str() {
        ROLE => names::roles(std::slice::from_ref(&it.label)).concat(),
        _ => it.label.clone(),
    };
    let values = [
        ("name", names.of(&it.member_id).to_owned()),
        ("label", label),
    ];
    text::find(&format!("credential-{}", it.kind), &values).unwrap_or_else(|| it.name())
}

/// What happens if the club ends it.
#[must_use]
pub fn ending(it: &Credential) -> String {
    text::find(&format!("credential-{}.end", it.kind), &[]).unwrap_or_default()
}

/// Why it waits.
#[must_use]
pub fn cause(it: &Credential, names: &Names) -> String {
    let name = names.of(&it.by_id);
    match it.doubt() {
        _ if it.by_id.is_empty() => t!("review-cause-unknown"),
        Doubt::Changed => t!("review-cause-changed", name = name),
        Doubt::Device => t!("review-cause-device", name = name),
        Doubt::Custody => t!("review-cause-custody", name = name),
        _ => t!("review-cause-role", name = name),
    }
}

/// Whether it works, and until when.
#[must_use]
pub fn status(it: &Credential, zone: &Zone) -> String {
    match (it.is_stopped, it.stops_ms, it.doubt()) {
        (true, ..) => t!("review-stopped"),
        (_, 0, Doubt::Changed) => t!("review-limited"),
        (_, 0, _) => t!("review-works"),
        (_, at_ms, _) => t!(
            "review-works-until",
            day = date::day(&zone.day(at_ms).to_string())
        ),
    }
}
