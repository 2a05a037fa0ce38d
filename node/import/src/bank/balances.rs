//! Work out the balance before and after each day from the balances that a statement gives.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::section::{Row, Section};
use super::{DayBalance, Transfer};
use crate::records::Record;
use crate::words::{is_among, key};

const OPENINGS: &str = "anfangssaldo alterkontostand altersaldo openingbalance beginningbalance \
    startingbalance balancebroughtforward broughtforward balanceforward soldeinitial anciensolde \
    soldedouverture saldoinicial saldoanterior saldoiniziale beginsaldo saldopoczatkowe \
    ingaendesaldo alkusaldo pocatecnizustatek likutispradziai";
const CLOSINGS: &str = "endsaldo schlusssaldo neuerkontostand neuersaldo closingbalance \
    endingbalance balancecarriedforward carriedforward soldefinal nouveausolde soldedecloture \
    saldofinal saldofinale eindsaldo saldokoncowe utgaendesaldo loppusaldo \
    konecnyzustatek likutispabaigai";
const OTHERS: &str = "kontostand saldo total summe turnover apyvarta";
/// No label is longer, with its day.
const LABEL_BYTES_MAX: usize = 64;

/// What a row of a table is that gives a sum instead of a booking.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Label {
    Opening,
    Closing,
    Other,
}

/// Finds a cell such as "Closing balance" or "Beginning balance as of 01/01/2027".
pub(super) fn label(row: &Record) -> Option<Label> {
    let mut cells = row.filled().filter(|cell| cell.len() <= LABEL_BYTES_MAX);
    cells.find_map(|cell| {
        let key = key(cell);
        let undated = key.trim_end_matches(|c: char| c.is_ascii_digit());
        let undated = undated.trim_end_matches("asof");
        if is_among(undated, OPENINGS) {
            Some(Label::Opening)
        } else if is_among(undated, CLOSINGS) {
            Some(Label::Closing)
        } else {
            is_among(&key, OTHERS).then_some(Label::Other)
        }
    })
}

/// What a transfer adds to the balance.
pub(super) fn moved(transfer: &Transfer) -> i64 {
    transfer.amount.saturating_sub_unsigned(transfer.fee)
}

/// What is known of one day.
#[derive(Default)]
struct Day {
    sum: i64,
    opening: Option<i64>,
    closing: Option<i64>,
    /// If its rows lead back to where they began, the balances at which they may begin.
    ring: Vec<i64>,
}

/// The days of one section, and whether its running balance skips somewhere.
pub(super) fn of(section: &Section) -> (Vec<DayBalance>, bool) {
    let mut accounts: BTreeMap<&str, Vec<&Row>> = BTreeMap::new();
    if section.more_accounts.is_empty() {
        accounts.insert(&section.account, Vec::new());
    }
    for row in section.rows.iter().filter(|row| row.reason.is_none()) {
        accounts.entry(&row.transfer.account).or_default().push(row);
    }
    let (mut all, mut skips, is_alone) = (Vec::new(), false, accounts.len() == 1);
    for (account, rows) in accounts {
        let is_running = rows.iter().any(|row| row.balance.is_some());
        let mut days = running(rows);
        if is_alone {
            add_ends(&mut days, section);
        }
        let mut before = None;
        for (day, it) in completed(days, section.faults.is_empty()) {
            let (Some(opening), Some(closing)) = (it.opening, it.closing) else {
                continue;
            };
            let follows = before
                .replace(closing)
                .is_none_or(|before| before == opening);
            skips |= is_running && !(follows && opening.saturating_add(it.sum) == closing);
            all.push(DayBalance {
                account: account.into(),
                day,
                opening,
                closing,
            });
        }
    }
    (all, skips)
}

/// The days of these rows, with what a column of balances says about each.
fn running(mut rows: Vec<&Row>) -> BTreeMap<Date, Day> {
    let follows = |one: &Row, next: &Row| step(next).is_some_and(|it| Some(it.0) == one.balance);
    let vote =
        |two: &[&Row]| i64::from(follows(two[0], two[1])) - i64::from(follows(two[1], two[0]));
    let day = |row: Option<&&Row>| row.map(|row| row.transfer.booked_on);
    let order = day(rows.last()).cmp(&day(rows.first()));
    if order
        .then_with(|| rows.windows(2).map(vote).sum::<i64>().cmp(&0))
        .is_lt()
    {
        rows.reverse();
    }
    rows.sort_by_key(|row| row.transfer.booked_on);
    let whole = steps(&rows).map(|steps| loose_ends(&steps));
    let unbroken = whole.filter(|(starts, _)| starts.len() == 1);
    // Some banks repeat today's balance in every row.
    let is_constant = day(rows.first()) != day(rows.last()) && are_alike(&rows);
    let mut days = BTreeMap::new();
    for rows in rows.chunk_by(|one, next| one.transfer.booked_on == next.transfer.booked_on) {
        let mut day = Day::default();
        if unbroken.is_none() && !is_constant {
            day = stated(rows);
        }
        day.sum = rows
            .iter()
            .fold(0, |sum, row| sum.saturating_add(moved(&row.transfer)));
        days.insert(rows[0].transfer.booked_on, day);
    }
    // The balance may run in another order than the days, so only the ends of a whole one count.
    if let Some((starts, ends)) = unbroken {
        if let Some(first) = days.values_mut().next() {
            first.opening = starts.first().copied();
        }
        if let Some(last) = days.values_mut().next_back() {
            last.closing = ends.last().copied();
        }
    }
    days
}

fn are_alike(rows: &[&Row]) -> bool {
    rows.len() > 1 && rows.windows(2).all(|two| two[0].balance == two[1].balance)
}

