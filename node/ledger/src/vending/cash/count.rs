//! `cash.count`: what is in a machine, against what should be.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{CashBox, CashCount, Condition, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::conditions;

impl Action for CashCount {
    type Plan = Condition;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::currency("currency", &self.currency)?;
        ids::text("reason", &self.reason)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        rights::machine(view.state, caller, Self::ACTION, &self.machine_id)?;
        let mut condition = conditions::of(view.state, &self.machine_id);
        let it = super::box_of(&mut condition, &self.currency)
            .ok_or_else(|| exhausted(reason!("cash.currency")))?;
        let difference = i64::from(self.counted).saturating_sub(it.inside);
        ensure(
            (difference == 0 && it.owed == 0) || !self.reason.trim_ascii().is_empty(),
            || precond(reason!("cash.reason")),
        )?;
        *it = CashBox {
            inside: self.left.into(),
            owed: 0,
            taken_out: it
                .taken_out
                .saturating_add(i64::from(self.counted) - i64::from(self.left)),
            difference: it.difference.saturating_add(difference),
            counted_ms: view.time_ms,
            counted_by: caller.member_id()?.to_owned(),
            reason: self.reason.clone(),
            ..it.clone()
        };
        Ok(condition)
    }

    fn execute(self, condition: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        conditions::save(scope, condition);
        self.machine_id.into()
    }
}
