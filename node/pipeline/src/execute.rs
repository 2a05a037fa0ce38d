//! What each block and each epoch turns: the application's state, and who the
//! peers are.

use std::collections::VecDeque;
use std::panic::{AssertUnwindSafe, catch_unwind};

use dctrl_consensus::{Block, EpochStart, Input, Outcome, Output, RosterStep, merkle};
use dctrl_ledger::{ChangeSet, Changed, StateRead};

use crate::{Application, Batch, Execution, Pipeline, Surroundings, payload};

/// What a block has led to, and the block as it was amended if it panicked at first.
type Executed<N> = (Execution<N>, Option<Block>);

impl<A: Application, W: Surroundings<A>> Pipeline<A, W> {
    /// Executes `block` and puts what follows into the batch: state, outputs,
    /// block and header.
    ///
    /// # Errors
    /// If this program does not know how.
    pub(crate) fn execute(
        &mut self,
        around: &mut W,
        block: &Block,
        queue: &mut VecDeque<Output>,
    ) -> Result<(), A::Error> {
        let (done, amended) = self.execute_or_amend(around, block)?;
        let block = amended.as_ref().unwrap_or(block);
        self.resubmit(around, block, &done.deferred, queue);
        let outcome = Outcome {
            state_digest: done.state_digest,
            outputs_root: merkle::root(&done.outputs),
            next_roster: done.next_roster,
        };
        let header = block.header(&self.rules.cluster, &self.roster, self.previous, &outcome);
        self.previous = header.hash();
        if block.pieces.is_empty() {
            let payload = payload::encode(&block.transactions);
            self.filling.bytes += payload.len();
            self.batch.block(block.index, payload, &header.encode());
        } else {
            let parts = payload::parts(block);
            self.batch
                .block_of_records(block.index, parts, &header.encode());
        }
        self.batch
            .executed(block.index, &done.changes, &done.outputs);
        self.filling.any = true;
        self.filling.count(&done.changes, &done.outputs);
        if self.filling.changes.is_empty() {
            self.filling.changes = done.changes;
        } else {
            self.filling.changes.extend(done.changes);
        }
        self.filling.executed.push((block.index, done.notice));
        around.executed(&header);
        // The header and this node's signature enter the same batch.
        let follows = self.step(
            around,
            Input::Executed {
                index: block.index,
                outcome,
            },
        );
        queue.extend(follows);
        Ok(())
    }

    fn execute_or_amend(
        &mut self,
        around: &W,
        block: &Block,
    ) -> Result<Executed<A::Notice>, A::Error> {
        let tried = self.over_state(around, |application, state| {
            application.can_execute(state)?;
            let execute = AssertUnwindSafe(|| application.execute(block, state));
            Ok::<_, A::Error>(catch_unwind(execute))
        })?;
        let panic = match tried {
            Ok(done) => return Ok((done, None)),
            Err(panic) => panic,
        };
        let more = self.over_state(around, |it, state| it.recover(block, state, panic))?;
        let amended = self.core.amend(block, more);
        let done = self.over_state(around, |it, state| it.execute(&amended, state));
        Ok((done, Some(amended)))
    }

    /// Puts this node's deferred transactions back into its pool, behind those that wait there.
    fn resubmit(
        &mut self,
        around: &W,
        block: &Block,
        deferred: &[usize],
        queue: &mut VecDeque<Output>,
    ) {
        let me = self.core.epoch().me;
        let own: Vec<_> = (deferred.iter())
            .map(|&position| &block.transactions[position])
            .filter(|one| one.origin.is_some_and(|origin| Some(origin.creator) == me))
            .map(|one| one.bytes.clone())
            .collect();
        if !own.is_empty() {
            queue.extend(self.step(around, Input::SubmitAll(own)));
        }
    }

    /// Another epoch: peers' messages are checked by its roster, and if that
    /// is another one, the nodes behind it are the peers from now on.
    pub(crate) fn begin(&mut self, around: &mut W, epoch: EpochStart) {
        let changed = epoch.roster.number != self.roster.number;
        self.roster = epoch.roster.clone();
        around.epoch(epoch);
        let seal = self.seal.take();
        if !changed {
            return;
        }
        if let Some(certificate) = seal {
            // For light clients, in the batch that holds the certificate.
            let next = self.roster.clone();
            let step = RosterStep { certificate, next };
            self.batch.roster_step(step.next.number, &step.encode());
            self.filling.any = true;
        }
        let peers = self.over_state(around, |application, state| application.peers(state));
        if let Some(peers) = peers {
            around.set_peers(peers);
        }
        self.note_standby(around);
    }

    pub(crate) fn note_standby(&mut self, around: &W) {
        let is_standby =
            self.over_state(around, |application, state| application.is_standby(state));
        self.core.set_standby(is_standby);
    }

    /// The state with all that was executed. The batch before may still be on
    /// its way to the disk, and this one is: only here is it seen like this.
    fn over_state<T>(&mut self, around: &W, work: impl FnOnce(&mut A, &dyn StateRead) -> T) -> T {
        let none = ChangeSet::new();
        let older = self.in_flight.as_ref().map_or(&none, |it| &it.changes);
        let snapshot = around.snapshot();
        let older = Changed::new(&snapshot, older);
        let state = Changed::new(&older, &self.filling.changes);
        work(&mut self.application, &state)
    }
}
