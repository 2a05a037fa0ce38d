//! What is around a simulated node's pipeline. Nothing of it acts by itself:
//! what the pipeline wants is noted, and the world does it behind the turn.

use std::rc::Rc;
use std::time::Duration;

use bytes::Bytes;
use dctrl_consensus::{
    BlockHeader, Certificate, Core, EpochStart, Finish, ForkProof, Install, PublicKey, Recipient,
    RefusalReason, Timestamp,
};
use dctrl_ledger::{ChangeSet, MemoryState, StateRead};
use dctrl_pipeline::{Archive, Disk, Diverged, Network, Question, Superseded, Watch};

use super::batch::{Batch, Content};
use super::crash_points::CrashPoints;
use super::store::Store;
use crate::clock::Clock;
use crate::people::{People, Seat};

/// What the pipeline wants, or reports.
#[derive(Debug)]
pub(crate) enum Output {
    Send {
        to: Vec<Seat>,
        frame: Bytes,
    },
    Executed(BlockHeader),
    Final(Certificate),
    Epoch(EpochStart),
    Refused(RefusalReason),
    Forked(ForkProof),
    SetBack(u64),
    Asked {
        by: PublicKey,
        question: Question,
    },
    Install(Install),
    /// The state of a seal has become the present one.
    TookOver(Box<Finish>),
    /// Old blocks may be forgotten.
    Look,
}

/// Why a process ended in the middle of a turn.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Ended {
    /// It was killed at a crash point.
    Killed(&'static str),
    Diverged(u64),
    /// Another node has taken over at this height.
    Superseded(u64),
    /// The store refused a batch, and says why.
    Refused(String),
}

impl From<Diverged> for Ended {
    fn from(diverged: Diverged) -> Self {
        Self::Diverged(diverged.index)
    }
}

impl From<Superseded> for Ended {
    fn from(superseded: Superseded) -> Self {
        Self::Superseded(superseded.index)
    }
}

/// What all processes of a run have in common.
#[derive(Debug, Clone, Default)]
pub(crate) struct Habits {
    /// A process does nothing else while it writes what is short, as real ones.
    /// Without that, all batches are as long ones, which hold nobody up.
    pub(crate) holds: bool,
    /// States of seals are kept aside.
    pub(crate) keeps_states: bool,
    pub(crate) crash_points: Rc<CrashPoints>,
}

/// Where a batch is that the pipeline gave to the disk.
#[derive(Debug)]
enum Flight {
    /// It is to be written.
    Handed { batch: Batch, checkpoint: bool },
    /// It is in the log up to this length, and not safe.
    Written {
        through: usize,
        batch: Batch,
        checkpoint: bool,
    },
    /// It is safe, and the pipeline does not know.
    Synced,
}

/// What has become safe.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Synced {
    pub(crate) content: Content,
    /// The state is that behind a seal, and to be kept aside.
    pub(crate) checkpoint: bool,
}

/// Clock, network and disk of one node.
#[derive(Debug)]
pub(crate) struct Around {
    clock: Clock,
    /// The world's time.
    pub(super) now: u64,
    pub(crate) store: Store,
    flight: Option<Flight>,
    /// The process does nothing else while it writes what is short.
    holds: bool,
    /// It does so now.
    is_held: bool,
    crash_points: Rc<CrashPoints>,
    people: People,
    /// The nodes that are spoken to, perhaps with this one.
    pub(super) peers: Vec<Seat>,
    /// Whether states of seals are kept aside.
    keeps_states: bool,
    /// A state that was taken over and checked.
    pub(crate) checked: Option<ChangeSet>,
    pub(super) pending_outputs: Vec<Output>,
}

impl Around {
    pub(crate) fn new(clock: Clock, store: Store, people: &People, habits: Habits) -> Self {
        let Habits {
            holds,
            keeps_states,
            crash_points,
        } = habits;
        Self {
            clock,
            now: 0,
            store,
            flight: None,
            holds,
            is_held: false,
            crash_points,
            people: people.clone(),
            peers: Vec::new(),
            keeps_states,
            checked: None,
            pending_outputs: Vec::new(),
        }
    }

    pub(super) fn clock(&self) -> Clock {
        self.clock
    }

    /// What the batch holds that is to be written.
    pub(crate) fn handed(&self) -> Option<&Batch> {
        match &self.flight {
            Some(Flight::Handed { batch, .. }) => Some(batch),
            _ => None,
        }
    }

    /// Writes the batch that was handed over; it is not safe yet.
    pub(crate) fn write(&mut self) {
        self.flight = match self.flight.take() {
            Some(Flight::Handed { batch, checkpoint }) => Some(Flight::Written {
                through: self.store.write(&batch),
                batch,
                checkpoint,
            }),
            other => other,
        };
    }

