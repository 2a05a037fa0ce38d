//! Reads the state and signs actions in the node's own name, for the node's background jobs.

use std::sync::Arc;

use dctrl_auth::Identity;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::{
    action::Payload,
    v1::{Refusal, RefusalCode},
};
use tokio::sync::watch;

use crate::Access;
use crate::{Gateway, Service};

/// A client of the node inside its own process.
pub struct NodeClient {
    /// The same service that answers gRPC and REST.
    pub service: Service,
    /// The service answers as long as this is there.
    _open: watch::Sender<bool>,
    /// The node's key.
    pub identity: Arc<Identity>,
}

/// A refusal that says the node cannot do this right now.
pub fn unavailable(why: impl ToString) -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "node.unavailable",
        why.to_string(),
    )
}

/// Calls another party's server on a detached thread, which cannot keep the node from stopping.
///
/// # Errors
/// If the thread cannot be started, or panics.
pub async fn outside<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Refusal> {
    (dctrl_http::outgoing::detached(work).await).map_err(unavailable)
}

impl NodeClient {
    /// A client that signs with `identity`.
    #[must_use]
    pub fn new(gateway: Gateway, identity: Arc<Identity>) -> Self {
        let (open, stopped) = watch::channel(false);
        Self {
            service: Service::new(gateway, Access::Public, stopped),
            _open: open,
            identity,
        }
    }

    /// The federation's id.
    #[must_use]
    pub fn cluster(&self) -> [u8; 32] {
        self.service.gateway().identity.cluster
    }

    /// Calls `read` with a snapshot and this node's name. Returns the default while the node is
    /// in no roster.
    pub async fn read<T: Default + Send + 'static>(
        &self,
        read: impl FnOnce(&dyn StateRead, &str) -> T + Send + 'static,
    ) -> T {
        let key = self.identity.public_key();
        let found = crate::read::read(self.service.gateway(), move |state| {
            let roster = query::roster(state);
            let own = roster.with_key(&key);
            Ok(own.map(|own| read(state, own.name())))
        });
        found.await.ok().flatten().unwrap_or_default()
    }

    /// Signs an action with the node's key, submits it and waits until it is ordered.
    ///
    /// # Errors
    /// If it is refused, or not ordered in time.
    pub async fn act(&self, payload: &impl Payload) -> Result<(), Refusal> {
        self.service.act(&self.identity, payload).await
    }
}
