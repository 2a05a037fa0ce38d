//! One way to ask a bitcoin chain, whichever backend answers.
//!
//! The adaptor follows the first healthy backend in order of preference. It chooses when the tip is
//! requested, which starts every poll, so one poll uses one backend. If that backend fails, the
//! poll ends and the next one uses another. A preferred backend is followed again once it has
//! recovered.
//!
//! Lookups whose result does not depend on the backend (a block by hash, a transaction by id) and
//! broadcasts fall back to the other backends if the followed one lacks the data or refuses.

use std::{
    collections::BTreeSet,
    sync::{
        Arc, Mutex, MutexGuard, PoisonError,
        atomic::{AtomicUsize, Ordering},
    },
};

use dctrl_proto::v1::PaymentDoubts;

use super::{
    Backends, Block, Board, ChainError, ChainSource, Hash, Hints, Sent, Tip, Transaction,
    client::Client,
};

/// Scripts that are sent to backends, about 40 bytes each.
const SCRIPTS_MAX: usize = super::watch::SCRIPTS_MAX;
/// Highest block that is believed: bitcoin counts them in 31 bits, and whoever counts
/// on from a height here must not run out of numbers.
const HEIGHT_MAX: u32 = i32::MAX.cast_unsigned();

/// The backends of a node, of which one is followed.
#[derive(Debug)]
pub struct ChainAdaptor {
    members: Vec<Box<dyn Client>>,
    board: Board,
    /// The position of the backend that is followed here.
    current: AtomicUsize,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// Block 0 of the federation's chain, once it is known.
    genesis: Option<Hash>,
    /// Positions of the backends whose block 0 was seen to be that.
    confirmed: BTreeSet<usize>,
    /// What was passed to [`ChainSource::follow`], and some backend does not know yet. A backend
    /// that stands by hears of nothing until it is followed.
    scripts: Arc<Vec<Vec<u8>>>,
    /// How many of them have been sent to each backend.
    scripts_sent: Vec<usize>,
    /// Only the current backend is asked.
    pinned: bool,
    /// The lowest block that concerns what was sent since it was last asked.
    lowest: Option<u32>,
}

impl ChainAdaptor {
    /// Prepares the backends; asks nothing yet.
    ///
    /// # Errors
    /// The configuration is unusable.
    pub fn new(backends: &Backends) -> Result<Self, ChainError> {
        Ok(Self::of(backends.clients()?, backends.board()))
    }

    pub(super) fn of(members: Vec<Box<dyn Client>>, board: Board) -> Self {
        let state = State {
            scripts_sent: vec![0; members.len()],
            ..State::default()
        };
        Self {
            members,
            board,
            current: AtomicUsize::new(0),
            state: Mutex::new(state),
        }
    }

    /// What is known of the backends.
    #[must_use]
    pub fn board(&self) -> &Board {
        &self.board
    }

    /// Checks that the backends are on this network, and keeps enforcing that afterwards.
    ///
    /// # Errors
    /// [`ChainError::WrongChain`] for the first backend on another network, or an error if none
    /// answers.
    pub fn check_genesis(&self, expected: Hash) -> Result<(), ChainError> {
        self.expect(expected);
        let mut failure = None;
        for index in 0..self.members.len() {
            match self.confirm(index) {
                Ok(()) => {}
                Err(error @ ChainError::WrongChain { .. }) => return Err(error),
                Err(error) => failure = Some(error),
            }
        }
        match failure {
            Some(error) if self.state().confirmed.is_empty() => Err(error),
            _ => Ok(()),
        }
    }

    /// Backends of another network are refused from now on.
    pub(super) fn expect(&self, genesis: Hash) {
        let mut state = self.state();
        if state.genesis != Some(genesis) {
            state.genesis = Some(genesis);
            state.confirmed.clear();
        }
    }

    /// From now on only this backend is asked, whatever the others do, and
    /// nobody else follows it for that.
    pub(super) fn pin(&self, index: usize) {
        self.state().pinned = true;
        self.current.store(index, Ordering::Relaxed);
    }

