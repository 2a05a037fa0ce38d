//! A running node, until it is asked to stop or cannot go on.

use std::{future::Future, sync::Arc, time::Duration};

use dctrl_api::{Api, Gateway};
use dctrl_client::worker::Running;
use dctrl_engine::{
    admission::Admission,
    engine::EngineError,
    height_beacon,
    pipeline::PipelineError,
    scrub,
    stopping::{self, Shutdown},
};
use dctrl_host::process::Watchdog;
use dctrl_http::Certificates;
use dctrl_ledger::query;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_recovery::Step;
use dctrl_workers::{cards::Cards, sso::Provider, webhook::Chats};
use tokio::{net::UnixListener, sync::oneshot, task::JoinHandle};

use super::{Parts, RunError};
use crate::{
    hosting,
    listeners::{self, Listener, VaultServices},
    operations::Operations,
    vault::StartedVault,
    workers::{on_blocks::Starter, on_server::Incidents},
};

/// A running node.
pub struct Started {
    parts: Parts,
    stop_api: oneshot::Sender<()>,
    api: Api,
    jobs: Vec<Running>,
    listeners: Vec<Listener>,
    partner_calls: Option<Running>,
    hosting: hosting::StartedHosting,
    chains: Option<Running>,
    hints: JoinHandle<()>,
    renewal: JoinHandle<()>,
    disk_space: JoinHandle<()>,
    scrub: JoinHandle<()>,
    control: Option<JoinHandle<()>>,
    restore: JoinHandle<()>,
    operations: Arc<Operations>,
}

impl Parts {
    /// Opens the listeners for the pages and for TLS frames, if they are configured.
    async fn listeners(
        &mut self,
        working: &hosting::StartedHosting,
        operations: &Arc<Operations>,
        certificates: Option<Arc<Certificates>>,
        services: Option<VaultServices>,
    ) -> Result<Vec<Listener>, RunError> {
        let (mut all, operations) = (Vec::new(), operations.clone());
        if let Some(pages) = self.pages.take() {
            let (identity, hosting) = (self.renewal.identity.clone(), working.hosting.clone());
            all.extend(
                listeners::pages(
                    pages,
                    self.gateway.clone(),
                    identity,
                    services,
                    hosting,
                    operations,
                    certificates,
                )
                .await
                .map_err(RunError::listener("web"))?,
            );
        }
        if let Some(endpoint) = &self.frames {
            all.push(
                listeners::frames(endpoint, self.gateway.clone())
                    .map_err(RunError::listener("frames"))?,
            );
        }
        Ok(all)
    }

    fn vault_services(&self) -> Option<VaultServices> {
        let (vault, config) = (self.vault.as_ref()?.vault.clone(), &self.config);
        let client =
            || dctrl_api::NodeClient::new(self.gateway.clone(), self.renewal.identity.clone());
        let http = config.webhooks.clone();
        Some(VaultServices {
            cards: Arc::new(Cards::new(client(), vault.clone(), config.cards.clone())),
            sso: Arc::new(Provider::new(
                client(),
                vault.clone(),
                http.clone(),
                config.pages_url(),
            )),
            chats: Chats {
                vault: vault.clone(),
                http,
            },
            vault,
        })
    }

    /// Completes when the pipeline ends, unless the node should keep serving its last state.
    async fn failed(&mut self, is_shut_out: bool) {
        self.engine.ended().await;
        let rules = query::meta(&self.gateway.store.snapshot()).rules;
        if rules > NEWEST {
            tracing::error!(
                rules,
                newest = NEWEST,
                "too old to take part; install a newer program"
            );
            self.admission.close(
                "node.too_old",
                "this node's program is too old to take part; ask another one",
            );
        } else if self.waits {
            return;
        } else if !is_shut_out {
            return tracing::error!("the pipeline has ended; stopping");
        }
        stay_alive().await;
    }

    fn operations(&self) -> Arc<Operations> {
        let vault = self.vault.as_ref().map(|started| started.vault.clone());
        Arc::new(Operations::new(
            self.config.clone(),
            self.gateway.clone(),
            self.renewal.identity.clone(),
            vault,
            self.renewal.instance,
        ))
    }

    fn certificates(&self) -> Result<Option<Arc<Certificates>>, RunError> {
        let (folder, settings) = (
            dctrl_certificates::folder(&self.config.key),
            &self.config.https,
        );
        let found = settings
            .listen
            .map(|_| dctrl_certificates::load(&folder, settings.domain.as_deref()));
        found
            .transpose()
            .map_err(|error| RunError::Unfit(format!("https: {error:#}")))
    }

    /// Attaches the incidents to the status, and closes a node that is shut out.
    fn incidents(&mut self) -> Incidents {
        let incidents = Incidents::attach(&mut self.gateway, self.admission.clone());
        if let Some(why) = dctrl_recovery::shut_out(&self.config) {
            self.admission.close(
                "node.shut_out",
                "another server has taken over from this one; ask that one",
            );
            incidents.raised.raise("shut-out", why);
        }
        incidents
    }

    fn control(&self, socket: UnixListener, operations: &Arc<Operations>) -> JoinHandle<()> {
        tokio::spawn(dctrl_control::serve(
            socket,
            (self.gateway.store.clone(), self.chains.stores()),
            self.vault.as_ref().map(|started| started.vault.clone()),
            operations.clone().handler(),
            self.vault.as_ref().and_then(StartedVault::dispatch),
        ))
    }

