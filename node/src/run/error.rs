//! Why a node did not start, or stopped by itself.

use dctrl_api::ServeError;
use dctrl_auth::KeyFileError;
use dctrl_engine::{
    boot::BootError, disk::DiskError, engine::EngineError, membership::MembershipError,
};
use dctrl_net::NetError;
use thiserror::Error;

use crate::{
    frames::FramesError, hosting::HostingError, pages::PagesError, vault::VaultError,
    workers::on_bus::WorkersError,
};

/// Why the node did not start, or ended by itself.
#[derive(Debug, Error)]
pub enum RunError {
    /// The key file.
    #[error(transparent)]
    Key(#[from] KeyFileError),
    /// The genesis file.
    #[error(transparent)]
    Membership(#[from] MembershipError),
    /// The data folder.
    #[error(transparent)]
    Boot(#[from] BootError),
    /// The files that identify the disk.
    #[error(transparent)]
    Disk(#[from] DiskError),
    /// The file system does not say how full it is.
    #[error("the disk cannot be looked after: {0}")]
    Space(#[source] std::io::Error),
    /// Consensus, gossip or storage.
    #[error(transparent)]
    Engine(#[from] EngineError),
    /// A ZeroMQ endpoint.
    #[error(transparent)]
    Net(#[from] NetError),
    /// The gRPC endpoint.
    #[error(transparent)]
    Api(#[from] ServeError),
    /// The pages.
    #[error(transparent)]
    Pages(#[from] PagesError),
    /// The listener for other federations.
    #[error("partners: {0}")]
    Partners(#[source] dctrl_http::HttpError),
    /// The listener for TLS frames.
    #[error(transparent)]
    Frames(#[from] FramesError),
    /// Files, metrics or the database.
    #[error(transparent)]
    Hosting(#[from] HostingError),
    /// The vault or the mail.
    #[error(transparent)]
    Vault(#[from] VaultError),
    /// A worker.
    #[error(transparent)]
    Workers(#[from] WorkersError),
    /// These were asked to stop and did not in their time. All that was
    /// acknowledged is on disk.
    #[error(
        "did not stop in time: {}; all that was acknowledged is on disk", .0.join(", ")
    )]
    Unstopped(Vec<String>),
    /// A setting, a port or a folder.
    #[error("{0}")]
    Unfit(String),
    /// A takeover, a restore or a rewind.
    #[error("{0:#}")]
    Recovery(anyhow::Error),
    /// The node has stopped in good order, and wants to be started again at once.
    #[error("the node has to start again")]
    Restart,
    /// A thread panicked, which is a bug.
    #[error("a thread ended without a reason, see the log: {0}")]
    Panicked(String),
}
