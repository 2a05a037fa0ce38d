//! `lightning.hash`: a machine names the hash of what only it knows.

use dctrl_proto::v1::{InvoiceState, LightningHash, LightningInvoice, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::vending::lightning::{invoices, keys};

impl Action for LightningHash {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("invoice_id", &self.invoice_id)?;
        ids::bytes32("payment_hash", &self.payment_hash)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let invoice = invoices::find(view.state, &self.invoice_id)?;
        caller.require_own(&invoice.machine_id)?;
        invoices::require(&invoice, &[InvoiceState::AwaitsMachine])?;
        invoices::require_fresh(view.state, &self.payment_hash)?;
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put_bytes(keys::hash(&self.payment_hash), &[]);
        invoice.payment_hash = self.payment_hash;
        invoice.has_drop_sensor = self.has_drop_sensor;
        invoice.set_state(InvoiceState::AwaitsNode);
        invoices::save(scope, invoice);
        self.invoice_id
    }
}
