//! The thread that drives the pipeline, and the pipeline's real environment.
//!
//! [`dctrl_pipeline::Pipeline`] holds the logic. Here are its clock, its network, its disk and its
//! other threads (`around`), and the loop that polls the network, takes commands and has the core
//! step (`driver`). This thread syncs short batches itself, because a thread switch costs a good
//! part of a layer. The batch writer's thread syncs long ones while the next batch fills. Final
//! events go to the bus from a third thread (`publish`).
//!
//! Deliberately absent: any decision about business, which `execute` leaves to
//! the ledger. What peers sent is checked by the checker before the core sees
//! it.

mod around;
mod batch_writer;
mod command;
mod driver;
mod execute;
mod gate;
mod listen;
mod meter;
mod permits;
mod publish;
mod states;
mod storage;

use std::sync::{
    Arc,
    mpsc::{Receiver, sync_channel},
};

use dctrl_consensus::Limits;
use dctrl_net::{
    NetError,
    gossip::Peer,
    wake::{self, WakeEnd},
};
use dctrl_pipeline::{Application, Diverged, Superseded};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_store::{InstallError, StoreError};
use thiserror::Error;

pub(crate) use around::{Around, Views};
pub(crate) use batch_writer::BatchWriter;
pub use command::{COMMANDS_MAX, PipelineHandle};
pub(crate) use command::{Command, pool_full};
pub(crate) use driver::Driver;
pub use execute::{LedgerApplication, applied};
pub use meter::{Meter, Meters};
pub use publish::Publisher;
pub(crate) use states::States;
pub use states::Worth;
pub(crate) use storage::StoredBlocks;

/// Why the pipeline ended although nobody asked it to. Each is fatal: the
/// process stops and is started anew.
#[derive(Debug, Error)]
pub enum PipelineError {
    /// The disk failed or is full. Nothing after it has been acknowledged.
    #[error("the store failed, so the node stops: {0}")]
    Store(#[from] StoreError),
    /// The network's sockets are gone.
    #[error("the network failed, so the node stops: {0}")]
    Net(#[from] NetError),
    /// An output that this node stored does not decode.
    #[error("the store holds an output that this version cannot read")]
    Leaf,
    /// The state that was taken over cannot become the present one. The next
    /// start begins anew.
    #[error("a state that was taken over cannot be kept: {0}")]
    TakeOver(#[from] InstallError),
    /// The federation has adopted a protocol version that this program does not know.
    #[error(
        "the federation works by rules {rules} of the program now, and this one knows only \
         {NEWEST}: install a newer version; nothing is lost"
    )]
    TooOld {
        /// The protocol version.
        rules: u32,
    },
    /// The data has crossed over from a retired protocol version. Consensus runs from the next start on.
    #[error("the switch is final, so the node starts again")]
    Switched,
    /// Applying a block panics, and voiding this step would help.
    #[error(
        "block {height} cannot be applied, because a fault in the program makes one of its steps \
         panic. Nothing is lost. If the other nodes name the same step, each operator runs \
         `dctrl-node void {step} --config FILE`, where FILE holds their node's settings, and \
         starts the node again{}",
        crate::void::mismatch(.approved)
    )]
    Panicked {
        /// The block's height.
        height: u64,
        /// The step's name.
        step: String,
        /// What the operator has approved instead.
        approved: std::collections::BTreeSet<String>,
    },
    /// Applying a block panics, and voiding is no remedy.
    #[error(
        "block {height} cannot be applied, and voiding a part of it would not help. Check this \
         node's data with `dctrl db check`, and compare its version with the other nodes'"
    )]
    PanickedAlone {
        /// The block's height.
        height: u64,
    },
    /// f+1 nodes signed a block that differs from the one this node computed.
    #[error(transparent)]
    Diverged(#[from] Diverged),
    /// Another node has taken over.
    #[error(transparent)]
    Superseded(#[from] Superseded),
}

/// An application that the engine can run.
pub trait Ordered:
    Application<Peer = Peer, Error = PipelineError, Notice: Send> + Send + 'static
{
}

impl<T> Ordered for T where
    T: Application<Peer = Peer, Error = PipelineError, Notice: Send> + Send + 'static
{
}

/// A channel to a pipeline that does not run yet.
///
/// # Errors
/// If the wake-up channel cannot be created.
pub fn channel(limits: &Limits) -> std::io::Result<(PipelineHandle, CommandsEnd)> {
    let (sender, receiver) = sync_channel(COMMANDS_MAX);
    let (waker, wake_end) = wake::pair()?;
    let handle = PipelineHandle::new(sender, Arc::new(waker), limits);
    Ok((handle, (receiver, wake_end)))
}

/// The pipeline's end of the channel.
pub(crate) type CommandsEnd = (Receiver<Command>, WakeEnd);