    /// Checks once whether a backend is of the federation's network.
    fn confirm(&self, index: usize) -> Result<(), ChainError> {
        let expected = {
            let state = self.state();
            match state.genesis {
                Some(expected) if !state.confirmed.contains(&index) => expected,
                _ => return Ok(()),
            }
        };
        let found = self.ask(index, |client| client.hash_at(0))?;
        if found != expected {
            let error = ChainError::WrongChain {
                key: self.board.key(index),
                expected,
                found,
            };
            self.board.bad(index, &error);
            return Err(error);
        }
        self.state().confirmed.insert(index);
        Ok(())
    }

    /// Asks one backend, and notes when it fails.
    fn ask<T>(
        &self,
        index: usize,
        question: impl FnOnce(&dyn Client) -> Result<T, ChainError>,
    ) -> Result<T, ChainError> {
        let Some(client) = self.members.get(index) else {
            return Err(ChainError::Unreachable("there is no backend".to_owned()));
        };
        let answer = question(&**client);
        if let Err(error) = &answer
            && error.is_failure()
        {
            self.board.bad(index, error);
        }
        answer
    }

    /// Asks the backend that is followed.
    fn followed<T>(
        &self,
        question: impl FnOnce(&dyn Client) -> Result<T, ChainError>,
    ) -> Result<T, ChainError> {
        self.ask(self.current.load(Ordering::Relaxed), question)
    }

    /// Makes a backend ready to be followed; its tip.
    pub(super) fn try_out(&self, index: usize) -> Result<Tip, ChainError> {
        self.confirm(index)?;
        self.send_scripts(index)?;
        self.ask(index, |client| {
            let tip = client.tip()?;
            if tip.height > HEIGHT_MAX {
                return Err(ChainError::Malformed {
                    what: "the newest block",
                    detail: format!("no chain has {} blocks", tip.height),
                });
            }
            Ok(tip)
        })
    }

    /// Sends a backend the scripts that it does not know yet, and hears whether blocks
    /// that it has shown lacked something.
    fn send_scripts(&self, index: usize) -> Result<(), ChainError> {
        let (scripts, scripts_sent) = {
            let state = self.state();
            (
                Arc::clone(&state.scripts),
                state.scripts_sent.get(index).copied(),
            )
        };
        let unsent = scripts.get(scripts_sent.unwrap_or(0)..).unwrap_or_default();
        let lowest = self.ask(index, |client| client.follow(unsent))?;
        let mut state = self.state();
        if let Some(scripts_sent) = state.scripts_sent.get_mut(index) {
            *scripts_sent += unsent.len();
        }
        let known = state.scripts_sent.iter().copied().min().unwrap_or(0);
        if known > 0 {
            state.scripts = Arc::new(state.scripts[known..].to_vec());
            state
                .scripts_sent
                .iter_mut()
                .for_each(|sent| *sent -= known);
        }
        state.lowest = state.lowest.into_iter().chain(lowest).min();
        Ok(())
    }

    /// Asks the backend that is followed, and if its answer will not do the others
    /// until one will; else the first answer stands.
    fn anyone<T>(
        &self,
        question: impl Fn(usize, &dyn Client) -> Result<T, ChainError>,
        will_do: impl Fn(&Result<T, ChainError>) -> bool,
    ) -> Result<T, ChainError> {
        let current = self.current.load(Ordering::Relaxed);
        let first = self.ask(current, |client| question(current, client));
        if will_do(&first) || self.state().pinned {
            return first;
        }
        let mut others = self.board.candidates();
        others.retain(|index| *index != current);
        for index in others {
            let confirmed = self.confirm(index);
            let ask = |()| self.ask(index, |client| question(index, client));
            let answer = confirmed.and_then(ask);
            if will_do(&answer) {
                return answer;
            }
        }
        first
    }

    /// Broadcasts a signed transaction. It is safe to repeat.
    ///
    /// # Errors
    /// If no backend accepts it. The error is that of the followed backend.
    pub fn broadcast(&self, raw: &[u8]) -> Result<Sent, ChainError> {
        self.anyone(|_, client| client.broadcast(raw), Result::is_ok)
    }

