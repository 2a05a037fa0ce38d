//! Moves the store to the state of another block, without executing anything.
//!
//! The blocks after the store's last final one are added in order, each checked against its
//! certificate. Those at the end that have none are checked by the header of the state that follows
//! them. Then one synced write replaces the state and whatever was not final, so the store may also
//! go back. Until that write, a crash leaves the store as it was.

use dctrl_consensus::{
    BlockHeader, Certificate, Digest, Roster, RosterChain, RosterStep, merkle, recovery,
};
use dctrl_proto::v1::{BlockPayload, FinalBlock};
use prost::Message;
use rocksdb::WriteBatch;

use crate::batch::Batch;
use crate::columns::{self, number_key};
use crate::error::StoreError;
use crate::limits::{INSTALL_BATCH_BYTES, TRANSFER_BATCH_BYTES, TRANSFER_TAIL_BYTES_MAX};
use crate::state_file::StateFile;
use crate::store::Store;

/// Why a transfer has failed.
#[derive(Debug, thiserror::Error)]
pub enum TransferError {
    /// The sender is at fault.
    #[error("block {height}: {problem}")]
    Wrong {
        /// The block that was expected.
        height: u64,
        /// What is wrong with it.
        problem: String,
    },
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// A transfer in progress. Nothing else may write to the store meanwhile.
pub struct Transfer {
    store: Store,
    chain: RosterChain,
    /// All changes of membership that are known, the store's own first.
    steps: Vec<RosterStep>,
    /// The last block that was added, or else the store's last final one.
    last: (u64, Digest),
    final_height: u64,
    /// The last block ends its epoch and is not final, so no node can have gone further.
    is_sealed: bool,
    /// The first block to keep, if blocks before it were skipped.
    first_block: Option<u64>,
    /// The last final seal among the added blocks.
    seal: Option<BlockHeader>,
    /// Final blocks above the store's height, which nobody reads yet, and their bytes.
    ahead: (Batch, usize),
    /// What belongs in the last write, and the bytes of its blocks.
    rest: (Batch, usize),
}

impl Store {
    /// Begins a transfer. `later` are checked changes of membership that the store lacks; they are
    /// needed only if blocks are skipped.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn transfer(&self, later: &[RosterStep]) -> Result<Transfer, StoreError> {
        let snapshot = self.snapshot();
        let (mut chain, mut steps) = (snapshot.roster_chain()?, snapshot.all_roster_steps()?);
        for step in later {
            if chain.advance(&step.certificate, step.next.clone()).is_ok() {
                steps.push(step.clone());
            }
        }
        let final_height = snapshot.final_height()?;
        let header = snapshot.decoded_header(final_height)?;
        Ok(Transfer {
            store: self.clone(),
            chain,
            steps,
            last: (final_height, header.map_or(Digest::ZERO, |it| it.hash())),
            final_height,
            is_sealed: false,
            first_block: None,
            seal: None,
            ahead: (self.begin(), 0),
            rest: (self.begin(), 0),
        })
    }
}

impl Transfer {
    /// The height of the next block to add.
    #[must_use]
    pub fn next_height(&self) -> u64 {
        self.last.0 + 1
    }

    /// Whether the first block did not follow the store's own.
    #[must_use]
    pub fn has_skipped(&self) -> bool {
        self.first_block.is_some()
    }

    fn require(&self, holds: bool, problem: &str) -> Result<(), TransferError> {
        holds.then_some(()).ok_or_else(|| self.wrong(problem))
    }

    fn wrong(&self, problem: impl ToString) -> TransferError {
        TransferError::Wrong {
            height: self.next_height(),
            problem: problem.to_string(),
        }
    }

    /// Adds the next block, as [`Snapshot::full_block`](crate::Snapshot::full_block) reads it. If the
    /// first one skips blocks or has no transactions, the store will forget all earlier ones.
    ///
    /// # Errors
    /// If the block is wrong, or the disk fails.
    pub fn add(&mut self, block: FinalBlock) -> Result<(), TransferError> {
        let certificate = Certificate::decode(&block.certificate).map_err(|it| self.wrong(it))?;
        let header = certificate.header.clone();
        let (height, is_pruned) = (header.index, block.transactions.is_empty());
        let is_final = certificate != Certificate::unsigned(header.clone());
        if is_final {
            self.require(
                self.final_height == self.last.0,
                "the one before is not final",
            )?;
            self.certify(certificate, &block.next_roster)?;
        }
        self.require(!self.is_sealed, "the seal before it is not final")?;
        self.is_sealed = !is_final && header.seals();
        let is_first = self.last.0 == self.store.snapshot().final_height()?;
        if is_final && is_first && height > self.last.0 && (is_pruned || height > self.last.0 + 1) {
            self.first_block = Some(height + u64::from(is_pruned));
        } else {
            let follows = (height, header.previous) == (self.next_height(), self.last.1);
            self.require(follows && !is_pruned, "it does not follow the one before")?;
        }
        let is_whole = header.payload_root == merkle::root(&block.transactions)
            && header.outputs_root == merkle::root(&block.outputs);
        self.require(is_pruned || is_whole, "it is not the one that was signed")?;
        let encoded = block.certificate.clone();
        self.keep(&header, block, is_final)?;
        if is_final {
            self.rest.0.certificate(height, &encoded);
            self.final_height = height;
            self.seal = header.seals().then(|| header.clone()).or(self.seal.take());
        }
        self.last = (height, header.hash());
        Ok(())
    }

