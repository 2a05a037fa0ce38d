//! Vends that a guest pays for by card. The price is held in the club's books until the machine has
//! answered, and is refunded unless the product comes out.

use dctrl_proto::account::books;
use dctrl_proto::currency::{cash_price, decimals};
use dctrl_proto::v1::VendState::{Credited, Dispensed};
use dctrl_proto::v1::{
    CardSale, Club, EntryKind, Machine, Product, SiteEntry, SiteId, Vend, VendCharge,
};

use super::window::{self, Presence};
use super::{charge, save};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::{club_records, machine_records, sites};
use crate::money::accounts::{self, journal};
use crate::money::payouts::shares;
use crate::money::{card_accounts, vend_records};

/// By club and payment.
pub(crate) const SALES: &[u8] = b"card-sale/";
/// By club, account and payment: its id, while it is to be refunded.
pub(crate) const REFUNDS: &[u8] = b"card-refund/";

fn key(table: &[u8], site_id: &SiteId, payment_id: &str) -> Vec<u8> {
    text(table, &format!("{site_id}/{payment_id}"))
}

fn refund_key(it: &CardSale) -> Vec<u8> {
    key(
        REFUNDS,
        &it.site_id,
        &format!("{}/{}", it.account_id, it.payment_id),
    )
}

pub(crate) fn find(state: &dyn StateRead, site_id: &SiteId, payment_id: &str) -> Option<CardSale> {
    tables::read(state, &key(SALES, site_id, payment_id))
}

fn keep(scope: &mut Scope<'_>, it: &CardSale) {
    scope.put(key(SALES, &it.site_id, &it.payment_id), it);
}

/// Whether the club's books can owe others their shares of a sale. That needs site accounts.
fn can_share(state: &dyn StateRead, club_id: &SiteId) -> bool {
    accounts::terms_at(state, club_id).is_some_and(|it| it.site_id == club_id)
}

/// The club whose card payments the named node takes from guests at a machine.
pub(crate) fn seller(view: &View<'_>, node: &str, machine: &Machine) -> Option<Club> {
    let state = view.state;
    let mut lineage = sites::lineage(state, &machine.site);
    let account = lineage.find_map(|site| card_accounts::find(state, &site.id))?;
    let club = club_records::find(state, &account.site_id)?;
    let is_fair =
        || can_share(state, &club.site_id) || shares::of_amount(view, &machine.site, 0).is_empty();
    let is_offered = account.is_on && account.takes_guests && account.node == node;
    (is_offered && club.decimals == decimals(&club.currency) && is_fair()).then_some(club)
}

/// That club, and what a product costs in its currency.
pub(crate) fn price(
    view: &View<'_>,
    node: &str,
    machine: &Machine,
    offered: &Product,
) -> Option<(Club, u64)> {
    let club = seller(view, node, machine)?;
    let price = cash_price(offered, &club.currency)?;
    Some((club, price.into()))
}

/// Queues a vend for its machine, because a payment for it has come in time.
pub(crate) fn pay(scope: &mut Scope<'_>, mut vend: Vend, sale: &CardSale, currency: &str) {
    keep(scope, sale);
    vend.charge = Some(VendCharge {
        site_id: sale.site_id.clone(),
        currency: currency.to_owned(),
        amount: sale.amount,
        payment_id: sale.payment_id.clone(),
    });
    window::authorise(scope, &mut vend, "Paid by card.", Presence::Given);
}

/// Orders the refund of a payment that its vend cannot take.
pub(crate) fn turn_down(scope: &mut Scope<'_>, mut vend: Vend, sale: &CardSale) {
    keep(scope, sale);
    refund(scope, sale);
    vend.has_late_card_payment = true;
    save(scope, &vend);
}

fn refund(scope: &mut Scope<'_>, it: &CardSale) {
    if it.returned_amount < it.amount {
        scope.put(refund_key(it), &it.payment_id);
    }
}

/// Books the delivery of all that has not gone back. Contracts give others their shares of it.
fn earn(scope: &mut Scope<'_>, vend: &Vend, charge: &VendCharge, sale: &mut CardSale) {
    let amount = (sale.amount - sale.returned_amount).cast_signed();
    let site_id = tables::must(machine_records::find(scope, &vend.machine_id)).site;
    let postings = match can_share(scope, &sale.site_id) {
        true => journal::earnings(&scope.view(), &site_id, books::HELD, amount),
        false => journal::transfer(books::HELD, books::SALES, amount),
    };
    sale.is_earned = true;
    if amount > 0 {
        let entry = charge::entry(vend, charge, EntryKind::Delivery);
        sale.entry = journal::post(scope, SiteEntry { postings, ..entry }).number;
    }
}

/// Changes what a delivered sale has earned. Those who got shares of it bear their part, whatever the
/// contracts say now.
fn correct(scope: &mut Scope<'_>, sale: &CardSale, [before, now]: [u64; 2]) {
    let vend = tables::must(vend_records::find(scope, &sale.vend_id));
    let amount = now.cast_signed() - before.cast_signed();
    let mut postings = journal::transfer(books::HELD, books::SALES, amount);
    let delivery = (sale.entry > 0).then(|| journal::entry(scope, &sale.site_id, sale.entry));
    let delivery = delivery.unwrap_or_default();
    for it in (delivery.postings.iter()).filter(|it| it.account.starts_with(books::SHARES)) {
        let whole = i128::from(delivery.debit(books::HELD));
        let share = |of: u64| i128::from(-it.amount) * i128::from(of).min(whole) / whole;
        let change =
            i64::try_from(share(now) - share(before)).expect("a share is within an amount");
        postings.extend(journal::transfer(books::SHARED, &it.account, change));
    }
    let kind = match amount > 0 {
        true => EntryKind::Delivery,
        false => EntryKind::Refund,
    };
    let entry = charge::entry(&vend, &vend.charge.clone().unwrap_or_default(), kind);
    journal::post(scope, SiteEntry { postings, ..entry });
}

/// Earns or refunds the price when the vend has come to its end.
pub(super) fn follow(scope: &mut Scope<'_>, vend: &Vend, charge: &VendCharge) {
    let mut sale =
        find(scope, &charge.site_id, &charge.payment_id).expect("a paid vend has its sale");
    if vend.state() == Dispensed {
        earn(scope, vend, charge, &mut sale);
        keep(scope, &sale);
    } else if vend.state() == Credited {
        refund(scope, &sale);
    }
}

/// Notes that money has gone back to the guest, or has come back to the club if `amount` is
/// positive. Returns whether that fits the sale. If not, a person has to decide.
pub(crate) fn changed(scope: &mut Scope<'_>, mut sale: CardSale, amount: i64) -> bool {
    let (is_earned, before) = (sale.is_earned, sale.amount - sale.returned_amount);
    let returned = sale.returned_amount.checked_add_signed(-amount);
    let Some(returned) = returned.filter(|it| *it <= sale.amount && (amount < 0 || is_earned))
    else {
        return false;
    };
    sale.returned_amount = returned;
    keep(scope, &sale);
    if is_earned {
        correct(scope, &sale, [before, sale.amount - returned]);
    } else if returned == sale.amount {
        scope.delete_if_present(refund_key(&sale));
    }
    true
}
