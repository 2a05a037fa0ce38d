//! What nodes need to carry partner messages.

use dctrl_consensus::{Roster, RosterChain};
use dctrl_proto::v1::{Guest, MemberId, Partner, Refusal};

use super::{all, messages, origin};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::identity::foreign_members;
use crate::identity::nodes::consensus;
use crate::jobs::executors;

/// How much later than the one before it a successor carries partner messages.
const TURN_MS: u64 = 2_000;

/// All partners, each with the time when this node should deliver its waiting messages, if any.
#[must_use]
pub fn partners_of(state: &dyn StateRead, node: &str) -> Vec<(Partner, Option<u64>)> {
    let with_turn = |partner: Partner| {
        let rank = executors::rank_of_all(state, partner.acknowledged, node)
            .filter(|_| messages::waiting(&partner) > 0);
        let turn_ms = rank.map(|rank| partner.waiting_since_ms + rank * TURN_MS);
        (partner, turn_ms)
    };
    all(state).into_iter().map(with_turn).collect()
}

/// Finds a partner by cluster id, and returns it with its roster after the changes in `steps`.
///
/// # Errors
/// NOTFOUND, or UNAUTH for a step that its nodes have not signed.
pub fn origin(
    state: &dyn StateRead,
    cluster: &[u8],
    steps: &[Vec<u8>],
) -> Result<(Partner, Roster), Refusal> {
    let mut partner = origin::find(state, cluster)?;
    let mut chain = RosterChain::new(consensus::cluster(cluster), origin::roster(&partner));
    origin::advance(&mut chain, &mut partner, steps)?;
    let roster = chain.newest().clone();
    Ok((partner, roster))
}

/// A member's record as a guest, if they come from a partner.
///
/// # Errors
/// UNAUTH for strangers, DENIED for whoever is neither that member nor an officer.
pub fn guest(
    state: &dyn StateRead,
    reader: &Reader,
    member_id: &MemberId,
) -> Result<Option<Guest>, Refusal> {
    audience::require_self(reader, member_id)?;
    Ok(foreign_members::guest(state, member_id))
}
