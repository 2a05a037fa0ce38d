//! When a hostile payment vanishes, nobody honest loses more than the hostile side has given them.

use std::collections::BTreeMap;

use dctrl_ledger::{MemoryState, StateRead};

use super::money::balance;
use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;

#[derive(Clone, Default)]
pub(super) struct Reversals {
    /// By honest member or site: what has come into their accounts without their doing.
    pub(super) gifts: BTreeMap<String, i64>,
}

impl Reversals {
    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Vec<Violation> {
        let mut gains = BTreeMap::<&str, i64>::new();
        for (key, after) in &block.applied.changes {
            let account = key.strip_prefix(b"account/").unwrap_or_default();
            let mut parts = std::str::from_utf8(account).unwrap_or_default().split(':');
            if let Some(id) = parts.find(|id| Side::of(id) == Some(Side::Honest)) {
                *gains.entry(id).or_default() +=
                    balance(state.get(key).as_deref()) - balance(after.as_deref());
            }
        }
        let is_reversal = block.has("payment.observe");
        gains.retain(|_, gain| block.side != Side::Honest && (*gain > 0 || is_reversal));
        let mut found = Vec::new();
        for (id, gain) in gains {
            let given = self.gifts.entry(id.to_owned()).or_default();
            *given += gain;
            if *given < 0 {
                let detail = format!("{id} loses {} sats", -*given);
                found.push(violation(
                    "somebody else pays for a vanished payment",
                    detail,
                ));
            }
        }
        found
    }
}
