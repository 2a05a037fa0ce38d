//! Keys of decisions.

use crate::core::deadlines::Queue;
use crate::core::keys::text;

pub(crate) const DECISIONS: &[u8] = b"decision/";
const DUE_TIMES: &[u8] = b"decision-due/";
const TIMES: &[u8] = b"decision-time/";

/// Where all of its rows are.
pub(crate) const TABLES: &[&[u8]] = &[DECISIONS, DUE_TIMES, TIMES];

/// When a decision is void, or a recovery takes effect. All that it brings about is a block,
/// at whose end the open decisions are reviewed.
pub(crate) static DUE: Queue = Queue {
    table: DUE_TIMES,
    times: Some(TIMES),
    fire: |_, _| {},
};

pub(crate) fn decision(id: &str) -> Vec<u8> {
    text(DECISIONS, id)
}
