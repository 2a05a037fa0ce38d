//! The reports that sum up the journal, in satoshi.

use std::collections::BTreeMap;

use dctrl_proto::v1::{
    GetReportRequest, JournalEntry, MemberId, Membership, Posting, Report, SignedSats,
};

use super::{Past, Table};
use crate::club::dues;
use crate::core::tables;
use crate::money::books;
use crate::money::tabs::prepaid_balance::PrepaidBalance;

/// What an entry debits to the accounts whose names begin so.
fn debit(entry: &JournalEntry, accounts: &str) -> i64 {
    entry
        .postings
        .iter()
        .filter(|one| one.account.starts_with(accounts))
        .map(|one| one.amount_sats.0)
        .sum()
}

/// Dues that an entry bills, and that it settles by any payment.
fn dues_of(entry: &JournalEntry) -> (i64, i64) {
    let billed = -debit(entry, books::DUES);
    (billed, billed - debit(entry, books::DUES_OWED))
}

fn add<const N: usize>(row: &mut [i64; N], more: [i64; N]) {
    row.iter_mut().zip(more).for_each(|(sum, one)| *sum += one);
}

pub(super) fn income(past: &Past<'_>) -> Report {
    let mut table = months(past);
    for entry in past
        .journal()
        .filter(|one| past.span_ms.contains(&one.time_ms))
    {
        let ((billed, paid), kept) = (dues_of(&entry), debit(&entry, books::DUES_KEPT));
        let more = [
            -debit(&entry, books::SALES),
            paid - kept,
            kept,
            billed,
            debit(&entry, books::SHARED),
        ];
        if more != [0; 5] && past.concerns(&entry) {
            add(table.row(&[&past.zone.day(entry.time_ms).month()]), more);
        }
    }
    let numbers = [
        "sales",
        "dues_in_bitcoin",
        "dues_at_the_bank",
        "dues_billed",
        "shares",
    ];
    let note = "In sats, where no currency is named. Dues count at the rate of their invoice; billed is less what was waived.";
    let mut report = table.report(&["month"], numbers, note);
    if let Some(club) = past.club.as_ref().filter(|club| !club.currency.is_empty()) {
        let more = in_currency(past).report(&[], ["dues_billed", "dues_paid"], "");
        report.numbers.extend(
            more.numbers
                .iter()
                .map(|name| format!("{name}_{}", club.currency)),
        );
        report.decimals.extend([club.decimals; 2]);
        report.totals.extend(more.totals);
        for (row, more) in report.rows.iter_mut().zip(more.rows) {
            row.numbers.extend(more.numbers);
        }
    }
    report
}

fn months<const N: usize>(past: &Past<'_>) -> Table<N> {
    Table(
        past.months
            .iter()
            .map(|month| (vec![month.month()], [0; N]))
            .collect(),
    )
}

/// Dues billed and paid. What an invoice has so far is rounded, so that its parts add up to it;
/// upwards, since the satoshi of a transfer were rounded down.
fn in_currency(past: &Past<'_>) -> Table<2> {
    let (mut table, mut so_far) = (months(past), BTreeMap::new());
    for entry in past
        .journal()
        .filter(|one| dues_of(one) != (0, 0) && past.concerns(one))
    {
        let invoice = tables::must(dues::invoices::find(past.state, &entry.reference));
        let (amount, whole) = (i128::from(invoice.amount), i128::from(invoice.sats));
        let worth = |sats: i64| {
            i64::try_from((i128::from(sats) * amount + whole - 1) / whole).unwrap_or_default()
        };
        let sats = so_far.entry(invoice.id).or_insert([0; 2]);
        let before = *sats;
        add(sats, dues_of(&entry).into());
        if past.span_ms.contains(&entry.time_ms) {
            add(
                table.row(&[&past.zone.day(entry.time_ms).month()]),
                [0, 1].map(|at| worth(sats[at]) - worth(before[at])),
            );
        }
    }
    table
}

pub(super) fn accounts(past: &Past<'_>) -> Report {
    let mut table = Table::new();
    for entry in past.journal() {
        for Posting {
            account,
            amount_sats,
        } in entry.postings
        {
            let kind: Vec<&str> = account.split(':').take(2).collect();
            let row = table.row(&[&kind.join(":")]);
            row[usize::from(past.span_ms.contains(&entry.time_ms))] += amount_sats.0;
            row[2] += amount_sats.0;
        }
    }
    let note = "In sats: what the federation has is positive, what it owes or has earned negative.";
    table
        .without_zeros()
        .report(&["account"], ["opening", "change", "closing"], note)
}

