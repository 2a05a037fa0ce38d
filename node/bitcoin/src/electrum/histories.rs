//! What a server says of the scripts that matter: which transactions touch
//! them, and where those are.
//!
//! Each script is subscribed to once in a session; from then on the server reports when
//! its history changes. At each new block those are asked again that it most likely
//! concerns, and a few others in turn, should a notice have been late or lost.

use std::collections::{BTreeMap, BTreeSet};

use bitcoin::hashes::{Hash as _, sha256};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    super::{ChainError, Hash},
    read_hash,
    session::{AT_ONCE_MAX, Session},
};

/// Scripts of which one server is asked.
pub(super) const SCRIPTS_MAX: usize = 50_000;
/// Transactions of one script; with more it is no address of ours.
const HISTORY_MAX: usize = 10_000;
/// Scripts that are asked again at a new block: those that became known last, since
/// somebody may be about to pay them,
const NEWEST_ASKED: usize = 50;
/// and others, in turn.
const IN_TURN_ASKED: usize = 20;

/// The hash by which servers know a script.
pub(super) fn script_hash(script: &[u8]) -> String {
    let mut hash = sha256::Hash::hash(script).to_byte_array();
    hash.reverse();
    hex::encode(hash)
}

#[derive(Debug, Default)]
struct Known {
    /// As the server names the history that is known; none for an empty one.
    status: Option<String>,
    /// Transactions and where they are: a height, 0 for waiting, -1 for waiting
    /// with a parent that waits.
    history: Vec<(Hash, i64)>,
}

/// The histories of all scripts that matter.
#[derive(Debug, Default)]
pub(super) struct Histories {
    scripts: BTreeMap<String, Known>,
    /// The same in the order in which they became known.
    order: Vec<String>,
    /// Where the others are asked on at the next block.
    turn: usize,
    /// Statuses that must be asked for; the first time that subscribes.
    unasked: BTreeSet<String>,
    /// Statuses that the server has reported, whose histories are to be fetched.
    unread: BTreeMap<String, Option<String>>,
    /// Everything in the histories, and how many say so.
    locations: BTreeMap<(Hash, i64), usize>,
}

/// What was learned by asking.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Learned {
    /// A history is another one than before.
    pub(super) anything: bool,
    /// The lowest block in which something is that was not known there.
    pub(super) lowest: Option<u32>,
}

#[derive(Deserialize)]
struct Item {
    tx_hash: String,
    height: i64,
}

impl Histories {
    /// These matter as well.
    pub(super) fn add(&mut self, hashes: &[String]) -> Result<(), ChainError> {
        for hash in hashes {
            if self.scripts.contains_key(hash) {
                continue;
            }
            if self.scripts.len() >= SCRIPTS_MAX {
                return Err(ChainError::Refused {
                    what: "follow",
                    code: 0,
                    message: format!("more than {SCRIPTS_MAX} addresses for one Electrum server"),
                });
            }
            self.scripts.insert(hash.clone(), Known::default());
            self.order.push(hash.clone());
            self.unasked.insert(hash.clone());
        }
        Ok(())
    }

    /// A new session is subscribed to nothing.
    pub(super) fn forget_subscriptions(&mut self) {
        self.unread.clear();
        self.unasked.extend(self.order.iter().cloned());
    }

    /// The server has reported that these have changed.
    pub(super) fn on_statuses(&mut self, statuses: BTreeMap<String, Option<String>>) {
        for (hash, status) in statuses {
            self.note(&hash, status);
        }
    }

    fn note(&mut self, hash: &str, status: Option<String>) {
        match self.scripts.get(hash) {
            Some(known) if known.status != status => {
                self.unread.insert(hash.to_owned(), status);
            }
            _ => {
                self.unread.remove(hash);
            }
        }
    }

