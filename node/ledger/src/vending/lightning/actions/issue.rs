//! `lightning.issue`: the node's invoice. Payers see only one that the ledger has read.

use dctrl_proto::v1::{InvoiceState, LightningInvoice, LightningIssue, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::vending::lightning::{bolt11, invoices, takers};

impl Action for LightningIssue {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invoice_id", &self.invoice_id)?;
        ids::text("declined", &self.declined)?;
        ensure(self.bolt11.is_empty() != self.declined.is_empty(), || {
            invalid("bolt11", reason!("lightning.bolt11/missing"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut invoice = invoices::own(view.state, caller, &self.invoice_id)?;
        invoices::require(&invoice, &[InvoiceState::AwaitsNode])?;
        if self.bolt11.is_empty() {
            return Ok(invoice);
        }
        let hash = bolt11::payment_hash(&self.bolt11, &view.genesis.network, invoice.sats)
            .map_err(|reason| invalid("bolt11", reason))?;
        if invoice.is_top_up() {
            invoices::require_fresh(view.state, &hash)?;
            invoice.payment_hash = hash;
        } else if hash != invoice.payment_hash {
            return Err(invalid("bolt11", reason!("lightning.bolt11/other_hash")));
        }
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        if self.bolt11.is_empty() {
            invoices::decline(scope, invoice, &self.declined);
        } else {
            takers::change(scope, invoice.seat, |node| node.declined.clear());
            invoice.bolt11 = self.bolt11;
            invoice.set_state(InvoiceState::Open);
            invoices::save(scope, invoice);
        }
        self.invoice_id
    }
}
