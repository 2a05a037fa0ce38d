//! What the ledger and an agent agree on about requests by phone: `phone.proto`.

use ring::digest::{SHA256, digest};

/// The length of a pass's digest. A fob's id can be cut shorter, because nobody can try out fobs offline.
pub const DIGEST_BYTES: usize = 16;
/// The longest `MachineRelay.sealed`.
pub const SEALED_BYTES_MAX: usize = 2_048 + 48;

/// What a list has of an encoded `PhonePass`.
#[must_use]
pub fn pass_digest(pass: &[u8]) -> Vec<u8> {
    digest(&SHA256, &[b"dctrl/phone-pass/1\0", pass].concat()).as_ref()[..DIGEST_BYTES].to_vec()
}

/// The id of the session that a `tool.start` with this id begins.
#[must_use]
pub fn session_id(action_id: &[u8; 32]) -> String {
    format!("s{}", hex::encode(&action_id[..8]))
}

/// In a `tool.stop` that is relayed, it stands for whichever session its signer has at that tool. Only
/// a data custodian knows the id.
pub const OWN_SESSION: &str = "own";
