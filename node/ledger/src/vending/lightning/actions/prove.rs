//! `lightning.prove`: a wallet learns the preimage only when the node takes its money.

use dctrl_proto::lightning::payment_hash;
use dctrl_proto::v1::{InvoiceState, LightningInvoice, LightningProve, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exists, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::vending::lightning::{invoices, keys, takers, top_up};

impl Action for LightningProve {
    type Plan = LightningInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::bytes32("preimage", &self.preimage)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let member_id = caller.member_id()?;
        let key = keys::hash(&payment_hash(&self.preimage));
        let invoice = tables::read::<LightningInvoice>(view.state, &key);
        let invoice = invoice
            .filter(|one| one.member_id == member_id)
            .ok_or_else(|| not_found(reason!("lightning.invoice/preimage")))?;
        ensure(invoice.state() != InvoiceState::Claimed, || {
            exists(reason!("lightning.state/credited"))
        })?;
        // The node knows all its preimages, and could hand them to a friend.
        let mut nodes =
            takers::all(view.state).filter(|node| node.operator_id == invoice.operator_id);
        let fits = invoice.state() == InvoiceState::Claiming
            || nodes.any(|node| invoice.sats <= takers::room_sats(view, &node));
        ensure(fits, || precond(reason!("lightning.room/debt")))?;
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let id = invoice.id.clone();
        if invoice.state() != InvoiceState::Claiming {
            top_up::hold(scope, &mut invoice);
        }
        invoice.detail.clear();
        invoices::end(scope, invoice, true);
        id
    }
}
