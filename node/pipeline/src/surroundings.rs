//! The pipeline's environment: its clock, network and disk, the archive that serves its peers, and
//! an observer. A node and the simulator have one of each.

use std::time::Duration;

use bytes::Bytes;
use dctrl_consensus::{
    BlockHeader, Certificate, Core, EpochStart, Finish, ForkProof, Input, Install, PublicKey,
    Recipient, RefusalReason, Timestamp, flow::Topic, snapshot::StateQuestion,
};
use dctrl_ledger::{ChangeSet, StateRead};

use crate::Application;

/// Provides the time.
pub trait Clock {
    /// The wall clock time, which may jump backwards.
    fn wall(&self) -> Timestamp;

    /// The monotonic time since the process started.
    fn steady(&self) -> Duration;
}

/// Carries bytes to peers. They may be lost, doubled or reordered.
pub trait Network {
    /// Where a peer is reached.
    type Peer;

    /// Sends a frame of messages; see [`frame`](crate::frame).
    fn send(&mut self, to: Recipient, frame: Bytes);

    /// Flushes the frames that were sent so far.
    fn flush(&mut self);

    /// These are the peers from now on.
    fn set_peers(&mut self, peers: Vec<Self::Peer>);
}

/// Writes batches, one at a time. Each is atomic, even across a crash.
pub trait Disk {
    /// A fatal error of the disk, or of a component that it notifies.
    type Error;
    /// What becomes durable together.
    type Batch: Batch;
    /// What is durable, as it was at one moment.
    type Snapshot<'a>: StateRead
    where
        Self: 'a;

    /// An empty batch.
    fn begin(&self) -> Self::Batch;

    /// What is durable now.
    fn snapshot(&self) -> Self::Snapshot<'_>;

    /// Starts writing a short batch. It may finish before returning, because switching threads
    /// costs more than a short write.
    ///
    /// # Errors
    /// If the disk failed. Nothing is acknowledged then.
    fn keep(&mut self, batch: Self::Batch) -> Result<(), Self::Error>;

    /// Starts writing a batch in the background. With `checkpoint`, the resulting state is also
    /// kept for peers to fetch.
    ///
    /// # Errors
    /// If the disk failed. Nothing is acknowledged then.
    fn keep_aside(&mut self, batch: Self::Batch, checkpoint: bool) -> Result<(), Self::Error>;

    /// Whether the batch that was begun is durable.
    ///
    /// # Errors
    /// If the write failed.
    fn is_kept(&mut self) -> Result<bool, Self::Error>;

    /// Waits until that batch is durable.
    ///
    /// # Errors
    /// If the write failed.
    fn wait(&mut self) -> Result<(), Self::Error>;

    /// The state that was taken over and checked becomes the present one, with
    /// its record, certificate and changes of members. Nothing is in flight.
    ///
    /// # Errors
    /// If there is no checked state, or the disk failed.
    fn take_over(&mut self, finish: &Finish) -> Result<(), Self::Error>;

    /// A named point where a test may stop the node.
    ///
    /// # Errors
    /// If it stops here.
    fn passes(&mut self, point: &'static str) -> Result<(), Self::Error>;
}

/// The part of a block that one record of the core holds: its last bytes, which are transactions,
/// each prefixed with its length as u32, big-endian.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Part {
    /// The record's number.
    pub record: u64,
    /// The number of bytes at the end of the record.
    pub bytes: usize,
}

/// Changes that become durable together.
pub trait Batch {
    /// Appends a record of the core.
    fn record(&mut self, number: u64, bytes: Vec<u8>);

    /// No record up to this one is needed any more.
    fn prune(&mut self, through: u64);

    /// Keeps a block, an encoded `BlockPayload`, and its header.
    fn block(&mut self, height: u64, payload: Vec<u8>, header: &[u8]);

    /// Stores a block whose transactions are already in records, and its header.
    fn block_of_records(
        &mut self,
        height: u64,
        parts: impl ExactSizeIterator<Item = Part>,
        header: &[u8],
    );

    /// Stores the results of executing a block, which advances the state to `height`.
    fn executed(&mut self, height: u64, changes: &ChangeSet, outputs: &[Vec<u8>]);

    /// Keeps a certificate: the height is final.
    fn certificate(&mut self, height: u64, certificate: &[u8]);

    /// Keeps a change of the members, by the number of the roster it begins.
    fn roster_step(&mut self, number: u64, step: &[u8]);
}

/// What a peer asks.
#[derive(Debug)]
pub enum Question {
    /// The stream of blocks from this one on, starting at a byte offset.
    Blocks {
        /// The first block.
        index: u64,
        /// How many bytes of the answer the peer has.
        offset: u64,
        /// How many bytes of blocks the answer may hold.
        room: usize,
    },
    /// Something about the state of a seal.
    State(StateQuestion),
}

impl Question {
    /// The input with which the core sends `message` to the peer that has asked this.
    #[must_use]
    pub fn answered(&self, to: PublicKey, message: Bytes) -> Input {
        let topic = match self {
            Self::Blocks { .. } => Topic::Blocks,
            Self::State(_) => Topic::State,
        };
        Input::Answer { to, topic, message }
    }
}

/// Reads for peers, and takes over a state, in parallel with the pipeline.
pub trait Archive {
    /// Answers a peer's question asynchronously. The question may be dropped.
    fn serve(&mut self, to: PublicKey, question: Question);

    /// Performs one step of installing a state, and reports the result asynchronously.
    fn install(&mut self, step: Install);

    /// Whether to keep a checkpoint of the state after this seal.
    fn wants(&mut self, seal: &BlockHeader) -> bool;

    /// Called when there may be a new checkpoint, or old blocks to prune.
    fn refresh(&mut self, final_height: u64);
}

/// Observes the pipeline, for status reports and for the verification of peers' messages.
pub trait Watch {
    /// All that followed from the last inputs has been done.
    fn settled(&mut self, core: &Core);

    /// Peers' messages are checked by the roster of this epoch from now on.
    fn epoch(&mut self, start: EpochStart);

    /// A block was executed, and this is its header.
    fn executed(&mut self, header: &BlockHeader);

    /// A quorum signed the header of a block that was executed here.
    fn certified(&mut self, certificate: &Certificate);

    /// The core refused an input.
    fn refused(&mut self, from: PublicKey, reason: RefusalReason);

    /// A node signed two histories.
    fn forked(&mut self, proof: ForkProof);

    /// Peers hold this event of the node, and its disk does not.
    fn set_back(&mut self, seq: u64);
}

/// The whole environment of a pipeline for one application.
pub trait Surroundings<A: Application>:
    Clock + Network<Peer = A::Peer> + Disk<Error = A::Error> + Archive + Watch
{
}

impl<A: Application, T> Surroundings<A> for T where
    T: Clock + Network<Peer = A::Peer> + Disk<Error = A::Error> + Archive + Watch
{
}
