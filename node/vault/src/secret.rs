//! Secret text that must not end up in a log or in freed memory.

use std::fmt;

use dctrl_auth::random;
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use subtle::ConstantTimeEq;
use zeroize::{Zeroize, Zeroizing};

/// A string that is wiped on drop and compared in constant time.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Secret(String);

impl Secret {
    /// 256 random bits in hexadecimal.
    #[must_use]
    pub fn fresh() -> Self {
        Self(hex::encode(Zeroizing::new(random::<32>())))
    }

    /// The text itself.
    #[must_use]
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// A key that follows from it, if it is random.
    pub(crate) fn key(&self) -> Zeroizing<[u8; 32]> {
        let mut key = Zeroizing::new([0; 32]);
        key.copy_from_slice(digest(&SHA256, self.0.as_bytes()).as_ref());
        key
    }

    /// What it is kept and found under, if it is random.
    pub(crate) fn name(&self) -> String {
        hex::encode(&digest(&SHA256, &*self.key()).as_ref()[..16])
    }
}

impl<T: Into<String>> From<T> for Secret {
    fn from(text: T) -> Self {
        Self(text.into())
    }
}

impl PartialEq for Secret {
    fn eq(&self, other: &Self) -> bool {
        self.0.as_bytes().ct_eq(other.0.as_bytes()).into()
    }
}

impl fmt::Debug for Secret {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Secret(..)")
    }
}

impl Drop for Secret {
    fn drop(&mut self) {
        self.0.zeroize();
    }
}
