//! What this node believes about payments to the federation, and which part
//! of it it has not yet said. Pure: no socket, no clock.
//!
//! A payment is somewhere ([`Location`]); a view is what the node says of it. A
//! view is said once, and again only after it has changed.

mod messages;
mod observers;
mod rivals;
mod strays;

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use bitcoin::{ScriptHash, hashes::Hash as _};
use dctrl_proto::v1::{Payment, PaymentDoubts, PaymentObserve, PaymentState};

use super::{Block, Hash, Output, Tip, Transaction, seen::Seen};
use messages::{key, location_of, observation};
use rivals::Rivals;
use strays::Strays;

/// Addresses watched. They are never given up, since late payments count.
pub(super) const SCRIPTS_MAX: usize = 1_000_000;
/// Payments kept; the oldest final ones go first.
const PAYMENTS_MAX: usize = 200_000;
/// Newest blocks whose hashes are kept, which is the deepest reorganisation
/// that is followed block by block.
pub(super) const BLOCKS_KEPT: usize = 300;

/// An outpoint in the order of the map.
pub(super) type Key = (Hash, u32);

/// Where a payment was last found.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Location {
    /// To be looked for in the mempool.
    #[default]
    Unchecked,
    Mempool,
    Block(Tip),
    /// Neither in the mempool nor in the chain.
    Absent,
}

/// A location that is never reported, so that even an absence is news behind it.
const NEVER_SAID: (Location, PaymentDoubts) = (
    Location::Unchecked,
    PaymentDoubts {
        unconfirmed_parent: false,
        long_chain: false,
        not_final: false,
    },
);

#[derive(Debug, Default)]
struct Known {
    address_index: u32,
    amount_sats: u64,
    coinbase: bool,
    location: Location,
    /// What speaks against it while it waits.
    doubts: PaymentDoubts,
    /// What spends the same coins was seen while it waited.
    disputed: bool,
    /// The view that was said last.
    said: Option<(Location, PaymentDoubts)>,
    /// What the ledger has of this node instead, as far as it was reported since.
    in_ledger: Option<(Location, PaymentDoubts)>,
    /// It was said since this process began, so the bus, which reports
    /// older views while it catches up, knows nothing newer.
    said_here: bool,
    is_final: bool,
}

impl Known {
    /// What there is to say: doubts count only while it waits.
    fn view(&self) -> (Location, PaymentDoubts) {
        match self.location {
            Location::Mempool => (self.location, self.doubts),
            location => (location, PaymentDoubts::default()),
        }
    }
}

/// The node's view of the chain, as far as the federation cares.
#[derive(Debug, Default)]
pub(super) struct Watch {
    /// Each address's index by the hash of its script, which takes less than half the memory.
    scripts: BTreeMap<ScriptHash, u32>,
    /// Scripts that have not been sent to any backend.
    fresh: Vec<Vec<u8>>,
    payments: BTreeMap<Key, Known>,
    strays: Strays,
    rivals: Rivals,
    seen: Seen,
    /// Newest last, without holes.
    blocks: VecDeque<Tip>,
    /// Some payments stand in blocks that were not seen in this run.
    unverified: bool,
    /// Height above which all blocks have been looked at.
    begun: u32,
    /// Blocks are to be looked at again.
    back: Option<Back>,
    /// The lowest height above which that was done since this was last asked.
    went_back: Option<u32>,
}

/// How far back to rescan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Back {
    /// To the blocks above this height.
    Above(u32),
    /// As far as after a start that knows nothing.
    Far,
}

impl Watch {
    /// The newest block that has been looked at.
    pub(super) fn tip(&self) -> Option<Tip> {
        self.blocks.back().copied()
    }

    /// The newest block that is `depth` below the newest one at least, and no
    /// higher than `height`, if it is kept.
    pub(super) fn below_tip(&self, depth: usize, height: u32) -> Option<Tip> {
        let deep = self.blocks.len().checked_sub(depth)?;
        let mut deep = self.blocks.iter().take(deep).rev();
        deep.find(|tip| tip.height <= height).copied()
    }

    /// Whether what pays an address that was given out at this height has been
    /// met, or will be: `slack` blocks on, it is among what was seen lately.
    pub(super) fn covers(&self, since: Option<u32>, slack: u32) -> bool {
        let Some(tip) = self.tip() else {
            // The walk has not begun.
            return true;
        };
        since.is_some_and(|since| since >= self.begun && tip.height <= since.saturating_add(slack))
    }

    /// The next walk begins above this height, or far below the tip; of several
    /// wishes the furthest counts.
    pub(super) fn rescan_above(&mut self, above: Option<u32>) {
        self.back = Some(match (self.back, above) {
            (Some(Back::Far), _) | (_, None) => Back::Far,
            (Some(Back::Above(before)), Some(above)) => Back::Above(above.min(before)),
            (None, Some(above)) => Back::Above(above),
        });
    }

    pub(super) fn back(&self) -> Option<Back> {
        self.back
    }

