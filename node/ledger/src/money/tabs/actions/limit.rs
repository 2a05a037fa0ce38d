//! `tab.limit`: what a member may owe, and risk with unconfirmed payments.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Tab, TabLimit};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, money};
use crate::identity::members;
use crate::identity::sites::rights;
use crate::money::tabs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

impl Action for TabLimit {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        ensure(caller.member_id()? != self.member_id, || {
            denied("tab.own", "Nobody sets limits for themselves.")
        })?;
        members::require(view.state, &self.member_id)?;
        rights::require_at_home(view.state, caller, Self::ACTION, &self.member_id)?;
        let most = money::credit_sats_max(view.policy());
        ensure(self.credit_limit_sats <= most, || {
            let message = format!("A credit limit is at most {most} sats.");
            exhausted("tab.credit_max", message)
        })?;
        let balance =
            prepaid_balance::balance_sats(view.state, &PrepaidBalance::tab(&self.member_id));
        let used = (-balance).positive_part();
        ensure(used <= self.credit_limit_sats, || {
            precond("tab.overdrawn", format!("{used} sats are used already."))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let tab = Tab {
            credit_limit_sats: self.credit_limit_sats,
            zero_conf_sats_max: self.zero_conf_sats_max,
            zero_conf_withdrawn: false,
            ..tabs::tab(scope, &self.member_id)
        };
        tabs::save(scope, &tab);
        self.member_id.into()
    }
}
