//! Converts the ledger's records of nodes to the types of the consensus crate.

use dctrl_consensus::{ClusterId, Digest, PublicKey, Roster, RosterMember};
use dctrl_proto::v1::{Genesis, NodeRoster, RosterNode};

/// Nodes as consensus counts them; nothing if they are no roster.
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

/// The same for a roster of the ledger, with the commitment to its standbys.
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

/// The identity in these bytes; one that nobody has if they are none.
#[must_use]
pub fn cluster(bytes: &[u8]) -> ClusterId {
    ClusterId(bytes.try_into().map_or(Digest::ZERO, Digest))
}
