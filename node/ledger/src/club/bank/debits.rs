//! `debit.start` and `debit.cancel`. A direct debit pays nothing by itself: the money counts when
//! the bank's statement shows it.

use dctrl_proto::action::Payload;
use dctrl_proto::bank::{DEBIT_AHEAD_DAYS_MAX, PARTS_MAX};
use dctrl_proto::v1::{
    DebitCancel, DebitItem, DebitStart, DirectDebit, DuesInvoice, MailKind, Refusal,
};

use super::{DEBITS, for_treasurer, newest, numbered};
use crate::club::clubs::invoicing;
use crate::club::dues::{self, invoices};
use crate::core::caller::Caller;
use crate::core::refuse::{ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, recovery, tables};
use crate::identity::club_records;
use crate::identity::members::limits::PerDay;
use crate::jobs::email;

/// For so many days after a direct debit nobody is reminded, so that its statement can come in.
const SETTLING_DAYS: i64 = 7;
/// After a recovery the numbers go on at the next thousand, since the bank knows the lost ones.
const NUMBER_STEP: u32 = 1_000;

/// Direct debits can be started and cancelled without end, so their emails are limited.
fn notify(scope: &mut Scope<'_>, invoice: &DuesInvoice) {
    let emails = PerDay::new(&invoice.member_id, "debit", 48);
    if emails.allows(&scope.view()) {
        email::enqueue(
            scope,
            &invoice.member_id,
            &invoice.site_id,
            MailKind::Debit,
            &invoice.id,
        );
        emails.count(scope);
    }
}

impl Action for DebitStart {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::day("collect_on", &self.collect_on)?;
        let is_sound = (1..=PARTS_MAX).contains(&self.invoice_ids.len())
            && self.invoice_ids.is_sorted_by(|one, next| one < next);
        ensure(is_sound, || {
            invalid("invoice_ids", reason!("debit.invoices"))
        })?;
        self.invoice_ids
            .iter()
            .try_for_each(|id| ids::text("invoice_ids", id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let details = invoicing::find(view.state, &self.site_id, 0);
        ensure(club.can_debit(&details), || precond(reason!("debit.club")))?;
        let today = club.clocks().day(view.time_ms);
        let earliest = today.plus(details.debit_notice_days);
        ensure(
            (earliest..=today.plus(DEBIT_AHEAD_DAYS_MAX)).contains(&dues::day(&self.collect_on)),
            || precond(reason!("debit.day", earliest)),
        )?;
        for id in &self.invoice_ids {
            let membership = club_records::membership(view.state, &DuesInvoice::member_in(id));
            let is_own = membership.is_ok_and(|one| one.site_id == self.site_id && !one.released);
            ensure(
                is_own && invoices::find(view.state, id).is_ok_and(|one| one.is_collectable()),
                || precond(reason!("debit.invoice", id)),
            )?;
        }
        Ok(())
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        let last = newest::<DirectDebit>(scope, DEBITS, &self.site_id, 1).pop();
        let recoveries = recovery::count(scope);
        let mut debit = DirectDebit {
            number: last
                .map_or(0, |last| last.number)
                .max(recoveries * NUMBER_STEP)
                + 1,
            id: ids::fresh('d', caller),
            collect_on: self.collect_on,
            time_ms: scope.time_ms(),
            ..DirectDebit::default()
        };
        let settled = dues::day(&debit.collect_on).plus(SETTLING_DAYS);
        for invoice_id in self.invoice_ids {
            let mut invoice = tables::must(invoices::find(scope, &invoice_id));
            let amount = invoice.open_amount();
            (invoice.debit_number, invoice.debit_amount) = (debit.number, amount);
            invoice.debit_on.clone_from(&debit.collect_on);
            invoice.was_returned = false;
            let pay_by = settled.max(dues::day(&invoice.pay_by));
            invoices::give_time(
                scope,
                &mut invoice,
                pay_by,
                "It is collected by direct debit.",
            );
            notify(scope, &invoice);
            debit.items.push(DebitItem { invoice_id, amount });
        }
        for item in &debit.items {
            dues::review(scope, &item.member_id());
        }
        scope.put(numbered(DEBITS, &self.site_id, debit.number.into()), &debit);
        debit.number.to_string()
    }
}

impl Action for DebitCancel {
    type Plan = DirectDebit;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<DirectDebit, Refusal> {
        for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        tables::read(
            view.state,
            &numbered(DEBITS, &self.site_id, self.number.into()),
        )
        .filter(|debit: &DirectDebit| !debit.is_cancelled)
        .ok_or_else(|| not_found(reason!("debit.number")))
    }

    fn execute(self, mut debit: DirectDebit, scope: &mut Scope<'_>, _: &Caller) -> String {
        for item in &debit.items {
            let mut invoice = tables::must(invoices::find(scope, &item.invoice_id));
            // A settled invoice can open again, and must not wait for this debit then.
            if invoice.debit_number == debit.number {
                invoices::end_debit(&mut invoice);
                let state = invoice.state();
                invoices::step(
                    scope,
                    &mut invoice,
                    state,
                    "The direct debit was cancelled.",
                );
                if invoice.is_open() {
                    notify(scope, &invoice);
                }
            }
        }
        debit.is_cancelled = true;
        scope.put(numbered(DEBITS, &self.site_id, debit.number.into()), &debit);
        debit.number.to_string()
    }
}
