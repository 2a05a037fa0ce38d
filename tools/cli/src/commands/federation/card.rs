//! A card: what others may know of an operator's part of a federation.
//!
//! Every key on the card signs the whole card: that shows who holds the keys,
//! and that nobody has changed the card on its way. What is signed is the
//! content, written anew, so that line ends and spaces of the file do not count.

use std::{fmt, path::Path};

use dctrl_auth::Identity;
use dctrl_host::settings::spelling;
use ring::signature::{ED25519, UnparsedPublicKey};
use serde::{Deserialize, Serialize, de::Error as _};

use super::network::Network;

/// What `kind` must say.
const KIND: &str = "dctrl-card/1";
/// What a signature of a card begins with.
const DOMAIN: &[u8] = b"dctrl/card/1\0";
/// Longest card, bytes: some thousand machines.
const BYTES_MAX: u64 = 1024 * 1024;

/// Bytes that stand in a card in hexadecimal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Hex<const N: usize>(pub(super) [u8; N]);

impl<const N: usize> fmt::Display for Hex<N> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&hex::encode(self.0))
    }
}

impl<const N: usize> Serialize for Hex<N> {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl<'de, const N: usize> Deserialize<'de> for Hex<N> {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let text = String::deserialize(from)?;
        let mut bytes = [0; N];
        hex::decode_to_slice(&text, &mut bytes).map_err(|_| {
            D::Error::custom(format!("{text:?} is not {} hexadecimal digits", 2 * N))
        })?;
        Ok(Self(bytes))
    }
}

/// A card with the signatures of all keys on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Card {
    kind: String,
    /// What is signed.
    pub(super) card: Content,
    /// In the order of [`Content::keys`].
    signatures: Vec<Hex<64>>,
}

/// What a card says.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Content {
    pub(super) network: Network,
    /// By the clock of whoever made it.
    pub(super) signed_at_ms: u64,
    /// The person who made it.
    pub(super) member: Person,
    /// None for a person without a node.
    pub(super) node: Option<Node>,
    pub(super) machines: Vec<Machine>,
}

/// A person.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Person {
    pub(super) id: String,
    /// For people.
    pub(super) name: String,
    pub(super) key: Hex<32>,
    /// Fingerprint of the person's key in the wallet, of a copayer.
    pub(super) copayer: Option<Hex<4>>,
}

/// A node, and where others reach it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Node {
    pub(super) name: String,
    pub(super) key: Hex<32>,
    pub(super) curve_key: Hex<32>,
    pub(super) gossip: String,
    pub(super) bus: String,
    pub(super) door: String,
}

impl Node {
    /// Where others reach it.
    pub(super) fn endpoints(&self) -> [&str; 3] {
        [&self.gossip, &self.bus, &self.door]
    }
}

/// A vending machine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Machine {
    pub(super) id: String,
    pub(super) key: Hex<32>,
    pub(super) curve_key: Hex<32>,
}

impl Content {
    /// All keys that sign, with whose they are: the member's, the node's, those
    /// of the machines.
    fn keys(&self) -> Vec<(String, Hex<32>)> {
        let member = (format!("member {}", self.member.id), self.member.key);
        let node = self.node.iter();
        let node = node.map(|node| (format!("node {}", node.name), node.key));
        let machines = self.machines.iter();
        let machines = machines.map(|one| (format!("machine {}", one.id), one.key));
        [member].into_iter().chain(node).chain(machines).collect()
    }

    fn signed_bytes(&self) -> Vec<u8> {
        let content = serde_json::to_vec(self).expect("a card has text and numbers only");
        [DOMAIN, &content].concat()
    }
}

impl Card {
    /// Signs a card with the keys that are on it, in the order of
    /// [`Content::keys`].
    pub(super) fn sign(card: Content, with: &[&Identity]) -> Self {
        let bytes = card.signed_bytes();
        let keys: Vec<_> = card.keys().into_iter().map(|(_, key)| key.0).collect();
        let held: Vec<_> = with.iter().map(|one| one.public_key()).collect();
        assert_eq!(keys, held, "each key of a card signs it");
        Self {
            kind: KIND.to_owned(),
            signatures: with.iter().map(|one| Hex(one.sign(&bytes))).collect(),
            card,
        }
    }

    /// Reads a card in every encoding, and checks that each key has signed it.
    ///
    /// # Errors
    /// What is wrong with it, as a sentence without its subject.
    pub(super) fn read(file: &Path) -> Result<Self, String> {
        let unreadable = |error: std::io::Error| format!("cannot be read: {error}");
        let length = std::fs::metadata(file).map_err(unreadable)?.len();
        if length > BYTES_MAX {
            return Err(format!("is no card: it has {length} bytes"));
        }
        let bytes = std::fs::read(file).map_err(unreadable)?;
        let text = spelling::text(&bytes).map_err(|_| "is no card: it is no text".to_owned())?;
        Self::parse(&text)
    }

    fn parse(text: &str) -> Result<Self, String> {
        if ["\"curve_secret\"", "\"xprv\""]
            .iter()
            .any(|one| text.contains(one))
        {
            return Err(
                "has a private key: it is no card. Keep it to yourself, and send the file \
                 that ends in .card.json"
                    .to_owned(),
            );
        }
        // A chat or a mail may have put something around it.
        let around = text.find('{').zip(text.rfind('}'));
        let bare = around.and_then(|(start, end)| text.get(start..=end));
        let read: Result<Self, _> = serde_json::from_str(bare.unwrap_or(text));
        let card = read.map_err(|error| format!("is no card: {error}"))?;
        if card.kind != KIND {
            let kind = &card.kind;
            return Err(format!(
                "is of kind {kind:?}, not {KIND:?}: is it of another version?"
            ));
        }
        card.verify()?;
        Ok(card)
    }

    fn verify(&self) -> Result<(), String> {
        let (bytes, keys) = (self.card.signed_bytes(), self.card.keys());
        let changed = "it was changed on its way; have it sent again";
        if self.signatures.len() != keys.len() {
            return Err(format!(
                "has {} signatures for {} keys: {changed}",
                self.signatures.len(),
                keys.len()
            ));
        }
        let holds = |key: &Hex<32>, signature: &Hex<64>| {
            let key = UnparsedPublicKey::new(&ED25519, key.0);
            key.verify(&bytes, &signature.0).is_ok()
        };
        let mut wrong = keys.iter().zip(&self.signatures);
        match wrong.find(|((_, key), signature)| !holds(key, signature)) {
            Some(((whose, _), _)) => Err(format!("is not signed by the key of {whose}: {changed}")),
            None => Ok(()),
        }
    }

    /// What the file of a card holds.
    pub(super) fn to_text(&self) -> String {
        let text = serde_json::to_string_pretty(self);
        text.expect("a card has text and numbers only") + "\n"
    }
}

#[cfg(test)]
pub(super) mod tests;
