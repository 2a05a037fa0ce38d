//! Pairs a new browser with a member. The browser shows a code, which the member types on a device
//! that is signed in already.
//!
//! The code is derived from the browser's key, so no other visitor can put their key behind it. A
//! pairing request grants nothing by itself: adding the key takes a signed action.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

use axum::{Json, extract::State, http::StatusCode, response::Response};
use dctrl_auth::key_code;
use dctrl_proto::v1::MemberId;
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde::Deserialize;

use crate::AppState;

/// How long a pairing code is valid.
const CODE_LIFETIME: Duration = Duration::from_secs(15 * 60);
/// How many pairing requests can wait at once.
const WAITING_MAX: usize = 1_000;
/// The ledger's limit on the length of an id.
const ID_BYTES_MAX: usize = 32;

/// A request to add a key to a member.
#[derive(Clone, Debug)]
pub(crate) struct PairingRequest {
    /// Empty for somebody who is not a member yet.
    pub(crate) member_id: MemberId,
    pub(crate) key: [u8; 32],
    /// The key's signature, which says that it is meant for this member.
    pub(crate) proof: Vec<u8>,
    /// The key is in this node's vault, behind a password.
    pub(crate) is_password: bool,
    at: Instant,
}

impl PairingRequest {
    /// Reads a long code, which is the key and its proof. It works at any node.
    pub(crate) fn from_long_code(member_id: &MemberId, typed: &str) -> Option<Self> {
        let bytes = hex::decode(typed.replace(char::is_whitespace, "")).ok()?;
        let (key, proof) = bytes.split_first_chunk()?;
        (proof.len() == 64).then(|| Self {
            member_id: member_id.clone(),
            key: *key,
            proof: proof.to_vec(),
            is_password: false,
            at: Instant::now(),
        })
    }
}

/// The waiting requests, by code.
#[derive(Default)]
pub(crate) struct PairingRequests(Mutex<HashMap<String, PairingRequest>>);

impl PairingRequests {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, PairingRequest>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Finds a request by its code, in any spelling.
    pub(crate) fn find(&self, typed: &str) -> Option<PairingRequest> {
        let all = self.lock();
        let pairing = all.get(&key_code::typed(typed))?;
        (pairing.at.elapsed() < CODE_LIFETIME).then(|| pairing.clone())
    }

    /// Finds the request for this key.
    pub(crate) fn find_by_key(&self, key: &[u8; 32]) -> Option<PairingRequest> {
        self.find(&key_code::of(key))
    }

    /// Removes the request for a key that has been added.
    pub(crate) fn forget(&self, key: &[u8; 32]) {
        self.lock().remove(&key_code::typed(&key_code::of(key)));
    }

    /// Adds a request for the key behind a new password. If too many are waiting, the member can
    /// still add the key on the command line.
    pub(crate) fn add_password(&self, member_id: MemberId, key: [u8; 32], proof: Vec<u8>) {
        self.add(PairingRequest {
            member_id,
            key,
            proof,
            is_password: true,
            at: Instant::now(),
        });
    }

    /// Returns false if too many requests are waiting.
    fn add(&self, pairing: PairingRequest) -> bool {
        let mut all = self.lock();
        all.retain(|_, one| one.at.elapsed() < CODE_LIFETIME);
        let has_capacity = all.len() < WAITING_MAX;
        if has_capacity {
            all.insert(key_code::typed(&key_code::of(&pairing.key)), pairing);
        }
        has_capacity
    }
}

/// The JSON that a browser posts.
#[derive(Debug, Deserialize)]
pub(crate) struct RequestBody {
    #[serde(default)]
    member_id: MemberId,
    key: String,
    proof: String,
}

