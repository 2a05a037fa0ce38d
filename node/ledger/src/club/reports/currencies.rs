//! The columns of reports that are in a currency: from the sites' own books, and from invoices.
//!
//! Such a column is named like `sales_EUR`. Nothing is converted, except that bitcoin which has paid
//! an invoice counts at that invoice's rate.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::books;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{DuesInvoice, Report, ReportRow, SitePosting};

use super::money::{age, dues_of, in_groups};
use super::{Past, Table};
use crate::club::dues;
use crate::core::tables;
use crate::money::books::DUES_KEPT;

/// What has happened to an invoice at one time, in its currency.
struct Movement {
    time_ms: u64,
    invoice: DuesInvoice,
    billed: i64,
    paid: i64,
    /// The part of `paid` that came in the currency itself.
    paid_to_the_club: i64,
}

/// What an invoice with sats has so far is rounded, so that its parts add up to it; upwards, since
/// the satoshi of a transfer were rounded down.
fn movements(past: &Past<'_>, currency: &str) -> Vec<Movement> {
    let (mut all, mut so_far) = (Vec::new(), BTreeMap::new());
    let find = |id: &str| tables::must(dues::invoices::find(past.state, id));
    for entry in past
        .journal()
        .filter(|one| dues_of(one) != (0, 0) && past.concerns(one))
    {
        let (invoice, moved) = (find(&entry.reference), dues_of(&entry));
        let (amount, whole) = (i128::from(invoice.amount), i128::from(invoice.sats));
        let worth = |sats: i64| {
            i64::try_from((i128::from(sats) * amount + whole - 1) / whole).unwrap_or_default()
        };
        let before = so_far.get(&invoice.id).copied().unwrap_or((0, 0));
        let after = (before.0 + moved.0, before.1 + moved.1);
        so_far.insert(invoice.id.clone(), after);
        let (billed, paid) = (
            worth(after.0) - worth(before.0),
            worth(after.1) - worth(before.1),
        );
        let is_kept = entry.postings.iter().any(|it| it.account == DUES_KEPT);
        let paid_to_the_club = if is_kept { paid } else { 0 };
        all.push(Movement {
            time_ms: entry.time_ms,
            invoice,
            billed,
            paid,
            paid_to_the_club,
        });
    }
    for entry in past
        .entries(currency)
        .filter(|one| one.debit(books::DUES_OWED) != 0)
    {
        let billed = -entry.debit(books::DUES) - entry.debit(books::FEES);
        let paid = billed - entry.debit(books::DUES_OWED);
        all.push(Movement {
            time_ms: past.time_of(entry),
            invoice: find(&entry.reference),
            billed,
            paid,
            paid_to_the_club: paid,
        });
    }
    // The federation's journal knows only when a transfer was booked here, and not the bank's day.
    for entry in past
        .entries(currency)
        .filter(|one| past.time_of(one) < one.time_ms)
    {
        let paid = -entry.debit(books::DUES);
        let moves = [(past.time_of(entry), paid), (entry.time_ms, -paid)].into_iter();
        for (time_ms, paid) in moves.filter(|(at_ms, paid)| *paid != 0 && *at_ms < past.span_ms.end)
        {
            all.push(Movement {
                time_ms,
                invoice: find(&entry.reference),
                billed: 0,
                paid,
                paid_to_the_club: paid,
            });
        }
    }
    all.retain(|one| one.invoice.currency == currency);
    all
}

/// Adds what `make` finds for each currency to a report, as further columns.
pub(super) fn extend(past: &Past<'_>, report: &mut Report, make: fn(&Past<'_>, &str) -> Report) {
    let club = past.club.as_ref().filter(|club| !club.currency.is_empty());
    let booked = past.site_entries.iter().map(|entry| &entry.currency);
    let currencies: BTreeSet<&String> = booked.chain(club.map(|club| &club.currency)).collect();
    for currency in currencies {
        let (more, width) = (make(past, currency), report.numbers.len());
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
        let own = club.filter(|club| club.currency == *currency);
        report.decimals.resize(
            report.numbers.len(),
            own.map_or(decimals(currency), |club| club.decimals),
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

pub(super) fn income(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    let mut add = |time_ms, more: [i64; 5]| {
        if past.span_ms.contains(&time_ms) {
            table.add(&[&past.zone.day(time_ms).month()], more);
        }
    };
    for it in movements(past, currency) {
        add(it.time_ms, [it.billed, it.paid, it.paid_to_the_club, 0, 0]);
    }
    for entry in past.entries(currency) {
        add(
            past.time_of(entry),
            [
                0,
                0,
                0,
                -entry.debit(books::SALES),
                entry.debit(books::SHARED),
            ],
        );
    }
    table.report(
        &[],
        [
            "dues_billed",
            "dues_paid",
            "dues_at_the_bank",
            "sales",
            "shares",
        ],
        "",
    )
}

pub(super) fn balances(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    let mut add = |member_id: &str, more: [i64; 3]| {
        let standing = past
            .memberships
            .get(member_id)
            .map(|one| one.standing().word());
        table.add(&[member_id, &standing.unwrap_or_default()], more);
    };
    for entry in past
        .entries(currency)
        .filter(|entry| !entry.member_id.is_empty())
    {
        add(
            &entry.member_id,
            [entry.change(), -entry.debit(books::DUES_CREDIT), 0],
        );
    }
    for it in movements(past, currency) {
        add(&it.invoice.member_id, [0, 0, it.billed - it.paid]);
    }
    table
        .without_zeros()
        .report(&[], ["balance", "dues_in_advance", "dues_open"], "")
}

pub(super) fn aging(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    for it in movements(past, currency) {
        table.row(&[&it.invoice.member_id])[age(past, &it.invoice)] += it.billed - it.paid;
    }
    table.without_zeros().report(&[], super::money::AGES, "")
}

pub(super) fn groups(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    for it in movements(past, currency) {
        let within = i64::from(past.span_ms.contains(&it.time_ms));
        for labels in past
            .member(&it.invoice.member_id)
            .into_iter()
            .flat_map(in_groups)
        {
            table.add(
                &labels,
                [it.billed * within, it.paid * within, it.billed - it.paid],
            );
        }
    }
    table
        .without_zeros()
        .report(&[], ["dues_billed", "dues_paid", "dues_open"], "")
}

pub(super) fn settlement(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    for SitePosting { account, amount } in past.entries(currency).flat_map(|entry| &entry.postings)
    {
        if let Some(member_id) = account.strip_prefix(books::SHARES) {
            table.add(&[member_id], [-amount]);
        }
    }
    table.without_zeros().report(&[], ["owed_by_sites"], "")
}

/// The accounts of the sites' own books.
pub(super) fn books(past: &Past<'_>, currency: &str) -> Report {
    let mut table = Table::new();
    for entry in past.entries(currency) {
        for SitePosting { account, amount } in &entry.postings {
            let kind: Vec<&str> = account.split(':').take(2).collect();
            let change = if past.span_ms.contains(&past.time_of(entry)) {
                *amount
            } else {
                0
            };
            table.add(&[&kind.join(":")], [amount - change, change, *amount]);
        }
    }
    table
        .without_zeros()
        .report(&[], ["opening", "change", "closing"], "")
}
