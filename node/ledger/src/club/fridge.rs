//! Sales that are booked after the goods have been taken: from a fridge, or from any machine while
//! it was offline. Site accounts pay for them.
//!
//! A sale is stored under an id that its machine generates. If an online sale gets no answer and is
//! then reported again as an offline sale, it is still booked only once.

mod actions;
mod allowances;
mod offline;
pub(crate) mod offline_spending;

use dctrl_proto::account::{books, named};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    AccountTerms, BasketLine, EntryKind, Machine, MachineId, MemberId, Sale, SiteEntry,
};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::accounts::{self, journal};
use crate::vending;

const SALES: &[u8] = b"sale/";

pub(crate) static FEATURE: Feature = Feature {
    // This name is released and must not change, because void notes refer to it.
    name: "sales",
    tables: &[&[SALES], allowances::TABLES],
    actions: actions![SaleCharge, SaleTake, SaleUndo],
    deadlines: &[&allowances::QUEUE],
    conclude: allowances::conclude,
    awaits_heartbeat: allowances::needs_list,
    machine_heard: allowances::heard,
    sale_reported: offline::reported,
    ..Feature::NONE
};

fn key(machine_id: &MachineId, id: &str) -> Vec<u8> {
    text(SALES, &format!("{machine_id}/{id}"))
}

fn find(state: &dyn StateRead, machine_id: &MachineId, id: &str) -> Option<Sale> {
    tables::read(state, &key(machine_id, id))
}

fn save(scope: &mut Scope<'_>, sale: Sale) {
    scope.put(key(&sale.machine_id, &sale.id), &sale);
    scope.emit(
        &format!("machine.{}.sale", sale.machine_id),
        Event::Sale(sale),
    );
}

/// Builds a sale's entry, as a loss if there is no member. Deposit refunds are capped at what the
/// member has paid.
fn entry(
    view: &View<'_>,
    terms: &AccountTerms,
    machine: &Machine,
    member_id: &MemberId,
    lines: Vec<BasketLine>,
) -> SiteEntry {
    let (goods, deposits): (i64, i64) = (
        lines.iter().map(BasketLine::goods).sum(),
        lines.iter().map(BasketLine::deposits).sum(),
    );
    let postings = if member_id.is_empty() {
        journal::earnings(view, &machine.site, books::OFFLINE_LOSSES, goods)
    } else {
        let (from, paid) = (
            named(books::MEMBERS, member_id),
            accounts::account(view.state, terms, member_id).deposits,
        );
        let deposits = journal::transfer(
            &from,
            &named(books::DEPOSITS, member_id),
            deposits.max(-paid.max(0)),
        );
        [
            journal::earnings(view, &machine.site, &from, goods),
            deposits,
        ]
        .concat()
    };
    SiteEntry {
        postings,
        lines,
        machine_id: machine.id.clone(),
        ..journal::draft(terms, member_id, EntryKind::Purchase)
    }
}

fn book(scope: &mut Scope<'_>, sale_id: &str, entry: SiteEntry) {
    let entry = journal::post(
        scope,
        SiteEntry {
            reference: sale_id.to_owned(),
            ..entry
        },
    );
    vending::fridge::move_stock(scope, &entry.machine_id, &entry.lines, false);
    save(
        scope,
        Sale {
            id: sale_id.to_owned(),
            total: -entry.change(),
            balance: entry.balance,
            entry_number: entry.number,
            site_id: entry.site_id,
            machine_id: entry.machine_id,
            undone: false,
        },
    );
}

/// Reverses a sale's entry, and puts its goods back. A deposit that has been paid back for empty
/// bottles meanwhile is not paid again.
fn undo(scope: &mut Scope<'_>, sale: Sale, by_id: &MemberId) {
    let mut entry = journal::entry(scope, &sale.site_id, sale.entry_number);
    entry.set_kind(EntryKind::Refund);
    entry.by_id.clone_from(by_id);
    entry
        .postings
        .iter_mut()
        .for_each(|posting| posting.amount = -posting.amount);
    let [own, deposits] =
        [books::MEMBERS, books::DEPOSITS].map(|kind| named(kind, &entry.member_id));
    let held = -journal::balance(scope, &entry.site_id, &entry.currency, &deposits);
    let paid_back = entry.debit(books::DEPOSITS).saturating_sub(held).max(0);
    entry
        .postings
        .extend(journal::transfer(&own, &deposits, paid_back));
    let entry = journal::post(scope, entry);
    vending::fridge::move_stock(scope, &entry.machine_id, &entry.lines, true);
    save(
        scope,
        Sale {
            undone: true,
            balance: entry.balance,
            ..sale
        },
    );
}
