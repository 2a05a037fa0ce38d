//! What a node does for clubs with its vault: it has [`custody`] of data keys, sends the [`post`]
//! and asks for the [`billing`]. Each reads what is owed from the state and remembers nothing that
//! matters, so a restart is one more look.

mod billing;
mod custody;
mod letters;
mod post;

use std::{ops::Deref, sync::Arc, time::Duration};

use dctrl_api::{
    Gateway,
    node_client::{NodeClient, outside, unavailable},
};
use dctrl_auth::Identity;
use dctrl_client::worker::Health;
use dctrl_engine::stopping;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_vault::{Asker, Keeper, Secret};
use dctrl_workers::{biller::Biller, mail::Server};
use tokio::{sync::Mutex, task::JoinSet};

use crate::config::Config;

/// Between two looks.
const PAUSE: Duration = Duration::from_secs(1);

pub(crate) struct Office {
    client: NodeClient,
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

impl Deref for Office {
    type Target = NodeClient;

    fn deref(&self) -> &NodeClient {
        &self.client
    }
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
        Self {
            client: NodeClient::new(gateway, identity),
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
