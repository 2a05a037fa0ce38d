//! `books.set`, `books.close` and `books.send_receipt`.

use std::collections::BTreeSet;

use dctrl_proto::action::Payload;
use dctrl_proto::books::STRIPE;
use dctrl_proto::v1::{
    BookAccount, BookSettings, BooksClose, BooksSendReceipt, BooksSet, MailKind, Refusal, SiteId,
};

use super::{SETTINGS, key, query};
use crate::StateRead;
use crate::club::bank::for_treasurer;
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, ensure, exhausted, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{clock, ids, tables};
use crate::identity::members::limits::PerDay;
use crate::identity::{club_records, persons};
use crate::jobs::email;
use crate::money::accounts::{journal, keys};

const ACCOUNTS_MAX: usize = 20;
const CATEGORIES_MAX: usize = 200;
const DONATION_TEXT_BYTES_MAX: usize = 4_000;
/// How many receipts for donations a member is sent in a day.
const RECEIPTS_MAX: u64 = 24;

pub(super) fn find(state: &dyn StateRead, site_id: &SiteId) -> BookSettings {
    tables::read(state, &key(SETTINGS, site_id, "")).unwrap_or_default()
}

/// Refuses an id that is none of the club's categories of expenses.
pub(super) fn require_expense_category(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &str,
) -> Result<(), Refusal> {
    let all = find(state, site_id).with_categories().categories;
    ensure(all.iter().any(|it| it.id == id && !it.is_income), || {
        not_found(reason!("books.category", id))
    })
}

/// Lists an account that the ledger books to, unless it is listed.
pub(in crate::club) fn list_account(scope: &mut Scope<'_>, site_id: &SiteId, id: &str) {
    let mut it = find(scope, site_id);
    if it.accounts.iter().all(|one| one.id != id) {
        it.accounts.push(BookAccount {
            id: id.to_owned(),
            ..BookAccount::default()
        });
        it.version = it.version.wrapping_add(1);
        scope.put(key(SETTINGS, site_id, ""), &it);
    }
}

fn check_list<'a>(
    field: &str,
    all: impl Iterator<Item = [&'a String; 2]>,
    most: usize,
) -> Result<(), Refusal> {
    let mut seen = BTreeSet::new();
    for [id, name] in all {
        ids::id(field, id)?;
        ids::text(field, name)?;
        ensure(seen.insert(id) && seen.len() <= most, || {
            invalid(field, reason!("books.settings"))
        })?;
    }
    Ok(())
}

impl Action for BooksSet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        let it = self.settings.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        let accounts = it.accounts.iter().map(|one| [&one.id, &one.name]);
        let has_stripe = it.accounts.iter().any(|one| one.id == STRIPE);
        let most = ACCOUNTS_MAX + usize::from(has_stripe);
        check_list("settings.accounts", accounts, most)?;
        (it.accounts.iter()).try_for_each(|one| ids::text("settings.accounts", &one.number))?;
        let categories = it.categories.iter().map(|one| [&one.id, &one.name]);
        check_list("settings.categories", categories, CATEGORIES_MAX)?;
        ids::prose(
            "settings.donation_text",
            &it.donation_text,
            DONATION_TEXT_BYTES_MAX,
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let seen = self.settings.as_ref().map_or(0, |it| it.version);
        ensure(find(view.state, &self.site_id).version == seen, || {
            aborted(reason!("books.version/settings"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let mut it = self.settings.unwrap_or_default();
        it.version = it.version.wrapping_add(1);
        scope.put(key(SETTINGS, &self.site_id, ""), &it);
        self.site_id.into()
    }
}

impl Action for BooksClose {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        ensure(!clock::has_leapt_at(view.state, view.time_ms), || {
            precond(reason!("books.clock"))
        })?;
        let this_year = club.clocks().day(view.time_ms).0.year().unsigned_abs();
        let open = journal::closed_year(view.state, &self.site_id) + 1..this_year.into();
        ensure(open.contains(&self.year), || precond(reason!("books.year")))
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        scope.put(keys::closed_year(&self.site_id), &self.year);
        self.site_id.into()
    }
}

/// What the email is about: the year, and the line if it is for one donation.
fn about(it: &BooksSendReceipt) -> String {
    format!("{}/{}", it.year, it.line_id)
}

impl Action for BooksSendReceipt {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        ids::id_or_none("line_id", &self.line_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let (state, id) = (view.state, &self.member_id);
        for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let is_own = club_records::site_of(state, id) == self.site_id;
        let (_, gifts) = query::donations(state, &self.site_id, id, &about(self));
        ensure(is_own && !gifts.is_empty(), || {
            not_found(reason!("books.donation"))
        })?;
        ensure(persons::person(state, id).gets(MailKind::Donation), || {
            precond(reason!("books.email"))
        })?;
        ensure(
            PerDay::new(id, "donation", RECEIPTS_MAX).allows(view),
            || exhausted(reason!("books.receipts")),
        )
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        let (id, about) = (&self.member_id, about(&self));
        email::enqueue(scope, id, &self.site_id, MailKind::Donation, &about);
        PerDay::new(id, "donation", RECEIPTS_MAX).count(scope);
        self.member_id.into()
    }
}
