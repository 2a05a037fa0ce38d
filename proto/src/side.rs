//! Values about a side chain that the ledger, nodes and machines must compute identically.

use prost::Message;

use crate::action::REQUEST_ID_BYTES;
use crate::proof::hash;
use crate::v1::{ActionBody, SideChain};

/// The name of the side chain action that a machine signs.
pub const READINGS: &str = "readings";
/// The name of the side chain action that a node signs.
pub const MACHINE: &str = "machine";
/// The maximum number of readings in one action.
pub const READINGS_MAX: usize = 100;
/// How long a side chain action stays valid after it is signed.
pub const LIFE_MS: u64 = 600_000;

/// The identity of a federation's side chain with this name, or of one of its terms.
#[must_use]
pub fn id(cluster: &[u8], name: &str) -> [u8; 32] {
    hash(&[b"dctrl/side-chain/1\0", cluster, name.as_bytes()])
}

/// The name of one term of a side chain, which its blocks, anchors and folder go by.
#[must_use]
pub fn term_name(name: &str, term_ms: u64) -> String {
    match term_ms {
        0 => name.to_owned(),
        _ => format!("{name}.{term_ms}"),
    }
}

/// When a term of the side chain `name` began, if `term` is one of them.
#[must_use]
pub fn term_ms(name: &str, term: &str) -> Option<u64> {
    match term.strip_prefix(name)? {
        "" => Some(0),
        rest => rest.strip_prefix('.')?.parse().ok(),
    }
}

/// The key of an anchor's row, by the name of its term.
#[must_use]
pub fn anchor_key(name: &str, height: u64) -> String {
    format!("anchor/{name}/{height:020}")
}

/// Encodes the body of a side chain action that is signed at `now_ms`.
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

/// For how long a reading can be listed.
pub const KEPT_MS: u64 = 90 * 24 * 60 * 60 * 1000;

impl SideChain {
    /// The name of the present term.
    #[must_use]
    pub fn term(&self) -> String {
        term_name(&self.name, self.term_ms)
    }

    /// A node's gossip endpoint for this side chain, given its main gossip `endpoint`.
    #[must_use]
    pub fn endpoint(&self, endpoint: &str) -> Option<String> {
        let (host, port) = endpoint.rsplit_once(':')?;
        let port = port
            .parse::<u16>()
            .ok()?
            .checked_add(self.port_offset.try_into().ok()?)?;
        Some(format!("{host}:{port}"))
    }

    /// The names of the side chain's nodes.
    #[must_use]
    pub fn names(&self) -> Vec<&str> {
        let rows = self.nodes.iter().filter_map(|one| one.node.as_ref());
        rows.map(|node| node.name.as_str()).collect()
    }
}
