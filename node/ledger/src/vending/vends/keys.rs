//! Keys of vends, their orders and their deadlines.

use dctrl_proto::v1::MachineId;

use crate::core::keys::text;
use crate::money::vend_records;
use crate::vending::machines::keys::order_number;

pub(crate) const DEADLINES: &[u8] = b"deadline/";

/// Id of the vend that an order was for.
pub(crate) fn order(machine_id: &MachineId, incarnation: u32, sequence: u64) -> Vec<u8> {
    order_number(ORDERS, machine_id, incarnation, sequence)
}

/// Unpaid quotes of a machine that one principal asked for.
pub(crate) fn open_quotes_of(machine_id: &MachineId, who: &str) -> Vec<u8> {
    [QUOTES, machine_id.as_bytes(), b"/", who.as_bytes(), b"/"].concat()
}

pub(crate) fn open_quote(machine_id: &MachineId, who: &str, vend_id: &str) -> Vec<u8> {
    text(&open_quotes_of(machine_id, who), vend_id)
}

/// Who asked for a quote, while it is unpaid.
pub(crate) fn quoted_to(vend_id: &str) -> Vec<u8> {
    text(QUOTED_TO, vend_id)
}

pub(crate) const UNCERTAIN: &[u8] = b"uncertain/";
const ORDERS: &[u8] = b"order/";
pub(super) const DUE: &[u8] = b"vend-deadline/";
const QUOTED_TO: &[u8] = b"quoted-to/";
const RELEASED: &[u8] = b"released/";
const QUOTES: &[u8] = b"open-quote/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    vend_records::VENDS,
    vend_records::VENDS_NEWEST,
    DEADLINES,
    UNCERTAIN,
    ORDERS,
    DUE,
    QUOTED_TO,
    RELEASED,
    QUOTES,
];

/// A vend whose end nobody knows.
pub(crate) fn uncertain(vend_id: &str) -> Vec<u8> {
    text(UNCERTAIN, vend_id)
}

/// Held credit released by itself lately, by payer or machine.
pub(crate) fn released(who: &str) -> Vec<u8> {
    text(RELEASED, who)
}
