//! `clock.confirm`: the sole voter can explain its time, or its operator says that it is right.

use dctrl_proto::v1::{ClockConfirm, Refusal};

use crate::core::caller::Caller;
use crate::core::clock;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;

pub(super) fn realign(scope: &mut Scope<'_>) {
    if nodes::present(scope).nodes.len() > 1 {
        scope.delete_if_present(clock::CONFIRMED.to_vec());
    }
}

impl Action for ClockConfirm {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, _: &Caller) -> Result<(), Refusal> {
        ensure(nodes::present(view.state).nodes.len() == 1, || {
            precond(reason!("clock.voters"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let before_ms = clock::confirmed_time_ms(scope).unwrap_or(0);
        let time_ms = self.time_ms.min(scope.time_ms()).max(before_ms);
        scope.put(clock::CONFIRMED.to_vec(), &time_ms);
        String::new()
    }
}
