//! The interface between the pipeline and the application that interprets the ordered bytes, such
//! as the ledger.

use std::any::Any;

use bytes::Bytes;
use dctrl_consensus::{Block, Digest, PublicKey, Roster, event::PayloadDigest};
use dctrl_ledger::{ChangeSet, StateRead};

use crate::{Diverged, Superseded};

/// Executes ordered blocks, in order.
pub trait Application {
    /// What is reported about a block once it is durable.
    type Notice;
    /// Where a peer is reached.
    type Peer;
    /// A fatal error, which stops the node.
    type Error: From<Diverged> + From<Superseded>;

    /// How its events are hashed. All nodes must agree on that, and so must their stored logs.
    const DIGEST_KIND: PayloadDigest = PayloadDigest::OfLeaves;

    /// Whether this program can execute the next block.
    ///
    /// # Errors
    /// If it cannot. The node then stops.
    fn can_execute(&self, _state: &dyn StateRead) -> Result<(), Self::Error> {
        Ok(())
    }

    /// Executes `block` over the state after the block before it. Must depend
    /// on nothing else: all nodes have to come to the same digests.
    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<Self::Notice>;

    /// Called when executing `block` has panicked. Returns transactions to append to the block that
    /// avoid the panic. By default, the panic is resumed.
    ///
    /// # Errors
    /// Any error stops the node.
    fn recover(
        &mut self,
        _block: &Block,
        _state: &dyn StateRead,
        panic: Box<dyn Any + Send>,
    ) -> Result<Vec<Bytes>, Self::Error> {
        std::panic::resume_unwind(panic)
    }

    /// Called once the block at `height` and all its results are durable, and may be published.
    fn durable(&mut self, height: u64, notice: Self::Notice);

    /// The addresses of the current roster's nodes, read from the state in which the roster began.
    /// `None` if the application does not know them.
    fn peers(&self, _state: &dyn StateRead) -> Option<Vec<Self::Peer>> {
        None
    }

    /// Whether this node is a standby of the present roster.
    fn is_standby(&self, _state: &dyn StateRead) -> bool {
        false
    }

    /// A member that makes no events asks this node to submit a transaction.
    fn entrusted(&mut self, _from: PublicKey, _transaction: &[u8]) {}

    /// Called when a peer's state at this height was installed, skipping the blocks up to it.
    fn taken_over(&mut self, height: u64, state: &dyn StateRead);

    /// The certificates of all blocks up to `height` are durable.
    ///
    /// # Errors
    /// Any error stops the node.
    fn certified(&mut self, height: u64) -> Result<(), Self::Error>;
}

/// The result of executing a block.
#[derive(Debug)]
pub struct Execution<N> {
    /// Changes of the state.
    pub changes: ChangeSet,
    /// The block's outputs, in order. The header contains their Merkle root.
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
