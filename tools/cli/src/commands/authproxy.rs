//! `dctrl authproxy`: a proxy for a program that speaks HTTP and knows nothing about DCTRL.

mod inward;
mod outward;
mod upstream;

use std::{net::SocketAddr, path::PathBuf, sync::Arc};

use axum::{Router, body::Bytes, extract::Request, http::request::Parts, response::Response};
use clap::{Args, Subcommand};
use dctrl_http::{Endpoint, problem};
use dctrl_proto::v1::{Refusal, RefusalCode};
use serde_json::json;
use tokio::signal::unix::{SignalKind, signal};

use super::key::token::ScopeArgs;
use crate::{context::Context, failure::Failure};
use upstream::Upstream;

/// The header with the signature of a message.
const SIGNATURE: &str = "dctrl-signature";
/// Longest body of a request: all of it is signed before any is sent.
const BODY_BYTES_MAX: usize = 4 << 20;

/// Which way.
#[derive(Debug, Subcommand)]
pub enum AuthproxyCommand {
    /// Use your key to authenticate a local program's requests to a node or service
    Out(OutArgs),
    /// Forward requests to a program only if someone in the federation has authenticated them
    In(InArgs),
}

/// Options of `out`.
#[derive(Args, Debug)]
pub struct OutArgs {
    /// The address to listen on for the program's requests, such as 127.0.0.1:8100
    #[arg(long, value_name = "ADDRESS")]
    listen: SocketAddr,
    /// Where to forward requests [default: the first entry of `pages` in the settings]
    #[arg(long, value_name = "URL")]
    to: Option<String>,
    /// The name of the receiving service. Omit it for a node
    #[arg(long, value_name = "NAME", requires = "to", value_parser = service)]
    audience: Option<String>,
    /// Let `POST /do/ACTION` sign this action, with the body as its payload; may be repeated
    #[arg(long, value_name = "ACTION", conflicts_with = "audience", value_parser = super::key::own::known)]
    allow: Vec<String>,
    #[command(flatten)]
    scopes: ScopeArgs,
}

/// Options of `in`.
#[derive(Args, Debug)]
pub struct InArgs {
    /// The address to listen on. TLS is required to accept requests from other computers
    #[arg(long, value_name = "ADDRESS")]
    listen: SocketAddr,
    /// The URL of the program to forward requests to
    #[arg(long, value_name = "URL")]
    to: String,
    /// The service name that senders use for the program
    #[arg(long, value_name = "NAME", value_parser = service)]
    audience: String,
    /// Who has access: a role such as `operator`, a site role such as `alpha:staff`, or one caller
    /// such as `machine/m1`; may be repeated
    #[arg(long, value_name = "WHO", default_value = "member")]
    allow: Vec<String>,
    /// PEM certificate chain
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_certificate: Option<PathBuf>,
    /// PEM private key
    #[arg(long, value_name = "FILE", requires = "tls_certificate")]
    tls_key: Option<PathBuf>,
}

fn service(name: &str) -> Result<String, String> {
    let fits = name.len() <= 32 && dctrl_auth::scopes::is_segment(name);
    fits.then(|| name.to_lowercase())
        .ok_or_else(|| "a name has 1 to 32 letters, digits, `-` and `_`".to_owned())
}

/// Answers one request. It may block.
type Relay = Arc<dyn Fn(Parts, Bytes) -> Result<Response, Refusal> + Send + Sync>;

/// What a signature says of where a request goes.
fn target(request: &Parts) -> String {
    format!("{} {}", request.method, upstream::path(request))
}

/// The pages of the nodes, of which there is one at least.
fn nodes(context: &Context) -> Result<Vec<Upstream>, Failure> {
    if context.config.pages.is_empty() {
        let location = context.config.location_of("pages");
        return Err(Failure::usage(
            "config.pages",
            format!("no node's pages to ask: {location}"),
        ));
    }
    context
        .config
        .pages
        .iter()
        .map(|url| Upstream::new(context, url))
        .collect()
}

/// Runs `dctrl authproxy …` until SIGTERM or Ctrl-C.
///
/// # Errors
/// Wrong settings, or an address that is taken.
pub async fn run(context: &mut Context, command: AuthproxyCommand) -> Result<(), Failure> {
    let (location, relay) = match command {
        AuthproxyCommand::Out(args) => (
            Endpoint {
                listen: args.listen,
                tls: None,
            },
            outward::relay(context, args)?,
        ),
        AuthproxyCommand::In(args) => {
            let tls = args.tls_certificate.clone().zip(args.tls_key.clone());
            (
                Endpoint {
                    listen: args.listen,
                    tls,
                },
                inward::relay(context, args)?,
            )
        }
    };
    let routes = Router::new().fallback(move |request| {
        let answered = answer(Arc::clone(&relay), request);
        async {
            answered
                .await
                .unwrap_or_else(|refusal| problem::refused(&refusal))
        }
    });
    let (mut term, mut interrupt) = (
        signal(SignalKind::terminate())?,
        signal(SignalKind::interrupt())?,
    );
    let stopped = async move {
        tokio::select! { _ = term.recv() => {} _ = interrupt.recv() => {} }
    };
    let http = dctrl_http::serve(location, routes, stopped)
        .await
        .map_err(anyhow::Error::from)?;
    let address = http.address();
    context.out.show(&json!({"listen": address}), |_| {
        format!("listening on {address}\n")
    })?;
    Ok(http.join().await.map_err(anyhow::Error::from)?)
}

async fn answer(relay: Relay, request: Request) -> Result<Response, Refusal> {
    let (head, body) = request.into_parts();
    let body = axum::body::to_bytes(body, BODY_BYTES_MAX)
        .await
        .map_err(|_| {
            Refusal::rule(
                RefusalCode::Invalid,
                "http.length",
                "The body has more than 4 MiB, or broke off.",
            )
        })?;
    tokio::task::spawn_blocking(move || relay(head, body))
        .await
        .map_err(upstream::unreachable)?
}
