//! Describes all actions, and defines an action's id and the bytes that are signed.

use prost::Message;
use ring::digest::{SHA256, digest};

use crate::protocol_version::NEWEST;
use crate::site::Permission;
use crate::text::{Texts, Visit};
use crate::v1::{
    ActionBody, CredentialOrigin, MemberId, Refusal, RefusalCode, SignedAction, SiteId,
};

/// The prefix of the signed bytes, so that an action's signature is never valid for anything else.
pub const SIGNING_DOMAIN: &[u8] = b"dctrl/action/1\0";

/// The maximum size of an encoded [`SignedAction`].
pub const ACTION_BYTES_MAX: usize = 64 * 1024;

/// The length of a request id.
pub const REQUEST_ID_BYTES: usize = 16;

/// The bytes that an action's Ed25519 signature covers.
#[must_use]
pub fn signing_bytes(body: &[u8]) -> Vec<u8> {
    [SIGNING_DOMAIN, body].concat()
}

/// An action's id: SHA-256 of domain, key and body. The signature is left
/// out, so that a re-signed copy is the same action.
#[must_use]
pub fn action_id(action: &SignedAction) -> [u8; 32] {
    let bytes = [b"dctrl/action-id/1\0".as_slice(), &action.key, &action.body].concat();
    let mut id = [0; 32];
    id.copy_from_slice(digest(&SHA256, &bytes).as_ref());
    id
}

impl SignedAction {
    /// When a node first received it, or else `now_ms`.
    #[must_use]
    pub fn received_ms(&self, now_ms: u64) -> u64 {
        match self.received_at_ms {
            0 => now_ms,
            at_ms => at_ms.min(now_ms),
        }
    }

    /// The bytes that a node which receives it now gives to consensus. `name` is the one in its body.
    #[must_use]
    pub fn stamped(&self, name: &str, now_ms: u64) -> Vec<u8> {
        let waits = known(name, NEWEST).is_some_and(|it| it.wait_ms > 0);
        let received_at_ms = if waits { self.received_ms(now_ms) } else { 0 };
        if received_at_ms == self.received_at_ms {
            return self.encode_to_vec();
        }
        let stamped = Self {
            received_at_ms,
            ..self.clone()
        };
        stamped.encode_to_vec()
    }
}

pub use crate::v1::action_options::{Restricted, Retention, Role, Tag};
pub use crate::v1::text_options::Readers;

/// Reads one field of an encoded payload.
type Getter<T> = fn(&[u8]) -> Option<T>;

/// Who may read an action's personal texts, as its option `texts` declares.
#[derive(Debug)]
pub struct DeclaredReaders {
    /// The kind of audience.
    pub kind: Readers,
    /// Reads the site from the payload. `None` means the member's own club.
    pub site: Option<Getter<SiteId>>,
    /// Reads the member from the payload. `None` means the signer.
    pub member: Option<Getter<MemberId>>,
}

/// An action, as the option `(action)` of its payload describes it.
#[derive(Debug)]
pub struct Description {
    /// The action's name, such as `vend.quote`.
    pub name: &'static str,
    /// The message of package `dctrl.v1` that it carries.
    pub payload: &'static str,
    /// The roles in the federation that may sign it.
    pub signers: &'static [Role],
    /// The origins of the keys with which members may sign it.
    pub origins: &'static [CredentialOrigin],
    /// The restricted signers that may sign it too.
    pub open_to: &'static [Restricted],
    /// What nodes and agents need to know to handle it.
    pub tags: &'static [Tag],
    /// Who may read its personal texts.
    pub readers: DeclaredReaders,
    /// The permission that it needs at the site it concerns, instead of one of those roles.
    pub permission: Permission,
    /// How long its receipt and request id are kept.
    pub retention: Retention,
    /// The protocol version that introduced it; see [`protocol_version`](crate::protocol_version).
    pub since_rules: u32,
    /// A one-sentence description for users.
    pub summary: &'static str,
    /// An example payload in JSON.
    pub example: &'static str,
    /// How long a person waits for the motor, lock or relay that it moves; 0 if it moves none.
    pub wait_ms: u64,
    /// Whether its receipt expires after the retention time of the signer's club.
    pub is_trace: bool,
    /// Whether it has fields that are encrypted before it is signed.
    pub has_personal_texts: bool,
    texts: fn(&[u8], &mut Visit<'_>) -> Option<Vec<u8>>,
    encode: fn(&str) -> Result<Vec<u8>, String>,
    decode: fn(&[u8]) -> serde_json::Value,
}

impl Description {
    /// Whether a protocol version has this action.
    #[must_use]
    pub fn is_in(&self, protocol_version: u32) -> bool {
        self.since_rules <= protocol_version
    }

