//! Whom a door lets in, and when.

use jiff::civil::DateTime;

use crate::calendar::Zone;
use crate::site::{ROLES, is_admin_role};
use crate::v1::{Door, DoorHours, DoorList, Passage, Verdict};

/// How many bytes of a fob's id an access list stores.
pub const LISTED_BYTES: usize = 8;
/// The longest `SealedLog.sealed`.
pub const SEALED_LOG_BYTES_MAX: usize = 8_192 + 48;
/// The size of an entry with opening hours: the id prefix, followed by a bit mask of the hours.
pub const TIMED_BYTES: usize = LISTED_BYTES + size_of::<u16>();
/// The most entries in a door's opening hours. Each has a bit in [`Times::During`].
pub const HOURS_MAX: usize = u16::BITS as usize;
/// The names of the weekdays in opening hours.
pub const WEEKDAYS: [&str; 7] = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

/// When somebody may enter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Times {
    /// At any time.
    Always,
    /// During those of the door's opening hours whose bits are set.
    During(u16),
}

impl Times {
    /// The entries of a door's opening hours whose bits are set.
    pub fn among(self, hours: &[DoorHours]) -> impl Iterator<Item = &DoorHours> {
        let is_set = move |bit: usize| matches!(self, Self::During(bits) if bits >> bit & 1 == 1);
        let numbered = hours.iter().take(HOURS_MAX).enumerate();
        numbered.filter_map(move |(bit, one)| is_set(bit).then_some(one))
    }

    /// Whether entry is allowed at this time. Opening hours are in local time, including on days
    /// when the clocks change.
    #[must_use]
    pub fn verdict(self, hours: &[DoorHours], zone: &Zone, time_ms: u64) -> Verdict {
        let now = zone.local(time_ms);
        if self == Self::Always || self.among(hours).any(|one| one.include(now)) {
            Verdict::Open
        } else {
            Verdict::OutsideHours
        }
    }
}

/// Whether a text is a time of day in exactly the form `08:00`. Such texts sort by time.
#[must_use]
pub fn is_time(text: &str) -> bool {
    let is_below = |part: &str, limit| {
        part.len() == 2 && part.bytes().all(|byte| byte.is_ascii_digit()) && part < limit
    };
    text.split_once(':')
        .is_some_and(|(hour, minute)| is_below(hour, "24") && is_below(minute, "60"))
}

impl DoorHours {
    fn include(&self, now: DateTime) -> bool {
        let time = format!("{:02}:{:02}", now.hour(), now.minute());
        let today = usize::from(now.weekday().to_monday_zero_offset().unsigned_abs());
        let begins_on = |day: usize| self.days.iter().any(|one| one == WEEKDAYS[day % 7]);
        let (has_begun, goes_on) = (time >= self.from, time < self.until);
        if self.from < self.until {
            begins_on(today) && has_begun && goes_on
        } else {
            (begins_on(today) && has_begun) || (begins_on(today + 6) && goes_on)
        }
    }
}

impl Passage {
    /// Whether this is a report of [`DoorList::missing_from`], and nobody has been at the door.
    #[must_use]
    pub fn is_about_lost_list(&self) -> bool {
        self.number > 0 && self.fob_id.get(LISTED_BYTES..) == Some(&[0; 32 - LISTED_BYTES])
    }
}

impl DoorList {
    fn ids(&self) -> impl Iterator<Item = &[u8]> {
        let timed = self.timed_fobs.chunks_exact(TIMED_BYTES);
        self.fobs
            .chunks_exact(LISTED_BYTES)
            .chain(timed.map(|entry| &entry[..LISTED_BYTES]))
    }

    /// Reports on up to 50 of its fobs that a list from lost blocks did not have. Each has the
    /// listed part of the fob's id, filled up with zeros, and how many there are as its number.
    #[must_use]
    pub fn missing_from(&self, lost: &Self) -> Vec<Passage> {
        let known = std::collections::BTreeSet::from_iter(lost.ids());
        let missing = Vec::from_iter(self.ids().filter(|id| !known.contains(id)));
        let report = |id: &&[u8]| Passage {
            fob_id: [id, &[0; 32 - LISTED_BYTES][..]].concat(),
            number: missing.len() as u64,
            verdict: Verdict::Revoked.into(),
            ..Passage::default()
        };
        missing.iter().take(50).map(report).collect()
    }

    /// Whether a fob opens the door at any time.
    #[must_use]
    pub fn has(&self, fob_id: &[u8]) -> bool {
        is_listed(&self.fobs, fob_id)
    }

