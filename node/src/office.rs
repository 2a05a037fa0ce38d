//! What a node does for clubs with its vault: it has [`custody`] of data keys, sends the [`post`]
//! and asks for the [`billing`]. Each reads what is owed from the state and remembers nothing that
//! matters, so a restart is one more look.

mod billing;
mod custody;
mod letters;
mod post;

use dctrl_access::{Identity, fresh_request_id};
use dctrl_api::{Gateway, Service};
use dctrl_effects::{biller::Biller, mail::Server};
use dctrl_ledger::StateRead;
use dctrl_proto::{action::Payload, status::from_status, v1::dctrl_server::Dctrl};
use dctrl_subscriber::Health;
use dctrl_vault::{Asker, Keeper, Secret};
use std::sync::Arc;
use std::time::Duration;
use tokio::{
    sync::{Mutex, oneshot, watch},
    task::JoinSet,
};

use dctrl_ledger::query;
use dctrl_proto::v1::{Refusal, RefusalCode, Stage, SubmitRequest};

use crate::{admission::wall_clock_ms, config::Config, stopping};

/// Between two looks.
const PAUSE: Duration = Duration::from_secs(1);
/// How long an action may wait for its order.
const EXPIRY_MS: u64 = 60_000;

pub(crate) struct Office {
    service: Service,
    /// The service answers as long as this is there.
    _open: watch::Sender<bool>,
    identity: Arc<Identity>,
    pub(crate) vault: Keeper,
    health: Health,
    server: Option<Server>,
    mail_sites: Vec<String>,
    biller: Biller,
    /// Of the node's pages.
    url: String,
    /// Held from a mail's sending to its report.
    sending: Mutex<()>,
}

/// An office at work.
pub(crate) struct Working {
    office: Arc<Office>,
    tasks: JoinSet<()>,
}

fn unavailable(why: impl ToString) -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "node.unavailable",
        why.to_string(),
    )
}

/// Waits for a server of others on a thread that keeps no node from stopping.
async fn outside<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Refusal> {
    let (answer, answered) = oneshot::channel();
    std::thread::Builder::new()
        .spawn(move || drop(answer.send(work())))
        .map_err(unavailable)?;
    answered.await.map_err(unavailable)
}

impl Office {
    pub(crate) fn new(
        config: &Config,
        gateway: Gateway,
        identity: Arc<Identity>,
        vault: Keeper,
        server: Option<Server>,
        health: Health,
    ) -> Self {
        let (open, stopped) = watch::channel(false);
        Self {
            service: Service::new(gateway, true, stopped),
            _open: open,
            identity,
            vault,
            health,
            server,
            mail_sites: config.mail.sites.clone(),
            biller: config.biller.clone(),
            url: config
                .web
                .url
                .as_deref()
                .unwrap_or_default()
                .trim()
                .trim_end_matches('/')
                .to_owned(),
            sending: Mutex::default(),
        }
    }

    pub(crate) fn start(self) -> Working {
        let (office, mut tasks) = (Arc::new(self), JoinSet::new());
        tasks.spawn(custody::run(Arc::clone(&office)));
        if let Some(server) = office.server.clone() {
            tasks.spawn(post::run(Arc::clone(&office), server));
        }
        if !office.biller.url.is_empty() {
            tasks.spawn(billing::run(Arc::clone(&office)));
        }
        Working { office, tasks }
    }

    fn cluster(&self) -> [u8; 32] {
        self.service.gateway().facts.cluster
    }

    /// Reads one state with this node's name in it. Nothing while it has no seat, or the rules
    /// know no clubs.
    async fn read<T: Default + Send + 'static>(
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
    async fn act(&self, payload: &impl Payload) -> Result<(), Refusal> {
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

    /// A secret that need not be there.
    async fn secret(&self, path: &'static str) -> Result<Option<Secret>, Refusal> {
        match self
            .vault
            .ask(move |kept, now| kept.vault.unsealed()?.get(&Asker::Node, path, None, now))
            .await
        {
            Err(refusal) if refusal.code() == RefusalCode::Notfound => Ok(None),
            found => Ok(Some(found?.value)),
        }
    }
}

impl Working {
    /// A mail that is on its way is reported first, so that no successor sends it again.
    pub(crate) async fn stop(mut self) {
        let _between = tokio::time::timeout(stopping::IN_FLIGHT, self.office.sending.lock()).await;
        self.tasks.shutdown().await;
    }
}
