//! What ledger, nodes and machines compute alike of a side chain.

use prost::Message;

use crate::action::REQUEST_ID_BYTES;
use crate::proof::hash;
use crate::v1::{ActionBody, SideChain};

/// The name of what a machine signs.
pub const READINGS: &str = "readings";
/// The name of what a node signs.
pub const MACHINE: &str = "machine";
/// Readings that are signed at once.
pub const READINGS_MAX: usize = 100;
/// For how long what is signed can be ordered.
pub const LIFE_MS: u64 = 600_000;

/// The identity of a federation's side chain with this name.
#[must_use]
pub fn id(cluster: &[u8], name: &str) -> [u8; 32] {
    hash(&[b"dctrl/side-chain/1\0", cluster, name.as_bytes()])
}

/// The key of an anchor's row.
#[must_use]
pub fn anchor_key(name: &str, height: u64) -> String {
    format!("anchor/{name}/{height:020}")
}

/// What is signed for a side chain at this time, encoded.
#[must_use]
pub fn body(chain: &[u8], name: &str, now_ms: u64, payload: &impl Message) -> Vec<u8> {
    let body = ActionBody {
        cluster: chain.to_vec(),
        name: name.to_owned(),
        request_id: vec![0; REQUEST_ID_BYTES],
        expires_at_ms: now_ms + LIFE_MS,
        payload: payload.encode_to_vec(),
    };
    body.encode_to_vec()
}

impl SideChain {
    /// Where a node is for this side chain, whose gossip is at `endpoint`.
    #[must_use]
    pub fn endpoint(&self, endpoint: &str) -> Option<String> {
        let (host, port) = endpoint.rsplit_once(':')?;
        let port = port
            .parse::<u16>()
            .ok()?
            .checked_add(self.port_offset.try_into().ok()?)?;
        Some(format!("{host}:{port}"))
    }

    /// Those of its nodes.
    #[must_use]
    pub fn names(&self) -> Vec<&str> {
        let rows = self.nodes.iter().filter_map(|one| one.node.as_ref());
        rows.map(|node| node.name.as_str()).collect()
    }
}
