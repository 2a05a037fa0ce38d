//! Reads the cookie with which a browser that has its own key gets its pages at once.
//!
//! The browser signs the cookie itself, for this node alone. It lets the node show pages, but
//! signs nothing, and ends when the key is revoked.

use axum::http::request::Parts;
use dctrl_host::clock::now_s;
use ring::signature::{ED25519, UnparsedPublicKey};

use super::session::CookieJar;
use crate::Site;

/// The script asks for two weeks. This allows for a clock that is wrong.
const LIFE_S_MAX: u64 = 15 * 24 * 60 * 60;

/// The key that has signed the request's cookie, which is written as `KEY.END.SIGNATURE`.
pub(crate) fn key_of(site: &Site, request: &Parts) -> Option<[u8; 32]> {
    let node = hex::encode(site.identity.public_key());
    let jar = CookieJar::of_request(site, request);
    let pass = jar.get_of_script(&request.headers, &format!("dctrl-pass-{}", &node[..8]))?;
    let [key, end, signature] = pass.expose().split('.').collect::<Vec<_>>()[..] else {
        return None;
    };
    let key: [u8; 32] = hex::decode(key).ok()?.try_into().ok()?;
    let left_s = end.parse::<u64>().ok()?.checked_sub(now_s())?;
    let signed = format!("dctrl/page-pass/1\0{node}.{end}");
    let verified = UnparsedPublicKey::new(&ED25519, key)
        .verify(signed.as_bytes(), &hex::decode(signature).ok()?);
    (verified.is_ok() && left_s <= LIFE_S_MAX).then_some(key)
}
