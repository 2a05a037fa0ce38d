//! Decides what each line is for: by a person's word, by earlier decisions, or as dues.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    BankBooking, BankPart, BookLine, BookPart, BookPurpose, BooksAssign, EntryKind, ExpenseState,
    MemberId,
};
use dctrl_ui::club_reader::ClubReader;
use dctrl_ui::features::books;
use dctrl_ui::format::date;

use super::super::payers::Payers;
use super::super::{Assignment, Matcher, Row, Share, Step, Suggestion};
use super::Books;
use super::case::{Case, Kind};
use super::memory::{self, Memory};
use super::stripe::Payouts;
use crate::bank::Statement;
use crate::matching::Effect;

/// A transfer is recorded by hand within so many days of the bank's booking.
const BY_HAND_DAYS: std::ops::RangeInclusive<i64> = -3..=20;

/// Gives the only member without an amount what the other parts leave.
fn for_dues(said: &Assignment, line: &BookLine) -> Assignment {
    let mut dues = said.clone();
    let named = said
        .shares
        .iter()
        .map(|it| it.amount)
        .chain(said.others.iter().map(|it| it.amount));
    let rest = named
        .flatten()
        .fold(line.amount.unsigned_abs(), u64::saturating_sub);
    let mut unsaid = Vec::from_iter(dues.shares.iter_mut().filter(|it| it.amount.is_none()));
    if let [only] = &mut unsaid[..]
        && !said.others.is_empty()
        && said.others.iter().all(|it| it.amount.is_some())
    {
        only.amount = Some(rest);
    }
    dues
}

/// Adds the parts that are not dues to a line that has its booking.
fn fill(line: &mut BookLine, said: &Assignment) -> Result<(), String> {
    let (sign, mut rest) = (line.amount.signum(), None);
    line.parts.clear();
    for (at, other) in said.others.iter().enumerate() {
        let amount = other.amount.map(|amount| amount.cast_signed() * sign);
        if amount.is_none() && rest.replace(at).is_some() {
            return Err(t!("books-say-each-amount"));
        }
        let amount = amount.unwrap_or(0);
        line.parts.push(BookPart {
            amount,
            ..other.part.clone()
        });
    }
    let left = line.unassigned();
    if let Some(at) = rest {
        line.parts[at].amount = left;
    }
    match left * sign {
        ..0 => Err(t!("books-parts-too-large")),
        0 if rest.is_some() && sign != 0 => Err(t!("books-say-each-amount")),
        _ => Ok(()),
    }
}

/// What all lines are decided with.
struct Decider<'d> {
    matcher: &'d Matcher<'d>,
    books: &'d Books,
    payers: Payers<'d>,
    memory: Memory<'d>,
    payouts: Payouts,
    /// The claims that an earlier line of this statement pays.
    paid: BTreeSet<String>,
}

