//! AES-256-GCM, and Argon2id for what people choose.

use argon2::{Algorithm, Argon2, Params, Version};
use dctrl_auth::random;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;
use zeroize::Zeroizing;

pub(crate) type Key = Zeroizing<[u8; 32]>;

fn aead(key: &Key) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&AES_256_GCM, &**key).expect("a key has 32 bytes"))
}

/// A random nonce, the ciphertext and its tag.
pub(crate) fn seal(key: &Key, plain: &[u8]) -> Vec<u8> {
    let nonce = random::<NONCE_LEN>();
    let mut sealed = [&nonce, plain].concat();
    let nonce = Nonce::assume_unique_for_key(nonce);
    let tag = aead(key).seal_in_place_separate_tag(nonce, Aad::empty(), &mut sealed[NONCE_LEN..]);
    sealed.extend(tag.expect("a vault is far below 64 GiB").as_ref());
    sealed
}

/// Nothing for another key, or other bytes.
pub(crate) fn open(key: &Key, sealed: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
    let (nonce, rest) = sealed.split_first_chunk()?;
    let mut plain = Zeroizing::new(rest.to_vec());
    let nonce = Nonce::assume_unique_for_key(*nonce);
    let length = aead(key)
        .open_in_place(nonce, Aad::empty(), &mut plain)
        .ok()?
        .len();
    plain.truncate(length);
    Some(plain)
}

/// Memory of Argon2id, KiB, and passes over it. Both are a part of the file's format.
const MEMORY_KIB: u32 = 32 * 1024;
const PASSES: u32 = 3;

/// What makes the key of one password differ from that of an equal one.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Salt(#[serde(with = "hex")] [u8; 16]);

impl Salt {
    pub(crate) fn fresh() -> Self {
        Self(random())
    }

    /// The same for an `é` of one character or of two, as keyboards differ in that.
    pub(crate) fn stretch(&self, password: &str) -> Key {
        let mut normal = Zeroizing::new(String::with_capacity(3 * password.len()));
        normal.extend(password.nfkc());
        let mut key = Key::default();
        Params::new(MEMORY_KIB, PASSES, 1, None)
            .map(|params| Argon2::new(Algorithm::Argon2id, Version::V0x13, params))
            .and_then(|argon| argon.hash_password_into(normal.as_bytes(), &self.0, &mut *key))
            .expect("the parameters are fit");
        key
    }
}
