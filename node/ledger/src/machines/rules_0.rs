//! Payloads as the rules of the first release know them: without the slots that a
//! machine serves, without preimages, and with nothing but a value in a report.
//! Names and numbers are those of the `.proto` files, and
//! what is said of a damaged payload has them, too.

use dctrl_proto::v1;
use prost::{DecodeError, Message};

use crate::core::rules::read_as;

#[derive(Clone, PartialEq, Message)]
struct MachineHeartbeat {
    #[prost(string, tag = "1")]
    machine_id: String,
    #[prost(uint32, tag = "2")]
    incarnation: u32,
    #[prost(bytes = "vec", tag = "3")]
    nonce: Vec<u8>,
    #[prost(bool, tag = "4")]
    ready: bool,
    #[prost(string, tag = "5")]
    detail: String,
}

#[derive(Clone, PartialEq, Message)]
struct MachineSet {
    #[prost(message, optional, tag = "1")]
    machine: Option<Machine>,
}

#[derive(Clone, PartialEq, Message)]
struct Machine {
    #[prost(string, tag = "1")]
    id: String,
    #[prost(string, tag = "2")]
    site: String,
    #[prost(bytes = "vec", tag = "3")]
    key: Vec<u8>,
    #[prost(bytes = "vec", tag = "4")]
    curve_key: Vec<u8>,
    #[prost(bool, tag = "5")]
    enabled: bool,
    #[prost(uint32, tag = "6")]
    incarnation: u32,
    #[prost(uint64, tag = "7")]
    last_sequence: u64,
    #[prost(string, tag = "8")]
    outstanding_vend: String,
    #[prost(string, repeated, tag = "9")]
    queue: Vec<String>,
    #[prost(uint64, tag = "10")]
    heartbeat_at_ms: u64,
    #[prost(bool, tag = "11")]
    ready: bool,
    #[prost(string, tag = "12")]
    detail: String,
    #[prost(bytes = "vec", tag = "13")]
    last_receipt_hash: Vec<u8>,
    #[prost(uint64, tag = "14")]
    last_report_number: u64,
    #[prost(bool, tag = "15")]
    quarantined: bool,
}

#[derive(Clone, PartialEq, Message)]
struct MachineReceipt {
    #[prost(string, tag = "1")]
    machine_id: String,
    #[prost(uint32, tag = "2")]
    incarnation: u32,
    #[prost(uint64, tag = "3")]
    sequence: u64,
    #[prost(bytes = "vec", tag = "4")]
    order_hash: Vec<u8>,
    #[prost(int32, tag = "5")]
    outcome: i32,
    #[prost(string, tag = "6")]
    reason: String,
    #[prost(bytes = "vec", tag = "7")]
    previous_receipt_hash: Vec<u8>,
    #[prost(uint32, tag = "8")]
    pulses: u32,
}

#[derive(Clone, PartialEq, Message)]
struct MachineReport {
    #[prost(string, tag = "1")]
    machine_id: String,
    #[prost(uint32, tag = "2")]
    incarnation: u32,
    #[prost(uint64, tag = "3")]
    number: u64,
    #[prost(string, tag = "4")]
    sensor: String,
    #[prost(int64, tag = "5")]
    value: i64,
    #[prost(uint64, tag = "6")]
    observed_at_ms: u64,
}

pub(super) fn report(payload: &[u8]) -> Result<v1::MachineReport, DecodeError> {
    read_as::<MachineReport, _>(payload)
}

pub(super) fn receipt(payload: &[u8]) -> Result<v1::MachineReceipt, DecodeError> {
    read_as::<MachineReceipt, _>(payload)
}

pub(super) fn heartbeat(payload: &[u8]) -> Result<v1::MachineHeartbeat, DecodeError> {
    read_as::<MachineHeartbeat, _>(payload)
}

pub(super) fn set(payload: &[u8]) -> Result<v1::MachineSet, DecodeError> {
    read_as::<MachineSet, _>(payload)
}
