//! The part of the annual report that comes from the club's books. It names nobody.

use std::collections::BTreeMap;

use dctrl_proto::account::books;
use dctrl_proto::books::{CASH, asset};
use dctrl_proto::v1::{BookDay, EntryKind, SiteEntry, SitePosting};
use dctrl_ui::features::books::{account, differences, journal_account};
use dctrl_ui::features::report::signed;
use dctrl_ui::format::{date, money};
use dctrl_ui::table::sort_key;

use crate::books::Year;
use crate::pdf::Block;

/// Two sums for each account of the journal.
type Sums = BTreeMap<String, [i64; 2]>;

fn add(sums: &mut Sums, column: usize, account: &str, amount: i64) {
    let sum = &mut sums.entry(account.to_owned()).or_default()[column];
    *sum = sum.saturating_add(amount);
}

fn total<'s>(all: impl Iterator<Item = &'s [i64; 2]>) -> [i64; 2] {
    all.fold([0; 2], |sums, it| {
        [0, 1].map(|at| sums[at].saturating_add(it[at]))
    })
}

/// Whether an account holds the club's money itself.
fn is_money(account: &str) -> bool {
    account.starts_with(books::BANK) || [books::CASH, books::TRANSIT].contains(&account)
}

/// Whether an account is about dues. The report counts them when they are paid, because invoices are
/// issued before their period begins: a year's dues would be the income of the year before.
fn is_of_dues(account: &str) -> bool {
    [books::DUES_OWED, books::DUES_CREDIT, books::FEES]
        .iter()
        .any(|it| account.starts_with(it))
}

fn is_opening(entry: &SiteEntry) -> bool {
    entry.debit(books::OPENING) != 0 || entry.kind() == EntryKind::Opening
}

/// The balances that an entry carries over from before the books began, or from the year before.
fn carried_over(entry: &SiteEntry) -> Vec<SitePosting> {
    let capital = entry.debit(books::OPENING);
    let mut own = entry.postings.clone();
    // An opening balance can include dues that were booked earlier in the same year.
    if entry.number > 0 {
        own.retain(|it| capital != 0 && ![books::OPENING, books::BANK].contains(&&*it.account));
        own.truncate(1);
        own.iter_mut().for_each(|it| it.amount = -capital);
    }
    own
}

