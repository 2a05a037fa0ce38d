//! What else spends the coins of a payment that waits.
//!
//! A payer can replace a payment within seconds, and not every backend says that a
//! transaction has left its mempool. Whoever replaces it must spend one of the same
//! coins, though: so whatever does makes the payment doubtful at once, and it is
//! looked for again. Where it still waits, since another backend than the one that is
//! asked has the replacement, the doubt stays until a block decides.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::time::{Duration, Instant};

use super::{Hash, Key, Transaction, Watch};

/// Coins that are remembered; of payments beyond, only the mempool is asked.
const COINS_MAX: usize = 200_000;
/// Payments that came last are looked for again and again, without any hint: those
/// on which a machine may be about to sell.
const NEWCOMERS_MAX: usize = 32;

/// The coins that waiting payments spend.
#[derive(Debug, Default)]
pub(super) struct Rivals {
    by_coin: BTreeMap<Key, BTreeSet<Hash>>,
    coins: BTreeMap<Hash, Vec<Key>>,
    /// The payments that came last, the newest at the end.
    newcomers: VecDeque<Hash>,
    /// When they were last looked for.
    checked_at: Option<Instant>,
    /// One came since this was last asked.
    has_news: bool,
}

impl Rivals {
    /// A payment waits for a block, or may.
    pub(super) fn insert(&mut self, payment: &Transaction) {
        let txid = payment.txid;
        if self.coins.contains_key(&txid) {
            return;
        }
        let mut coins = payment.inputs.clone();
        if self.by_coin.len() + coins.len() > COINS_MAX {
            coins.clear();
        }
        for coin in &coins {
            self.by_coin.entry(*coin).or_default().insert(txid);
        }
        self.coins.insert(txid, coins);
        self.has_news = true;
        self.newcomers.push_back(txid);
        if self.newcomers.len() > NEWCOMERS_MAX {
            self.newcomers.pop_front();
        }
    }

    /// A payment does not wait any more.
    pub(super) fn forget(&mut self, txid: Hash) {
        for coin in self.coins.remove(&txid).unwrap_or_default() {
            if let Some(payments) = self.by_coin.get_mut(&coin) {
                payments.remove(&txid);
                if payments.is_empty() {
                    self.by_coin.remove(&coin);
                }
            }
        }
        self.newcomers.retain(|one| *one != txid);
    }

    /// The payments that conflict with this transaction: only one can be mined.
    fn of(&self, transaction: &Transaction) -> BTreeSet<Hash> {
        let coins = transaction.inputs.iter();
        let mut rivals: BTreeSet<Hash> = coins
            .filter_map(|coin| self.by_coin.get(coin))
            .flatten()
            .copied()
            .collect();
        rivals.remove(&transaction.txid);
        rivals
    }
}

impl Watch {
    /// A transaction was seen: payments that spend the same coins are in doubt.
    pub(super) fn dispute(&mut self, transaction: &Transaction) {
        for txid in self.rivals.of(transaction) {
            for (_, known) in self.payments.range_mut((txid, 0)..=(txid, u32::MAX)) {
                known.disputed = true;
            }
            self.removed(txid);
        }
    }

    /// Whether it is known what a waiting payment spends.
    pub(crate) fn knows_coins(&self, txid: Hash) -> bool {
        self.rivals.coins.contains_key(&txid)
    }

    /// What a waiting payment spends, which was met without that.
    pub(crate) fn learn_coins(&mut self, payment: &Transaction) {
        self.rivals.insert(payment);
    }

    /// The payments that came last must be looked for again, if there are some, and that was
    /// so long ago. Returns whether they must.
    pub(crate) fn recheck_newcomers(&mut self, now: Instant, every: Duration) -> bool {
        let checked_at = *self.rivals.checked_at.get_or_insert(now);
        let early = now.saturating_duration_since(checked_at) < every;
        if early || self.rivals.newcomers.is_empty() {
            return false;
        }
        self.rivals.checked_at = Some(now);
        for txid in self.rivals.newcomers.clone() {
            self.removed(txid);
        }
        true
    }

    /// Whether a payment has come since this was last asked.
    pub(crate) fn take_newcomers(&mut self) -> bool {
        std::mem::take(&mut self.rivals.has_news)
    }
}

#[cfg(test)]
mod tests;
