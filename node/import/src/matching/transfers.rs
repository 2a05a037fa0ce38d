//! Works out what booking a bank statement does. A dry run and a real run are the same review.
//!
//! A transfer is booked only on evidence. A payment reference identifies the member. An account
//! number or a name counts only if the amount also fits an open invoice, because members send
//! donations and other payments too. Everything else waits for a decision.

mod assignment;
mod coverage;
mod dues;
mod lines;
mod mentions;
mod payers;
mod recorded;
mod remembered;
mod row;

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::action::{Description, Payload};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    BankBooking, BankUndo, BookLine, BooksAdd, BooksAssign, BooksBalances, BooksRemove, BooksSet,
    Club, DirectDebit, GetClubRequest, MemberId, MembershipView,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::names::Names;

use super::{Effect, Outcome};
use crate::bank::{Statement, Transfer};
pub use assignment::{Assignment, Other, PURPOSES, Share};
pub use lines::{Books, Undone, opening_balance, undo};
use payers::{Candidate, Payers};
use recorded::Recorded;
pub use remembered::{remembered_options, to_remember};

/// How many transfers one query looks up.
const QUERY_TRANSFERS_MAX: usize = 1_000;

/// The club whose statement it is.
#[derive(Debug)]
pub struct Matcher<'c> {
    /// Its settings.
    pub club: &'c Club,
    /// The members, with their personal data.
    pub members: Vec<MembershipView>,
    /// What its sentences call them. Those who are missing go by their ids.
    pub names: Names,
    /// Whether members have balances at the club.
    pub has_accounts: bool,
    /// Its last direct debits.
    pub debits: Vec<DirectDebit>,
    /// The current time, which also identifies this import.
    pub now_ms: u64,
}

/// An action that a statement leads to.
#[derive(Clone, Debug, PartialEq)]
#[expect(missing_docs, reason = "each action describes itself")]
pub enum Step {
    Undo(BankUndo),
    Set(BooksSet),
    Add(BooksAdd),
    Assign(BooksAssign),
    Balances(BooksBalances),
    Remove(BooksRemove),
}

impl Step {
    /// The action and its payload.
    #[must_use]
    pub fn encoded(&self) -> (&'static Description, Vec<u8>) {
        fn of<P: Payload>(payload: &P) -> (&'static Description, Vec<u8>) {
            (P::ACTION, payload.encode_to_vec())
        }
        match self {
            Self::Undo(it) => of(it),
            Self::Set(it) => of(it),
            Self::Add(it) => of(it),
            Self::Assign(it) => of(it),
            Self::Balances(it) => of(it),
            Self::Remove(it) => of(it),
        }
    }
}

/// What a transfer is probably for.
#[derive(Clone, Debug)]
pub struct Suggestion {
    /// As [`Assignment::parse`] reads them.
    pub codes: Vec<String>,
    /// For people.
    pub words: String,
}

/// One transfer, and what becomes of it.
#[derive(Clone, Debug)]
pub struct Row {
    /// As the statement has it.
    pub transfer: Transfer,
    /// The result to show to the user.
    pub outcome: Outcome,
    /// The action to submit for it, after those of [`Review::first`].
    pub step: Option<Step>,
    /// Its line in the books as it will be.
    pub line: Option<BookLine>,
    /// Whether an earlier statement has brought it.
    pub is_kept: bool,
    /// For an open question.
    pub suggestion: Option<Suggestion>,
    /// The direct debit whose sum it may be.
    debit: Option<u32>,
    /// The dues and top-ups that were found in it.
    booking: Option<BankBooking>,
}

/// What booking a statement does.
#[derive(Debug)]
pub struct Review {
    /// The actions that come before those of the rows. They keep the new lines.
    pub first: Vec<Step>,
    /// In the order in which to book them.
    pub rows: Vec<Row>,
    /// The actions that come after them. They note the bank's balances.
    pub last: Vec<Step>,
    /// The names of the accounts that it goes to.
    pub accounts: Vec<String>,
    /// Where the books will differ from the bank's balances, as sentences.
    pub differences: Vec<String>,
    /// The last day for which this statement can show all payments, or why it cannot.
    pub covered: Result<Day, String>,
    /// An open question from an earlier statement may be dues.
    is_held: bool,
}