    /// Decides whether a fob may enter at this time, assuming that the list has not expired.
    #[must_use]
    pub fn verdict(&self, fob_id: &[u8], time_ms: u64) -> Verdict {
        if self.has(fob_id) {
            return Verdict::Open;
        }
        let (timed, _) = self.timed_fobs.as_chunks::<TIMED_BYTES>();
        let id = fob_id.get(..LISTED_BYTES).unwrap_or_default();
        let Ok(at) = timed.binary_search_by(|entry| entry[..LISTED_BYTES].cmp(id)) else {
            return Verdict::NotListed;
        };
        let [.., high, low] = timed[at];
        self.during(u16::from_be_bytes([high, low]), time_ms)
    }

    /// Decides whether somebody may enter for whom the opening hours with these bits are.
    #[must_use]
    pub fn during(&self, bits: u16, time_ms: u64) -> Verdict {
        let zone = Zone::parse(&self.zone_rule).unwrap_or_default();
        Times::During(bits).verdict(&self.hours, &zone, time_ms)
    }
}

/// Whether a fob is among the ascending beginnings of ids in `list`.
#[must_use]
pub fn is_listed(list: &[u8], fob_id: &[u8]) -> bool {
    let (listed, _) = list.as_chunks::<LISTED_BYTES>();
    fob_id
        .first_chunk()
        .is_some_and(|id| listed.binary_search(id).is_ok())
}

impl Door {
    /// When somebody with these roles at its site, and in these groups, may enter; `None` for never.
    /// Every role but guest includes membership.
    #[must_use]
    pub fn times_for(&self, roles: &[String], groups: &[String]) -> Option<Times> {
        let is_in = |name: &String| match ROLES.iter().any(|(role, _)| role == name) {
            true => roles
                .iter()
                .any(|own| own == name || (name == "member" && is_admin_role(own))),
            false => groups.contains(name),
        };
        if self.roles_at_any_time().any(is_in) {
            return Some(Times::Always);
        }
        let bits = self.hours.iter().rev();
        let bits = bits.fold(0, |bits, one| bits << 1 | u16::from(is_in(&one.group)));
        (bits != 0).then_some(Times::During(bits))
    }

    /// Those of its roles that have no opening hours.
    pub fn roles_at_any_time(&self) -> impl Iterator<Item = &String> {
        self.roles
            .iter()
            .filter(|role| self.hours.iter().all(|one| one.group != **role))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn opens(days: &str, from: &str, until: &str, at: &str) -> bool {
        let hours = DoorHours {
            days: days.split(' ').map(str::to_owned).collect(),
            from: from.to_owned(),
            until: until.to_owned(),
            ..DoorHours::default()
        };
        let list = DoorList {
            timed_fobs: [&[7; 8][..], &[0, 2]].concat(),
            hours: vec![DoorHours::default(), hours],
            zone_rule: "CET-1CEST,M3.5.0,M10.5.0/3".to_owned(),
            ..DoorList::default()
        };
        let time_ms = at
            .parse::<jiff::Timestamp>()
            .unwrap()
            .as_millisecond()
            .unsigned_abs();
        assert_eq!(list.verdict(&[8; 32], time_ms), Verdict::NotListed);
        list.verdict(&[7; 32], time_ms) == Verdict::Open
    }

    #[test]
    fn hours_follow_the_clocks_across_daylight_saving_changes() {
        for (at, is_open) in [
            ("2027-03-27T06:59:59Z", false),
            ("2027-03-27T07:00Z", true),
            ("2027-03-27T20:59:59Z", true),
            ("2027-03-27T21:00Z", false),
            // The clocks went forward in this night.
            ("2027-03-28T05:59Z", false),
            ("2027-03-28T06:00Z", true),
            ("2027-03-28T20:00Z", false),
            ("2027-03-29T12:00Z", false),
            // And back in this one.
            ("2027-10-31T06:30Z", false),
            ("2027-10-31T20:30Z", true),
        ] {
            assert_eq!(opens("sat sun", "08:00", "22:00", at), is_open, "{at}");
        }
    }

    #[test]
    fn hours_that_pass_midnight_belong_to_the_day_on_which_they_begin() {
        for (at, is_open) in [
            ("2027-01-03T01:00+01", false),
            ("2027-01-03T23:00+01", true),
            ("2027-01-04T01:59+01", true),
            ("2027-01-04T02:00+01", false),
            ("2027-01-04T23:00+01", false),
        ] {
            assert_eq!(opens("sun", "20:00", "02:00", at), is_open, "{at}");
        }
        assert!(opens("sun", "00:00", "00:00", "2027-01-03T23:59+01"));
        assert!(!opens("sun", "00:00", "00:00", "2027-01-04T00:00+01"));
    }
}
