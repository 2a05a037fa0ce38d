//! What all formats are read into, and how that becomes one statement.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;

use super::{DayBalance, Statement, Transfer, balances, repeats};
use crate::SheetError;
use crate::records::ROWS_MAX;
use crate::words::{distinct, is_among, key};

/// Daily statements of several accounts for many years.
const SECTIONS_MAX: usize = 50_000;
/// No id of a transaction is longer, and each part of a batch holds a copy.
const ID_BYTES_MAX: usize = 256;

#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    #[default]
    Bank,
    /// A camt.054, which tells of some bookings only.
    Notice,
    /// PayPal or Stripe.
    Provider,
    /// A credit card.
    Card,
    /// A file of an archive that is no statement.
    Unread,
}

/// One statement, or one page of it.
#[derive(Default)]
pub(super) struct Section {
    pub(super) source: Source,
    pub(super) account: String,
    /// A table may mix accounts.
    pub(super) more_accounts: BTreeSet<String>,
    /// That of the balances.
    pub(super) currency: String,
    pub(super) since: Option<Date>,
    pub(super) until: Option<Date>,
    pub(super) opening: Option<i64>,
    pub(super) closing: Option<i64>,
    /// The day of the closing balance, where that may differ from `until`.
    pub(super) closed_on: Option<Date>,
    /// The number of the page before this one; 0 in a format that does not count them.
    pub(super) follows: Option<u32>,
    /// Likewise its own number, if it is not the last page.
    pub(super) awaits: Option<u32>,
    pub(super) incomplete: Option<String>,
    pub(super) rows: Vec<Row>,
    pub(super) faults: Vec<String>,
    pub(super) ignored: Vec<String>,
    pub(super) layout: String,
}

#[derive(Default)]
pub(super) struct Row {
    pub(super) transfer: Transfer,
    /// Why it is passed over. Then only the line of the transfer counts.
    pub(super) reason: Option<String>,
    /// The bank's id of the booking, or nothing.
    pub(super) id: String,
    /// Its place in a batch, from 1; or 0.
    pub(super) part: usize,
    /// The same for the rows of one CAMT entry.
    pub(super) entry: usize,
    /// Whether it is the sum of transfers that are not listed.
    pub(super) is_collective: bool,
    /// What a table gives as the balance after it, or after its day.
    pub(super) balance: Option<i64>,
}

/// The bank's id of a booking, or nothing for a placeholder.
pub(super) fn id(written: &str) -> String {
    let is_id = written.len() <= ID_BYTES_MAX
        && !is_among(&key(written), "nonref notprovided")
        && written.contains(|c: char| c.is_alphanumeric() && c != '0');
    if is_id { written.into() } else { String::new() }
}

impl Row {
    pub(super) fn new(mut transfer: Transfer, written_id: &str, part: usize) -> Self {
        let id = id(written_id);
        if !id.is_empty() {
            transfer.id = if part == 0 {
                id.clone()
            } else {
                format!("{id}/{part}")
            };
        }
        Self {
            transfer,
            id,
            part,
            ..Self::default()
        }
    }

    pub(super) fn passed_over(line: usize, reason: String) -> Self {
        let mut row = Self::default();
        (row.transfer.line, row.reason) = (line, Some(reason));
        row
    }

    /// The first doubt stands.
    pub(super) fn doubt(&mut self, why: impl FnOnce() -> String) {
        self.transfer.doubt.get_or_insert_with(why);
    }
}

impl Section {
    pub(super) fn fault(&mut self, line: usize, fault: &str) {
        let fault = t!("camt-line", line = line, fault = fault);
        self.faults.push(fault);
    }

    pub(super) fn booked(&mut self) -> impl Iterator<Item = &mut Row> {
        self.rows.iter_mut().filter(|row| row.reason.is_none())
    }

    /// Settles what follows from its own rows, and returns its balances.
    fn finish(&mut self) -> Vec<DayBalance> {
        let days: BTreeSet<_> = self.booked().map(|row| row.transfer.booked_on).collect();
        self.until = self.until.max(days.last().copied());
        let earlier = days.first().copied().into_iter().chain(self.until);
        self.since = self.since.map(|since| earlier.fold(since, Date::min));
        if self.more_accounts.is_empty() {
            for row in &mut self.rows {
                row.transfer.account.clone_from(&self.account);
            }
        }
        let differs = self.adds_up() == Some(false);
        repeats::within(self);
        let (balances, skips) = balances::of(self);
        if self.faults.is_empty() && differs {
            self.incomplete = Some(t!("bank-balances-differ"));
        } else if self.faults.is_empty() && skips {
            self.incomplete = Some(t!("sheet-balances-skip"));
        }
        balances
    }

