//! One connection to an Electrum server: JSON in lines, answers by number, and
//! notices between them.
//!
//! ElectrumX counts what a session costs it. Behind a soft limit it answers ever more
//! slowly, and at a hard one it ends the connection; what was spent is given back
//! within hours. So fewer calls are under way at once while answers take long.

use std::{
    collections::BTreeMap,
    net::TcpStream,
    time::{Duration, Instant},
};

use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    super::{ChainError, words::brief},
    ElectrumConfig,
    connection::{Connection, Endpoint},
    histories::SCRIPTS_MAX,
};

/// How long the calls that are under way at once may take together.
const CALL_TIMEOUT: Duration = Duration::from_secs(20);
/// Longest line, bytes: a history as long as servers give, or a transaction as
/// large as a block, in hex.
pub(super) const LINE_BYTES_MAX: usize = 16 << 20;
/// Shortest wait for bytes.
const READ_MIN: Duration = Duration::from_millis(1);
/// Calls that are under way at once.
pub(super) const AT_ONCE_MAX: usize = 100;
/// If those take longer than this, half as many are asked next, and twice as many
/// if they take less than half of it.
const SLOW: Duration = Duration::from_secs(2);
/// Headers that are requested with a call. A server that pads what it sends
/// (ElectrumX since 1.19) keeps a short answer back for a second, in which more
/// may come, and sends 1024 bytes and more at once.
pub(super) const FILL_HEADERS: usize = 8;
/// Behind so much silence it sends a single short answer at once, too.
const PADS_FOR: Duration = Duration::from_millis(1_100);
/// Servers end a connection on which nothing is said for ten minutes.
const IDLE_MAX: Duration = Duration::from_secs(300);

/// What the server has said unasked.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Notices {
    /// Its newest header, if that is another one.
    pub(super) header: Option<Value>,
    /// Scripts that something happened to, by their hashes, and how the server names
    /// their history now.
    pub(super) scripts: BTreeMap<String, Option<String>>,
}

#[derive(Debug)]
pub(super) struct Session {
    connection: Connection,
    buffer: Vec<u8>,
    /// Bytes of the buffer that are known to hold no end of a line.
    searched: usize,
    number: u64,
    /// When the server said something last.
    heard: Instant,
    /// A version is agreed on, before which nothing else may be asked.
    agreed: bool,
    at_once: usize,
    is_slow: bool,
    is_broken: bool,
    is_limited: bool,
    notices: Notices,
}

#[derive(Deserialize)]
struct Answer {
    id: Option<u64>,
    #[serde(default)]
    result: Value,
    error: Option<Value>,
    method: Option<String>,
    #[serde(default)]
    params: Value,
}

impl Session {
    /// Connects and agrees on a version. The certificate file is read each time, so a renewed one
    /// needs no restart.
    pub(super) fn open(config: &ElectrumConfig) -> Result<Self, ChainError> {
        let endpoint =
            Endpoint::new(config).map_err(|error| ChainError::Unreachable(error.to_string()))?;
        let mut session = Self {
            connection: endpoint.connect()?,
            buffer: Vec::new(),
            searched: 0,
            number: 0,
            heard: Instant::now(),
            agreed: false,
            at_once: AT_ONCE_MAX,
            is_slow: false,
            is_broken: false,
            is_limited: false,
            notices: Notices::default(),
        };
        session.call("server.version", json!(["dctrl", ["1.4", "1.6"]]))?;
        session.agreed = true;
        Ok(session)
    }

    /// Whether it can be gone on with.
    pub(super) fn is_alive(&self) -> bool {
        !self.is_broken && self.silence() < IDLE_MAX
    }

    /// Whether the server has refused to do more for this client.
    pub(super) fn is_limited(&self) -> bool {
        self.is_limited
    }

    /// Whether even a single answer has taken so long that the server had better be
    /// left alone.
    pub(super) fn is_slow(&self) -> bool {
        self.is_slow
    }

    /// For how long the server has said nothing.
    pub(super) fn silence(&self) -> Duration {
        self.heard.elapsed()
    }

    /// The same connection, to be waited for.
    pub(super) fn stream(&self) -> Result<TcpStream, ChainError> {
        self.connection.socket().try_clone().map_err(unreachable)
    }

    /// Asks once.
    pub(super) fn call(
        &mut self,
        method: &'static str,
        params: Value,
    ) -> Result<Value, ChainError> {
        let mut answers = self.some(method, &[params])?;
        answers
            .pop()
            .unwrap_or_else(|| Err(malformed(method, "no answer")))
    }

    /// Asks the same of as many as the server copes with at present, the first ones;
    /// their answers in their order.
    pub(super) fn some(
        &mut self,
        method: &'static str,
        params: &[Value],
    ) -> Result<Vec<Result<Value, ChainError>>, ChainError> {
        let begun = Instant::now();
        let some = params.get(..self.at_once).unwrap_or(params);
        let answers = self
            .exchange(method, some)
            .inspect_err(|_| self.is_broken = true)?;
        let took = begun.elapsed();
        self.is_slow = took > SLOW && some.len() == 1;
        if took > SLOW {
            self.at_once = (some.len() / 2).max(1);
        } else if took < SLOW / 2 {
            self.at_once = (self.at_once * 2).min(AT_ONCE_MAX);
        }
        Ok(answers)
    }