pub(super) fn balances(past: &Past<'_>) -> Report {
    let (mut table, debts) = (Table::new(), PrepaidBalance::tab(&MemberId::NONE).debt());
    let columns = [
        (books::TABS, 0, -1),
        (&debts, 0, -1),
        (books::DUES_CREDIT, 1, -1),
        (books::DUES_OWED, 2, 1),
    ];
    for posting in past.journal().flat_map(|entry| entry.postings) {
        for (accounts, column, sign) in columns {
            if let Some(one) = posting
                .account
                .strip_prefix(accounts)
                .and_then(|id| past.member(id))
                .filter(|one| column > 0 || one.standing().runs())
            {
                table.row(&[&one.member_id, &one.standing().word()])[column] +=
                    sign * posting.amount_sats.0;
            }
        }
    }
    let note = format!("In sats, on {}.", past.last);
    table.without_zeros().report(
        &["member", "standing"],
        ["tab", "dues_in_advance", "dues_open"],
        &note,
    )
}

pub(super) fn aging(past: &Past<'_>) -> Report {
    let mut open = BTreeMap::<String, i64>::new();
    for entry in past.journal() {
        let sats = debit(&entry, books::DUES_OWED);
        if sats != 0 {
            *open.entry(entry.reference).or_default() += sats;
        }
    }
    let mut table = Table::new();
    for (id, sats) in open.into_iter().filter(|(_, sats)| *sats != 0) {
        let invoice = tables::must(dues::invoices::find(past.state, &id));
        if past.member(&invoice.member_id).is_some() {
            let late = dues::day(&invoice.due_on).until(past.last);
            table.row(&[&invoice.member_id])
                [[0, 30, 60, 90].partition_point(|most| *most < late)] += sats;
        }
    }
    let numbers = [
        "not_late",
        "up_to_30_days",
        "up_to_60_days",
        "up_to_90_days",
        "longer",
    ];
    table.report(
        &["member"],
        numbers,
        &format!("Open dues in sats, by how late they were on {}.", past.last),
    )
}

pub(super) fn groups(past: &Past<'_>) -> Report {
    let mut table = Table::new();
    let mut count = |one: &Membership, more| {
        let plan = if one.plan_id().is_empty() {
            "(family)"
        } else {
            one.plan_id()
        };
        add(table.row(&["plan", plan]), more);
        for group in one.groups() {
            add(table.row(&["group", group]), more);
        }
    };
    for one in past.memberships.keys().filter_map(|id| past.member(id)) {
        count(one, [one.standing().runs().into(), 0, 0, 0]);
    }
    for entry in past.journal() {
        let owes = entry
            .postings
            .iter()
            .find_map(|one| one.account.strip_prefix(books::DUES_OWED));
        if let Some(one) = owes
            .and_then(|id| past.member(id))
            .filter(|_| past.concerns(&entry))
        {
            let ((billed, paid), within) = (
                dues_of(&entry),
                i64::from(past.span_ms.contains(&entry.time_ms)),
            );
            count(one, [0, billed * within, paid * within, billed - paid]);
        }
    }
    let note = format!(
        "Dues in sats, by the plans and groups that members had on {}.",
        past.last
    );
    let numbers = ["members", "dues_billed", "dues_paid", "dues_open"];
    Report {
        totals: Vec::new(),
        ..table
            .without_zeros()
            .report(&["kind", "name"], numbers, &note)
    }
}

pub(super) fn settlement(past: &Past<'_>) -> Report {
    let mut table = Table::new();
    for entry in past.journal() {
        let accrues =
            i64::from(past.span_ms.contains(&entry.time_ms) && debit(&entry, books::SHARED) != 0);
        for Posting {
            account,
            amount_sats: SignedSats(sats),
        } in entry.postings
        {
            for (accounts, more) in [
                (books::SHARES, [-sats * accrues, -sats, 0, 0, -sats]),
                (books::LIGHTNING, [0, 0, sats, 0, -sats]),
                (books::CASH, [0, 0, 0, sats, -sats]),
            ] {
                if let Some(id) = account.strip_prefix(accounts) {
                    add(table.row(&[id]), more);
                }
            }
        }
    }
    let numbers = [
        "shares_earned",
        "shares_unpaid",
        "holds_by_lightning",
        "holds_in_cash",
        "is_owed",
    ];
    let note = format!(
        "In sats, on {}. Who is owed less than nothing owes the federation.",
        past.last
    );
    table.without_zeros().report(&["member"], numbers, &note)
}

pub(super) fn chores(past: &Past<'_>) -> Report {
    let (mut table, GetReportRequest { site_id, group, .. }) = (Table::new(), &past.request);
    let is_meant = |entry: &JournalEntry| {
        entry.text == books::REWARD
            && past.span_ms.contains(&entry.time_ms)
            && (group.is_empty() || past.member(&entry.reference).is_some())
    };
    for entry in past.journal().filter(is_meant) {
        for Posting {
            account,
            amount_sats,
        } in &entry.postings
        {
            if let Some(site) = account
                .strip_prefix(books::BUDGETS)
                .filter(|site| site_id.is_empty() || site_id == *site)
            {
                add(table.row(&[site, &entry.reference]), [amount_sats.0, 1]);
            }
        }
    }
    table.report(
        &["site", "member"],
        ["rewards", "chores"],
        "In sats. Only chores with a reward are counted.",
    )
}
