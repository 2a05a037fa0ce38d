//! Expense claims. An approved one is an expense that the club owes, until a line pays it.

use dctrl_proto::account::{books, named};
use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    Club, EntryKind, ExpenseClaim, ExpenseDecide, ExpenseState, ExpenseSubmit, ExpenseWithdraw,
    Refusal, SiteEntry, SiteId,
};

use super::{CLAIMS, attachments, key, site_in, text_use};
use crate::StateRead;
use crate::club::bank::{bookings, for_treasurer};
use crate::core::caller::{Caller, Principal};
use crate::core::index::Index;
use crate::core::migration::Migration;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{denied, ensure, exhausted, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::club_records;
use crate::identity::persons::earlier;
use crate::identity::sites::rights;
use crate::money::accounts::{check_amount, journal};

/// How many claims of one member can wait for a decision, or be declined and not withdrawn.
const WAITING_MAX: usize = 20;

/// A club's waiting claims under its id, and those that count against a member under `SITE/MEMBER`.
pub(super) static GROUPS: Index = Index {
    name: "expense-claims-waiting",
    table: CLAIMS,
    groups: |key, value| {
        let (site_id, it) = (site_in(key), tables::decode::<ExpenseClaim>(key, value));
        match it.state() {
            ExpenseState::Submitted => vec![format!("{site_id}/{}", it.member_id), site_id.into()],
            ExpenseState::Declined if it.category_id.is_empty() => {
                vec![format!("{site_id}/{}", it.member_id)]
            }
            _ => Vec::new(),
        }
    },
};

fn unknown() -> Refusal {
    not_found(reason!("expense.claim"))
}

pub(super) fn find(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &str,
) -> Result<ExpenseClaim, Refusal> {
    tables::read(state, &key(CLAIMS, site_id, id)).ok_or_else(unknown)
}

pub(super) fn save(scope: &mut Scope<'_>, site_id: &SiteId, it: &ExpenseClaim) {
    if it.details_version.is_some() && it.state() == ExpenseState::Paid {
        earlier::release(scope, &it.member_id, &it.id);
    }
    scope.put(key(CLAIMS, site_id, &it.id), it);
}

/// Ties a claim to the IBAN that its member has now, so that no later change redirects it.
fn keep_iban(scope: &mut Scope<'_>, it: &mut ExpenseClaim) {
    it.details_version = Some(earlier::keep(scope, &it.member_id, &it.id).unwrap_or(0));
}

pub(in crate::club) static OPEN_CLAIMS: Migration = Migration {
    name: "claim-ibans",
    table: CLAIMS,
    visit: |scope, key, value| {
        let mut it: ExpenseClaim = tables::decode(key, value);
        let is_open = matches!(it.state(), ExpenseState::Submitted | ExpenseState::Approved);
        if is_open && it.details_version.is_none() {
            keep_iban(scope, &mut it);
            save(scope, &site_in(key), &it);
        }
    },
};

/// Books a claim if it is approved, or takes that back if `sign` is -1.
fn post(scope: &mut Scope<'_>, club: &Club, it: &ExpenseClaim, sign: i64) {
    if it.state() != ExpenseState::Approved {
        return;
    }
    let entry = SiteEntry {
        site_id: club.site_id.clone(),
        currency: club.currency.clone(),
        kind: EntryKind::Claim.into(),
        member_id: it.member_id.clone(),
        by_id: it.by_id.clone(),
        reference: it.id.clone(),
        booked_on: it.spent_on.clone(),
        postings: journal::transfer(
            &format!("{}{}", books::EXPENSES, it.category_id),
            &named(books::CLAIMS, &it.member_id),
            sign * it.amount.cast_signed(),
        ),
        ..SiteEntry::default()
    };
    journal::post(scope, entry);
}

impl Action for ExpenseSubmit {
    type Plan = String;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::name("text", &self.text)?;
        ids::day("spent_on", &self.spent_on)?;
        check_amount("amount", self.amount, 1)?;
        self.attachment.iter().try_for_each(attachments::check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<String, Refusal> {
        let (state, site_id, member_id) = (view.state, &self.site_id, caller.member_id()?);
        let club = club_records::find(state, site_id)
            .filter(|club| !club.currency.is_empty() && rights::belongs(state, member_id, site_id));
        let club = club.ok_or_else(|| not_found(reason!("expense.club")))?;
        bookings::require_past(view, &club, &self.spent_on)?;
        let waiting: Vec<()> = GROUPS.first(state, &format!("{site_id}/{member_id}"), WAITING_MAX);
        ensure(waiting.len() < WAITING_MAX, || {
            exhausted(reason!("expense.count"))
        })?;
        attachments::require_room(view, site_id, self.attachment.iter())?;
        let id = ids::fresh('e', caller);
        ids::require_free(find(state, site_id, &id).is_err())?;
        Ok(id)
    }

    fn execute(self, id: String, scope: &mut Scope<'_>, caller: &Caller) -> String {
        attachments::keep(scope, &self.site_id, &id, self.attachment.as_ref());
        let mut it = ExpenseClaim {
            id,
            member_id: caller.signing_member().id.clone(),
            text: self.text,
            amount: self.amount,
            spent_on: self.spent_on,
            attachment: self.attachment,
            state: ExpenseState::Submitted.into(),
            ..ExpenseClaim::default()
        };
        if scope.has(Change::Credentials) {
            keep_iban(scope, &mut it);
        }
        save(scope, &self.site_id, &it);
        it.id
    }

    fn readers(self, _: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        Some(ActionTexts::new(text_use(
            &self.site_id,
            signer.member_id(),
        )))
    }
}

impl Action for ExpenseWithdraw {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("claim_id", &self.claim_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let member_id = caller.member_id()?;
        let it = find(view.state, &self.site_id, &self.claim_id)?;
        ensure(it.member_id == member_id, unknown)?;
        let is_in_books = matches!(it.state(), ExpenseState::Approved | ExpenseState::Paid);
        ensure(!is_in_books && it.category_id.is_empty(), || {
            precond(reason!("expense.booked"))
        })
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        if scope.has(Change::Credentials) {
            earlier::release(scope, &caller.signing_member().id, &self.claim_id);
        }
        attachments::keep(scope, &self.site_id, &self.claim_id, None);
        scope.delete(key(CLAIMS, &self.site_id, &self.claim_id));
        self.claim_id
    }
}

impl Action for ExpenseDecide {
    type Plan = Box<(Club, ExpenseClaim)>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("claim_id", &self.claim_id)?;
        ids::id_or_none("category_id", &self.category_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        let it = find(view.state, &self.site_id, &self.claim_id)?;
        ensure(it.member_id != caller.member_id()?, || {
            denied(reason!("expense.own"))
        })?;
        ensure(it.state() != ExpenseState::Paid, || {
            precond(reason!("expense.paid"))
        })?;
        if view.has(Change::KnownCategories) && !self.category_id.is_empty() {
            super::settings::require_expense_category(
                view.state,
                &self.site_id,
                &self.category_id,
            )?;
        }
        Ok(Box::new((club, it)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (club, mut it) = *plan;
        it.by_id.clone_from(&caller.signing_member().id);
        post(scope, &club, &it, -1);
        if self.category_id.is_empty() {
            it.set_state(ExpenseState::Declined);
        } else {
            it.set_state(ExpenseState::Approved);
            it.category_id = self.category_id;
        }
        post(scope, &club, &it, 1);
        save(scope, &club.site_id, &it);
        it.id
    }
}
