//! `tab.request_cash`: a member wants cash for what is on the tab.

use dctrl_proto::v1::{MemberId, Refusal, TabRequestCash};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members::{self, limits};
use crate::money::tabs::prepaid_balance::PrepaidBalance;
use crate::money::tabs::{self, payable};

impl Action for TabRequestCash {
    /// Who asks.
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("from_member_id", &self.from_member_id)?;
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        let id = caller.member_id()?;
        members::require(view.state, &self.from_member_id)?;
        limits::require(view, caller, self.sats)?;
        tabs::owns(view.state, &PrepaidBalance::tab(id), self.sats)?;
        Ok(id.to_owned())
    }

    fn execute(self, id: MemberId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        limits::count(scope, caller, self.sats);
        payable::request(scope, &id, &self.from_member_id, self.sats);
        id.into()
    }
}
