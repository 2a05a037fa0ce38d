//! The columns of reports that are in a currency: from the sites' own books, and from invoices.
//!
//! Such a column is named like `sales_EUR`. Nothing is converted, except that bitcoin which has paid
//! an invoice counts at that invoice's rate.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use dctrl_proto::account::books;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{Report, ReportRow, SiteEntry, SitePosting};
use serde::{Deserialize, Serialize};

use super::invoices::Invoice;
use super::money::{AGES, age, dues_of, kind_of};
use super::period::{ANY, OF_DUES};
use super::{Period, Table};
use crate::money::books::DUES_KEPT;

/// By currency.
pub(super) type Reports = BTreeMap<String, Report>;

/// State that a report carries from earlier entries to later ones.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Carried {
    pub(super) currencies: BTreeSet<String>,
    /// By invoice: the sats that are billed and paid, unless both are the whole invoice. It is copied only
    /// by a report that changes it.
    unsettled: Arc<BTreeMap<String, (i64, i64)>>,
}

/// What has happened to an invoice at one time, in its currency.
pub(super) struct Movement<'i> {
    pub(super) time_ms: u64,
    pub(super) invoice: &'i Invoice,
    pub(super) billed: i64,
    pub(super) paid: i64,
    /// The part of `paid` that came in the currency itself.
    paid_to_the_club: i64,
}

/// Visits the federation journal's movements on invoices, each with the sats that it bills and pays. Running
/// totals are rounded, so that the parts add up. They are rounded up, because a transfer's sats were rounded
/// down.
pub(super) fn movements_in_sats(
    period: &Period<'_>,
    mut visit: impl FnMut((i64, i64), Movement<'_>),
) {
    let unsettled = &mut period.carried.borrow_mut().unsettled;
    for entry in period
        .journal(OF_DUES)
        .filter(|one| dues_of(one) != (0, 0) && period.concerns(one))
    {
        let (invoice, moved) = (period.invoice(&entry.reference), dues_of(&entry));
        let unsettled = Arc::make_mut(unsettled);
        let (amount, whole) = (i128::from(invoice.amount), i128::from(invoice.sats));
        let worth = |sats: i64| {
            i64::try_from((i128::from(sats) * amount + whole - 1) / whole).unwrap_or_default()
        };
        let settled = (invoice.sats.0.cast_signed(), invoice.sats.0.cast_signed());
        let is_issued_now = moved.0 > 0;
        let before = unsettled
            .remove(&entry.reference)
            .unwrap_or(if is_issued_now { (0, 0) } else { settled });
        let after = (before.0 + moved.0, before.1 + moved.1);
        if after != settled {
            unsettled.insert(entry.reference, after);
        }
        let paid = worth(after.1) - worth(before.1);
        let is_kept = entry.postings.iter().any(|it| it.account == DUES_KEPT);
        visit(
            moved,
            Movement {
                time_ms: entry.time_ms,
                invoice: &invoice,
                billed: worth(after.0) - worth(before.0),
                paid,
                paid_to_the_club: if is_kept { paid } else { 0 },
            },
        );
    }
}

/// Visits the invoice movements in one entry of a site's books.
fn movements_of(period: &Period<'_>, entry: &SiteEntry, mut visit: impl FnMut(Movement<'_>)) {
    let (counted_ms, mut moves) = (period.time_of(entry), Vec::new());
    if entry.debit(books::DUES_OWED) != 0 {
        let billed = -entry.debit(books::DUES) - entry.debit(books::FEES);
        moves.push((counted_ms, billed, billed - entry.debit(books::DUES_OWED)));
    }
    // The federation's journal knows only when a transfer was booked here, and not the bank's day.
    let paid = -entry.debit(books::DUES);
    if counted_ms < entry.time_ms && paid != 0 {
        moves.extend([(counted_ms, 0, paid), (entry.time_ms, 0, -paid)]);
    }
    for (time_ms, billed, paid) in moves.into_iter().filter(|one| one.0 < period.span_ms.end) {
        let invoice = &period.invoice(&entry.reference);
        if invoice.debtor.currency == entry.currency {
            visit(Movement {
                time_ms,
                invoice,
                billed,
                paid,
                paid_to_the_club: paid,
            });
        }
    }
}

