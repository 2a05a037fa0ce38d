//! Keeps every line of a statement in the club's books, once, and works out what each is for.

mod accounts;
mod balances;
mod case;
mod deciding;
mod memory;
mod pairing;
mod stripe;
mod undo;

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::books::{MAIN, TEXT_BYTES_MAX};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    BookDay, BookLine, BookPurpose, BookSettings, BooksAdd, BooksList, Club, ExpenseClaim,
    MemberId, SiteId,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::books;
use dctrl_ui::format::date;
use prost::Message;
use ring::digest::{SHA256, digest};

use super::{Assignment, Matcher, Review, Row, Step, coverage};
use crate::bank::{Statement, Transfer};
use crate::matching::Effect;
pub use balances::opening_balance;
use case::Case;
use pairing::Pairing;
pub use undo::{Undone, undo};

/// How far back earlier decisions are remembered: a yearly payment, and some weeks.
const REMEMBERED_DAYS: i64 = 400;
/// The days that the ledger knows.
const FIRST_DAY: &str = "1900-01-01";
const LAST_DAY: &str = "3999-12-31";
/// What the ledger takes as a name or a reference.
const NAME_BYTES_MAX: usize = 200;
/// The lines of one action, and their size before they are encrypted.
const BATCH_LINES: usize = 32;
const BATCH_BYTES: usize = 12 << 10;

/// What a club's books have.
#[derive(Debug, Default)]
pub struct Books {
    /// Its accounts and categories, with the usual ones filled in.
    pub settings: BookSettings,
    closed_year: u32,
    /// What was booked at the bank without a statement.
    unconfirmed: i64,
    days: Vec<BookDay>,
    /// As in `BooksReply`.
    cards_from_on: String,
    /// All of its expense claims.
    pub claims: Vec<ExpenseClaim>,
    /// From [`REMEMBERED_DAYS`] before the day that was asked for.
    lines: Vec<BookLine>,
}

impl Books {
    /// Reads what is needed to import a statement.
    ///
    /// # Errors
    /// Any error from `reader`.
    pub async fn for_statement<R: ClubReader>(
        reader: &R,
        site_id: &SiteId,
        statement: &Statement,
    ) -> Result<Self, R::Error> {
        let days = statement.transfers.iter().map(|it| it.booked_on);
        let first = days.chain(statement.since).chain(statement.until).min();
        Self::read(reader, site_id, first.map(Day).unwrap_or_default()).await
    }

    /// Reads what is needed to decide about lines from this day on.
    ///
    /// # Errors
    /// Any error from `reader`.
    pub async fn read<R: ClubReader>(
        reader: &R,
        site_id: &SiteId,
        from: Day,
    ) -> Result<Self, R::Error> {
        let from = from.plus(-REMEMBERED_DAYS).to_string();
        let from = from.max(FIRST_DAY.into());
        let without_lines = Self::without_lines(reader, site_id).await?;
        Ok(Self {
            days: reader.books(site_id, BooksList::Days).await?.days,
            lines: reader.book_lines(site_id, &from, LAST_DAY).await?,
            ..without_lines
        })
    }

    /// Reads what a line can be assigned to, which is not enough to decide about one.
    ///
    /// # Errors
    /// Any error from `reader`.
    pub async fn without_lines<R: ClubReader>(
        reader: &R,
        site_id: &SiteId,
    ) -> Result<Self, R::Error> {
        let overview = reader.books(site_id, BooksList::Unspecified).await?;
        let mut balances = overview.balances.iter();
        let unconfirmed = balances.find(|it| it.account == dctrl_proto::account::books::BANK);
        Ok(Self {
            closed_year: overview.closed_year,
            cards_from_on: overview.cards_from_on.clone(),
            unconfirmed: unconfirmed.map_or(0, |it| it.amount),
            settings: books::completed(overview.settings.unwrap_or_default()),
            claims: reader.books(site_id, BooksList::Claims).await?.claims,
            ..Self::default()
        })
    }