    /// There is a new block, which may concern what waits, what is asked for in `coins`,
    /// what became known last, and any other.
    pub(super) fn new_block<'a>(&mut self, coins: impl Iterator<Item = &'a String>) {
        self.unasked.extend(coins.cloned());
        let waits = |known: &Known| known.history.iter().any(|(_, at)| *at <= 0);
        let waiting = self.scripts.iter().filter(|(_, known)| waits(known));
        self.unasked.extend(waiting.map(|(hash, _)| hash.clone()));
        let newest = self.order.iter().rev().take(NEWEST_ASKED);
        self.unasked.extend(newest.cloned());
        let in_turn = self.order.iter().cycle().skip(self.turn);
        self.unasked
            .extend(in_turn.take(IN_TURN_ASKED.min(self.order.len())).cloned());
        self.turn = (self.turn + IN_TURN_ASKED) % self.order.len().max(1);
    }

    /// The server contradicts where it has reported this transaction to be.
    pub(super) fn doubt(&mut self, txid: Hash) {
        let touches = |known: &Known| known.history.iter().any(|(one, _)| *one == txid);
        let doubted = self.scripts.iter().filter(|(_, known)| touches(known));
        self.unasked.extend(doubted.map(|(hash, _)| hash.clone()));
    }

    /// How many scripts have been asked about, of how many; none when all are.
    pub(super) fn progress(&self) -> Option<(usize, usize)> {
        let left = self.unasked.len().max(self.unread.len());
        let all = self.scripts.len();
        (left > 0).then(|| (all.saturating_sub(left), all))
    }

    /// Asks for as much as the server copes with at once of what is not known yet.
    pub(super) fn go_on(&mut self, session: &mut Session) -> Result<Learned, ChainError> {
        let what = "blockchain.scripthash.subscribe";
        let asked: Vec<String> = self.unasked.iter().take(AT_ONCE_MAX).cloned().collect();
        if !asked.is_empty() {
            let params: Vec<Value> = asked.iter().map(|hash| json!([hash])).collect();
            let answers = session.some(what, &params)?;
            for (hash, answer) in asked.into_iter().zip(answers) {
                let status = match answer? {
                    Value::Null => None,
                    Value::String(status) => Some(status),
                    other => return Err(malformed(what, &other)),
                };
                self.unasked.remove(&hash);
                self.note(&hash, status);
            }
        }
        self.read_some(session)
    }

    fn read_some(&mut self, session: &mut Session) -> Result<Learned, ChainError> {
        let what = "blockchain.scripthash.get_history";
        let unread: Vec<String> = self.unread.keys().take(AT_ONCE_MAX).cloned().collect();
        if unread.is_empty() {
            return Ok(Learned::default());
        }
        let params: Vec<Value> = unread.iter().map(|hash| json!([hash])).collect();
        let answers = session.some(what, &params)?;
        let mut lowest = None;
        for (hash, answer) in unread.into_iter().zip(answers) {
            let history = history(what, answer?)?;
            let status = self.unread.remove(&hash).flatten();
            lowest = self
                .set(&hash, status, history)
                .into_iter()
                .chain(lowest)
                .min();
        }
        Ok(Learned {
            anything: true,
            lowest,
        })
    }

    /// Takes over a history; the lowest block in which it has something new.
    fn set(
        &mut self,
        hash: &str,
        status: Option<String>,
        history: Vec<(Hash, i64)>,
    ) -> Option<u32> {
        let known = self.scripts.get_mut(hash)?;
        known.status = status;
        let before = std::mem::replace(&mut known.history, history.clone());
        for location in &before {
            if let Some(count) = self.locations.get_mut(location) {
                *count -= 1;
                if *count == 0 {
                    self.locations.remove(location);
                }
            }
        }
        let new = history.iter().filter(|location| !before.contains(location));
        let lowest = new.filter_map(|(_, at)| u32::try_from(*at).ok().filter(|at| *at > 0));
        let lowest = lowest.min();
        for location in history {
            *self.locations.entry(location).or_default() += 1;
        }
        lowest
    }

    /// The transactions at a height.
    pub(super) fn in_block(&self, height: u32) -> BTreeSet<Hash> {
        let all = self.locations.keys();
        all.filter(|(_, at)| *at == i64::from(height))
            .map(|(txid, _)| *txid)
            .collect()
    }

    /// The transactions that wait for a block.
    pub(super) fn waiting(&self) -> Vec<Hash> {
        let all: BTreeSet<Hash> = self
            .locations
            .keys()
            .filter(|(_, at)| *at <= 0)
            .map(|(txid, _)| *txid)
            .collect();
        all.into_iter().collect()
    }

    /// The transactions that wait for a block and touch one of these scripts.
    pub(super) fn waiting_for<'a>(
        &self,
        hashes: impl Iterator<Item = &'a String>,
    ) -> BTreeSet<Hash> {
        let known = hashes.filter_map(|hash| self.scripts.get(hash));
        let all = known.flat_map(|known| &known.history);
        all.filter(|(_, at)| *at <= 0).map(|one| one.0).collect()
    }

    /// Whether a transaction waits for a block: with a parent that waits as
    /// well, or without one.
    pub(super) fn waits(&self, txid: Hash) -> Option<bool> {
        let mut locations = self.locations.range((txid, i64::MIN)..=(txid, i64::MAX));
        // The highest comes last: one history may have it in a block already.
        let ((_, highest), _) = locations.next_back()?;
        (*highest <= 0).then(|| *highest < 0 || locations.next().is_some())
    }
}