    pub(super) fn watches(&self, script: &[u8]) -> bool {
        self.address_index(script).is_some()
    }

    fn address_index(&self, script: &[u8]) -> Option<u32> {
        self.scripts.get(&ScriptHash::hash(script)).copied()
    }

    pub(super) fn watches_nothing(&self) -> bool {
        self.scripts.is_empty()
    }

    /// Watches an address from now on, and finds what has paid it already.
    /// False when there are too many.
    pub(super) fn watch(&mut self, script: Vec<u8>, address_index: u32) -> bool {
        let hash = ScriptHash::hash(&script);
        if self.scripts.contains_key(&hash) {
            return true;
        }
        if self.scripts.len() >= SCRIPTS_MAX {
            return false;
        }
        for early in self.seen.to_script(&script) {
            let location = match early.block {
                Some(block) if self.blocks.contains(&block) => Location::Block(block),
                _ => Location::Unchecked,
            };
            self.found(
                early.txid,
                early.coinbase,
                &early.output,
                address_index,
                location,
            );
        }
        self.fresh.push(script);
        self.scripts.insert(hash, address_index);
        true
    }

    /// A transaction passed by. Where it is now must be asked, and so must be where
    /// the payments are that spend the same coins.
    pub(super) fn see(&mut self, transaction: &Transaction) {
        self.seen.add(transaction, None);
        self.dispute(transaction);
        self.matches(transaction, Location::Unchecked);
    }

    /// The next block of the chain.
    pub(super) fn connect(&mut self, block: &Block) {
        let tip = Tip {
            height: block.height,
            hash: block.hash,
        };
        for transaction in &block.transactions {
            self.seen.add(transaction, Some(tip));
            self.matches(transaction, Location::Block(tip));
        }
        self.blocks.push_back(tip);
        if self.blocks.len() > BLOCKS_KEPT {
            self.blocks.pop_front();
        }
        // What the block displaced by spending the same coins is gone.
        self.recheck();
        self.find_strays();
    }

    /// The newest block has left the chain: its payments must be looked for.
    pub(super) fn disconnect(&mut self) {
        let Some(gone) = self.blocks.pop_back() else {
            return;
        };
        for known in self.payments.values_mut() {
            if known.location == Location::Block(gone) {
                known.location = Location::Unchecked;
            }
        }
    }

    /// Begins anew above `below`, after which nothing is known of the chain.
    pub(super) fn begin_above(&mut self, below: Tip) {
        self.blocks.clear();
        self.blocks.push_back(below);
        self.begun = below.height;
        if self.back.take().is_some() {
            let height = below.height;
            self.went_back = Some(self.went_back.map_or(height, |one| one.min(height)));
        }
        self.unverified = true;
        self.find_strays();
    }

    /// Blocks in which payments stand though nobody knows whether they are
    /// still in the chain. Final ones are not looked for where no reorganisation
    /// that is followed reaches them.
    pub(super) fn blocks_to_verify(&self) -> BTreeSet<(u32, Hash)> {
        if !self.unverified {
            return BTreeSet::new();
        }
        let top = self.tip().map_or(0, |tip| tip.height);
        let buried = |height: u32| top.saturating_sub(height) as usize >= BLOCKS_KEPT;
        let known = self.payments.values();
        known
            .filter_map(|known| match known.location {
                Location::Block(tip) if known.is_final && buried(tip.height) => None,
                Location::Block(tip) if !self.blocks.contains(&tip) => Some((tip.height, tip.hash)),
                _ => None,
            })
            .collect()
    }

    /// All of [`Self::blocks_to_verify`] have been asked for.
    pub(super) fn verified(&mut self) {
        self.unverified = false;
    }

    /// A block is not in the chain.
    pub(super) fn not_in_chain(&mut self, hash: Hash) {
        for known in self.payments.values_mut() {
            if matches!(known.location, Location::Block(tip) if tip.hash == hash) {
                known.location = Location::Unchecked;
            }
        }
    }

    /// All unconfirmed payments must be looked for again.
    pub(super) fn recheck(&mut self) {
        for known in self.payments.values_mut() {
            if known.location == Location::Mempool {
                known.location = Location::Unchecked;
            }
        }
    }

    /// A transaction may have left the mempool.
    pub(super) fn removed(&mut self, txid: Hash) {
        for (_, known) in self.payments.range_mut((txid, 0)..=(txid, u32::MAX)) {
            if known.location == Location::Mempool {
                known.location = Location::Unchecked;
            }
        }
    }

    /// Transactions to look for in the mempool.
    pub(super) fn unchecked(&self) -> BTreeSet<Hash> {
        let unchecked = self.payments.iter();
        unchecked
            .filter(|(_, known)| known.location == Location::Unchecked)
            .map(|((txid, _), _)| *txid)
            .collect()
    }

