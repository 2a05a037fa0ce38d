//! Validates strings that end up in a state key, in a topic or on a screen.
//!
//! Ids contain only letters, digits and `-`, so they cannot escape their segment of a key or topic.

use dctrl_proto::calendar::Day;
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::Refusal;

use crate::core::caller::Caller;
use crate::core::personal;
use crate::core::refuse::{ensure, invalid, precond};

/// Maximum length of a member, machine, product or vend id.
pub(crate) const ID_BYTES_MAX: usize = 32;
/// Maximum length of a slot's name.
pub(crate) const SLOT_BYTES_MAX: usize = 16;
/// Maximum length of a single line of human-readable text.
pub(crate) const TEXT_BYTES_MAX: usize = 200;
/// Length of Ed25519 and CURVE public keys, block hashes and transaction ids.
pub(crate) const DIGEST_BYTES: usize = 32;

/// Checks that an id is 1 to 32 characters of `a`-`z`, `0`-`9` and `-`.
pub(crate) fn id(field: &str, value: &str) -> Result<(), Refusal> {
    let fits = (1..=ID_BYTES_MAX).contains(&value.len())
        && value
            .bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    ensure(fits, || invalid(field, reason!("id.format")))
}

/// Like `id`, but also accepts an empty string.
pub(crate) fn id_or_none(field: &str, value: &str) -> Result<(), Refusal> {
    if value.is_empty() {
        Ok(())
    } else {
        id(field, value)
    }
}

/// Checks that the value can be one of a payment provider's ids.
pub(crate) fn reference(field: &str, value: &str) -> Result<(), Refusal> {
    ensure(dctrl_proto::books::is_reference(value), || {
        invalid(field, reason!("reference.format"))
    })
}

/// Checks that the value is a date such as `2027-01-31`.
pub(crate) fn day(field: &str, value: &str) -> Result<(), Refusal> {
    ensure(Day::parse(value).is_some(), || {
        invalid(field, reason!("day.format"))
    })
}

/// Like `day`, but also accepts an empty string.
pub(crate) fn day_or_none(field: &str, value: &str) -> Result<(), Refusal> {
    if value.is_empty() {
        Ok(())
    } else {
        day(field, value)
    }
}

/// Checks that a slot's name is 1 to 16 letters, digits and `-`, such as `A1`.
pub(crate) fn slot(field: &str, value: &str) -> Result<(), Refusal> {
    let fits = (1..=SLOT_BYTES_MAX).contains(&value.len())
        && value
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    ensure(fits, || invalid(field, reason!("slot.format")))
}

/// Checks that the value looks like an ISO 4217 currency code: three capital letters.
pub(crate) fn currency(field: &str, value: &str) -> Result<(), Refusal> {
    let fits = value.len() == 3 && value.bytes().all(|byte| byte.is_ascii_uppercase());
    ensure(fits, || invalid(field, reason!("currency.format/letters")))
}

/// Checks that a line of text is within the length limit and has no control characters.
pub(crate) fn text(field: &str, value: &str) -> Result<(), Refusal> {
    let fits = value.len() <= TEXT_BYTES_MAX && !value.chars().any(char::is_control);
    ensure(fits, || {
        invalid(field, reason!("text.format/short", max = TEXT_BYTES_MAX))
    })
}

/// Validates multi-line text. Line breaks and tabs are the only control characters allowed.
pub(crate) fn prose(field: &str, value: &str, bytes_max: usize) -> Result<(), Refusal> {
    let hides = |sign: char| {
        (sign.is_control() && !"\r\n\t".contains(sign)) || matches!(sign, '\u{202d}' | '\u{202e}')
    };
    ensure(
        value.len() <= bytes_max && !value.chars().any(hides),
        || invalid(field, reason!("text.format/long", bytes_max)),
    )
}

/// Derives an unguessable id for a new record from the id of the action that creates it.
pub(crate) fn fresh(letter: char, caller: &Caller) -> String {
    format!("{letter}{}", hex::encode(&caller.action_id[..8]))
}

/// Refuses the action if the id from `fresh` is already taken.
pub(crate) fn require_free(is_free: bool) -> Result<(), Refusal> {
    ensure(is_free, || precond(reason!("id.taken")))
}

/// Validates a user-chosen name: it must not contain invisible or direction-changing characters.
/// The joiners that Persian and Indic names need are allowed after such letters.
pub(crate) fn name(field: &str, value: &str) -> Result<(), Refusal> {
    text(field, value)?;
    let before = std::iter::once(' ').chain(value.chars());
    let hides = before
        .zip(value.chars())
        .any(|(before, letter)| match letter {
            '\u{200c}' | '\u{200d}' => before < '\u{600}',
            '\u{ad}'
            | '\u{200b}'..='\u{200f}'
            | '\u{2028}'..='\u{202e}'
            | '\u{2060}'..='\u{206f}'
            | '\u{feff}' => true,
            _ => false,
        });
    ensure(!hides && !value.trim_ascii().is_empty(), || {
        invalid(field, reason!("name.format"))
    })
}

/// Validates a member's name in a guard, where it may be encrypted.
pub(crate) fn member_name(field: &str, value: &str) -> Result<(), Refusal> {
    let fits = |encrypted| personal::clear_bytes("Member", &encrypted) <= TEXT_BYTES_MAX;
    if Encrypted::parse(value).is_some_and(fits) {
        return Ok(());
    }
    name(field, value)
}

/// Checks that a key, hash or transaction id is exactly 32 bytes long.
pub(crate) fn bytes32(field: &str, value: &[u8]) -> Result<(), Refusal> {
    ensure(value.len() == DIGEST_BYTES, || {
        invalid(
            field,
            reason!(
                "bytes.length/exact",
                bytes = DIGEST_BYTES,
                length = value.len()
            ),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_id_can_escape_its_key() {
        for bad in ["", "a/b", "a:b", "A", "a\0", "../x", "ü", &"a".repeat(33)] {
            assert!(id("id", bad).is_err(), "{bad:?}");
            assert!(slot("slot", &format!("{bad}/")).is_err());
        }
        assert!(id("id", "m1-a").is_ok());
        assert!(slot("slot", "A1").is_ok());
        assert!(text("name", "line\nbreak").is_err());
        assert!(currency("currency", "eur").is_err());
    }
}
