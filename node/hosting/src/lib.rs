//! Hosts what only this node has: the bytes of files, running add-ons, and its own log.
//!
//! [`Hosting`] is the gRPC service `Local`, which the pages use as well. The ledger decides who
//! may do what. [`jobs`] keep files and add-ons in step with the ledger, and [`metrics`] and
//! [`database`] feed the operator's monitoring.

mod addons;
pub mod blobs;
pub mod database;
mod fetch;
mod files;
#[cfg(test)]
mod fixture;
mod grpc;
pub mod jobs;
mod log;
pub mod metrics;
mod receipts;
pub mod runtimes;
mod ticket;

use std::{collections::BTreeMap, sync::Arc};

use crate::blobs::{Digest, Shelf};
use crate::runtimes::Runtimes;
use dctrl_api::Service;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{Refusal, RefusalCode, local_server::LocalServer};
use tokio::sync::{Mutex, Semaphore};

pub use files::{PIECE_BYTES, Treatment, file_path};
pub use receipts::small_picture;
pub use ticket::Shown;
use ticket::Tickets;

/// Fetches the file with this digest and size from other nodes, trying the named node first. Called
/// on a dedicated thread.
pub type Fetch = Arc<dyn Fn(&Digest, u64, &str) -> Option<Vec<u8>> + Send + Sync>;

/// The dependencies that the node supplies.
pub struct Parts {
    /// Identifies the caller.
    pub service: Service,
    /// The node's public key.
    pub key: [u8; 32],
    /// Stores the contents of files.
    pub shelf: Shelf,
    /// The most bytes of files that the node stores.
    pub shelf_bytes_max: u64,
    /// Whether the disk is down to its reserve.
    pub is_full: Arc<dyn Fn() -> bool + Send + Sync>,
    /// Fetches files that this node does not have.
    pub fetch: Fetch,
    /// The add-ons.
    pub runtimes: Runtimes,
}

/// The service for this node's files, add-ons and log.
pub struct Hosting {
    /// The dependencies that the node supplied.
    pub parts: Parts,
    tickets: Tickets,
    /// Limits concurrent uploads, because each holds a whole file in memory.
    uploads: Arc<Semaphore>,
    /// One lock per site, so that no site can take all upload permits.
    uploading: std::sync::Mutex<BTreeMap<String, Arc<Mutex<()>>>>,
    fetching: Arc<Mutex<fetch::Failures>>,
    handed_in: log::Allowances,
    searches: Semaphore,
}

impl Hosting {
    /// Creates the service. Tickets issued by an earlier instance are no longer valid.
    #[must_use]
    pub fn new(parts: Parts) -> Arc<Self> {
        Arc::new(Self {
            parts,
            tickets: Tickets::new(),
            uploads: Arc::new(Semaphore::new(4)),
            uploading: std::sync::Mutex::default(),
            fetching: Arc::default(),
            handed_in: log::Allowances::default(),
            searches: Semaphore::new(2),
        })
    }

    /// The service, for the node's gRPC server.
    #[must_use]
    pub fn routes(self: &Arc<Self>) -> tonic::service::Routes {
        tonic::service::Routes::new(
            LocalServer::from_arc(Arc::clone(self)).max_decoding_message_size(2 * PIECE_BYTES),
        )
    }

    /// This node's current name in the roster.
    async fn name(&self) -> Result<String, Refusal> {
        let (key, otherwise) = (
            self.parts.key,
            self.parts.service.gateway().identity.name.clone(),
        );
        self.parts
            .service
            .read_state(move |state: &dyn StateRead| {
                Ok(query::roster(state)
                    .with_key(&key)
                    .map_or(otherwise, |own| own.name().to_owned()))
            })
            .await
    }
}

fn refused(code: RefusalCode, rule: &str, message: impl ToString) -> Refusal {
    Refusal::rule(code, rule, message.to_string())
}

fn disk(error: impl ToString) -> Refusal {
    tracing::error!(
        error = error.to_string(),
        "files or the log cannot be read or written"
    );
    refused(
        RefusalCode::Unavailable,
        "node.disk",
        "This node cannot use its disk; ask another one.",
    )
}

async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, Refusal> + Send + 'static,
) -> Result<T, Refusal> {
    tokio::task::spawn_blocking(work).await.map_err(disk)?
}
