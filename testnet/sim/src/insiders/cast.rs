//! Who takes part, and on whose side.
//!
//! Olga runs `north` and its club, and Otto runs `west`. Alice, Bob and Dave are their members, and
//! Carol has no home. Mallory runs `south` with her cashier, her account `pupa` and the fourth node.
//! Eve is a member of Olga's club, and works with Mallory. So do the third copayer, and a partner
//! federation with its member Gus. In some runs, Rita is an honest member of Mallory's club.

use crate::payouts::founding::{Party, key as key_of};

/// For whom a block's actions are signed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Side {
    Honest,
    Hostile,
    /// Time, honest nodes and honest machines. They only carry on what somebody else has begun.
    Neutral,
}

/// Everybody and everything with a key of their own from the start, and the sites.
const HONEST: [&str; 18] = [
    "olga",
    "otto",
    "alice",
    "bob",
    "carol",
    BYSTANDER,
    "m-north",
    "d-north",
    "m-spare",
    "copayer0",
    "copayer1",
    "rita",
    "old-phone",
    "fob-dave",
    "north",
    "west",
    "attic",
    "w-north",
];
const HOSTILE: [&str; 15] = [
    "mallory",
    "cashier",
    "pupa",
    "eve",
    "m-south",
    "d-south",
    "south",
    "annex",
    "f-south",
    "copayer2",
    "a-far-gus",
    "a-link",
    "a-spare",
    "fob-pupa",
    "w-south",
];

/// A member like Eve who never does anything. What he may read, she may.
pub(super) const BYSTANDER: &str = "dave";
/// The seat of Mallory's node.
pub(super) const HOSTILE_SEAT: usize = 3;
pub(super) const HOSTILE_COPAYER: usize = 2;
/// A bitcoin address outside the wallet.
pub(super) const ADDRESS: &str = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

impl Side {
    /// How the ids begin that this side makes up. The hostile ones sort before all others.
    pub(super) fn prefix(self) -> &'static str {
        if self == Self::Hostile { "a-" } else { "h-" }
    }

    /// Whose id this is, if anybody's.
    pub(super) fn of(id: &str) -> Option<Self> {
        let is_of =
            |side: Self, names: &[&str]| id.starts_with(side.prefix()) || names.contains(&id);
        if is_of(Self::Honest, &HONEST) {
            Some(Self::Honest)
        } else {
            (is_of(Self::Hostile, &HOSTILE) || id == "node-3").then_some(Self::Hostile)
        }
    }

    /// Whether a key or an encoded message names one of this side's ids.
    pub(super) fn is_named_in(self, bytes: &[u8]) -> bool {
        let words = bytes.split(|byte| !byte.is_ascii_alphanumeric() && *byte != b'-');
        words
            .filter(|word| word.len() > 2)
            .flat_map(std::str::from_utf8)
            .any(|word| Self::of(word) == Some(self))
    }
}

/// The party behind a name of the cast.
pub(super) fn party(name: &str) -> Party {
    if let Some(seat) = name
        .strip_prefix("node-")
        .and_then(|seat| seat.parse().ok())
    {
        return Party::Node(seat);
    }
    let position = HONEST.iter().chain(&HOSTILE).position(|one| *one == name);
    Party::Member(position.expect("the name is in the cast"))
}

pub(super) fn key(name: &str) -> Vec<u8> {
    key_of(party(name))
}

/// The party behind a key that somebody makes up.
pub(super) fn newcomer(number: usize) -> Party {
    Party::Member(HONEST.len() + HOSTILE.len() + number)
}