    /// The fee rate with which a transaction gets into one of the next `blocks`
    /// blocks, satoshi for 1000 virtual bytes; none if no backend knows one.
    ///
    /// # Errors
    /// The followed backend gives no answer, and no other one knows a rate.
    pub fn fee_rate(&self, blocks: u16) -> Result<Option<u64>, ChainError> {
        let knows = |rate: &Result<Option<u64>, _>| matches!(rate, Ok(Some(_)));
        self.anyone(|_, client| client.fee_rate(blocks), knows)
    }

    /// Listens for hints, of all backends. The first one of each is always a
    /// gap, because what happened before is unknown.
    ///
    /// # Errors
    /// The configuration is unusable.
    pub fn hints(&self, context: &zmq::Context) -> Result<Vec<Hints>, ChainError> {
        let members = self.members.iter();
        members.map(|client| client.hints(context)).collect()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl ChainSource for ChainAdaptor {
    /// The tip of the first healthy backend, which is followed from now on.
    fn tip(&self) -> Result<Tip, ChainError> {
        if self.state().pinned {
            return self.try_out(self.current.load(Ordering::Relaxed));
        }
        let mut first = None;
        for index in self.board.candidates() {
            match self.try_out(index) {
                Ok(tip) => {
                    self.board.good(index, tip);
                    self.board.follow(index);
                    self.current.store(index, Ordering::Relaxed);
                    return Ok(tip);
                }
                Err(error) => {
                    if !error.is_failure() {
                        self.board.bad(index, &error);
                    }
                    first.get_or_insert(error);
                }
            }
        }
        let none = || ChainError::Unreachable("there is no backend".to_owned());
        Err(first.unwrap_or_else(none))
    }

    fn hash_at(&self, height: u32) -> Result<Hash, ChainError> {
        self.followed(|client| client.hash_at(height))
    }

    fn block(&self, height: u32, hash: Hash) -> Result<Block, ChainError> {
        let kept = |block: &Result<Block, _>| !matches!(block, Err(ChainError::NotKept(_)));
        let ask = |index, client: &dyn Client| {
            // Another one may not have been told yet what matters in it.
            self.send_scripts(index)?;
            client.block(height, hash)
        };
        self.anyone(ask, kept)
    }

    fn knows_block(&self, block: Tip) -> Result<bool, ChainError> {
        self.followed(|client| client.knows_block(block))
    }

    fn mempool(&self) -> Result<Vec<Hash>, ChainError> {
        self.followed(|client| client.mempool())
    }

    fn in_mempool(&self, txid: Hash) -> Result<Option<PaymentDoubts>, ChainError> {
        self.followed(|client| client.in_mempool(txid))
    }

    fn mempool_transaction(&self, txid: Hash) -> Result<Option<Transaction>, ChainError> {
        self.followed(|client| client.mempool_transaction(txid))
    }

    fn raw_transaction(
        &self,
        txid: Hash,
        block: Option<Tip>,
    ) -> Result<Option<Vec<u8>>, ChainError> {
        let whole = |raw: &Result<Option<Vec<u8>>, _>| matches!(raw, Ok(Some(_)));
        self.anyone(|_, client| client.raw_transaction(txid, block), whole)
    }

    fn mempool_spenders(&self, outputs: &[(Hash, u32)]) -> Result<Vec<Hash>, ChainError> {
        self.followed(|client| client.mempool_spenders(outputs))
    }

    fn watch_coins(&self, coins: &BTreeSet<(Hash, u32)>) -> Result<(), ChainError> {
        self.followed(|client| client.watch_coins(coins))
    }

    fn follow(&self, scripts: &[Vec<u8>]) -> Result<Option<u32>, ChainError> {
        {
            let mut state = self.state();
            let room = SCRIPTS_MAX.saturating_sub(state.scripts.len());
            Arc::make_mut(&mut state.scripts).extend(scripts.iter().take(room).cloned());
        }
        self.send_scripts(self.current.load(Ordering::Relaxed))?;
        Ok(self.state().lowest.take())
    }
}

#[cfg(test)]
mod tests;