    fn exchange(
        &mut self,
        method: &'static str,
        params: &[Value],
    ) -> Result<Vec<Result<Value, ChainError>>, ChainError> {
        let deadline = Instant::now() + CALL_TIMEOUT;
        let first = self.number;
        let mut text = String::new();
        for params in params {
            self.request(&mut text, method, params);
        }
        let after = self.number;
        if self.agreed && (params.len() > 1 || self.silence() < PADS_FOR) {
            let fill = json!([0, FILL_HEADERS]);
            self.request(&mut text, "blockchain.block.headers", &fill);
        }
        self.connection.send(text.as_bytes()).map_err(unreachable)?;
        let mut answers = BTreeMap::new();
        while answers.len() < params.len() {
            let Some(line) = self.line(deadline)? else {
                return Err(ChainError::Unreachable(format!("{method} timed out")));
            };
            let answer = read(method, &line)?;
            if let Some(id) = answer.id.filter(|id| (first..after).contains(id)) {
                let result = result(method, answer);
                // Only a limit of the server's own is answered like this.
                self.is_limited |= matches!(result, Err(ChainError::Unreachable(_)));
                answers.insert(id, result);
            } else {
                // A notice, or what was asked for to fill.
                self.note(answer)?;
            }
        }
        Ok(answers.into_values().collect())
    }

    fn request(&mut self, text: &mut String, method: &str, params: &Value) {
        let id = self.number;
        let request = json!({"jsonrpc": "2.0", "id": id, "method": method, "params": params});
        *text += &request.to_string();
        text.push('\n');
        self.number += 1;
    }

    /// What the server has said unasked since this was last asked.
    pub(super) fn take_notices(&mut self) -> Notices {
        std::mem::take(&mut self.notices)
    }

    /// Reads notices that have come, without waiting for more.
    pub(super) fn listen(&mut self) -> Result<(), ChainError> {
        let now = Instant::now();
        let mut hear = || {
            while let Some(line) = self.line(now)? {
                let answer = read("notice", &line)?;
                self.note(answer)?;
            }
            Ok(())
        };
        let heard = hear();
        self.is_broken |= heard.is_err();
        heard
    }

    fn note(&mut self, answer: Answer) -> Result<(), ChainError> {
        let Value::Array(mut params) = answer.params else {
            return Ok(());
        };
        match answer.method.as_deref() {
            Some("blockchain.headers.subscribe") => self.notices.header = params.pop(),
            Some("blockchain.scripthash.subscribe") => {
                let (status, script) = (params.pop(), params.pop());
                if let Some(Value::String(script)) = script {
                    let status = status.and_then(|one| one.as_str().map(str::to_owned));
                    self.notices.scripts.insert(script, status);
                }
            }
            _ => {}
        }
        match self.notices.scripts.len() {
            0..=SCRIPTS_MAX => Ok(()),
            _ => Err(malformed("notice", "more scripts than it was told")),
        }
    }

    /// The next line; none when there is none by the deadline. What has come is read in
    /// any case.
    fn line(&mut self, deadline: Instant) -> Result<Option<Vec<u8>>, ChainError> {
        let mut has_read = false;
        loop {
            let unsearched = self.buffer.get(self.searched..).unwrap_or_default();
            if let Some(end) = unsearched.iter().position(|byte| *byte == b'\n') {
                let rest = self.buffer.split_off(self.searched + end + 1);
                self.searched = 0;
                return Ok(Some(std::mem::replace(&mut self.buffer, rest)));
            }
            self.searched = self.buffer.len();
            if self.buffer.len() > LINE_BYTES_MAX {
                return Err(malformed("line", "longer than the limit"));
            }
            let left = deadline.saturating_duration_since(Instant::now());
            if std::mem::replace(&mut has_read, true) && left.is_zero() {
                return Ok(None);
            }
            self.connection
                .receive(&mut self.buffer, left.max(READ_MIN))
                .map_err(unreachable)?;
            if self.buffer.len() > self.searched {
                self.heard = Instant::now();
            }
        }
    }
}

/// Hands a transaction in. The answer may be bitcoind's judgement of it, such as "too
/// many unconfirmed ancestors", which is no limit of the server's own.
pub(super) const BROADCAST: &str = "blockchain.transaction.broadcast";
/// What bitcoind says that starts, and servers in front of it that index: electrs
/// reports its newest block then, and "unavailable index" to all else.
const WARMING_UP: [&str; 4] = [
    "loading block",
    "warming up",
    "still syncing",
    "unavailable index",
];

fn unreachable(error: std::io::Error) -> ChainError {
    ChainError::Unreachable(error.to_string())
}

fn malformed(what: &'static str, detail: impl ToString) -> ChainError {
    ChainError::Malformed {
        what,
        detail: detail.to_string(),
    }
}

fn read(what: &'static str, line: &[u8]) -> Result<Answer, ChainError> {
    serde_json::from_slice(line).map_err(|error| malformed(what, error))
}

/// Sorts a refusal by who must mend it; servers share few words.
fn result(what: &'static str, answer: Answer) -> Result<Value, ChainError> {
    let Some(error) = answer.error.filter(|error| !error.is_null()) else {
        return Ok(answer.result);
    };
    let code = error.get("code").and_then(Value::as_i64).unwrap_or(0);
    let message = match error.get("message") {
        Some(Value::String(message)) => brief(message),
        _ => brief(&error.to_string()),
    };
    let lower = message.to_lowercase();
    let says = |words: &[&str]| words.iter().any(|one| lower.contains(one));
    let is_limit =
        says(&["excessive resource", "server busy"]) || (what != BROADCAST && says(&["too many"]));
    Err(if says(&WARMING_UP) {
        ChainError::WarmingUp(message)
    } else if says(&["unauthorized", "unauthorised"]) {
        ChainError::Unauthorised(message)
    } else if is_limit {
        ChainError::Unreachable(format!("it limits what one client may ask: {message}"))
    } else {
        ChainError::Refused {
            what,
            code,
            message,
        }
    })
}

#[cfg(test)]
mod tests;
