//! Sales that a machine reports afterwards. The goods are gone, so none of them is refused.

use dctrl_proto::v1::{
    AccountTerms, BasketLine, Machine, MachineReport, MemberId, Sale, SaleCharge, SiteEntry,
};

use crate::club::{fobs, fridge};
use crate::core::scope::Scope;
use crate::money::accounts::{self, journal, spending};
use crate::vending;

pub(super) fn reported(scope: &mut Scope<'_>, machine: &Machine, report: &MachineReport) {
    if let Some(charge) = &report.sale
        && fridge::find(scope, &machine.id, &charge.sale_id).is_none()
    {
        book(scope, machine, charge, report.observed_at_ms);
    }
    if let Some(sale) =
        fridge::find(scope, &machine.id, &report.undone_sale_id).filter(|it| !it.undone)
        && accounts::terms_at(scope, &machine.site)
            .is_some_and(|terms| may_undo(scope, machine, &terms, &sale))
    {
        fridge::undo(scope, sale, &MemberId::NONE);
    }
}

/// A machine undoes a sale immediately, but may only report that once it is back online. Older
/// sales cannot be undone, which limits what a stolen machine key can do.
fn may_undo(scope: &Scope<'_>, machine: &Machine, terms: &AccountTerms, sale: &Sale) -> bool {
    let booked_ms = journal::entry(scope, &sale.site_id, sale.entry_number).time_ms;
    let wait_ms = u64::from(terms.offline_hours.max(24)) * crate::core::money::HOUR_MS;
    terms.site_id == sale.site_id && !machine.quarantined && scope.time_ms() <= booked_ms + wait_ms
}

/// The member is charged whatever their balance. The site bears the sale if the fob has been blocked
/// meanwhile, or if the machine claims more than it was allowed to sell.
fn book(scope: &mut Scope<'_>, machine: &Machine, charge: &SaleCharge, at_ms: u64) {
    let Some(terms) = accounts::terms_at(scope, &machine.site) else {
        return;
    };
    let view = scope.view();
    let member_id = fobs::charged(scope, &terms, machine, charge).unwrap_or_default();
    let now = vending::fridge::priced(&view, machine, &member_id, &terms.currency, &charge.lines);
    let cheaper = |(seen, now): (&BasketLine, Result<BasketLine, _>)| BasketLine {
        price: now.map_or(seen.price, |now| now.price.min(seen.price)),
        ..seen.clone()
    };
    let lines: Vec<BasketLine> = charge.lines.iter().zip(now).map(cheaper).collect();
    let theirs = fridge::entry(&view, &terms, machine, &member_id, lines);
    let total = -theirs.change();
    let is_allowed = !machine.quarantined
        && total <= terms.offline_allowance.cast_signed()
        && accounts::require_holder(scope, &terms, &machine.site, &member_id).is_ok()
        && spending::is_within_day(&view, &terms, &member_id, total, terms.offline_allowance)
        && fridge::offline_spending::take(scope, &terms, machine, &member_id, charge, total);
    let entry = if is_allowed {
        theirs
    } else {
        fridge::entry(
            &scope.view(),
            &terms,
            machine,
            &MemberId::NONE,
            theirs.lines,
        )
    };
    let entry = SiteEntry {
        sold_offline_ms: at_ms.clamp(1, scope.time_ms()),
        ..entry
    };
    fridge::book(scope, &charge.sale_id, entry);
}
