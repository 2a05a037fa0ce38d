//! Chunks of a state: which are missing, and who is asked for which.

use std::collections::{BTreeMap, BTreeSet};

use bytes::Bytes;

use super::{CHUNK_MISSES_MAX, CHUNK_TIMEOUT, Due, Ground};
use crate::certificate::Certificate;
use crate::flow::{Flows, Topic};
use crate::id::{Digest, PublicKey, Timestamp};
use crate::install::Install;
use crate::snapshot::{StateManifest, StateProblem, StateQuestion};

/// Chunks on their way to the disk at most: then nobody is asked for more.
const UNKEPT_MAX: usize = 4;

/// A member that keeps the state.
#[derive(Debug)]
pub(super) struct Voucher {
    certificate: Certificate,
    /// The chunk that it is asked for, and until when it alone is.
    asked: Option<(u32, Timestamp)>,
    /// The chunk that it was asked for last, which is taken however late it is.
    last: Option<u32>,
    /// Answers in a row that did not come.
    misses: u32,
    /// It is not asked before: whoever was silent lets others go first.
    free_at: Timestamp,
}

impl Voucher {
    pub(super) fn new(certificate: Certificate) -> Self {
        Self {
            certificate,
            asked: None,
            last: None,
            misses: 0,
            free_at: Timestamp(0),
        }
    }

    /// Whether the last answer did not come in time.
    pub(super) fn is_silent(&self) -> bool {
        self.misses > 0
    }

    pub(super) fn certificate(&self) -> &Certificate {
        &self.certificate
    }
}

/// What is there of a state, and what is not.
#[derive(Debug)]
pub(super) struct Loading {
    manifest: StateManifest,
    missing: BTreeSet<u32>,
    /// Handed to the driver, which has not answered.
    unkept: BTreeSet<u32>,
}

impl Loading {
    pub(super) fn new(manifest: StateManifest, missing: &[u32]) -> Self {
        let there_is = |index: &u32| (*index as usize) < manifest.chunks.len();
        Self {
            missing: missing.iter().copied().filter(there_is).collect(),
            unkept: BTreeSet::new(),
            manifest,
        }
    }

    pub(super) fn kept(&mut self, index: u32) {
        self.unkept.remove(&index);
    }

    pub(super) fn is_done(&self) -> bool {
        self.missing.is_empty() && self.unkept.is_empty()
    }

    pub(super) fn bytes_left(&self, vouchers: &BTreeMap<PublicKey, Voucher>, flows: &Flows) -> u64 {
        let whole = u64::from(self.manifest.chunk_bytes);
        let left = |index: &u32| {
            let senders = vouchers.iter().filter(|(_, it)| it.last == Some(*index));
            let arriving = senders.filter_map(|(peer, _)| flows.arriving(peer, Topic::State));
            arriving.min().map_or(whole, |left| left as u64)
        };
        let begun: BTreeSet<u32> = vouchers.values().filter_map(|it| it.last).collect();
        let here = begun
            .intersection(&self.missing)
            .map(|it| whole.saturating_sub(left(it)));
        self.missing.len() as u64 * whole - here.sum::<u64>()
    }

    /// The first missing chunk that nobody is asked for, or else one that is slow in coming.
    fn next_chunk(&self, vouchers: &BTreeMap<PublicKey, Voucher>, now: Timestamp) -> Option<u32> {
        let reserved_until = |index: u32| {
            let asked = vouchers.values().filter_map(|it| it.asked);
            asked.filter(|it| it.0 == index).map(|it| it.1).max()
        };
        let mut missing = self.missing.iter().copied();
        let free = missing.clone().find(|it| reserved_until(*it).is_none());
        free.or_else(|| missing.find(|it| reserved_until(*it) <= Some(now)))
    }

    /// Asks everybody who is free for one chunk, and says when to check again.
    pub(super) fn due(
        &mut self,
        manifest: &Digest,
        vouchers: &mut BTreeMap<PublicKey, Voucher>,
        ground: Ground<'_>,
    ) -> Due {
        let mut free = Vec::new();
        for (peer, voucher) in vouchers.iter_mut() {
            voucher
                .asked
                .take_if(|(index, _)| !self.missing.contains(index));
            let is_late =
                |it: &mut (u32, Timestamp)| it.1 <= ground.now && !ground.is_answering(peer);
            if voucher.asked.take_if(is_late).is_some() {
                voucher.misses = voucher.misses.saturating_add(1).min(CHUNK_MISSES_MAX);
                voucher.free_at = ground.later(CHUNK_TIMEOUT + voucher.misses);
            }
            let is_free = voucher.asked.is_none() && voucher.free_at <= ground.now;
            free.extend((is_free && !ground.is_answering(peer)).then_some(*peer));
        }
        let mut questions = Vec::new();
        for peer in free.into_iter().filter(|_| self.unkept.len() < UNKEPT_MAX) {
            let index = self.next_chunk(vouchers, ground.now);
            if let (Some(index), Some(voucher)) = (index, vouchers.get_mut(&peer)) {
                let until = ground.later(CHUNK_TIMEOUT + voucher.misses);
                (voucher.asked, voucher.last) = (Some((index, until)), Some(index));
                let manifest = *manifest;
                questions.push((peer, StateQuestion::Chunk { manifest, index }));
            }
        }
        let times = vouchers
            .values()
            .map(|it| it.asked.map_or(it.free_at, |it| it.1));
        Due {
            questions,
            again_at: times.filter(|at| *at > ground.now).min(),
        }
    }

    /// Takes a chunk from the voucher that was asked for it.
    pub(super) fn take(
        &mut self,
        voucher: &mut Voucher,
        manifest: &Digest,
        index: u32,
        bytes: Bytes,
    ) -> Result<Option<Install>, StateProblem> {
        if voucher.last != Some(index) || !self.missing.contains(&index) {
            return Ok(None);
        }
        if !self.manifest.holds(index, &bytes) {
            return Err(StateProblem::Chunk);
        }
        (voucher.asked, voucher.misses, voucher.free_at) = (None, 0, Timestamp(0));
        self.missing.remove(&index);
        self.unkept.insert(index);
        Ok(Some(Install::Chunk {
            manifest: *manifest,
            index,
            bytes,
        }))
    }
}