    /// The answer for a transaction of [`Self::unchecked`]: what speaks
    /// against it in the mempool, or nothing if it is not there.
    pub(super) fn checked(&mut self, txid: Hash, in_mempool: Option<PaymentDoubts>) {
        if in_mempool.is_none() {
            self.rivals.forget(txid);
        }
        for (_, known) in self.payments.range_mut((txid, 0)..=(txid, u32::MAX)) {
            if known.location == Location::Unchecked {
                known.location = match in_mempool {
                    Some(_) => Location::Mempool,
                    None => Location::Absent,
                };
                let doubts = in_mempool.unwrap_or_default();
                known.doubts = PaymentDoubts {
                    long_chain: doubts.long_chain || known.disputed,
                    ..doubts
                };
            }
        }
    }

    /// The bus reports a payment, and perhaps of this node's own earlier view.
    pub(super) fn on_payment(&mut self, payment: &Payment, own_seat: Option<u32>) {
        let Some(key) = payment.outpoint.as_ref().and_then(key) else {
            return;
        };
        let is_final = payment.state() == PaymentState::Final;
        if let Some(known) = self.payments.get_mut(&key) {
            known.is_final = is_final;
        }
        let votes = payment.votes.iter();
        if is_final && self.payments.len() >= PAYMENTS_MAX && !self.payments.contains_key(&key) {
            return;
        }
        let own = votes
            .filter(|vote| Some(vote.node) == own_seat)
            .find_map(|vote| {
                let location = location_of(vote.view(), vote.block_height, &vote.block_hash)?;
                Some((location, vote.doubts.unwrap_or_default()))
            });
        let Some(own) = own else {
            return self.note_stray(key, payment);
        };
        let known = self.payments.entry(key).or_insert(Known {
            address_index: payment.address_index,
            amount_sats: payment.amount_sats.0,
            coinbase: payment.coinbase,
            is_final,
            ..Known::default()
        });
        known.in_ledger = Some(own);
        if known.said_here {
            return;
        }
        known.said = Some(own);
        if matches!(own.0, Location::Block(_)) && !matches!(known.location, Location::Block(_)) {
            // An earlier run found it there; whether it still is, is verified.
            known.location = own.0;
            self.unverified = true;
        }
    }

    /// What has changed since it was last said.
    pub(super) fn unsaid(&self) -> Vec<(Key, PaymentObserve)> {
        let changed = self.payments.iter().filter(|(_, known)| {
            known.location != Location::Unchecked
                && known.said != Some(known.view())
                // Nobody needs to hear that there is nothing.
                && (known.said.is_some() || known.location != Location::Absent)
        });
        changed
            .map(|(key, known)| (*key, observation(*key, known)))
            .collect()
    }

    /// The present view of a payment is on its way.
    pub(super) fn said(&mut self, key: Key) {
        if let Some(known) = self.payments.get_mut(&key) {
            known.said = Some(known.view());
            known.said_here = true;
        }
    }

    /// The ledger has refused a view. An absence is refused if it comes before
    /// what it takes back, or before what others say: then it is said once more.
    pub(super) fn refused(&mut self, key: Key) {
        if let Some(known) = self.payments.get_mut(&key)
            && matches!(known.said, Some((Location::Absent, _)))
        {
            known.said = known.in_ledger.take();
            known.said_here = false;
        }
    }

    /// The view never reached the ledger: it must be said again.
    pub(super) fn unsay(&mut self, key: Key) {
        if let Some(known) = self.payments.get_mut(&key) {
            known.said = Some(NEVER_SAID);
        }
    }

    fn matches(&mut self, transaction: &Transaction, location: Location) {
        for output in &transaction.outputs {
            if let Some(address_index) = self.address_index(&output.script) {
                let Transaction { txid, coinbase, .. } = *transaction;
                // It may pass by behind the block that holds it.
                match self.found(txid, coinbase, output, address_index, location) {
                    Location::Block(_) => self.rivals.forget(txid),
                    _ => self.rivals.insert(transaction),
                }
            }
        }
    }

    /// Notes a payment; where it is as far as is known.
    fn found(
        &mut self,
        txid: Hash,
        coinbase: bool,
        output: &Output,
        address_index: u32,
        location: Location,
    ) -> Location {
        self.make_room();
        let known = self.payments.entry((txid, output.vout)).or_insert(Known {
            address_index,
            amount_sats: output.amount_sats,
            location,
            ..Known::default()
        });
        known.coinbase = coinbase;
        known.disputed &= !matches!(location, Location::Block(_));
        // A passing transaction says nothing against a block.
        if !(matches!(known.location, Location::Block(_)) && location == Location::Unchecked) {
            known.location = location;
        }
        known.location
    }

    fn make_room(&mut self) {
        if self.payments.len() < PAYMENTS_MAX {
            return;
        }
        let rank = |known: &Known| match known.location {
            Location::Block(tip) => (!known.is_final, tip.height),
            _ => (true, u32::MAX),
        };
        let oldest = self.payments.iter().min_by_key(|(_, known)| rank(known));
        if let Some(key) = oldest.map(|(key, _)| *key) {
            self.payments.remove(&key);
            self.rivals.forget(key.0);
        }
    }
}

#[cfg(test)]
mod tests;
