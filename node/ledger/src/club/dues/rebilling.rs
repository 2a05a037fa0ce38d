//! Takes days off invoices, so that they can be billed on other terms or not at all.
//!
//! An invoice stays as it was issued. The price of the days is waived as far as it is open, and the
//! rest becomes a rebate. No money moves, so a payment that goes back later reopens what it had paid.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Billing, Club, DuesInvoice, MemberId, Membership};

use super::{File, day, dependant, invoices, money};
use crate::StateRead;
use crate::club::clubs;
use crate::core::scope::Scope;

/// How many invoices are searched. Only ten changes a day can add to them.
const SEARCHED_MAX: usize = 1_000;

/// The invoices that still stand for some days, the newest first.
fn standing<'s>(
    state: &'s dyn StateRead,
    member: &'s Membership,
) -> impl Iterator<Item = DuesInvoice> + 's {
    invoices::newest(state, member)
        .take(SEARCHED_MAX)
        .take_while(|it| it.site_id == member.site_id)
        .filter(|it| !it.is_fee() && !it.covered().is_empty())
}

/// The invoices that cover a day or later ones, the newest first.
pub(crate) fn covering(state: &dyn StateRead, member: &Membership, first: Day) -> Vec<DuesInvoice> {
    standing(state, member)
        .take_while(|it| it.covered().end > first)
        .collect()
}

/// The first day of a membership that was billed here, and not by another program. Protocol version
/// 2 did not record it, so it is then read from the invoices.
pub(crate) fn billed_from(state: &dyn StateRead, club: &Club, member: &Membership) -> Day {
    if let Some(recorded) = Day::parse(&member.billed_from) {
        return recorded;
    }
    let (unbilled, mut all) = (day(&member.next_on), standing(state, member));
    let terms = member.terms_on(unbilled);
    let plan = club.plan(&terms.plan_id);
    if plan.is_none_or(|it| it.reduced_price(&terms, unbilled) == 0) {
        // They have had no invoices since their plan became free, or since they joined a household.
        return all
            .next()
            .map_or(day(&member.joined_on), |it| it.covered().end);
    }
    let mut first = unbilled;
    while let Some(days) = all
        .next()
        .map(|it| it.covered())
        .filter(|it| it.end >= first)
    {
        first = first.min(days.start);
    }
    first
}

/// The first day that can be billed anew on a member's present terms.
fn first_open_day(state: &dyn StateRead, club: &Club, member: &Membership) -> Day {
    let first = billed_from(state, club, member);
    Day::parse(&member.fixed_before).map_or(first, |fixed| fixed.max(first))
}

/// What a bank or a biller is collecting counts as paid.
fn is_being_collected(invoice: &DuesInvoice) -> bool {
    invoice.debit_number > 0 || invoice.billing() == Billing::Asked
}

fn waive_cut_days(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, amount: u64) {
    let cause = format!("The days from {} on were taken off.", invoice.cut_on);
    money::waive_part(scope, invoice, amount, &cause);
}

/// Takes the days from `first` on off an invoice, and returns the rebate.
pub(crate) fn cut(scope: &mut Scope<'_>, invoice: &mut DuesInvoice, first: Day) -> u64 {
    let (covered, price) = (invoice.covered(), invoice.amount + invoice.rebate_amount);
    let first = first.max(covered.start);
    let [days, all] = [first, covered.start].map(|it| it.until(covered.end).unsigned_abs());
    let unused = ((price - invoice.cut_amount) * days + all / 2) / all;
    let waived = if is_being_collected(invoice) {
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
    waive_cut_days(scope, invoice, waived);
    rebate
}

/// Sets a rebate against the invoice that it has come from, if that turns out to be unpaid after all.
pub(super) fn offset(scope: &mut Scope<'_>, file: &mut File) {
    for invoice in &mut file.open {
        // Shares that were paid out of vanished sats count on their coming back.
        if is_being_collected(invoice) || invoice.shared_sats > invoice.paid_sats {
            continue;
        }
        let rebate = &mut file.membership.rebate_amount;
        let amount = invoice
            .open_amount()
            .min(invoice.carried_amount)
            .min(*rebate);
        if amount > 0 {
            *rebate -= amount;
            invoice.carried_amount -= amount;
            waive_cut_days(scope, invoice, amount);
        }
    }
    file.open.retain(|it| it.cut_on.is_empty() || it.is_open());
}

/// Takes the days from `first` on off all invoices. Closing the file bills them anew, if they are due.
fn take_off(scope: &mut Scope<'_>, file: &mut File, first: Day) {
    let unbilled = day(&file.membership.next_on);
    if first >= unbilled {
        return;
    }
    file.membership.billed_from = billed_from(scope, &file.club, &file.membership).to_string();
    for mut invoice in covering(scope, &file.membership, first) {
        file.membership.rebate_amount += cut(scope, &mut invoice, first);
    }
    file.open = invoices::open(scope, &file.membership);
    // A first invoice that is replaced has not been paid.
    file.open.retain(DuesInvoice::is_open);
    let member = &mut file.membership;
    member.open = Vec::from_iter(file.open.iter().map(|it| it.id.clone()));
    member.rebill_before = unbilled.to_string().max(member.rebill_before.clone());
    member.next_on = first.to_string();
    for id in &member.family {
        if let Some(mut one) = dependant(scope, id).filter(|it| day(&it.next_on) <= unbilled) {
            let own_first = first.max(first_open_day(scope, &file.club, &one));
            one.next_on = one.next_on.min(own_first.to_string());
            clubs::keep(scope, &one);
        }
    }
}

/// Has the days from `wanted` on billed anew, as far as that is possible.
fn rewind(scope: &mut Scope<'_>, file: &mut File, wanted: Day) {
    let first = wanted.max(first_open_day(scope, &file.club, &file.membership));
    let all = covering(scope, &file.membership, first);
    let forgiven = all.iter().find(|it| it.is_forgiven);
    take_off(scope, file, forgiven.map_or(first, |it| it.covered().end));
}

/// Takes the days after a membership's last one off its invoices, whatever terms they were billed on.
pub(crate) fn end_after(scope: &mut Scope<'_>, file: &mut File, last: Day) {
    if let Some(oldest) = covering(scope, &file.membership, last.plus(1)).last() {
        take_off(scope, file, oldest.covered().start.max(last.plus(1)));
    }
}

/// Rewinds the member who pays for a household, if its size affects the price, and saves them
/// without billing.
pub(crate) fn for_household(scope: &mut Scope<'_>, mut payer: File, first: Day) {
    let plan = payer.club.plan(&payer.membership.terms_on(first).plan_id);
    if plan.is_some_and(|it| it.prices_on(first).1 > 0) {
        rewind(scope, &mut payer, first);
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
