//! `books.add`, `books.remove` and `books.balances`: what is on the club's accounts.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::books;
use dctrl_proto::action::Payload;
use dctrl_proto::books::{CASH, DAYS_MAX, LINES_MAX, REFERENCES_MAX, TEXT_BYTES_MAX, asset};
use dctrl_proto::v1::{
    BookDay, BookLine, BooksAdd, BooksBalances, BooksRemove, Club, MemberId, Refusal, SiteEntry,
    SiteId, SitePosting,
};

use super::{DAYS, LINES, assignment, attachments, key, site_in, text_use};
use crate::StateRead;
use crate::club::bank::{bookings, corrections, for_treasurer};
use crate::core::audit::Findings;
use crate::core::caller::{Caller, Principal};
use crate::core::index::Index;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::jobs::email;
use crate::money::accounts::{check_amount, journal};

/// A club's open questions under its id, and each member's lines under `SITE/MEMBER`.
pub(super) static GROUPS: Index = Index {
    name: "book-lines",
    table: LINES,
    groups: |key, value| {
        let (site_id, it) = (site_in(key), tables::decode::<BookLine>(key, value));
        let members = BTreeSet::from_iter(it.member_ids());
        let members = members.into_iter().map(|id| format!("{site_id}/{id}"));
        Vec::from_iter(members.chain(it.is_open().then(|| site_id.to_string())))
    },
};

/// Under `SITE/REFERENCE`.
pub(super) static BY_REFERENCE: Index = Index {
    name: "book-lines-by-reference",
    table: LINES,
    groups: |key, value| {
        let (site_id, it) = (site_in(key), tables::decode::<BookLine>(key, value));
        let references = BTreeSet::from_iter(it.references).into_iter();
        references.map(|id| format!("{site_id}/{id}")).collect()
    },
};

/// The lines that have one of a payment provider's ids, the oldest day first.
pub(in crate::club) fn with_reference(
    state: &dyn StateRead,
    site_id: &SiteId,
    reference: &str,
) -> Vec<BookLine> {
    /// One payment has far fewer refunds and disputes.
    const RELATED_MAX: usize = 64;
    BY_REFERENCE.first(state, &format!("{site_id}/{reference}"), RELATED_MAX)
}

pub(super) fn check_path(site_id: &SiteId, booked_on: &str, id: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::day("booked_on", booked_on)?;
    ids::id("line_id", id)
}

pub(in crate::club) fn find(
    state: &dyn StateRead,
    site_id: &SiteId,
    booked_on: &str,
    id: &str,
) -> Result<BookLine, Refusal> {
    tables::read(state, &key(LINES, site_id, &format!("{booked_on}/{id}")))
        .ok_or_else(|| not_found(reason!("books.line/unknown")))
}

pub(super) fn save(scope: &mut Scope<'_>, site_id: &SiteId, it: &BookLine) {
    scope.put(key(LINES, site_id, &it.path()), it);
}

pub(super) fn require_open_year(
    state: &dyn StateRead,
    site_id: &SiteId,
    it: &BookLine,
) -> Result<(), Refusal> {
    ensure(
        it.booked_on >= journal::first_open_day(state, site_id),
        || precond(reason!("books.closed")),
    )
}

fn day_key(site_id: &SiteId, account_id: &str, day: &str) -> Vec<u8> {
    key(DAYS, site_id, &format!("{account_id}/{day}"))
}

fn change_day(
    scope: &mut Scope<'_>,
    site_id: &SiteId,
    (account_id, day): (&str, &str),
    change: impl FnOnce(&mut BookDay),
) {
    let key = day_key(site_id, account_id, day);
    let mut it = tables::read(scope, &key).unwrap_or_else(|| BookDay {
        account_id: account_id.to_owned(),
        day: day.to_owned(),
        ..BookDay::default()
    });
    change(&mut it);
    if it.change == 0 && it.balance.is_none() {
        scope.delete_if_present(key);
    } else {
        scope.put(key, &it);
    }
}

/// All that a line posts, except for its dues and top-ups.
fn postings(state: &dyn StateRead, site_id: &SiteId, it: &BookLine) -> Vec<SitePosting> {
    if it.is_repeat() {
        return Vec::new();
    }
    let own = asset(&it.account_id);
    let mut all = journal::transfer(&own, books::UNASSIGNED, it.amount);
    all.extend(journal::transfer(
        books::BANK_FEES,
        &own,
        it.fee.cast_signed(),
    ));
    for part in &it.parts {
        let to = assignment::account(state, site_id, part);
        all.extend(journal::transfer(books::UNASSIGNED, &to, part.amount));
    }
    all
}

