//! Gives each account its opening balance, and compares the books with the balances of the bank.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::{AMOUNT_MAX, books as journal};
use dctrl_proto::books::{DAYS_MAX, MAIN};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    BookDay, BookLine, BookPart, BookPurpose, BooksAdd, BooksBalances, BooksRemove, Club,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::books::{Difference, differences};

use super::super::{Matcher, Step};
use super::Books;
use crate::bank::DayBalance;

/// What a statement's balances add to the books, and what they show.
#[derive(Default)]
pub(super) struct Proof {
    pub(super) steps: Vec<Step>,
    /// Those of the statement's accounts, once it is booked.
    pub(super) differences: Vec<Difference>,
    /// The day of the main account whose closing balance the statement opens with.
    pub(super) follows: Option<String>,
}

/// The id of the line with an account's opening balance. It lies before all its other lines.
fn opening_id(account_id: &str) -> String {
    format!("opening-{account_id:.24}")
}

/// An account's opening balance, if it has one.
pub(super) async fn find_opening<R: ClubReader>(
    reader: &R,
    club: &Club,
    days: &[BookDay],
    account_id: &str,
) -> Result<Option<BookLine>, R::Error> {
    // It has a stated balance, so its day is there even if it is zero.
    let mut own = days.iter().filter(|it| it.account_id == account_id);
    let Some(first) = own.find(|it| it.balance.is_some()) else {
        return Ok(None);
    };
    let lines = reader
        .book_lines(&club.site_id, &first.day, &first.day)
        .await?;
    Ok(lines.into_iter().find(|it| it.id == opening_id(account_id)))
}

/// The actions that take an opening balance out of the books.
pub(super) fn remove_opening(club: &Club, it: &BookLine) -> [Step; 2] {
    let remove = BooksRemove {
        site_id: club.site_id.clone(),
        booked_on: it.booked_on.clone(),
        line_id: it.id.clone(),
    };
    [Step::Remove(remove), state(club, vec![day_of(it, None)])]
}

fn day_of(it: &BookLine, balance: Option<i64>) -> BookDay {
    BookDay {
        account_id: it.account_id.clone(),
        day: it.booked_on.clone(),
        balance,
        ..BookDay::default()
    }
}

pub(super) fn state(club: &Club, days: Vec<BookDay>) -> Step {
    let site_id = club.site_id.clone();
    Step::Balances(BooksBalances { site_id, days })
}

/// The actions that give an account the balance with which it ends this day, in the place of `old`.
async fn open<R: ClubReader>(
    reader: &R,
    (club, books): (&Club, &Books),
    old: Option<&BookLine>,
    (account_id, day, amount): (&str, Day, i64),
) -> Result<Vec<Step>, R::Error> {
    let id = opening_id(account_id);
    // The bank's balance includes the dues that were booked here before the books began.
    let mut earlier = 0;
    if account_id == MAIN && (books.unconfirmed != 0 || old.is_some_and(|it| it.parts.len() > 1)) {
        let (entries, zone) = (reader.journal(&club.site_id).await?, club.clocks());
        let before = entries
            .iter()
            .filter(|it| it.reference != id && it.day(&zone) <= day);
        let postings = before
            .flat_map(|it| &it.postings)
            .filter(|it| it.account == journal::BANK);
        earlier = postings.map(|it| it.amount).sum();
    }
    let mut parts = vec![BookPart::of(BookPurpose::Opening, amount - earlier)];
    parts.extend((earlier != 0).then(|| BookPart::of(BookPurpose::Recorded, earlier)));
    let line = BookLine {
        id,
        account_id: account_id.to_owned(),
        booked_on: day.to_string(),
        amount,
        parts,
        ..BookLine::default()
    };
    let mut steps = Vec::from_iter(old.into_iter().flat_map(|it| remove_opening(club, it)));
    let (site_id, day) = (club.site_id.clone(), day_of(&line, Some(amount)));
    steps.push(Step::Add(BooksAdd {
        site_id,
        lines: vec![line],
    }));
    steps.push(state(club, vec![day]));
    Ok(steps)
}

/// The actions for a balance that somebody has read off a statement, as of the end of a day. The
/// first one of an account, or one from before all its lines, gives it its opening balance.
///
/// # Errors
/// Any error from `reader`.
pub async fn opening_balance<R: ClubReader>(
    reader: &R,
    club: &Club,
    (account_id, day, balance): (&str, Day, i64),
) -> Result<Vec<Step>, R::Error> {
    let books = Books::read(reader, &club.site_id, day.plus(super::REMEMBERED_DAYS)).await?;
    let old = find_opening(reader, club, &books.days, account_id).await?;
    let mut account = Account::of(&books, account_id, old.as_ref());
    let mut steps = Vec::new();
    if old
        .as_ref()
        .is_none_or(|it| day.to_string() <= it.booked_on)
    {
        let (first, amount) = account.opening_for(day.plus(1), balance);
        steps = open(
            reader,
            (club, &books),
            old.as_ref(),
            (account_id, first, amount),
        )
        .await?;
    }
    let stated = account.day(day.to_string());
    (stated.balance, stated.import_ms) = (Some(balance), 0);
    steps.push(state(club, vec![stated.clone()]));
    Ok(steps)
}

