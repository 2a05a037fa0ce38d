//! Checks blocks one after the other: by executing them, or by their certificates up to a signed state.

use dctrl_consensus::{BlockHeader, Certificate, Digest, merkle};
use dctrl_ledger::{MemoryState, StateDigest, replay};
use dctrl_proto::v1::{FinalBlock, Genesis, StateRows};
use serde::Serialize;

use crate::failure::Failure;

/// What was looked at.
#[derive(Serialize)]
pub(super) struct Checked {
    pub(super) first_height: u64,
    pub(super) height: u64,
    pub(super) time_ms: u64,
    /// Else the state is a node's, by the word of a quorum.
    pub(super) replayed: bool,
    /// The blocks up to this one were checked by their certificates only.
    pub(super) certified_height: u64,
}

pub(super) fn wrong(message: impl ToString) -> Failure {
    Failure::Unverified {
        rule: "audit.log",
        message: message.to_string(),
    }
}

/// A state that is being received.
#[derive(Default)]
pub(super) struct Rows {
    state: MemoryState,
    digest: StateDigest,
    last: Option<Vec<u8>>,
    /// It comes after the last row.
    pub(super) certificate: Vec<u8>,
}

impl Rows {
    pub(super) fn add(&mut self, part: StateRows) -> Result<(), Failure> {
        for (key, value) in part.keys.into_iter().zip(part.values) {
            if (self.last.replace(key.clone())).is_some_and(|last| last >= key) {
                return Err(wrong("the state's rows are out of order"));
            }
            self.digest.entry(&key, &value);
            self.state.apply(&[(key, Some(value))].into());
        }
        self.certificate = part.certificate;
        Ok(())
    }
}

pub(super) struct Replay {
    pub(super) state: MemoryState,
    /// The block that led to the state at the start, unless that is the genesis.
    start: Option<BlockHeader>,
    /// Unknown before the first block, if older ones are missing.
    previous: Option<Digest>,
    pinned: Vec<Digest>,
    pub(super) checked: Checked,
}

impl Replay {
    pub(super) fn from_genesis(genesis: &Genesis) -> Result<Self, Failure> {
        let founded = dctrl_ledger::genesis(genesis);
        let founded = founded.map_err(|mut all| Failure::Refused(all.swap_remove(0)))?;
        let mut state = MemoryState::default();
        state.apply(&founded.changes);
        Ok(Self::new(genesis, state, None, 1))
    }

    /// The state counts once the blocks from `first_height` on have led up to it.
    pub(super) fn from_state(
        genesis: &Genesis,
        rows: Rows,
        first_height: u64,
    ) -> Result<Self, Failure> {
        let start = Certificate::decode(&rows.certificate)
            .map_err(wrong)?
            .header;
        if rows.digest.finish() != Some(start.state_digest.0) {
            let height = start.index;
            return Err(wrong(format!(
                "block {height}: the state is not the one that was signed"
            )));
        }
        if first_height > start.index + 1 {
            return Err(wrong(
                "the state is older than the blocks that the node says it keeps",
            ));
        }
        Ok(Self::new(genesis, rows.state, Some(start), first_height))
    }

    fn new(
        genesis: &Genesis,
        state: MemoryState,
        start: Option<BlockHeader>,
        first_height: u64,
    ) -> Self {
        let before = start.as_ref().filter(|it| it.index < first_height);
        let first = (first_height == 1).then_some(Digest::ZERO);
        Self {
            state,
            previous: first.or(before.map(BlockHeader::hash)),
            pinned: replay::pinned(genesis),
            checked: Checked {
                first_height,
                height: first_height - 1,
                time_ms: before.map_or(genesis.created_at_ms, |it| it.time.as_millis()),
                replayed: true,
                certified_height: start.as_ref().map_or(0, |it| it.index),
            },
            start,
        }
    }

    /// Whether the next block leads up to the state, so that the caller has to check its certificate.
    pub(super) fn is_before_state(&self) -> bool {
        self.checked.height < self.checked.certified_height
    }

    pub(super) fn take(&mut self, block: &FinalBlock) -> Result<(), Failure> {
        let height = self.checked.height + 1;
        let header = if self.is_before_state() {
            let header = Certificate::decode(&block.certificate)
                .map_err(wrong)?
                .header;
            let is_signed = header.index == height
                && self.previous.is_none_or(|it| it == header.previous)
                && header.payload_root == merkle::root(&block.transactions)
                && (self.start.as_ref()).is_none_or(|it| it.index > height || *it == header);
            if !is_signed {
                return Err(wrong(format!(
                    "block {height}: it is not the one that was signed"
                )));
            }
            header
        } else {
            let previous = self.previous.unwrap_or_default();
            let (certificate, applied) =
                replay::next(&self.state, previous, block, &self.pinned).map_err(wrong)?;
            self.state.apply(&applied.changes);
            certificate.header
        };
        self.previous = Some(header.hash());
        (self.checked.height, self.checked.time_ms) = (height, header.time.as_millis());
        Ok(())
    }
}
