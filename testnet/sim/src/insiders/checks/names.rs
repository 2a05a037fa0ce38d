//! Nothing passes to somebody else with a key or a name that has become free.

use std::collections::BTreeMap;

use dctrl_ledger::{MemoryState, StateRead};
use dctrl_proto::v1::Fob;
use prost::Message;

use super::ownership::{lists, table};
use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;

/// Tables that may go on naming a removed site, because they only say what has happened.
const HISTORY: &str = "receipt cursor journal site-heir machine-left member-counted";
/// Tables whose rows give no right. An offer needs its maker's right at the time when it is accepted.
/// A text key stays with its club, and without a club every node has it anyway.
const HARMLESS: &str = "offer offer-deadline offer-due fob-site text-key text-key-owner index";

fn is_harmless(key: &[u8], value: &[u8]) -> bool {
    let is_blocked_fob = table(key) == "fob" && Fob::decode(value).is_ok_and(|fob| fob.revoked);
    let is_of_offer = key.starts_with(b"grant/offer/");
    lists(HISTORY, key) || lists(HARMLESS, key) || is_blocked_fob || is_of_offer
}

/// The rows about a removed site that are still there when another one has taken its name.
pub(crate) fn inherited(before: &MemoryState, after: &MemoryState, id: &str) -> Vec<Violation> {
    let names = |bytes: &[u8]| bytes.windows(id.len()).any(|part| part == id.as_bytes());
    let rows = before.scan(b"", None, usize::MAX).into_iter();
    rows.filter(|(key, value)| (names(key) || names(value)) && !is_harmless(key, value))
        .filter(|(key, value)| after.get(key).as_ref() == Some(value))
        .map(|(key, _)| {
            let kind = format!("a new site inherits a removed one's {}", table(&key));
            violation(kind, key.escape_ascii().to_string())
        })
        .collect()
}

/// The keys that honest members and machines no longer have, with whose they were.
#[derive(Clone, Default)]
pub(crate) struct FreedKeys(pub(crate) BTreeMap<Vec<u8>, Vec<u8>>);

impl FreedKeys {
    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Vec<Violation> {
        let mut found = Vec::new();
        for (row, after) in &block.applied.changes {
            let Some(key) = row.strip_prefix(b"principal/") else {
                continue;
            };
            match (state.get(row), after) {
                (Some(owner), None) if Side::Honest.is_named_in(&owner) => {
                    self.0.insert(key.to_vec(), owner);
                }
                (None, Some(taker))
                    if block.side == Side::Hostile
                        && self.0.get(key).is_some_and(|owner| owner != taker) =>
                {
                    let kind = format!("a hostile {} takes over a revoked key", block.name());
                    found.push(violation(kind, taker.escape_ascii().to_string()));
                }
                _ => {}
            }
        }
        found
    }
}