impl Review {
    /// The day up to which all dues count as booked afterwards.
    ///
    /// # Errors
    /// Why there is none, as a sentence.
    pub fn complete_until(&self) -> Result<Day, String> {
        let is_open = |row: &Row| {
            let may_be_dues = row.line.as_ref().is_none_or(lines::may_be_dues);
            may_be_dues && matches!(row.outcome.effect, Effect::Unclear | Effect::Cannot)
        };
        let day = self.covered.clone()?;
        match self.is_held || self.rows.iter().any(is_open) {
            true => Err(t!("transfers-some-transfers-still-need")),
            false => Ok(day),
        }
    }
}

impl Matcher<'_> {
    /// Whether a member was released or has moved on, so that the club cannot reach their invoices.
    fn is_former(&self, id: &MemberId) -> bool {
        let mut all = self.members.iter().filter_map(|it| it.membership.as_ref());
        all.all(|it| it.member_id != id || it.released)
    }

    /// Finds the dues and top-ups among the transfers. Those in the lines that are `compared` may
    /// have been booked before, without a line in the books.
    async fn match_dues<R: ClubReader>(
        &self,
        reader: &R,
        payers: &Payers<'_>,
        (statement, compared): (&Statement, &BTreeSet<usize>),
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<Vec<Row>, R::Error> {
        let all = (statement.transfers.iter()).map(|it| payers.find(it, assigned.get(&it.line)));
        let (mut all, others): (Vec<_>, Vec<_>) =
            all.partition(|it| compared.contains(&it.transfer.line));
        let mut recorded = Recorded::new(&mut all, payers);
        if !all.is_empty() {
            self.look_up(reader, statement, &mut recorded).await?;
        }
        recorded.claim(&mut all);
        all.extend(others);

        let mut dues = dues::of_members(&self.members);
        let returning = all
            .iter()
            .filter(|it| it.transfer.amount < 0 && it.recorded_for.is_empty());
        let returning = BTreeSet::from_iter(returning.flat_map(Candidate::member_ids));
        for id in returning.into_iter().filter(|id| !self.is_former(id)) {
            let invoices = reader.read_membership(id.clone()).await?.invoices;
            dues.entry(id)
                .or_default()
                .know(&self.club.site_id, invoices);
        }

        // A debit comes before its return, even on one day.
        all.sort_by_key(|it| (it.transfer.booked_on, it.transfer.amount < 0));
        let mut booker = row::Booker {
            matcher: self,
            dues,
            recorded,
        };
        Ok(all.iter().map(|candidate| booker.row(candidate)).collect())
    }

    /// Asks what earlier imports have booked.
    async fn look_up<R: ClubReader>(
        &self,
        reader: &R,
        statement: &Statement,
        recorded: &mut Recorded,
    ) -> Result<(), R::Error> {
        let site_id = || self.club.site_id.clone();
        let ids = recorded.ids();
        for chunk in ids.chunks(QUERY_TRANSFERS_MAX) {
            let request = GetClubRequest {
                site_id: site_id(),
                transfers: chunk.to_vec(),
                ..GetClubRequest::default()
            };
            let whose = reader.read_club(request).await?.recorded_for;
            recorded.know_ids(chunk, whose);
        }
        let first = statement
            .transfers
            .iter()
            .map(|it| it.booked_on)
            .chain(statement.since)
            .min();
        let last = statement
            .transfers
            .iter()
            .map(|it| it.booked_on)
            .chain(statement.until)
            .max();
        if let Some((first, last)) = first.zip(last) {
            let mut bookings = reader
                .bookings(site_id(), first.to_string(), last.to_string())
                .await?;
            bookings.retain(|it| !it.is_of_line);
            recorded.know_bookings(bookings);
        }
        Ok(())
    }
}
