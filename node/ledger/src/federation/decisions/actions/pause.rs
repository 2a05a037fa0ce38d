//! `federation.pause`: one operator stops sales, payouts or sign-ins, and more than half let them
//! go on. A false alarm costs some hours, and a missed one the cash box.

use dctrl_proto::v1::{FederationPart, FederationPause, FederationPaused, Refusal};

use crate::core::caller::Caller;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, ids, tables};
use crate::federation::decisions::keys;

impl Action for FederationPause {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::text("reason", &self.reason)?;
        ensure(!self.reason.is_empty(), || {
            invalid("reason", reason!("federation.reason"))
        })?;
        ensure(self.part() != FederationPart::Unspecified, || {
            invalid("part", reason!("federation.part"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let paused = decided::present(view.state).paused;
        ensure(!paused.iter().any(|one| one.part == self.part), || {
            exists(reason!("federation.paused/already"))
        })?;
        // Otherwise one operator could keep everything paused against all the others.
        let overruled = keys::overruled(self.part, caller.member_id()?);
        let at_ms = tables::read::<u64>(view.state, &overruled);
        ensure(
            at_ms.is_none_or(|at_ms| at_ms + DAY_MS <= view.time_ms),
            || precond(reason!("federation.overruled")),
        )
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let mut rules = decided::present(scope);
        rules.paused.push(FederationPaused {
            part: self.part,
            by: caller.signing_member().id.clone(),
            reason: self.reason,
            height: scope.height(),
            time_ms: scope.time_ms(),
        });
        decided::keep(scope, rules);
        String::new()
    }
}
