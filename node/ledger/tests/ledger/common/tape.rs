//! Writes down what a test's federation is given, so that a release can record it.

use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};

use dctrl_ledger::BlockInput;
use dctrl_proto::v1::{Genesis, SignedAction};
use prost::Message;

use crate::released::format::{Record, Step};

/// The environment variable that names the folder for tapes. Without it, none is written.
pub(crate) const FOLDER_VARIABLE: &str = "DCTRL_TAPES";

/// Longer histories would take too long to replay.
const TRANSACTIONS_MAX: usize = 10_000;

/// The steps of one federation. They are written to a file when the federation is dropped.
#[derive(Default)]
pub(crate) struct Tape {
    file: Option<PathBuf>,
    record: Record,
    next_height: u64,
    transactions: usize,
}

impl Tape {
    pub(super) fn new(genesis: &Genesis) -> Self {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let test = std::thread::current().name().unwrap_or_default().to_owned();
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("{}.{number:06}", test.replace("::", "."));
        let first = Step {
            test,
            genesis: genesis.encode_to_vec(),
            ..Step::default()
        };
        Self {
            file: std::env::var_os(FOLDER_VARIABLE).map(|folder| PathBuf::from(folder).join(name)),
            record: Record { steps: vec![first] },
            next_height: 1,
            transactions: 0,
        }
    }

    /// A tape ends where its test applies a block past it, or where it gets too long.
    fn takes(&self, height: u64) -> bool {
        self.file.is_some() && height == self.next_height && self.transactions <= TRANSACTIONS_MAX
    }

    pub(crate) fn block(&mut self, block: &BlockInput<'_>) {
        self.transactions += block.transactions.len();
        if self.takes(block.height) {
            self.next_height += 1;
            let step = Step::block(block.height, block.time_ms, block.transactions);
            self.record.steps.push(step);
        }
    }

    /// An action that was offered for the block at `height`, but not ordered.
    pub(super) fn admission(&mut self, height: u64, now_ms: u64, action: &SignedAction) {
        if self.takes(height) {
            let mut step = Step::block(height, now_ms, &[&action.encode_to_vec()]);
            step.is_admission = true;
            self.record.steps.push(step);
        }
    }
}

impl Drop for Tape {
    fn drop(&mut self) {
        if let Some(file) = &self.file {
            self.record.write(file);
        }
    }
}
