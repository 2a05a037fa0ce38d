//! Takes days off invoices, so that they can be billed on other terms or not at all.
//!
//! An invoice stays as it was issued. The price of the days is waived as far as it is open, and the
//! rest becomes a rebate. No money moves, so a payment that goes back later reopens what it had paid.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Billing, DuesInvoice, MemberId, Membership};

use super::{File, day, invoices, money};
use crate::StateRead;
use crate::club::{changes, clubs};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;

/// How many invoices are searched. Only ten changes a day can add to them.
const SEARCHED_MAX: usize = 1_000;

/// The invoices that cover a day or later ones, the newest first.
pub(crate) fn covering(state: &dyn StateRead, member: &Membership, first: Day) -> Vec<DuesInvoice> {
    invoices::newest(state, member)
        .take(SEARCHED_MAX)
        .take_while(|it| it.site_id == member.site_id)
        .filter(|it| !it.is_fee() && !it.covered().is_empty())
        .take_while(|it| it.covered().end > first)
        .collect()
}

/// The first day from `wanted` on that can be billed anew. Another program may have billed earlier
/// ones, which protocol version 2 did not record.
fn first_day(state: &dyn StateRead, file: &File, wanted: Day) -> Day {
    let member = &file.membership;
    let fixed = Day::parse(&member.fixed_before).unwrap_or_else(|| {
        let terms = member.terms_on(wanted);
        let is_free = file
            .club
            .plan(&terms.plan_id)
            .is_some_and(|it| it.reduced_price(&terms, wanted) == 0);
        match covering(state, member, wanted).last() {
            Some(oldest) => oldest.covered().start,
            None if is_free => day(&member.joined_on),
            None => day(&member.next_on),
        }
    });
    wanted.max(fixed)
}

/// Takes the days from `first` on off an invoice, and returns the rebate.
pub(crate) fn cut(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, first: Day) -> u64 {
    let (covered, price) = (invoice.covered(), invoice.amount + invoice.rebate_amount);
    let first = first.max(covered.start);
    let [days, all] = [first, covered.start].map(|it| it.until(covered.end).unsigned_abs());
    let unused = ((price - invoice.cut_amount) * days + all / 2) / all;
    // What a bank or a biller is collecting counts as paid.
    let is_collected = invoice.debit_number > 0 || invoice.billing() == Billing::Asked;
    let waived = if is_collected {
        0
    } else {
        unused.min(invoice.open_amount())
    };
    let charged =
        price.saturating_sub(money::waived_amount(invoice) + waived + invoice.carried_amount);
    let rebate = (unused - waived).min(charged);
    invoice.cut_on = first.to_string();
    invoice.cut_amount += unused;
    invoice.carried_amount += rebate;
    money::waive_part(
        scope,
        invoice,
        waived,
        &format!("The days from {first} on were taken off."),
    );
    rebate
}

/// Has the days from `wanted` on billed again when the file is closed.
pub(crate) fn rewind(scope: &mut Scope<'_>, file: &mut File, wanted: Day) {
    let (first, unbilled) = (
        first_day(scope, file, wanted),
        day(&file.membership.next_on),
    );
    if first >= unbilled {
        return;
    }
    for mut invoice in covering(scope, &file.membership, first) {
        file.membership.rebate_amount += cut(scope, &mut invoice, first);
    }
    file.open = invoices::open(scope, &file.membership);
    // A first invoice that is replaced has not been paid.
    file.open.retain(DuesInvoice::is_open);
    file.membership.open = Vec::from_iter(file.open.iter().map(|it| it.id.clone()));
    file.membership.next_on = first.to_string();
    if file.membership.fixed_before.is_empty() {
        file.membership.fixed_before = first.to_string();
    }
    for id in &file.membership.family {
        let mut one = tables::must(club_records::membership(scope, id));
        let own_first = Day::parse(&one.fixed_before).unwrap_or(day(&one.joined_on));
        if day(&one.next_on) <= unbilled {
            one.next_on = one.next_on.min(first.max(own_first).to_string());
            clubs::keep(scope, &one);
        }
    }
}

/// Rewinds the member who pays for a household, if its size affects the price, and saves them
/// without billing.
pub(crate) fn for_household(scope: &mut Scope<'_>, mut payer: File, first: Day) {
    let plan = payer.club.plan(&payer.membership.terms_on(first).plan_id);
    if plan.is_some_and(|it| it.prices_on(first).1 > 0) {
        rewind(scope, &mut payer, first);
        changes::allow_objection(&mut payer, first);
    }
    clubs::keep(scope, &payer.membership);
}

/// Makes a change that affects a member's dues from a day on, also in their household's invoices.
pub(crate) fn change(
    scope: &mut Scope<'_>,
    id: &MemberId,
    first: Day,
    edit: impl FnOnce(&mut Scope<'_>, &mut File),
) {
    let mut file = File::of(scope, id);
    let payer_id = file.membership.payer_id().clone();
    if !payer_id.is_empty() {
        for_household(scope, File::of(scope, &payer_id), first);
        file = File::of(scope, id);
    }
    rewind(scope, &mut file, first);
    edit(scope, &mut file);
    if payer_id.is_empty() {
        return file.close(scope);
    }
    // The household is billed first, because closing may end the membership or its pause.
    super::dated::follow_terms(scope, &mut file);
    clubs::keep(scope, &file.membership);
    super::review(scope, &payer_id);
    super::review(scope, id);
}
