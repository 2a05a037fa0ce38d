//! A server of the Electrum protocol (1.4 to 1.6) as a backend.
//!
//! Such a server indexes by script: it is told which scripts matter, and a block includes only the
//! transactions in the scripts' histories. Each is proven by its Merkle branch to a header that has
//! the required proof of work and links to the one below. The server is trusted for the mempool and
//! for the completeness of a history, which a second backend checks.
//!
//! A server announces a new block and our transactions in it separately. So a block may be shown
//! before all of it is known; [`ChainSource::follow`] says then that it must be asked for again.
//!
//! The crate `electrum-client` is not used. It reads lines of any length and queues any number of
//! header notifications, so a hostile server could fill the node's memory. Its timeout is for one
//! read, not for a call; it cannot wait for a notification; and it cannot pin a certificate.

mod connection;
mod headers;
mod hints;
mod histories;
mod link;
mod news;
mod relay;
mod session;

use std::{collections::BTreeSet, path::PathBuf, sync::Arc};

use bitcoin::block::Header;
use dctrl_proto::{decimal::minor_units, v1::PaymentDoubts};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    Block, ChainError, ChainSource, Hash, Hints, Sent, Tip, Transaction,
    bitcoind::reduced,
    client::{Client, found},
    sent, spv,
};
use connection::Endpoint;
pub use hints::ElectrumHints;
use histories::script_hash;
use link::Books;
pub(super) use link::Link;
pub use relay::relay;
use session::{BROADCAST, Session};

/// Coins whose spending is watched.
const COINS_MAX: usize = 10_000;
/// Transactions that are remembered.
const TRANSACTIONS_MAX: usize = 10_000;

/// Where the server is.
#[derive(Clone, Debug)]
pub struct ElectrumConfig {
    /// The name of this backend's setting, such as `chain.backend[1]`.
    pub key: String,
    /// `ssl://HOST:PORT` with TLS, or `tcp://HOST:PORT` without.
    pub url: String,
    /// A PEM file with the one certificate that an `ssl://` server may show. Without it, a public
    /// authority must have issued the server's certificate for its host name.
    pub certificate: Option<PathBuf>,
}

/// A client of an Electrum server, over a shared connection.
#[derive(Debug)]
pub struct Electrum {
    link: Arc<Link>,
    /// The number by which the link knows this one.
    reader: usize,
}

#[derive(Deserialize)]
struct MerkleAnswer {
    merkle: Vec<String>,
    pos: u64,
}

impl Electrum {
    /// Over the connection that others have already, if one is given.
    pub(super) fn new(
        config: &ElectrumConfig,
        link: Option<Arc<Link>>,
    ) -> Result<Self, ChainError> {
        // Wrong settings are refused at the start, not at the first call.
        Endpoint::new(config)?;
        let link = link.unwrap_or_else(|| Arc::new(Link::new(config)));
        let reader = link.news.register();
        Ok(Self { link, reader })
    }
}

impl Books {
    fn block(
        &mut self,
        session: &mut Session,
        height: u32,
        hash: Hash,
    ) -> Result<Block, ChainError> {
        let gone = || ChainError::NotFound(format!("block {hash} at height {height}"));
        let header = self.headers.proven(session, height)?;
        if spv::hash_of(&header) != hash {
            return Err(gone());
        }
        let mut transactions = Vec::new();
        for txid in self.histories.in_block(height) {
            let Some(position) = found(prove(session, &header, height, txid))? else {
                // It has left the block under our feet.
                self.histories.doubt(txid);
                return Err(gone());
            };
            transactions.push((position, self.transaction(session, txid)?));
        }
        transactions.sort_by_key(|(position, _)| *position);
        Ok(Block {
            height,
            hash,
            previous: Hash::from_internal(*header.prev_blockhash.as_ref()),
            transactions: transactions.into_iter().map(|(_, one)| one).collect(),
        })
    }

