//! `card.set` and `card.checked`: which account a club uses, and whether its node can read it.

use dctrl_proto::action::Payload;
use dctrl_proto::books::STRIPE;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{CardAccount, CardChecked, CardSet, Refusal};

use super::{may_take_over, not_named, require_account};
use crate::club::bank::for_treasurer;
use crate::club::{dues, payment_accounts, treasury};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::nodes;
use crate::money::card_accounts;

impl Action for CardSet {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::reference("account_id", &self.account_id)?;
        match self.is_on {
            true => ids::id("node", &self.node),
            false => ids::id_or_none("node", &self.node),
        }
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let club = for_treasurer(view, caller, Self::ACTION, &self.site_id)?;
        ensure(
            self.node.is_empty() || club.keepers.contains(&self.node),
            || precond(reason!("card.custodian")),
        )?;
        payment_accounts::require_cards(view, caller, self)
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, caller: &Caller) -> String {
        payment_accounts::cards_set(scope, caller, &self);
        let (site_id, now_ms) = (self.site_id, scope.time_ms());
        let same =
            card_accounts::find(scope, &site_id).filter(|it| it.account_id == self.account_id);
        if same.as_ref().is_none_or(|it| it.is_on != self.is_on) {
            dues::review_club_soon(scope, &site_id);
        }
        let before = same.unwrap_or_else(|| CardAccount {
            site_id: site_id.clone(),
            account_id: self.account_id,
            since_ms: match self.since_ms {
                0 => now_ms,
                since_ms => since_ms,
            },
            ..CardAccount::default()
        });
        let mut account = CardAccount {
            node: self.node,
            is_on: self.is_on,
            takes_guests: self.takes_guests,
            ..before
        };
        if scope.has(Change::Credentials) {
            (account.by_id, account.set_height) =
                (caller.signing_member().id.clone(), scope.height());
        }
        card_accounts::save(scope, account);
        treasury::settings::list_account(scope, &site_id, STRIPE);
        site_id.into()
    }
}

impl Action for CardChecked {
    type Plan = CardAccount;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::reference("account_id", &self.account_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<CardAccount, Refusal> {
        let node = nodes::name(view.state, caller);
        let account = card_accounts::find(view.state, &self.site_id)
            .filter(|it| it.node == node || may_take_over(view.state, it, &node))
            .ok_or_else(not_named)?;
        require_account(&account, &self.account_id)?;
        Ok(match account.node == node {
            true => CardAccount {
                checked_ms: view.time_ms,
                ..account
            },
            // It could not book anything so far, so it has to confirm that later.
            false => CardAccount { node, ..account },
        })
    }

    fn execute(self, account: CardAccount, scope: &mut Scope<'_>, _: &Caller) -> String {
        card_accounts::save(scope, account);
        self.site_id.into()
    }
}
