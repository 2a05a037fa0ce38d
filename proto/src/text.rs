//! Encrypted texts, and how to find the texts of a message.
//!
//! An encrypted text takes the place of the clear one in the same string field, and may end up
//! inside a longer text, such as `cash paid in: [encrypted:…]`. It has the form
//! `[encrypted:KEY:DATA]`. `KEY` is the id of a [`TextKey`]. `DATA` is URL-safe base64 of a
//! [`commitment`] to the text and a padded [`TextContent`](crate::v1::TextContent) under
//! AES-256-GCM, followed by the [tag](TextField::tag) of the field that it is for, if it is for one.
//! Nothing here holds a key; `dctrl_auth::text_cipher` encrypts and decrypts.

use std::fmt;

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use prost::Message;
use ring::digest::{SHA256, digest};

use crate::claim::parts;
pub use crate::v1::Privacy;
use crate::v1::{TextKey, TextKeyKind, TextOwner};

/// What a reader sees in the place of a text whose key was destroyed.
pub const ERASED: &str = "[erased]";
/// What a reader sees in the place of a text that is not meant for them.
pub const NOT_FOR_READER: &str = "[encrypted]";
/// A reply has this metadata if another node could have decrypted more of it.
pub const ELSEWHERE_HEADER: &str = "dctrl-ask-custodian";

/// How an encrypted text begins.
pub const START: &str = "[encrypted:";
/// The content is padded to a multiple of this, which hides the exact length of short texts.
pub const PADDING_BYTES: usize = 32;

const AUTHENTICATION_BYTES: usize = 16;
const FIELD_TAG_BYTES: usize = 4;
const ELSEWHERE: &str = "[encrypted: read it at ";
const KEY_ID_DIGITS: usize = 16;
const COMMITMENT_BYTES: usize = 32;

/// A string field of a message.
#[derive(Debug)]
pub struct TextField {
    /// The message's name, such as `MessagePost`.
    pub message: &'static str,
    /// The field's name, such as `text`.
    pub name: &'static str,
    /// The field's declared privacy. Only fields of actions have to declare one.
    pub privacy: Privacy,
}

impl TextField {
    /// Whether an action's field is encrypted before it is signed.
    #[must_use]
    pub fn is_private(&self) -> bool {
        matches!(self.privacy, Privacy::Personal | Privacy::Group)
    }

    /// Binds a ciphertext to this field. Everybody can read it, and changing it spoils the text.
    #[must_use]
    pub fn tag(&self) -> Vec<u8> {
        let names = [self.message.as_bytes(), self.name.as_bytes()];
        digest(&SHA256, &parts(b"dctrl/text-field/1\0", &names)).as_ref()[..FIELD_TAG_BYTES]
            .to_vec()
    }
}

/// Takes a text and its field, and may change the text.
pub type Visit<'v> = dyn FnMut(&TextField, &mut String) + 'v;

/// A message whose texts can be listed and changed.
pub trait Texts {
    /// Visits every string at any depth, except the ids of members, sites and machines.
    fn texts(&mut self, visit: &mut Visit<'_>);
}

impl<T: Texts> Texts for Vec<T> {
    fn texts(&mut self, visit: &mut Visit<'_>) {
        for one in self {
            one.texts(visit);
        }
    }
}

pub use generated::PRIVATE_FIELDS;

#[allow(clippy::too_many_lines, reason = "generated from the .proto files")]
mod generated {
    use super::{Privacy, TextField, Texts, Visit};

    include!(concat!(env!("OUT_DIR"), "/texts.rs"));
}

/// The parsed parts of an encrypted text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Encrypted {
    /// The id of its key.
    pub key_id: String,
    /// See [`commitment`].
    pub commitment: [u8; COMMITMENT_BYTES],
    /// The ciphertext, including its authentication tag and the tag of its field.
    pub ciphertext: Vec<u8>,
}

impl Encrypted {
    /// Parses a string that consists of exactly one encrypted text.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let (key_id, data) = text
            .strip_prefix(START)?
            .strip_suffix(']')?
            .split_once(':')?;
        let is_digit = |byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
        if key_id.len() != KEY_ID_DIGITS || !key_id.bytes().all(is_digit) {
            return None;
        }
        let data = URL_SAFE_NO_PAD.decode(data).ok()?;
        let (commitment, ciphertext) = data.split_first_chunk()?;
        Some(Self {
            key_id: key_id.to_owned(),
            commitment: *commitment,
            ciphertext: ciphertext.to_vec(),
        })
    }

    /// The ciphertext proper, and the [`TextField::tag`]. That is empty for the name of a group, for
    /// a text that was encrypted where it is stored, and before protocol version 4.
    #[must_use]
    pub fn split(&self) -> (&[u8], &[u8]) {
        let length = self.ciphertext.len();
        let has_tag = length % PADDING_BYTES == AUTHENTICATION_BYTES + FIELD_TAG_BYTES;
        (self.ciphertext).split_at(length - if has_tag { FIELD_TAG_BYTES } else { 0 })
    }

    /// Whether this is the text that was encrypted. That can be checked without the key.
    #[must_use]
    pub fn commits_to(&self, salt: &[u8], text: &str) -> bool {
        self.commitment == commitment(salt, text)
    }
}

