//! Reads the state and signs actions in the node's own name, for what does the ledger's errands.

use std::sync::Arc;

use dctrl_api::{Gateway, Service};
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::{
    action::Payload,
    status::from_status,
    v1::{Refusal, RefusalCode, Stage, SubmitRequest, dctrl_server::Dctrl},
};
use tokio::sync::{oneshot, watch};

use crate::admission::wall_clock_ms;

/// How long an action may wait for its order.
const EXPIRY_MS: u64 = 60_000;

pub(crate) struct Clerk {
    pub(crate) service: Service,
    /// The service answers as long as this is there.
    _open: watch::Sender<bool>,
    pub(crate) identity: Arc<Identity>,
}

pub(crate) fn unavailable(why: impl ToString) -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "node.unavailable",
        why.to_string(),
    )
}

/// Waits for a server of others on a thread that keeps no node from stopping.
pub(crate) async fn outside<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Refusal> {
    let (answer, answered) = oneshot::channel();
    std::thread::Builder::new()
        .spawn(move || drop(answer.send(work())))
        .map_err(unavailable)?;
    answered.await.map_err(unavailable)
}

impl Clerk {
    pub(crate) fn new(gateway: Gateway, identity: Arc<Identity>) -> Self {
        let (open, stopped) = watch::channel(false);
        Self {
            service: Service::new(gateway, true, stopped),
            _open: open,
            identity,
        }
    }

    pub(crate) fn cluster(&self) -> [u8; 32] {
        self.service.gateway().facts.cluster
    }

    /// Reads one state with this node's name in it. Nothing while it has no seat, or the rules
    /// know no errands.
    pub(crate) async fn read<T: Default + Send + 'static>(
        &self,
        read: impl FnOnce(&dyn StateRead, &str) -> T + Send + 'static,
    ) -> T {
        let (store, key) = (
            self.service.gateway().store.clone(),
            self.identity.public_key(),
        );
        let found = tokio::task::spawn_blocking(move || {
            let state = store.snapshot();
            query::seat_of(&state, &key).filter(|_| query::meta(&state).rules > 0)?;
            let own = query::roster(&state)
                .nodes
                .into_iter()
                .filter_map(|one| one.node)
                .find(|node| node.key == key)?;
            Some(read(&state, &own.name))
        });
        found.await.ok().flatten().unwrap_or_default()
    }

    /// Has an action of the node's carried out.
    pub(crate) async fn act(&self, payload: &impl Payload) -> Result<(), Refusal> {
        let action = self.identity.sign_action(
            &self.cluster(),
            fresh_request_id(),
            wall_clock_ms() + EXPIRY_MS,
            payload,
        );
        let request = SubmitRequest {
            action: Some(action),
            wait_for: Stage::Ordered.into(),
            ..SubmitRequest::default()
        };
        let reply = self.service.submit(tonic::Request::new(request)).await;
        let reply = reply.map_err(|status| {
            from_status(&status).unwrap_or_else(|| unavailable(status.message()))
        })?;
        let receipt = reply
            .into_inner()
            .receipt
            .ok_or_else(|| unavailable("It was not ordered in time."))?;
        receipt.refusal.map_or(Ok(()), Err)
    }
}
