//! What runs beside the ledger for members and sites: programs, add-ons, files and telemetry.
//!
//! No sale waits for any of it, and what it owes stands in the state, so a restart is one more look.

mod addons;
mod beside;
mod files;
mod metrics;
mod sink;
pub(crate) mod trace;

use std::{io, path::PathBuf, sync::Arc};

use dctrl_api::{Gateway, Service};
use dctrl_auth::Identity;
use dctrl_hosting::blobs::Shelf;
use dctrl_hosting::runtimes::Runtimes;
use dctrl_hosting::{Parts, Premises};
use dctrl_http::{HttpError, Place};
use dctrl_telemetry::{Journal, Retention, Sink, SinkError};
use thiserror::Error;
use tokio::{sync::watch, task::JoinSet};

use crate::{clerk::Clerk, config::Config, pages::Open, space::Space};

/// Why they did not start.
#[derive(Debug, Error)]
pub enum PremisesError {
    /// The folder of the files.
    #[error("files.dir: {0} cannot be used: {1}")]
    Shelf(PathBuf, io::Error),
    /// The settings of the database.
    #[error("database: {0}")]
    Database(#[from] SinkError),
    /// The listener for metrics.
    #[error("telemetry: {0}")]
    Metrics(#[from] HttpError),
}

/// All of it at work.
pub(crate) struct Working {
    pub(crate) premises: Arc<Premises>,
    sink: Option<Sink>,
    tasks: JoinSet<()>,
}

pub(crate) fn check(config: &Config) -> Result<(), PremisesError> {
    metrics_place(config)?;
    Ok(config
        .database
        .url
        .as_ref()
        .map_or(Ok(()), |_| config.database.check())?)
}

fn metrics_place(config: &Config) -> Result<Option<Place>, HttpError> {
    let Some(listen) = config.telemetry.listen else {
        return Ok(None);
    };
    let api = config
        .api
        .tls_certificate
        .clone()
        .zip(config.api.tls_key.clone());
    match api.filter(|_| !listen.ip().is_loopback()) {
        None if !listen.ip().is_loopback() => Err(HttpError::PlainOutside(listen)),
        tls => Ok(Some(Place { listen, tls })),
    }
}

/// Keeps the log from now on, and opens the files.
pub(crate) fn open(config: &Config) -> Result<Shelf, PremisesError> {
    let retention = Retention {
        days: config.telemetry.keep_days,
        mib: config.telemetry.keep_mib,
    };
    if let Err(error) = Journal::global().keep_in(&config.log.dir.join("lines"), retention) {
        tracing::warn!(%error, "the log is not kept for `dctrl logs`");
    }
    let folder = config
        .files
        .dir
        .clone()
        .unwrap_or_else(|| config.log.dir.join("files"));
    Shelf::open(&folder).map_err(|error| PremisesError::Shelf(folder, error))
}

/// The gateway tells of the database's troubles from now on.
pub(crate) fn start(
    config: &Config,
    gateway: &mut Gateway,
    identity: &Arc<Identity>,
    shelf: Shelf,
    space: Space,
) -> Result<Working, PremisesError> {
    let sink = sink::start(config, gateway)?;
    let owner = hex::encode(&identity.public_key()[..8]);
    let premises = Premises::new(Parts {
        service: Service::new(gateway.clone(), true, watch::channel(false).1),
        key: identity.public_key(),
        shelf,
        shelf_bytes_max: config.files.mib_max << 20,
        is_full: Arc::new(move || space.trouble().is_some()),
        fetch: files::fetcher(gateway, Arc::clone(identity), config.net.dial.clone()),
        runtimes: Runtimes::start(
            config.addons.runtimes.clone(),
            config.log.dir.join("addons"),
            owner,
        ),
    });
    let clerk = Arc::new(Clerk::new(gateway.clone(), Arc::clone(identity)));
    let mut tasks = JoinSet::new();
    tasks.spawn(files::keep(Arc::clone(&clerk), Arc::clone(&premises)));
    tasks.spawn(addons::tend(
        Arc::clone(&clerk),
        Arc::clone(&premises),
        config.addons.sites.clone(),
    ));
    if config.webhooks.send {
        tasks.spawn(beside::run(clerk, config.webhooks.clone()));
    }
    Ok(Working {
        premises,
        sink,
        tasks,
    })
}

impl Working {
    /// The listener for Prometheus, where the settings have one.
    pub(crate) async fn metrics(&self, config: &Config) -> Result<Option<Open>, PremisesError> {
        Ok(match metrics_place(config)? {
            Some(place) => {
                Some(metrics::open(place, Arc::clone(&self.premises), self.sink.clone()).await?)
            }
            None => None,
        })
    }

    /// Containers go on without the node.
    pub(crate) async fn stop(mut self) {
        self.tasks.shutdown().await;
        let sink = async {
            if let Some(sink) = self.sink {
                sink.stop().await;
            }
        };
        let both = async { tokio::join!(self.premises.parts.runtimes.stop(), sink) };
        let _ = tokio::time::timeout(crate::stopping::IN_FLIGHT, both).await;
    }
}
