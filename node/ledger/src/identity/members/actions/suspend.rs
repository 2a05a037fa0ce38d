//! `member.suspend`: a member's home site suspends or reinstates them.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{MemberEvent, MemberStatus, MemberSuspend, Refusal};

use super::set::require_alone;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members;
use crate::identity::members::change::Update;
use crate::identity::sites::rights;

impl Action for MemberSuspend {
    type Plan = Update;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Update, Refusal> {
        rights::require_at_home(view.state, caller, Self::ACTION, &self.member_id)?;
        let before = members::require(view.state, &self.member_id)?;
        ensure(
            before.status() != MemberStatus::Left && before.id != caller.member_id()?,
            || precond(reason!("member.suspend")),
        )?;
        let mut member = before.clone();
        member.set_status(if self.lift {
            MemberStatus::Active
        } else {
            MemberStatus::Suspended
        });
        require_alone(Some(&before), &member)?;
        Update::new(view, caller, Some(&before), member)
    }

    fn execute(self, change: Update, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let status = |scope: &Scope<'_>| members::find(scope, &self.member_id).map(|it| it.status);
        let before = status(scope);
        let subject = change.carry_out(scope, caller);
        if status(scope) != before {
            let kind = if self.lift { "reinstated" } else { "suspended" };
            members::record_change(
                scope,
                &MemberEvent::new(kind, &self.member_id, &caller.signing_member().id),
            );
        }
        subject
    }
}
