//! An Electrum server of a few lines, with the costs that ElectrumX counts: its chain
//! has one transaction in each block, and it says what it is told to say.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{BufRead, BufReader, Write},
    net::{TcpListener, TcpStream},
    sync::{Arc, Mutex, MutexGuard},
};

use bitcoin::{
    CompactTarget, TxMerkleNode,
    block::{Header, Version},
    consensus::encode::serialize_hex,
    hashes::Hash as _,
};
use serde_json::{Value, json};

use super::{ElectrumConfig, script_hash};
use crate::Hash;

/// What a session may cost, and what its calls do.
const COST_HARD_LIMIT: f64 = 10_000.0;
const COST_SUBSCRIPTION: f64 = 0.3;
const COST_ERROR: f64 = 100.0;
const COST_OTHER: f64 = 0.5;

#[derive(Clone)]
pub(super) struct Server {
    address: String,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
pub(super) struct State {
    headers: Vec<Header>,
    /// By txid: the transaction, and its height or 0.
    transactions: BTreeMap<Hash, (bitcoin::Transaction, i64)>,
    sessions: Vec<Session>,
    /// It knows its newest block and answers nothing else.
    pub(super) indexes: bool,
    /// The height that it claims for its newest block.
    pub(super) claims: Option<u32>,
    /// Notices of scripts are kept back.
    pub(super) is_late: bool,
    /// How often each method was called.
    pub(super) calls: BTreeMap<String, usize>,
}

struct Session {
    stream: TcpStream,
    scripts: BTreeSet<String>,
    cost: f64,
}

fn script_hashes(transaction: &bitcoin::Transaction) -> impl Iterator<Item = String> {
    let outputs = transaction.output.iter();
    outputs.map(|output| script_hash(output.script_pubkey.as_bytes()))
}

impl State {
    fn history(&self, script: &str) -> Vec<Value> {
        let touches = self.transactions.iter().filter(|(_, (transaction, _))| {
            let mut scripts = script_hashes(transaction);
            scripts.any(|one| one == script)
        });
        touches
            .map(|(txid, (_, height))| json!({"tx_hash": txid.to_string(), "height": height}))
            .collect()
    }

    /// Any text that changes with the history will do.
    fn status(&self, script: &str) -> Value {
        match self.history(script) {
            history if history.is_empty() => Value::Null,
            history => Value::String(Value::Array(history).to_string()),
        }
    }

    fn newest(&self) -> Value {
        let newest = self.headers.last().unwrap();
        json!({"hex": serialize_hex(newest), "height": self.claims.unwrap_or(self.height())})
    }

    fn answer(&mut self, session: usize, method: &str, params: &Value) -> Result<Value, Value> {
        let refuse = |code: i64, message: &str| Err(json!({"code": code, "message": message}));
        *self.calls.entry(method.to_owned()).or_default() += 1;
        let text = params[0].as_str().unwrap_or("").to_owned();
        match method {
            "server.version" => return Ok(json!(["test", "1.4"])),
            "blockchain.headers.subscribe" => return Ok(self.newest()),
            "blockchain.block.headers" => {
                let (from, count) = (params[0].as_u64().unwrap(), params[1].as_u64().unwrap());
                let some = self.headers.iter().skip(usize::try_from(from).unwrap());
                let some = some.take(usize::try_from(count).unwrap());
                let hex: Vec<String> = some.map(serialize_hex).collect();
                return Ok(json!({"hex": hex.concat(), "count": hex.len(), "max": 2016}));
            }
            _ if self.indexes => return refuse(-32_603, "unavailable index"),
            _ => {}
        }
        match method {
            "blockchain.scripthash.subscribe" => {
                self.sessions[session].scripts.insert(text.clone());
                Ok(self.status(&text))
            }
            "blockchain.scripthash.get_history" => Ok(Value::Array(self.history(&text))),
            "blockchain.transaction.get" => match self.transactions.get(&hash(&text)) {
                Some((transaction, _)) => Ok(json!(serialize_hex(transaction))),
                None => refuse(2, "No such mempool or blockchain transaction."),
            },
            "blockchain.transaction.get_merkle" => Ok(json!({"merkle": [], "pos": 0})),
            "blockchain.transaction.broadcast" => refuse(
                1,
                &format!("rejected by network rules.\n\nmempool full\n[{text}]"),
            ),
            _ => Ok(Value::Null),
        }
    }

    fn cost(&mut self, session: usize, method: &str, answer: &Result<Value, Value>) -> bool {
        let session = &mut self.sessions[session];
        session.cost += match answer {
            Err(_) => COST_ERROR,
            Ok(_) if method == "blockchain.scripthash.subscribe" => COST_SUBSCRIPTION,
            Ok(_) => COST_OTHER,
        };
        session.cost <= COST_HARD_LIMIT
    }

