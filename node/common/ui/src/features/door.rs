//! Describes doors, key fobs, and why a door opened or stayed shut.

use crate::format::money::sats;
use crate::text;
use dctrl_proto::door::WEEKDAYS;
use dctrl_proto::site::ROLES;
use dctrl_proto::v1::{Door, DoorHours, Fob, Passage, Sats, Verdict};

/// A door with the defaults of its fields.
#[must_use]
pub fn new_door(name: String) -> Door {
    let reader = crate::parse::FieldReader {
        currency: "",
        decimals: 0,
        day: |day| Ok(day.to_owned()),
    };
    let defaults = serde_json::from_value(reader.defaults("DoorSet"));
    Door {
        name,
        ..defaults.expect("the defaults fit their fields")
    }
}

/// What a door did, and why.
#[must_use]
pub fn why(verdict: Verdict) -> String {
    match verdict {
        Verdict::Open => t!("door-opened"),
        Verdict::Unknown | Verdict::Unspecified => t!("door-unknown-fob"),
        Verdict::Revoked => t!("door-closed-fob-is-blocked"),
        Verdict::NoRole => t!("door-closed-door-is-for"),
        Verdict::Locked => t!("door-closed-dues-are-unpaid"),
        Verdict::Suspended => t!("door-closed-membership-is-suspended"),
        Verdict::Unconfirmed => t!("door-closed-fob-is-from"),
        Verdict::SwitchedOff => t!("door-closed-door-is-switched"),
        Verdict::NotListed => t!("door-closed-fob-was-not"),
        Verdict::ListTooOld => t!("door-closed-list-was-too"),
        Verdict::NoList => t!("door-closed-door-had-no"),
        Verdict::NoTime => t!("door-closed-door-did-not"),
        Verdict::Forced => t!("door-forced-open"),
        Verdict::HeldOpen => t!("door-held-open"),
        Verdict::OutsideHours => t!("door-closed-outside-hours"),
        Verdict::Unlocked => t!("door-opened-to-everyone"),
        Verdict::LockedAgain => t!("door-locked-again"),
        Verdict::TooLate => t!("door-closed-too-late"),
    }
}

/// Describes an access log entry for the member and for staff.
#[must_use]
pub fn log_entry(one: &Passage) -> String {
    match one.verdict() {
        verdict if one.offline => t!("door-without-network", what = why(verdict)),
        Verdict::Open if one.fob_id.is_empty() => t!("door-opened-by-phone"),
        verdict => why(verdict),
    }
}

/// The verdict as a reader shows it. It has nothing personal, because a stranger may hold the fob.
#[must_use]
pub fn at_the_reader(verdict: Verdict) -> String {
    match verdict {
        Verdict::Open => t!("door-come-in"),
        Verdict::OutsideHours => t!("door-not-at-this-time"),
        Verdict::ListTooOld => t!("door-list-is-too-old"),
        Verdict::NoList => t!("door-has-no-list"),
        Verdict::NoTime => t!("door-does-not-know-time"),
        Verdict::Forced | Verdict::HeldOpen => t!("door-please-close-door"),
        _ => t!("door-this-fob-does-not"),
    }
}

/// A role or a group, as people call it.
#[must_use]
pub fn group(name: &str) -> String {
    if ROLES.iter().any(|(role, _)| *role == name) {
        text::name_of("choice", name)
    } else {
        t!("email-group", group = name)
    }
}

/// Days and times, such as "Monday–Friday, 08:00–22:00".
#[must_use]
pub fn hours(hours: &DoorHours) -> String {
    let is_open = |day: &&str| hours.days.iter().any(|one| one == day);
    let runs = WEEKDAYS.chunk_by(|one, next| is_open(one) == is_open(next));
    let name = |day: &str| text::name_of("choice", day);
    let days = runs.filter(|run| is_open(&run[0])).map(|run| match run {
        [first, .., last] => format!("{}–{}", name(first), name(last)),
        run => name(run[0]),
    });
    let (days, from, until) = (Vec::from_iter(days).join(", "), &hours.from, &hours.until);
    match (from.as_str(), until.as_str()) {
        ("00:00", "00:00") => t!("door-all-day", days = days),
        (_, "00:00") => format!("{days}, {from}–24:00"),
        _ if from >= until => t!(
            "door-until-next-day",
            days = days,
            from = from,
            until = until
        ),
        _ => format!("{days}, {from}–{until}"),
    }
}

/// Describes one of a door's opening hours, with a warning if they change nothing.
#[must_use]
pub fn hours_at(door: &Door, one: &DoorHours) -> String {
    if one.group != "guest" && door.roles_at_any_time().any(|role| role == "member") {
        t!("door-hours-no-effect", hours = hours(one))
    } else {
        hours(one)
    }
}

/// Says whom a door lets in.
#[must_use]
pub fn policy(door: &Door) -> String {
    let mut who = super::names::roles(&Vec::from_iter(door.roles_at_any_time().cloned()));
    who.extend(
        door.hours
            .iter()
            .map(|one| format!("{} ({})", group(&one.group), hours_at(door, one))),
    );
    let who = if who.is_empty() {
        t!("door-nobody")
    } else {
        who.join(", ")
    };
    let how = if door.by_phone {
        t!("door-by-fob-or-phone")
    } else {
        t!("door-by-fob")
    };
    let offline = t!(
        "door-without-network-for-up",
        hours = door.offline_hours.max(1),
        listed = door.listed
    );
    [t!("door-for", who = who), how, offline].join(" ")
}

/// Says what a fob can be used for.
#[must_use]
pub fn fob(fob: &Fob) -> String {
    let (day, with_pin) = (sats(fob.day_sats), sats(fob.pin_day_sats));
    let (site, everywhere) = (&fob.site_id, fob.everywhere);
    let pays = || {
        if everywhere {
            t!("door-it-pays-day-everywhere", day = day)
        } else {
            t!("door-it-pays-day-at", day = day, site = site)
        }
    };
    match (fob.day_sats, fob.pin_day_sats) {
        _ if fob.revoked => t!("door-blocked"),
        _ if !fob.confirmed => t!("door-not-confirmed-it-works", site = site),
        (Sats::ZERO, Sats::ZERO) => {
            t!("door-it-opens-doors-and")
        }
        (_, Sats::ZERO) => pays(),
        _ if fob.is_pin_blocked() => [pays(), t!("door-its-pin-is-blocked")].join(" "),
        _ if !fob.has_pin && everywhere => t!(
            "door-it-pays-day-everywhere-and",
            day = day,
            with_pin = with_pin
        ),
        _ if !fob.has_pin => t!(
            "door-it-pays-day-at-and",
            day = day,
            site = site,
            with_pin = with_pin
        ),
        _ if everywhere => t!(
            "door-it-pays-day-everywhere-and-with",
            day = day,
            with_pin = with_pin
        ),
        _ => t!(
            "door-it-pays-day-at-and-with",
            day = day,
            site = site,
            with_pin = with_pin
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reader_says_of_a_debtor_what_it_says_of_a_stranger() {
        for personal in [
            Verdict::Locked,
            Verdict::Suspended,
            Verdict::NoRole,
            Verdict::Unconfirmed,
        ] {
            assert_eq!(at_the_reader(personal), at_the_reader(Verdict::Unknown));
        }
    }
}
