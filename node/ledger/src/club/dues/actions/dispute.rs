//! `dues.dispute`: a member objects to an invoice.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{DuesDispute, DuesInvoice, DuesState, MemberEvent, Refusal};

use crate::club::dues::{self, invoices};
use crate::club::member_records::history;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::jobs::email;

impl Action for DuesDispute {
    type Plan = DuesInvoice;

    fn check(&self) -> Result<(), Refusal> {
        ids::text("invoice_id", &self.invoice_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        ensure(
            DuesInvoice::member_in(&self.invoice_id) == caller.member_id()?,
            || not_found(reason!("dues.invoice/not_yours")),
        )?;
        let invoice = invoices::require_open(view.state, &self.invoice_id)?;
        ensure(
            !invoice.was_disputed && invoice.stage() != DuesState::Locked,
            || precond(reason!("dues.dispute")),
        )?;
        Ok(invoice)
    }

    fn execute(self, mut invoice: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        invoice.was_disputed = true;
        email::withdraw(scope, invoice.mail_id);
        invoices::step(
            scope,
            &mut invoice,
            DuesState::Disputed,
            "The member objects.",
        );
        dues::review(scope, &invoice.member_id);
        if scope.has(Change::TroubleIsReported) {
            let event = MemberEvent {
                site_id: invoice.site_id,
                from_on: invoice.from_on,
                ..MemberEvent::new("disputed", &invoice.member_id, &invoice.member_id)
            };
            history::record(scope, event);
        }
        invoice.id
    }
}
