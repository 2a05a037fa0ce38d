//! Lets a member who is signed in already sign in once more, for an application that insists on it.
//!
//! The device keeps its key, and with that its rights and its sessions in other applications. A cookie
//! that only this node can make says when the member last proved more than that they hold the device.
//! A password needs no such cookie, because its session begins anew.

use std::{convert::Infallible, sync::Arc};

use axum::{
    Extension,
    body::Bytes,
    extract::{FromRequestParts, Path},
    http::request::Parts,
    response::Response,
};
use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use dctrl_http::Client;
use dctrl_proto::v1::{KeyRevoke, MemberId, Refusal};
use dctrl_ui::components::form;
use dctrl_vault::Secret;
use maud::{Markup, html};
use ring::signature::{ED25519, UnparsedPublicKey};
use serde::Deserialize;
use serde_json::json;

use super::consent::{WAITING, waiting};
use crate::{
    AppState, Site,
    common::{
        current_user::{CurrentUser, Visitor},
        error::invalid,
        json::{self, Problem},
        response::redirect,
    },
    identity::{
        keys,
        session::CookieJar,
        sign_in::{by_email, options},
        ticket,
    },
};

const COOKIE: &str = "dctrl-again";

register! { member("/me/sso/{request}/key-file", DEVICE, post(with_key_file)); }

/// A cookie counts only with the key of the device that it was made for.
fn purpose(device_key: &[u8]) -> String {
    format!("{COOKIE}/{}", hex::encode(device_key))
}

/// A request's cookie, if it has one.
pub(super) struct SignedInAgain(Option<Secret>);

impl FromRequestParts<Arc<AppState>> for SignedInAgain {
    type Rejection = Infallible;

    async fn from_request_parts(
        parts: &mut Parts,
        app: &Arc<AppState>,
    ) -> Result<Self, Infallible> {
        let jar = CookieJar::of_request(&app.site, parts);
        Ok(Self(jar.get(&parts.headers, COOKIE)))
    }
}

impl SignedInAgain {
    /// When the user last signed in again on this device, or 0.
    pub(super) fn time_ms(&self, user: &CurrentUser) -> u64 {
        let open =
            |it: &Secret| ticket::open(&user.site().identity, &purpose(&user.key), it.expose());
        self.0.as_ref().and_then(open).unwrap_or(0)
    }
}

/// Notes that the member has just signed in on the device with this key.
pub(crate) fn note(
    site: &Site,
    client: Client,
    device_key: &[u8],
    mut response: Response,
) -> Response {
    let ticket = ticket::seal(&site.identity, &purpose(device_key), &now_ms());
    CookieJar::of(site, client).set(&mut response, COOKIE, Some(&ticket.into()));
    response
}

/// The ways to sign in that this device can use without being signed out.
pub(super) fn ways(user: &CurrentUser, request_id: &str) -> Markup {
    let (site, here) = (user.site(), &format!("{WAITING}{request_id}"));
    html! {
        @if user.has_own_key() && site.can_use_passkeys() && keys::has_passkey(&user.member) {
            (options::passkey_button(here, "act"))
        }
        @if user.session.is_none() { (by_email::form(site, here)) }
        div class="acts" { (options::password_link(site, here)) }
        @if user.has_own_key() {
            details class="needs-script" {
                summary { (t!("keys-use-key-file")) }
                form data-again=(request_id) { (form::hidden("member_id", &user.member.id)) (options::key_file_input()) }
            }
        }
    }
}

/// The user, if they are signed in as this member and have opened a link that leads to an application.
pub(crate) fn user_of_link<'v>(
    visitor: &'v Visitor,
    member_id: &MemberId,
    then: &str,
) -> Option<&'v CurrentUser> {
    let Visitor::Member(user) = visitor else {
        return None;
    };
    let is_again =
        then.starts_with(WAITING) && user.member.id == *member_id && !user.is_from_staff();
    is_again.then_some(user)
}

/// By issuing `link_key`, the ledger has accepted the link and used it up. The device needs no second key.
pub(crate) async fn with_link(
    user: &CurrentUser,
    client: Client,
    link_key: &Identity,
    then: &str,
) -> Result<Response, Refusal> {
    let revoke = KeyRevoke {
        key: link_key.public_key().to_vec(),
        force: false,
    };
    user.site().submit_as(link_key, &revoke).await?;
    Ok(note(user.site(), client, &user.key, redirect(then)))
}

#[derive(Deserialize)]
struct KeyFileProof {
    key: String,
    proof: String,
}

/// `POST /me/sso/{request}/key-file`. Another of the member's keys with full rights has signed the
/// request's id.
async fn with_key_file(
    user: CurrentUser,
    Extension(client): Extension<Client>,
    Path(id): Path<String>,
    body: Bytes,
) -> Result<Response, Problem> {
    let (site, member) = (user.site(), &user.member);
    waiting(&user.app, &id)?;
    let KeyFileProof { key, proof } = json::read(&body)?;
    let [key, proof, id] = [key, proof, id].map(|text| hex::decode(text).unwrap_or_default());
    let signed = [
        b"dctrl/again/1\0",
        &site.cluster()[..],
        &id,
        member.id.as_bytes(),
    ]
    .concat();
    let has_full_rights =
        key == member.key || (member.keys.iter()).any(|it| it.key == key && it.limits.is_none());
    let verified = UnparsedPublicKey::new(&ED25519, &key).verify(&signed, &proof);
    if !has_full_rights || key == user.key || verified.is_err() {
        return Err(invalid(t!("sso-key-file-is-not-yours")).into());
    }
    Ok(note(site, client, &user.key, json::answer(Ok(json!({})))?))
}
