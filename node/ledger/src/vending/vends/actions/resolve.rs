//! `vend.resolve`: an operator decides an uncertain vend.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Refusal, Vend, VendResolve, VendState};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::money::vend_records;
use crate::vending::vends;

impl Action for VendResolve {
    type Plan = Vend;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("vend_id", &self.vend_id)?;
        ids::text("reason", &self.reason)?;
        let outcome = self.outcome();
        let known = matches!(outcome, VendState::Dispensed | VendState::Credited);
        ensure(known, || invalid("outcome", reason!("vend.outcome")))?;
        ensure(!self.reason.is_empty(), || {
            invalid("reason", reason!("vend.reason"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Vend, Refusal> {
        let vend = vend_records::find(view.state, &self.vend_id)?;
        match vend_records::former_site(view, &vend) {
            Some(site_id) => rights::require(view.state, caller, Self::ACTION, &site_id)?,
            None => drop(rights::machine(
                view.state,
                caller,
                Self::ACTION,
                &vend.machine_id,
            )?),
        }
        let ended = matches!(vend.state(), VendState::Dispensed | VendState::Credited);
        ensure(!ended, || {
            let state = vend.state().as_str_name();
            exists(reason!("vend.state/resolved", state))
        })?;
        ensure(vend.state() == VendState::Uncertain, || {
            let state = vend.state().as_str_name();
            precond(reason!("vend.state/not_uncertain", state))
        })?;
        Ok(vend)
    }

    fn execute(self, mut vend: Vend, scope: &mut Scope<'_>, _: &Caller) -> String {
        vends::decide(scope, &mut vend, self.outcome(), &self.reason);
        vend.id
    }
}