/// The days of one account.
struct Account<'a> {
    id: &'a str,
    days: BTreeMap<String, BookDay>,
}

impl<'a> Account<'a> {
    /// Without its opening balance.
    fn of(books: &Books, id: &'a str, opening: Option<&BookLine>) -> Self {
        let own = books.days.iter().filter(|it| it.account_id == id);
        let days = own.map(|it| (it.day.clone(), it.clone())).collect();
        let mut account = Self { id, days };
        if let Some(it) = opening {
            let day = account.day(it.booked_on.clone());
            (day.change, day.balance) = (day.change - it.change(), None);
        }
        account
    }

    fn day(&mut self, day: String) -> &mut BookDay {
        self.days.entry(day.clone()).or_insert_with(|| BookDay {
            account_id: self.id.to_owned(),
            day,
            ..BookDay::default()
        })
    }

    /// The first day on which money moved.
    fn first(&self) -> Option<Day> {
        Day::parse(&self.days.values().find(|it| it.change != 0)?.day)
    }

    /// The day and amount of the opening balance, if the account began `day` with `balance`.
    fn opening_for(&self, day: Day, balance: i64) -> (Day, i64) {
        let before: i64 = self
            .days
            .range(..day.to_string())
            .map(|it| it.1.change)
            .sum();
        (
            self.first().map_or(day, |it| it.min(day)).plus(-1),
            balance - before,
        )
    }

    /// Takes in the stated balances, and returns those that are news. A file that was downloaded
    /// at noon does not replace a balance that the books agree with.
    fn state(&mut self, stated: &[&DayBalance], import_ms: u64) -> Vec<BookDay> {
        let stated = BTreeMap::from_iter(stated.iter().map(|it| (it.day.to_string(), it.closing)));
        for day in stated.keys() {
            self.day(day.clone());
        }
        let (mut sum, mut news) = (0, Vec::new());
        for it in self.days.values_mut() {
            sum += it.change;
            let closing = stated.get(&it.day).copied();
            if closing.is_some() && ![closing, Some(sum)].contains(&it.balance) {
                (it.balance, it.import_ms) = (closing, import_ms);
                news.push(it.clone());
            }
        }
        news
    }
}

/// Checks the books, with the `new` lines, against the balances that a statement has `stated`.
pub(super) async fn prove<R: ClubReader>(
    reader: &R,
    matcher: &Matcher<'_>,
    books: &Books,
    new: Vec<&BookLine>,
    stated: &[DayBalance],
) -> Result<Proof, R::Error> {
    let (club, mut proof) = (matcher.club, Proof::default());
    let is_fit = |it: &&DayBalance| {
        it.opening.unsigned_abs().max(it.closing.unsigned_abs()) <= AMOUNT_MAX
            && Day(it.day) <= club.latest_booking_day(matcher.now_ms)
    };
    let ids = new
        .iter()
        .map(|it| &it.account_id)
        .chain(stated.iter().map(|it| &it.account));
    for id in BTreeSet::from_iter(ids) {
        let stated = Vec::from_iter(stated.iter().filter(|it| it.account == *id).filter(is_fit));
        let old = find_opening(reader, club, &books.days, id).await?;
        let mut account = Account::of(books, id, old.as_ref());
        for it in new.iter().filter(|it| it.account_id == *id) {
            account.day(it.booked_on.clone()).change += it.change();
        }
        let begins = stated.first().map(|it| (Day(it.day), it.opening));
        let known = (old.as_ref()).and_then(|it| Some((Day::parse(&it.booked_on)?, it.amount)));
        let is_closed = |day: Day| u32::from(day.0.year().unsigned_abs()) <= books.closed_year;
        let opening = match (known, begins) {
            (Some((day, _)), _) if is_closed(day) => known,
            (Some((day, amount)), begins) if begins.is_none_or(|it| it.0 > day) => {
                Some(account.opening_for(day.plus(1), amount))
            }
            (_, begins) => begins.map(|(day, balance)| account.opening_for(day, balance)),
        };
        if let Some((day, amount)) = opening {
            if opening != known {
                let steps = open(reader, (club, books), old.as_ref(), (id, day, amount));
                proof.steps.extend(steps.await?);
            }
            let first = account.day(day.to_string());
            (first.change, first.balance) = (first.change + amount, Some(first.change + amount));
        }
        if let Some((day, opening)) = begins.filter(|_| id == MAIN) {
            let mut earlier = account.days.range(..=day.to_string()).rev();
            let last = earlier.find(|it| it.1.balance.is_some()).map(|it| it.1);
            let is_known = |it: &&BookDay| it.balance == Some(opening) && books.days.contains(it);
            proof.follows = last.filter(is_known).map(|it| it.day.clone());
        }
        let news = account.state(&stated, matcher.now_ms);
        proof
            .steps
            .extend(news.chunks(DAYS_MAX).map(|days| state(club, days.to_vec())));
        proof
            .differences
            .extend(differences(&Vec::from_iter(account.days.into_values())));
    }
    Ok(proof)
}
