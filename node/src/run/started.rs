//! A node at work, until it is told to stop or cannot go on.

use std::{future::Future, time::Duration};

use dctrl_api::Api;
use dctrl_ledger::query;
use dctrl_process::Watchdog;
use dctrl_proto::rules::NEWEST;
use tokio::{sync::oneshot, task::JoinHandle};

use super::{Rooms, RunError};
use crate::{
    engine::EngineError,
    office, pages,
    pipeline::PipelineError,
    stopping::{self, Shutdown},
};

/// A node at work.
pub(super) struct Started {
    pub(super) rooms: Rooms,
    pub(super) stop_api: oneshot::Sender<()>,
    pub(super) api: Api,
    pub(super) office: Option<office::Working>,
    pub(super) pages: Option<pages::Open>,
    pub(super) hints: JoinHandle<()>,
    pub(super) renewal: JoinHandle<()>,
    pub(super) disk_space: JoinHandle<()>,
    pub(super) scrub: JoinHandle<()>,
    pub(super) control: JoinHandle<()>,
}

impl Started {
    /// Waits for `stop`, or for the pipeline to end by itself; then stops
    /// everything, intake first. Where this program is too old for what the federation
    /// does, it goes on showing what it has.
    pub(super) async fn wait(mut self, stop: impl Future<Output = ()>) -> Result<(), RunError> {
        dctrl_process::ready();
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
        dctrl_process::stopping();
        self.stop().await
    }

    /// The phases of [`stopping`].
    pub(super) async fn stop(self) -> Result<(), RunError> {
        let mut shutdown = Shutdown::default();
        if let Some(office) = self.office {
            office.stop().await;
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
        if let Some(pages) = self.pages {
            pages.stop(&mut shutdown).await;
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
