//! Encrypts a message for an X25519 key, so that its length says little.

use dryoc::classic::crypto_box::{crypto_box_seal, crypto_box_seal_open};
use dryoc::constants::CRYPTO_BOX_SEALBYTES;
use prost::Message;

use crate::curve_public_of;

/// A batch of some 25 entries is as long as an empty one, and a request as long as any other.
const PADDING_BYTES: usize = 2_048;

/// `None` if the key is not valid.
#[must_use]
pub fn seal(public_key: &[u8], message: &impl Message) -> Option<Vec<u8>> {
    let mut plain = message.encode_length_delimited_to_vec();
    plain.resize(plain.len().next_multiple_of(PADDING_BYTES), 0);
    let mut sealed = vec![0; plain.len() + CRYPTO_BOX_SEALBYTES];
    crypto_box_seal(&mut sealed, &plain, public_key.try_into().ok()?).ok()?;
    Some(sealed)
}

/// `None` if it was changed, or is for another key.
#[must_use]
pub fn open<M: Message + Default>(secret: &[u8; 32], sealed: &[u8]) -> Option<M> {
    let mut plain = vec![0; sealed.len().checked_sub(CRYPTO_BOX_SEALBYTES)?];
    crypto_box_seal_open(&mut plain, sealed, &curve_public_of(secret), secret).ok()?;
    M::decode_length_delimited(&*plain).ok()
}