impl Decider<'_> {
    /// An approved claim of this amount, if possible one of this member's.
    fn claim(&self, line: &BookLine, member_id: Option<&MemberId>) -> Option<(BookPart, bool)> {
        let due = self.books.claims.iter().filter(|it| {
            it.state() == ExpenseState::Approved
                && it.amount.cast_signed() == -line.amount
                && !self.paid.contains(&it.id)
        });
        let found = due.max_by_key(|it| Some(&it.member_id) == member_id)?;
        let claim_id = found.id.clone();
        let part = BookPart {
            claim_id,
            ..BookPart::of(BookPurpose::Claim, 0)
        };
        Some((part, Some(&found.member_id) == member_id))
    }

    /// What a line is for without anybody being asked, other than plain dues.
    fn automatic(&mut self, case: &Case<'_>) -> Option<Assignment> {
        if case.doubt().is_some() || case.line.is_return {
            return None;
        }
        if self.payouts.clues(&case.line) == [true; 2] {
            return Some(Assignment::to(BookPart::of(BookPurpose::Transfer, 0)));
        }
        let (named, sender) = (
            self.payers.named(&case.transfer),
            self.payers.member_of(&case.transfer),
        );
        if let Some((part, true)) = self.claim(&case.line, sender.as_ref()) {
            self.paid.insert(part.claim_id.clone());
            return Some(Assignment::to(part));
        }
        let said = self
            .memory
            .recall(&case.line, sender.is_some() || !named.is_empty())?;
        let is_for = |id: &MemberId| said.shares.iter().any(|it| it.member_id == id);
        let is_present = |id: &MemberId| id.is_empty() || self.payers.views.contains_key(id);
        let is_plain_dues =
            matches!((&said.shares[..], &said.others[..]), ([only], []) if !only.to_balance);
        // Money that goes back to a member is never routine.
        let fits = named.iter().all(is_for)
            && said
                .shares
                .iter()
                .all(|it| is_present(&it.member_id) && case.line.amount > 0)
            && said.others.iter().all(|it| is_present(&it.part.member_id));
        let is_usual = is_plain_dues && (!named.is_empty() || sender.as_ref().is_some_and(is_for));
        (fits && !is_usual).then_some(said)
    }

    fn suggest(&self, case: &Case<'_>, row: &Row) -> Option<Assignment> {
        let (line, id) = (&case.line, &row.outcome.member_id);
        if line.amount == 0 {
            return None;
        }
        let dues = (!id.is_empty()).then(|| Assignment {
            shares: vec![Share {
                member_id: id.clone(),
                ..Share::default()
            }],
            ..Assignment::default()
        });
        let debit = row.debit.map(|number| Assignment {
            debit: Some(number),
            ..Assignment::default()
        });
        if line.is_return {
            return case.suggestion.clone().or(dues);
        }
        let claim = self.claim(line, Some(id)).map(|it| Assignment::to(it.0));
        let guess = memory::guess(&self.books.settings, line, id).map(Assignment::to);
        let last = self.memory.last(line).filter(|_| id.is_empty());
        let payout = (id.is_empty() && self.payouts.clues(line).contains(&true))
            .then(|| Assignment::to(BookPart::of(BookPurpose::Transfer, 0)));
        [
            case.suggestion.clone(),
            debit,
            claim,
            payout,
            last,
            guess,
            dues,
        ]
        .into_iter()
        .flatten()
        .next()
    }

    fn words(&self, line: &BookLine) -> String {
        books::purposes(
            self.matcher.club,
            &self.books.settings,
            &self.matcher.names,
            line,
        )
    }

    /// Puts a suggestion into words, if it fits the line.
    fn describe(&self, line: &BookLine, said: &Assignment) -> Option<Suggestion> {
        let part = |it: &Share| BankPart {
            member_id: it.member_id.clone(),
            amount: it.amount.unwrap_or(line.amount.unsigned_abs()),
            to_balance: it.to_balance,
            invoice_id: String::new(),
        };
        let mut line = line.clone();
        line.booking = (!said.shares.is_empty()).then(|| BankBooking {
            returned: line.amount < 0,
            parts: said.shares.iter().map(part).collect(),
            ..BankBooking::default()
        });
        fill(&mut line, said).ok()?;
        let words = match said.debit {
            Some(number) => t!("books-direct-debit", number = number),
            None => self.words(&line),
        };
        Some(Suggestion {
            codes: said.codes(),
            words,
        })
    }

    /// Completes the row that matching dues has made. `said` is an assignment, and whether a person
    /// has made it.
    fn row(&self, case: &Case<'_>, dues: &Row, said: Option<(&Assignment, bool)>) -> Row {
        let (mut line, mut is_filled) = (case.line.clone(), Ok(()));
        let (mut effect, mut reason) = (dues.outcome.effect, dues.outcome.reason.clone());
        line.booking.clone_from(&dues.booking);
        line.parts.clear();
        if dues.is_kept {
            line.parts
                .push(BookPart::of(BookPurpose::Recorded, line.amount));
        } else if let (Some((said, _)), Effect::Pay | Effect::Nothing) = (said, effect) {
            is_filled = fill(&mut line, said);
        }
        if let Err(why) = is_filled {
            (effect, reason) = (Effect::Cannot, why);
        } else if line.amount == 0 && !line.is_repeat() {
            (effect, reason) = (Effect::Unclear, t!("books-in-other-currency"));
        } else if effect == Effect::Pay && (line.is_open() || !line.parts.is_empty()) {
            reason = self.words(&line);
        } else if effect == Effect::Nothing && line.parts.is_empty() && said.is_none() {
            (effect, reason) = (Effect::Unclear, t!("transfers-money-that-went-out"));
        } else if effect == Effect::Nothing && line.parts.is_empty() {
            reason = t!("books-stays-open");
        } else if effect == Effect::Nothing && !dues.is_kept {
            (effect, reason) = (Effect::Add, self.words(&line));
        }
        if effect == Effect::Cannot && said.is_some_and(|(_, is_personal)| !is_personal) {
            effect = Effect::Unclear;
        }
        if matches!(effect, Effect::Cannot | Effect::Unclear) {
            line.clone_from(&case.line);
        }
        let is_kept = case.kind == Kind::Kept;
        let has_changed = (&line.parts, &line.booking) != (&case.line.parts, &case.line.booking);
        let step = (has_changed && (is_kept || line.booking.is_some())).then(|| {
            Step::Assign(BooksAssign {
                site_id: self.matcher.club.site_id.clone(),
                booked_on: line.booked_on.clone(),
                line_id: line.id.clone(),
                version: line.version,
                parts: line.parts.clone(),
                booking: line.booking.clone(),
                is_quiet: false,
                amount: (!line.foreign_amount.is_empty()).then_some(line.amount),
            })
        });
        let suggested = match line.is_open() {
            true => self.suggest(case, dues),
            false => Some(Assignment::of(&line))
                .filter(|_| is_kept && line.booking.iter().all(|it| it.parts.len() < 20)),
        };
        let member_id = dues.outcome.member_id.clone();
        Row {
            suggestion: suggested.and_then(|it| self.describe(&case.line, &it)),
            step,
            is_kept,
            line: Some(line),
            ..Row::new(
                self.matcher.club,
                &case.transfer,
                (effect, reason),
                member_id,
            )
        }
    }
}

