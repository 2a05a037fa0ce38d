//! The endpoints of the current nodes, as last announced by the federation.
//!
//! A change of membership is announced in a certified frame of the topic `roster`. A follower then
//! dials the new nodes, disconnects from removed ones, and saves the list in a file, so that after
//! a restart it needs none of the nodes of the genesis.
//!
//! The file needs no signatures: its endpoints are only dialled, and the node there must still have
//! the right key and present certificates. A SHA-256 follows the roster, and a damaged file is
//! ignored.

use std::fs;
use std::path::Path;

use dctrl_consensus::{PublicKey, crypto::sha256};
use dctrl_proto::v1::NodeRoster;
use prost::Message;

use crate::follow::federation::{NODES_MAX, NodeEndpoint, endpoints};

/// The topic of the frames that announce changes of membership.
pub(crate) const TOPIC: &str = "roster";

/// Longest file that is read, bytes: as many nodes as there may be, and more
/// than each needs.
const FILE_BYTES_MAX: u64 = 1024 * 1024;

const CHECK_DOMAIN: &[u8] = b"dctrl/follow/places/1\0";
const CHECK_BYTES: usize = 32;

/// The nodes of a roster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeEndpoints {
    /// The roster's number; the genesis names 0.
    pub number: u64,
    /// Where they listen, in the roster's order.
    pub nodes: Vec<NodeEndpoint>,
    /// How many of them vote.
    pub voters: usize,
    /// The keys of the standbys.
    pub(crate) standbys: Vec<PublicKey>,
}

impl NodeEndpoints {
    /// What a roster says; nothing if it names no nodes, or too many, or one
    /// with a key of the wrong length.
    pub(crate) fn of(roster: &NodeRoster) -> Option<Self> {
        let nodes = endpoints(roster).ok()?;
        (1..=NODES_MAX).contains(&nodes.len()).then_some(Self {
            number: roster.number,
            nodes,
            voters: roster.nodes.len(),
            standbys: roster
                .standbys
                .iter()
                .filter_map(|one| one.key().try_into().ok())
                .map(PublicKey)
                .collect(),
        })
    }

    /// What the file says; `None` if there is none or it is damaged.
    #[must_use]
    pub fn read(file: &Path) -> Option<Self> {
        if fs::metadata(file).ok()?.len() > FILE_BYTES_MAX {
            return None;
        }
        let node_endpoints = Self::decode(&fs::read(file).ok()?);
        if node_endpoints.is_none() {
            tracing::warn!(file = %file.display(), "the present nodes' endpoints are damaged");
        }
        node_endpoints
    }

    /// The same file under an earlier number, so that the roster of a recovery counts as newer.
    pub(crate) fn renumbered(file: &Path, number: u64) -> Option<Vec<u8>> {
        let bytes = fs::read(file).ok()?;
        let roster =
            NodeRoster::decode(bytes.get(..bytes.len().checked_sub(CHECK_BYTES)?)?).ok()?;
        Some(Self::encode(&NodeRoster { number, ..roster }))
    }

    /// What the file of a roster holds.
    pub(crate) fn encode(roster: &NodeRoster) -> Vec<u8> {
        let mut bytes = roster.encode_to_vec();
        let check = sha256(CHECK_DOMAIN, &[&bytes]);
        bytes.extend(check.0);
        bytes
    }

    fn decode(bytes: &[u8]) -> Option<Self> {
        let (roster, check) = bytes.split_at_checked(bytes.len().checked_sub(CHECK_BYTES)?)?;
        let whole = sha256(CHECK_DOMAIN, &[roster]).0 == check;
        whole.then(|| Self::of(&NodeRoster::decode(roster).ok()?))?
    }
}

/// Whom to talk to of the nodes that are there: all if all of those that were
/// there `before` were `chosen`; else those of the chosen ones that still are,
/// by their keys, and all if none is.
pub(crate) fn chosen(
    present: &[NodeEndpoint],
    before: usize,
    chosen: &[NodeEndpoint],
) -> Vec<NodeEndpoint> {
    let still = |node: &&NodeEndpoint| {
        chosen
            .iter()
            .any(|one| one.curve_public == node.curve_public)
    };
    let some: Vec<NodeEndpoint> = present.iter().filter(still).cloned().collect();
    if chosen.len() >= before || some.is_empty() {
        present.to_vec()
    } else {
        some
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn node(number: u8) -> NodeEndpoint {
        NodeEndpoint {
            name: format!("node-{number}"),
            bus: String::new(),
            rpc: String::new(),
            curve_public: [number; 32],
        }
    }

    #[test]
    fn who_follows_all_goes_on_with_all_and_who_chose_some_with_those_that_stay() {
        let (before, present) = ([node(1), node(2), node(3)], [node(2), node(3), node(4)]);
        assert_eq!(chosen(&present, 3, &before), present);
        assert_eq!(chosen(&present, 3, &before[..2]), [node(2)]);
        assert_eq!(chosen(&present, 3, &before[..1]), present, "it has gone");
    }
}
