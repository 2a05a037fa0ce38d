//! Encrypts a site's files: `FilePut.key` in `file.proto`.
//!
//! A stream cipher keeps the length, and lets a node serve any range. It needs no authentication,
//! because the ledger has the digest of the encrypted bytes.

use aes::cipher::{KeyIvInit, StreamCipher, StreamCipherSeek};

use crate::random;

/// The key of one file.
#[derive(Clone, Copy)]
pub struct FileKey {
    key: [u8; 32],
    /// Tells the file from its thumbnails.
    part: u64,
}

impl FileKey {
    /// A new one. It must encrypt only one file.
    #[must_use]
    pub fn generate() -> Self {
        Self {
            key: random(),
            part: 0,
        }
    }

    /// `None` unless this is a key's text in clear.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let mut key = [0; 32];
        hex::decode_to_slice(text, &mut key).ok()?;
        Some(Self { key, part: 0 })
    }

    /// What [`Self::parse`] reads.
    #[must_use]
    pub fn text(&self) -> String {
        hex::encode(self.key)
    }

    /// The key for the file's thumbnail of this size.
    #[must_use]
    pub fn for_thumbnail(self, side: u32) -> Self {
        Self {
            part: side.into(),
            ..self
        }
    }

    /// Encrypts or decrypts the bytes that begin at `offset` in the file.
    pub fn apply(&self, offset: u64, bytes: &mut [u8]) {
        let counter = (u128::from(self.part) << 64).to_be_bytes();
        let mut cipher = ctr::Ctr64BE::<aes::Aes256>::new(&self.key.into(), &counter.into());
        cipher.seek(offset);
        cipher.apply_keystream(bytes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_range_decrypts_by_itself_and_a_thumbnail_has_its_own_stream() {
        let (key, clear) = (FileKey::generate(), Vec::from_iter(0..100));
        let [mut file, mut small] = [clear.clone(), clear.clone()];
        key.apply(0, &mut file);
        key.for_thumbnail(64).apply(0, &mut small);
        assert!(file != clear && file != small);
        FileKey::parse(&key.text())
            .unwrap()
            .apply(37, &mut file[37..]);
        assert_eq!(file[37..], clear[37..]);
    }
}
