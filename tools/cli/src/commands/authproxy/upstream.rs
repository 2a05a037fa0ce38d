//! Pass a request on, and its answer back as it comes.

use std::{
    fmt::Display,
    io::{self, Read},
    time::{Duration, Instant},
};

use anyhow::Context as _;
use axum::{
    body::{Body, Bytes},
    http::{HeaderMap, HeaderValue, Request, Uri, request::Parts},
    response::Response,
};
use dctrl_http::outgoing;
use dctrl_proto::v1::{Refusal, RefusalCode};
use serde::de::DeserializeOwned;
use serde_json::Value;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use ureq::tls::{Certificate, RootCerts, TlsConfig};

use crate::{context::Context, failure::Failure};

/// Headers that concern one connection.
const HOP: [&str; 9] = [
    "connection",
    "content-length",
    "expect",
    "host",
    "keep-alive",
    "proxy-authorization",
    "te",
    "transfer-encoding",
    "upgrade",
];
/// How long a connection may take, and a node to say whose a token is.
const QUICK: Duration = Duration::from_secs(3);
/// How long an answer may take to begin.
const SLOW: Duration = Duration::from_secs(130);
/// Nothing of an answer is passed on by a verdict that is older.
const VERDICT_AGE_MAX: Duration = Duration::from_secs(1);

/// A server.
pub(super) struct Upstream {
    agent: ureq::Agent,
    base: String,
}

pub(super) fn path(request: &Parts) -> &str {
    request
        .uri
        .path_and_query()
        .map(|path| path.as_str())
        .filter(|path| path.starts_with('/'))
        .unwrap_or("/")
}

pub(super) fn unreachable(error: impl Display) -> Refusal {
    Refusal::rule(
        RefusalCode::Unavailable,
        "proxy.upstream",
        format!("The proxy gets no answer: {error}."),
    )
}

pub(super) fn set(headers: &mut HeaderMap, name: &'static str, value: &str) -> Result<(), Refusal> {
    headers.insert(name, HeaderValue::from_str(value).map_err(unreachable)?);
    Ok(())
}

pub(super) fn text<'h>(headers: &'h HeaderMap, name: &str) -> &'h str {
    headers
        .get(name)
        .and_then(|value| value.to_str().ok())
        .unwrap_or_default()
}

/// The JSON of a node's answer, or its refusal.
fn read<T: DeserializeOwned>(
    answer: Result<ureq::http::Response<ureq::Body>, ureq::Error>,
) -> Result<T, Refusal> {
    let mut answer = answer.map_err(unreachable)?;
    let status = answer.status().as_u16();
    if status == 200 {
        return answer.body_mut().read_json().map_err(unreachable);
    }
    let problem: Value = answer.body_mut().read_json().unwrap_or_default();
    let text = |name| problem[name].as_str().unwrap_or_default();
    let code = RefusalCode::from_str_name(text("code"))
        .ok_or_else(|| unreachable(format!("a node says {status}")))?;
    Err(Refusal {
        field: text("field").to_owned(),
        ..Refusal::rule(code, text("rule"), text("detail"))
    })
}

impl Upstream {
    pub(super) fn new(context: &Context, url: &str) -> Result<Self, Failure> {
        let base = url.trim().trim_end_matches('/').to_owned();
        let fits =
            |uri: Uri| matches!(uri.scheme_str(), Some("http" | "https")) && uri.path() == "/";
        if !base.parse().is_ok_and(fits) {
            let message =
                format!("{url:?} is no URL without a path, such as http://127.0.0.1:8080");
            return Err(Failure::usage("proxy.url", message));
        }
        let mut tls = TlsConfig::builder();
        if let Some(file) = &context.config.tls_authority {
            let pem =
                std::fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
            let own = Certificate::from_pem(&pem).context("tls_authority")?;
            tls = tls.root_certs(RootCerts::new_with_certs(&[own]));
        }
        let config = outgoing::streaming_config()
            .tls_config(tls.build())
            .timeout_connect(Some(QUICK))
            .timeout_send_body(Some(SLOW))
            .timeout_recv_response(Some(SLOW))
            .allow_non_standard_methods(true);
        Ok(Self {
            agent: config.build().into(),
            base,
        })
    }

