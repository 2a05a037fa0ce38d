//! Reads of the ledger as a whole.

use dctrl_proto::v1::{Genesis, LedgerMeta, Receipt};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::{deadlines, digest, keys, receipts, tables};

/// The ledger's metadata, such as its height, time and protocol version.
#[must_use]
pub fn meta(state: &dyn StateRead) -> LedgerMeta {
    tables::meta(state)
}

/// The original genesis, without later decisions.
#[must_use]
pub fn genesis(state: &dyn StateRead) -> Genesis {
    tables::genesis(state)
}

/// Whether the state has been initialised with a genesis.
#[must_use]
pub fn has_genesis(state: &dyn StateRead) -> bool {
    state.get(keys::GENESIS).is_some()
}

/// The state's digest.
#[must_use]
pub fn state_digest(state: &dyn StateRead) -> [u8; 32] {
    digest::kept(state)
}

/// The consensus time of the next deadline.
#[must_use]
pub fn next_deadline_ms(state: &dyn StateRead) -> Option<u64> {
    deadlines::next_ms(&Scope::present(state))
}

/// The receipt of the action with this id, if it has finished.
#[must_use]
pub fn receipt(state: &dyn StateRead, action_id: &[u8]) -> Option<Receipt> {
    receipts::find(state, action_id).map(Receipt::with_words)
}

/// The position of the last event with this topic.
#[must_use]
pub fn last_event(state: &dyn StateRead, topic: &str) -> Option<dctrl_proto::v1::TopicCursor> {
    tables::read(state, &super::keys::cursor(topic))
}