    /// The day up to which all dues count as booked once these lines are decided, if that is later
    /// than the club has it now. Any open question that may be dues holds it back.
    #[must_use]
    pub fn complete_after(&self, club: &Club, decided: &[&BookLine]) -> Option<Day> {
        let decided = BTreeSet::from_iter(decided.iter().map(|it| it.path()));
        let is_held =
            (self.lines.iter()).any(|it| holds(club, it) && !decided.contains(&it.path()));
        let until = Some(self.covered_until(club)).filter(|day| *day > club.statement_until);
        Day::parse(&until?).filter(|_| !is_held)
    }

    /// The last day of the statements that follow each other without a gap.
    fn covered_until(&self, club: &Club) -> String {
        let days = self.lines.iter().map(|it| &it.covers_until);
        days.fold(&club.statement_until, Ord::max).clone()
    }
}

pub(super) fn may_be_dues(it: &BookLine) -> bool {
    it.amount >= 0 || it.is_return
}

/// Whether locks have to wait for the answer to an open question.
fn holds(club: &Club, it: &BookLine) -> bool {
    let is_undecided = it.parts.is_empty() && it.booking.is_none();
    is_undecided && may_be_dues(it) && it.booked_on > club.statement_until
}

fn shortened(text: &str, bytes_max: usize) -> String {
    let text = crate::words::one_line(&text.replace(char::is_control, " "));
    match text.len() > bytes_max {
        true => format!(
            "{}…",
            &text[..text.floor_char_boundary(bytes_max - '…'.len_utf8())]
        ),
        false => text,
    }
}

/// A transfer as a line of the books, still without an id.
fn draft(matcher: &Matcher<'_>, account_id: String, it: &Transfer) -> BookLine {
    let foreign = super::row::foreign_amount(matcher.club, it, it.amount);
    let is_foreign = foreign.is_some();
    BookLine {
        account_id,
        booked_on: it.booked_on.to_string(),
        amount: if is_foreign { 0 } else { it.amount },
        fee: if is_foreign { 0 } else { it.fee },
        party: shortened(&it.name, NAME_BYTES_MAX),
        party_account: shortened(
            if it.iban.is_empty() {
                &it.email
            } else {
                &it.iban
            },
            NAME_BYTES_MAX,
        ),
        text: shortened(&it.text, TEXT_BYTES_MAX),
        bank_reference: shortened(&it.id, NAME_BYTES_MAX),
        doubt: shortened(it.doubt.as_deref().unwrap_or_default(), TEXT_BYTES_MAX),
        foreign_amount: foreign.unwrap_or_default(),
        is_return: it.is_return,
        original_amount: it.original.unwrap_or(0),
        import_ms: matcher.now_ms,
        references: Vec::from_iter(stripe::id(it).cloned()),
        ..BookLine::default()
    }
}

/// Gives out ids. A statement that two people book at once gets the same ones, so the ledger refuses
/// the second. They say nothing about the other party.
struct Ids {
    taken: BTreeSet<String>,
    counts: BTreeMap<String, u32>,
}

impl Ids {
    fn next(&mut self, it: &BookLine) -> String {
        let alike = format!("line {} {} {}", it.account_id, it.booked_on, it.amount);
        let count = self.counts.entry(alike.clone()).or_default();
        loop {
            *count += 1;
            let id =
                hex::encode(&digest(&SHA256, format!("{alike} {count}").as_bytes()).as_ref()[..10]);
            if !self.taken.contains(&id) {
                return id;
            }
        }
    }
}

/// The actions that add lines.
fn additions(site_id: &SiteId, lines: impl Iterator<Item = BookLine>) -> Vec<Step> {
    let (mut batches, mut bytes) = (Vec::<Vec<BookLine>>::new(), 0);
    for line in lines {
        bytes += line.encoded_len();
        match batches.last_mut() {
            Some(last) if last.len() < BATCH_LINES && bytes <= BATCH_BYTES => last.push(line),
            _ => {
                bytes = line.encoded_len();
                batches.push(vec![line]);
            }
        }
    }
    let add = |lines| {
        let site_id = site_id.clone();
        Step::Add(BooksAdd { site_id, lines })
    };
    batches.into_iter().map(add).collect()
}

