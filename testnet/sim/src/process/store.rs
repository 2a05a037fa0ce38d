//! A node's store on the simulated disk, with the contract of the real one: a
//! batch is there wholly or not at all, what is there can be read only once it
//! is durable, and numbers have no gaps.
//!
//! The log is the truth: a start reads it from the beginning and comes to the
//! state. Deliberately absent: the real store's files and columns.

mod rewind;

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::rc::Rc;

use bytes::Bytes;
use dctrl_consensus::{BlockHeader, Finish, Record, RosterStep};
use dctrl_ledger::{ChangeSet, MemoryState};
use dctrl_pipeline::{Batch as _, History, Part};
use dctrl_proto::v1::BlockPayload;
use prost::Message;

use super::batch::{Batch, Entry, entries};
use super::outputs::{Library, Outputs};
use crate::disk::{Damage, Disk, Fate};
use crate::marks::Marks;
use crate::prng::Prng;

/// One block as it is kept.
#[derive(Debug, Clone)]
pub(crate) struct Kept {
    pub(crate) header: BlockHeader,
    pub(crate) transactions: Vec<Bytes>,
    pub(crate) outputs: Rc<Outputs>,
}

/// What is durable, and the disk that holds it.
#[derive(Debug, Default)]
pub(crate) struct Store {
    disk: Disk,
    /// Batches in the log: each bears its number, so that one in another's
    /// place is found.
    written: u64,
    /// A planted error: what blocks change never gets to the disk.
    pub(crate) loses: bool,
    founded: Rc<ChangeSet>,
    library: Rc<Library>,
    pub(crate) state: MemoryState,
    records: BTreeMap<u64, Bytes>,
    last_record: u64,
    /// The header of the last block that was executed, or taken over.
    pub(crate) last_header: Option<BlockHeader>,
    pub(crate) blocks: BTreeMap<u64, Kept>,
    /// By the roster that each begins.
    pub(crate) roster_steps: BTreeMap<u64, RosterStep>,
    /// Encoded, by height.
    pub(crate) certificates: BTreeMap<u64, Vec<u8>>,
    /// Blocks up to here are executed.
    pub(crate) height: u64,
    /// And up to here final.
    pub(crate) final_height: u64,
}

impl Store {
    /// An empty disk, and the state at the founding.
    pub(crate) fn new(founded: Rc<ChangeSet>, library: Rc<Library>) -> Self {
        let mut store = Self {
            founded,
            library,
            ..Self::default()
        };
        store.state.apply(&store.founded);
        store
    }

    pub(super) fn begin(&self) -> Batch {
        Batch {
            loses: self.loses,
            ..Batch::default()
        }
    }

    /// Writes a batch; returns the length that a sync must cover.
    pub(crate) fn write(&mut self, batch: &Batch) -> usize {
        self.written += 1;
        let number = self.written.to_be_bytes();
        self.disk.append(&[&number[..], &batch.bytes].concat());
        self.disk.len()
    }

    /// A batch is on the disk up to this length: it can be read.
    ///
    /// # Errors
    /// What the real store would refuse it for.
    pub(crate) fn synced(&mut self, through: usize, batch: Batch) -> Result<(), String> {
        self.disk.sync(through);
        let mut entries = batch.entries.into_iter();
        entries.try_for_each(|entry| self.take(entry))
    }

    fn take(&mut self, entry: Entry) -> Result<(), String> {
        match entry {
            Entry::Record(number, bytes) => {
                follows("record", self.last_record, number)?;
                self.last_record = number;
                self.records.insert(number, bytes);
            }
            Entry::Pruned(through) => self.records = self.records.split_off(&(through + 1)),
            Entry::Block(header, payload) => {
                let payload = BlockPayload::decode(&payload[..]).map_err(|it| it.to_string())?;
                let transactions = payload.transactions.into_iter().map(Bytes::from);
                self.keep_block(&header, transactions.collect())?;
            }
            Entry::BlockOfRecords(header, parts) => {
                let transactions = self.transactions(&parts);
                let transactions = transactions.ok_or("a block refers to records without it")?;
                self.keep_block(&header, transactions)?;
            }
            Entry::Executed(height, changes, outputs) => {
                follows("executed height", self.height, height)?;
                let kept = self.blocks.get_mut(&height);
                let kept = kept.ok_or("a state is kept without its block")?;
                kept.outputs = self.library.get(kept.header.outputs_root, &outputs);
                self.state.apply(&changes);
                self.height = height;
                self.last_header = Some(kept.header.clone());
            }
            Entry::Certificate(height, bytes) => {
                // After a restart consensus repeats the last ones.
                if height > self.final_height {
                    follows("certificate", self.final_height, height)?;
                    if height > self.height {
                        return Err(format!("block {height} is final and not executed"));
                    }
                    self.final_height = height;
                }
                self.certificates.insert(height, bytes);
            }
            Entry::RosterStep(number, bytes) => {
                let step = RosterStep::decode(&bytes).map_err(|error| error.to_string())?;
                let last = self.roster_steps.last_key_value();
                let last = last.map_or(0, |(last, _)| *last);
                if number > last {
                    follows("roster", last, number)?;
                }
                self.roster_steps.insert(number, step);
            }
            Entry::TakenOver(header, state) => {
                let header = BlockHeader::decode(&header).map_err(|error| error.to_string())?;
                self.state = MemoryState::default();
                self.state.apply(&state);
                (self.height, self.final_height) = (header.index, header.index);
                self.last_header = Some(header);
                self.blocks.clear();
                self.certificates.clear();
            }
        }
        Ok(())
    }

