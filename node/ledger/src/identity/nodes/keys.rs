//! Keys of rosters, and of what changes them.

use crate::core::keys::seat_in;

pub(crate) const ROSTERS: &[u8] = b"roster/";
pub(crate) const NODE_PROPOSALS: &[u8] = b"node-proposal/";
pub(crate) const NODES_LEAVING: &[u8] = b"node-leaving/";
pub(crate) const NODES_RENEWING: &[u8] = b"node-renewing/";
const RENEWED: &[u8] = b"node-renewed/";
const HEARD: &[u8] = b"node-heard/";
const BANNED: &[u8] = b"node-banned/";
pub(crate) const STANDBY_REPORTS: &[u8] = b"standby-report/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    ROSTERS,
    NODE_PROPOSALS,
    NODES_LEAVING,
    NODES_RENEWING,
    RENEWED,
    HEARD,
    BANNED,
    STANDBY_REPORTS,
];

/// The roster with this number.
pub(crate) fn roster(number: u64) -> Vec<u8> {
    [ROSTERS, &number.to_be_bytes()].concat()
}

/// An open proposal.
pub(crate) fn node_proposal(digest: &[u8]) -> Vec<u8> {
    [NODE_PROPOSALS, digest].concat()
}

/// A node that leaves at the end of the block.
pub(crate) fn node_leaving(seat: u32) -> Vec<u8> {
    [NODES_LEAVING, &seat.to_be_bytes()].concat()
}

/// The seat in a key of [`node_leaving`].
pub(crate) fn parse_node_leaving(key: &[u8]) -> u32 {
    seat_in(&key[NODES_LEAVING.len()..])
}

/// A node that changes its disk at the end of the block.
pub(crate) fn node_renewing(seat: u32) -> Vec<u8> {
    [NODES_RENEWING, &seat.to_be_bytes()].concat()
}

/// The seat in a key of [`node_renewing`].
pub(crate) fn parse_node_renewing(key: &[u8]) -> u32 {
    seat_in(&key[NODES_RENEWING.len()..])
}

/// When a node changed its disk last.
pub(crate) fn node_renewed(seat: u32) -> Vec<u8> {
    [RENEWED, &seat.to_be_bytes()].concat()
}

/// When a node was heard of last.
pub(crate) fn node_heard(seat: u32) -> Vec<u8> {
    [HEARD, &seat.to_be_bytes()].concat()
}

/// Digest of the proof for which a node's key is banned.
pub(crate) fn node_banned(key: &[u8]) -> Vec<u8> {
    [BANNED, key].concat()
}

/// A standby's last report.
pub(crate) fn standby_report(seat: u32) -> Vec<u8> {
    [STANDBY_REPORTS, &seat.to_be_bytes()].concat()
}