impl Matcher<'_> {
    /// Why the ledger would not take a transfer, or why it needs no line.
    fn unfit(&self, it: &Transfer) -> Option<(Effect, String)> {
        let largest = (it.amount.unsigned_abs().max(it.fee)).max(it.original.unwrap_or(0));
        if largest == 0 {
            Some((Effect::Nothing, t!("books-moves-no-money")))
        } else if largest > AMOUNT_MAX {
            Some((Effect::Unclear, t!("transfers-amount-is-zero-or")))
        } else {
            let is_ahead = Day(it.booked_on) > self.club.latest_booking_day(self.now_ms);
            is_ahead.then(|| (Effect::Unclear, t!("transfers-its-day-has-not")))
        }
    }

    /// A row for a transfer that the books have already, and that needs no decision.
    fn kept_row(&self, books: &Books, transfer: &Transfer, line: &BookLine) -> Row {
        let mut members = line.member_ids();
        let only = members.next().filter(|_| members.next().is_none());
        let reason = match only.filter(|_| line.parts.is_empty() && !line.is_open()) {
            Some(id) => t!("transfers-recorded-before-for", name = self.names.of(id)),
            None => {
                let what = books::purposes(self.club, &books.settings, &self.names, line);
                t!("books-kept-before", what = what)
            }
        };
        let member_id = only.cloned().unwrap_or_default();
        Row {
            line: Some(line.clone()),
            is_kept: true,
            ..Row::new(self.club, transfer, (Effect::Nothing, reason), member_id)
        }
    }

    /// Sorts the transfers into rows that are settled, and cases to decide.
    fn sort_out<'s>(
        &self,
        books: &Books,
        (statement, accounts): (&'s Statement, &accounts::Chosen),
        assigned: &BTreeMap<usize, Assignment>,
    ) -> (Vec<Row>, Vec<Case<'s>>) {
        let (mut rows, mut cases, mut drafts) = (Vec::new(), Vec::new(), Vec::new());
        let mut from_stripe = stripe::Known::of(books);
        for it in &statement.transfers {
            let same = from_stripe.same(it);
            let awaited = (same.is_none() && stripe::is_awaited(books, it))
                .then(|| (Effect::Nothing, t!("cards-export-fetched")));
            match (self.unfit(it).or(awaited), same) {
                (Some(why), _) => rows.push(Row::new(self.club, it, why, MemberId::NONE)),
                (None, Some(kept)) if kept.is_fetched() || kept.account_id != accounts.of(it) => {
                    rows.push(self.kept_row(books, it, kept));
                }
                (None, _) => drafts.push((it, draft(self, accounts.of(it), it))),
            }
        }
        let lines = Vec::from_iter(drafts.iter().map(|(_, line)| line));
        let pairings = pairing::pair(books, &lines, &accounts.balances(statement));
        let mut ids = Ids {
            taken: books.lines.iter().map(|it| it.id.clone()).collect(),
            counts: BTreeMap::new(),
        };
        for ((transfer, mut line), pairing) in drafts.into_iter().zip(pairings) {
            let said = assigned.get(&transfer.line);
            let mut suggestion = None;
            let pairing = match pairing {
                Pairing::New => from_stripe.alike(transfer),
                pairing => pairing,
            };
            match pairing {
                _ if said.is_some_and(|it| it.is_new) => {}
                Pairing::Kept(kept) if kept.parts.is_empty() && kept.booking.is_none() => {
                    cases.push(Case::kept(transfer, kept));
                    continue;
                }
                Pairing::Kept(kept) | Pairing::Within(kept) => {
                    rows.push(self.kept_row(books, transfer, kept));
                    if kept.sum_of(BookPurpose::Recorded) != 0 {
                        cases.push(Case::claimed(transfer, kept));
                    }
                    continue;
                }
                Pairing::Maybe(kept) => {
                    let text = crate::words::shown(
                        crate::words::joined([&*kept.party, &kept.text], " ").as_str(),
                    );
                    line.doubt = t!(
                        "books-may-repeat",
                        day = date::day(&kept.booked_on),
                        text = text
                    );
                    line.doubt = shortened(&line.doubt, TEXT_BYTES_MAX);
                    suggestion = Some(Assignment::to(dctrl_proto::v1::BookPart::of(
                        BookPurpose::Repeat,
                        0,
                    )));
                }
                Pairing::New => {}
            }
            line.id = ids.next(&line);
            cases.push(Case::new(transfer, line, suggestion));
        }
        (rows, cases)
    }

    /// Works out what booking a statement does. `account` is the id or
    /// name of the account that it is of, or empty to go by what it says.
    ///
    /// # Errors
    /// The outer error comes from `reader`. The inner one says what is wrong with a choice.
    pub async fn import<R: ClubReader>(
        &self,
        reader: &R,
        books: &Books,
        (statement, account): (&Statement, &str),
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<Result<Review, (usize, String)>, R::Error> {
        let checked = super::Payers::new(self).check(statement, assigned);
        let chosen = accounts::choose(self.club, &books.settings, statement, account);
        let (assigned, accounts) = match (checked, chosen) {
            (Ok(assigned), Ok(accounts)) => (assigned, accounts),
            (Err(why), _) => return Ok(Err(why)),
            (_, Err(why)) => return Ok(Err((0, why))),
        };
        let (mut rows, cases) = self.sort_out(books, (statement, &accounts), &assigned);
        rows.extend(self.decide_cases(reader, books, cases, &assigned).await?);
        let new = || {
            rows.iter()
                .filter(|row| !row.is_kept)
                .flat_map(|row| &row.line)
        };
        let stated = accounts.balances(statement);
        let proof = balances::prove(reader, self, books, new().collect(), &stated).await?;
        let covered = self.covered(books, statement, &accounts, &proof);
        let covers_until = covered.as_ref().map(Day::to_string).unwrap_or_default();
        // Dues are booked by actions of their own, so that one which is refused loses no line.
        let lines = rows.iter().filter(|row| !row.is_kept).filter_map(|row| {
            let line = row.line.clone()?;
            let parts = if row.step.is_some() {
                Vec::new()
            } else {
                line.parts.clone()
            };
            let covers_until = covers_until.clone();
            Some(BookLine {
                parts,
                booking: None,
                covers_until,
                ..line
            })
        });
        let mut first = Vec::from_iter(accounts.step(&self.club.site_id));
        first.extend(additions(&self.club.site_id, lines));
        let decided =
            BTreeSet::from_iter(rows.iter().flat_map(|row| &row.line).map(BookLine::path));
        Ok(Ok(Review {
            is_held: (books.lines.iter())
                .any(|it| holds(self.club, it) && !decided.contains(&it.path())),
            differences: Vec::from_iter(
                (proof.differences.iter()).map(|it| it.sentence(self.club, &accounts.settings)),
            ),
            accounts: accounts.names(),
            rows,
            covered,
            first,
            last: proof.steps,
        }))
    }

    /// The last day for which a statement shows all that came into the account for dues.
    fn covered(
        &self,
        books: &Books,
        statement: &Statement,
        accounts: &accounts::Chosen,
        proof: &balances::Proof,
    ) -> Result<Day, String> {
        if !accounts.has(MAIN) && statement.incomplete.is_none() {
            return Err(t!(
                "books-other-account",
                account = accounts.names().join(", ")
            ));
        }
        let club = Club {
            bank_account: String::new(),
            statement_until: books.covered_until(self.club),
            ..self.club.clone()
        };
        let today = club.clocks().day(self.now_ms);
        let follows = proof
            .follows
            .as_ref()
            .is_some_and(|day| *day <= club.statement_until);
        let day = coverage::last_day(&club, statement, today, follows)?;
        let is_new =
            |it: &books::Difference| it.account_id == MAIN && it.day > club.statement_until;
        match proof.differences.iter().any(is_new) {
            true => Err(t!("books-differ-so-incomplete")),
            false => Ok(day),
        }
    }
}
