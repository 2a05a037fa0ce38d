//! Binds the listener, then serves until the node stops it.

use std::{future::Future, io, net::SocketAddr, path::PathBuf};

use dctrl_http::Entrance;
use dctrl_proto::{DESCRIPTORS, v1::dctrl_server::DctrlServer};
use futures_util::future::BoxFuture;
use thiserror::Error;
use tokio::{sync::watch, task::JoinHandle};
use tonic::service::Routes;
use tonic::transport::{Identity, Server, ServerTlsConfig, server::Router};

use crate::Access;
use crate::{Gateway, limits, service::Service, watched::Watched};

/// Where and how the API listens.
#[derive(Clone, Debug)]
pub struct ApiConfig {
    /// Address to listen on; port 0 takes any free one.
    pub listen: SocketAddr,
    /// Needed if `listen` is not a loopback address.
    pub tls: Option<TlsFiles>,
    /// What a caller without a token may read.
    pub access: Access,
}

/// PEM files of a server certificate.
#[derive(Clone, Debug)]
pub struct TlsFiles {
    /// The certificate chain.
    pub certificate: PathBuf,
    /// Its private key.
    pub key: PathBuf,
}

/// Why the API could not be opened, or ended early.
#[derive(Debug, Error)]
pub enum ServeError {
    /// Requests and answers would cross the network in clear.
    #[error("{0} is not a loopback address, so the API needs TLS: set a certificate and a key")]
    PlainOutside(SocketAddr),
    /// The address is in use, or does not belong to this host.
    #[error("cannot listen on {listen}")]
    Bind {
        /// The address asked for.
        listen: SocketAddr,
        /// The operating system's error.
        source: io::Error,
    },
    /// A TLS file cannot be read.
    #[error("cannot read {path}")]
    TlsFile {
        /// The file at fault.
        path: PathBuf,
        /// The operating system's error.
        source: io::Error,
    },
    /// The TLS files are not a valid certificate and key.
    #[error("the TLS certificate or key is not valid")]
    Tls(#[source] tonic::transport::Error),
    /// The reflection service could not be made from the descriptors.
    #[error("the service descriptors are not valid")]
    Reflection(#[source] tonic_reflection::server::Error),
    /// The server stopped by itself.
    #[error("the API server failed")]
    Transport(#[source] tonic::transport::Error),
    /// The server's task panicked or was aborted.
    #[error("the API server's task ended early")]
    Task(#[source] tokio::task::JoinError),
}

/// A running API.
#[derive(Debug)]
pub struct Api {
    address: SocketAddr,
    task: JoinHandle<Result<(), ServeError>>,
}

impl Api {
    /// The address it really listens on.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Waits for the server to stop, which it does after its shutdown future completes.
    ///
    /// # Errors
    /// If the server stopped for any other reason.
    pub async fn join(self) -> Result<(), ServeError> {
        self.task.await.map_err(ServeError::Task)?
    }
}

/// Binds the address and serves `gateway` on a task until `shutdown` ends.
/// When this returns, clients can connect.
///
/// # Errors
/// [`ServeError`], for everything that can be wrong before the first request.
pub async fn serve(
    config: ApiConfig,
    gateway: Gateway,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<Api, ServeError> {
    serve_with(Routes::default(), &[], config, gateway, Box::pin(shutdown)).await
}

/// As [`serve`], together with other services, which reflection lists under `names`.
///
/// # Errors
/// As [`serve`].
pub fn serve_with(
    others: Routes,
    names: &'static [&'static str],
    config: ApiConfig,
    gateway: Gateway,
    shutdown: BoxFuture<'static, ()>,
) -> BoxFuture<'static, Result<Api, ServeError>> {
    // Without the box, every crate that awaits this would compile the whole server again.
    Box::pin(start(others, names, config, gateway, shutdown))
}

async fn start(
    others: Routes,
    names: &'static [&'static str],
    config: ApiConfig,
    gateway: Gateway,
    shutdown: BoxFuture<'static, ()>,
) -> Result<Api, ServeError> {
    if config.tls.is_none() && !config.listen.ip().is_loopback() {
        return Err(ServeError::PlainOutside(config.listen));
    }
    let mut server = bounded_server();
    if let Some(files) = &config.tls {
        server = server.tls_config(tls(files)?).map_err(ServeError::Tls)?;
    }
    let own = [
        "dctrl.v1.Dctrl",
        "grpc.health.v1.Health",
        "grpc.reflection.v1.ServerReflection",
    ];
    let builder = tonic_reflection::server::Builder::configure();
    let reflection = own
        .iter()
        .chain(names)
        .fold(builder, |builder, name| builder.with_service_name(*name))
        .register_encoded_file_descriptor_set(DESCRIPTORS)
        .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        .build_v1()
        .map_err(ServeError::Reflection)?;

    let bind = |source| ServeError::Bind {
        listen: config.listen,
        source,
    };
    let listener = Entrance::bind(config.listen, limits::CHANNELS_EACH_MAX).map_err(bind)?;
    let address = listener.address().map_err(bind)?;

    let (health_reporter, health) = tonic_health::server::health_reporter();
    let (stop, stopped) = watch::channel(false);
    let live = std::sync::Arc::clone(&gateway.live);
    let service = DctrlServer::new(Service::new(gateway, config.access, stopped))
        .max_decoding_message_size(limits::MESSAGE_BYTES_MAX);
    health_reporter.set_serving::<DctrlServer<Service>>().await;

    let router = server
        .add_routes(others)
        .add_service(health)
        .add_service(reflection)
        .add_service(service);
    let reporter = health_reporter.clone();
    let shutdown = async move {
        tokio::select! {
            () = shutdown => {}
            () = report_halts(move || live().halt.is_some(), reporter) => {}
        }
    };
    let task = tokio::spawn(run(router, listener, stop, shutdown, health_reporter));
    tracing::info!(%address, tls = config.tls.is_some(), "api listens");
    Ok(Api { address, task })
}

/// A node that can order nothing is not serving. It never returns.
async fn report_halts(is_halted: impl Fn() -> bool, health: tonic_health::server::HealthReporter) {
    use tonic_health::ServingStatus::{NotServing, Serving};
    let mut was_halted = false;
    loop {
        tokio::time::sleep(std::time::Duration::from_secs(1)).await;
        if is_halted() != was_halted {
            was_halted = !was_halted;
            let status = if was_halted { NotServing } else { Serving };
            for name in [
                "",
                <DctrlServer<Service> as tonic::server::NamedService>::NAME,
            ] {
                health.set_service_status(name, status).await;
            }
        }
    }
}

async fn run(
    router: Router,
    listener: Entrance,
    stop: watch::Sender<bool>,
    shutdown: impl Future<Output = ()> + Send + 'static,
    health: tonic_health::server::HealthReporter,
) -> Result<(), ServeError> {
    let mut over = stop.subscribe();
    let signal = async move {
        shutdown.await;
        health.set_not_serving::<DctrlServer<Service>>().await;
        // Waiting calls and streams end now, else the server would wait for them.
        let _ = stop.send(true);
    };
    let incoming = futures_util::stream::unfold(listener, async |listener| {
        Some((
            io::Result::Ok(Watched::new(listener.next().await)),
            listener,
        ))
    });
    let serving = router.serve_with_incoming_shutdown(incoming, signal);
    let late = async {
        // An error means that the sender is gone, which is the end as well.
        let _ = over.wait_for(|stopped| *stopped).await;
        tokio::time::sleep(limits::SHUTDOWN_GRACE).await;
    };
    tokio::select! {
        ended = serving => ended.map_err(ServeError::Transport),
        () = late => {
            tracing::warn!("clients kept their connections open; they are dropped");
            Ok(())
        }
    }
}

fn bounded_server() -> Server {
    Server::builder()
        .max_concurrent_streams(limits::STREAMS_PER_CONNECTION_MAX)
        .http2_max_header_list_size(limits::HEADER_LIST_BYTES_MAX)
        .http2_max_pending_accept_reset_streams(Some(limits::PENDING_RESETS_MAX))
        .http2_keepalive_interval(Some(limits::KEEPALIVE_INTERVAL))
        .http2_keepalive_timeout(Some(limits::KEEPALIVE_TIMEOUT))
}

fn tls(files: &TlsFiles) -> Result<ServerTlsConfig, ServeError> {
    let read = |path: &PathBuf| {
        std::fs::read(path).map_err(|source| ServeError::TlsFile {
            path: path.clone(),
            source,
        })
    };
    let identity = Identity::from_pem(read(&files.certificate)?, read(&files.key)?);
    Ok(ServerTlsConfig::new().identity(identity))
}
