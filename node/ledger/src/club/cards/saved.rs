//! Saving a card, removing it, and failing to charge it.

use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    CardDetached, CardFailed, CardFailure, CardRemove, CardSave, Club, DuesInvoice, Refusal,
    SavedCard,
};

use super::{for_node, query, require_account};
use crate::club::dues::{self, invoices};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, exhausted, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::money::card_accounts;

/// How many of a member's removed cards may wait for the provider to remove them too.
const REMOVED_MAX: usize = 20;

fn no_card() -> Refusal {
    not_found(reason!("card.missing"))
}

impl Action for CardSave {
    type Plan = SavedCard;

    fn check(&self) -> Result<(), Refusal> {
        let card = self.card.clone().unwrap_or_default();
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        ids::reference("account_id", &self.account_id)?;
        ids::reference("card.id", &card.id)?;
        ids::reference("card.customer_id", &card.customer_id)?;
        ids::reference("checkout_id", &self.checkout_id)?;
        ids::text("label", &self.label)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SavedCard, Refusal> {
        let (state, site_id, member_id) = (view.state, &self.site_id, &self.member_id);
        let (_, account) = for_node(state, caller, site_id)?;
        require_account(&account, &self.account_id)?;
        // A later card needs a later time, so one far ahead would shut out all others for good.
        ensure(self.checkout_ms <= view.time_ms + DAY_MS, || {
            precond(reason!("card.time"))
        })?;
        let checkout = (self.checkout_ms, self.checkout_id.as_str());
        ensure(
            query::takes_card(state, site_id, member_id, checkout),
            || exists(reason!("card.known")),
        )?;
        let before = card_accounts::card(state, site_id, member_id);
        // Cards of another account are out of the node's reach.
        let before = Some(before).filter(|it| it.account_id == self.account_id);
        let before = before.unwrap_or_default();
        ensure(before.removed.len() < REMOVED_MAX, || {
            exhausted(reason!("card.removed"))
        })?;
        Ok(before)
    }

    fn execute(self, mut before: SavedCard, scope: &mut Scope<'_>, _: &Caller) -> String {
        before.removed.extend(before.card);
        before.removed.retain(|it| Some(it) != self.card.as_ref());
        let saved = SavedCard {
            site_id: self.site_id,
            member_id: self.member_id.clone(),
            account_id: self.account_id,
            card: self.card,
            label: self.label,
            checkout_id: self.checkout_id,
            checkout_ms: self.checkout_ms,
            removed: before.removed,
        };
        card_accounts::save_card(scope, saved);
        dues::review(scope, &self.member_id);
        self.member_id.into()
    }
}

impl Action for CardRemove {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        if *caller.member_id()? != self.member_id {
            caller.may(Self::ACTION, view)?;
            rights::require_admin_key(view.state, caller, &self.site_id, Permission::Cash)?;
        }
        let saved = card_accounts::card(view.state, &self.site_id, &self.member_id);
        ensure(saved.card.is_some(), no_card)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        card_accounts::remove_card(scope, &self.site_id, &self.member_id);
        dues::review(scope, &self.member_id);
        self.member_id.into()
    }
}

impl Action for CardDetached {
    type Plan = SavedCard;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id("member_id", &self.member_id)?;
        ids::reference("card_id", &self.card_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<SavedCard, Refusal> {
        for_node(view.state, caller, &self.site_id)?;
        let saved = card_accounts::card(view.state, &self.site_id, &self.member_id);
        let has_it = (saved.card.iter().chain(&saved.removed)).any(|it| it.id == self.card_id);
        ensure(has_it, no_card)?;
        Ok(saved)
    }

    fn execute(self, mut saved: SavedCard, scope: &mut Scope<'_>, _: &Caller) -> String {
        saved.removed.retain(|it| it.id != self.card_id);
        if saved.card.take_if(|it| it.id == self.card_id).is_some() {
            saved.label.clear();
        }
        card_accounts::save_card(scope, saved);
        dues::review(scope, &self.member_id);
        self.member_id.into()
    }
}

impl Action for CardFailed {
    type Plan = Box<(Club, DuesInvoice)>;

    fn check(&self) -> Result<(), Refusal> {
        ids::text("invoice_id", &self.invoice_id)?;
        ids::reference("card_id", &self.card_id)?;
        if !self.payment_id.is_empty() {
            ids::reference("payment_id", &self.payment_id)?;
        }
        ensure(self.failure() != CardFailure::Unspecified, || {
            invalid("failure", reason!("card.failure"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let invoice = invoices::find(view.state, &self.invoice_id)?;
        let (club, _) = for_node(view.state, caller, &invoice.site_id)?;
        let is_awaited = invoice.card.iter().any(|it| {
            it.card_id == self.card_id
                && (self.payment_id.is_empty() || it.payment_id != self.payment_id)
        });
        ensure(invoice.is_card_due() && is_awaited, || {
            precond(reason!("card.charge"))
        })?;
        Ok(Box::new((club, invoice)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let (club, invoice) = *plan;
        let (member_id, today) = (
            invoice.member_id.clone(),
            club.clocks().day(scope.time_ms()),
        );
        dues::card::failed(scope, invoice, &self, today);
        dues::review(scope, &member_id);
        self.invoice_id
    }
}
