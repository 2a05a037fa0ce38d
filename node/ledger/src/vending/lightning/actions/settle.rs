//! `lightning.settle`: an operator pays from the tab what shares have not paid off.

use dctrl_proto::v1::{LightningSettle, MemberId, Refusal};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::money::debts::settle;
use crate::money::debts::unbacked::First;
use crate::money::tabs;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::vending::lightning::{debt, takers};

impl Action for LightningSettle {
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        let id = caller.member_id()?;
        let owed = debt::owed_sats(view.state, id);
        ensure(self.sats <= owed, || {
            precond(reason!("lightning.debt", owed, sats = self.sats))
        })?;
        members::limits::require(view, caller, self.sats)?;
        tabs::owns(view.state, &PrepaidBalance::tab(id), self.sats)?;
        settle::require_backed(view, id, self.sats, First::Backed)?;
        Ok(id.to_owned())
    }

    fn execute(self, id: MemberId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        members::limits::count(scope, caller, self.sats);
        prepaid_balance::spend(
            scope,
            &id,
            settle::LIGHTNING_TEXT,
            &PrepaidBalance::tab(&id),
            &debt::owed(&id),
            self.sats,
        );
        takers::refresh(scope, &id);
        id.into()
    }
}
