//! What a signer may spend: a daily sum with a limited key, and nothing with a frozen key or while
//! the member's keys are about to be replaced.

use dctrl_proto::v1::{MemberId, Refusal, Sats, SpendingFreeze};

use crate::core::caller::Caller;
use crate::core::money::HOUR_MS;
use crate::core::refuse::{denied, ensure, exhausted};
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::members::{self, keys};

/// Within 24 hours.
pub(crate) fn cap(sats_max: Sats) -> Cap {
    Cap {
        period_ms: HOUR_MS,
        before: 23,
        sats_max,
    }
}

/// How often something may happen to one member in 24 hours.
pub(crate) struct PerDay {
    cap: Cap,
    key: Vec<u8>,
}

impl PerDay {
    pub(crate) fn new(member_id: &MemberId, what: &str, times: u64) -> Self {
        Self {
            cap: cap(Sats(times)),
            key: keys::counted(member_id, what),
        }
    }

    pub(crate) fn allows(&self, view: &View<'_>) -> bool {
        self.cap
            .allows(view.state, &self.key, view.time_ms, Sats(1))
    }

    pub(crate) fn count(self, scope: &mut Scope<'_>) {
        self.cap.add(scope, self.key, Sats(1));
    }
}

/// Refuses while somebody is about to get the tab by another key.
pub(crate) fn require_undisputed(view: &View<'_>, member: &MemberId) -> Result<(), Refusal> {
    let recovering = view.state.get(&keys::recovering(member)).is_some();
    ensure(!recovering, || denied(reason!("member.recovery")))
}

/// The member's freeze, if one is in force.
pub(crate) fn freeze(view: &View<'_>, member_id: &MemberId) -> Option<SpendingFreeze> {
    members::sign_in_state(view.state, member_id)
        .freeze_at(view.time_ms)
        .cloned()
}

/// Refuses a key that another key of the same member has frozen.
pub(crate) fn require_unfrozen(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let freeze = caller.member.as_ref().and_then(|it| freeze(view, &it.id));
    ensure(freeze.is_none_or(|it| !it.stops(&caller.key)), || {
        denied(reason!("member.frozen"))
    })
}

/// Everyday keys share one sum, because a node can make as many as it likes.
fn spent(caller: &Caller) -> Vec<u8> {
    match caller.is_everyday() {
        true => keys::counted(&caller.signing_member().id, "tab"),
        false => keys::spent(&caller.key),
    }
}

/// Refuses what the signer may not take from the own tab.
pub(crate) fn require(view: &View<'_>, caller: &Caller, sats: Sats) -> Result<(), Refusal> {
    require_undisputed(view, caller.member_id()?)?;
    require_unfrozen(view, caller)?;
    let Some(limits) = &caller.limits else {
        return Ok(());
    };
    if caller.is_everyday() {
        let most = members::sign_in_state(view.state, caller.member_id()?).day_limit();
        return ensure(
            cap(most).allows(view.state, &spent(caller), view.time_ms, sats),
            || exhausted(reason!("key.everyday_limit/spending", most)),
        );
    }
    let most = limits.day_sats_max;
    let within = cap(most).allows(view.state, &spent(caller), view.time_ms, sats);
    ensure(within, || exhausted(reason!("key.day/limit", most)))
}

/// Counts what the signer has taken.
pub(crate) fn count(scope: &mut Scope<'_>, caller: &Caller, sats: Sats) {
    if let Some(limits) = &caller.limits {
        cap(limits.day_sats_max).add(scope, spent(caller), sats);
    }
}

/// Whether somebody is about to get the member's account by another key.
pub(crate) fn recover(scope: &mut Scope<'_>, member_id: &MemberId, recovering: bool) {
    let key = keys::recovering(member_id);
    if recovering {
        scope.put_bytes(key, &[]);
    } else {
        scope.delete(key);
    }
}