    /// Asks a node's REST with a token.
    pub(super) fn get<T: DeserializeOwned>(&self, path: &str, token: &str) -> Result<T, Refusal> {
        let request = self
            .agent
            .get(format!("{}{path}", self.base))
            .header("authorization", token);
        let answer = read(request.config().timeout_global(Some(QUICK)).build().call());
        // Another node may do better, unless the token itself is wrong.
        answer.map_err(|refusal| match refusal.code() {
            RefusalCode::Unauth | RefusalCode::Unavailable => refusal,
            _ => unreachable(refusal),
        })
    }

    /// What the node calls itself, and its host.
    pub(super) fn node(&self) -> Result<(String, String), Refusal> {
        let request = self.agent.get(format!("{}/api/v1/status", self.base));
        let status: serde_json::Value =
            read(request.config().timeout_global(Some(QUICK)).build().call())?;
        let name = status["node"].as_str().unwrap_or_default();
        Ok((
            name.to_owned(),
            dctrl_proto::node_channel::host_of(&self.base),
        ))
    }

    /// Sends JSON to a node's REST.
    pub(super) fn post<T: DeserializeOwned>(
        &self,
        path: &str,
        headers: &[(&str, String)],
        json: &str,
    ) -> Result<T, Refusal> {
        let mut request = self
            .agent
            .post(format!("{}{path}", self.base))
            .content_type("application/json");
        for (name, value) in headers {
            request = request.header(*name, value);
        }
        read(request.send(json))
    }

    /// Passes a request on. A long answer is cut off once its receiver is not `allowed` any more.
    pub(super) fn pass(
        &self,
        mut head: Parts,
        body: &[u8],
        allowed: impl Fn() -> bool + Send + 'static,
    ) -> Result<Response, Refusal> {
        let checked_at = Instant::now();
        head.uri = format!("{}{}", self.base, path(&head))
            .parse()
            .map_err(unreachable)?;
        head.version = axum::http::Version::HTTP_11;
        for name in HOP {
            head.headers.remove(name);
        }
        let answer = if body.is_empty() && !["POST", "PUT", "PATCH"].contains(&head.method.as_str())
        {
            self.agent.run(Request::from_parts(head, ()))
        } else {
            self.agent.run(Request::from_parts(head, body))
        };
        let (head, body) = answer.map_err(unreachable)?.into_parts();
        let (pieces, coming) = mpsc::channel(4);
        // Not of the runtime, whose end would wait for a stream that says nothing.
        let copy = move || {
            if let Err(error) = copy(body.into_reader(), &pieces, checked_at, allowed) {
                let _ = pieces.blocking_send(Err(error));
            }
        };
        std::thread::Builder::new()
            .spawn(copy)
            .map_err(unreachable)?;
        let mut response = Response::new(Body::from_stream(ReceiverStream::new(coming)));
        (*response.status_mut(), *response.headers_mut()) = (head.status, head.headers);
        for name in HOP.iter().filter(|name| **name != "content-length") {
            response.headers_mut().remove(*name);
        }
        Ok(response)
    }
}

fn copy(
    mut from: impl Read,
    to: &mpsc::Sender<io::Result<Bytes>>,
    mut checked_at: Instant,
    allowed: impl Fn() -> bool,
) -> io::Result<()> {
    let mut piece = vec![0; 16 << 10];
    loop {
        let length = from.read(&mut piece)?;
        if checked_at.elapsed() > VERDICT_AGE_MAX {
            if !allowed() {
                return Err(io::ErrorKind::PermissionDenied.into());
            }
            checked_at = Instant::now();
        }
        if length == 0
            || to
                .blocking_send(Ok(Bytes::copy_from_slice(&piece[..length])))
                .is_err()
        {
            return Ok(());
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_is_passed_on_by_an_old_verdict() {
        let (to, mut coming) = mpsc::channel(4);
        let old = Instant::now() - 2 * VERDICT_AGE_MAX;
        assert!(copy(&b"news"[..], &to, old, || false).is_err() && coming.is_empty());
        copy(&b"news"[..], &to, old, || true).unwrap();
        assert_eq!(coming.try_recv().unwrap().unwrap(), "news");
    }
}
