//! Writes a year as a plain-text journal for hledger or Ledger, and as a CSV file.

use dctrl_proto::account::books;
use dctrl_proto::bank::included_tax;
use dctrl_proto::calendar::Day;
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{BookLine, EntryKind, MemberId, SiteEntry, SitePosting};
use dctrl_ui::csv::{Dialect, Field};
use dctrl_ui::features::{books::journal_account, names::Names};
use dctrl_ui::text::personal;

use super::{SATS, Year};

const HEADINGS: [&str; 14] = [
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
    "party",
    "text",
];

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
        EntryKind::Tool => t!("workshop-use-of-tool"),
        EntryKind::Claim => t!("books-expense-claim"),
        EntryKind::Share => t!("books-expense-shares"),
    }
}

/// Whom a posting concerns. A line can be for several members.
fn member_id(entry: &SiteEntry, line: Option<&BookLine>, account: &str) -> MemberId {
    let Some(line) = line else {
        return entry.member_id.clone();
    };
    let kinds = [books::MEMBERS, books::DUES_CREDIT, books::CLAIMS];
    let named = kinds.iter().find_map(|kind| account.strip_prefix(kind));
    let mut all = line.member_ids();
    let only = all.next().filter(|first| all.all(|id| id == *first));
    named
        .map(MemberId::from)
        .or(only.cloned())
        .unwrap_or_default()
}

impl Year {
    /// What an entry was, and the other party and the text if it is about a line.
    fn words(&self, entry: &SiteEntry, names: &Names) -> [String; 3] {
        let Some(line) = self.lines.get(&entry.reference) else {
            return [description(entry), String::new(), String::new()];
        };
        // A closed year must read the same when one of its lines has been assigned anew.
        let is_purpose =
            |it: &&SitePosting| it.account != dctrl_proto::books::asset(&line.account_id);
        let name = |it: &SitePosting| match it.account.strip_prefix(books::DUES_CREDIT) {
            Some(id) => t!("books-dues-of", name = names.of(&id.into())),
            None => journal_account(&self.settings, &it.account),
        };
        let purposes = Vec::from_iter(entry.postings.iter().filter(is_purpose).take(3).map(name));
        [
            purposes.join(", "),
            personal(&line.party),
            personal(&line.text),
        ]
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
            let [what, party, said] = self.words(entry, names);
            let parts = [
                &what,
                names.of(&entry.member_id),
                &entry.invoice_number,
                &party,
                &said,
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
                entry.tax_basis_points * 10 + entry.tax_tenths
            } else {
                0
            };
            let [what, party, said] = self.words(entry, names);
            let member_id = member_id(entry, self.lines.get(&entry.reference), account);
            vec![
                Field::Day(Some(day)),
                Field::number(entry.number),
                // On its own, a spreadsheet would take the number for a date.
                Field::text(match entry.invoice_number.as_str() {
                    "" => String::new(),
                    number => t!("documents-invoice", number = number),
                }),
                Field::text(names.of(&member_id)),
                Field::text(what),
                Field::text(account),
                Field::text(journal_account(&self.settings, account)),
                money(*amount.max(&0)),
                money(-amount.min(&0)),
                Field::text(&entry.currency),
                match (rate / 10, rate % 10) {
                    (0, 0) => Field::text(""),
                    (basis_points, 0) => Field::Decimal(basis_points.into(), 2),
                    _ => Field::Decimal(rate.into(), 3),
                },
                money(included_tax(-amount, rate)),
                Field::text(party),
                Field::text(said),
            ]
        };
        let rows = self
            .entries
            .iter()
            .flat_map(|(day, entry)| entry.postings.iter().map(|it| row(*day, entry, it)));
        dialect.table(&HEADINGS, rows)
    }
}
