//! Puts what a link in an email stands for into the link itself, so that it outlasts a restart.
//!
//! Only this node can read or make a ticket. The ledger sees to it that each works once.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_auth::Identity;
use ring::{
    aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce},
    hkdf::{HKDF_SHA256, Salt},
};
use serde::{Serialize, de::DeserializeOwned};

/// Each purpose has its own key, so that no ticket works for another.
fn key(node: &Identity, purpose: &str) -> LessSafeKey {
    let secret = Salt::new(HKDF_SHA256, b"dctrl/ticket/1").extract(&node.seed());
    let info = [purpose.as_bytes()];
    LessSafeKey::new(
        secret
            .expand(&info, &AES_256_GCM)
            .expect("a key is short")
            .into(),
    )
}

pub(crate) fn seal(node: &Identity, purpose: &str, content: &impl Serialize) -> String {
    let (nonce, mut bytes) = (
        dctrl_auth::random::<NONCE_LEN>(),
        serde_json::json!(content).to_string().into_bytes(),
    );
    key(node, purpose)
        .seal_in_place_append_tag(
            Nonce::assume_unique_for_key(nonce),
            Aad::empty(),
            &mut bytes,
        )
        .expect("a ticket is short");
    // Email programs leave a final `-` or `_` out of a link, so it ends with a letter.
    URL_SAFE_NO_PAD.encode([&nonce, &bytes[..]].concat()) + "z"
}

/// Punctuation that was pasted along with the link does no harm.
pub(crate) fn open<T: DeserializeOwned>(node: &Identity, purpose: &str, ticket: &str) -> Option<T> {
    let ticket = ticket.trim_end_matches(|sign: char| !sign.is_ascii_alphanumeric());
    let mut bytes = URL_SAFE_NO_PAD.decode(ticket.strip_suffix('z')?).ok()?;
    let (nonce, sealed) = bytes.split_first_chunk_mut()?;
    let plain = key(node, purpose)
        .open_in_place(Nonce::assume_unique_for_key(*nonce), Aad::empty(), sealed)
        .ok()?;
    serde_json::from_slice(plain).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_ticket_opens_only_whole_and_at_its_node_for_its_purpose() {
        let [node, other] = [1, 2].map(|seed| Identity::from_seed(&[seed; 32]));
        let ticket = seal(&node, "apply", &"Nina");
        for pasted in [ticket.clone(), format!("{ticket}>.")] {
            assert_eq!(open(&node, "apply", &pasted), Some("Nina".to_owned()));
        }
        for (node, purpose, ticket) in [
            (&other, "apply", &ticket[..]),
            (&node, "sign-in", &ticket),
            (&node, "apply", &ticket[4..]),
            (&node, "apply", "z"),
        ] {
            assert_eq!(open::<String>(node, purpose, ticket), None);
        }
    }
}
