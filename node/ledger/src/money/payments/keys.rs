//! Keys of payments and of bitcoin's tip.

use dctrl_proto::v1::{MachineId, Outpoint};

use crate::core::keys::{outpoint, seat_in, text};

/// `ChainTip`.
pub(crate) const TIP: &[u8] = b"tip";
pub(crate) const PAYMENTS: &[u8] = b"payment/";
pub(crate) const CONFIRMING: &[u8] = b"confirming/";
pub(crate) const REPORTED: &[u8] = b"reported/";
pub(crate) const SEEN: &[u8] = b"seen/";
const VEND_PAYMENTS: &[u8] = b"vend-payment/";
const AT_RISK: &[u8] = b"at-risk/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    BLIND,
    TIP,
    PAYMENTS,
    CONFIRMING,
    REPORTED,
    SEEN,
    VEND_PAYMENTS,
    AT_RISK,
];

pub(crate) fn payment(of: &Outpoint) -> Vec<u8> {
    outpoint(PAYMENTS, of)
}

/// Payments to one vend's address.
pub(crate) fn payments_of_vend(vend_id: &str) -> Vec<u8> {
    [VEND_PAYMENTS, vend_id.as_bytes(), b"/"].concat()
}

pub(crate) fn payment_of_vend(vend_id: &str, of: &Outpoint) -> Vec<u8> {
    outpoint(&payments_of_vend(vend_id), of)
}

/// Payments in a block that are not final yet.
pub(crate) fn confirming(of: &Outpoint) -> Vec<u8> {
    outpoint(CONFIRMING, of)
}

/// Payments that this node reported first and that too few others have seen.
pub(crate) fn reported_by(node: u32) -> Vec<u8> {
    [REPORTED, &node.to_be_bytes(), b"/"].concat()
}

pub(crate) fn reported(node: u32, of: &Outpoint) -> Vec<u8> {
    outpoint(&reported_by(node), of)
}

/// The node in a key of [`reported`].
pub(crate) fn parse_reported(key: &[u8]) -> u32 {
    seat_in(&key[REPORTED.len()..])
}

/// Payments in the mempool that are believed.
pub(crate) fn seen(of: &Outpoint) -> Vec<u8> {
    outpoint(SEEN, of)
}

/// Sold by a machine on unconfirmed payments lately.
pub(crate) fn at_risk(machine_id: &MachineId) -> Vec<u8> {
    text(AT_RISK, machine_id)
}

const BLIND: &[u8] = b"blind-node/";

/// There while the node in this seat says that it does not see bitcoin.
pub(crate) fn blind(seat: u32) -> Vec<u8> {
    [BLIND, &seat.to_be_bytes()].concat()
}
