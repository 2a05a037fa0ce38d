//! Keys of invoices, and of the nodes that take payments.

use dctrl_proto::v1::{MachineId, MemberId};

use crate::core::keys::text;

pub(super) const NODES: &[u8] = b"lightning-node/";
pub(super) const INVOICES: &[u8] = b"lightning-invoice/";
pub(super) const DEADLINES: &[u8] = b"lightning-deadline/";
pub(super) const DUE: &[u8] = b"lightning-due/";
const HASHES: &[u8] = b"lightning-hash/";
const LAST: &[u8] = b"lightning-last/";
const ASKED: &[u8] = b"lightning-asked/";
const DOUBTS: &[u8] = b"lightning-doubts/";
const RECEIVED: &[u8] = b"lightning-received/";
pub(super) const UNPAID_HASHES: &[u8] = b"lightning-unpaid/";

/// Where all of its rows are.
pub(super) const TABLES: &[&[u8]] = &[
    NODES,
    INVOICES,
    DEADLINES,
    DUE,
    HASHES,
    LAST,
    ASKED,
    DOUBTS,
    RECEIVED,
    UNPAID_HASHES,
];

pub(super) fn node(name: &str) -> Vec<u8> {
    text(NODES, name)
}

/// An invoice, as long as somebody has to act on it or to see it.
pub(super) fn invoice(id: &str) -> Vec<u8> {
    text(INVOICES, id)
}

/// A payment hash that is used. Of a top-up the row is the invoice, else it is empty.
pub(super) fn hash(hash: &[u8]) -> Vec<u8> {
    [HASHES, hash].concat()
}

/// The id of a member's last top-up.
pub(super) fn last(member_id: &MemberId) -> Vec<u8> {
    text(LAST, member_id)
}

/// How many top-ups a member has asked for lately.
pub(super) fn asked(member_id: &MemberId) -> Vec<u8> {
    text(ASKED, member_id)
}

/// What went back lately for uncertain vends of a machine.
pub(super) fn doubts(machine_id: &MachineId) -> Vec<u8> {
    text(DOUBTS, machine_id)
}

/// How many invoices a node has asked for lately, for one member's address or for all.
pub(super) fn received(seat: u32, member_id: &str) -> Vec<u8> {
    text(RECEIVED, &format!("{seat}/{member_id}"))
}