impl fmt::Display for Encrypted {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let data = URL_SAFE_NO_PAD.encode([&self.commitment[..], &self.ciphertext].concat());
        write!(f, "{START}{}:{data}]", self.key_id)
    }
}

/// A hash that fixes a text, so that no data custodian can show two readers different texts. It
/// reveals nothing without the salt, which is encrypted together with the text.
#[must_use]
pub fn commitment(salt: &[u8], text: &str) -> [u8; COMMITMENT_BYTES] {
    let mut hash = [0; COMMITMENT_BYTES];
    let bytes = parts(b"dctrl/text/1\0", &[salt, text.as_bytes()]);
    hash.copy_from_slice(digest(&SHA256, &bytes).as_ref());
    hash
}

/// Whether a text is one encrypted text and nothing else.
#[must_use]
pub fn is_encrypted(text: &str) -> bool {
    Encrypted::parse(text).is_some()
}

/// Whether any part of a text is encrypted.
#[must_use]
pub fn has_encrypted(text: &str) -> bool {
    let mut rest = text.to_owned();
    replace(&mut rest, |_| String::new());
    rest != text
}

/// Whether a text still has to be encrypted.
#[must_use]
pub fn is_clear(text: &str) -> bool {
    !text.is_empty() && text != ERASED && !is_encrypted(text)
}

/// What a reader sees in the place of a text whose key only these nodes have.
#[must_use]
pub fn elsewhere(nodes: &[&str]) -> String {
    format!("{ELSEWHERE}{}]", nodes.join(" or "))
}

/// Whether a node has put this in the place of a text that it could not or would not decrypt.
#[must_use]
pub fn is_withheld(text: &str) -> bool {
    text == NOT_FOR_READER || (text.starts_with(ELSEWHERE) && text.ends_with(']'))
}

/// Replaces each encrypted part of a text. What `with` returns is not searched again.
pub fn replace(text: &mut String, mut with: impl FnMut(&Encrypted) -> String) {
    if !text.contains(START) {
        return;
    }
    let mut replaced = String::new();
    for piece in text.split_inclusive(']') {
        let found = piece
            .rfind('[')
            .map(|at| (at, Encrypted::parse(&piece[at..])));
        if let Some((at, Some(encrypted))) = found {
            replaced += &piece[..at];
            replaced += &with(&encrypted);
        } else {
            replaced += piece;
        }
    }
    *text = replaced;
}

impl TextKey {
    /// The id of the key with this check value. It covers the owner, so that nobody can take an id
    /// away from another owner.
    #[must_use]
    pub fn id_of(owner: &TextOwner, check: &[u8]) -> String {
        let bytes = parts(b"dctrl/text-key-id/1\0", &[&owner.encode_to_vec(), check]);
        hex::encode(&digest(&SHA256, &bytes).as_ref()[..KEY_ID_DIGITS / 2])
    }

    /// The owner of the texts that this key encrypts.
    #[must_use]
    pub fn owner(&self) -> TextOwner {
        self.owner.clone().unwrap_or_default()
    }
}

impl TextOwner {
    /// The name under which its keys are filed: the member's id, or else the site's after `@`, or
    /// after `#` for its access log.
    #[must_use]
    pub fn name(&self) -> String {
        match self.member_id.as_str() {
            "" if self.kind() == TextKeyKind::Log => format!("#{}", self.site_id),
            "" => format!("@{}", self.site_id),
            id => id.to_owned(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::v1::{PromiseEdit, PromiseFields};

    fn example() -> Encrypted {
        Encrypted {
            key_id: "0123456789abcdef".to_owned(),
            commitment: commitment(b"salt", "pizza"),
            ciphertext: vec![0xfb; 40],
        }
    }

    #[test]
    fn only_the_whole_form_counts_as_encrypted() {
        let text = example().to_string();
        assert_eq!(Encrypted::parse(&text), Some(example()));
        assert!(example().commits_to(b"salt", "pizza") && !example().commits_to(b"sal", "tpizza"));
        let near_misses = [
            format!(" {text}"),
            text.replace("abcdef:", "ABCDEF:"),
            text.replace(']', "=]"),
        ];
        for other in near_misses
            .iter()
            .chain([&"[encrypted:0123456789abcdef:AA]".to_owned()])
        {
            assert!(is_clear(other), "{other}");
        }
    }

    #[test]
    fn encrypted_parts_are_replaced_once_and_the_rest_stays() {
        let one = example();
        let mut text = format!("[ä] “{one}” on [[encrypted:{one}]");
        replace(&mut text, |found| format!("<{}>", found.key_id));
        assert_eq!(
            text,
            "[ä] “<0123456789abcdef>” on [[encrypted:<0123456789abcdef>]"
        );
    }

    #[test]
    fn texts_are_visited_at_any_depth_with_what_their_fields_declare() {
        let mut edit = PromiseEdit {
            after: Some(PromiseFields {
                tags: vec!["one".to_owned(), "two".to_owned()],
                ..PromiseFields::default()
            }),
            ..PromiseEdit::default()
        };
        let mut private = Vec::new();
        edit.texts(&mut |field, _| private.extend(field.is_private().then_some(field.name)));
        assert_eq!(private, ["title", "notes", "tags", "tags"]);
    }
}
