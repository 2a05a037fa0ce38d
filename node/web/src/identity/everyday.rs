//! Keeps an everyday key in a cookie, so that it needs no scripts.
//!
//! This node sees the key's secret with each request. That costs nothing, because as a data
//! custodian it could make such a key anyway.

use axum::{http::HeaderMap, response::Response};
use dctrl_auth::Identity;
use dctrl_proto::{
    member_key::EVERYDAY_KEY_MS,
    v1::{KeyIssue, MemberId, Refusal},
};

use super::session::CookieJar;
use crate::{Site, common::response::redirect};

const COOKIE: &str = "dctrl-everyday";

pub(crate) fn fresh_key() -> Identity {
    Identity::from_seed(&dctrl_auth::random())
}

/// Has the ledger give a member a new everyday key, for a link that they have asked for at that time.
pub(crate) async fn issue(
    site: &Site,
    member_id: MemberId,
    requested_ms: u64,
    until_ms: Option<u64>,
) -> Result<Identity, Refusal> {
    let key = fresh_key();
    let issue = KeyIssue {
        member_id,
        key: key.public_key().to_vec(),
        requested_ms,
        until_ms: until_ms.unwrap_or(0),
    };
    site.submit_as_node(&issue).await?;
    Ok(key)
}

/// Signs a browser in with this key, in the place of a password session, and sends it to `then`.
pub(crate) fn sign_in(jar: CookieJar, key: &Identity, then: &str) -> Response {
    let mut response = jar.set_session(redirect(then), None);
    jar.set_for(
        &mut response,
        COOKIE,
        &hex::encode(key.seed()),
        EVERYDAY_KEY_MS / 1000,
    );
    response
}

pub(crate) fn forget(jar: CookieJar, response: &mut Response) {
    jar.set(response, COOKIE, None);
}

pub(crate) fn key_of(jar: CookieJar, headers: &HeaderMap) -> Option<Identity> {
    let seed = hex::decode(jar.get(headers, COOKIE)?.expose()).ok()?;
    Some(Identity::from_seed(&seed.try_into().ok()?))
}
