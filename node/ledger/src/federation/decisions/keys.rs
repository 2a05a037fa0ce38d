//! Keys of decisions.

use crate::core::deadlines::Queue;
use crate::core::keys::text;
use dctrl_proto::v1::MemberId;

pub(crate) const DECISIONS: &[u8] = b"decision/";
const DUE_TIMES: &[u8] = b"decision-due/";
const TIMES: &[u8] = b"decision-time/";
const OVERRULED: &[u8] = b"pause-overruled/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[DECISIONS, DUE_TIMES, TIMES, OVERRULED];

/// When a decision last ended this operator's pause of a part of the federation.
pub(super) fn overruled(part: i32, operator_id: &MemberId) -> Vec<u8> {
    text(OVERRULED, &format!("{part}/{operator_id}"))
}

/// When a decision is void, or a recovery takes effect. All that it brings about is a block,
/// at whose end the open decisions are reviewed.
pub(crate) static DUE: Queue = Queue {
    table: DUE_TIMES,
    times: Some(TIMES),
    operator_of: None,
    fire: |_, _| {},
};

pub(crate) fn decision(id: &str) -> Vec<u8> {
    text(DECISIONS, id)
}