    /// Serves gRPC until the sender is used.
    async fn api(
        &self,
        working: &hosting::StartedHosting,
    ) -> Result<(oneshot::Sender<()>, Api), RunError> {
        if let Err(error) = dctrl_setup::first_club::create(&self.config, &self.gateway).await {
            tracing::error!("the club could not be created: {error:#}");
        }
        let (stop, stopped) = oneshot::channel();
        // Dropping the sender also stops the API.
        let stopped = async { drop(stopped.await) };
        let routes = dctrl_api::with_history(
            working.hosting.routes(),
            self.gateway.clone(),
            dctrl_api::Access::Public,
            self.chains.stores(),
        );
        Ok((
            stop,
            dctrl_api::serve_with(
                routes,
                &["dctrl.v1.History", "dctrl.v1.Local"],
                self.api.clone(),
                self.gateway.clone(),
                Box::pin(stopped),
            )
            .await?,
        ))
    }

    /// Opens the API and the pages, and starts the remaining workers.
    pub(super) async fn serve(mut self) -> Result<Started, RunError> {
        let (incidents, certificates) = (self.incidents(), self.certificates()?);
        let (identity, space) = (self.renewal.identity.clone(), self.disk_space.space());
        let working = hosting::start(
            &self.config,
            &mut self.gateway,
            &identity,
            self.shelf.clone(),
            space,
        )?;
        let metrics = working.metrics(&self.config).await?;
        // Whoever gets an answer from the API may send an operator's command next.
        let control = dctrl_control::open(&self.config.data);
        let (stop_api, api) = self.api(&working).await?;

        let (operations, services) = (self.operations(), self.vault_services());
        let mut listeners = self
            .listeners(
                &working,
                &operations,
                certificates.clone(),
                services.clone(),
            )
            .await?;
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
        let (progress, store) = (self.gateway.progress.clone(), &self.gateway.store);
        let beacon = height_beacon::repeat(self.bus.clone(), store.clone(), progress.clone());
        let control = control.map(|socket| self.control(socket, &operations));
        let mut jobs = starter.server_jobs(
            incidents,
            self.vault.as_ref(),
            certificates,
            self.renewal.instance,
            &operations.restarter(),
        )?;
        // A node that is shut out must not send emails or webhooks about blocks that no longer count,
        // and one that waits for a switch could not record that it has.
        if !self.waits && dctrl_recovery::shut_out(&self.config).is_none() {
            jobs.extend(starter.jobs(self.vault.as_ref(), services, &working.hosting)?);
        }
        Ok(Started {
            jobs,
            restore: tokio::spawn(operations.clone().finish_steps()),
            partner_calls,
            chains: chains.transpose()?,
            hosting: working,
            hints: tokio::spawn(beacon),
            renewal: tokio::spawn(self.renewal.clone().run(progress)),
            disk_space: tokio::spawn(self.disk_space.clone().run()),
            control,
            operations,
            scrub: tokio::spawn(scrub::run(self.gateway.store.clone(), self.damage.clone())),
            parts: self,
            stop_api,
            api,
            listeners,
        })
    }
}

impl Started {
    /// Gives access to the node's store, progress and status.
    pub fn gateway(&self) -> &Gateway {
        &self.parts.gateway
    }

    /// Accepts actions from within this process.
    pub fn admission(&self) -> &Admission {
        &self.parts.admission
    }

    /// Runs until `stop` completes or the pipeline ends, and then stops everything. A node that is
    /// shut out, or too old for the protocol version, keeps serving its last state.
    pub async fn wait(mut self, stop: impl Future<Output = ()>) -> Result<(), RunError> {
        dctrl_host::process::ready();
        let (operations, config) = (self.operations.clone(), self.parts.config.clone());
        let is_shut_out = dctrl_recovery::shut_out(&config).is_some();
        let (restarts, is_stopped) = tokio::select! {
        () = stop => { tracing::info!("stopping"); dctrl_host::process::stopping(); (false, true) }
        () = operations.restart.notified() => (true, false),
        () = self.parts.failed(is_shut_out) => (false, false),
        };
        match self.stop().await {
            Err(RunError::Engine(EngineError::Pipeline(PipelineError::Superseded(by))))
                if !is_shut_out =>
            {
                tracing::error!("{by}");
                Step::Superseded {
                    index: by.index,
                    time_ms: by.time_ms,
                }
                .write(&config)
                .map_err(|error| RunError::Recovery(error.into()))?;
                Err(RunError::Restart)
            }
            Err(RunError::Engine(EngineError::Pipeline(PipelineError::Switched))) => {
                tracing::info!("{}", PipelineError::Switched);
                if is_stopped {
                    return Ok(());
                }
                Err(RunError::Restart)
            }
            Ok(())
            | Err(
                RunError::Unstopped(_)
                | RunError::Engine(EngineError::Pipeline(PipelineError::Superseded(_))),
            ) if restarts => Err(RunError::Restart),
            Err(RunError::Engine(EngineError::Pipeline(PipelineError::Superseded(_)))) => Ok(()),
            stopped => stopped,
        }
    }

    /// Stops all parts, in the order that [`stopping`] describes.
    pub async fn stop(self) -> Result<(), RunError> {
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
        self.control.inspect(|it| it.abort());
        self.restore.abort();
        bus_workers.stop(&mut shutdown).await;
        let stop = move || engine.stop();
        let engine = shutdown.ask("pipeline", stopping::ACTOR, stop).await;
        shutdown
            .ask("bus", stopping::ACTOR, move || drop(bus))
            .await;
        match engine {
            // `failed` has already logged this.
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

/// Feeds the service manager's watchdog after the pipeline, which normally does so, has ended.
async fn stay_alive() {
    let mut watchdog = Watchdog::default();
    loop {
        watchdog.turn();
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}
