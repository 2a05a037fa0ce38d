//! `tab.limit`: what a member may owe, and risk with unconfirmed payments.

use dctrl_proto::action::{Payload, Role};
use dctrl_proto::v1::{MemberId, Offer, Refusal, Sats, Tab, TabLimit};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, money};
use crate::identity::sites::{people, rights};
use crate::identity::{members, offers, responsibility};
use crate::money::debts::{self, credit};
use crate::money::tabs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

pub(crate) enum Plan {
    Set(Limits),
    Offer(Box<Offer>),
}

/// A tab from now on, and the operator who grants its credit.
pub(crate) struct Limits {
    tab: Tab,
    operator_id: MemberId,
}

/// The credit that an operator has granted to a member.
fn granted(view: &View<'_>, member_id: &MemberId, operator_id: &MemberId) -> Sats {
    let grant = credit::grant_of(view.state, member_id);
    grant
        .filter(|it| it.operator_id == operator_id)
        .map_or(Sats::ZERO, |it| it.sats)
}

impl Limits {
    /// What the action would set, whoever signs it.
    pub(crate) fn new(
        view: &View<'_>,
        set: &TabLimit,
        operator_id: MemberId,
    ) -> Result<Self, Refusal> {
        let (id, most) = (&set.member_id, money::credit_sats_max(view.policy()));
        ensure(set.credit_limit_sats <= most, || {
            exhausted(reason!("tab.credit_max", most))
        })?;
        let used =
            (-prepaid_balance::balance_sats(view.state, &PrepaidBalance::tab(id))).positive_part();
        ensure(used <= set.credit_limit_sats, || {
            precond(reason!("tab.overdrawn", used))
        })?;
        let more = set
            .credit_limit_sats
            .saturating_sub(granted(view, id, &operator_id));
        debts::require_room(view, &operator_id, more)?;
        let tab = Tab {
            credit_limit_sats: set.credit_limit_sats,
            zero_conf_sats_max: set.zero_conf_sats_max,
            zero_conf_withdrawn: false,
            ..tabs::tab(view.state, id)
        };
        Ok(Self { tab, operator_id })
    }

    pub(crate) fn carry_out(self, scope: &mut Scope<'_>) {
        let Self { tab, operator_id } = self;
        credit::grant(scope, &tab.member_id, &operator_id, tab.credit_limit_sats);
        tabs::save(scope, &tab);
    }
}

impl Action for TabLimit {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let (state, id) = (view.state, &self.member_id);
        ensure(caller.member_id()? != id, || {
            denied(reason!("tab.own/limit"))
        })?;
        let member = members::require(state, id)?;
        rights::require_at_home(state, caller, Self::ACTION, id)?;
        let home = people::home(state, id);
        let operator_id = match caller.has(Role::Operator) {
            true => caller.member_id()?.clone(),
            false => responsibility::for_site(state, &home),
        };
        let own_credit = granted(view, id, &operator_id);
        let mut limits = Limits::new(view, self, operator_id)?;
        if !home.is_empty() || responsibility::is_own(view, caller, &home, &member) {
            return Ok(Plan::Set(limits));
        }
        let before = tabs::tab(state, id);
        if self.credit_limit_sats < own_credit {
            limits.tab = Tab {
                credit_limit_sats: self.credit_limit_sats,
                ..before
            };
            return Ok(Plan::Set(limits));
        }
        let offer = Offer {
            member_id: id.clone(),
            limits: Some(self.clone()),
            ..Offer::default()
        };
        Ok(Plan::Offer(Box::new(offers::prepare(view, caller, offer)?)))
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        match plan {
            Plan::Offer(offer) => offers::save(scope, *offer),
            Plan::Set(limits) => {
                limits.carry_out(scope);
                self.member_id.into()
            }
        }
    }
}
