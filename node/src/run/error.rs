//! Why a node did not start, or stopped by itself.

use dctrl_api::ServeError;
use dctrl_auth::KeyFileError;
use dctrl_engine::{
    boot::BootError, disk::DiskError, engine::EngineError, membership::MembershipError,
};
use dctrl_http::HttpError;
use dctrl_net::NetError;
use thiserror::Error;

use crate::workers::on_bus::WorkersError;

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
    /// A setting is invalid.
    #[error(transparent)]
    Setting(#[from] dctrl_settings::InvalidSetting),
    /// The listener of the named section of the settings cannot start.
    #[error("{0}: {1}")]
    Listener(&'static str, #[source] HttpError),
    /// The folder for the clubs' files cannot be opened.
    #[error("files.dir: {0} cannot be used: {1}")]
    Files(std::path::PathBuf, std::io::Error),
    /// The export to PostgreSQL cannot start.
    #[error("database: {0}")]
    Database(#[from] dctrl_telemetry::SinkError),
    /// The vault's thread cannot start.
    #[error("the vault has no thread: {0}")]
    VaultThread(#[source] std::io::Error),
    /// The worker that sends sign-in emails cannot start.
    #[error(transparent)]
    Mailer(#[from] dctrl_client::worker::StartError),
    /// A worker.
    #[error(transparent)]
    Workers(#[from] WorkersError),
    /// These parts did not stop in time. Everything that was acknowledged is on disk.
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

impl RunError {
    pub(crate) fn listener(section: &'static str) -> impl FnOnce(HttpError) -> Self {
        move |error| Self::Listener(section, error)
    }
}
