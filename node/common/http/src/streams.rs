//! Serves protocols other than HTTP, within the same limits.

use std::{
    future::Future,
    sync::Arc,
    sync::atomic::{AtomicU64, Ordering},
};

use tokio::{
    io::{AsyncRead, AsyncWrite},
    task::JoinSet,
    time::timeout,
};
use tokio_rustls::TlsAcceptor;

use crate::{Admitted, Client, Endpoint, Http, HttpError, Rates, handshake, limits};

/// A connection, with TLS or without.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}
impl<S: AsyncRead + AsyncWrite + Unpin + Send> Stream for S {}

/// Hands each connection to `talk` until `shutdown` ends; then `talk` has to end, too.
///
/// # Errors
/// [`HttpError`], for everything that can be wrong before the first connection.
pub fn serve_streams<F: Future<Output = ()> + Send + 'static>(
    endpoint: &Endpoint,
    talk: impl Fn(Box<dyn Stream>, Client) -> F + Send + Sync + 'static,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<Http, HttpError> {
    let (entrance, address, tls) = endpoint.open(&[])?;
    let (talk, rates, failed) = (
        Arc::new(talk),
        Rates::default(),
        Arc::new(AtomicU64::new(0)),
    );
    let task = tokio::spawn(async move {
        let mut open = JoinSet::new();
        tokio::pin!(shutdown);
        loop {
            let stream = tokio::select! {
                stream = entrance.next() => stream,
                Some(_) = open.join_next() => continue,
                () = &mut shutdown => break,
            };
            let client = Client::of(stream.peer.ip(), &axum::http::HeaderMap::new());
            // Each handshake costs a signature.
            if rates.allow(client) {
                let (talk, tls, failed) = (Arc::clone(&talk), tls.clone(), Arc::clone(&failed));
                open.spawn(async move {
                    if let Some(stream) = secured(stream, tls, &failed).await {
                        talk(stream, client).await;
                    }
                });
            }
        }
        drop(entrance);
        let ended = async { while open.join_next().await.is_some() {} };
        let _ = timeout(limits::SHUTDOWN_GRACE, ended).await;
    });
    Ok(Http { address, task })
}

async fn secured(
    stream: Admitted,
    tls: Option<TlsAcceptor>,
    failed: &AtomicU64,
) -> Option<Box<dyn Stream>> {
    let Some(tls) = tls else {
        return Some(Box::new(stream));
    };
    let peer = stream.peer;
    match handshake::accept(&tls, stream, limits::TIMEOUTS.head).await {
        Ok(stream) => Some(stream),
        Err(error) => {
            // Ever more rarely, so that strangers cannot fill the log.
            let so_far = failed.fetch_add(1, Ordering::Relaxed) + 1;
            if so_far.is_power_of_two() {
                tracing::warn!(%peer, %error, so_far, "a client does not agree on TLS, and is hung up on");
            }
            None
        }
    }
}
