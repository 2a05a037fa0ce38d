//! `dues.decide`: the club waives an invoice, or gives more time.

use dctrl_proto::action::Payload;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DuesDecide, DuesInvoice, MailKind, Refusal};

use crate::club::dues::{self, invoices, money};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

impl Action for DuesDecide {
    type Plan = (DuesInvoice, Day, Day);

    fn check(&self) -> Result<(), Refusal> {
        ids::text("invoice_id", &self.invoice_id)?;
        ids::day_or_none("pay_by", &self.pay_by)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let site_id = club_records::site_of(view.state, &DuesInvoice::member_in(&self.invoice_id));
        rights::require(view.state, caller, Self::ACTION, &site_id)?;
        let invoice = invoices::require_open(view.state, &self.invoice_id)?;
        let club = club_records::require(view.state, &site_id)?;
        let today = club.clocks().day(view.time_ms);
        let earliest = today.max(dues::day(&invoice.pay_by));
        let pay_by = Day::parse(&self.pay_by).unwrap_or(today.plus(club.notice_days).max(earliest));
        ensure((earliest..=today.plus(366)).contains(&pay_by), || {
            precond(reason!("dues.pay_by", earliest))
        })?;
        Ok((invoice, today, pay_by))
    }

    fn execute(
        self,
        (mut invoice, today, pay_by): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let by = &caller.signing_member().id;
        if self.waive {
            invoice.is_forgiven = true;
            money::waive(scope, &mut invoice, &format!("Waived by {by}."));
        } else {
            invoices::write(scope, &mut invoice, MailKind::Invoice, today);
            invoices::give_time(
                scope,
                &mut invoice,
                pay_by,
                &format!("Time until {pay_by} was given by {by}."),
            );
        }
        dues::review(scope, &invoice.member_id);
        invoice.id
    }
}