    /// Whether a member may sign it with a key of this origin.
    #[must_use]
    pub fn accepts(&self, origin: CredentialOrigin) -> bool {
        self.origins.contains(&origin)
    }

    /// Whether a restricted signer may sign it.
    #[must_use]
    pub fn is_open_to(&self, signer: Restricted) -> bool {
        self.open_to.contains(&signer)
    }

    /// Whether members can use it only in a federation that has bitcoin.
    #[must_use]
    pub fn needs_wallet(&self) -> bool {
        self.tags.contains(&Tag::NeedsWallet)
    }

    /// Whether somebody asks for a movement with it, so that it happens at once or not at all.
    #[must_use]
    pub fn is_urgent(&self) -> bool {
        self.wait_ms > 0 && !self.tags.contains(&Tag::ReportsPayment)
    }

    /// The fields that people fill in.
    #[must_use]
    pub fn fields(&self) -> &'static [crate::field::Field] {
        crate::field::of(self.payload)
    }

    /// Whether people sign it, and not only nodes or machines.
    #[must_use]
    pub fn is_signed_by_people(&self) -> bool {
        (self.signers.iter()).any(|role| !matches!(role, Role::Node | Role::Machine))
    }

    /// Converts an encoded payload to JSON. Returns `null` if it cannot be decoded.
    #[must_use]
    pub fn payload_to_json(&self, payload: &[u8]) -> serde_json::Value {
        (self.decode)(payload)
    }

    /// Who may sign it, in words.
    #[must_use]
    pub fn signed_by(&self) -> String {
        let roles = self
            .signers
            .iter()
            .map(|role| format!("{role:?}").to_lowercase());
        let roles = roles.collect::<Vec<_>>().join(", ");
        match self.permission {
            Permission::None => roles,
            permission => format!("{roles}; at a site: `{}`", permission.word()),
        }
    }

    /// Visits an encoded payload's texts and re-encodes it. Returns `None` if it cannot be decoded.
    pub fn texts(&self, payload: &[u8], visit: &mut Visit<'_>) -> Option<Vec<u8>> {
        (self.texts)(payload, visit)
    }

    /// Encodes a payload from JSON, with bytes in hexadecimal and enums by name. Omitted fields get
    /// their defaults.
    ///
    /// # Errors
    /// INVALID for malformed JSON or unknown fields, so that a misspelt field is not ignored.
    pub fn payload_from_json(&self, json: &str) -> Result<Vec<u8>, Refusal> {
        (self.encode)(json).map_err(|problem| {
            let message = format!("This is no payload of {}: {problem}", self.name);
            Refusal::field(RefusalCode::Invalid, "action.payload", "payload", message)
        })
    }
}

/// A message that an action can carry.
pub trait Payload: Message + Default + Clone + Texts {
    /// The action's description.
    const ACTION: &'static Description;
    /// Its name, such as `vend.quote`.
    const NAME: &'static str = Self::ACTION.name;
}

include!(concat!(env!("OUT_DIR"), "/actions.rs"));

/// The action with this name.
///
/// # Errors
/// As [`unknown`].
pub fn find(name: &str) -> Result<&'static Description, Refusal> {
    known(name, NEWEST).ok_or_else(|| unknown(name, NEWEST))
}

/// The actions of this protocol version.
fn all(protocol_version: u32) -> impl Iterator<Item = &'static Description> {
    ACTIONS
        .iter()
        .filter(move |action| action.is_in(protocol_version))
}

/// The action with this name, if this protocol version has one.
#[must_use]
pub fn known(name: &str, protocol_version: u32) -> Option<&'static Description> {
    let at = ACTIONS.binary_search_by_key(&name, |one| one.name).ok()?;
    Some(&ACTIONS[at]).filter(|action| action.is_in(protocol_version))
}

