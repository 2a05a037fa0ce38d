//! Names the accounts and categories of a club's books, and says what a line was for.

use dctrl_proto::account::books;
use dctrl_proto::books::{CASH, MAIN};
use dctrl_proto::v1::{BookAccount, BookDay, BookLine, BookPart, BookPurpose, BookSettings, Club};

use super::names::Names;
use crate::format::{date, money};
use crate::text;

/// A club's settings, with the accounts that every club has, and the usual categories if it has none.
#[must_use]
pub fn completed(mut settings: BookSettings) -> BookSettings {
    for id in [CASH, MAIN] {
        if settings.accounts.iter().all(|it| it.id != id) {
            let account = BookAccount {
                id: id.to_owned(),
                ..BookAccount::default()
            };
            settings.accounts.insert(0, account);
        }
    }
    settings.with_categories()
}

fn own_or_standard(own: Option<&String>, set: &str, id: &str) -> String {
    let own = own.filter(|name| !name.is_empty()).cloned();
    own.or_else(|| text::find(&format!("{set}-{id}"), &[]))
        .unwrap_or_else(|| id.to_owned())
}

/// The name of a category.
#[must_use]
pub fn category(settings: &BookSettings, id: &str) -> String {
    let found = settings.categories.iter().find(|it| it.id == id);
    own_or_standard(found.map(|it| &it.name), "category", id)
}

/// The name of a bank account or of the cash box.
#[must_use]
pub fn account(settings: &BookSettings, id: &str) -> String {
    let found = settings.accounts.iter().find(|it| it.id == id);
    own_or_standard(found.map(|it| &it.name), "book-account", id)
}

/// The name of an account of the journal, such as `expense:other:rent`. It names no member.
#[must_use]
pub fn journal_account(settings: &BookSettings, name: &str) -> String {
    let mut categories = [books::INCOME, books::EXPENSES].into_iter();
    if let Some(id) = categories.find_map(|start| name.strip_prefix(start)) {
        return category(settings, id);
    }
    match name.strip_prefix(books::BANK) {
        Some("") => t!("books-without-statement"),
        Some(id) => account(settings, id.trim_start_matches(':')),
        None if name == books::CASH => account(settings, CASH),
        None => text::name_of("books", &Vec::from_iter(name.split(':').take(2)).join("-")),
    }
}

/// What a part of a line is for.
#[must_use]
pub fn part(settings: &BookSettings, names: &Names, it: &BookPart) -> String {
    match it.purpose() {
        BookPurpose::Income | BookPurpose::Expense => category(settings, &it.category_id),
        BookPurpose::Donation if it.member_id.is_empty() => t!("books-donation"),
        BookPurpose::Donation => t!("books-donation-from", name = names.of(&it.member_id)),
        BookPurpose::Transfer => t!("books-transfer"),
        BookPurpose::Cash => t!("books-cash-transfer"),
        BookPurpose::Opening => t!("account-opening-balance"),
        BookPurpose::Recorded => t!("books-recorded"),
        BookPurpose::Repeat | BookPurpose::Unspecified => t!("books-duplicate"),
        BookPurpose::Sale if it.amount < 0 => t!("books-taken-back", what = t!("cards-sale")),
        BookPurpose::Sale => t!("cards-sale"),
        BookPurpose::Claim => t!("books-expense-claim"),
    }
}

