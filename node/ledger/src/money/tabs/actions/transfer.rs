//! `tab.transfer`: moves money from the signer's tab to another member's.

use dctrl_proto::action::Role;
use dctrl_proto::v1::{MemberId, Refusal, TabTransfer};

use super::request_refund::REFUND_SATS_MIN;
use crate::StateRead;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{denied, ensure, invalid, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members::suspension;
use crate::identity::{foreign_members, members};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{provisional, tabs};

impl Action for TabTransfer {
    /// The sender.
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("to_member_id", &self.to_member_id)?;
        ids::text("text", &self.text)?;
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        let from = caller.member_id()?.to_owned();
        caller.require(&[Role::Member]).or_else(|refusal| {
            let balance = tabs::view(view.state, &from).balance_sats;
            ensure(balance < REFUND_SATS_MIN.signed(), || refusal)
        })?;
        ensure(from != self.to_member_id, || {
            invalid("to_member_id", reason!("tab.self"))
        })?;
        let to = members::find(view.state, &self.to_member_id)
            .ok_or_else(|| not_found(reason!("member/unknown", id = self.to_member_id)))?;
        ensure(suspension::may_act(view.state, &to), || {
            denied(reason!("member.status/merged"))
        })?;
        foreign_members::require_ours(view.state, &self.to_member_id)?;
        members::limits::require(view, caller, self.sats)?;
        tabs::owns(view.state, &PrepaidBalance::tab(&from), self.sats)?;
        tabs::has_room(view.state, &self.to_member_id, self.sats)?;
        Ok(from)
    }

    fn execute(self, from: MemberId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        members::limits::count(scope, caller, self.sats);
        let text = format!(
            "transfer from {from} to {}: {}",
            self.to_member_id, self.text
        );
        let (from, to) = (
            PrepaidBalance::Tab(from),
            PrepaidBalance::tab(&self.to_member_id),
        );
        let between = from.credit();
        prepaid_balance::give(scope, &self.to_member_id, &text, &between, &to, self.sats);
        provisional::crowds::thin_out(scope, &self.to_member_id);
        tabs::emit_record(scope, &from);
        self.to_member_id.into()
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let usage = tabs::texts::usage(state, signer.member_id()?, Some(&self.to_member_id));
        Some(ActionTexts::new(usage))
    }
}
