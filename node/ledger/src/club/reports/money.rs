//! The reports that sum up the journal, in satoshi.

use std::collections::BTreeMap;

use dctrl_proto::v1::{GetReportRequest, JournalEntry, MemberId, Posting, Report, SignedSats};

use super::invoices::Invoice;
use super::period::{ANY, OF_DUES};
use super::{Period, Table};
use crate::money::books;
use crate::money::tabs::prepaid_balance::PrepaidBalance;

/// The total that an entry debits to accounts with this prefix.
fn debit(entry: &JournalEntry, accounts: &str) -> i64 {
    entry
        .postings
        .iter()
        .filter(|one| one.account.starts_with(accounts))
        .map(|one| one.amount_sats.0)
        .sum()
}

/// Dues that an entry bills, and that it settles by any payment.
pub(super) fn dues_of(entry: &JournalEntry) -> (i64, i64) {
    let billed = -debit(entry, books::DUES);
    (billed, billed - debit(entry, books::DUES_OWED))
}

pub(super) fn income(period: &Period<'_>) -> Report {
    let mut table = months(period);
    for entry in period
        .journal(ANY)
        .filter(|one| period.span_ms.contains(&one.time_ms))
    {
        let ((billed, paid), kept) = (dues_of(&entry), debit(&entry, books::DUES_KEPT));
        let more = [
            -debit(&entry, books::SALES),
            paid - kept,
            kept,
            billed,
            debit(&entry, books::SHARED),
        ];
        if more != [0; 5] && period.concerns(&entry) {
            table.add(&[&period.zone.day(entry.time_ms).month()], more);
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
    table.report(&["month"], numbers, note)
}

fn months<const N: usize>(period: &Period<'_>) -> Table<N> {
    Table(
        period
            .months
            .iter()
            .map(|month| (vec![month.month()], [0; N]))
            .collect(),
    )
}

/// The first two parts of an account's name, such as `liability:tab`.
pub(super) fn kind_of(account: &str) -> &str {
    let end = account.match_indices(':').nth(1);
    end.map_or(account, |(at, _)| &account[..at])
}

pub(super) fn accounts(period: &Period<'_>) -> Report {
    let mut table = Table::new();
    for entry in period.whole_journal() {
        for Posting {
            account,
            amount_sats,
        } in entry.postings
        {
            let row = table.row(&[kind_of(&account)]);
            row[usize::from(period.span_ms.contains(&entry.time_ms))] += amount_sats.0;
            row[2] += amount_sats.0;
        }
    }
    let note = "In sats: what the federation has is positive, what it owes or has earned negative.";
    table
        .without_zeros()
        .report(&["account"], ["opening", "change", "closing"], note)
}

pub(super) fn balances(period: &Period<'_>) -> Report {
    let (mut table, debts) = (Table::new(), PrepaidBalance::tab(&MemberId::NONE).debt());
    let columns = [
        (books::TABS, 0, -1),
        (&debts, 0, -1),
        (books::DUES_CREDIT, 1, -1),
        (books::DUES_OWED, 2, 1),
    ];
    for posting in period.whole_journal().flat_map(|entry| entry.postings) {
        for (accounts, column, sign) in columns {
            if let Some(one) = posting
                .account
                .strip_prefix(accounts)
                .and_then(|id| period.member(id))
                .filter(|one| column > 0 || one.standing().runs())
            {
                table.row(&[&one.member_id, &one.standing().word()])[column] +=
                    sign * posting.amount_sats.0;
            }
        }
    }
    let note = format!("In sats, on {}.", period.last);
    table.without_zeros().report(
        &["member", "standing"],
        ["tab", "dues_in_advance", "dues_open"],
        &note,
    )
}

pub(super) const AGES: [&str; 5] = [
    "not_late",
    "up_to_30_days",
    "up_to_60_days",
    "up_to_90_days",
    "longer",
];

/// An invoice's position in [`AGES`].
pub(super) fn age(period: &Period<'_>, invoice: &Invoice) -> usize {
    let late = invoice.due_on.until(period.last);
    [0, 30, 60, 90].partition_point(|most| *most < late)
}

pub(super) fn aging(period: &Period<'_>) -> Report {
    let mut open = BTreeMap::<String, i64>::new();
    for entry in period.journal(OF_DUES) {
        let sats = debit(&entry, books::DUES_OWED);
        if sats != 0 {
            let sum = open.remove(&entry.reference).unwrap_or(0) + sats;
            open.extend((sum != 0).then_some((entry.reference, sum)));
        }
    }
    let mut table = Table::new();
    for (id, sats) in open {
        let invoice = period.invoice(&id);
        if period.member(&invoice.debtor.member_id).is_some() {
            table.row(&[&invoice.debtor.member_id])[age(period, &invoice)] += sats;
        }
    }
    table.report(
        &["member"],
        AGES,
        &format!(
            "Open dues in sats, by how late they were on {}.",
            period.last
        ),
    )
}

pub(super) fn settlement(period: &Period<'_>) -> Report {
    let mut table = Table::new();
    for entry in period.whole_journal() {
        let accrues =
            i64::from(period.span_ms.contains(&entry.time_ms) && debit(&entry, books::SHARED) != 0);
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
                    table.add(&[id], more);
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
        period.last
    );
    table.without_zeros().report(&["member"], numbers, &note)
}

pub(super) fn chores(period: &Period<'_>) -> Report {
    let (mut table, GetReportRequest { site_id, group, .. }) = (Table::new(), &period.request);
    let is_meant = |entry: &JournalEntry| {
        entry.text == books::REWARD
            && period.span_ms.contains(&entry.time_ms)
            && (group.is_empty() || period.member(&entry.reference).is_some())
    };
    for entry in period.journal(books::REWARD).filter(is_meant) {
        for Posting {
            account,
            amount_sats,
        } in &entry.postings
        {
            if let Some(site) = account
                .strip_prefix(books::BUDGETS)
                .filter(|site| site_id.is_empty() || site_id == *site)
            {
                table.add(&[site, &entry.reference], [amount_sats.0, 1]);
            }
        }
    }
    table.report(
        &["site", "member"],
        ["rewards", "chores"],
        "In sats. Only chores with a reward are counted.",
    )
}
