//! The boxes of CURVE: sealed for one key by another (NaCl's `crypto_box`).

use dryoc::{
    classic::crypto_box::{
        crypto_box_beforenm, crypto_box_easy_afternm, crypto_box_open_easy_afternm,
    },
    constants::CRYPTO_BOX_MACBYTES,
};
use zeroize::Zeroizing;

use super::silence::Silence;

/// What seals and opens between two keys.
pub(super) struct SecretBox(Zeroizing<[u8; 32]>);

impl std::fmt::Debug for SecretBox {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("SecretBox(..)")
    }
}

impl SecretBox {
    /// Between their public key and our secret one.
    ///
    /// # Errors
    /// Theirs is no key of anybody.
    pub(super) fn between(theirs: &[u8; 32], ours: &[u8; 32]) -> Result<Self, Silence> {
        let shared = crypto_box_beforenm(theirs, ours);
        Ok(Self(Zeroizing::new(shared.map_err(|_| Silence::Stranger)?)))
    }

    /// `plain`, sealed.
    pub(super) fn seal(&self, nonce: &[u8; 24], plain: &[u8]) -> Vec<u8> {
        let mut sealed = vec![0; plain.len() + CRYPTO_BOX_MACBYTES];
        let done = crypto_box_easy_afternm(&mut sealed, plain, nonce, &self.0);
        done.expect("a frame is far shorter than a box may be");
        sealed
    }

    /// What was sealed, if it was sealed between the same keys.
    pub(super) fn open(&self, nonce: &[u8; 24], sealed: &[u8]) -> Option<Vec<u8>> {
        let mut plain = vec![0; sealed.len().checked_sub(CRYPTO_BOX_MACBYTES)?];
        crypto_box_open_easy_afternm(&mut plain, sealed, nonce, &self.0).ok()?;
        Some(plain)
    }

    /// What was sealed behind its number.
    pub(super) fn open_numbered(&self, prefix: &[u8; 16], bytes: &[u8]) -> Option<Vec<u8>> {
        let (number, sealed) = bytes.split_first_chunk()?;
        let nonce = short_nonce(prefix, u64::from_be_bytes(*number));
        self.open(&nonce, sealed)
    }
}

/// A nonce of a step's name and a number.
pub(super) fn short_nonce(prefix: &[u8; 16], number: u64) -> [u8; 24] {
    let mut nonce = [0; 24];
    nonce[..16].copy_from_slice(prefix);
    nonce[16..].copy_from_slice(&number.to_be_bytes());
    nonce
}

/// A nonce of a step's name and 16 bytes that nobody has used.
pub(super) fn long_nonce(prefix: &[u8; 8], random: &[u8]) -> [u8; 24] {
    let mut nonce = [0; 24];
    nonce[..8].copy_from_slice(prefix);
    nonce[8..].copy_from_slice(random);
    nonce
}

/// Fresh random bytes.
pub(super) fn random<const N: usize>() -> Result<[u8; N], Silence> {
    let mut bytes = [0; N];
    let filled = getrandom::fill(&mut bytes);
    filled.map_err(|error| Silence::Broken(std::io::Error::other(error.to_string())))?;
    Ok(bytes)
}
