//! What the ledger and a server have to agree on about its clock and its operator's key.

/// Billing waits if a sole voter's clock is later than it has confirmed by more than this.
pub const LEAP_MS: u64 = 2 * 24 * 60 * 60 * 1000;

/// What an operator's key signs to say that it is kept on this node.
#[must_use]
pub fn key_proof_bytes(cluster: &[u8], node_key: &[u8]) -> Vec<u8> {
    [b"dctrl/server-key/1\0", cluster, node_key].concat()
}

/// What a node's new key signs to say that it succeeds the old one.
#[must_use]
pub fn succession_bytes(cluster: &[u8], old_key: &[u8]) -> Vec<u8> {
    [b"dctrl/node-succession/1\0", cluster, old_key].concat()
}
