//! Keep money that a file or an archive tells of twice from counting twice.
//!
//! Banks reuse ids, and people do pay the same amount twice on one day. So a row is passed over
//! only if all that can be compared agrees. If less agrees, a person decides.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::section::{Row, Section, Source};
use crate::words::key;

/// Counts alike rows per run: of two in one run and one in another, two are real.
struct Tally<K> {
    /// The line of the first, the most in any run, and the count in each run.
    seen: BTreeMap<K, (usize, usize, BTreeMap<usize, usize>)>,
}

impl<K: Ord> Tally<K> {
    fn new() -> Self {
        Self {
            seen: BTreeMap::new(),
        }
    }

    /// The line of the row in another run that this one repeats.
    fn repeated(&mut self, key: K, run: usize, line: usize) -> Option<usize> {
        let (first, most, counts) = self.seen.entry(key).or_insert((line, 0, BTreeMap::new()));
        let count = counts.entry(run).or_default();
        *count += 1;
        let is_repeat = *count <= *most;
        *most = (*most).max(*count);
        is_repeat.then_some(*first)
    }
}

/// The sections are in the order of time, with notices after statements.
pub(super) fn mark(sections: &mut [Section]) {
    if sections.len() < 2 {
        return;
    }
    let runs = runs(sections);
    let (mut same, mut repeats) = (Tally::new(), BTreeSet::new());
    for (section, &run) in sections.iter_mut().zip(&runs) {
        let account = section.account.clone();
        for row in section.booked() {
            let it = &row.transfer;
            let text = row.id.is_empty().then(|| key(&it.text));
            let what = (
                account.clone(),
                outline(row),
                row.id.clone(),
                row.part,
                text,
            );
            if let Some(line) = same.repeated(what, run, it.line) {
                repeats.insert(it.line);
                row.reason = Some(t!("bank-repeats-line", line = line));
            }
        }
    }
    detail(sections);
    let (mut by_party, mut by_id) = (Tally::new(), Tally::new());
    for (section, &run) in sections.iter_mut().zip(&runs) {
        // A repeat has accounted for the earlier row, so that its twin is not doubted for it.
        let counts = |row: &&mut Row| row.reason.is_none() || repeats.contains(&row.transfer.line);
        for row in section.rows.iter_mut().filter(counts) {
            let it = &row.transfer;
            let alike = by_party.repeated(outline(row), run, it.line);
            let id = (!row.id.is_empty()).then(|| (row.id.clone(), row.part, it.amount));
            let named = id.and_then(|id| by_id.repeated((id, it.booked_on), run, it.line));
            if let Some(line) = named.or(alike) {
                row.doubt(|| t!("bank-may-repeat-line", line = line));
            }
        }
    }
}

fn outline(row: &Row) -> (Date, i64, String, String) {
    let it = &row.transfer;
    let party = [&it.iban, &it.name, &it.text]
        .into_iter()
        .find(|said| !said.is_empty());
    let party = party.map(|party| key(party)).unwrap_or_default();
    (it.booked_on, it.amount, it.currency.clone(), party)
}

/// The same id twice in one statement, unless its balances show that both were booked.
pub(super) fn within(section: &mut Section) {
    if section.adds_up() == Some(true) {
        return;
    }
    let has_unique_ids = section.source == Source::Provider;
    let mut seen = BTreeMap::new();
    for row in section.booked().filter(|row| !row.id.is_empty()) {
        let it = &row.transfer;
        let rest = (!has_unique_ids).then(|| (outline(row), it.text.clone(), row.balance));
        let what = (row.id.clone(), row.part, it.amount, rest);
        let line = *seen.entry(what).or_insert(it.line);
        if line != it.line {
            row.reason = Some(t!("bank-repeats-line", line = line));
        }
    }
}

/// Numbers the sections so that one that continues another has its number. They cannot overlap.
fn runs(sections: &[Section]) -> Vec<usize> {
    let (mut balances, mut pages) = (BTreeMap::new(), BTreeMap::new());
    let (mut runs, mut openings) = (Vec::new(), BTreeMap::new());
    for (section, own) in sections.iter().zip(0..) {
        let account = &section.account;
        // One that ends as it began would seem to continue a copy of itself.
        let opening = section
            .opening
            .filter(|_| section.opening != section.closing);
        let by_page = section
            .follows
            .and_then(|page| pages.remove(&(account, page)));
        let by_balance = opening.and_then(|opening| balances.remove(&(account, opening)));
        // Statements of one day come in any order.
        let closing = section.closing.filter(|_| opening.is_some());
        let by_next = closing.and_then(|it| openings.remove(&(account, section.until, it)));
        let run = by_page.or(by_balance).or(by_next).unwrap_or(own);
        openings.extend(opening.map(|it| ((account, section.until, it), run)));
        balances.extend(section.closing.map(|closing| ((account, closing), run)));
        pages.extend(section.awaits.map(|page| ((account, page), run)));
        runs.push(run);
    }
    runs
}

/// Passes over the entries of statements whose transfers a notice lists.
fn detail(sections: &mut [Section]) {
    let (statements, rest) =
        sections.split_at_mut(sections.partition_point(|one| one.source == Source::Bank));
    let mut sums: BTreeMap<_, Vec<&mut Row>> = BTreeMap::new();
    let (mut covered, mut ids) = (BTreeMap::new(), BTreeMap::new());
    let mut ways = BTreeSet::new();
    for Section {
        account,
        until,
        rows,
        ..
    } in statements
    {
        covered.insert(&*account, *until);
        for row in rows.iter_mut().filter(|row| row.reason.is_none()) {
            let it = &row.transfer;
            let sum = (account.clone(), it.booked_on, i128::from(it.amount));
            ways.insert((&*account, it.amount > 0));
            if row.is_collective || (it.name.is_empty() && it.iban.is_empty()) {
                sums.entry(sum).or_default().push(row);
            } else if row.part == 0 && !row.id.is_empty() {
                ids.insert((sum, row.id.clone()), row);
            }
        }
    }
    for notice in rest.iter_mut().filter(|one| one.source == Source::Notice) {
        let account = notice.account.clone();
        let mut replaces = |rows: &[&mut Row]| {
            let total = rows.iter().map(|row| i128::from(row.transfer.amount)).sum();
            let first = rows.first()?;
            let sum = (account.clone(), first.transfer.booked_on, total);
            let named = ids.remove(&(sum.clone(), first.id.clone()));
            let whole = named.or_else(|| sums.get_mut(&sum)?.pop())?;
            whole.reason = Some(t!("camt-detailed-from-line", line = first.transfer.line));
            Some(())
        };
        let mut rows: Vec<_> = notice.booked().collect();
        // Either each entry of the notice is one of the statement, or all of a day are one.
        let mut rest = Vec::new();
        for entry in rows.chunk_by_mut(|one, next| one.entry == next.entry) {
            if replaces(entry).is_none() {
                rest.extend(entry.iter_mut().map(|row| &mut **row));
            }
        }
        let way = |row: &Row| (row.transfer.booked_on, row.transfer.amount > 0);
        rest.sort_by_key(|row| way(row));
        let until = covered.get(&account).copied().flatten();
        for day in rest.chunk_by_mut(|one, next| way(one) == way(next)) {
            let (booked_on, is_in) = way(day[0]);
            let may_be_in = Some(booked_on) <= until && ways.contains(&(&account, is_in));
            if replaces(day).is_none() && may_be_in {
                for row in day {
                    row.doubt(|| t!("camt-notice-not-in-statement"));
                }
            }
        }
    }
}