    /// The batch that was written is safe; what it held.
    ///
    /// # Errors
    /// What the real store would refuse it for.
    pub(crate) fn sync(&mut self) -> Result<Option<Synced>, String> {
        match self.flight.take() {
            Some(Flight::Written {
                through,
                batch,
                checkpoint,
            }) => {
                let content = batch.content();
                self.store.synced(through, batch)?;
                self.flight = Some(Flight::Synced);
                self.is_held = false;
                Ok(Some(Synced {
                    content,
                    checkpoint,
                }))
            }
            other => {
                self.flight = other;
                Ok(None)
            }
        }
    }

    /// Whether the process waits for its disk and takes nothing.
    pub(super) fn is_held(&self) -> bool {
        self.is_held
    }

    /// Whether it waited, and does not know yet that its batch is safe.
    pub(super) fn is_let_go(&self) -> bool {
        self.holds && matches!(self.flight, Some(Flight::Synced))
    }

    /// The process is gone, and what it knew.
    pub(super) fn forget(&mut self) {
        self.flight = None;
        self.is_held = false;
        self.checked = None;
        self.pending_outputs.clear();
    }
}

impl dctrl_pipeline::Clock for Around {
    fn wall(&self) -> Timestamp {
        self.clock.read(self.now)
    }

    fn steady(&self) -> Duration {
        Duration::from_nanos(self.now)
    }
}

impl Network for Around {
    type Peer = Seat;

    fn send(&mut self, to: Recipient, frame: Bytes) {
        let to = match to {
            Recipient::All => self.peers.clone(),
            Recipient::One(key) => self.people.seat(&key).into_iter().collect(),
        };
        self.pending_outputs.push(Output::Send { to, frame });
    }

    fn flush(&mut self) {}

    fn set_peers(&mut self, peers: Vec<Seat>) {
        self.peers = peers;
    }
}

/// The state that is durable.
pub(crate) struct Durable<'a>(&'a MemoryState);

impl StateRead for Durable<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.0.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.0.scan(prefix, after, limit)
    }
}

impl Disk for Around {
    type Error = Ended;
    type Batch = Batch;
    type Snapshot<'a> = Durable<'a>;

    fn begin(&self) -> Batch {
        self.store.begin()
    }

    fn snapshot(&self) -> Durable<'_> {
        Durable(&self.store.state)
    }

    fn keep(&mut self, batch: Batch) -> Result<(), Ended> {
        self.is_held = self.holds;
        self.keep_aside(batch, false)
    }

    fn keep_aside(&mut self, batch: Batch, checkpoint: bool) -> Result<(), Ended> {
        assert!(self.flight.is_none(), "one batch is in flight at most");
        self.flight = Some(Flight::Handed { batch, checkpoint });
        Ok(())
    }

    fn is_kept(&mut self) -> Result<bool, Ended> {
        let is_kept = matches!(self.flight, Some(Flight::Synced));
        if is_kept {
            self.flight = None;
        }
        Ok(is_kept)
    }

    /// No time passes within a turn, so the disk is quick where it is waited for.
    fn wait(&mut self) -> Result<(), Ended> {
        self.write();
        self.sync().map_err(Ended::Refused)?;
        self.is_kept().map(|_| ())
    }

    fn take_over(&mut self, finish: &Finish) -> Result<(), Ended> {
        let state = self.checked.take();
        let state = state.ok_or_else(|| Ended::Refused("no state was checked".to_owned()))?;
        let taken = self.store.take_over(finish, state);
        taken.map_err(Ended::Refused)?;
        self.pending_outputs
            .push(Output::TookOver(Box::new(finish.clone())));
        Ok(())
    }

    fn passes(&mut self, point: &'static str) -> Result<(), Ended> {
        if self.crash_points.kills(point) {
            Err(Ended::Killed(point))
        } else {
            Ok(())
        }
    }
}

impl Archive for Around {
    fn serve(&mut self, by: PublicKey, question: Question) {
        self.pending_outputs.push(Output::Asked { by, question });
    }

    fn install(&mut self, step: Install) {
        self.pending_outputs.push(Output::Install(step));
    }

    fn wants(&mut self, _seal: &BlockHeader) -> bool {
        self.keeps_states
    }

    fn refresh(&mut self, _final_height: u64) {
        self.pending_outputs.push(Output::Look);
    }
}

impl Watch for Around {
    fn settled(&mut self, _core: &Core) {}

    fn epoch(&mut self, start: EpochStart) {
        self.pending_outputs.push(Output::Epoch(start));
    }

    fn executed(&mut self, header: &BlockHeader) {
        self.pending_outputs.push(Output::Executed(header.clone()));
    }

    fn certified(&mut self, certificate: &Certificate) {
        self.pending_outputs
            .push(Output::Final(certificate.clone()));
    }

    fn refused(&mut self, _from: PublicKey, reason: RefusalReason) {
        self.pending_outputs.push(Output::Refused(reason));
    }

    fn forked(&mut self, proof: ForkProof) {
        self.pending_outputs.push(Output::Forked(proof));
    }

    fn set_back(&mut self, seq: u64) {
        self.pending_outputs.push(Output::SetBack(seq));
    }
}
