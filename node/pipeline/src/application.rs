//! What a federation orders for: the seam between the pipeline and whatever
//! gives meaning to the ordered bytes, such as the ledger.

use std::any::Any;

use bytes::Bytes;
use dctrl_consensus::{Block, Digest, PublicKey, Roster};
use dctrl_ledger::{ChangeSet, StateRead};

use crate::{Diverged, Superseded};

/// Executes ordered blocks, in order.
pub trait Application {
    /// What is reported about a block once it is durable.
    type Notice;
    /// Where a peer is reached.
    type Peer;
    /// What makes the node stop.
    type Error: From<Diverged> + From<Superseded>;

    /// Whether this program can execute the next block.
    ///
    /// # Errors
    /// Why not, which makes the node stop.
    fn can_execute(&self, _state: &dyn StateRead) -> Result<(), Self::Error> {
        Ok(())
    }

    /// Executes `block` over the state after the block before it. Must depend
    /// on nothing else: all nodes have to come to the same digests.
    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<Self::Notice>;

    /// Executing `block` has panicked. Returns transactions to append to it, with which it will
    /// not. Unless an application knows such a way out, the panic goes on.
    ///
    /// # Errors
    /// What makes the node stop.
    fn recover(
        &mut self,
        _block: &Block,
        _state: &dyn StateRead,
        panic: Box<dyn Any + Send>,
    ) -> Result<Vec<Bytes>, Self::Error> {
        std::panic::resume_unwind(panic)
    }

    /// The block at `height` and everything that follows from it is durable:
    /// the world may know.
    fn durable(&mut self, height: u64, notice: Self::Notice);

    /// Where the nodes of the present roster are, in the state at its
    /// beginning; `None` if the application does not know.
    fn peers(&self, _state: &dyn StateRead) -> Option<Vec<Self::Peer>> {
        None
    }

    /// Whether this node is a standby of the present roster.
    fn is_standby(&self, _state: &dyn StateRead) -> bool {
        false
    }

    /// A member that makes no events asks this node to submit a transaction.
    fn entrusted(&mut self, _from: PublicKey, _transaction: &[u8]) {}

    /// The state is another one, that of this height, and all before it was
    /// skipped.
    fn taken_over(&mut self, height: u64, state: &dyn StateRead);

    /// The certificates of all blocks up to `height` are durable.
    ///
    /// # Errors
    /// What makes the node stop.
    fn certified(&mut self, height: u64) -> Result<(), Self::Error>;
}

/// What executing a block led to.
#[derive(Debug)]
pub struct Execution<N> {
    /// Changes of the state.
    pub changes: ChangeSet,
    /// What the block puts out, in order; the header names their root.
    pub outputs: Vec<Vec<u8>>,
    /// The digest of the state with the changes.
    pub state_digest: Digest,
    /// The members from the next epoch on, if the block changes them.
    pub next_roster: Option<Roster>,
    /// Positions of the transactions that the block had no room for. The node whose event carried
    /// one submits it again.
    pub deferred: Vec<usize>,
    /// Passed to [`Application::durable`].
    pub notice: N,
}
