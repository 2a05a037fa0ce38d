//! Implements the pipeline's storage traits, `Batch` and `History`, for the store.

use dctrl_ledger::ChangeSet;
use dctrl_pipeline::{Batch, History, Part};
use dctrl_store::{Snapshot, StoreError};

/// The batch that the pipeline is currently filling.
pub(crate) struct Filling(pub(super) dctrl_store::Batch);

impl Batch for Filling {
    fn record(&mut self, number: u64, bytes: Vec<u8>) {
        self.0.record(number, bytes);
    }

    fn prune(&mut self, through: u64) {
        self.0.prune(through);
    }

    fn block(&mut self, height: u64, payload: Vec<u8>, header: &[u8]) {
        self.0.block(height, payload, header);
    }

    fn block_of_records(
        &mut self,
        height: u64,
        parts: impl ExactSizeIterator<Item = Part>,
        header: &[u8],
    ) {
        let part = |Part { record, bytes }| dctrl_store::Part { record, bytes };
        self.0
            .block_of_records(height, parts.map(part).collect(), header);
    }

    fn executed(&mut self, height: u64, changes: &ChangeSet, outputs: &[Vec<u8>]) {
        self.0
            .state(changes)
            .outputs(height, outputs)
            .executed(height);
    }

    fn certificate(&mut self, height: u64, certificate: &[u8]) {
        self.0.certificate(height, certificate);
    }

    fn roster_step(&mut self, number: u64, step: &[u8]) {
        self.0.roster_step(number, step);
    }
}

/// The blocks that are durable.
pub(crate) struct StoredBlocks<'s>(pub(crate) Snapshot<'s>);

impl History for StoredBlocks<'_> {
    type Error = StoreError;

    fn height(&self) -> Result<u64, StoreError> {
        self.0.height()
    }

    fn first_block(&self) -> Result<u64, StoreError> {
        self.0.first_block()
    }

    fn final_height(&self) -> Result<u64, StoreError> {
        self.0.final_height()
    }

    fn header(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        self.0.header(height)
    }

    fn block(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        self.0.block(height)
    }

    fn certificate(&self, height: u64) -> Result<Option<Vec<u8>>, StoreError> {
        self.0.certificate(height)
    }
}
