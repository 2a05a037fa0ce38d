//! One year of a club's books, as a plain-text journal for hledger or Ledger, and as a CSV file.

use std::collections::BTreeMap;

use dctrl_proto::account::books;
use dctrl_proto::bank::included_tax;
use dctrl_proto::calendar::Day;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{
    Club, EntryKind, ListAccountsRequest, Report, ReportKind, SiteEntry, SitePosting,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::csv::{Dialect, Field};
use dctrl_ui::features::names::Names;
use dctrl_ui::text::name_of;

use crate::annual;

/// Bitcoin goes to the federation's wallet, and so it is not in a club's own books.
const RECEIVED_IN_BITCOIN: &str = "equity:received-in-bitcoin";
const SATS: &str = "SAT";
const HEADINGS: [&str; 12] = [
    "date",
    "entry",
    "invoice",
    "member",
    "description",
    "account",
    "account_name",
    "debit",
    "credit",
    "currency",
    "tax_percent",
    "tax",
];

/// The entries of one year, by day. The first has the balances that it began with.
#[derive(Debug)]
pub struct Year {
    club: Club,
    entries: Vec<(Day, SiteEntry)>,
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

fn description(entry: &SiteEntry) -> String {
    match entry.kind() {
        EntryKind::Cash => t!("books-asset-cash"),
        EntryKind::Bank if entry.debit(books::BANK_FEES) != 0 => t!("books-expense-bank-fees"),
        EntryKind::Bank if entry.debit(books::BANK) < 0 => t!("documents-payment-back"),
        EntryKind::Bank => t!("documents-payment"),
        EntryKind::Bitcoin => t!("documents-paid-in-bitcoin"),
        EntryKind::Opening => t!("books-equity-opening"),
        EntryKind::Correction | EntryKind::Unspecified => t!("documents-correction"),
        EntryKind::Purchase | EntryKind::Delivery => t!("documents-sale"),
        EntryKind::Refund => t!("documents-refund"),
        EntryKind::Dues if entry.debit(books::FEES) != 0 => t!("books-income-fees"),
        EntryKind::Dues => t!("books-income-dues"),
        EntryKind::Share => t!("books-expense-shares"),
    }
}

impl Year {
    /// # Errors
    /// Any error from `reader`.
    pub async fn read<R: ClubReader>(reader: &R, club: &Club, year: i16) -> Result<Self, R::Error> {
        let (zone, first) = (
            club.clocks(),
            Day::parse(&format!("{year}-01-01")).unwrap_or_default(),
        );
        let mut request = ListAccountsRequest {
            site_id: club.site_id.clone(),
            journal: true,
            limit: 1_000,
            ..ListAccountsRequest::default()
        };
        let (mut entries, mut opening) =
            (Vec::new(), BTreeMap::<String, BTreeMap<String, i64>>::new());
        loop {
            let page = reader.read_accounts(request.clone()).await?;
            for entry in page.entries {
                let booked = zone.day(entry.time_ms);
                let day = Day::parse(&entry.booked_on).map_or(booked, |day| day.min(booked));
                if day < first {
                    for SitePosting { account, amount } in entry.postings {
                        // What earlier years have earned is the capital that this one begins with.
                        let is_kept =
                            account.starts_with("asset:") || account.starts_with("liability:");
                        let account = if is_kept {
                            account
                        } else {
                            books::OPENING.to_owned()
                        };
                        let sum = opening
                            .entry(entry.currency.clone())
                            .or_default()
                            .entry(account)
                            .or_default();
                        *sum = sum.saturating_add(amount);
                    }
                } else if day < first.first(12) && !entry.postings.is_empty() {
                    entries.push((day, entry));
                }
            }
            if page.next.is_empty() || page.next == request.after {
                break;
            }
            request.after = page.next;
        }
        let opening = opening.into_iter().map(|(currency, balances)| {
            let postings = balances
                .iter()
                .filter(|(_, sum)| **sum != 0)
                .map(|(name, sum)| posting(name, *sum));
            (
                first,
                SiteEntry {
                    kind: EntryKind::Opening.into(),
                    currency,
                    postings: postings.collect(),
                    ..SiteEntry::default()
                },
            )
        });
        let income = annual::of_year(reader, &club.site_id, year, ReportKind::Income, 0).await?;
        let mut entries = Vec::from_iter(
            opening
                .chain(entries)
                .chain(bitcoin(&income, &club.currency)),
        );
        entries.sort_by_key(|(day, _)| *day);
        Ok(Self {
            club: club.clone(),
            entries,
        })
    }

    fn decimals(&self, currency: &str) -> u32 {
        match currency {
            SATS => 0,
            own if own == self.club.currency => self.club.decimals,
            other => decimals(other),
        }
    }

    /// The journal. Members' accounts are named by id, because names change.
    #[must_use]
    pub fn journal(&self, names: &Names) -> String {
        let mut text = String::from("decimal-mark .\n");
        for (day, entry) in &self.entries {
            let parts = [
                &description(entry),
                names.of(&entry.member_id),
                &entry.invoice_number,
            ];
            let title =
                Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(", ");
            // A semicolon would begin a comment, in which tags can change an entry's date.
            let title = title.replace(|sign: char| sign.is_control() || sign == ';', " ");
            text += &format!("\n{day} ({}) {title}\n", entry.number);
            let places = self.decimals(&entry.currency) as usize;
            for SitePosting { account, amount } in &entry.postings {
                let digits = format!("{:01$}", amount.unsigned_abs(), places + 1);
                let (whole, part) = digits.split_at(digits.len() - places);
                let (sign, mark) = (
                    if *amount < 0 { "-" } else { "" },
                    if places > 0 { "." } else { "" },
                );
                text += &format!(
                    "    {account:44}  {:>12} {}\n",
                    format!("{sign}{whole}{mark}{part}"),
                    entry.currency
                );
            }
        }
        text
    }

    /// One row for each posting. Rows of income name the tax that their amount includes.
    #[must_use]
    pub fn csv(&self, names: &Names, dialect: Dialect) -> String {
        let row = |day: Day, entry: &SiteEntry, SitePosting { account, amount }: &SitePosting| {
            let money = |units: i64| match units {
                0 => Field::text(""),
                _ => Field::Decimal(units, self.decimals(&entry.currency)),
            };
            let rate = if account.starts_with("income:") {
                entry.tax_basis_points
            } else {
                0
            };
            let kind = Vec::from_iter(account.split(':').take(2)).join("-");
            vec![
                Field::Day(Some(day)),
                Field::number(entry.number),
                // On its own, a spreadsheet would take the number for a date.
                Field::text(match entry.invoice_number.as_str() {
                    "" => String::new(),
                    number => t!("documents-invoice", number = number),
                }),
                Field::text(names.of(&entry.member_id)),
                Field::text(description(entry)),
                Field::text(account),
                Field::text(name_of("books", &kind)),
                money(*amount.max(&0)),
                money(-amount.min(&0)),
                Field::text(&entry.currency),
                if rate > 0 {
                    Field::Decimal(rate.into(), 2)
                } else {
                    Field::text("")
                },
                money(included_tax(-amount, rate)),
            ]
        };
        let rows = self
            .entries
            .iter()
            .flat_map(|(day, entry)| entry.postings.iter().map(|it| row(*day, entry, it)));
        dialect.table(&HEADINGS, rows)
    }
}
