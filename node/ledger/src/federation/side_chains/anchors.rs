//! Limits how often a side chain is anchored, because the main chain keeps each anchor for ever.

use dctrl_proto::v1::{Sats, SideChain};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::spent::Cap;

/// By side chain: its anchors on the day of the last one.
pub(crate) const COUNTS: &[u8] = b"anchor-count/";
/// The anchors per day that may follow each other quickly. The `Sats` value is a plain count here.
const QUICK: Cap = Cap {
    period_ms: DAY_MS,
    before: 0,
    sats_max: Sats(500),
};
/// The shortest interval after those.
const SLOW_S: u32 = 60;

/// The seconds between a side chain's last anchor and its next.
pub(super) fn interval_s(state: &dyn StateRead, chain: &SideChain) -> u32 {
    let last_ms = chain.anchor.as_ref().map_or(0, |last| last.time_ms);
    if QUICK.allows(state, &text(COUNTS, &chain.name), last_ms, Sats(1)) {
        chain.anchor_s
    } else {
        chain.anchor_s.max(SLOW_S)
    }
}

pub(super) fn count(scope: &mut Scope<'_>, chain: &SideChain) {
    QUICK.add(scope, text(COUNTS, &chain.name), Sats(1));
}
