//! Converts the ledger's records of nodes to the types of the consensus crate.

use dctrl_consensus::{ClusterId, Digest, PublicKey, Roster, RosterMember};
use dctrl_proto::v1::RosterNode;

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

/// The identity in these bytes; one that nobody has if they are none.
#[must_use]
pub fn cluster(bytes: &[u8]) -> ClusterId {
    ClusterId(bytes.try_into().map_or(Digest::ZERO, Digest))
}
