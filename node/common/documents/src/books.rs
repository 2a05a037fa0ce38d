//! One year of a club's books, as it goes into the annual report and to the tax adviser.

mod export;

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::books;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Attachment, BookDay, BookLine, BookSettings, BooksList, Club, EntryKind, ExpenseClaim, Report,
    ReportKind, SiteEntry, SitePosting,
};
use dctrl_ui::club_reader::ClubReader;

use crate::annual;

/// Bitcoin goes to the federation's wallet, and so it is not in a club's own books.
const RECEIVED_IN_BITCOIN: &str = "equity:received-in-bitcoin";
const SATS: &str = "SAT";

/// The entries of one year.
#[derive(Debug)]
pub struct Year {
    pub(crate) club: Club,
    pub(crate) settings: BookSettings,
    pub(crate) is_closed: bool,
    /// By day. The first have the balances that it began with.
    pub(crate) entries: Vec<(Day, SiteEntry)>,
    /// Those of the year before.
    pub(crate) before: Vec<SiteEntry>,
    /// Those of the bank accounts, until the year ends.
    pub(crate) days: Vec<BookDay>,
    /// By id: the lines that its entries are about.
    lines: BTreeMap<String, BookLine>,
}

fn posting(account: &str, amount: i64) -> SitePosting {
    SitePosting {
        account: account.to_owned(),
        amount,
    }
}

/// What was paid in bitcoin, as one entry for each month and kind of income.
fn bitcoin(income: &Report, currency: &str) -> Vec<(Day, SiteEntry)> {
    let mut all = Vec::new();
    for row in &income.rows {
        let value = |name: &str| {
            income
                .numbers
                .iter()
                .position(|it| it == name)
                .map_or(0, |at| row.numbers[at])
        };
        let dues = match currency {
            "" => (SATS, value("dues_in_bitcoin")),
            _ => (
                currency,
                value(&format!("dues_paid_{currency}"))
                    - value(&format!("dues_at_the_bank_{currency}")),
            ),
        };
        let last = Day::parse(&format!("{}-01", row.labels.concat()))
            .unwrap_or_default()
            .first(1)
            .plus(-1);
        for (account, (currency, amount)) in
            [(books::DUES, dues), (books::SALES, (SATS, value("sales")))]
        {
            all.extend((amount != 0).then(|| {
                let postings = vec![
                    posting(RECEIVED_IN_BITCOIN, amount),
                    posting(&format!("{account}:bitcoin"), -amount),
                ];
                (
                    last,
                    SiteEntry {
                        kind: EntryKind::Bitcoin.into(),
                        currency: currency.to_owned(),
                        postings,
                        ..SiteEntry::default()
                    },
                )
            }));
        }
    }
    all
}

/// One posting for each account that does not come to zero.
fn summed(postings: impl Iterator<Item = SitePosting>) -> Vec<SitePosting> {
    let mut sums = BTreeMap::<String, i64>::new();
    for SitePosting { account, amount } in postings {
        let sum = sums.entry(account).or_default();
        *sum = sum.saturating_add(amount);
    }
    sums.retain(|_, sum| *sum != 0);
    sums.iter().map(|(name, sum)| posting(name, *sum)).collect()
}

/// What earlier entries leave, as one entry for each currency.
fn opening(earlier: &[(Day, SiteEntry)]) -> impl Iterator<Item = SiteEntry> {
    // What earlier years have earned is the capital that this one begins with.
    let kept = |it: &SitePosting| match it.account.split(':').next() {
        Some("asset" | "liability") => it.clone(),
        _ => posting(books::OPENING, it.amount),
    };
    let currencies = BTreeSet::from_iter(earlier.iter().map(|(_, it)| &it.currency));
    currencies.into_iter().map(move |currency| {
        let entries = earlier.iter().filter(|(_, it)| it.currency == *currency);
        SiteEntry {
            kind: EntryKind::Opening.into(),
            currency: currency.clone(),
            postings: summed(entries.flat_map(|(_, it)| &it.postings).map(kept)),
            ..SiteEntry::default()
        }
    })
}