fn history(what: &'static str, answer: Value) -> Result<Vec<(Hash, i64)>, ChainError> {
    let items: Vec<Item> =
        serde_json::from_value(answer).map_err(|error| malformed(what, &error))?;
    if items.len() > HISTORY_MAX {
        return Err(malformed(what, &"more transactions than an address has"));
    }
    let read = items.iter().map(|item| {
        let txid = read_hash(&item.tx_hash);
        txid.map(|txid| (txid, item.height))
            .ok_or_else(|| malformed(what, &item.tx_hash))
    });
    read.collect()
}

fn malformed(what: &'static str, detail: &dyn std::fmt::Display) -> ChainError {
    ChainError::Malformed {
        what,
        detail: detail.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn id(name: u8) -> Hash {
        Hash([name; 32])
    }

    /// The example of the protocol's documentation: the output script of block
    /// 0's first address.
    #[test]
    fn a_script_is_known_by_its_hash_backwards() {
        let script = hex::decode("76a91462e907b15cbf27d5425399ebf6f0fb50ebb88f1888ac").unwrap();
        assert_eq!(
            script_hash(&script),
            "8b01df4e368ea28f8dc0423bcf7a4923e3a12d307c875e47a0cfbf90b5c39161"
        );
    }

    #[test]
    fn where_a_transaction_is_follows_from_all_histories_together() {
        let mut histories = Histories::default();
        histories
            .add(&["one".to_owned(), "two".to_owned()])
            .unwrap();
        let one = vec![(id(1), 7), (id(2), 0), (id(3), -1)];
        assert_eq!(histories.set("one", None, one), Some(7));
        let two = vec![(id(1), 7), (id(4), 5), (id(2), 9)];
        assert_eq!(histories.set("two", None, two), Some(5));
        assert_eq!(histories.in_block(7), BTreeSet::from([id(1)]));
        let waits = |histories: &Histories, name| histories.waits(id(name));
        assert_eq!(waits(&histories, 2), None, "one history has it in a block");
        assert_eq!(waits(&histories, 3), Some(true));
        assert_eq!(waits(&histories, 9), None);
        // The first one hears of that later; nothing else in it is new.
        let one = vec![(id(1), 7), (id(2), 9), (id(3), 0)];
        assert_eq!(histories.set("one", None, one), Some(9));
        assert_eq!(waits(&histories, 3), Some(false));
        assert_eq!(histories.waiting(), [id(3)]);
    }

    #[test]
    fn a_new_block_has_those_asked_that_it_may_concern_and_not_all() {
        let mut histories = Histories::default();
        let all: Vec<String> = (0..1_000).map(|one| format!("{one:04}")).collect();
        histories.add(&all).unwrap();
        assert_eq!(histories.progress(), Some((0, 1_000)));
        histories.unasked.clear();
        histories.set("0500", None, vec![(id(1), 0)]);
        histories.new_block(std::iter::once(&all[400]));
        let asked = std::mem::take(&mut histories.unasked);
        assert_eq!(asked.len(), 2 + NEWEST_ASKED + IN_TURN_ASKED);
        for one in ["0400", "0500", "0999", "0000"] {
            assert!(asked.contains(one), "{one}");
        }
        histories.new_block(std::iter::empty());
        assert!(!histories.unasked.contains("0000"), "it has had its turn");
        assert!(histories.unasked.contains("0020"));
    }

    #[test]
    fn more_scripts_than_a_server_is_asked_for_are_refused() {
        let mut histories = Histories::default();
        let many: Vec<String> = (0..=SCRIPTS_MAX).map(|one| one.to_string()).collect();
        assert!(histories.add(&many[..SCRIPTS_MAX]).is_ok());
        assert!(histories.add(&many[..1]).is_ok(), "known already");
        assert!(matches!(
            histories.add(&many),
            Err(ChainError::Refused { .. })
        ));
    }
}
