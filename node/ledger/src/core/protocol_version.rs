//! Finds the protocol version of an earlier block, for reading what that block has stored.
//!
//! [`dctrl_proto::protocol_version`] lists what each version changed, and `identity::nodes` counts
//! the approvals that raise it.

use crate::StateRead;
use crate::core::{keys, tables};

/// The first protocol version that stored something in today's way.
#[derive(Clone, Copy)]
pub(crate) struct Since(u32);

/// A new node joins the roster as a standby.
pub(crate) const STANDBYS: Since = Since(2);
/// A receipt that traces a member is stored with its expiry.
pub(crate) const TRACES_EXPIRE: Since = Since(2);
/// The log for reports has the day on which a member joined.
pub(crate) const JOINING_DAYS: Since = Since(2);
/// A node's duties end when it is removed.
pub(crate) const CUSTODY_ENDS: Since = Since(3);
/// A side chain limits its blocks and what it stores. It keeps the version that it was founded with.
pub(crate) const SIDE_CHAIN_LIMITS: Since = Since(3);
/// A side chain also deletes the old readings of machines that send no new ones.
pub(crate) const SILENT_MACHINES: Since = Since(4);

impl Since {
    pub(crate) fn is_in(self, protocol_version: u32) -> bool {
        protocol_version >= self.0
    }

    /// Whether the block at `height` ran under such a version.
    pub(crate) fn was_at(self, state: &dyn StateRead, height: u64) -> bool {
        self.is_in(at(state, height))
    }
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
