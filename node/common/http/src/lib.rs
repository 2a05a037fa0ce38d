//! Serves public HTTP within limits, and configures outgoing requests.
//!
//! The caller supplies the routes and gets a server that no single client can block. Each part of a
//! request has a timeout ([`limits`]), all addresses get the same allowance ([`rate`],
//! [`capacity`]), and [`tls`] is required except on loopback. Refusals follow RFC 9457
//! ([`problem`]), and [`live`] notifies pages of changes. Other protocols get the same protection
//! from [`serve_streams`], [`mutual`] TLS, or a bare [`Entrance`].
//!
//! Requests to other servers are configured by [`outgoing`]; [`pinned`] trusts a server's own
//! certificate.
//!
//! This crate defines no routes of its own.

mod capacity;
mod certificates;
mod client;
mod entrance;
mod handling;
mod handshake;
mod limits;
pub mod live;
pub mod mutual;
pub mod outgoing;
pub mod pinned;
pub mod problem;
mod rate;
mod streams;
mod tls;

use std::{
    convert::Infallible, future::Future, io, net::SocketAddr, path::PathBuf, pin::Pin, sync::Arc,
};

use axum::{Router, body::Body, extract::Request, http::StatusCode, response::Response};
use dctrl_proto::v1::RefusalCode;
use hyper::{body::Incoming, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use thiserror::Error;
use tokio::{sync::watch, task::JoinHandle, time::timeout};
use tokio_rustls::{TlsAcceptor, rustls};
use tower_service::Service as _;

pub use capacity::{Capacity, Ticket};
pub use certificates::Certificates;
pub use client::{Client, is_from_here, is_same_origin};
pub use entrance::{Admitted, Entrance};
use limits::Timeouts;
pub use limits::UPLOAD_RATE_MIN;
pub use rate::Rates;
pub use streams::{Stream, serve_streams};

/// A server's listening address and TLS certificate.
#[derive(Clone, Debug)]
pub struct Endpoint {
    /// Port 0 takes any free one.
    pub listen: SocketAddr,
    /// PEM files of the certificate chain and its key; needed if `listen` is not a
    /// loopback address.
    pub tls: Option<(PathBuf, PathBuf)>,
}

impl Endpoint {
    /// Checks the TLS settings without binding the address.
    ///
    /// # Errors
    /// TLS is missing where it is needed, or its files cannot be used.
    pub fn check(&self) -> Result<(), HttpError> {
        self.acceptor(&[]).map(drop)
    }

    fn acceptor(&self, protocols: &[&[u8]]) -> Result<Option<TlsAcceptor>, HttpError> {
        if self.tls.is_none() && !self.listen.ip().is_loopback() {
            return Err(HttpError::PlainOutside(self.listen));
        }
        self.tls
            .as_ref()
            .map(|files| tls::acceptor(files, protocols))
            .transpose()
    }

    fn open(&self, protocols: &[&[u8]]) -> Result<Opened, HttpError> {
        bind(self.listen, self.acceptor(protocols)?)
    }
}

type Opened = (Entrance, SocketAddr, Option<TlsAcceptor>);

fn bind(listen: SocketAddr, tls: Option<TlsAcceptor>) -> Result<Opened, HttpError> {
    let bind = |source| HttpError::Bind { listen, source };
    let entrance = Entrance::bind(listen, limits::CONNECTIONS_EACH_MAX).map_err(bind)?;
    let address = entrance.address().map_err(bind)?;
    Ok((entrance, address, tls))
}

/// Why a server could not be opened, or ended early.
#[derive(Debug, Error)]
pub enum HttpError {
    /// TLS is missing on a non-loopback address, so an attacker could replace payment addresses.
    #[error("{0} is not a loopback address, so it needs TLS: set a certificate and a key")]
    PlainOutside(SocketAddr),
    /// The address is in use, or does not belong to this host.
    #[error("cannot listen on {listen}")]
    Bind {
        /// The address asked for.
        listen: SocketAddr,
        /// The operating system's error.
        source: io::Error,
    },
    /// A TLS file cannot be read, or holds no certificate or key.
    #[error("{path} cannot be used for TLS: {problem}")]
    TlsFile {
        /// The file at fault.
        path: PathBuf,
        /// What is wrong with it.
        problem: String,
    },
    /// The certificate does not match the key.
    #[error("the TLS certificate or key is not valid")]
    Tls(#[source] rustls::Error),
    /// The server's task panicked or was aborted.
    #[error("the HTTP server's task ended early")]
    Task(#[source] tokio::task::JoinError),
}

/// A running server.
#[derive(Debug)]
pub struct Http {
    address: SocketAddr,
    task: JoinHandle<()>,
}

impl Http {
    /// The address it really listens on.
    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Waits for the server to stop, which it does after its shutdown future completes.
    ///
    /// # Errors
    /// If its task panicked.
    pub async fn join(self) -> Result<(), HttpError> {
        self.task.await.map_err(HttpError::Task)
    }
}

/// Serves these routes until `shutdown` completes. The caller must also end any endless responses
/// at that point.
///
/// # Errors
/// [`HttpError`], for everything that can be wrong before the first request.
pub async fn serve(
    endpoint: Endpoint,
    routes: Router,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<Http, HttpError> {
    serve_with(endpoint, routes, limits::TIMEOUTS, shutdown).await
}

/// Serves these routes over TLS, with a certificate that can be replaced while running.
///
/// # Errors
/// As [`serve`].
pub fn serve_https(
    listen: SocketAddr,
    certificates: Arc<Certificates>,
    routes: Router,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<Http, HttpError> {
    Ok(start(
        bind(listen, Some(certificates.acceptor()?))?,
        routes,
        limits::TIMEOUTS,
        Box::pin(shutdown),
    ))
}

async fn serve_with(
    endpoint: Endpoint,
    routes: Router,
    timeouts: Timeouts,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<Http, HttpError> {
    Ok(start(
        endpoint.open(&[b"http/1.1"])?,
        routes,
        timeouts,
        Box::pin(shutdown),
    ))
}

/// It is not generic, so that the server is compiled here and not once for each caller.
fn start(
    (entrance, address, tls): Opened,
    routes: Router,
    timeouts: Timeouts,
    shutdown: Pin<Box<dyn Future<Output = ()> + Send>>,
) -> Http {
    tracing::info!(%address, tls = tls.is_some(), "pages listen");
    let shared = Arc::new(ServerState {
        routes,
        tls,
        timeouts,
        rates: Rates::default(),
        waiting: Capacity::new(limits::REQUESTS_MAX, limits::REQUESTS_EACH_MAX),
    });
    let task = tokio::spawn(accept(entrance, shared, shutdown));
    Http { address, task }
}

/// What all connections share.
struct ServerState {
    routes: Router,
    tls: Option<TlsAcceptor>,
    timeouts: Timeouts,
    rates: Rates,
    waiting: Capacity,
}

async fn accept(
    entrance: Entrance,
    shared: Arc<ServerState>,
    shutdown: impl Future<Output = ()> + Send + 'static,
) {
    let (closing, open) = watch::channel(());
    tokio::pin!(shutdown);
    loop {
        tokio::select! {
            stream = entrance.next() => drop(tokio::spawn(Arc::clone(&shared).open(stream, open.clone()))),
            () = &mut shutdown => break,
        }
    }
    drop((entrance, open));
    let _ = closing.send(());
    let _ = timeout(limits::SHUTDOWN_GRACE, closing.closed()).await;
}

/// Browsers take their time from this header. The one that hyper would add never goes back, so it
/// stays wrong after a clock that was ahead has been corrected.
fn dated(mut response: Response) -> Response {
    if let Ok(date) = httpdate::fmt_http_date(dctrl_host::clock::now()).try_into() {
        response
            .headers_mut()
            .insert(axum::http::header::DATE, date);
    }
    response
}

/// A guard attached to each request. Shutdown waits a limited time for it to be dropped.
#[derive(Clone)]
pub struct Awaited {
    _watcher: Watcher,
}

/// Signals the shutdown, which then waits until all watchers are dropped.
type Watcher = watch::Receiver<()>;

impl ServerState {
    async fn open(self: Arc<Self>, stream: Admitted, open: Watcher) {
        let peer = stream.peer;
        match self.tls.clone() {
            None => self.talk(Box::new(stream), peer, open).await,
            Some(tls) => match handshake::accept(&tls, stream, self.timeouts.head).await {
                Ok(stream) => self.talk(stream, peer, open).await,
                Err(error) => tracing::debug!(%error, "a client does not agree on TLS in time"),
            },
        }
    }

    async fn talk(self: Arc<Self>, stream: Box<dyn Stream>, peer: SocketAddr, mut open: Watcher) {
        let head = self.timeouts.head;
        let awaited = Awaited {
            _watcher: open.clone(),
        };
        let answer = service_fn(move |mut request: hyper::Request<Incoming>| {
            request.extensions_mut().insert(awaited.clone());
            let shared = Arc::clone(&self);
            async move { Ok::<_, Infallible>(dated(shared.answer(request.map(Body::new), peer).await)) }
        });
        let served = hyper::server::conn::http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(head)
            .serve_connection(TokioIo::new(stream), answer)
            .with_upgrades();
        tokio::pin!(served);
        let ended = tokio::select! {
            ended = served.as_mut() => ended,
            _ = open.changed() => {
                served.as_mut().graceful_shutdown();
                served.await
            }
        };
        if let Err(error) = ended {
            tracing::debug!(%error, "a connection broke off");
        }
    }

    async fn answer(&self, mut request: Request, peer: SocketAddr) -> Response {
        let client = Client::of(peer.ip(), request.headers());
        let ticket = self.waiting.enter(client.0);
        if ticket.is_none() || !self.rates.allow(client) {
            let message = "You ask too much in too short a time; wait a little.";
            let code = RefusalCode::Exhausted;
            return problem::of(StatusCode::TOO_MANY_REQUESTS, code, "http.rate", message);
        }
        request.extensions_mut().insert(client);
        let mut routes = self.routes.clone();
        match handling::answer(request, self.timeouts.answer, |it| routes.call(it)).await {
            Some(Ok(response)) => response,
            Some(Err(never)) => match never {},
            None => {
                let message = "The request took too long.";
                let code = RefusalCode::Unavailable;
                problem::of(StatusCode::GATEWAY_TIMEOUT, code, "http.time", message)
            }
        }
    }
}

#[cfg(test)]
mod tests;
