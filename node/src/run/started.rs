//! A node at work, until it is told to stop or cannot go on.

use std::{future::Future, time::Duration};

use dctrl_api::{Api, NodeClient};
use dctrl_engine::{
    engine::EngineError,
    hint,
    pipeline::PipelineError,
    scrub,
    side_chains::Tending,
    stopping::{self, Shutdown},
};
use dctrl_host::process::Watchdog;
use dctrl_ledger::query;
use dctrl_proto::rules::NEWEST;
use tokio::{sync::oneshot, task::JoinHandle};

use super::{Rooms, RunError};
use crate::{
    control, frames, hosting,
    office::{self, Office},
    pages, partners, webhooks,
};

/// A node at work.
pub(super) struct Started {
    pub(super) rooms: Rooms,
    pub(super) stop_api: oneshot::Sender<()>,
    pub(super) api: Api,
    pub(super) office: Option<office::Working>,
    pub(super) listeners: Vec<pages::Open>,
    pub(super) webhooks: Option<webhooks::Sending>,
    pub(super) hosting: hosting::Working,
    pub(super) chains: Option<Tending>,
    pub(super) hints: JoinHandle<()>,
    pub(super) renewal: JoinHandle<()>,
    pub(super) disk_space: JoinHandle<()>,
    pub(super) scrub: JoinHandle<()>,
    pub(super) control: JoinHandle<()>,
}

impl Rooms {
    /// For TLS frames and for partners, where the settings have them.
    fn listeners(&self, client: NodeClient) -> Result<Vec<pages::Open>, RunError> {
        let frames = self
            .frames
            .as_ref()
            .map(|place| frames::open(place, self.gateway.clone()));
        let partners = self
            .config
            .partners
            .listen
            .map(|listen| partners::open(listen, client).map_err(RunError::Partners));
        Ok(frames
            .transpose()?
            .into_iter()
            .chain(partners.transpose()?)
            .collect())
    }

    /// Opens the API, the last room.
    pub(super) async fn serve(mut self) -> Result<Started, RunError> {
        let keeper = self.office.as_ref().map(|office| office.vault.clone());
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
        let api = dctrl_api::serve_beside(routes, self.api.clone(), self.gateway.clone(), stopped)
            .await?;
        let pages = match self.pages.take() {
            Some(pages) => Some(
                pages
                    .open(
                        self.gateway.clone(),
                        identity.clone(),
                        keeper.clone(),
                        working.hosting.clone(),
                    )
                    .await?,
            ),
            None => None,
        };
        let client = || NodeClient::new(self.gateway.clone(), identity.clone());
        let others = self.listeners(client())?;
        let courier = self.config.webhooks.clone();
        let progress = self.gateway.progress.clone();
        Ok(Started {
            office: self.office.take().map(Office::start),
            webhooks: courier.send.then(|| webhooks::start(client(), courier)),
            chains: self
                .founder
                .take()
                .map(|founder| Tending::start(self.chains.clone(), founder, client())),
            hosting: working,
            hints: tokio::spawn(hint::repeat(self.bus.clone(), progress.clone())),
            renewal: tokio::spawn(self.renewal.clone().run(progress)),
            disk_space: tokio::spawn(self.disk_space.clone().run()),
            control: tokio::spawn(control::run(
                self.config.data.clone(),
                self.gateway.store.clone(),
                keeper.clone(),
            )),
            scrub: tokio::spawn(scrub::run(self.gateway.store.clone(), self.damage.clone())),
            rooms: self,
            stop_api,
            api,
            listeners: pages.into_iter().chain(others).chain(metrics).collect(),
        })
    }
}

impl Started {
    /// Waits for `stop`, or for the pipeline to end by itself; then stops
    /// everything, intake first. Where this program is too old for what the federation
    /// does, it goes on showing what it has.
    pub(super) async fn wait(mut self, stop: impl Future<Output = ()>) -> Result<(), RunError> {
        dctrl_host::process::ready();
        tokio::pin!(stop);
        tokio::select! {
            () = &mut stop => tracing::info!("stopping"),
            () = self.rooms.engine.ended() => {
                let rules = query::meta(&self.rooms.gateway.store.snapshot()).rules;
                if rules > NEWEST {
                    tracing::error!(rules, newest = NEWEST, "too old to take part; install a newer program");
                    self.rooms.admission.close(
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
        if let Some(office) = self.office {
            office.stop().await;
        }
        if let Some(webhooks) = self.webhooks {
            webhooks.stop().await;
        }
        self.hosting.stop().await;
        if let Some(chains) = self.chains {
            chains.stop().await;
        }
        let Rooms {
            gateway,
            admission,
            effects,
            bus,
            engine,
            ..
        } = self.rooms;
        admission.close(
            "node.stopping",
            "this node is stopping and takes no more actions; ask another one",
        );
        if !stopping::finish(&admission, gateway.progress.clone()).await {
            tracing::warn!("not all that was taken is final; its senders may ask any node");
        }
        // The receiver is gone only when the API has ended.
        let _ = self.stop_api.send(());
        for listener in self.listeners {
            listener.stop(&mut shutdown).await;
        }
        let api = shutdown.hear("api", stopping::API, self.api.join()).await;
        self.hints.abort();
        self.renewal.abort();
        self.disk_space.abort();
        self.scrub.abort();
        self.control.abort();
        effects.stop(&mut shutdown).await;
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
