//! Encrypts and decrypts personal texts. `dctrl_proto::text` describes the format.
//!
//! Encryption is deterministic for one context, so that a request which is repeated has the same
//! bytes. The salt is a keyed hash of everything that is encrypted, and the nonce follows from it.

use std::collections::BTreeMap;

use dctrl_proto::text::{Encrypted, PADDING_BYTES, commitment};
use dctrl_proto::v1::{
    DataKeeper, TextContent, TextKey, TextKeyAdd, TextKeyKind, TextOwner, TextReaders,
};
use prost::Message;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::digest::{SHA256, digest};
use ring::hmac;

use crate::sealed::{self, Key};
use crate::{curve_public_of, random};

const SALT_BYTES: usize = 16;

/// Shows that a key is this owner's. A wrap that somebody has copied from another owner fails it.
fn check(key: &Key, owner: &TextOwner) -> Vec<u8> {
    let bytes =
        zeroize::Zeroizing::new([b"dctrl/text-key/1\0", &key[..], &owner.encode_to_vec()].concat());
    digest(&SHA256, &bytes).as_ref().to_vec()
}

/// A text key that is ready for use.
#[derive(Clone)]
pub struct TextCipher {
    key_id: String,
    cipher: LessSafeKey,
    salts: hmac::Key,
    /// Opens what doors have encrypted for the public key that follows from it.
    pub(crate) log_secret: Key,
}

impl TextCipher {
    fn new(key_id: String, key: &Key) -> Self {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &key[..]);
        let cipher = UnboundKey::new(&AES_256_GCM, hmac::sign(&key, b"cipher").as_ref());
        let mut log_secret = Key::default();
        log_secret.copy_from_slice(hmac::sign(&key, b"log").as_ref());
        Self {
            key_id,
            log_secret,
            cipher: LessSafeKey::new(cipher.expect("SHA-256 has 32 bytes")),
            salts: hmac::Key::new(hmac::HMAC_SHA256, hmac::sign(&key, b"salts").as_ref()),
        }
    }

    /// Makes a new key, and the action that gives it to these data custodians.
    #[must_use]
    pub fn generate(owner: &TextOwner, custodians: &[DataKeeper]) -> (Self, TextKeyAdd) {
        let key = Key::new(random());
        let mut add = TextKeyAdd {
            owner: Some(owner.clone()),
            check: check(&key, owner),
            wraps: custodians
                .iter()
                .filter_map(|one| sealed::wrap(&key, one))
                .collect(),
            public_key: Vec::new(),
        };
        let cipher = Self::new(TextKey::id_of(owner, &add.check), &key);
        if owner.kind() == TextKeyKind::Log {
            add.public_key = curve_public_of(&cipher.log_secret).to_vec();
        }
        (cipher, add)
    }

    /// Encrypts a text, and returns its salt too. Equal texts give equal results only for the same
    /// readers and `context`. `field_tag` is empty, or that of the only field that may take it.
    ///
    /// # Panics
    /// Never: AES-GCM takes far longer texts than an action can have.
    #[must_use]
    pub fn encrypt(
        &self,
        text: &str,
        readers: &TextReaders,
        context: &[u8],
        field_tag: &[u8],
    ) -> (Encrypted, Vec<u8>) {
        let mut content = TextContent {
            text: text.to_owned(),
            // The tag goes into the salt, so that no nonce is used with two tags.
            salt: [context, field_tag].concat(),
            readers: Some(readers.clone()),
        };
        content.salt =
            hmac::sign(&self.salts, &content.encode_to_vec()).as_ref()[..SALT_BYTES].to_vec();
        let commitment = commitment(&content.salt, text);
        let mut ciphertext = content.encode_length_delimited_to_vec();
        ciphertext.resize(ciphertext.len().next_multiple_of(PADDING_BYTES), 0);
        let sealed = self.cipher.seal_in_place_append_tag(
            nonce(&commitment),
            Aad::from([&commitment, field_tag].concat()),
            &mut ciphertext,
        );
        sealed.expect("a text is short");
        ciphertext.extend(field_tag);
        (
            Encrypted {
                key_id: self.key_id.clone(),
                commitment,
                ciphertext,
            },
            content.salt,
        )
    }

    /// `None` if the text was changed, is under another key, or is not the one that it commits to.
    #[must_use]
    pub fn decrypt(&self, encrypted: &Encrypted) -> Option<TextContent> {
        let ((bytes, field_tag), commitment) = (encrypted.split(), encrypted.commitment);
        let (mut bytes, bound) = (bytes.to_vec(), Aad::from([&commitment, field_tag].concat()));
        let padded = self
            .cipher
            .open_in_place(nonce(&commitment), bound, &mut bytes)
            .ok()?;
        let content = TextContent::decode_length_delimited(&*padded).ok()?;
        encrypted
            .commits_to(&content.salt, &content.text)
            .then_some(content)
    }
}

