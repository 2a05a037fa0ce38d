//! `vend.call`: a buyer who may have left says that they are at the machine.

use dctrl_proto::action::Payload;
use dctrl_proto::claim::call_bytes;
use dctrl_proto::v1::{Refusal, Vend, VendCall};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::machine_records;
use crate::money::tabs::claims;
use crate::money::vend_records;
use crate::vending::catalogue;
use crate::vending::machines::sellable;
use crate::vending::vends::{self, window};

impl Action for VendCall {
    type Plan = Vend;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("vend_id", &self.vend_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Vend, Refusal> {
        let vend = vend_records::find(view.state, &self.vend_id)?;
        let bytes = call_bytes(&tables::meta(view.state).cluster, &vend.id);
        let is_theirs = vend.quoted_by == caller.principal.encode()
            || caller.member.iter().any(|it| it.id == vend.member_id)
            || claims::is_theirs(&vend, caller, &bytes, &self.signature).is_ok();
        ensure(is_theirs, || denied(reason!("vend.call/not_yours")))?;
        ensure(vend.awaits_call, || {
            precond(reason!("vend.call/not_waiting"))
        })?;
        // After a refusal the product is still theirs, and they can try again.
        let machine = machine_records::find(view.state, &vend.machine_id)?;
        sellable::require(view, &machine)?;
        let slot = catalogue::slot(view.state, &vend.machine_id, &vend.slot)?;
        sellable::require_slot(&machine, &slot, false)?;
        Ok(vend)
    }

    fn execute(self, mut vend: Vend, scope: &mut Scope<'_>, caller: &Caller) -> String {
        vend.awaits_call = false;
        vend.waits_until_ms = caller.waits_until_ms(&scope.view(), Self::ACTION);
        vends::note(scope, &mut vend, "The buyer has called for it.");
        vends::reschedule(scope, &vend);
        window::enqueue(scope, &mut vend);
        vend.id
    }
}