    /// Makes a state the present one, with all that belongs to it, at once.
    pub(super) fn take_over(&mut self, finish: &Finish, state: ChangeSet) -> Result<(), String> {
        let mut batch = Batch::default();
        let header = &finish.certificate.header;
        batch.taken_over(header, state);
        batch.record(finish.record.number, finish.record.bytes.clone());
        batch.certificate(header.index, &finish.certificate.encode());
        for step in &finish.steps {
            batch.roster_step(step.next.number, &step.encode());
        }
        self.commit(batch)
    }

    fn commit(&mut self, batch: Batch) -> Result<(), String> {
        let through = self.write(&batch);
        self.synced(through, batch)
    }

    /// Forgets blocks before this one.
    pub(crate) fn forget_blocks(&mut self, first: u64) {
        self.blocks = self.blocks.split_off(&first);
    }

    fn keep_block(&mut self, header: &[u8], transactions: Vec<Bytes>) -> Result<(), String> {
        let header = BlockHeader::decode(header).map_err(|error| error.to_string())?;
        let kept = Kept {
            outputs: self.library.get(header.outputs_root, &[]),
            header,
            transactions,
        };
        self.blocks.insert(kept.header.index, kept);
        Ok(())
    }

    /// The transactions that stand in records.
    fn transactions(&self, parts: &[Part]) -> Option<Vec<Bytes>> {
        let mut transactions = Vec::new();
        for part in parts {
            let record = self.records.get(&part.record)?;
            let mut rest = record.slice(record.len().checked_sub(part.bytes)?..);
            while !rest.is_empty() {
                let length = u32::from_be_bytes(*rest.first_chunk::<4>()?);
                let end = 4 + usize::try_from(length).ok()?;
                if end > rest.len() {
                    return None;
                }
                transactions.push(rest.split_to(end).slice(4..));
            }
        }
        Some(transactions)
    }

    pub(crate) fn crash(&mut self, fate: Fate, chance: &mut Prng, marks: &mut Marks) {
        self.disk.crash(fate, chance, marks);
    }

    /// Reads what is durable of the log, as if the power had gone now; false
    /// if it cannot be read.
    pub(crate) fn open_durable(&mut self) -> bool {
        self.disk.forget_unsynced();
        self.open()
    }

    /// A planted error: what the block changed is gone.
    pub(crate) fn forget(&mut self, height: u64) {
        self.blocks.remove(&height);
        self.state = MemoryState::default();
        self.state.apply(&self.founded);
    }

    /// Harms what was safe.
    pub(crate) fn damage(&mut self, chance: &mut Prng) -> Option<Damage> {
        self.disk.damage(chance)
    }

    /// Whether the log can be read to its end.
    pub(crate) fn is_readable(&self) -> bool {
        !self.disk.is_damaged() && self.read(&self.disk).is_some()
    }

    /// The disk is given up for an empty one.
    pub(crate) fn give_up(&mut self) {
        *self = Self::new(Rc::clone(&self.founded), Rc::clone(&self.library));
    }

    /// Reads the log from its beginning; false if something in it is not as
    /// it was written, and then it must not be used.
    pub(crate) fn open(&mut self) -> bool {
        if self.disk.is_damaged() {
            return false;
        }
        let disk = std::mem::take(&mut self.disk);
        let read = self.read(&disk);
        let is_read = read.is_some();
        if let Some(read) = read {
            *self = read;
        }
        self.disk = disk;
        is_read
    }

    /// What the log leads to, read from its beginning.
    pub(crate) fn read_again(&self) -> Option<Self> {
        self.read(&self.disk)
    }

    fn read(&self, disk: &Disk) -> Option<Self> {
        let mut opened = Self::new(Rc::clone(&self.founded), Rc::clone(&self.library));
        opened.loses = self.loses;
        for frame in disk.frames() {
            let (number, batch) = frame.split_first_chunk::<8>()?;
            opened.written += 1;
            if u64::from_be_bytes(*number) != opened.written {
                return None;
            }
            for entry in entries(batch) {
                opened.take(entry?).ok()?;
            }
        }
        Some(opened)
    }

    /// The records from which a core is restored.
    pub(crate) fn records(&self) -> impl Iterator<Item = Record> {
        self.records.iter().map(|(number, bytes)| Record {
            number: *number,
            bytes: bytes.to_vec(),
        })
    }
}

impl History for Store {
    type Error = Infallible;

    fn height(&self) -> Result<u64, Infallible> {
        Ok(self.height)
    }

    fn first_block(&self) -> Result<u64, Infallible> {
        let first = self.blocks.first_key_value();
        Ok(first.map_or(self.height + 1, |(first, _)| *first))
    }

    fn final_height(&self) -> Result<u64, Infallible> {
        Ok(self.final_height)
    }

    fn header(&self, height: u64) -> Result<Option<Vec<u8>>, Infallible> {
        let last = self
            .last_header
            .as_ref()
            .filter(|last| last.index == height);
        let kept = self.blocks.get(&height).map(|kept| &kept.header);
        Ok(last.or(kept).map(BlockHeader::encode))
    }

    fn block(&self, height: u64) -> Result<Option<Vec<u8>>, Infallible> {
        let payload = |kept: &Kept| BlockPayload {
            transactions: kept.transactions.iter().map(|one| one.to_vec()).collect(),
        };
        let kept = self.blocks.get(&height);
        Ok(kept.map(|kept| payload(kept).encode_to_vec()))
    }

    fn certificate(&self, height: u64) -> Result<Option<Vec<u8>>, Infallible> {
        Ok(self.certificates.get(&height).cloned())
    }
}

fn follows(what: &str, last: u64, found: u64) -> Result<(), String> {
    if found == last + 1 {
        Ok(())
    } else {
        Err(format!("{what} {found} follows {last}"))
    }
}
