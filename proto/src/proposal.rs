//! The digests that people sign to approve a roster change or an operators' decision.

use prost::Message;
use ring::digest::{SHA256, digest};

use crate::v1::{Decision, NodeChange};

/// Digest of a proposed change in the federation `cluster`: SHA-256 of its
/// domain, the cluster (32 bytes) and the change as this crate encodes it.
///
/// Approvers compute it from the change that they are shown, so a node that lies about a proposal
/// cannot obtain approval for a different one.
#[must_use]
pub fn proposal_digest(cluster: &[u8], change: &NodeChange) -> [u8; 32] {
    let change = change.encode_to_vec();
    let bytes = [b"dctrl/node-change/1\0".as_slice(), cluster, &change].concat();
    let mut hash = [0; 32];
    hash.copy_from_slice(digest(&SHA256, &bytes).as_ref());
    hash
}

/// The id of a decision in the federation `cluster`, in hexadecimal. It is computed in the same way
/// as a [`proposal_digest`].
#[must_use]
pub fn decision_id(cluster: &[u8], decision: &Decision) -> String {
    let decision = decision.encode_to_vec();
    let bytes = [b"dctrl/decision/1\0".as_slice(), cluster, &decision].concat();
    hex::encode(digest(&SHA256, &bytes))
}
