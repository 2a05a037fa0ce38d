//! What people wait for: a place in the club, or the erasure of their data.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{ErasureRequest, MemberEvent, Membership, MembershipWait, Refusal, Standing};

use super::history;
use crate::club::clubs;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;
use crate::identity::sites::rights;

impl Action for MembershipWait {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Membership, Refusal> {
        rights::require(
            view.state,
            caller,
            Self::ACTION,
            &club_records::site_of(view.state, &self.member_id),
        )?;
        let membership = club_records::membership(view.state, &self.member_id)?;
        ensure(
            membership.standing() == Standing::Applied && !membership.is_waiting,
            || precond(reason!("membership.waiting")),
        )?;
        Ok(Membership {
            is_waiting: true,
            ..membership
        })
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, caller: &Caller) -> String {
        clubs::keep(scope, &membership);
        history::record(
            scope,
            MemberEvent::new("waiting", &self.member_id, &caller.signing_member().id),
        );
        self.member_id.into()
    }
}

impl Action for ErasureRequest {
    type Plan = Membership;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Membership, Refusal> {
        caller.require_no_staff_key()?;
        let mut membership = club_records::membership(view.state, caller.member_id()?)?;
        club_records::require_unreleased(&membership)?;
        ensure(
            membership.erasure_asked_on.is_empty() != self.withdraw,
            || precond(reason!("membership.same")),
        )?;
        let today = club_records::zone(view.state, &membership.site_id).day(view.time_ms);
        membership.erasure_asked_on = if self.withdraw {
            String::new()
        } else {
            today.to_string()
        };
        Ok(membership)
    }

    fn execute(self, membership: Membership, scope: &mut Scope<'_>, _: &Caller) -> String {
        clubs::keep(scope, &membership);
        let kind = if self.withdraw {
            "erasure-withdrawn"
        } else {
            "erasure-asked"
        };
        history::record(
            scope,
            MemberEvent::new(kind, &membership.member_id, &membership.member_id),
        );
        membership.member_id.into()
    }
}
