//! Reads a passkey's response by the steps of WebAuthn level 3, section 7.2.
//!
//! The ledger uses this, so what it accepts is part of the protocol.

use ring::digest::{SHA256, digest};
use serde::Deserialize;

use crate::reason;
use crate::v1::{PasskeySignIn, Refusal, RefusalCode};

/// The authenticator's flags.
const PRESENT_AND_VERIFIED: u8 = 0b101;
const BACKUP_ELIGIBLE: u8 = 1 << 3;
const BACKED_UP: u8 = 1 << 4;

/// Its fields may come in any order and among others, but none of them twice.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ClientData {
    r#type: String,
    challenge: String,
    origin: String,
    #[serde(default)]
    cross_origin: bool,
    top_origin: Option<String>,
}

/// What remains to be checked of a response, besides its signature.
#[derive(Debug)]
pub struct Assertion {
    /// In base 64 for URLs, without padding.
    pub challenge: String,
    /// The origin of the page that asked.
    pub origin: String,
    /// The host name in that origin. Our pages never name a parent domain.
    pub rp_id: String,
    /// 0 if the authenticator does not count.
    pub sign_count: u32,
}

impl PasskeySignIn {
    /// Returns `None` unless a verified user has signed in, outside any frame, on a secure page of
    /// the host that the authenticator names.
    #[must_use]
    pub fn assertion(&self) -> Option<Assertion> {
        let text = str::from_utf8(&self.client_data).ok()?;
        let text = text.strip_prefix('\u{feff}').unwrap_or(text);
        let client: ClientData = serde_json::from_str(text).ok()?;
        let (rp_id_hash, rest) = self.authenticator_data.split_first_chunk::<32>()?;
        let (flags, rest) = rest.split_first()?;
        let sign_count = u32::from_be_bytes(*rest.first_chunk()?);
        let rp_id = secure_host(&client.origin)?.to_owned();
        let is_sound = text.trim_ascii_start().starts_with('{')
            && client.r#type == "webauthn.get"
            && !client.cross_origin
            && client.top_origin.is_none()
            && rp_id_hash == digest(&SHA256, rp_id.as_bytes()).as_ref()
            && flags & PRESENT_AND_VERIFIED == PRESENT_AND_VERIFIED
            && flags & (BACKUP_ELIGIBLE | BACKED_UP) != BACKED_UP;
        is_sound.then_some(Assertion {
            challenge: client.challenge,
            origin: client.origin,
            rp_id,
            sign_count,
        })
    }
}

/// The origin of a URL, as a browser writes it.
#[must_use]
pub fn origin_of(url: &str) -> String {
    let origin = Vec::from_iter(url.split('/').take(3))
        .join("/")
        .to_ascii_lowercase();
    let usual_port = if origin.starts_with("https:") {
        ":443"
    } else {
        ":80"
    };
    origin
        .strip_suffix(usual_port)
        .unwrap_or(&origin)
        .to_owned()
}

/// The host of an origin that has TLS, or that is on the browser's own computer.
#[must_use]
pub fn secure_host(origin: &str) -> Option<&str> {
    let (scheme, rest) = origin.split_once("://")?;
    let (host, port) = rest.split_once(':').unwrap_or((rest, "0"));
    let is_secure = scheme == "https" || (scheme == "http" && is_local(host));
    (is_secure && !host.is_empty() && port.parse::<u16>().is_ok()).then_some(host)
}

/// The port of an origin that has a [`secure_host`].
#[must_use]
pub fn port_of(origin: &str) -> u32 {
    let usual = if origin.starts_with("https:") {
        443
    } else {
        80
    };
    let named = origin.rsplit(':').next().and_then(|it| it.parse().ok());
    named.unwrap_or(usual)
}

/// Whether a host name means the browser's own computer.
#[must_use]
pub fn is_local(host: &str) -> bool {
    host == "127.0.0.1" || host.rsplit('.').next() == Some("localhost")
}

/// The refusal of a response that fails any check.
#[must_use]
pub fn unknown() -> Refusal {
    Refusal::new(RefusalCode::Unauth, reason!("passkey.unknown"))
}