/// The balance before a row and after it.
fn step(row: &Row) -> Option<(i64, i64)> {
    Some((
        row.balance?.checked_sub(moved(&row.transfer))?,
        row.balance?,
    ))
}

fn steps(rows: &[&Row]) -> Option<Vec<(i64, i64)>> {
    rows.iter().map(|row| step(row)).collect()
}

/// The balances that no step leads to, and those that no step leads on from.
fn loose_ends(steps: &[(i64, i64)]) -> (Vec<i64>, Vec<i64>) {
    let mut excess: BTreeMap<i64, i64> = BTreeMap::new();
    for &(before, after) in steps {
        *excess.entry(before).or_default() += 1;
        *excess.entry(after).or_default() -= 1;
    }
    let mut take = |balance: i64, sign: i64| {
        let left = excess.get_mut(&balance).filter(|left| **left * sign > 0)?;
        *left -= sign;
        Some(balance)
    };
    let starts = steps.iter().filter_map(|it| take(it.0, 1)).collect();
    (
        starts,
        steps.iter().filter_map(|it| take(it.1, -1)).collect(),
    )
}

/// What the rows of one day state, in any order. A balance that does not run is that of its end.
fn stated(rows: &[&Row]) -> Day {
    let Some(steps) = steps(rows).filter(|_| !are_alike(rows)) else {
        return Day {
            closing: rows.iter().rev().find_map(|row| row.balance),
            ..Day::default()
        };
    };
    let (starts, ends) = loose_ends(&steps);
    let ring = steps.iter().map(|it| it.0).filter(|_| starts.is_empty());
    Day {
        sum: 0,
        opening: starts.first().copied(),
        closing: ends.last().copied(),
        ring: ring.collect(),
    }
}

/// Adds the opening and closing balance of the whole statement.
fn add_ends(days: &mut BTreeMap<Date, Day>, section: &Section) {
    let last = days.keys().next_back().copied();
    let closed_on = section.closed_on.or(section.until);
    if let (Some(closing), Some(day)) = (section.closing, closed_on.filter(|_| closed_on >= last)) {
        days.entry(day).or_default().closing = Some(closing);
    }
    if let Some(first) = days.values_mut().next() {
        first.opening = section.opening.or(first.opening);
    }
}

/// Counts on from the stated balances up to the last of them, and back if no row is unread.
fn completed(mut days: BTreeMap<Date, Day>, is_whole: bool) -> BTreeMap<Date, Day> {
    let is_stated = |day: &Day| day.closing.is_some() || !day.ring.is_empty();
    while days.values().next_back().is_some_and(|day| !is_stated(day)) {
        days.pop_last();
    }
    let on_ring = |day: &Day, balance: i64| match day.ring.first() {
        Some(&first) if !day.ring.contains(&balance) => first,
        _ => balance,
    };
    let mut before = None;
    for day in days.values_mut() {
        day.opening = day.opening.or(before.map(|it| on_ring(day, it)));
        day.closing = day
            .closing
            .or(day.opening.and_then(|it| it.checked_add(day.sum)));
        before = day.closing;
    }
    let mut after = None;
    for day in days.values_mut().rev().filter(|_| is_whole) {
        day.closing = day.closing.or(after.map(|it| on_ring(day, it)));
        day.opening = day
            .opening
            .or(day.closing.and_then(|it| it.checked_sub(day.sum)));
        after = day.opening;
    }
    days
}

/// One balance for each account and day, from statements that follow or overlap each other.
///
/// An account with several currencies has several balances, and gets none.
pub(super) fn merged(mut all: Vec<DayBalance>, sections: &[Section]) -> Vec<DayBalance> {
    let mut sums: BTreeMap<(&str, Date), i64> = BTreeMap::new();
    let mut currencies: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for section in sections {
        let booked = || {
            section
                .rows
                .iter()
                .filter(|row| row.reason.is_none())
                .map(|row| &row.transfer)
        };
        let named = booked().map(|it| (&it.account, &it.currency));
        for (account, currency) in named.chain([(&section.account, &section.currency)]) {
            let currency = Some(currency.as_str()).filter(|it| !it.is_empty());
            currencies.entry(account).or_default().extend(currency);
        }
        for it in booked() {
            let sum = sums.entry((&it.account, it.booked_on)).or_default();
            *sum = sum.saturating_add(moved(it));
        }
    }
    all.retain(|it| currencies.get(&*it.account).is_none_or(|it| it.len() <= 1));
    all.sort_by(|one, other| (&one.account, one.day).cmp(&(&other.account, other.day)));
    let one = |alike: &[DayBalance]| {
        let (first, last) = (&alike[0], &alike[alike.len() - 1]);
        let sum = sums.get(&(&first.account, first.day)).copied().unwrap_or(0);
        let steps: Vec<_> = alike.iter().map(|it| (it.opening, it.closing)).collect();
        let (starts, ends) = loose_ends(&steps);
        let closings: BTreeSet<_> = steps.iter().map(|it| it.1).collect();
        let openings = starts.iter().copied().chain(steps.iter().map(|it| it.0));
        let mut pairs = openings.map(|opening| (opening, opening.saturating_add(sum)));
        let (opening, closing) = pairs
            .find(|it| starts.len() != 1 && closings.contains(&it.1))
            .unwrap_or((
                starts.first().copied().unwrap_or(first.opening),
                ends.last().copied().unwrap_or(last.closing),
            ));
        DayBalance {
            opening,
            closing,
            ..first.clone()
        }
    };
    let days = all.chunk_by(|one, next| (&one.account, one.day) == (&next.account, next.day));
    days.map(one).collect()
}
