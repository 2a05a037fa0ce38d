//! The headers of the server's present chain, as far as they were asked for. They are
//! remembered while each new one links to them, so that a walk asks for each once.

use std::collections::BTreeMap;

use bitcoin::{block::Header, consensus::encode};
use serde::Deserialize;
use serde_json::{Value, json};

use super::{
    super::{
        ChainError, Tip,
        spv::{self, HeaderRules},
    },
    parse,
    session::Session,
};

/// Headers that are remembered.
const HEADERS_MAX: usize = 10_000;
/// Headers that a walk asks for at once.
const AT_ONCE: u32 = 100;
/// Bytes of a header, in hex.
const HEADER_DIGITS: usize = 160;

#[derive(Debug, Default)]
pub(super) struct Headers {
    known: BTreeMap<u32, Header>,
    tip: Option<Tip>,
    /// The rules of its network, once they are known.
    rules: Option<HeaderRules>,
}

/// As the server reports its newest one.
#[derive(Deserialize)]
struct Newest {
    hex: String,
    height: u32,
}

/// In one string, or from version 1.6 of the protocol on each in its own.
#[derive(Deserialize)]
struct Several {
    hex: Option<String>,
    headers: Option<Vec<String>>,
}

impl Headers {
    /// The newest block, if the server has reported it.
    pub(super) fn tip(&self) -> Option<Tip> {
        self.tip
    }

    /// Nothing is known of a server that was left alone.
    pub(super) fn forget(&mut self) {
        self.known.clear();
        self.tip = None;
    }

    /// Takes the newest header that the server reports. Returns whether it is another one.
    pub(super) fn on_newest(&mut self, newest: Value) -> Result<bool, ChainError> {
        let newest: Newest = parse("blockchain.headers.subscribe", newest)?;
        let (height, header) = (newest.height, decode(&newest.hex)?);
        let tip = Tip {
            height,
            hash: spv::hash_of(&header),
        };
        if self.tip.replace(tip) == Some(tip) {
            return Ok(false);
        }
        let below = height
            .checked_sub(1)
            .and_then(|lower| self.known.get(&lower));
        if below.is_some_and(|below| below.block_hash() == header.prev_blockhash) {
            self.known.split_off(&height);
        } else {
            // The chain is another one, or blocks lie between.
            self.known.clear();
        }
        self.insert(height, header);
        Ok(true)
    }

    /// Asks for the newest header, and subscribes to newer ones.
    pub(super) fn ask_newest(&mut self, session: &mut Session) -> Result<bool, ChainError> {
        let newest = session.call("blockchain.headers.subscribe", json!([]))?;
        self.on_newest(newest)
    }

    /// The header of the block at a height of the present chain.
    pub(super) fn at(&mut self, session: &mut Session, height: u32) -> Result<Header, ChainError> {
        if let Some(known) = self.known.get(&height) {
            return Ok(*known);
        }
        let none = || ChainError::NotFound(format!("block {height}"));
        let top = self.tip.map_or(0, |tip| tip.height);
        if height > top {
            // A server may charge for a question without an answer.
            return Err(none());
        }
        let above = self.known.range(height..).next();
        let above = above.map(|(height, header)| (*height, header.prev_blockhash));
        let below = height
            .checked_sub(1)
            .and_then(|lower| self.known.get(&lower));
        let below = below.map(Header::block_hash);
        // Who goes on from the block below goes on further.
        let wanted = if below.is_some() { AT_ONCE } else { 1 };
        let room = above.map_or(top.saturating_add(1), |(above, _)| above) - height;
        let asked = ask(session, height, wanted.min(room))?;
        let first = asked.first().ok_or_else(none)?;
        let mut links = below.is_none_or(|below| below == first.prev_blockhash);
        for pair in asked.windows(2) {
            links &= matches!(pair, [one, two] if one.block_hash() == two.prev_blockhash);
        }
        let next = height + u32::try_from(asked.len()).unwrap_or(u32::MAX);
        if let (Some((above, previous)), Some(last)) = (above, asked.last()) {
            links &= above != next || last.block_hash() == previous;
        }
        if !links {
            // The chain has changed, which the server will report.
            self.forget();
            return Err(none());
        }
        let found = *first;
        for (height, header) in (height..).zip(asked) {
            self.insert(height, header);
        }
        Ok(found)
    }

    /// The same, checked: it costs what its height demands and links to the one below.
    pub(super) fn proven(
        &mut self,
        session: &mut Session,
        height: u32,
    ) -> Result<Header, ChainError> {
        let Some(lower) = height.checked_sub(1) else {
            return self.at(session, height);
        };
        let rules = match self.rules {
            Some(rules) => rules,
            None => HeaderRules::of(spv::hash_of(&self.at(session, 0)?)),
        };
        self.rules = Some(rules);
        let below = self.at(session, lower)?;
        let header = self.at(session, height)?;
        rules.check(height, &below, &header)?;
        Ok(header)
    }

    fn insert(&mut self, height: u32, header: Header) {
        self.known.insert(height, header);
        if self.known.len() > HEADERS_MAX {
            self.known.pop_first();
        }
    }
}

fn ask(session: &mut Session, height: u32, count: u32) -> Result<Vec<Header>, ChainError> {
    let what = "blockchain.block.headers";
    let several: Several = parse(what, session.call(what, json!([height, count]))?)?;
    let mut texts = several.headers.unwrap_or_default();
    let all = several.hex.unwrap_or_default();
    let (each, _) = all.as_bytes().as_chunks::<HEADER_DIGITS>();
    texts.extend(
        each.iter()
            .map(|one| String::from_utf8_lossy(one).into_owned()),
    );
    texts.truncate(count as usize);
    texts.iter().map(|text| decode(text)).collect()
}

fn decode(hex: &str) -> Result<Header, ChainError> {
    encode::deserialize_hex(hex).map_err(|error| ChainError::Malformed {
        what: "header",
        detail: error.to_string(),
    })
}