impl Matcher<'_> {
    /// Raises a doubt about new lines whose money may have been recorded by hand.
    async fn compare_with_hand<R: ClubReader>(
        &self,
        reader: &R,
        payers: &Payers<'_>,
        cases: &mut [Case<'_>],
    ) -> Result<(), R::Error> {
        let (zone, mut by_member) = (self.club.clocks(), BTreeMap::new());
        for case in cases
            .iter_mut()
            .filter(|it| it.kind == Kind::New && it.line.doubt.is_empty())
        {
            let named = payers.named(&case.transfer).pop_first();
            let Some(id) = named.or_else(|| payers.member_of(&case.transfer)) else {
                continue;
            };
            if !by_member.contains_key(&id) {
                let mut all = reader.payments(&self.club.site_id, &id).await?.payments;
                all.retain(|it| it.kind() == EntryKind::Bank);
                by_member.insert(id.clone(), all);
            }
            let (all, day) = (
                by_member.entry(id).or_default(),
                Day(case.transfer.booked_on),
            );
            let at = all.iter().position(|it| {
                it.paid_in() == case.line.amount && BY_HAND_DAYS.contains(&day.until(it.day(&zone)))
            });
            if let Some(entry) = at.map(|at| all.remove(at)) {
                let day = date::day(&entry.day(&zone).to_string());
                case.line.doubt = t!("books-may-be-recorded", day = day);
                case.suggestion = Some(Assignment::to(BookPart::of(BookPurpose::Recorded, 0)));
            }
        }
        Ok(())
    }

    pub(super) async fn decide_cases<R: ClubReader>(
        &self,
        reader: &R,
        books: &Books,
        mut cases: Vec<Case<'_>>,
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<Vec<Row>, R::Error> {
        let memory = Memory::of(&books.lines);
        let payers = Payers::new(self).remembering(memory.payers());
        if books.unconfirmed != 0 {
            self.compare_with_hand(reader, &payers, &mut cases).await?;
        }
        cases.sort_by_key(|it| it.kind != Kind::Claimed);
        let paid = BTreeSet::new();
        let mut decider = Decider {
            matcher: self,
            books,
            payers,
            memory,
            payouts: Payouts::of(books),
            paid,
        };
        let (mut said, mut dues) = (BTreeMap::new(), BTreeMap::new());
        for case in cases.iter().filter(|it| it.kind != Kind::Claimed) {
            let number = case.transfer.line;
            let personal = assigned
                .get(&number)
                .filter(|it| !(it.is_new && it.is_empty()));
            let automatic = || decider.automatic(case).map(|it| (it, false));
            if let Some(it) = personal.map(|it| (it.clone(), true)).or_else(automatic) {
                dues.insert(number, for_dues(&it.0, &case.line));
                said.insert(number, it);
            }
        }
        let statement = Statement {
            transfers: cases.iter().map(Case::for_dues).collect(),
            ..Statement::default()
        };
        let is_compared = |it: &&Case<'_>| {
            it.kind != Kind::Kept && !assigned.get(&it.transfer.line).is_some_and(|it| it.is_new)
        };
        let compared = cases
            .iter()
            .filter(is_compared)
            .map(|it| it.transfer.line)
            .collect();
        let rows = self
            .match_dues(reader, &decider.payers, (&statement, &compared), &dues)
            .await?;
        let cases = BTreeMap::from_iter(cases.iter().map(|it| (it.transfer.line, it)));
        let row = |dues: &Row| {
            let number = dues.outcome.line;
            let said = said
                .get(&number)
                .map(|(it, is_personal)| (it, *is_personal));
            let case = Some(cases[&number]).filter(|it| it.kind != Kind::Claimed)?;
            Some(decider.row(case, dues, said))
        };
        Ok(rows.iter().filter_map(row).collect())
    }

    /// Decides about lines that the books have. `assigned` has people's decisions by position, from 1.
    /// A line that would be decided without a person has that as its suggestion.
    ///
    /// # Errors
    /// The outer error comes from `reader`. The inner one says what is wrong with an assignment.
    pub async fn decide<R: ClubReader>(
        &self,
        reader: &R,
        books: &Books,
        lines: &[BookLine],
        assigned: &BTreeMap<usize, Assignment>,
    ) -> Result<Result<Vec<Row>, (usize, String)>, R::Error> {
        let cases = Vec::from_iter(
            (1..)
                .zip(lines)
                .map(|(number, it)| Case::stored(number, it)),
        );
        let statement = Statement {
            transfers: cases.iter().map(Case::for_dues).collect(),
            ..Statement::default()
        };
        match Payers::new(self).check(&statement, assigned) {
            Ok(assigned) => Ok(Ok(self
                .decide_cases(reader, books, cases, &assigned)
                .await?)),
            Err(why) => Ok(Err(why)),
        }
    }
}
