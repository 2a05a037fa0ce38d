//! `tab.cash`: record that a member has paid in cash, or was paid.
//!
//! Nobody records for themselves, and what one person may record in a day is bounded. What is
//! recorded is a debt of one operator, within that operator's limit.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MemberId, Refusal, TabCash};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::{self, DAY_MS};
use crate::core::refuse::{denied, ensure, exhausted, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::sites::rights;
use crate::identity::{foreign_members, members};
use crate::money::books;
use crate::money::debts::unbacked::First;
use crate::money::debts::{self, cash_boxes, settle};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::tabs::{self, keys, payable};

fn cap(policy: &dctrl_proto::v1::Policy) -> Cap {
    Cap {
        period_ms: DAY_MS,
        before: 0,
        sats_max: money::cash_day_sats_max(policy),
    }
}

/// Where an entry is counted. All who record by a site's roles share one day, since the site can
/// make as many of them as it likes.
fn day(state: &dyn StateRead, caller: &Caller, by: &MemberId) -> Vec<u8> {
    let action = TabCash::ACTION;
    match rights::tops(state, by, action.permission).first() {
        Some(site) if caller.require_role(action.signers).is_err() => {
            keys::cash_day(&format!("site/{site}"))
        }
        _ => keys::cash_day(by),
    }
}

pub(crate) struct Plan {
    /// Who records, in which account, and for which operator.
    by: MemberId,
    cash_box: String,
    operator_id: MemberId,
}

impl Action for TabCash {
    type Plan = Plan;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::text("reason", &self.reason)?;
        ensure(!self.reason.is_empty(), || {
            invalid("reason", reason!("tab.reason"))
        })?;
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Plan, Refusal> {
        let by = caller.member_id()?.to_owned();
        ensure(by != self.member_id, || denied(reason!("tab.own/cash")))?;
        members::require(view.state, &self.member_id)?;
        foreign_members::require_ours(view.state, &self.member_id)?;
        let most = money::cash_sats_max(view.policy());
        ensure(self.sats <= most, || {
            exhausted(reason!("tab.cash_max", most))
        })?;
        let cap = cap(view.policy());
        let key = day(view.state, caller, &by);
        ensure(
            cap.allows(view.state, &key, view.time_ms, self.sats),
            || exhausted(reason!("tab.cash_day", sats_max = cap.sats_max)),
        )?;
        let operator_id = cash_boxes::debtor(view.state, &by, &self.member_id);
        let cash_box = cash_boxes::account(view.state, &by, &operator_id);
        if self.paid_out {
            payable::require(view, &self.member_id, [&by, &operator_id], self.sats)?;
            tabs::owns(view.state, &PrepaidBalance::tab(&self.member_id), self.sats)?;
            let has = books::balance_sats(view.state, &cash_box).positive_part();
            ensure(self.sats <= has, || precond(reason!("tab.till", has)))?;
            settle::require_backed(view, &self.member_id, self.sats, First::Own(&operator_id))?;
        } else {
            tabs::has_room(view.state, &self.member_id, self.sats)?;
            debts::require_room(view, &operator_id, self.sats)?;
        }
        Ok(Plan {
            by,
            cash_box,
            operator_id,
        })
    }

    fn execute(self, plan: Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let Plan {
            by,
            cash_box,
            operator_id,
        } = plan;
        cash_boxes::open(scope, &cash_box, &operator_id);
        let cap = cap(scope.policy());
        cap.add(scope, day(scope, caller, &by), self.sats);
        payable::count(scope, &self.member_id, &by, self.sats, self.paid_out);
        let prepaid_balance = PrepaidBalance::tab(&self.member_id);
        let id = &self.member_id;
        if self.paid_out {
            let text = format!("cash paid out: {}", self.reason);
            prepaid_balance::spend(scope, id, &text, &prepaid_balance, &cash_box, self.sats);
        } else {
            let text = format!("cash paid in: {}", self.reason);
            prepaid_balance::give(scope, id, &text, &cash_box, &prepaid_balance, self.sats);
        }
        self.member_id.into()
    }
}
