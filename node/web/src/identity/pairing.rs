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
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde::Deserialize;

use crate::Shared;

/// How long a code is good.
const KEPT: Duration = Duration::from_secs(15 * 60);
/// Browsers that can wait at one time.
const WAITING_MAX: usize = 1_000;
/// Longest id, bytes, as the ledger has it.
const ID_BYTES_MAX: usize = 32;

/// A browser that asks.
#[derive(Clone, Debug)]
pub(crate) struct Knock {
    /// Empty for somebody who is no member yet.
    pub(crate) member_id: String,
    pub(crate) key: [u8; 32],
    /// That the key is to be the member's.
    pub(crate) proof: Vec<u8>,
    /// The key is in this node's vault, behind a password.
    pub(crate) is_password: bool,
    at: Instant,
}

/// Those that wait, by their codes.
#[derive(Default)]
pub(crate) struct Knocks(Mutex<HashMap<String, Knock>>);

impl Knocks {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, Knock>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Who shows this code, however it was typed.
    pub(crate) fn find(&self, typed: &str) -> Option<Knock> {
        let all = self.lock();
        let knock = all.get(&key_code::typed(typed))?;
        (knock.at.elapsed() < KEPT).then(|| knock.clone())
    }

    /// Whether a browser with this key waits.
    pub(crate) fn waits(&self, key: &[u8; 32]) -> Option<Knock> {
        self.find(&key_code::of(key))
    }

    /// The browser with this key is in.
    pub(crate) fn forget(&self, key: &[u8; 32]) {
        self.lock().remove(&key_code::typed(&key_code::of(key)));
    }

    /// Lets the key behind a new password wait. Where too many do, the command line adds it.
    pub(crate) fn add_password(&self, member_id: String, key: [u8; 32], proof: Vec<u8>) {
        self.add(Knock {
            member_id,
            key,
            proof,
            is_password: true,
            at: Instant::now(),
        });
    }

    /// False where too many wait.
    fn add(&self, knock: Knock) -> bool {
        let mut all = self.lock();
        all.retain(|_, one| one.at.elapsed() < KEPT);
        let room = all.len() < WAITING_MAX;
        if room {
            all.insert(key_code::typed(&key_code::of(&knock.key)), knock);
        }
        room
    }
}

/// What a browser says.
#[derive(Debug, Deserialize)]
pub(crate) struct Asked {
    #[serde(default)]
    member_id: String,
    key: String,
    proof: String,
}

/// Lets a browser wait.
pub(crate) async fn knock(
    State(shared): State<Arc<Shared>>,
    Json(asked): Json<Asked>,
) -> (StatusCode, Json<serde_json::Value>) {
    let refused = |status, detail: &str| (status, Json(serde_json::json!({"detail": detail})));
    let mut key = [0; 32];
    let proof = hex::decode(&asked.proof).unwrap_or_default();
    let fits = hex::decode_to_slice(&asked.key, &mut key).is_ok()
        && proof.len() == 64
        && asked.member_id.len() <= ID_BYTES_MAX;
    if !fits {
        return refused(StatusCode::BAD_REQUEST, "This is no key with its proof.");
    }
    let knock = Knock {
        member_id: asked.member_id,
        key,
        proof,
        is_password: false,
        at: Instant::now(),
    };
    if shared.knocks.add(knock) {
        (StatusCode::OK, Json(serde_json::json!({})))
    } else {
        let message = "Too many browsers wait here. Try again in some minutes.";
        refused(StatusCode::SERVICE_UNAVAILABLE, message)
    }
}

/// For a browser that has shown nothing yet.
pub(crate) fn nobody(shared: &Shared) -> Response {
    let main = html! {
        h1 { "Who are you?" }
        p class="quiet" { "A browser with scripts now shows its own key." }
        (password(shared, "act"))
        @if shared.site.keeper.is_none() {
            noscript { p { "This node has no passwords. Use " code { "dctrl" } ", or buy as a guest." } }
        }
    };
    shared.site.page_with_key("Who are you?", &main)
}

fn password(shared: &Shared, class: &str) -> Markup {
    html! {
        @if shared.site.keeper.is_some() {
            div class="acts" { a class=(class) id="password" href="/sign-in" { "Sign in with a password" } }
        }
    }
}

/// How a browser that nobody knows gets in.
pub(crate) fn stranger(shared: &Shared, key: &[u8; 32]) -> Response {
    let main = html! {
        h1 { "Let this browser in" }
        @if let Some(knock) = shared.knocks.waits(key) {
            (shown_code(key, &knock))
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
            (password(shared, "act third"))
        }
        section {
            h2 { "I want to become one" }
            form data-knock {
                div class="acts" { button class="act second" id="join" { "Show a code" } }
            }
        }
    };
    shared.site.page_with_key("Let this browser in", &main)
}

fn shown_code(key: &[u8; 32], knock: &Knock) -> Markup {
    html! {
        p { "It shows this code:" }
        p class="sum" id="code" { (key_code::of(key)) }
        @if knock.member_id.is_empty() {
            p { "Tell it to an operator, who makes you a member. Then this page is yours." }
        } @else {
            p {
                "Type it on " (knock.member_id) "'s page in a browser that is signed in, under "
                em { "Let another browser in" } ". It is good for 15 minutes."
            }
            details {
                summary { "By command line" }
                p { "On the computer that has the key file:" }
                code class="code" {
                    "dctrl key add --label phone "
                    (hex::encode(key)) (hex::encode(&knock.proof))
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
        let knocks = Knocks::default();
        let knock = |key| Knock {
            member_id: "alice".to_owned(),
            key: [key; 32],
            proof: Vec::new(),
            is_password: false,
            at: Instant::now(),
        };
        assert!(knocks.add(knock(1)) && knocks.add(knock(2)));
        let code = key_code::of(&[1; 32]);
        for typed in [code.clone(), code.to_lowercase(), code.replace('-', " ")] {
            assert_eq!(knocks.find(&typed).unwrap().key, [1; 32], "{typed}");
        }
        assert!(knocks.find("").is_none() && knocks.waits(&[3; 32]).is_none());
        for key in 0..u8::MAX {
            knocks.add(knock(key));
        }
        assert!(knocks.waits(&[9; 32]).is_some());
    }
}
