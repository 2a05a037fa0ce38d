//! `node.ready`: a standby has caught up.

use dctrl_proto::v1::{NodeReady, Refusal, StandbyReport};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes::{self, NODES_MAX, keys};

impl Action for NodeReady {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.hears.len() < NODES_MAX, || {
            invalid("hears", reason!("node.count", max = NODES_MAX))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let roster = nodes::present(view.state);
        let own = roster.standbys.iter().find(|one| one.seat == caller.node());
        let own = own.ok_or_else(|| precond(reason!("node.voter")))?;
        ensure(
            self.roster_number == roster.number && self.instance == own.instance,
            || precond(reason!("node.not_ready/own")),
        )
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let report = StandbyReport {
            seat: caller.node(),
            time_ms: scope.time_ms(),
            hears: self.hears,
            sees_bitcoin: self.sees_bitcoin,
        };
        scope.put(keys::standby_report(report.seat), &report);
        nodes::name(scope, caller)
    }
}
