//! Starts and stops hosting: files, add-ons, off-chain scripts and telemetry.

use std::{io, path::PathBuf, sync::Arc};

use dctrl_api::{Gateway, Service};
use dctrl_auth::Identity;
use dctrl_engine::{disk_space::Space, rpc::ReadPiece};
use dctrl_hosting::{
    Hosting, PIECE_BYTES, Parts, blobs::Shelf, database, jobs::replication, metrics,
    runtimes::Runtimes,
};
use dctrl_http::{Endpoint, HttpError};
use dctrl_telemetry::{Journal, Retention, Sink, SinkError};
use thiserror::Error;
use tokio::sync::watch;

use crate::{config::Config, pages::Open};

/// Why they did not start.
#[derive(Debug, Error)]
pub enum HostingError {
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
    pub(crate) hosting: Arc<Hosting>,
    sink: Option<Sink>,
}

pub(crate) fn check(config: &Config) -> Result<(), HostingError> {
    metrics_endpoint(config)?;
    Ok(config
        .database
        .url
        .as_ref()
        .map_or(Ok(()), |_| config.database.check())?)
}

fn metrics_endpoint(config: &Config) -> Result<Option<Endpoint>, HttpError> {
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
        tls => Ok(Some(Endpoint { listen, tls })),
    }
}

/// Keeps the log from now on, and opens the files.
pub(crate) fn open(config: &Config) -> Result<Shelf, HostingError> {
    let retention = Retention {
        days: config.telemetry.keep_days,
        mib: config.telemetry.keep_mib,
    };
    if let Err(error) = Journal::global().keep_in(&config.log.dir.join("lines"), retention) {
        tracing::warn!(%error, "the log is not kept for `dctrl logs`");
    }
    let folder = config.files_folder();
    Shelf::open(&folder).map_err(|error| HostingError::Shelf(folder, error))
}

/// Serves pieces of files to the other nodes.
pub(crate) fn pieces(shelf: Shelf) -> ReadPiece {
    Arc::new(move |digest, offset| shelf.piece(digest, offset, PIECE_BYTES).ok())
}

/// The gateway reports the database's troubles from now on.
pub(crate) fn start(
    config: &Config,
    gateway: &mut Gateway,
    identity: &Arc<Identity>,
    shelf: Shelf,
    space: Space,
) -> Result<Working, HostingError> {
    let sink = database::start(&config.database, &config.log.dir, gateway)?;
    let owner = hex::encode(&identity.public_key()[..8]);
    let hosting = Hosting::new(Parts {
        service: Service::new(gateway.clone(), true, watch::channel(false).1),
        key: identity.public_key(),
        shelf,
        shelf_bytes_max: config.files.mib_max << 20,
        is_full: Arc::new(move || space.trouble().is_some()),
        fetch: replication::fetcher(gateway, Arc::clone(identity), config.net.dial.clone()),
        runtimes: Runtimes::start(
            config.addons.runtimes.clone(),
            config.log.dir.join("addons"),
            owner,
        ),
    });
    Ok(Working { hosting, sink })
}

impl Working {
    /// The listener for Prometheus, if the settings have one.
    pub(crate) async fn metrics(&self, config: &Config) -> Result<Option<Open>, HostingError> {
        let Some(endpoint) = metrics_endpoint(config)? else {
            return Ok(None);
        };
        let router = metrics::router(Arc::clone(&self.hosting), self.sink.clone());
        let (stop, mut stopped) = watch::channel(false);
        // A dropped sender asks for the same.
        let shutdown = async move { drop(stopped.wait_for(|stopped| *stopped).await) };
        let http = dctrl_http::serve(endpoint, router, shutdown).await?;
        Ok(Some(Open {
            name: "metrics",
            http,
            stop,
        }))
    }

    /// Containers go on without the node.
    pub(crate) async fn stop(self) {
        let sink = async {
            if let Some(sink) = self.sink {
                sink.stop().await;
            }
        };
        let both = async { tokio::join!(self.hosting.parts.runtimes.stop(), sink) };
        let _ = tokio::time::timeout(dctrl_engine::stopping::IN_FLIGHT, both).await;
    }
}
