//! Short codes by which people tell each other which key they mean, from one screen to the
//! next.
//!
//! A code is 40 bits of the key's digest, as eight characters of Crockford's base 32. To find
//! another key with the same code, an attacker must try about 2^40 keys in the few minutes for
//! which it is valid.

use ring::digest::{SHA256, digest};

/// Without letters that look like others.
const LETTERS: &[u8; 32] = b"0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const DOMAIN: &[u8] = b"dctrl/key-code/1\0";
/// Bits of the digest in a code, and of one letter.
const BITS: u32 = 40;
const LETTER_BITS: u32 = 5;

/// The code of a public key, such as `K7QM-3XWP`.
#[must_use]
pub fn of(key: &[u8; 32]) -> String {
    let digest = digest(&SHA256, &[DOMAIN, key].concat());
    let number = digest
        .as_ref()
        .iter()
        .take(5)
        .fold(0_u64, |all, byte| all << 8 | u64::from(*byte));
    let letter = |index: u32| {
        let at = number >> (BITS - LETTER_BITS * (index + 1)) & 31;
        char::from(LETTERS[usize::try_from(at).unwrap_or_default()])
    };
    let first: String = (0..4).map(letter).collect();
    let rest: String = (4..8).map(letter).collect();
    format!("{first}-{rest}")
}

/// An 80-bit code, for a key that stays pending for days.
#[must_use]
pub fn long(key: &[u8; 32]) -> String {
    let mut hashed = [0; 32];
    hashed.copy_from_slice(digest(&SHA256, key).as_ref());
    format!("{}-{}", of(key), of(&hashed))
}

/// Normalises a typed code: its case, separators, and letters that look like digits.
#[must_use]
pub fn typed(text: &str) -> String {
    let letters = text.chars().filter(char::is_ascii_alphanumeric);
    let one = |letter: char| match letter.to_ascii_uppercase() {
        'O' => '0',
        'I' | 'L' => '1',
        other => other,
    };
    letters.map(one).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_the_same_however_it_is_typed() {
        let code = of(&[7; 32]);
        assert_eq!((code.len(), code.as_bytes()[4]), (9, b'-'));
        assert_eq!(typed(&code), typed(&format!(" {} ", code.to_lowercase())));
        assert_eq!(typed("o1l-i"), "0111");
        assert_ne!(code, of(&[8; 32]));
        let long = long(&[7; 32]);
        assert!(long.len() == 19 && long.starts_with(&code) && !long.ends_with(&code));
    }
}