/// `POST /me/knock`
pub(crate) async fn create(
    State(app): State<Arc<AppState>>,
    Json(body): Json<RequestBody>,
) -> (StatusCode, Json<serde_json::Value>) {
    let refused = |status, detail: &str| (status, Json(serde_json::json!({"detail": detail})));
    let mut key = [0; 32];
    let proof = hex::decode(&body.proof).unwrap_or_default();
    let fits = hex::decode_to_slice(&body.key, &mut key).is_ok()
        && proof.len() == 64
        && body.member_id.len() <= ID_BYTES_MAX;
    if !fits {
        return refused(StatusCode::BAD_REQUEST, "This is no key with its proof.");
    }
    let pairing = PairingRequest {
        member_id: body.member_id,
        key,
        proof,
        is_password: false,
        at: Instant::now(),
    };
    if app.pairings.add(pairing) {
        (StatusCode::OK, Json(serde_json::json!({})))
    } else {
        let message = "Too many browsers wait here. Try again in some minutes.";
        refused(StatusCode::SERVICE_UNAVAILABLE, message)
    }
}

/// The page for a browser that has sent no credentials.
pub(crate) fn anonymous_page(app: &AppState) -> Response {
    let title = t!("common-sign-in");
    let main = html! {
        div data-anonymous {
            h1 { (title) }
            (password(app, "act"))
            @if app.site.vault.is_none() {
                noscript { p { (t!("pairing-this-node-has-no")) } }
            }
        }
    };
    app.site.page_with_key(&title, None, &main)
}

fn password(app: &AppState, class: &str) -> Markup {
    html! {
        @if app.site.vault.is_some() {
            div class="acts" { a class=(class) id="password" href="/sign-in" { "Sign in with a password" } }
        }
    }
}

/// The page that helps a browser with an unknown key to pair.
pub(crate) fn unknown_key_page(app: &AppState, key: &[u8; 32]) -> Response {
    let main = html! {
        h1 { "Let this browser in" }
        @if let Some(pairing) = app.pairings.find_by_key(key) {
            (code_section(key, &pairing))
        } @else {
            p {
                "This browser has a key of its own, which never leaves it. Once it is let in, it "
                "signs for you."
            }
        }
        section {
            h2 { "I am a member" }
            form data-knock {
                (form::id("Your member id", "member_id"))
                div class="acts" { button class="act" id="knock" { "Show a code" } }
            }
            (password(app, "act third"))
        }
        section {
            h2 { "I want to become one" }
            form data-knock {
                div class="acts" { button class="act second" id="join" { "Show a code" } }
            }
        }
    };
    app.site.page_with_key("Let this browser in", None, &main)
}

fn code_section(key: &[u8; 32], pairing: &PairingRequest) -> Markup {
    html! {
        p { "It shows this code:" }
        p class="sum" id="code" { (key_code::of(key)) }
        @if pairing.member_id.is_empty() {
            p { "Tell it to an operator, who makes you a member. Then this page is yours." }
        } @else {
            p {
                "Type it on " (pairing.member_id) "'s page in a browser that is signed in, under "
                em { "Let another browser in" } ". It is good for 15 minutes." }
            p { (t!("pairing-if-you-have-lost")) }
            details {
                summary { "If you are signed in at another node" }
                p { "Paste this long code there instead:" }
                code class="code" id="long-code" { (hex::encode(key)) (hex::encode(&pairing.proof)) }
            }
            details {
                summary { "By command line" }
                p { "On the computer that has the key file:" }
                code class="code" {
                    "dctrl key add --label phone "
                    (hex::encode(key)) (hex::encode(&pairing.proof))
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_found_by_the_code_that_it_shows_however_that_is_typed() {
        let pairings = PairingRequests::default();
        let pairing = |key| PairingRequest {
            member_id: "alice".into(),
            key: [key; 32],
            proof: Vec::new(),
            is_password: false,
            at: Instant::now(),
        };
        assert!(pairings.add(pairing(1)) && pairings.add(pairing(2)));
        let code = key_code::of(&[1; 32]);
        for typed in [code.clone(), code.to_lowercase(), code.replace('-', " ")] {
            assert_eq!(pairings.find(&typed).unwrap().key, [1; 32], "{typed}");
        }
        assert!(pairings.find("").is_none() && pairings.find_by_key(&[3; 32]).is_none());
        for key in 0..u8::MAX {
            pairings.add(pairing(key));
        }
        assert!(pairings.find_by_key(&[9; 32]).is_some());
    }
}