    /// A transaction, which is asked for once: its id says that it stays the same.
    fn transaction(
        &mut self,
        session: &mut Session,
        txid: Hash,
    ) -> Result<Transaction, ChainError> {
        if let Some(known) = self.transactions.get(&txid) {
            return Ok(known.clone());
        }
        let raw = raw_transaction(session, txid)?;
        let read = reduced(&spv::check_transaction(txid, &raw)?);
        if self.transactions.len() >= TRANSACTIONS_MAX {
            self.transactions.clear();
        }
        self.transactions.insert(txid, read.clone());
        Ok(read)
    }

    /// What waits and spends one of these coins, of which it was told.
    fn spenders(
        &mut self,
        session: &mut Session,
        coins: &[(Hash, u32)],
    ) -> Result<Vec<Hash>, ChainError> {
        let scripts = coins.iter().filter_map(|coin| self.coins.get(coin));
        let mut spenders = Vec::new();
        for txid in self.histories.waiting_for(scripts) {
            let waiting = found(self.transaction(session, txid))?;
            let spends = |one: Transaction| one.inputs.iter().any(|coin| coins.contains(coin));
            if waiting.is_some_and(spends) {
                spenders.push(txid);
            }
        }
        Ok(spenders)
    }

    /// Watches a coin, if the server has it.
    fn watch_coin(&mut self, session: &mut Session, coin: (Hash, u32)) -> Result<(), ChainError> {
        let tip = self.headers.tip();
        // One that is not there yet may come with a block. A question without an
        // answer costs much at some servers.
        let lacks = tip.is_some() && self.lacks.get(&coin).copied() == tip;
        if self.coins.contains_key(&coin) || self.coins.len() >= COINS_MAX || lacks {
            return Ok(());
        }
        let paid = found(self.transaction(session, coin.0))?;
        let output = paid.and_then(|paid| {
            let mut outputs = paid.outputs.into_iter();
            outputs.find(|output| output.vout == coin.1)
        });
        if let Some(output) = output {
            let hash = script_hash(&output.script);
            self.histories.add(std::slice::from_ref(&hash))?;
            self.lacks.remove(&coin);
            self.coins.insert(coin, hash);
        } else if let Some(tip) = tip {
            self.lacks.retain(|_, at| *at == tip);
            self.lacks.insert(coin, tip);
        }
        Ok(())
    }
}

/// Proves that a transaction is in a block; its position there.
fn prove(
    session: &mut Session,
    header: &Header,
    height: u32,
    txid: Hash,
) -> Result<u64, ChainError> {
    let what = "blockchain.transaction.get_merkle";
    let answer = absent(session.call(what, json!([txid.to_string(), height])))?;
    let answer: MerkleAnswer = parse(what, answer)?;
    let branch: Option<Vec<Hash>> = answer.merkle.iter().map(|one| read_hash(one)).collect();
    let branch = branch.ok_or_else(|| ChainError::Malformed {
        what,
        detail: "a hash has 32 bytes".to_owned(),
    })?;
    spv::check_branch(header, txid, answer.pos, &branch)?;
    Ok(answer.pos)
}

fn raw_transaction(session: &mut Session, txid: Hash) -> Result<Vec<u8>, ChainError> {
    let what = "blockchain.transaction.get";
    let answer = absent(session.call(what, json!([txid.to_string()])))?;
    let hex: String = parse(what, answer)?;
    hex::decode(hex).map_err(|error| ChainError::Malformed {
        what,
        detail: error.to_string(),
    })
}

/// Servers have no common word for what they do not have.
fn absent(answer: Result<Value, ChainError>) -> Result<Value, ChainError> {
    answer.map_err(|error| match error {
        ChainError::Refused { message, .. } => ChainError::NotFound(message),
        error => error,
    })
}

fn read_hash(hex: &str) -> Option<Hash> {
    Hash::from_slice(&hex::decode(hex).ok()?)
}

fn parse<T: for<'a> Deserialize<'a>>(what: &'static str, answer: Value) -> Result<T, ChainError> {
    serde_json::from_value(answer).map_err(|error| ChainError::Malformed {
        what,
        detail: error.to_string(),
    })
}

