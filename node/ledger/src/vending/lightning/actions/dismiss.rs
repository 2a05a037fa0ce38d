//! `lightning.dismiss`: an operator has seen that goods came out unpaid.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{LightningDismiss, LightningInvoice, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::vending::lightning::invoices;

impl Action for LightningDismiss {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invoice_id", &self.invoice_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let invoice = invoices::find(view.state, &self.invoice_id)?;
        ensure(invoice.needs_operator(), || {
            precond(reason!("lightning.loss"))
        })?;
        if caller.member_id()? != invoice.operator_id {
            rights::machine(view.state, caller, Self::ACTION, &invoice.machine_id)?;
        }
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        invoice.dismissed = true;
        invoices::save(scope, invoice);
        self.invoice_id
    }
}