    /// Sends each session what it wants of these in one piece, so that it hears all
    /// of them or none.
    fn notify(&mut self, notices: &[(&str, Value)]) {
        for session in &mut self.sessions {
            let wants = |params: &Value| {
                let script = params[0].as_str();
                script.is_none_or(|one| session.scripts.contains(one))
            };
            let wanted = notices.iter().filter(|(_, params)| wants(params));
            let lines: String = wanted
                .map(|(method, params)| json!({"jsonrpc": "2.0", "method": method, "params": params}))
                .map(|notice| format!("{notice}\n"))
                .collect();
            // Some have left.
            let _ = session.stream.write_all(lines.as_bytes());
        }
    }

    /// What has become of a transaction's scripts.
    fn news_of(&self, txid: Hash) -> Vec<(&'static str, Value)> {
        let news = |script: String| {
            let status = self.status(&script);
            ("blockchain.scripthash.subscribe", json!([script, status]))
        };
        script_hashes(&self.transactions[&txid].0)
            .map(news)
            .collect()
    }

    /// Announces it.
    pub(super) fn announce(&mut self, txid: Hash) {
        let news = self.news_of(txid);
        self.notify(&news);
    }

    /// Of the newest block.
    pub(super) fn height(&self) -> u32 {
        u32::try_from(self.headers.len() - 1).unwrap()
    }

    /// What the dearest session has cost.
    pub(super) fn dearest(&self) -> f64 {
        let costs = self.sessions.iter().map(|session| session.cost);
        costs.fold(0.0, f64::max)
    }

    pub(super) fn sessions(&self) -> usize {
        self.sessions.len()
    }
}

fn hash(text: &str) -> Hash {
    Hash::from_slice(&hex::decode(text).unwrap()).unwrap()
}

impl Server {
    /// With block 0 alone.
    pub(super) fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let server = Self {
            address: listener.local_addr().unwrap().to_string(),
            state: Arc::default(),
        };
        server.mine(None);
        let serves = server.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let serves = serves.clone();
                std::thread::spawn(move || serves.converse(stream));
            }
        });
        server
    }

    pub(super) fn config(&self) -> ElectrumConfig {
        ElectrumConfig {
            key: "chain".to_owned(),
            url: format!("tcp://{}", self.address),
            certificate: None,
        }
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    fn converse(&self, stream: TcpStream) {
        let lines = BufReader::new(stream.try_clone().unwrap()).lines();
        let mut writer = stream.try_clone().unwrap();
        let session = {
            let mut state = self.state();
            state.sessions.push(Session {
                stream,
                scripts: BTreeSet::new(),
                cost: 0.0,
            });
            state.sessions.len() - 1
        };
        for line in lines.map_while(Result::ok) {
            let request: Value = serde_json::from_str(&line).unwrap();
            let method = request["method"].as_str().unwrap();
            let mut state = self.state();
            let mut answer = state.answer(session, method, &request["params"]);
            let goes_on = state.cost(session, method, &answer);
            if !goes_on {
                answer = Err(json!({"code": -101, "message": "excessive resource usage"}));
            }
            let text = match answer {
                Ok(result) => json!({"id": request["id"], "result": result}),
                Err(error) => json!({"id": request["id"], "error": error}),
            };
            // Under the lock, so that notices come between answers.
            let written = writer.write_all(format!("{text}\n").as_bytes());
            if !goes_on || written.is_err() {
                let _ = writer.shutdown(std::net::Shutdown::Both);
                return;
            }
        }
    }

    /// A payment to a script that waits for a block.
    pub(super) fn pay(&self, script: &[u8]) -> Hash {
        let mut state = self.state();
        let number = u32::try_from(state.transactions.len()).unwrap();
        let transaction = bitcoin::Transaction {
            version: bitcoin::transaction::Version::TWO,
            lock_time: bitcoin::absolute::LockTime::from_consensus(number),
            input: vec![bitcoin::TxIn::default()],
            output: vec![bitcoin::TxOut {
                value: bitcoin::Amount::from_sat(1_500),
                script_pubkey: script.to_vec().into(),
            }],
        };
        let txid = Hash::from_internal(*transaction.compute_txid().as_ref());
        state.transactions.insert(txid, (transaction, 0));
        if !state.is_late {
            state.announce(txid);
        }
        txid
    }

    /// A block, with a transaction that waits.
    pub(super) fn mine(&self, txid: Option<Hash>) {
        let mut state = self.state();
        let height = state.headers.len();
        let below = state.headers.last().map(Header::block_hash);
        let root = txid.map_or([1; 32], Hash::to_internal);
        state.headers.push(Header {
            version: Version::ONE,
            prev_blockhash: below.unwrap_or_else(bitcoin::BlockHash::all_zeros),
            merkle_root: TxMerkleNode::from_byte_array(root),
            time: u32::try_from(height).unwrap(),
            bits: CompactTarget::from_consensus(0x207f_ffff),
            nonce: 0,
        });
        let mut news = vec![("blockchain.headers.subscribe", json!([state.newest()]))];
        if let Some(txid) = txid {
            state.transactions.get_mut(&txid).unwrap().1 = i64::try_from(height).unwrap();
            if !state.is_late {
                news.extend(state.news_of(txid));
            }
        }
        state.notify(&news);
    }
}
