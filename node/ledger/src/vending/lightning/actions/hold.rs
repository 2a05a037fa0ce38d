//! `lightning.hold`: a payment has come, and waits for the ledger's word.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{InvoiceState, LightningHold, LightningInvoice, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::vending::lightning::{invoices, sale, takers, top_up};

impl Action for LightningHold {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invoice_id", &self.invoice_id)?;
        ensure(self.deadline_height > 0, || {
            invalid("deadline_height", reason!("lightning.deadline"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let invoice = invoices::own(view.state, caller, &self.invoice_id)?;
        invoices::require(&invoice, &[InvoiceState::Open])?;
        Ok(invoice)
    }

    /// What cannot be taken is no refusal: the node has to return it, and the payer to be told.
    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        invoice.deadline_height = self.deadline_height;
        if !takers::has_room(&scope.view(), &invoice) {
            invoices::decline(scope, invoice, takers::AT_LIMIT);
        } else if !invoices::has_time(scope, &invoice) {
            invoices::decline(scope, invoice, invoices::TOO_NEAR);
        } else if invoice.is_top_up() {
            top_up::hold(scope, &mut invoice);
            invoices::save(scope, invoice);
        } else {
            let waits_until_ms = caller.waits_until_ms(&scope.view(), Self::ACTION);
            sale::hold(scope, invoice, waits_until_ms);
        }
        self.invoice_id
    }
}