fn nonce(commitment: &[u8; 32]) -> Nonce {
    let mut nonce = [0; NONCE_LEN];
    nonce.copy_from_slice(&commitment[..NONCE_LEN]);
    Nonce::assume_unique_for_key(nonce)
}

/// The keys that an unsealed vault lends to its node.
#[derive(Default)]
pub struct Keyring {
    /// The vault's own secret keys, which unwrap the text keys that it has not taken in yet.
    pub own: Vec<Key>,
    /// The text keys that it has taken in, by id.
    pub taken: BTreeMap<String, Key>,
}

impl Keyring {
    /// Whether this is a public key of the vault.
    #[must_use]
    pub fn is_for(&self, public: &[u8]) -> bool {
        self.own.iter().any(|own| curve_public_of(own) == public)
    }

    /// The secret of a text key, if this vault was given it.
    #[must_use]
    pub fn secret(&self, key: &TextKey) -> Option<Key> {
        let owner = key.owner();
        let unwrapped = self.own.iter().flat_map(|own| {
            let public = curve_public_of(own);
            let wraps = key.wraps.iter().filter(move |wrap| wrap.key == public);
            wraps.filter_map(|wrap| sealed::unwrap(wrap, own))
        });
        self.taken
            .get(&key.id)
            .cloned()
            .into_iter()
            .chain(unwrapped)
            .find(|secret| check(secret, &owner) == key.check)
    }

    /// The cipher for a text key, if this vault was given its secret.
    #[must_use]
    pub fn cipher(&self, key: &TextKey) -> Option<TextCipher> {
        Some(TextCipher::new(key.id.clone(), &self.secret(key)?))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn owner(member_id: &str) -> TextOwner {
        TextOwner {
            member_id: member_id.into(),
            ..TextOwner::default()
        }
    }

    #[test]
    fn a_text_comes_back_unless_any_byte_was_changed() {
        let (cipher, _) = TextCipher::generate(&owner("ada"), &[]);
        let (encrypted, salt) = cipher.encrypt("Grüße", &TextReaders::default(), b"one", b"news");
        assert_eq!(encrypted.split().1, b"news");
        assert!(encrypted.commits_to(&salt, "Grüße"));
        assert_eq!(cipher.decrypt(&encrypted).unwrap().text, "Grüße");
        let mut untagged = encrypted.clone();
        untagged.ciphertext = encrypted.split().0.to_vec();
        assert_eq!(cipher.decrypt(&untagged), None);
        for at in 0..encrypted.ciphertext.len() + 32 {
            let mut changed = encrypted.clone();
            *changed
                .commitment
                .iter_mut()
                .chain(&mut changed.ciphertext)
                .nth(at)
                .unwrap() ^= 1;
            assert_eq!(cipher.decrypt(&changed), None, "{at}");
        }
        assert_eq!(
            TextCipher::generate(&owner("ada"), &[])
                .0
                .decrypt(&encrypted),
            None
        );
    }

    #[test]
    fn equal_texts_look_equal_only_in_the_same_context_and_for_the_same_readers() {
        let (cipher, _) = TextCipher::generate(&owner("ada"), &[]);
        let encrypt = |text, staff, context| {
            cipher
                .encrypt(
                    text,
                    &TextReaders {
                        staff,
                        ..TextReaders::default()
                    },
                    context,
                    &[],
                )
                .0
        };
        let first = encrypt("yes", true, b"one");
        assert_eq!(first, encrypt("yes", true, b"one"));
        assert_ne!(first.commitment, encrypt("yes", true, b"two").commitment);
        assert_ne!(first.commitment, encrypt("yes", false, b"one").commitment);
        assert_eq!(
            first.ciphertext.len(),
            encrypt("no", true, b"one").ciphertext.len()
        );
    }

    #[test]
    fn a_wrap_that_was_copied_to_another_owner_gives_no_key() {
        let keyring = Keyring {
            own: vec![Key::new([7; 32])],
            ..Keyring::default()
        };
        let custodian = DataKeeper {
            key: curve_public_of(&[7; 32]).to_vec(),
            ..DataKeeper::default()
        };
        let (_, add) = TextCipher::generate(&owner("ada"), &[custodian]);
        let key = |member_id| TextKey {
            owner: Some(owner(member_id)),
            check: add.check.clone(),
            wraps: add.wraps.clone(),
            ..TextKey::default()
        };
        assert!(keyring.secret(&key("ada")).is_some());
        assert!(keyring.secret(&key("mallory")).is_none());
    }
}