/// What a line is for, with the amounts if it has several parts.
#[must_use]
pub fn purposes(club: &Club, settings: &BookSettings, names: &Names, it: &BookLine) -> String {
    /// More members than these are only counted.
    const NAMED_MAX: usize = 8;
    let mut all = Vec::new();
    if let Some(booking) = &it.booking {
        all.extend(booking.parts.iter().map(|one| {
            let name = names.of(&one.member_id);
            let words = match one.to_balance {
                true => t!("books-top-up-of", name = name),
                false => t!("books-dues-of", name = name),
            };
            match booking.returned {
                true => (t!("books-taken-back", what = words), one.amount),
                false => (words, one.amount),
            }
        }));
        if all.len() > NAMED_MAX {
            let words = t!("books-dues-of-several", count = all.len());
            all = vec![(words, booking.total().unsigned_abs())];
        }
        all.extend((booking.fee > 0).then(|| (t!("books-expense-bank-fees"), booking.fee)));
    }
    let parts = it.parts.iter();
    all.extend(parts.map(|one| (part(settings, names, one), one.amount.unsigned_abs())));
    all.extend((it.is_open()).then(|| (t!("books-open-question"), it.unassigned().unsigned_abs())));
    if let [(only, _)] = &all[..] {
        return only.clone();
    }
    let with_amount = |(words, amount)| format!("{words} ({})", super::dues::amount(club, amount));
    Vec::from_iter(all.into_iter().map(with_amount)).join("; ")
}

/// A line's amount, in its own currency until somebody has converted it.
#[must_use]
pub fn amount(club: &Club, it: &BookLine) -> String {
    match it.foreign_amount.as_str() {
        foreign if it.amount == 0 && !foreign.is_empty() => foreign.to_owned(),
        _ => money::local(&club.currency, club.decimals, it.amount),
    }
}

/// A day from which the books are further from the bank's balance than they were.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The bank account.
    pub account_id: String,
    /// The day before with a balance from the bank. Empty if there is none.
    pub after: String,
    /// The day on which it shows.
    pub day: String,
    /// What the bank has and the books lack.
    pub amount: i64,
}

/// The differences since the last day on which each account agreed with the bank. The days are in
/// the order of their accounts and dates.
#[must_use]
pub fn differences(days: &[BookDay]) -> Vec<Difference> {
    let mut all = Vec::new();
    for days in days.chunk_by(|one, next| one.account_id == next.account_id) {
        let (start, mut sum, mut before) = (all.len(), 0_i64, ("", 0));
        for it in days {
            sum = sum.saturating_add(it.change);
            let Some(gap) = it.balance.map(|balance| balance.saturating_sub(sum)) else {
                continue;
            };
            if gap == 0 {
                all.truncate(start);
            } else if gap != before.1 {
                all.push(Difference {
                    account_id: it.account_id.clone(),
                    after: before.0.to_owned(),
                    day: it.day.clone(),
                    amount: gap.saturating_sub(before.1),
                });
            }
            before = (&it.day, gap);
        }
    }
    all
}

impl Difference {
    /// Says how large it is, and where to look for its cause.
    #[must_use]
    pub fn sentence(&self, club: &Club, settings: &BookSettings) -> String {
        let (account, day) = (account(settings, &self.account_id), date::day(&self.day));
        let amount = super::dues::amount(club, self.amount.unsigned_abs());
        let what = match self.amount > 0 {
            true => t!(
                "books-bank-has-more",
                account = account,
                day = day,
                amount = amount
            ),
            false => t!(
                "books-bank-has-less",
                account = account,
                day = day,
                amount = amount
            ),
        };
        let advice = match self.after.as_str() {
            "" => t!("books-check-opening"),
            after => t!("books-check-since", day = date::day(after)),
        };
        format!("{what} {advice}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_is_shown_with_its_day_until_the_books_agree_again() {
        let day = |day: &str, change, balance| BookDay {
            account_id: MAIN.into(),
            day: day.into(),
            change,
            balance,
            ..BookDay::default()
        };
        let days = [
            day("01", 100, Some(100)),
            day("02", 20, None),
            day("03", 20, Some(145)),
            day("04", 10, Some(155)),
            day("05", 5, Some(155)),
        ];
        let found = differences(&days[..4]);
        let found = Vec::from_iter(found.iter().map(|it| (&*it.after, &*it.day, it.amount)));
        assert_eq!(found, [("01", "03", 5)]);
        assert_eq!(differences(&days), []);
    }
}