/// Whether there is an action with this name and tag.
#[must_use]
pub fn has_tag(name: &str, tag: Tag) -> bool {
    known(name, NEWEST).is_some_and(|action| action.tags.contains(&tag))
}

/// The refusal of an unknown action, which suggests the most similar name of this protocol version.
#[must_use]
pub fn unknown(name: &str, protocol_version: u32) -> Refusal {
    let nearest = all(protocol_version)
        .map(|action| action.name)
        .min_by_key(|known| strsim::levenshtein(known, name))
        .unwrap_or_default();
    let message = format!("There is no action {name:?}. The nearest is {nearest:?}.");
    Refusal::rule(RefusalCode::Notfound, "action.name", message)
}

/// The answer to anything that the federation's protocol version cannot do yet.
#[must_use]
pub fn needs_upgrade() -> Refusal {
    let message =
        "This needs all servers to be upgraded. Ask an operator to install the newest release.";
    Refusal::rule(RefusalCode::Precond, "protocol.version", message)
}

/// The body of an action, ready to be encoded and signed.
#[must_use]
pub fn body<P: Payload>(
    cluster: &[u8],
    request_id: [u8; REQUEST_ID_BYTES],
    expires_at_ms: u64,
    payload: &P,
) -> ActionBody {
    encoded_body(
        cluster,
        request_id,
        expires_at_ms,
        P::ACTION,
        payload.encode_to_vec(),
    )
}

/// [`body`] for a payload that is encoded already.
#[must_use]
pub fn encoded_body(
    cluster: &[u8],
    request_id: [u8; REQUEST_ID_BYTES],
    expires_at_ms: u64,
    action: &Description,
    payload: Vec<u8>,
) -> ActionBody {
    ActionBody {
        cluster: cluster.to_vec(),
        name: action.name.to_owned(),
        request_id: request_id.to_vec(),
        expires_at_ms,
        payload,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::v1::{MemberSet, MemberStatus, SlotRestock};

    #[test]
    fn every_action_has_a_sentence_and_its_example_is_a_payload() {
        for action in ACTIONS {
            assert!(action.summary.ends_with('.'), "{}", action.name);
            let example = action.payload_from_json(action.example);
            assert!(example.is_ok(), "{}: {example:?}", action.name);
        }
    }

    #[test]
    fn a_misspelt_name_is_answered_with_the_nearest_one() {
        let refusal = find("vend.qoute").unwrap_err();
        assert_eq!(refusal.rule, "action.name");
        assert!(refusal.message.contains("vend.quote"));
        assert_eq!(find("vend.quote").unwrap().payload, "VendQuote");
    }

    #[test]
    fn older_versions_neither_know_nor_propose_an_action_that_came_later() {
        assert!(known("vend.cancel", 0).is_none() && known("vend.cancel", 1).is_some());
        let nearest = |protocol_version| unknown("vend.cancle", protocol_version).message;
        assert!(!nearest(0).contains("vend.cancel\""), "{}", nearest(0));
        assert!(nearest(1).contains("vend.cancel\""), "{}", nearest(1));
    }

    #[test]
    fn a_payload_is_read_from_json_as_people_save_it() {
        let encoded = MemberSet::ACTION.payload_from_json(
            "\u{feff}{\"member\": {\"id\": \"bob\", \"status\": \"ACTIVE\"}}\r\n",
        );
        let member = MemberSet::decode(&*encoded.unwrap()).unwrap().member;
        let member = member.unwrap();
        assert_eq!(
            (member.id.as_str(), member.status()),
            ("bob", MemberStatus::Active)
        );
    }

    #[test]
    fn what_a_payload_does_not_have_is_named() {
        let refused = |json| {
            SlotRestock::ACTION
                .payload_from_json(json)
                .unwrap_err()
                .message
        };
        let misspelt = refused(r#"{"machine_id": "m1", "slot": "A1", "aded": 12}"#);
        assert!(misspelt.contains("no field aded"), "{misspelt}");
        let cut_off = refused(r#"{"machine_id": "m1""#);
        assert!(cut_off.contains("line 1 column"), "{cut_off}");
        assert!(refused("{} {}").contains("trailing"));
    }
}
