//! Finds the protocol version of an earlier block.
//!
//! [`dctrl_proto::protocol_version`] lists what each version changed, and `identity::nodes` counts
//! the approvals that raise it.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::NodeUpgrade;

use crate::StateRead;
use crate::core::envelope::Envelope;
use crate::core::{keys, tables};

/// Whether the action approves a higher protocol version. Version 0 has no such
/// action: it refuses it, and the refusal's receipt is the approval.
pub(crate) fn approves(envelope: &Envelope) -> bool {
    envelope.body.name == NodeUpgrade::NAME
}

/// The protocol version that the block at `height` ran under.
#[must_use]
pub fn at(state: &dyn StateRead, height: u64) -> u32 {
    let mut number = tables::meta(state).rules;
    while number > 0 {
        match state.get(&keys::protocol_version(number)) {
            Some(since) if since.as_slice() > &height.to_be_bytes()[..] => number -= 1,
            // A version without a start height was either skipped or set in the genesis.
            None if number > genesis(state) => number -= 1,
            _ => return number,
        }
    }
    number
}

fn genesis(state: &dyn StateRead) -> u32 {
    tables::genesis(state).rules
}
