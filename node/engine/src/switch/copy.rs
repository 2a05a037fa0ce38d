//! Copies a state from one peer, and then the blocks that lead to it.

use std::time::Duration;

use dctrl_consensus::{BlockHeader, PublicKey, RosterStep};
use dctrl_proto::v1::FinalBlock;
use dctrl_store::{StateDraft, StateFile, Store, Transfer, TransferError};
use prost::Message;

use super::{
    serve::state_path,
    wire::{PART_BYTES, Part, Request},
};

/// A request is repeated after this time. A part needs eight seconds at 256 kbit/s.
const REPEAT: Duration = Duration::from_secs(12);
/// A peer that sends nothing for this long has failed.
const SILENCE_MAX: Duration = Duration::from_secs(40);
/// How long the first copy from a peer may take. Each failure doubles it, so a slow line gets enough
/// time in the end, but a peer that only trickles has to let the others have their turn.
const FIRST_ATTEMPT: Duration = Duration::from_secs(300);

const BLOCK_BYTES_MAX: usize = 1 << 30;

/// What to copy, and from whom.
pub(super) struct Order {
    pub(super) source: PublicKey,
    pub(super) target: BlockHeader,
    /// Whether the state is to become the store's. Otherwise it is only saved.
    pub(super) adopts: bool,
    /// Whether older blocks may be missing, because nobody else has them either.
    pub(super) may_skip: bool,
    /// How often this source has failed.
    pub(super) failures: u32,
}

enum Stage {
    /// With the bytes so far.
    State(StateDraft, u64),
    /// With the beginning of the next block.
    Blocks(Box<Transfer>, Vec<u8>),
}

pub(super) enum Outcome {
    Running(Box<Copying>),
    Done,
    /// The source has pruned blocks that this node lacks.
    LacksBlocks,
}

pub(super) struct Copying {
    stage: Stage,
    deadline: Duration,
    heard: Duration,
    asked: Option<Duration>,
}

fn wrong(order: &Order, problem: impl ToString) -> TransferError {
    TransferError::Wrong {
        height: order.target.index,
        problem: problem.to_string(),
    }
}

/// The order that is being carried out, with what it needs.
pub(super) struct Job<'a> {
    pub(super) store: &'a Store,
    pub(super) order: &'a Order,
    /// The changes of membership that are known.
    pub(super) steps: &'a [RosterStep],
    pub(super) now: Duration,
}

impl Job<'_> {
    pub(super) fn begin(&self) -> Result<Outcome, TransferError> {
        let deadline = self.now + FIRST_ATTEMPT * (1 << self.order.failures.min(8));
        let path = state_path(self.store, &self.order.target);
        if path.exists() {
            return self.after_state(deadline);
        }
        let draft = StateDraft::create(&path, &self.order.target)?;
        Ok(self.go_on(Stage::State(draft, 0), deadline))
    }

    fn go_on(&self, stage: Stage, deadline: Duration) -> Outcome {
        Outcome::Running(Box::new(Copying {
            stage,
            deadline,
            heard: self.now,
            asked: None,
        }))
    }

    fn after_state(&self, deadline: Duration) -> Result<Outcome, TransferError> {
        if !self.order.adopts {
            return Ok(Outcome::Done);
        }
        let transfer = Box::new(self.store.transfer(self.steps)?);
        self.after_blocks(transfer, Vec::new(), deadline)
    }

    fn after_blocks(
        &self,
        transfer: Box<Transfer>,
        begun: Vec<u8>,
        deadline: Duration,
    ) -> Result<Outcome, TransferError> {
        if transfer.has_skipped() && !self.order.may_skip {
            return Ok(Outcome::LacksBlocks);
        }
        if transfer.next_height() <= self.order.target.index {
            return Ok(self.go_on(Stage::Blocks(transfer, begun), deadline));
        }
        let path = state_path(self.store, &self.order.target);
        let finished = match StateFile::open(&path) {
            Some(mut state) => transfer.finish(&mut state),
            None => Err(wrong(self.order, "the saved state is damaged")),
        };
        if finished.is_err() && StateFile::open(&path).is_none_or(|mut it| it.check().is_err()) {
            drop(std::fs::remove_file(path));
        }
        finished.map(|()| Outcome::Done)
    }

    /// Takes a part that the source has sent.
    pub(super) fn take(
        &self,
        copying: Box<Copying>,
        part: &Part,
    ) -> Result<Outcome, TransferError> {
        if part.request != copying.request(self.order) {
            return Ok(Outcome::Running(copying));
        }
        let (deadline, is_last) = (copying.deadline, part.bytes.len() < PART_BYTES);
        match copying.stage {
            Stage::State(mut draft, offset) => {
                // A disk that is too small for this peer's state may hold the true one.
                let failed = |error| wrong(self.order, error);
                draft.append(&part.bytes).map_err(failed)?;
                let offset = offset + part.bytes.len() as u64;
                if !is_last {
                    return Ok(self.go_on(Stage::State(draft, offset), deadline));
                }
                draft.finish().map_err(failed)?;
                self.after_state(deadline)
            }
            Stage::Blocks(mut transfer, mut bytes) => {
                bytes.extend(&part.bytes);
                let mut rest = &bytes[..];
                while let Some(block) = next_block(&mut rest) {
                    let block = FinalBlock::decode(block).map_err(|it| wrong(self.order, it))?;
                    transfer.add(block)?;
                }
                let is_short = is_last && transfer.next_height() <= self.order.target.index;
                if is_short || rest.len() > BLOCK_BYTES_MAX {
                    return Err(wrong(self.order, "the blocks before it did not come"));
                }
                bytes.drain(..bytes.len() - rest.len());
                self.after_blocks(transfer, bytes, deadline)
            }
        }
    }

    /// The request to send now, if one is due.
    pub(super) fn ask(&self, copying: &mut Copying) -> Result<Option<Request>, TransferError> {
        if self.now >= copying.deadline.min(copying.heard + SILENCE_MAX) {
            return Err(wrong(self.order, "it did not come in time"));
        }
        if copying.asked.is_some_and(|at| self.now < at + REPEAT) {
            return Ok(None);
        }
        copying.asked = Some(self.now);
        Ok(Some(copying.request(self.order)))
    }
}

/// Takes the first block off the stream, if all of it is there.
fn next_block<'b>(stream: &mut &'b [u8]) -> Option<&'b [u8]> {
    let mut rest = *stream;
    let length = prost::decode_length_delimiter(&mut rest).ok()?;
    let (block, rest) = rest.split_at_checked(length)?;
    *stream = rest;
    Some(block)
}

impl Copying {
    fn request(&self, order: &Order) -> Request {
        let (first_block, offset) = match &self.stage {
            Stage::State(_, offset) => (0, *offset),
            Stage::Blocks(transfer, begun) => (transfer.next_height(), begun.len() as u64),
        };
        Request {
            header_hash: order.target.hash().0.to_vec(),
            first_block,
            offset,
        }
    }
}