/// What a report adds to its table for an entry, or for a movement.
type OfEntry<'f, const N: usize> = &'f dyn Fn(&mut Table<N>, &SiteEntry);
type OfMovement<'f, const N: usize> = &'f dyn Fn(&mut Table<N>, &Movement<'_>);

/// A table for the club's currency and for each one that has entries, from one pass over the sites' books.
/// Only entries with `accounts` in the name of an account have to be looked at.
pub(super) fn of_sites<const N: usize>(
    period: &Period<'_>,
    accounts: &'static str,
    of_entry: OfEntry<'_, N>,
    of_movement: Option<OfMovement<'_, N>>,
) -> BTreeMap<String, Table<N>> {
    let club = period
        .club
        .as_ref()
        .filter(|club| !club.currency.is_empty());
    let mut known = period.carried.borrow().currencies.clone();
    known.extend(club.map(|club| club.currency.clone()));
    let mut tables =
        BTreeMap::from_iter(known.into_iter().map(|currency| (currency, Table::new())));
    for entry in period.site_entries(accounts) {
        let table = match tables.get_mut(&entry.currency) {
            Some(table) => table,
            None => tables
                .entry(entry.currency.clone())
                .or_insert_with(Table::new),
        };
        of_entry(table, &entry);
        if let Some(of_movement) = of_movement {
            movements_of(period, &entry, |it| of_movement(table, &it));
        }
    }
    period.carried.borrow_mut().currencies = tables.keys().cloned().collect();
    tables
}

/// [`of_sites`], with the movements in the federation's journal too.
fn by_currency<const N: usize>(
    period: &Period<'_>,
    accounts: &'static str,
    of_entry: OfEntry<'_, N>,
    of_movement: Option<OfMovement<'_, N>>,
) -> BTreeMap<String, Table<N>> {
    let mut tables = of_sites(period, accounts, of_entry, of_movement);
    if let Some(of_movement) = of_movement.filter(|_| !tables.is_empty()) {
        movements_in_sats(period, |_, it| {
            if let Some(table) = tables.get_mut(&it.invoice.debtor.currency) {
                of_movement(table, &it);
            }
        });
    }
    tables
}

pub(super) fn reports<const N: usize>(
    tables: BTreeMap<String, Table<N>>,
    numbers: [&str; N],
) -> Reports {
    tables
        .into_iter()
        .map(|(currency, table)| (currency, table.without_zeros().report(&[], numbers, "")))
        .collect()
}

/// Adds what was found for each currency to a report, as further columns.
pub(super) fn extend(period: &Period<'_>, report: &mut Report, found: Reports) {
    let club = period
        .club
        .as_ref()
        .filter(|club| !club.currency.is_empty());
    for (currency, more) in found {
        let width = report.numbers.len();
        let mut rows: BTreeMap<_, _> = report
            .rows
            .drain(..)
            .map(|row| (row.labels, row.numbers))
            .collect();
        for row in more.rows {
            rows.entry(row.labels)
                .or_insert_with(|| vec![0; width])
                .extend(row.numbers);
        }
        if report.totals.len() == width {
            report.totals.extend(more.totals);
        }
        report
            .numbers
            .extend(more.numbers.iter().map(|name| format!("{name}_{currency}")));
        let own = club.filter(|club| club.currency == currency);
        report.decimals.resize(
            report.numbers.len(),
            own.map_or(decimals(&currency), |club| club.decimals),
        );
        report
            .rows
            .extend(rows.into_iter().map(|(labels, mut numbers)| {
                numbers.resize(report.numbers.len(), 0);
                ReportRow { labels, numbers }
            }));
    }
}

/// Removes the columns in sats, which a federation without bitcoin has no use for.
pub(super) fn without_sats(report: &mut Report, kept: usize, width: usize) {
    report.numbers.drain(kept..width);
    report.decimals.drain(kept..width);
    if !report.totals.is_empty() {
        report.totals.drain(kept..width);
    }
    for row in &mut report.rows {
        row.numbers.drain(kept..width);
    }
}

pub(super) fn income(period: &Period<'_>) -> Reports {
    let add = |table: &mut Table<5>, time_ms, more| {
        if period.span_ms.contains(&time_ms) {
            table.add(&[&period.zone.day(time_ms).month()], more);
        }
    };
    let tables = by_currency(
        period,
        ANY,
        &|table, entry| {
            let (sales, shares) = (-entry.debit(books::SALES), entry.debit(books::SHARED));
            add(table, period.time_of(entry), [0, 0, 0, sales, shares]);
        },
        Some(&|table, it| {
            add(
                table,
                it.time_ms,
                [it.billed, it.paid, it.paid_to_the_club, 0, 0],
            )
        }),
    );
    reports(
        tables,
        [
            "dues_billed",
            "dues_paid",
            "dues_at_the_bank",
            "sales",
            "shares",
        ],
    )
}

pub(super) fn balances(period: &Period<'_>) -> Reports {
    let add = |table: &mut Table<3>, member_id: &str, more| {
        let standing = period
            .memberships()
            .get(member_id)
            .map(|one| one.standing().word());
        table.add(&[member_id, &standing.unwrap_or_default()], more);
    };
    let tables = by_currency(
        period,
        ANY,
        &|table, entry| {
            if !entry.member_id.is_empty() {
                add(
                    table,
                    &entry.member_id,
                    [entry.change(), -entry.debit(books::DUES_CREDIT), 0],
                );
            }
        },
        Some(&|table, it| {
            add(
                table,
                &it.invoice.debtor.member_id,
                [0, 0, it.billed - it.paid],
            )
        }),
    );
    reports(tables, ["balance", "dues_in_advance", "dues_open"])
}

pub(super) fn aging(period: &Period<'_>) -> Reports {
    let open = |table: &mut Table<5>, it: &Movement<'_>| {
        table.row(&[&it.invoice.debtor.member_id])[age(period, it.invoice)] += it.billed - it.paid;
    };
    reports(by_currency(period, OF_DUES, &|_, _| {}, Some(&open)), AGES)
}

pub(super) fn settlement(period: &Period<'_>) -> Reports {
    let shares = |table: &mut Table<1>, entry: &SiteEntry| {
        for SitePosting { account, amount } in &entry.postings {
            if let Some(member_id) = account.strip_prefix(books::SHARES) {
                table.add(&[member_id], [-amount]);
            }
        }
    };
    reports(
        by_currency(period, books::SHARES, &shares, None),
        ["owed_by_sites"],
    )
}

/// The accounts of the sites' own books.
pub(super) fn books(period: &Period<'_>) -> Reports {
    let post = |table: &mut Table<3>, entry: &SiteEntry| {
        let within = i64::from(period.span_ms.contains(&period.time_of(entry)));
        for SitePosting { account, amount } in &entry.postings {
            table.add(
                &[kind_of(account)],
                [amount - amount * within, amount * within, *amount],
            );
        }
    };
    reports(
        by_currency(period, ANY, &post, None),
        ["opening", "change", "closing"],
    )
}
