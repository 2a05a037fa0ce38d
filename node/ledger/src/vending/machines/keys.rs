//! Keys of machines.

use dctrl_proto::v1::MachineId;

use crate::identity::machine_records;

const MACHINE_RECEIPTS: &[u8] = b"machine-receipt/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[machine_records::MACHINES, MACHINE_RECEIPTS];

/// The machine's own receipt for an order.
pub(crate) fn machine_receipt(machine_id: &MachineId, incarnation: u32, sequence: u64) -> Vec<u8> {
    order_number(MACHINE_RECEIPTS, machine_id, incarnation, sequence)
}

/// The key of what belongs to one order of a machine.
pub(crate) fn order_number(
    table: &[u8],
    machine_id: &MachineId,
    incarnation: u32,
    sequence: u64,
) -> Vec<u8> {
    [
        table,
        machine_id.as_bytes(),
        b"/",
        &incarnation.to_be_bytes(),
        &sequence.to_be_bytes(),
    ]
    .concat()
}