/// Books postings that belong to a line, with one for each account.
pub(super) fn post(
    scope: &mut Scope<'_>,
    club: &Club,
    it: &BookLine,
    postings: Vec<SitePosting>,
    by_id: &MemberId,
) {
    let mut sums = BTreeMap::<String, i64>::new();
    for SitePosting { account, amount } in postings {
        *sums.entry(account).or_default() += amount;
    }
    sums.retain(|_, amount| *amount != 0);
    if sums.is_empty() {
        return;
    }
    let postings = (sums.into_iter()).map(|(account, amount)| SitePosting { account, amount });
    let entry = SiteEntry {
        site_id: club.site_id.clone(),
        currency: club.currency.clone(),
        kind: journal::kind_of(&asset(&it.account_id)).into(),
        by_id: by_id.clone(),
        reference: it.id.clone(),
        booked_on: it.booked_on.clone(),
        postings: postings.collect(),
        ..SiteEntry::default()
    };
    journal::post(scope, entry);
}

/// Books the difference between two states of a line. An empty line stands for none.
pub(in crate::club) fn replace(
    scope: &mut Scope<'_>,
    club: &Club,
    [before, now]: [&BookLine; 2],
    by_id: &MemberId,
) {
    let (site_id, it) = (&club.site_id, if now.id.is_empty() { before } else { now });
    let mut all = postings(scope, site_id, before);
    all.iter_mut().for_each(|one| one.amount = -one.amount);
    all.extend(postings(scope, site_id, now));
    post(scope, club, it, all, by_id);
    assignment::mark_claims(scope, site_id, [before, now]);
    let change = now.change() - before.change();
    if change != 0 && it.account_id != CASH {
        change_day(scope, site_id, (&it.account_id, &it.booked_on), |day| {
            day.change = day.change.saturating_add(change);
        });
    }
    if now.id.is_empty() {
        scope.delete(key(LINES, site_id, &before.path()));
    } else {
        save(scope, site_id, now);
    }
}

fn check(it: &BookLine) -> Result<(), Refusal> {
    ids::id("lines.id", &it.id)?;
    ids::id("lines.account_id", &it.account_id)?;
    ids::day("lines.booked_on", &it.booked_on)?;
    ids::day_or_none("lines.covers_until", &it.covers_until)?;
    check_contents(it)?;
    it.attachment.iter().try_for_each(attachments::check)?;
    assignment::check_parts(&it.parts)?;
    ensure(!it.is_fetched(), || {
        invalid("lines.references", reason!("books.line/not_imported"))
    })?;
    ensure(it.booking.is_none() && it.version == 0, || {
        invalid("lines.booking", reason!("books.line/dues"))
    })
}

/// Checks what a statement says about a line.
pub(in crate::club) fn check_contents(it: &BookLine) -> Result<(), Refusal> {
    for amount in [it.amount.unsigned_abs(), it.fee, it.original_amount] {
        check_amount("lines.amount", amount, 0)?;
    }
    for text in [
        &it.party,
        &it.party_account,
        &it.bank_reference,
        &it.foreign_amount,
    ] {
        ids::text("lines", text)?;
    }
    ids::prose("lines.text", &it.text, TEXT_BYTES_MAX)?;
    ids::prose("lines.doubt", &it.doubt, TEXT_BYTES_MAX)?;
    ensure(it.references.len() <= REFERENCES_MAX, || {
        invalid("lines.references", reason!("books.line/references"))
    })?;
    (it.references.iter()).try_for_each(|id| ids::reference("lines.references", id))
}

impl Action for BooksAdd {
    type Plan = Club;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        let paths = BTreeSet::from_iter(self.lines.iter().map(BookLine::path));
        let fits = (1..=LINES_MAX).contains(&paths.len()) && paths.len() == self.lines.len();
        ensure(fits, || invalid("lines", reason!("books.lines")))?;
        self.lines.iter().try_for_each(check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Club, Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        for it in &self.lines {
            bookings::require_past(view, &club, &it.booked_on)?;
            let is_new = find(view.state, &self.site_id, &it.booked_on, &it.id).is_err();
            ensure(is_new, || exists(reason!("books.exists")))?;
        }
        let files = self.lines.iter().flat_map(|it| &it.attachment);
        attachments::require_room(view, &self.site_id, files)?;
        let parts = self.lines.iter().flat_map(|it| &it.parts);
        assignment::require_parts(view, &self.site_id, parts, &[])?;
        Ok(club)
    }

