//! `budget.move`: sats between the own tab and a site's budget.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{BudgetMove, MemberId, Refusal, Sats, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::sites::rights;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, tabs};

/// Refuses to give a member more than a budget has.
pub(super) fn require(
    state: &dyn StateRead,
    site_id: &SiteId,
    member_id: &MemberId,
    sats: Sats,
) -> Result<(), Refusal> {
    let has = books::budget_sats(state, site_id);
    ensure(sats <= has, || {
        precond(reason!("budget.balance", has, sats))
    })?;
    tabs::has_room(state, member_id, sats)
}

impl Action for BudgetMove {
    type Plan = PrepaidBalance;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<PrepaidBalance, Refusal> {
        let (state, id) = (view.state, caller.member_id()?);
        rights::known_site(state, caller, &self.site_id)?;
        if self.out {
            rights::require_admin_key(state, caller, &self.site_id, Permission::Manage)?;
            require(state, &self.site_id, id, self.sats)?;
        } else {
            members::limits::require(view, caller, self.sats)?;
            tabs::owns(state, &PrepaidBalance::tab(id), self.sats)?;
        }
        Ok(PrepaidBalance::tab(id))
    }

    fn execute(self, tab: PrepaidBalance, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let budget = books::budget(&self.site_id);
        if self.out {
            prepaid_balance::give(
                scope,
                &self.site_id,
                "out of the budget",
                &budget,
                &tab,
                self.sats,
            );
        } else {
            members::limits::count(scope, caller, self.sats);
            prepaid_balance::spend(
                scope,
                &self.site_id,
                "into the budget",
                &tab,
                &budget,
                self.sats,
            );
        }
        self.site_id.into()
    }
}
