//! `membership.set_many`: several `membership.set` under one signature, for importing a list.

use dctrl_proto::action::ACTION_BYTES_MAX;
use dctrl_proto::v1::{MembershipSet, MembershipSetMany, Refusal};

use super::enrol::Plan;
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

const MEMBERSHIPS_MAX: usize = 100;

/// An offer takes its id from the action, and the receipt has to name it. So it needs its own action.
fn guard(set: &MembershipSet, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
    let plan = set.guard(view, caller)?;
    ensure(matches!(plan, Plan::Enrol(_)), || {
        precond(reason!("membership.needs_consent"))
    })?;
    Ok(plan)
}

impl Action for MembershipSetMany {
    /// That of the first membership.
    type Plan = Plan;

    const COST: u64 = 2_500;

    // It stops by itself where a block would stop as many single actions.
    const ORDINARY_BYTES_MAX: usize = ACTION_BYTES_MAX;

    fn check(&self) -> Result<(), Refusal> {
        ensure(
            (1..=MEMBERSHIPS_MAX).contains(&self.memberships.len()),
            || invalid("memberships", reason!("membership.many")),
        )?;
        // The names of their groups are encrypted for this site.
        ensure(
            self.memberships.iter().all(|it| it.site_id == self.site_id),
            || invalid("memberships", reason!("membership.same_club")),
        )?;
        self.memberships.iter().try_for_each(Action::check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        guard(&self.memberships[0], view, caller)
    }

    fn execute(self, first: Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (all, mut first, mut done) = (self.memberships.len(), Some(first), 0);
        for set in self.memberships {
            let guarded = || guard(&set, &scope.view(), caller).ok();
            let Some(plan) = first.take().or_else(guarded) else {
                break;
            };
            set.execute(plan, scope, caller);
            done += 1;
            if !scope.has_share_left() {
                break;
            }
        }
        format!("{done}/{all}")
    }
}