    fn execute(self, club: Club, scope: &mut Scope<'_>, caller: &Caller) -> String {
        for it in &self.lines {
            let by_id = &caller.signing_member().id;
            replace(scope, &club, [&BookLine::default(), it], by_id);
            attachments::keep(scope, &club.site_id, &it.path(), it.attachment.as_ref());
            if it.import_ms > 0 {
                bookings::count(scope, &club, (it.import_ms, &it.booked_on), counted(it));
            }
        }
        self.site_id.into()
    }

    fn readers(self, _: &dyn StateRead, _: &Principal) -> Option<ActionTexts> {
        Some(ActionTexts::new(text_use(&self.site_id, None)))
    }
}

/// What a line adds to the total of its import. Assigning it does not change that.
fn counted(it: &BookLine) -> i64 {
    match it.foreign_amount.as_str() {
        "" => it.amount - it.fee.cast_signed(),
        _ => 0,
    }
}

impl Action for BooksRemove {
    type Plan = Box<(Club, BookLine)>;

    fn check(&self) -> Result<(), Refusal> {
        check_path(&self.site_id, &self.booked_on, &self.line_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let it = find(view.state, &self.site_id, &self.booked_on, &self.line_id)?;
        require_open_year(view.state, &self.site_id, &it)?;
        ensure(!it.is_fetched(), || precond(reason!("books.fetched")))?;
        (it.booking.iter()).try_for_each(|it| corrections::require_correctable(view, &club, it))?;
        Ok(Box::new((club, it)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let ((club, it), by_id) = (*plan, &caller.signing_member().id);
        if let Some(booking) = &it.booking {
            email::quietly(scope, true, |scope| {
                // What cannot be undone stays in the books like a payment that was recorded by hand.
                let rest = corrections::undo(scope, &club, booking, by_id);
                let postings = journal::transfer(books::BANK, books::UNASSIGNED, rest);
                post(scope, &club, &it, postings, by_id);
            });
        }
        replace(scope, &club, [&it, &BookLine::default()], by_id);
        attachments::keep(scope, &club.site_id, &it.path(), None);
        if it.import_ms > 0 {
            bookings::uncount(scope, club, it.import_ms, counted(&it));
        }
        it.id
    }
}

impl Action for BooksBalances {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ensure((1..=DAYS_MAX).contains(&self.days.len()), || {
            invalid("days", reason!("books.days"))
        })?;
        self.days.iter().try_for_each(|it| {
            ids::id("days.account_id", &it.account_id)?;
            ids::day("days.day", &it.day)?;
            check_amount("days.balance", it.balance().unsigned_abs(), 0)
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        (self.days.iter()).try_for_each(|it| bookings::require_past(view, &club, &it.day))
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        for it in &self.days {
            change_day(scope, &self.site_id, (&it.account_id, &it.day), |day| {
                (day.balance, day.import_ms) = (it.balance, it.import_ms);
            });
        }
        self.site_id.into()
    }
}

/// Checks that the sum of each day follows from its lines.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let mut sums = BTreeMap::<Vec<u8>, i64>::new();
    for (key, value) in tables::walk(state, LINES) {
        let it: BookLine = tables::decode(&key, &value);
        if it.account_id != CASH {
            let sum = sums.entry(day_key(&site_in(&key), &it.account_id, &it.booked_on));
            let sum = sum.or_default();
            *sum = sum.saturating_add(it.change());
        }
    }
    let stored = tables::walk(state, DAYS).map(|(key, value)| {
        let change = tables::decode::<BookDay>(&key, &value).change;
        (key, change)
    });
    let has_moved = |(_, change): &(Vec<u8>, i64)| *change != 0;
    let agree = (stored.filter(has_moved)).eq(sums.into_iter().filter(has_moved));
    found.expect(agree, || {
        "The daily sums of the clubs' accounts do not follow from their lines.".to_owned()
    });
}
