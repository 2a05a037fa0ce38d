//! The workers that read this node's store and are woken by its blocks.

use std::{net::SocketAddr, sync::Arc};

use dctrl_api::{Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_client::worker::{Health, Running, Waker, Worker};
use dctrl_engine::side_chains::{Chains, Founder, SideChainWorker};
use dctrl_hosting::Hosting;
use dctrl_hosting::jobs::{
    addons::AddonWorker, off_chain::ProgramWorker, replication::ReplicationWorker,
};
use dctrl_settings::Config;
use dctrl_workers::{
    api_keys::ApiKeyReporter,
    biller::BillingWorker,
    cards::{CardWorker, Cards},
    clear_texts::ClearTextWorker,
    club_records::ClubRecordWorker,
    custody::CustodyWorker,
    door_entries::DoorEntryWorker,
    doubts::DoubtWorker,
    email::{Links, OutboxSender},
    indexes::IndexWorker,
    log_keys::LogKeyWorker,
    partners,
    sso::LogoutWorker,
    webhook::WebhookSender,
    workshop_sums::WorkshopSumWorker,
};
use tokio::sync::watch;

use crate::{
    listeners::{Listener, VaultServices},
    run::RunError,
    vault::StartedVault,
};

/// A new list of alerts, which the node's status includes from now on.
pub(crate) fn health(gateway: &mut Gateway) -> Health {
    let health = Health::default();
    let (live, shown) = (Arc::clone(&gateway.live), health.clone());
    gateway.live = Arc::new(move || {
        let mut status = live();
        status.alerts.extend(shown.troubles());
        status
    });
    health
}

/// Starts workers for one node.
pub(crate) struct Starter<'a> {
    pub(crate) config: &'a Config,
    pub(crate) gateway: &'a Gateway,
    pub(crate) identity: &'a Arc<Identity>,
    /// Its alerts are shown in the node's status.
    pub(crate) health: &'a Health,
}

impl Starter<'_> {
    /// The workers that stop first, while the node still takes their last reports.
    pub(crate) fn jobs(
        &self,
        vault: Option<&StartedVault>,
        services: Option<VaultServices>,
        hosting: &Arc<Hosting>,
    ) -> Result<Vec<Running>, RunError> {
        let config = self.config;
        let mut all = vault.map_or(Ok(Vec::new()), |vault| self.with_vault(vault))?;
        if let Some(it) = &services {
            all.push(self.cards(&it.cards)?);
            all.push(self.start("sso-logouts", LogoutWorker::new(it.sso.clone()))?);
        }
        if config.webhooks.send {
            let http = || config.webhooks.clone();
            let sender = WebhookSender::new(self.client(), http(), services.map(|it| it.chats));
            all.push(self.start("webhooks", sender)?);
            all.push(self.start("programs", ProgramWorker::new(self.client(), http()))?);
        }
        all.push(self.start("api-keys", ApiKeyReporter(self.client()))?);
        all.push(self.start("doubts", DoubtWorker(self.client()))?);
        all.push(self.start("indexes", IndexWorker::new(self.gateway.clone()))?);
        let files = ReplicationWorker::new(self.client(), hosting.clone());
        let addons = AddonWorker::new(self.client(), hosting.clone(), config.addons.sites.clone());
        all.extend([self.start("files", files)?, self.start("addons", addons)?]);
        Ok(all)
    }

    fn with_vault(&self, started: &StartedVault) -> Result<Vec<Running>, RunError> {
        let (config, vault) = (self.config, || started.vault.clone());
        let (sends_mail, sites) = (started.mail.is_some(), config.mail.sites.clone());
        let custody = CustodyWorker::new(
            self.client(),
            vault(),
            sends_mail,
            sites,
            config.pages_url(),
        );
        let file = config.log.dir.join("door-entries");
        let saved = std::fs::read(&file).unwrap_or_default();
        let save = Box::new(move |bytes: &[u8]| dctrl_settings::home::write(&file, bytes));
        let entries = DoorEntryWorker::new(self.client(), &saved, save);
        let mut all = vec![
            self.start("custody", custody)?,
            self.start("door-entries", entries)?,
            self.start("clear-texts", ClearTextWorker::new(self.client()))?,
            self.start(
                "club-records",
                ClubRecordWorker::new(self.client(), vault()),
            )?,
            self.start("log-keys", LogKeyWorker::new(self.client()))?,
            self.start("workshop-sums", WorkshopSumWorker::new(self.client()))?,
        ];
        if let Some(mail) = started.mail.clone() {
            let links = Links {
                url: config.pages_url(),
                opt_out_path: dctrl_web::opt_out_path,
            };
            let sender =
                OutboxSender::new(self.client(), vault(), mail.server, mail.dispatch, links);
            all.push(self.start("email", sender)?);
        }
        if !config.biller.url.is_empty() {
            let billing = BillingWorker::new(self.client(), vault(), config.biller.clone());
            all.push(self.start("billing", billing)?);
        }
        Ok(all)
    }

    fn cards(&self, cards: &Arc<Cards>) -> Result<Running, RunError> {
        let (running, waker) = self.start_with_waker("cards", CardWorker::new(cards.clone()))?;
        cards.wakes(waker);
        Ok(running)
    }

    pub(crate) fn side_chains(
        &self,
        chains: Chains,
        founder: Founder,
    ) -> Result<Running, RunError> {
        self.start(
            "side-chains",
            SideChainWorker::new(chains, founder, self.client()),
        )
    }

    /// The listener that answers partners, and the worker that calls them.
    pub(crate) fn partners(&self, listen: SocketAddr) -> Result<(Listener, Running), RunError> {
        let (stop, mut stopped) = watch::channel(false);
        // Dropping the sender also stops the listener.
        let shutdown = async move { drop(stopped.changed().await) };
        let (http, caller) = partners::open(listen, self.client(), shutdown)
            .map_err(RunError::listener("partners"))?;
        let name = "partners";
        Ok((
            Listener { name, http, stop },
            self.start("partner-calls", caller)?,
        ))
    }

    pub(super) fn client(&self) -> NodeClient {
        NodeClient::new(self.gateway.clone(), self.identity.clone())
    }

    pub(super) fn start(
        &self,
        name: &'static str,
        worker: impl Worker,
    ) -> Result<Running, RunError> {
        Ok(self.start_with_waker(name, worker)?.0)
    }

    fn start_with_waker(
        &self,
        name: &'static str,
        worker: impl Worker,
    ) -> Result<(Running, Waker), RunError> {
        let mut running = Running::new(name, self.health.clone());
        let started = running.start_on_blocks(self.gateway.progress.clone(), worker);
        let waker = started
            .map_err(|error| RunError::Workers(dctrl_workers::StartError::from(error).into()))?;
        Ok((running, waker))
    }
}
