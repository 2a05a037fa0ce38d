//! A running node, until it is asked to stop or cannot go on.

use std::{future::Future, time::Duration};

use dctrl_api::Api;
use dctrl_client::worker::Running;
use dctrl_engine::{
    engine::EngineError,
    height_beacon,
    pipeline::PipelineError,
    scrub,
    stopping::{self, Shutdown},
};
use dctrl_host::process::Watchdog;
use dctrl_ledger::query;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_vault::VaultHandle;
use tokio::{sync::oneshot, task::JoinHandle};

use super::{Parts, RunError};
use crate::{control, frames, hosting, pages, workers::on_blocks::Starter};

/// A node at work.
pub(super) struct Started {
    pub(super) parts: Parts,
    pub(super) stop_api: oneshot::Sender<()>,
    pub(super) api: Api,
    pub(super) jobs: Vec<Running>,
    pub(super) listeners: Vec<pages::Open>,
    pub(super) partner_calls: Option<Running>,
    pub(super) hosting: hosting::Working,
    pub(super) chains: Option<Running>,
    pub(super) hints: JoinHandle<()>,
    pub(super) renewal: JoinHandle<()>,
    pub(super) disk_space: JoinHandle<()>,
    pub(super) scrub: JoinHandle<()>,
    pub(super) control: JoinHandle<()>,
}

impl Parts {
    /// For pages and for TLS frames, if the settings have them.
    async fn listeners(
        &mut self,
        working: &hosting::Working,
        vault_handle: Option<VaultHandle>,
    ) -> Result<Vec<pages::Open>, RunError> {
        let mut all = Vec::new();
        if let Some(pages) = self.pages.take() {
            let (identity, hosting) = (self.renewal.identity.clone(), working.hosting.clone());
            all.push(
                pages
                    .open(self.gateway.clone(), identity, vault_handle, hosting)
                    .await?,
            );
        }
        if let Some(endpoint) = &self.frames {
            all.push(frames::open(endpoint, self.gateway.clone())?);
        }
        Ok(all)
    }

    /// Opens the API, the last module.
    pub(super) async fn serve(mut self) -> Result<Started, RunError> {
        let vault_handle = self.vault.as_ref().map(|started| started.vault.clone());
        let (stop_api, stopped) = oneshot::channel();
        let stopped = async {
            // A dropped sender asks for the same.
            let _ = stopped.await;
        };
        let (identity, space) = (self.renewal.identity.clone(), self.disk_space.space());
        let working = hosting::start(
            &self.config,
            &mut self.gateway,
            &identity,
            self.shelf.clone(),
            space,
        )?;
        let metrics = working.metrics(&self.config).await?;
        let routes = dctrl_api::with_history(
            working.hosting.routes(),
            self.gateway.clone(),
            true,
            self.chains.stores(),
        );
        let api =
            dctrl_api::serve_with(routes, self.api.clone(), self.gateway.clone(), stopped).await?;
        let mut listeners = self.listeners(&working, vault_handle.clone()).await?;
        let starter = Starter {
            config: &self.config,
            gateway: &self.gateway,
            identity: &identity,
            health: &self.health,
        };
        let partners = self
            .config
            .partners
            .listen
            .map(|listen| starter.partners(listen));
        let (partners, partner_calls) = partners.transpose()?.unzip();
        listeners.extend(partners.into_iter().chain(metrics));
        let chains = self
            .founder
            .take()
            .map(|founder| starter.side_chains(self.chains.clone(), founder));
        let progress = self.gateway.progress.clone();
        Ok(Started {
            jobs: starter.jobs(self.vault.as_ref(), &working.hosting)?,
            partner_calls,
            chains: chains.transpose()?,
            hosting: working,
            hints: tokio::spawn(height_beacon::repeat(self.bus.clone(), progress.clone())),
            renewal: tokio::spawn(self.renewal.clone().run(progress)),
            disk_space: tokio::spawn(self.disk_space.clone().run()),
            control: tokio::spawn(control::run(
                self.config.data.clone(),
                self.gateway.store.clone(),
                vault_handle.clone(),
            )),
            scrub: tokio::spawn(scrub::run(self.gateway.store.clone(), self.damage.clone())),
            parts: self,
            stop_api,
            api,
            listeners,
        })
    }
}

impl Started {
    /// Waits for `stop`, or for the pipeline to end by itself; then stops
    /// everything, intake first. If this program is too old for what the federation
    /// does, it goes on showing what it has.
    pub(super) async fn wait(mut self, stop: impl Future<Output = ()>) -> Result<(), RunError> {
        dctrl_host::process::ready();
        tokio::pin!(stop);
        tokio::select! {
            () = &mut stop => tracing::info!("stopping"),
            () = self.parts.engine.ended() => {
                let rules = query::meta(&self.parts.gateway.store.snapshot()).rules;
                if rules > NEWEST {
                    tracing::error!(rules, newest = NEWEST, "too old to take part; install a newer program");
                    self.parts.admission.close(
                        "node.too_old",
                        "this node's program is too old to take part; ask another one",
                    );
                    tokio::select! {
                        () = &mut stop => {}
                        () = stay_alive() => {}
                    }
                } else {
                    tracing::error!("the pipeline has ended; stopping");
                }
            }
        }
        dctrl_host::process::stopping();
        self.stop().await
    }

    /// The phases of [`stopping`].
    pub(super) async fn stop(self) -> Result<(), RunError> {
        let mut shutdown = Shutdown::default();
        shutdown.stop_workers(self.jobs).await;
        self.hosting.stop().await;
        shutdown.stop_workers(Vec::from_iter(self.chains)).await;
        let Parts {
            gateway,
            admission,
            bus_workers,
            bus,
            engine,
            ..
        } = self.parts;
        admission.close(
            "node.stopping",
            "this node is stopping and takes no more actions; ask another one",
        );
        if !stopping::finish(&admission, gateway.progress.clone()).await {
            tracing::warn!("not all that was taken is final; its senders may ask any node");
        }
        // The receiver is gone only when the API has ended.
        let _ = self.stop_api.send(());
        shutdown
            .stop_workers(Vec::from_iter(self.partner_calls))
            .await;
        for listener in self.listeners {
            listener.stop(&mut shutdown).await;
        }
        let api = shutdown.hear("api", stopping::API, self.api.join()).await;
        self.hints.abort();
        self.renewal.abort();
        self.disk_space.abort();
        self.scrub.abort();
        self.control.abort();
        bus_workers.stop(&mut shutdown).await;
        let stop = move || engine.stop();
        let engine = shutdown.ask("pipeline", stopping::ACTOR, stop).await;
        shutdown
            .ask("bus", stopping::ACTOR, move || drop(bus))
            .await;
        match engine {
            // Said long ago.
            Some(Err(EngineError::Pipeline(PipelineError::TooOld { .. }))) => {}
            engine => engine.transpose().map(drop)?,
        }
        api.transpose()?;
        match shutdown.late() {
            late if late.is_empty() => Ok(()),
            late => Err(RunError::Unstopped(late)),
        }
    }
}

/// The service manager hears from the pipeline that the node is alive, and from here where
/// that has ended.
async fn stay_alive() {
    let mut watchdog = Watchdog::default();
    loop {
        watchdog.turn();
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}
