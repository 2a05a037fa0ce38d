//! Works out what booking a bank statement does. A dry run and a real run are the same review.
//!
//! A transfer is booked only on evidence. A payment reference identifies the member. An account
//! number or a name counts only if the amount also fits an open invoice, because members send
//! donations and other payments too. Everything else waits for a decision.

mod assignment;
mod coverage;
mod dues;
mod payers;
mod recorded;
mod remembered;
mod row;

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    BankBook, BankBooking, BankImport, BankUndo, Club, DirectDebit, DuesTransfer, GetClubRequest,
    MembershipView, SiteId,
};
use dctrl_ui::club_reader::ClubReader;

use super::{Effect, Outcome};
use crate::bank::{Statement, Transfer};
pub use assignment::{Assignment, Share};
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
    /// Whether members have balances at the club.
    pub has_accounts: bool,
    /// Its last direct debits.
    pub debits: Vec<DirectDebit>,
    /// The federation's protocol version.
    pub protocol_version: u32,
    /// The current time, which also identifies this import.
    pub now_ms: u64,
}

/// The action that books one transfer.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// From protocol version 2 on.
    Book(BankBook),
    /// Before that, a transfer is for one member and cannot be undone.
    Record(DuesTransfer),
}

/// One transfer, and what becomes of it.
#[derive(Clone, Debug)]
pub struct Row {
    /// As the statement has it.
    pub transfer: Transfer,
    /// The result to show to the user.
    pub outcome: Outcome,
    /// The action to submit. Present exactly if the effect is [`Effect::Pay`].
    pub step: Option<Step>,
    /// Whether the money went out to a non-member.
    pub is_expense: bool,
}

/// What booking a statement does.
#[derive(Debug)]
pub struct Review {
    /// In the order in which to book them.
    pub rows: Vec<Row>,
    /// The last day for which this statement can show all payments, or why it cannot.
    pub covered: Result<Day, String>,
}

impl Review {
    /// The day up to which all dues count as booked afterwards.
    ///
    /// # Errors
    /// Why there is none, as a sentence.
    pub fn complete_until(&self) -> Result<Day, String> {
        let is_settled = |row: &Row| matches!(row.outcome.effect, Effect::Pay | Effect::Nothing);
        let day = self.covered.clone()?;
        self.rows
            .iter()
            .all(is_settled)
            .then_some(day)
            .ok_or_else(|| t!("transfers-some-transfers-still-need"))
    }
}

impl Matcher<'_> {
    /// Decides about each transfer of a statement. `assigned` has people's decisions, by line.
    ///
    /// # Errors
    /// The outer error comes from `reader`. The inner one says what is wrong with an assignment.
    pub async fn review<R: ClubReader>(
        &self,
        reader: &R,
        statement: &Statement,
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<Result<Review, String>, R::Error> {
        let payers = Payers::new(self);
        if let Err(why) = payers.check(statement, assigned) {
            return Ok(Err(why));
        }
        let mut all = Vec::from_iter(
            statement
                .transfers
                .iter()
                .map(|it| payers.find(it, assigned.get(&it.line))),
        );
        let mut recorded = Recorded::new(&mut all, &payers);
        self.look_up(reader, statement, &mut recorded).await?;
        recorded.claim(&mut all);
        let mut dues = dues::of_members(&self.members);
        let returning = all
            .iter()
            .filter(|it| it.transfer.amount < 0 && it.recorded_for.is_empty());
        let returning = BTreeSet::from_iter(returning.flat_map(Candidate::member_ids));
        for id in returning {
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
        Ok(Ok(Review {
            rows: all.iter().map(|candidate| booker.row(candidate)).collect(),
            covered: coverage::last_day(self.club, statement, self.club.clocks().day(self.now_ms)),
        }))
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
        if let Some((first, last)) = first
            .zip(last)
            .filter(|_| Change::BankBookings.is_in(self.protocol_version))
        {
            let bookings = reader
                .bookings(site_id(), first.to_string(), last.to_string())
                .await?;
            recorded.know_bookings(bookings);
        }
        Ok(())
    }
}

/// The bookings of an import with the actions that undo them, in the order in which to do that.
///
/// # Errors
/// Any error from `reader`.
pub async fn undo<R: ClubReader>(
    reader: &R,
    site_id: &SiteId,
    import: &BankImport,
) -> Result<Vec<(BankBooking, BankUndo)>, R::Error> {
    let mut all = reader
        .bookings(
            site_id.clone(),
            import.from_on.clone(),
            import.to_on.clone(),
        )
        .await?;
    all.retain(|it| it.import_ms == import.import_ms);
    // A payment that has come back can be undone only after its return.
    all.sort_by_key(|it| !it.returned);
    let undo = |it: BankBooking| {
        let undo = BankUndo {
            site_id: site_id.clone(),
            booked_on: it.booked_on.clone(),
            transfer_id: it.id.clone(),
        };
        (it, undo)
    };
    Ok(all.into_iter().map(undo).collect())
}
