//! The ledger as the pipeline's application: it applies an ordered block to the state, and notifies
//! the callers that wait for it.

use std::any::Any;

use bytes::Bytes;
use dctrl_api::Progress;
use dctrl_consensus::{Block, Digest, PublicKey, Transaction};
use dctrl_ledger::{Signatures, StateRead, query};
use dctrl_net::gossip::Peer;
use dctrl_pipeline::{Application, Execution, apply, roster_of};
use dctrl_proto::{
    protocol_version::NEWEST,
    v1::{Receipt, SignedAction},
};
use dctrl_store::Store;
use prost::Message;
use tokio::sync::watch;

use super::{PipelineError, Publisher};
use crate::{
    admission::Admission,
    machines::Machines,
    peers::PeerList,
    signatures::ActionSignatures,
    trace,
    void::{Approvals, with_planted_fault},
};

/// The federation's ledger as an application of the engine.
pub struct LedgerApplication {
    /// The store.
    pub store: Store,
    /// Remembers which signatures were checked at admission.
    pub signatures: ActionSignatures,
    /// Publishes final blocks on the bus.
    pub publisher: Publisher,
    /// Announces the applied and the final height.
    pub progress: watch::Sender<Progress>,
    /// Gives the workers the ledger's next deadline.
    pub next_deadline: Box<dyn Fn(Option<u64>) + Send>,

    /// Keeps the keys that may use the bus up to date.
    pub machines: Machines,
    /// Learns which waiting actions have been ordered.
    pub admission: Admission,
    /// Says who the peers are.
    pub peers: PeerList,
    /// This node.
    pub me: PublicKey,
    /// The steps that the operator allows to be voided.
    pub approvals: Approvals,
}

/// The notice about a block that effects and machines receive.
pub struct Notice {
    time_ms: u64,
    next_deadline_ms: Option<u64>,
    /// Other nodes count from now on.
    new_nodes: bool,
    pub receipts: Vec<Receipt>,
    /// Its first transactions.
    traced: Vec<Transaction>,
}

impl Application for LedgerApplication {
    type Notice = Notice;
    type Peer = Peer;
    type Error = PipelineError;

    fn can_execute(&self, state: &dyn StateRead) -> Result<(), PipelineError> {
        match query::meta(state).rules {
            rules if rules > NEWEST => Err(PipelineError::TooOld { rules }),
            _ => Ok(()),
        }
    }

    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<Notice> {
        with_planted_fault(state, |state| applied(block, state, &self.signatures))
    }

    fn recover(
        &mut self,
        block: &Block,
        state: &dyn StateRead,
        _panic: Box<dyn Any + Send>,
    ) -> Result<Vec<Bytes>, PipelineError> {
        with_planted_fault(state, |state| {
            self.approvals.note_for(block, state, &self.signatures)
        })
    }

    fn peers(&self, state: &dyn StateRead) -> Option<Vec<Peer>> {
        Some(self.peers.of(&query::roster(state)))
    }

    fn is_standby(&self, state: &dyn StateRead) -> bool {
        query::roster(state)
            .with_key(&self.me.0)
            .is_some_and(|own| own.is_standby)
    }

    fn entrusted(&mut self, from: PublicKey, transaction: &[u8]) {
        let submitted = SignedAction::decode(transaction)
            .map_err(|error| error.to_string())
            .and_then(|action| {
                // Apart from what users hand in: this thread waits for nobody.
                let outcomes = self.admission.submit_all(&[action]).into_iter();
                let outcome: Result<Vec<_>, _> = outcomes.collect();
                outcome.map_err(|refusal| refusal.to_string())
            });
        if let Err(problem) = submitted {
            tracing::debug!(?from, problem, "a node's action was not passed on");
        }
    }

    fn durable(&mut self, height: u64, notice: Notice) {
        self.progress
            .send_modify(|progress| progress.applied_height = height);
        self.admission.ordered(&notice.receipts, notice.time_ms);
        (self.next_deadline)(notice.next_deadline_ms);

        self.machines
            .after_block(notice.new_nodes, &notice.receipts, &self.store.snapshot());
        trace::ordered(&notice.traced, &notice.receipts);
    }

    fn taken_over(&mut self, height: u64, state: &dyn StateRead) {
        self.progress.send_modify(|progress| {
            progress.applied_height = height;
            progress.final_height = height;
        });
        (self.next_deadline)(query::next_deadline_ms(state));

        self.machines.refresh(state);
    }

    fn certified(&mut self, height: u64) -> Result<(), PipelineError> {
        // After a restart, consensus repeats the last certificates.
        self.progress
            .send_modify(|progress| progress.final_height = progress.final_height.max(height));
        self.publisher.wake()
    }
}

/// Applies a block to the ledger's state.
pub fn applied(
    block: &Block,
    state: &dyn StateRead,
    signatures: &dyn Signatures,
) -> Execution<Notice> {
    let applied = apply(block, state, signatures);
    Execution {
        changes: applied.changes,
        outputs: applied.outputs,
        state_digest: Digest(applied.state_digest),
        next_roster: applied.next_roster.as_ref().and_then(roster_of),
        deferred: applied.deferred,
        notice: Notice {
            time_ms: block.time.as_millis(),
            next_deadline_ms: applied.next_deadline_ms,
            new_nodes: applied.next_roster.is_some(),
            receipts: applied.receipts,
            traced: block
                .transactions
                .iter()
                .take(trace::ACTIONS_MAX)
                .cloned()
                .collect(),
        },
    }
}
