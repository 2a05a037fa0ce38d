//! The real ledger as what simulated nodes order for.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use dctrl_consensus::crypto::sha256;
use dctrl_consensus::{Block, Digest};
use dctrl_ledger::{Applied, StateRead, query};
use dctrl_pipeline::{Application, Execution, apply};
use dctrl_proto::action::action_id;
use dctrl_proto::v1::SignedAction;
use prost::Message;

use super::parties::Verifier;
use super::plan::Planted;
use super::planted;
use crate::people::Seat;
use crate::process::Ended;

/// Blocks whose execution is remembered.
const REMEMBERED_MAX: usize = 256;

/// What executing a block led to.
pub(super) struct Done {
    pub(super) applied: Applied,
    /// By action, who signed it.
    pub(super) signers: BTreeMap<Vec<u8>, Vec<u8>>,
}

/// The ledger of one process.
pub(super) struct Ledger {
    seat: Seat,
    executor: Rc<Executor>,
    /// What was executed and nobody has looked at.
    pub(super) done: VecDeque<Rc<Done>>,
    /// Blocks have become final that were not published.
    pub(super) certified: bool,
    /// Blocks that were reported to the world, up to here.
    pub(super) acknowledged: u64,
    /// What executing has shown to be wrong.
    pub(super) wrong: Vec<String>,
}

impl Ledger {
    pub(super) fn new(seat: Seat, executor: &Rc<Executor>) -> Self {
        Self {
            seat,
            executor: Rc::clone(executor),
            done: VecDeque::new(),
            certified: false,
            acknowledged: 0,
            wrong: Vec::new(),
        }
    }
}

impl Application for Ledger {
    type Notice = ();
    type Peer = Seat;
    type Error = Ended;

    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<()> {
        let (done, same) = self.executor.execute(block, state);
        if !same {
            let what = format!("block {} was executed in two ways", block.index);
            self.wrong.push(what);
        }
        let applied = &done.applied;
        let mut state_digest = Digest(applied.state_digest);
        if self.executor.planted == Some(Planted::OtherState) && self.seat == 0 && block.index > 3 {
            state_digest.0[0] ^= 1;
        }
        let execution = Execution {
            changes: applied.changes.clone(),
            outputs: applied.outputs.clone(),
            state_digest,
            next_roster: None,
            deferred: applied.deferred.clone(),
            notice: (),
        };
        self.done.push_back(done);
        execution
    }

    fn durable(&mut self, height: u64, (): ()) {
        self.acknowledged = height;
    }

    fn taken_over(&mut self, _height: u64, _state: &dyn StateRead) {}

    fn certified(&mut self, _height: u64) -> Result<(), Ended> {
        self.certified = true;
        Ok(())
    }
}

/// Executes blocks. The same block over the same state leads to the same, so
/// nodes share what one of them found; now and then each finds it anew, and
/// the two must be equal.
pub(super) struct Executor {
    verifier: Rc<Verifier>,
    done: RefCell<BTreeMap<Digest, Rc<Done>>>,
    order: RefCell<VecDeque<Digest>>,
    /// One block of so many is executed by every node itself.
    again_every: u64,
    planted: Option<Planted>,
}

impl Executor {
    pub(super) fn new(verifier: Rc<Verifier>, again_every: u64, planted: Option<Planted>) -> Self {
        Self {
            verifier,
            done: RefCell::default(),
            order: RefCell::default(),
            again_every,
            planted,
        }
    }

    /// What the ledger makes of the block, and whether it made the same of it
    /// before.
    fn execute(&self, block: &Block, state: &dyn StateRead) -> (Rc<Done>, bool) {
        let numbers = [block.index, block.time.0].map(u64::to_be_bytes).concat();
        let key = sha256(
            b"dctrl-sim-executed\0",
            &[&query::state_digest(state), &numbers, &block.payload_root.0],
        );
        let known = self.done.borrow().get(&key).cloned();
        let again = block.index.is_multiple_of(self.again_every);
        if let Some(known) = &known
            && !again
        {
            return (Rc::clone(known), true);
        }
        let mut applied = crate::costs::checked(apply(block, state, &*self.verifier));
        if let Some(planted) = self.planted {
            planted::spoil(planted, &mut applied);
        }
        if let Some(known) = known {
            let same = known.applied == applied;
            return (known, same);
        }
        let transactions = block.transactions.iter();
        let signers = transactions
            .filter_map(|one| SignedAction::decode(&one.bytes[..]).ok())
            .map(|action| (action_id(&action).to_vec(), action.key))
            .collect();
        let done = Rc::new(Done { applied, signers });
        self.remember(key, &done);
        (done, true)
    }

    fn remember(&self, key: Digest, done: &Rc<Done>) {
        let mut order = self.order.borrow_mut();
        if order.len() >= REMEMBERED_MAX
            && let Some(oldest) = order.pop_front()
        {
            self.done.borrow_mut().remove(&oldest);
        }
        order.push_back(key);
        self.done.borrow_mut().insert(key, Rc::clone(done));
    }
}
