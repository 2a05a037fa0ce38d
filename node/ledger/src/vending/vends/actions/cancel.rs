//! `vend.cancel`: whoever asked for a price gives it up.

use dctrl_proto::v1::{Refusal, Vend, VendCancel, VendState};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, exists, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::money::vend_records;
use crate::vending::vends;

impl Action for VendCancel {
    type Plan = Vend;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("vend_id", &self.vend_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Vend, Refusal> {
        let vend = vend_records::find(view.state, &self.vend_id)?;
        ensure(vend.quoted_by == caller.principal.encode(), || {
            denied(reason!("vend.quoted_by"))
        })?;
        ensure(vend.state() != VendState::Expired, || {
            exists(reason!("vend.state/over"))
        })?;
        ensure(vend.state() == VendState::Reserved, || {
            precond(reason!("vend.state/paid"))
        })?;
        Ok(vend)
    }

    fn execute(self, mut vend: Vend, scope: &mut Scope<'_>, _: &Caller) -> String {
        vends::give_up(scope, &mut vend);
        vend.id
    }
}
