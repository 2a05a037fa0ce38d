//! REST below `/api/v1`: HTTP and JSON over the same service as gRPC.
//!
//! Every read is a row of [`reads`], every action one of the contract's table; the OpenAPI page
//! ([`openapi`]) is made from both. A refusal is the same as on gRPC, as RFC 9457 problem details.
//!
//! This module holds no keys. Actions arrive signed; [`actions`] makes the bytes that its signer
//! signs, for programs without protobuf.

mod actions;
pub mod asyncapi;
pub(crate) mod drafts;
mod events;
pub mod openapi;
pub(crate) mod parameters;
mod problem;
pub(crate) mod reads;
mod tag;

use std::sync::Arc;

use axum::{
    Router,
    body::{Body, Bytes},
    extract::{RawPathParams, RawQuery, State},
    http::{HeaderMap, Method, StatusCode, Uri, header},
    response::Response,
    routing::{get, post},
};
use dctrl_http::problem as http;
use dctrl_proto::v1::RefusalCode;
use tonic::metadata::MetadataMap;

use crate::service::Service;
use problem::problem;
use reads::READS;

/// The path prefix of all REST routes.
pub const ROOT: &str = "/api/v1";

/// Longest body of a request, bytes: an action has at most 64 KiB, twice that in
/// hexadecimal digits.
const BODY_BYTES_MAX: usize = 256 * 1024;

/// All routes below [`ROOT`]. Other paths there get [`unknown`].
pub fn router(service: Arc<Service>) -> Router {
    let mut routes = Router::new();
    for read in READS {
        let answer = move |State(service): State<Arc<Service>>,
                           parameters: RawPathParams,
                           RawQuery(query): RawQuery,
                           headers: HeaderMap| async move {
            let path = parameters
                .iter()
                .map(|(name, value)| (name.to_owned(), value.to_owned()));
            let path = path.collect();
            match reads::answer(read, service, path, query, &headers).await {
                Ok(value) => tag::tagged(&headers, &value),
                Err(status) => problem(&status),
            }
        };
        routes = routes.route(&format!("{ROOT}{}", read.path), get(answer));
    }
    routes
        .route(&format!("{ROOT}/events"), get(events::follow))
        .route(&format!("{ROOT}/inbox"), get(events::inbox))
        .route(&format!("{ROOT}/asyncapi.json"), get(asyncapi::served))
        .route(&format!("{ROOT}/actions"), post(actions::submit))
        .route(&format!("{ROOT}/drafts/{{name}}"), post(actions::draft))
        .route(&format!("{ROOT}/texts/encrypt"), post(actions::encrypt))
        .route(&format!("{ROOT}/texts/decrypt"), post(actions::decrypt))
        .route(&format!("{ROOT}/openapi.json"), get(openapi::served))
        .method_not_allowed_fallback(other_method)
        .with_state(service)
}

/// The headers as the service sees who asks by them.
fn metadata(headers: &HeaderMap) -> MetadataMap {
    let mut shown = HeaderMap::new();
    if let Some(token) = headers.get(header::AUTHORIZATION) {
        shown.insert(header::AUTHORIZATION, token.clone());
    }
    MetadataMap::from_headers(shown)
}

/// What `body` holds as JSON.
///
/// # Errors
/// The answer that says what is wrong.
async fn json_body(headers: &HeaderMap, body: Body) -> Result<Bytes, Response> {
    let kind = headers.get(header::CONTENT_TYPE);
    let kind = kind.and_then(|kind| kind.to_str().ok()).unwrap_or_default();
    let kind = kind.split(';').next().unwrap_or_default().trim();
    if !kind.eq_ignore_ascii_case("application/json") {
        let message = format!("The body has the type {kind:?}; send application/json.");
        let status = StatusCode::UNSUPPORTED_MEDIA_TYPE;
        return Err(http::of(
            status,
            RefusalCode::Invalid,
            "http.type",
            &message,
        ));
    }
    axum::body::to_bytes(body, BODY_BYTES_MAX)
        .await
        .map_err(|_| {
            let message = format!("The body has more than {BODY_BYTES_MAX} bytes, or broke off.");
            let status = StatusCode::PAYLOAD_TOO_LARGE;
            http::of(status, RefusalCode::Invalid, "http.length", &message)
        })
}

/// The response for an unknown path.
#[must_use]
pub fn unknown(uri: &Uri) -> Response {
    let path = uri.path();
    let message = format!("There is nothing at {path}; {ROOT}/openapi.json lists what there is.");
    http::of(
        StatusCode::NOT_FOUND,
        RefusalCode::Notfound,
        "http.path",
        &message,
    )
}

/// The router adds which methods there are.
async fn other_method(method: Method, uri: Uri) -> Response {
    let message = format!("{} does not take {method}.", uri.path());
    let status = StatusCode::METHOD_NOT_ALLOWED;
    http::of(status, RefusalCode::Invalid, "http.method", &message)
}
