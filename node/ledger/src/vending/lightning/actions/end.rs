//! `lightning.end`: the payment is taken, or there is none and will be none.

use dctrl_proto::v1::{InvoiceState, LightningEnd, LightningInvoice, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::money::vend_records;
use crate::vending::lightning::{invoices, sale};

impl Action for LightningEnd {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invoice_id", &self.invoice_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        use InvoiceState::{Claiming, Held, Open, Returning};
        let invoice = invoices::own(view.state, caller, &self.invoice_id)?;
        let states: &[_] = if self.claimed {
            &[Claiming]
        } else {
            &[Open, Held, Claiming, Returning]
        };
        invoices::require(&invoice, states)?;
        if invoice.state() == Held {
            // Else a node could take back its word while the can falls, and owe nothing.
            let vend = vend_records::find(view.state, &invoice.id)?;
            ensure(vend.sequence == 0, || precond(reason!("lightning.ordered")))?;
        }
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        if invoice.state() == InvoiceState::Held {
            sale::let_go(scope, &invoice.id, "The payment has gone back by itself.");
            invoice = tables::must(invoices::find(scope, &invoice.id));
        }
        invoices::end(scope, invoice, self.claimed);
        self.invoice_id
    }
}