/// Makes one entry of all that were booked about a line on one day, such as its arrival as an open
/// question and its assignment. A line that was removed again leaves none.
fn merged(
    entries: Vec<(Day, SiteEntry)>,
    lines: &BTreeMap<String, BookLine>,
) -> Vec<(Day, SiteEntry)> {
    let is_of_statement =
        |it: &SiteEntry| it.is_of_line() || it.debit(&format!("{}:", books::BANK)) != 0;
    let removed = entries.iter().filter(|(_, it)| is_of_statement(it));
    let ids = BTreeSet::from_iter(
        removed
            .map(|(_, it)| it.reference.clone())
            .chain(lines.keys().cloned()),
    );
    let (mut all, mut places) = (Vec::<(Day, SiteEntry)>::new(), BTreeMap::new());
    for (day, entry) in entries {
        if !ids.contains(&entry.reference) {
            all.push((day, entry));
            continue;
        }
        let at = *places
            .entry((day, entry.reference.clone()))
            .or_insert(all.len());
        match all.get_mut(at) {
            Some((_, first)) => first.postings.extend(entry.postings),
            None => all.push((day, entry)),
        }
    }
    for at in places.into_values() {
        let it = &mut all[at].1;
        it.postings = summed(std::mem::take(&mut it.postings).into_iter());
    }
    all.retain(|(_, it)| !it.postings.is_empty());
    all
}

impl Year {
    /// The receipts of its lines and of those `claims` that it has booked. Each is named after the
    /// day and the number of its first entry.
    #[must_use]
    pub fn receipts(&self, claims: &[ExpenseClaim]) -> Vec<(String, Attachment)> {
        let of_lines = self.lines.values().map(|it| (&it.id, &it.attachment));
        let of_claims = claims.iter().map(|it| (&it.id, &it.attachment));
        let mut attached = BTreeMap::from_iter(of_lines.chain(of_claims));
        let receipt = |(day, entry): &(Day, SiteEntry)| {
            let file = attached.remove(&entry.reference)?.clone()?;
            Some((format!("{day}-entry-{}", entry.number), file))
        };
        self.entries.iter().filter_map(receipt).collect()
    }

    /// # Errors
    /// Any error from `reader`.
    pub async fn read<R: ClubReader>(reader: &R, club: &Club, year: i16) -> Result<Self, R::Error> {
        let (site_id, zone) = (&club.site_id, club.clocks());
        let first = Day::parse(&format!("{year}-01-01")).unwrap_or_default();
        let last = first.first(12).plus(-1);
        let overview = reader.books(site_id, BooksList::Unspecified).await?;
        let mut days = reader.books(site_id, BooksList::Days).await?.days;
        days.retain(|it| it.day <= last.to_string());
        // A closed year's lines are corrected in the next one.
        let (from, to) = (first.first(-12).to_string(), last.to_string());
        let lines = reader.book_lines(site_id, &from, &to).await?;
        let lines = BTreeMap::from_iter(lines.into_iter().map(|it| (it.id.clone(), it)));
        let journal = reader.journal(site_id).await?.into_iter();
        let all = journal
            .map(|it| (it.day(&zone), it))
            .filter(|(day, _)| *day <= last);
        let (mut earlier, within): (Vec<_>, _) = all.partition(|(day, _)| *day < first);
        let mut entries = Vec::from_iter(opening(&earlier).map(|it| (first, it)));
        entries.extend(merged(within, &lines));
        earlier.retain(|(day, _)| *day >= first.first(-12));
        for (year, entries) in [(year, &mut entries), (year - 1, &mut earlier)] {
            let income = annual::of_year(reader, site_id, year, ReportKind::Income, 0).await?;
            entries.extend(bitcoin(&income, &club.currency));
        }
        entries.sort_by_key(|(day, _)| *day);
        Ok(Self {
            club: club.clone(),
            settings: dctrl_ui::features::books::completed(overview.settings.unwrap_or_default()),
            is_closed: u32::from(year.unsigned_abs()) <= overview.closed_year,
            entries,
            before: earlier.into_iter().map(|(_, it)| it).collect(),
            days,
            lines,
        })
    }
}