    /// Whether the transfers lead from the opening balance to the closing one, if it has both.
    pub(super) fn adds_up(&self) -> Option<bool> {
        let rows = self.rows.iter().filter(|row| row.reason.is_none());
        let sum: i128 = rows
            .map(|row| i128::from(balances::moved(&row.transfer)))
            .sum();
        Some(i128::from(self.opening?) + sum == i128::from(self.closing?))
    }
}

pub(super) fn within_limits(sections: usize, rows: usize) -> Result<(), SheetError> {
    if sections > SECTIONS_MAX || rows > ROWS_MAX {
        let message = t!("bank-too-many", statements = SECTIONS_MAX, rows = ROWS_MAX);
        return Err(SheetError::Format(message));
    }
    Ok(())
}

pub(super) fn merged(mut sections: Vec<Section>) -> Statement {
    let mut statement = Statement::default();
    let mut days = Vec::new();
    let best = sections.iter().map(|section| section.source).min();
    for section in &mut sections {
        let own = section.finish();
        days.extend(own.into_iter().filter(|_| Some(section.source) == best));
        statement.faults.append(&mut section.faults);
    }
    let each = |of: fn(&Section) -> Vec<&String>| -> Vec<String> {
        let all = sections.iter().flat_map(of).map(String::as_str);
        distinct(all).map(str::to_owned).collect()
    };
    statement.accounts = each(|one| {
        [&one.account]
            .into_iter()
            .chain(&one.more_accounts)
            .collect()
    });
    statement.ignored = each(|one| one.ignored.iter().collect());
    if let [layout] = &each(|one| vec![&one.layout])[..] {
        statement.layout.clone_from(layout);
    }
    sections.sort_by_key(|section| (section.source, section.until, section.follows));
    // A notice that is newer than the statements does not make them cover more.
    let leading = sections.partition_point(|section| Some(section.source) == best);
    let leading = &sections[..leading];
    statement.until = leading.iter().filter_map(|section| section.until).max();
    statement.since = leading.iter().filter_map(|section| section.since).min();
    statement.is_of_card = best == Some(Source::Card);
    statement.incomplete = match best {
        Some(Source::Card) => Some(t!("bank-card-alone")),
        Some(Source::Notice) => Some(t!("bank-notice-alone")),
        Some(Source::Provider) => Some(t!("bank-provider-alone")),
        _ => missing_pages(&sections)
            .or_else(|| sections.iter().find_map(|one| one.incomplete.clone()))
            .or_else(|| gap(leading)),
    };
    repeats::mark(&mut sections);
    statement.balances = balances::merged(days, &sections);
    let mut rows: Vec<_> = sections.into_iter().flat_map(|one| one.rows).collect();
    rows.sort_by_key(|row| row.transfer.line);
    for row in rows {
        match row.reason {
            Some(reason) => statement.passed_over.push((row.transfer.line, reason)),
            None => statement.transfers.push(row.transfer),
        }
    }
    statement
}

fn missing_pages(sections: &[Section]) -> Option<String> {
    let sorted = |of: fn(&Section) -> Option<u32>| {
        let mut numbers: Vec<_> = sections.iter().filter_map(of).collect();
        numbers.sort_unstable();
        numbers
    };
    (sorted(|one| one.follows) != sorted(|one| one.awaits)).then(|| t!("bank-pages-missing"))
}

/// Looks for a statement that does not begin where the earlier ones of its account end.
fn gap(sections: &[Section]) -> Option<String> {
    let mut sorted: Vec<_> = sections.iter().collect();
    sorted.sort_by_key(|section| section.since.or(section.until));
    let closings: BTreeSet<_> = sections
        .iter()
        .filter_map(|one| Some((&one.account, one.closing?)))
        .collect();
    let mut ends: BTreeMap<_, (Date, Option<i64>)> = BTreeMap::new();
    for section in sorted {
        let account = (&section.account, &section.currency);
        let is_loose = |opening| !closings.contains(&(&section.account, opening));
        if section.follows.is_some() && section.opening.is_some_and(is_loose) {
            return Some(t!("bank-pages-missing"));
        }
        let end = ends.get(&account).copied();
        if let (Some((until, closing)), Some(since)) = (end, section.since) {
            let is_gap = match (closing, section.opening) {
                (Some(closing), Some(opening)) => since > until && closing != opening,
                _ => since.yesterday().is_ok_and(|before| before > until),
            };
            if is_gap {
                return Some(t!("bank-gap", until = until, since = since));
            }
        }
        if let Some(until) = section.until
            && end.is_none_or(|(end, _)| end <= until)
        {
            ends.insert(account, (until, section.closing));
        }
    }
    None
}
