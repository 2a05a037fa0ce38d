//! Describes doors, key fobs, and why a door opened or stayed shut.

use crate::format::money::sats;
use dctrl_proto::v1::{Door, Fob, Passage, Sats, Verdict};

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

fn why(verdict: Verdict) -> String {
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

/// For whoever stands there, who may have found the fob: nothing of a person.
#[must_use]
pub fn at_the_reader(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Open => "Come in.",
        Verdict::Revoked => "This fob is blocked.",
        Verdict::SwitchedOff => "This door is switched off by its operator.",
        Verdict::NotListed => "The network is down, and this fob is not on the door's list.",
        Verdict::ListTooOld => "The network is down, and the door's list is too old.",
        Verdict::NoList => "The network is down, and the door has no list.",
        Verdict::NoTime => "The network is down, and the door does not know the time.",
        Verdict::Forced | Verdict::HeldOpen => "Please close the door.",
        _ => "This fob does not open this door. If you are a member, your page says why.",
    }
}

/// Says whom a door lets in.
#[must_use]
pub fn policy(door: &Door) -> String {
    let who = if door.roles.is_empty() {
        "nobody".to_owned()
    } else {
        door.roles.join(", ")
    };
    let how = if door.by_phone { "fob or phone" } else { "fob" };
    match door.offline_hours {
        0 => format!("For: {who}. By {how}. Closed without a network."),
        hours => format!(
            "For: {who}. By {how}. Without a network for up to {hours} h; fobs on its list: {}.",
            door.listed
        ),
    }
}

/// What it can do.
#[must_use]
pub fn fob(fob: &Fob) -> String {
    let (day, with_pin) = (sats(fob.day_sats), sats(fob.pin_day_sats));
    let scope = if fob.everywhere {
        "everywhere".to_owned()
    } else {
        format!("at {}", fob.site_id)
    };
    match (fob.day_sats, fob.pin_day_sats) {
        _ if fob.revoked => "Blocked.".to_owned(),
        _ if !fob.confirmed => format!(
            "Not confirmed: it works at {} only, for doors and a balance there.",
            fob.site_id
        ),
        (Sats::ZERO, Sats::ZERO) => {
            "It opens doors, and can pay only from a balance at a site.".to_owned()
        }
        (_, Sats::ZERO) => format!("It pays {day} a day {scope}."),
        _ if fob.is_pin_blocked() => format!("It pays {day} a day {scope}. Its PIN is blocked."),
        _ if !fob.has_pin => {
            format!("It pays {day} a day {scope}, and {with_pin} once it has a PIN.")
        }
        _ => format!("It pays {day} a day {scope}, and {with_pin} with its PIN."),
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
