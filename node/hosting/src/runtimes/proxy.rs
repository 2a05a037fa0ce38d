//! Pass requests to the pages of a container, each on a connection of its own.

mod headers;
#[cfg(test)]
mod tests;
mod tunnel;

use std::{io, net::SocketAddr, sync::Arc};

use axum::{
    body::Body,
    extract::Request,
    http::{Method, StatusCode, header, uri::PathAndQuery},
    response::Response,
};
use http_body_util::BodyExt;
use hyper::client::conn::http1::{Builder, Connection, SendRequest};
use hyper_util::rt::TokioIo;
use tokio::{
    net::TcpStream,
    sync::{Notify, Semaphore, oneshot},
    time::timeout,
};

use crate::runtimes::{
    RuntimeError, Sandbox,
    addon::Addon,
    limits::{CHECK_TIMEOUT, CONNECTIONS_MAX, HEAD_BYTES_MAX, HEAD_TIMEOUT, IDLE_MAX, TUNNEL_LIFE},
};

/// Who asks for what.
pub(crate) struct Visit<'a> {
    pub(crate) prefix: &'a str,
    pub(crate) rest: &'a str,
    pub(crate) member: &'a str,
}

pub(crate) struct Proxy {
    connections: Arc<Semaphore>,
}

impl Proxy {
    pub(crate) fn new() -> Self {
        Self {
            connections: Arc::new(Semaphore::new(CONNECTIONS_MAX)),
        }
    }

    pub(crate) async fn forward(
        &self,
        addon: Arc<Addon>,
        visit: &Visit<'_>,
        request: Request,
    ) -> Result<Response, RuntimeError> {
        let name = addon.spec.name.clone();
        if !matches!(addon.spec.sandbox, Sandbox::Container { port: 1.., .. }) {
            return Err(RuntimeError::Wrong(format!(
                "The add-on {name} has no pages."
            )));
        }
        if let Some(answer) = headers::preflight(&request) {
            return Ok(answer);
        }
        let pages = addon.pages().ok_or_else(|| addon.not_running())?;
        let request = inward(request, visit, pages)?;
        let seats = [&addon.connections, &self.connections];
        let [Ok(own), Ok(shared)] = seats.map(|it| it.clone().try_acquire_owned()) else {
            let words = format!("The add-on {name} has too many connections: try later.");
            return Err(RuntimeError::Busy(words));
        };
        let failed =
            |why: &str| RuntimeError::Upstream(format!("The add-on {name} {why}: see its log."));
        let answer = timeout(HEAD_TIMEOUT, exchange(addon, pages, request, (own, shared))).await;
        let answer = answer.map_err(|_| failed("does not answer in time"))?;
        let mut answer = answer.map_err(|error| failed(&format!("gives no answer ({error})")))?;
        let upgraded = answer.status() == StatusCode::SWITCHING_PROTOCOLS;
        *answer.headers_mut() = headers::outward(answer.headers(), visit.prefix, pages, upgraded);
        Ok(answer)
    }
}

fn inward(request: Request, visit: &Visit<'_>, pages: SocketAddr) -> Result<Request, RuntimeError> {
    let wrong = |words: &str| RuntimeError::Wrong(words.to_owned());
    if [Method::CONNECT, Method::TRACE].contains(request.method()) {
        return Err(wrong("CONNECT and TRACE are not passed to add-ons."));
    }
    let rest = visit.rest.parse::<PathAndQuery>().ok();
    let rest = rest.filter(|_| visit.rest.starts_with('/'));
    let rest = rest.ok_or_else(|| wrong("The path must begin with a slash and be encoded."))?;
    let headers = headers::inward(&request, visit, pages);
    let headers = headers.ok_or_else(|| wrong("Prefix and member must fit into a header."))?;
    let (mut head, body) = request.into_parts();
    (head.uri, head.headers) = (rest.into(), headers);
    head.version = axum::http::Version::HTTP_11;
    Ok(Request::from_parts(head, body))
}

/// The answer as the add-on gave it. `seats` are held for as long as the connection lives.
async fn exchange(
    addon: Arc<Addon>,
    pages: SocketAddr,
    mut request: Request,
    seats: impl Send + 'static,
) -> io::Result<Response> {
    let wishes = request.headers().contains_key(header::UPGRADE);
    let client = wishes.then(|| hyper::upgrade::on(&mut request));
    request.extensions_mut().clear();
    let (mut sender, connection) = connect(pages).await?;
    let (pulse, (upgrade, upgraded)) = (Arc::new(Notify::new()), oneshot::channel());
    let beat = pulse.clone();
    tokio::spawn(async move {
        let serving = async {
            // The answer, or its body, says how it failed.
            let _ = connection.with_upgrades().await;
            if let Ok((client, server)) = upgraded.await {
                tunnel::join(client, server, &pulse).await;
            }
        };
        tokio::select! {
            () = tunnel::bounded(serving, &pulse, IDLE_MAX, TUNNEL_LIFE) => {}
            _ = addon.dismissed() => {}
        }
        drop(seats);
    });
    let mut answer = (sender.send_request(request).await).map_err(io::Error::other)?;
    if answer.status() == StatusCode::SWITCHING_PROTOCOLS {
        let client = client.ok_or_else(|| io::Error::other("it switches protocols unasked"))?;
        let _ = upgrade.send((client, hyper::upgrade::on(&mut answer)));
    }
    let (head, body) = answer.into_parts();
    let mut answer = Response::new(Body::new(body.map_frame(move |frame| {
        beat.notify_one();
        frame
    })));
    (*answer.status_mut(), *answer.headers_mut()) = (head.status, head.headers);
    Ok(answer)
}

type Ends = (SendRequest<Body>, Connection<TokioIo<TcpStream>, Body>);

async fn connect(pages: SocketAddr) -> io::Result<Ends> {
    let stream = TcpStream::connect(pages).await?;
    stream.set_nodelay(true)?;
    let mut builder = Builder::new();
    // Small servers read names of headers in this spelling only.
    builder
        .max_buf_size(HEAD_BYTES_MAX)
        .title_case_headers(true);
    (builder.handshake(TokioIo::new(stream)).await).map_err(io::Error::other)
}

/// What a health check gives, if anything.
pub(crate) async fn check(pages: SocketAddr, path: &str) -> Option<StatusCode> {
    let asking = async {
        let request = Request::get(path).header(header::HOST, pages.to_string());
        let request = request.body(Body::empty()).ok()?;
        let (mut sender, connection) = connect(pages).await.ok()?;
        let status = async move { Some(sender.send_request(request).await.ok()?.status()) };
        tokio::join!(status, connection).0
    };
    timeout(CHECK_TIMEOUT, asking).await.ok()?
}
