//! Converts the ledger's records of nodes to the types of the consensus crate.

use dctrl_consensus::{ClusterId, Digest, PublicKey, Roster, RosterMember};
use dctrl_proto::v1::{Genesis, NodeRoster, RosterNode};

/// Converts nodes to a consensus roster. Returns `None` if they do not form a valid one.
#[must_use]
pub fn roster(number: u64, nodes: &[RosterNode]) -> Option<Roster> {
    let member = |row: &RosterNode| {
        let node = row.node.as_ref()?;
        Some(RosterMember {
            name: node.name.clone(),
            key: PublicKey(node.key.as_slice().try_into().ok()?),
            instance: row.instance,
        })
    };
    Roster::new(number, nodes.iter().map(member).collect::<Option<_>>()?).ok()
}

/// Converts a ledger roster to a consensus roster that also commits to its standbys.
#[must_use]
pub fn committed(nodes: &NodeRoster) -> Option<Roster> {
    Some(roster(nodes.number, &nodes.nodes)?.with_standbys(&standby_keys(nodes)))
}

/// The keys of the standbys, in their order.
#[must_use]
pub fn standby_keys(nodes: &NodeRoster) -> Vec<PublicKey> {
    let keys = nodes
        .standbys
        .iter()
        .filter_map(|one| one.key().try_into().ok());
    keys.map(PublicKey).collect()
}

/// The headers that a genesis file pins.
#[must_use]
pub fn pinned(genesis: &Genesis) -> Vec<Digest> {
    let hashes = genesis
        .pinned_headers
        .iter()
        .filter_map(|hash| hash.as_slice().try_into().ok());
    hashes.map(Digest).collect()
}

/// Parses a cluster id. Bytes of the wrong length give the zero id, which no federation has.
#[must_use]
pub fn cluster(bytes: &[u8]) -> ClusterId {
    ClusterId(bytes.try_into().map_or(Digest::ZERO, Digest))
}
