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

use axum::{Extension, Json, extract::State, http::StatusCode, response::Response};
use dctrl_auth::key_code;
use dctrl_http::Client;
use dctrl_proto::v1::MemberId;
use dctrl_ui::{components::form, text::Language};
use maud::{Markup, html};
use serde::Deserialize;

use serde_json::json;

use super::session::sign_out_button;
use crate::{
    AppState,
    common::{current_user::CurrentUser, time},
    my_pages::ACCOUNT,
};

/// How long a pairing code is valid.
const CODE_LIFETIME: Duration = Duration::from_secs(15 * 60);
/// For how many days the key behind a password is valid.
const PASSWORD_DAYS: u64 = 365;
const DAY_LIMIT: &str = "key.limits.day_sats_max";
/// How many pairing requests can wait at once.
const WAITING_MAX: usize = 1_000;
/// The same from one address, which all visitors of a club may share.
const WAITING_PER_ADDRESS_MAX: usize = 50;
/// The ledger's limit on the length of an id.
const ID_BYTES_MAX: usize = 32;

register! { public("/me/knock", NONE, post(create)); }

/// A request to add a key to a member.
#[derive(Clone, Debug)]
pub(crate) struct PairingRequest {
    pub(crate) member_id: MemberId,
    pub(crate) key: [u8; 32],
    /// The key's signature, which says that it is meant for this member.
    pub(crate) proof: Vec<u8>,
    /// The key is in this node's vault, behind a password.
    pub(crate) is_password: bool,
    client: Client,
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
            client: Client::default(),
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
        let _ = self.add(PairingRequest {
            member_id,
            key,
            proof,
            is_password: true,
            client: Client::default(),
            at: Instant::now(),
        });
    }

    /// # Errors
    /// A status and a sentence, if too many requests are waiting.
    fn add(&self, pairing: PairingRequest) -> Result<(), (StatusCode, String)> {
        let mut all = self.lock();
        all.retain(|_, one| one.at.elapsed() < CODE_LIFETIME);
        let is_theirs =
            |one: &&PairingRequest| one.client == pairing.client && one.key != pairing.key;
        if pairing.client.0.is_some()
            && all.values().filter(is_theirs).count() >= WAITING_PER_ADDRESS_MAX
        {
            return Err((
                StatusCode::TOO_MANY_REQUESTS,
                t!("pairing-too-many-from-here"),
            ));
        }
        if all.len() >= WAITING_MAX {
            return Err((
                StatusCode::SERVICE_UNAVAILABLE,
                t!("pairing-too-many-browsers-wait"),
            ));
        }
        all.insert(key_code::typed(&key_code::of(&pairing.key)), pairing);
        Ok(())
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

async fn create(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Json(body): Json<RequestBody>,
) -> (StatusCode, Json<serde_json::Value>) {
    let refused = |status, detail: &str| (status, Json(serde_json::json!({"detail": detail})));
    let mut key = [0; 32];
    let proof = hex::decode(&body.proof).unwrap_or_default();
    let fits = hex::decode_to_slice(&body.key, &mut key).is_ok()
        && proof.len() == 64
        && body.member_id.len() <= ID_BYTES_MAX;
    if !fits {
        return refused(StatusCode::BAD_REQUEST, &t!("pairing-this-is-no-key"));
    }
    let pairing = PairingRequest {
        member_id: body.member_id,
        key,
        proof,
        is_password: false,
        client,
        at: Instant::now(),
    };
    match app.pairings.add(pairing) {
        Ok(()) => (StatusCode::OK, Json(serde_json::json!({}))),
        Err((status, message)) => refused(status, &message),
    }
}

/// The form with which a new browser asks for a code.
pub(crate) fn ask_for_code() -> Markup {
    html! {
        details class="needs-script" {
            summary { (t!("pairing-use-device-that-is")) }
            form data-pairing {
                p class="quiet" { (t!("pairing-that-device-shows-your")) }
                (form::id(&t!("pairing-your-member-id"), "member_id"))
                div class="acts" { button class="act second" { (t!("pairing-show-code")) } }
            }
        }
    }
}

/// The code that a new browser shows, once it has asked for one.
pub(crate) fn code_section(app: &AppState, key: &[u8; 32]) -> Option<Markup> {
    let long_code = hex::encode(key) + &hex::encode(app.pairings.find_by_key(key)?.proof);
    Some(html! {
        section {
            p { (t!("pairing-type-this-code-on")) }
            p class="sum" id="code" { (key_code::of(key)) }
            details {
                summary { (t!("pairing-if-you-are-signed")) }
                p { (t!("pairing-paste-this-long-code")) }
                code class="code" id="long-code" { (long_code) }
            }
            details {
                summary { (t!("pairing-by-command-line")) }
                code class="code" { "dctrl key add --label phone " (long_code) }
            }
        }
    })
}

/// Asks for the code that a new browser shows.
pub(crate) fn enter_code(was_wrong: bool) -> Markup {
    html! {
        section {
            h2 { (t!("pairing-let-another-browser-in")) }
            @if was_wrong {
                p class="fault" role="status" { (t!("pairing-no-browser-of-yours")) }
            }
            form method="get" action=(ACCOUNT) {
                (form::text(&t!("pairing-code-that-it-shows"), "code"))
                div class="acts" { button class="act second" id="find" { (t!("common-continue")) } }
            }
        }
    }
}

/// The page that adds the key of a request, and then goes to the page `then`.
pub(crate) fn admit(user: &CurrentUser, request: &PairingRequest, then: &str) -> Response {
    let mut key = json!({"key": hex::encode(request.key)});
    // A label is personal, so only a data custodian takes one.
    let has_label = user.caller.custodians_elsewhere.is_empty();
    if request.is_password {
        key["limits"] = json!({"expires_at_ms": time::in_days(PASSWORD_DAYS)});
        key["limits"]["node_key"] = hex::encode(user.site().identity.public_key()).into();
        if has_label {
            // It is stored in English, and translated where it is shown.
            let node = &user.site().service.gateway().node_name();
            let label = Language::ENGLISH.apply(|| t!("pairing-password-at", node = node));
            key["label"] = label.into();
        }
    }
    let (title, as_admin) = match request.is_password {
        true => (t!("pairing-allow-password"), t!("keys-it-works-on-admin")),
        false => (
            t!("pairing-let-browser-in"),
            t!("keys-it-works-on-admin-pages"),
        ),
    };
    let fields = html! {
        @if has_label && !request.is_password { (form::text(&t!("pairing-what-is-it-such"), "key.label")) }
        @if !user.site().has_wallet() {
            // Any sum above zero lets a key spend from site accounts, within their own daily limit.
            label {
                (t!("pairing-rights"))
                select name=(DAY_LIMIT) {
                    option value="1" { (t!("keys-limited-rights")) }
                    @if !request.is_password { option value="" { (t!("keys-full-rights")) } }
                }
            }
            (form::hidden(form::NUMBER, DAY_LIMIT))
        } @else if request.is_password {
            (form::number(&t!("pairing-how-many-sats-it"), DAY_LIMIT))
        } @else {
            label {
                (t!("pairing-how-many-sats-it"))
                small { (t!("pairing-without-any-limit-it")) }
                input name=(DAY_LIMIT) type="number" inputmode="numeric" min="0" value="20000";
            }
            (form::hidden(form::NUMBER, DAY_LIMIT))
        }
        @if user.has_admin_access() { (form::switch(&as_admin, "key.limits.desk", false)) }
        div class="acts" {
            button class="act" id="admit" { (t!("pairing-allow-it")) }
            a class="act third" href=(ACCOUNT) { (t!("common-cancel")) }
        }
    };
    let main = html! {
        h1 { (title) }
        p { (t!("pairing-it-shows-code-and", code = key_code::of(&request.key))) }
        @if user.is_limited() {
            p class="fault" { (t!("pairing-this-needs-device-with")) }
            (sign_out_button(user))
        } @else {
            (form::signed_then("key.add", &json!({"key": key, "proof": hex::encode(&request.proof)}), then, &fields))
        }
    };
    user.page(&title, &main)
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
            client: Client::default(),
            at: Instant::now(),
        };
        assert!(pairings.add(pairing(1)).is_ok() && pairings.add(pairing(2)).is_ok());
        let code = key_code::of(&[1; 32]);
        for typed in [code.clone(), code.to_lowercase(), code.replace('-', " ")] {
            assert_eq!(pairings.find(&typed).unwrap().key, [1; 32], "{typed}");
        }
        assert!(pairings.find("").is_none() && pairings.find_by_key(&[3; 32]).is_none());
        for key in 0..u8::MAX {
            pairings.add(pairing(key)).unwrap();
        }
        assert!(pairings.find_by_key(&[9; 32]).is_some());
    }

    #[test]
    fn one_stranger_cannot_keep_everybody_else_from_pairing() {
        let pairings = PairingRequests::default();
        let ask = |address: u8, number: usize| {
            let mut key = [address; 32];
            key[..2].copy_from_slice(&(number as u16).to_be_bytes());
            let mut request =
                PairingRequest::from_long_code(&"alice".into(), &"00".repeat(96)).unwrap();
            (request.key, request.client) = (key, Client(Some([192, 0, 2, address].into())));
            pairings.add(request).is_ok()
        };
        let taken = (0..WAITING_MAX).filter(|number| ask(1, *number)).count();
        assert_eq!(taken, WAITING_PER_ADDRESS_MAX);
        assert!(ask(2, 0), "somebody else");
        assert!(ask(1, 0), "the same browser again");
    }
}