impl Year {
    fn own<'e>(&self, entries: impl Iterator<Item = &'e SiteEntry>) -> Vec<&'e SiteEntry> {
        entries
            .filter(|it| it.currency == self.club.currency)
            .collect()
    }

    /// The accounts that are `wanted`, by name, and their total. `sign` turns credits positive.
    fn rows(
        &self,
        sums: &Sums,
        wanted: impl Fn(&str) -> bool,
        sign: i64,
    ) -> (Vec<Vec<String>>, [i64; 2]) {
        let mut named = Sums::new();
        for (account, both) in sums.iter().filter(|(account, _)| wanted(account)) {
            let name = journal_account(&self.settings, account);
            (0..2).for_each(|at| add(&mut named, at, &name, both[at].saturating_mul(sign)));
        }
        named.retain(|_, both| *both != [0; 2]);
        let mut rows = Vec::from_iter(
            named
                .iter()
                .map(|(name, both)| self.row(name.clone(), *both)),
        );
        rows.sort_by_cached_key(|row| sort_key(&row[0]));
        (rows, total(named.values()))
    }

    fn row(&self, name: String, sums: [i64; 2]) -> Vec<String> {
        let numbers = sums.map(|sum| signed(sum, self.club.decimals));
        [name].into_iter().chain(numbers).collect()
    }

    fn table(
        &self,
        columns: &[String; 2],
        rows: Vec<Vec<String>>,
        totals: Vec<(String, [i64; 2])>,
    ) -> Block {
        Block::Table {
            headings: [&[self.club.currency.clone()][..], columns].concat(),
            labels: 1,
            rows,
            totals: totals
                .into_iter()
                .map(|(name, sums)| self.row(name, sums))
                .collect(),
        }
    }

    /// Income and expenses by category, beside those of the year before.
    pub(super) fn result(&self, year: i16) -> Vec<Block> {
        let mut sums = Sums::new();
        let entries = [
            self.own(self.entries.iter().map(|it| &it.1)),
            self.own(self.before.iter()),
        ];
        for (column, entries) in entries.iter().enumerate() {
            for it in entries
                .iter()
                .filter(|it| !is_opening(it))
                .flat_map(|it| &it.postings)
            {
                let account = if is_of_dues(&it.account) {
                    books::DUES
                } else {
                    &it.account
                };
                add(&mut sums, column, account, it.amount);
            }
        }
        let years = [year, year - 1].map(|year| year.to_string());
        let (income, earned) = self.rows(&sums, |it| it.starts_with("income:"), -1);
        let (expenses, spent) = self.rows(&sums, |it| it.starts_with("expense:"), 1);
        let left = [0, 1].map(|at| earned[at].saturating_sub(spent[at]));
        vec![
            Block::Heading(t!("overview-income")),
            self.table(&years, income, vec![(t!("annual-total-income"), earned)]),
            Block::Heading(t!("annual-expenses")),
            self.table(
                &years,
                expenses,
                vec![
                    (t!("annual-total-expenses"), spent),
                    (t!("annual-result"), left),
                ],
            ),
            Block::Note(t!("annual-dues-count-when-paid")),
        ]
    }

    /// What the club had when the year began, and on its `last` day.
    pub(super) fn balances(&self, year: i16, last: &str) -> Vec<Block> {
        let mut sums = Sums::new();
        for entry in self.own(self.entries.iter().map(|it| &it.1)) {
            for it in carried_over(entry).iter().filter(|_| is_opening(entry)) {
                add(&mut sums, 0, &it.account, it.amount);
            }
            for it in &entry.postings {
                add(&mut sums, 1, &it.account, it.amount);
            }
        }
        let days = [date::day(&format!("{year}-01-01")), date::day(last)];
        let is_other = |it: &str| {
            !is_money(it)
                && !is_of_dues(it)
                && (it.starts_with("asset:") || it.starts_with("liability:"))
        };
        let (accounts, held) = self.rows(&sums, is_money, 1);
        let (others, owed) = self.rows(&sums, is_other, 1);
        let mut blocks = vec![
            Block::Heading(t!("annual-bank-and-cash")),
            self.table(&days, accounts, vec![(t!("report-total"), held)]),
            Block::Note(self.proof(year, &sums).join("\n")),
        ];
        if !others.is_empty() {
            let totals = vec![(t!("annual-net-assets"), total([held, owed].iter()))];
            blocks.extend([
                Block::Heading(t!("annual-owed-and-owing")),
                self.table(&days, others, totals),
                Block::Note(t!("annual-what-club-owes-is-negative")),
            ]);
        }
        blocks
    }

    /// Says how far the books agree with the bank.
    fn proof(&self, year: i16, sums: &Sums) -> Vec<String> {
        let found = differences(&self.days);
        let mut all = Vec::from_iter(
            found
                .iter()
                .map(|it| it.sentence(&self.club, &self.settings)),
        );
        for id in self
            .settings
            .accounts
            .iter()
            .map(|it| &it.id)
            .filter(|id| *id != CASH)
        {
            let days = Vec::from_iter(self.days.iter().filter(|it| it.account_id == *id));
            let stated = days.iter().rfind(|it| it.balance.is_some());
            let account = account(&self.settings, id);
            let first = days.first().filter(|it| it.day > format!("{year}-01-01"));
            all.extend(first.map(|it| {
                t!(
                    "annual-books-begin",
                    account = account,
                    day = date::day(&it.day)
                )
            }));
            let closing = sums.get(&asset(id)).map_or(0, |both| both[1]);
            let late = days
                .iter()
                .fold(-closing, |sum, it| sum.saturating_add(it.change));
            all.extend(match stated {
                _ if late != 0 && self.is_closed => {
                    let amount = money::local(&self.club.currency, self.club.decimals, late);
                    Some(t!("annual-booked-late", account = account, amount = amount))
                }
                _ if days.is_empty() || found.iter().any(|it| it.account_id == *id) => None,
                Some(it @ BookDay { day, .. }) => {
                    let amount =
                        money::local(&self.club.currency, self.club.decimals, it.balance());
                    Some(t!(
                        "annual-agrees",
                        account = account,
                        day = date::day(day),
                        amount = amount
                    ))
                }
                None => Some(t!("annual-not-compared", account = account)),
            });
        }
        let has = |account: &str| sums.get(account).is_some_and(|both| both[1] != 0);
        all.extend(has(books::BANK).then(|| t!("annual-without-statement")));
        all.extend(has(books::UNASSIGNED).then(|| t!("annual-open-questions")));
        all.extend(self.days.is_empty().then(|| t!("annual-no-statements")));
        all
    }
}