    fn certify(&mut self, certificate: Certificate, next: &[u8]) -> Result<(), TransferError> {
        self.chain
            .verify(&certificate)
            .map_err(|it| self.wrong(it))?;
        let header = &certificate.header;
        if header.seals() && !self.chain.knows(&header.next_roster) {
            let next = Roster::decode(next).map_err(|it| self.wrong(it))?;
            let advanced = self.chain.advance(&certificate, next.clone());
            advanced.map_err(|it| self.wrong(it))?;
            self.steps.push(RosterStep { certificate, next });
        }
        Ok(())
    }

    fn keep(
        &mut self,
        header: &BlockHeader,
        block: FinalBlock,
        is_final: bool,
    ) -> Result<(), TransferError> {
        let (snapshot, height) = (self.store.snapshot(), header.index);
        let is_ahead = height > snapshot.height()?;
        if !is_ahead && snapshot.decoded_header(height)?.as_ref() == Some(header) {
            return Ok(());
        }
        drop(snapshot);
        let (batch, bytes) = match is_ahead && is_final {
            true => &mut self.ahead,
            false => &mut self.rest,
        };
        *bytes += block.encoded_len();
        let FinalBlock { transactions, .. } = block;
        if !is_ahead {
            batch.forget(height..height + 1);
        }
        if transactions.is_empty() {
            batch.put(columns::HEADERS, &number_key(height), &header.encode());
        } else {
            let payload = BlockPayload { transactions }.encode_to_vec();
            batch.block(height, payload, &header.encode());
            batch.outputs(height, &block.outputs);
        }
        if self.ahead.1 >= TRANSFER_BATCH_BYTES {
            self.write_ahead()?;
        }
        let fits = self.rest.1 <= TRANSFER_TAIL_BYTES_MAX;
        self.require(fits, "too many blocks are not final")
    }

    fn write_ahead(&mut self) -> Result<(), StoreError> {
        let (batch, _) = std::mem::replace(&mut self.ahead, (self.store.begin(), 0));
        self.store.commit(batch)
    }

    /// Makes `state` the present one. It must be that of the last block.
    ///
    /// # Errors
    /// If it is not, or the disk fails.
    pub fn finish(mut self, state: &mut StateFile) -> Result<(), TransferError> {
        let (store, header) = (self.store.clone(), state.header().clone());
        let is_reached = self.last == (header.index, header.hash());
        self.require(is_reached, "the blocks do not lead to the state")?;
        let has_epoch = self.first_block.is_none() || self.seal.is_some() || header.epoch == 0;
        self.require(has_epoch, "the blocks do not reach back to a seal")?;
        state.check().map_err(|it| self.wrong(it))?;
        self.write_ahead()?;
        stage(&store, state)?;
        // Consensus could not go on after blocks that it has neither executed nor a certificate for.
        let is_usable = self.final_height == header.index
            || store.other_snapshot().is_retired(self.final_height + 1);
        self.require(is_usable, "the last blocks have no certificates")?;

        let (mut batch, height) = (self.rest.0, header.index);
        batch.forget(height + 1..u64::MAX);
        batch.put(columns::META, columns::EXECUTED_KEY, &number_key(height));
        if let Some(first) = self.first_block {
            // A block without transactions leaves its header, as a seal that was taken over does.
            let lowest = batch.first_certificate().unwrap_or(first);
            batch.forget(0..lowest);
            batch.put(columns::META, columns::FIRST_BLOCK_KEY, &number_key(first));
        }
        self.steps
            .retain(|step| step.certificate.header.index <= self.final_height);
        for step in &self.steps {
            batch.roster_step(step.next.number, &step.encode());
        }
        if let Some(seal) = &self.seal {
            batch.restart_log(seal, self.final_height, &self.steps)?;
        }
        store.swap_state(batch.into_parts(), |tip| {
            tip.executed = Some(height);
            tip.certificate = self.final_height;
            tip.first_block = self.first_block.unwrap_or(tip.first_block);
            tip.roster = self.steps.last().map_or(0, |step| step.next.number);
        })?;
        Ok(())
    }
}

/// Writes the rows next to the present state.
fn stage(store: &Store, state: &mut StateFile) -> Result<(), StoreError> {
    let mut changes = WriteBatch::default();
    store.forget_state(&mut changes, store.other_state());
    for row in state.rows()? {
        let (key, value) = row?;
        changes.put_cf(store.family(store.other_state()), key, value);
        if changes.size_in_bytes() >= INSTALL_BATCH_BYTES {
            store.write_aside(std::mem::take(&mut changes))?;
        }
    }
    store.write_aside(changes)
}

impl Batch {
    /// Replaces the consensus log with one that begins after `seal`, with the blocks up to
    /// `final_height` final. `steps` are all changes of membership up to there.
    ///
    /// # Errors
    /// If the disk cannot be read.
    pub fn restart_log(
        &mut self,
        seal: &BlockHeader,
        final_height: u64,
        steps: &[RosterStep],
    ) -> Result<(), StoreError> {
        let last = self.store().writer().tip.record;
        let first = self.store().snapshot().first_roster()?;
        for record in recovery::records(last, seal, final_height, &first, steps) {
            self.record(record.number, record.bytes);
        }
        self.prune(last);
        Ok(())
    }
}
