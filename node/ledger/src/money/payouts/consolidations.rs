//! Limits proposals to consolidate, which reserve coins without counting towards the daily limit.

use dctrl_proto::v1::{PayoutState, Refusal};

use super::{find, rules};
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted};
use crate::core::scope::{Scope, View};
use crate::core::tables;

/// By member: the id of their latest consolidation. Without a member: the latest of all.
const LATEST: &[u8] = b"payout-consolidation/";

pub(crate) static FEATURE: Feature = Feature {
    name: "consolidations",
    tables: &[&[LATEST]],
    ..Feature::NONE
};

/// Only one consolidation waits for approval at a time. If it gets none, its proposer has to pause.
pub(super) fn require_turn(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let latest = |who: &str| {
        let id: String = tables::read(view.state, &text(LATEST, who))?;
        find(view.state, &id).ok()
    };
    ensure(
        latest("").is_none_or(|it| it.state() != PayoutState::Proposed),
        || exhausted(reason!("payout.consolidations/waiting")),
    )?;
    let pause_ms = rules(view.genesis).proposal_ms;
    let own = latest(caller.member_id()?);
    ensure(
        own.is_none_or(|it| it.sign_from_ms > 0 || it.expires_at_ms + pause_ms <= view.time_ms),
        || exhausted(reason!("payout.consolidations/not_approved")),
    )
}

pub(super) fn note(scope: &mut Scope<'_>, caller: &Caller, payout_id: &str) {
    for who in ["", caller.signing_member().id.as_str()] {
        scope.put(text(LATEST, who), &payout_id.to_owned());
    }
}
