//! The keys of the core's own rows, and what all keys are made of.
//!
//! A key is a table's name, `/`, and the row's parts. Text parts are ids,
//! which never contain `/`; binary parts have a fixed length and stand last,
//! big-endian, so that they sort by value. Each feature has a file like this
//! one, and no other spells a key.

use dctrl_proto::v1::{MemberId, Outpoint};

/// The accumulator of the state digest: the one key that it does not cover.
pub(crate) const DIGEST: &[u8] = b"#digest";

/// The cells of the tree that proves rows, by the steps that lead to each.
pub(crate) const CELLS: &[u8] = b"#tree/";
/// The hash of its root, once it has all rows.
pub(crate) const ROOT: &[u8] = b"#root";
/// Until then, the last key of an older state that it has.
pub(crate) const GROWING: &[u8] = b"#growing";

/// `LedgerMeta`.
pub(crate) const META: &[u8] = b"meta";

/// `Genesis`.
pub(crate) const GENESIS: &[u8] = b"genesis";

/// `FederationRules`: what was decided since.
pub(crate) const DECIDED: &[u8] = b"decided";
pub(crate) const PRINCIPALS: &[u8] = b"principal/";
/// `Member`. The core reads it to identify a signer; `identity::members` lists and writes it.
pub(crate) const MEMBERS: &[u8] = b"member/";
pub(crate) const FORGOTTEN: &[u8] = b"forgotten/";
/// The entries of indexes, the values of totals, and how far each has been built.
pub(crate) const INDEXED: &[u8] = b"index/";
pub(crate) const TOTALS: &[u8] = b"index-total/";
pub(crate) const INDEX_PROGRESS: &[u8] = b"index-progress/";
/// How far each migration has come.
pub(crate) const MIGRATIONS: &[u8] = b"migration/";
/// By member: the operator at whose sites alone they are suspended. The core reads it to let such
/// a member sign; `identity::members` lists and writes it.
pub(crate) const SUSPENDED_BY: &[u8] = b"suspended-by/";
/// Where each unfinished sweep goes on.
pub(crate) const SWEEPS: &[u8] = b"sweep/";
/// By queue, operator, time and id: the deadlines of the queues that have fallen behind.
pub(crate) const BACKLOGS: &[u8] = b"backlog/";
const RECEIPTS: &[u8] = b"receipt/";
/// By action id: the height and the digest of a receipt that has expired.
const RECEIPT_DIGESTS: &[u8] = b"receipt-digest/";
pub(crate) const REQUESTS: &[u8] = b"request/";
const CURSORS: &[u8] = b"cursor/";
const PROTOCOL_VERSIONS: &[u8] = b"rules/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[
    DIGEST,
    CELLS,
    ROOT,
    GROWING,
    META,
    GENESIS,
    DECIDED,
    PRINCIPALS,
    FORGOTTEN,
    RECEIPTS,
    RECEIPT_DIGESTS,
    REQUESTS,
    CURSORS,
    PROTOCOL_VERSIONS,
    INDEXED,
    TOTALS,
    INDEX_PROGRESS,
    SWEEPS,
    BACKLOGS,
    MIGRATIONS,
    super::recovery::COUNT,
    super::former_keys::OWNERS,
];

pub(crate) fn text(table: &[u8], row: &str) -> Vec<u8> {
    [table, row.as_bytes()].concat()
}

/// Who holds a key: node, machine or member.
pub(crate) fn principal(key: &[u8]) -> Vec<u8> {
    [PRINCIPALS, key].concat()
}

pub(crate) fn outpoint(table: &[u8], outpoint: &Outpoint) -> Vec<u8> {
    [table, &outpoint.txid, &outpoint.vout.to_be_bytes()].concat()
}

/// The seat that the row part of a key begins with.
pub(crate) fn seat_in(row: &[u8]) -> u32 {
    let (seat, _) = row
        .split_first_chunk()
        .expect("the key of a node's row begins with its seat");
    u32::from_be_bytes(*seat)
}

/// Receipt of the action with this id.
pub(crate) fn receipt(action_id: &[u8]) -> Vec<u8> {
    [RECEIPTS, action_id].concat()
}

pub(crate) fn receipt_digest(action_id: &[u8]) -> Vec<u8> {
    [RECEIPT_DIGESTS, action_id].concat()
}

/// Id of the action that used this request id first.
pub(crate) fn request(key: &[u8], request_id: &[u8]) -> Vec<u8> {
    [REQUESTS, key, request_id].concat()
}

/// The receipt of an action that is forgotten when consensus time reaches
/// `at_ms`, and the request id with it.
pub(crate) fn forgotten(at_ms: u64, action_id: &[u8]) -> Vec<u8> {
    [FORGOTTEN, &at_ms.to_be_bytes(), action_id].concat()
}

/// The time in a key of [`forgotten`], and the action's id.
pub(crate) fn parse_forgotten(key: &[u8]) -> (u64, &[u8]) {
    let (at_ms, action_id) = key[FORGOTTEN.len()..]
        .split_first_chunk()
        .expect("the key of what is forgotten begins with its time");
    (u64::from_be_bytes(*at_ms), action_id)
}

/// From which height on this protocol version has been in force.
pub(crate) fn protocol_version(number: u32) -> Vec<u8> {
    [PROTOCOL_VERSIONS, &number.to_be_bytes()].concat()
}

/// The last frame of a topic.
pub(crate) fn cursor(topic: &str) -> Vec<u8> {
    text(CURSORS, topic)
}

pub(crate) fn member(id: &MemberId) -> Vec<u8> {
    text(MEMBERS, id)
}
