//! When a hostile payment vanishes, nobody honest loses more than the hostile side has given them.
//! Nor does anybody keep a share of a sale that no known payer owes.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::{MemoryState, query};
use dctrl_proto::v1::{JournalEntry, VendState};

use super::money::balance;
use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;

#[derive(Clone, Default)]
pub(super) struct Reversals {
    /// By honest member or site: what has come into their accounts without their doing.
    pub(super) gifts: BTreeMap<String, i64>,
    /// The guests' sales whose payment has vanished before.
    unpaid: BTreeSet<String>,
}

/// What each honest member or site gains by these entries, apart from the dues that it is billed.
fn gains(entries: impl IntoIterator<Item = JournalEntry>) -> BTreeMap<String, i64> {
    let entries = entries.into_iter().filter(|entry| {
        entry
            .postings
            .iter()
            .all(|one| one.account != "income:dues")
    });
    let mut gains = BTreeMap::new();
    for posting in entries.flat_map(|entry| entry.postings) {
        if let Some(id) = posting
            .account
            .split(':')
            .find(|id| Side::of(id) == Some(Side::Honest))
        {
            *gains.entry(id.to_owned()).or_default() -= posting.amount_sats.0;
        }
    }
    gains
}

impl Reversals {
    /// Whether a block takes away the whole price of a guest's purchase from Olga's machine.
    fn loses_shared_sale(&mut self, block: &Block<'_>, state: &MemoryState) -> bool {
        let lost = block.applied.changes.iter().filter_map(|(key, after)| {
            let id = std::str::from_utf8(key.strip_prefix(b"account/asset:debt:claim:")?).ok()?;
            let vend = query::vend(state, id).ok()?;
            let is_shared = vend.machine_id == "m-south" && vend.state() == VendState::Dispensed;
            let (price, owed) = (vend.price_sats.signed().0, balance(after.as_deref()));
            (self.unpaid.insert(vend.id) && is_shared && price > 1 && owed >= price).then_some(())
        });
        lost.count() > 0
    }

    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Vec<Violation> {
        // The same block can bring her new shares, of a payment that it confirms.
        let costs_olga = |entry| gains([entry]).get("olga").is_some_and(|gain| *gain < 0);
        let mut gains = gains(block.journal());
        let is_reversal = block.has("payment.observe");
        if block.side == Side::Honest {
            // A gift that somebody passes on can be taken back from whoever has it then.
            let givers = gains.iter().filter(|(_, gain)| **gain < 0);
            let passed_on: i64 = givers.filter_map(|(id, _)| self.gifts.get(id)).sum();
            for gain in gains.values_mut() {
                *gain = passed_on.min(*gain);
            }
        }
        gains.retain(|_, gain| *gain > 0 || is_reversal);
        let mut found = Vec::new();
        if self.loses_shared_sale(block, state) && is_reversal && !block.journal().any(costs_olga) {
            found.push(violation("a share outlives its payment", "olga"));
        }
        for (id, gain) in gains {
            let given = self.gifts.entry(id.clone()).or_default();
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
