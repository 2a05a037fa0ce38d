//! The origins of the credentials that a route accepts. Every route has to name one of these sets.
//!
//! A page that only shows something, or that prepares actions for a key to sign, accepts all: the API and
//! the ledger decide. A route at which the node itself does something accepts fewer.

use std::sync::Arc;

use axum::{
    extract::{FromRequestParts, Request},
    middleware::Next,
    response::{IntoResponse, Response},
};
use dctrl_proto::v1::{
    CredentialOrigin::{self, Email, Own, Program, Staff},
    Refusal, RefusalCode,
};

use crate::{
    AppState,
    common::{current_user::Visitor, error::ErrorPage},
};

/// What a route accepts. The router attaches it to each request.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Origins(&'static [CredentialOrigin]);

/// Credentials are ignored, so the handler sees everybody as a stranger.
pub(crate) const NONE: Origins = Origins(&[]);
/// Also a program's token, which only reads.
pub(crate) const ANY: Origins = Origins(&[Own, Email, Staff, Program]);
/// Somebody at a device that is signed in.
pub(crate) const DEVICE: Origins = Origins(&[Own, Email, Staff]);
/// The member at a device of their own, or with their password.
pub(crate) const OWN: Origins = Origins(&[Own]);

/// The middleware of every route. Refuses a member's credential whose origin the route does not accept.
pub(crate) async fn check(origins: Origins, mut request: Request, next: Next) -> Response {
    request.extensions_mut().insert(origins);
    if [NONE, ANY].contains(&origins) {
        return next.run(request).await;
    }
    let (mut parts, body) = request.into_parts();
    let app = Arc::clone(
        parts
            .extensions
            .get::<Arc<AppState>>()
            .expect("the router adds it"),
    );
    match Visitor::from_request_parts(&mut parts, &app).await {
        Ok(Visitor::Member(user)) if !origins.0.contains(&user.credential_origin) => {
            let message = match user.credential_origin {
                Program => t!("origins-not-for-programs"),
                _ => t!("origins-own-device"),
            };
            ErrorPage::from(Refusal::rule(
                RefusalCode::Denied,
                "http.origin_of_key",
                message,
            ))
            .into_response()
        }
        Ok(_) => next.run(Request::from_parts(parts, body)).await,
        Err(error) => error.into_response(),
    }
}
