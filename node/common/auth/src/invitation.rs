//! Invitation codes: 128 bits from which the invitation's key is derived.

use dctrl_proto::v1::{Refusal, RefusalCode};
use ring::{
    digest::{SHA256, digest},
    hmac,
};

use crate::Identity;

const CODE_BYTES: usize = 16;

/// Derives a code from `maker`'s secret key and the occasion. The result is deterministic, so a
/// repeated request does not create a second invitation.
#[must_use]
pub fn code(maker: &Identity, occasion: &[u8]) -> String {
    let key = hmac::Key::new(hmac::HMAC_SHA256, &maker.seed());
    let tag = hmac::sign(&key, &[b"dctrl/invitation-code/1\0", occasion].concat());
    hex::encode(&tag.as_ref()[..CODE_BYTES])
}

/// The key of a code or of a link that ends with one, as people paste them.
///
/// # Errors
/// INVALID if the text is neither a code nor such a link.
pub fn key(pasted: &str) -> Result<Identity, Refusal> {
    let path = pasted.split(['?', '#']).next().unwrap_or_default();
    let path = path.trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric());
    let last = path.rsplit('/').next().unwrap_or_default();
    let digits: String = last.chars().filter(char::is_ascii_alphanumeric).collect();
    let mut code = [0; CODE_BYTES];
    hex::decode_to_slice(digits, &mut code).map_err(|_| {
        let message = "An invitation ends with 32 characters of 0-9 and a-f. Was it cut off?";
        Refusal::rule(RefusalCode::Invalid, "invitation.code", message)
    })?;
    let mut seed = [0; 32];
    let bytes = [b"dctrl/invitation-key/1\0".as_slice(), &code].concat();
    seed.copy_from_slice(digest(&SHA256, &bytes).as_ref());
    Ok(Identity::from_seed(&seed))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_the_same_however_it_is_pasted() {
        let code = code(&Identity::from_seed(&[1; 32]), b"one");
        let own = key(&code).unwrap().public_key();
        for pasted in [
            format!(" {}\r\n", code.to_uppercase()),
            format!("<https://mate.example.org/join/{code}/>."),
            format!("https://mate.example.org/join/{code}?from=chat"),
            format!("{}\n{}", &code[..9], &code[9..]),
        ] {
            assert_eq!(key(&pasted).unwrap().public_key(), own, "{pasted}");
        }
        assert!(key(&code[..30]).is_err());
        assert_ne!(code, super::code(&Identity::from_seed(&[2; 32]), b"one"));
    }
}
