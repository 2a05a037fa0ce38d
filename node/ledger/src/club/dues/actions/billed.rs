//! `dues.billed`: the club's node says what the outside biller has answered. The money is the
//! club's alone, so that node is believed.

use dctrl_proto::v1::{Billing, DuesBilled, DuesInvoice, DuesState, MailKind, Refusal};

use crate::club::dues::{File, in_currency, invoices, money};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::{club_records, nodes};

impl Action for DuesBilled {
    type Plan = DuesInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::text("invoice_id", &self.invoice_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let invoice = invoices::find(view.state, &self.invoice_id)?;
        let is_named = club_records::require(view.state, &invoice.site_id)?.biller
            == nodes::name(view.state, caller);
        ensure(
            is_named && club_records::site_of(view.state, &invoice.member_id) == invoice.site_id,
            || denied(reason!("club.biller/other_node")),
        )?;
        // Money counts even if the club has stopped waiting for it.
        let awaited = invoice.billing() == Billing::Asked
            || (self.paid && invoice.billing() == Billing::Excused);
        ensure(awaited, || precond(reason!("dues.billing")))?;
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let file = File::of(scope, &invoice.member_id);
        if self.paid {
            in_currency::received(
                scope,
                &file,
                &invoice.id,
                invoice.billed_amount.cast_signed(),
            );
        }
        let File {
            today,
            mut membership,
            ..
        } = file;
        if self.paid {
            invoice.set_billing(Billing::Paid);
            let amount = invoice.billed_amount;
            membership.credit_amount += money::transfer(scope, &mut invoice, amount, today, "");
        } else if invoice.is_open()
            && invoice.stage() == DuesState::Due
            && invoice.state() != DuesState::Disputed
        {
            invoice.set_billing(Billing::Refused);
            invoice.lock_on = today.to_string();
            invoices::write(scope, &mut invoice, MailKind::Warning, today);
            invoices::step(
                scope,
                &mut invoice,
                DuesState::Overdue,
                "The biller has refused it.",
            );
        } else {
            invoice.set_billing(Billing::Excused);
        }
        invoices::save(scope, &invoice);
        File::open(scope, membership).close(scope);
        invoice.id
    }
}
