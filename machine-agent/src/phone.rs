//! Checks a member's request that a node has passed on: `phone.proto`.
//!
//! The ledger has not seen it. So it counts only if the member has signed it, their pass is on the
//! certified list, and it has not been here before.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use dctrl_auth::{Identity, padded_box};
use dctrl_client::subscriber::sealed;
use dctrl_proto::action::{Payload, action_id, signing_bytes};
use dctrl_proto::phone::{pass_digest, session_id};
use dctrl_proto::v1::{
    ActionBody, DoorOpen, MachineId, MemberId, PhoneKey, PhonePass, PhoneRequest, SignedAction,
    ToolStart, ToolStop,
};
use prost::Message;
use ring::signature::{ED25519, UnparsedPublicKey};

use crate::door::memory::KEPT;

/// A little more than the ledger allows.
const EXPIRY_AHEAD_MS_MAX: u64 = 25 * 3_600_000;
const SLACK_MS: u64 = 600_000;
/// One member's requests that are remembered.
const EACH_MAX: usize = 100;

/// What a member wants.
#[derive(Clone, Debug, PartialEq)]
pub enum Wish {
    /// To open this door.
    Open(MachineId),
    /// To start a tool, in the session with this id.
    Start(ToolStart, String),
    /// To end a session.
    Stop(ToolStop),
}

/// A request that is signed by a key of its pass. Whether that pass is on the list is still open.
#[derive(Clone, Debug, PartialEq)]
pub struct Request {
    /// What it asks for.
    pub wish: Wish,
    /// Whose pass it is.
    pub member_id: MemberId,
    /// What the list has to have.
    pub digest: Vec<u8>,
    /// The key that has signed.
    pub key: PhoneKey,
    /// It is carried out once for each key and request id, as an action would be.
    once: String,
    expires_at_ms: u64,
}

impl Request {
    /// Decrypts and checks one. `time_ms` is an upper bound on the federation's time.
    #[must_use]
    pub fn open(sealed: &[u8], own: &Identity, cluster: &[u8], time_ms: u64) -> Option<Self> {
        let it: PhoneRequest = padded_box::open(&own.curve_secret(), sealed)?;
        let (pass, body) = (
            PhonePass::decode(&*it.pass).ok()?,
            ActionBody::decode(&*it.body).ok()?,
        );
        let key = pass.keys.into_iter().find(|one| one.key == it.key)?;
        let signer = UnparsedPublicKey::new(&ED25519, &it.key);
        signer
            .verify(&signing_bytes(&it.body), &it.signature)
            .ok()?;
        let action = SignedAction {
            body: it.body,
            key: it.key,
            ..SignedAction::default()
        };
        let payload = &*body.payload;
        let wish = match body.name.as_str() {
            DoorOpen::NAME if key.starts => Wish::Open(DoorOpen::decode(payload).ok()?.machine_id),
            ToolStart::NAME if key.starts => Wish::Start(
                ToolStart::decode(payload).ok()?,
                session_id(&action_id(&action)),
            ),
            ToolStop::NAME if key.stops => Wish::Stop(ToolStop::decode(payload).ok()?),
            _ => return None,
        };
        let is_valid = body.cluster == cluster
            && (time_ms + 1..time_ms + EXPIRY_AHEAD_MS_MAX).contains(&body.expires_at_ms)
            && !(1..=time_ms).contains(&key.expires_at_ms);
        is_valid.then(|| Self {
            wish,
            member_id: pass.member_id,
            digest: pass_digest(&it.pass),
            once: hex::encode([action.key, body.request_id].concat()),
            key,
            expires_at_ms: body.expires_at_ms,
        })
    }
}

#[cfg(test)]
impl Request {
    pub(crate) fn for_tests(wish: Wish, member_id: MemberId, digest: Vec<u8>) -> Self {
        Self {
            wish,
            member_id,
            digest,
            key: PhoneKey::default(),
            once: String::new(),
            expires_at_ms: 0,
        }
    }
}

/// The requests that have been here, until they expire. It survives a restart.
pub(crate) struct Seen {
    file: PathBuf,
    all: BTreeMap<String, (MemberId, u64)>,
}

impl Seen {
    pub(crate) fn open(folder: &Path) -> Self {
        let file = folder.join("phone-requests");
        Self {
            all: sealed::open(&fs::read(&file).unwrap_or_default()).unwrap_or_default(),
            file,
        }
    }

    /// Notes a request on disk, and returns whether it is new.
    pub(crate) fn note(&mut self, it: &Request, time_ms: u64) -> io::Result<bool> {
        // The estimate of the time can go back a little.
        (self.all).retain(|_, (_, ends_ms)| time_ms < *ends_ms + SLACK_MS);
        let own = self.all.values().filter(|(id, _)| *id == it.member_id);
        if own.count() >= EACH_MAX || self.all.contains_key(&it.once) {
            return Ok(false);
        }
        (self.all).insert(it.once.clone(), (it.member_id.clone(), it.expires_at_ms));
        KEPT.write(&self.file, &sealed::seal(&self.all)?)?;
        Ok(true)
    }
}

#[cfg(test)]
mod tests;
