//! Starts and stops hosting: files, add-ons, off-chain scripts and telemetry.

use std::sync::Arc;

use dctrl_api::{Access, Gateway, Service};
use dctrl_auth::Identity;
use dctrl_engine::{disk_space::Space, rpc::ReadPiece};
use dctrl_hosting::{
    Hosting, PIECE_BYTES, Parts, blobs::Shelf, database, jobs::replication, metrics,
    runtimes::Runtimes,
};
use dctrl_settings::Config;
use dctrl_telemetry::{Journal, Retention, Sink};
use tokio::sync::watch;

use crate::{listeners::Listener, run::RunError};

/// The running hosting service and the export to the database.
pub(crate) struct StartedHosting {
    pub(crate) hosting: Arc<Hosting>,
    sink: Option<Sink>,
}

/// Starts saving the log, and opens the storage for files.
pub(crate) fn open(config: &Config) -> Result<Shelf, RunError> {
    let retention = Retention {
        days: config.telemetry.keep_days,
        mib: config.telemetry.keep_mib,
    };
    if let Err(error) = Journal::global().keep_in(&config.log.dir.join("lines"), retention) {
        tracing::warn!(%error, "the log is not kept for `dctrl logs`");
    }
    let folder = config.files_folder();
    Shelf::open(&folder).map_err(|error| RunError::Files(folder, error))
}

/// Serves pieces of files to the other nodes.
pub(crate) fn pieces(shelf: Shelf) -> ReadPiece {
    Arc::new(move |digest, offset, length| {
        let length = Some(length as usize).filter(|it| (1..PIECE_BYTES).contains(it));
        shelf
            .piece(digest, offset, length.unwrap_or(PIECE_BYTES))
            .ok()
    })
}

/// Starts hosting, and adds the database's alerts to the gateway's status.
pub(crate) fn start(
    config: &Config,
    gateway: &mut Gateway,
    identity: &Arc<Identity>,
    shelf: Shelf,
    space: Space,
) -> Result<StartedHosting, RunError> {
    let sink = database::start(&config.database, &config.log.dir, gateway)?;
    let owner = hex::encode(
        &dctrl_recovery::keys::first(&config.key).unwrap_or_else(|| identity.public_key())[..8],
    );
    let hosting = Hosting::new(Parts {
        service: Service::new(gateway.clone(), Access::Public, watch::channel(false).1),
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
    Ok(StartedHosting { hosting, sink })
}

impl StartedHosting {
    /// The listener for Prometheus, if the settings have one.
    pub(crate) async fn metrics(&self, config: &Config) -> Result<Option<Listener>, RunError> {
        let Some(endpoint) = config.metrics_endpoint()? else {
            return Ok(None);
        };
        let router = metrics::router(Arc::clone(&self.hosting), self.sink.clone());
        let (stop, mut stopped) = watch::channel(false);
        // Dropping the sender also stops the listener.
        let shutdown = async move { drop(stopped.wait_for(|stopped| *stopped).await) };
        let http = dctrl_http::serve(endpoint, router, shutdown)
            .await
            .map_err(RunError::listener("telemetry"))?;
        Ok(Some(Listener {
            name: "metrics",
            http,
            stop,
        }))
    }

    /// Stops hosting. Containers keep running without the node.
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