impl ChainSource for Electrum {
    fn tip(&self) -> Result<Tip, ChainError> {
        let none = || ChainError::Unreachable("the server tells no block".to_owned());
        self.link
            .work(|books, _| books.headers.tip().ok_or_else(none))
    }

    fn hash_at(&self, height: u32) -> Result<Hash, ChainError> {
        self.link
            .work(|books, session| Ok(spv::hash_of(&books.headers.at(session, height)?)))
    }

    fn block(&self, height: u32, hash: Hash) -> Result<Block, ChainError> {
        self.link
            .work_with_histories(|books, session| books.block(session, height, hash))
    }

    fn knows_block(&self, block: Tip) -> Result<bool, ChainError> {
        let there = found(self.hash_at(block.height))?;
        Ok(there == Some(block.hash))
    }

    fn mempool(&self) -> Result<Vec<Hash>, ChainError> {
        self.link
            .work_with_histories(|books, _| Ok(books.histories.waiting()))
    }

    /// What hangs on a transaction cannot be asked, so that one with a waiting
    /// parent is taken for a part of a long chain.
    fn in_mempool(&self, txid: Hash) -> Result<Option<PaymentDoubts>, ChainError> {
        self.link.work_with_histories(|books, _| {
            let parent_waits = books.histories.waits(txid);
            Ok(parent_waits.map(|waits| PaymentDoubts {
                unconfirmed_parent: waits,
                long_chain: waits,
                ..PaymentDoubts::default()
            }))
        })
    }

    fn mempool_transaction(&self, txid: Hash) -> Result<Option<Transaction>, ChainError> {
        self.link
            .work(|books, session| match books.histories.waits(txid) {
                Some(_) => found(books.transaction(session, txid)),
                None => Ok(None),
            })
    }

    fn raw_transaction(&self, txid: Hash, _: Option<Tip>) -> Result<Option<Vec<u8>>, ChainError> {
        let raw = self
            .link
            .work(|_, session| found(raw_transaction(session, txid)))?;
        if let Some(raw) = &raw {
            spv::check_id(txid, raw)?;
        }
        Ok(raw)
    }

    fn mempool_spenders(&self, outputs: &[(Hash, u32)]) -> Result<Vec<Hash>, ChainError> {
        self.link
            .work_with_histories(|books, session| books.spenders(session, outputs))
    }

    fn watch_coins(&self, coins: &BTreeSet<(Hash, u32)>) -> Result<(), ChainError> {
        self.link.work(|books, session| {
            let mut coins = coins.iter();
            coins.try_for_each(|coin| books.watch_coin(session, *coin))
        })
    }

    fn follow(&self, scripts: &[Vec<u8>]) -> Result<Option<u32>, ChainError> {
        let hashes: Vec<String> = scripts.iter().map(|script| script_hash(script)).collect();
        self.link.work(|books, _| books.histories.add(&hashes))?;
        self.link.work_with_histories(|_, _| Ok(()))?;
        Ok(self.link.news.take_missed(self.reader))
    }
}

impl Client for Electrum {
    fn broadcast(&self, raw: &[u8]) -> Result<Sent, ChainError> {
        let answer = self
            .link
            .work(|_, session| session.call(BROADCAST, json!([hex::encode(raw)])));
        match answer {
            Ok(_) => Ok(Sent::Accepted),
            Err(ChainError::Refused { message, .. }) => sent::classify(BROADCAST, 0, message),
            Err(error) => Err(error),
        }
    }

    fn fee_rate(&self, blocks: u16) -> Result<Option<u64>, ChainError> {
        let what = "blockchain.estimatefee";
        let answer = self
            .link
            .work(|_, session| session.call(what, json!([blocks])))?;
        // Bitcoin for 1000 virtual bytes, read digit by digit; -1 for unknown.
        Ok(minor_units(&answer.to_string(), 8).ok())
    }

    fn hints(&self, _: &zmq::Context) -> Result<Hints, ChainError> {
        let hints = ElectrumHints::new(self.link.clone(), self.reader)?;
        Ok(Hints::Electrum(Box::new(hints)))
    }
}

#[cfg(test)]
mod fake;
#[cfg(test)]
mod tests;
