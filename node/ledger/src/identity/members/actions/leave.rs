//! `member.leave`: a member leaves the federation once they owe nothing.

use dctrl_proto::action::Role;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    MemberLeave, MemberStatus, Membership, Refusal, Sats, SignedSats, SiteMember,
};

use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members::suspension::{self, Origin};
use crate::identity::sites::people;
use crate::identity::{club_records, members, responsibility};

impl Action for MemberLeave {
    /// The member's rows at each of their sites, with the roles cleared.
    type Plan = Vec<SiteMember>;

    fn check(&self) -> Result<(), Refusal> {
        Ok(())
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        if caller.signing_member().status() == MemberStatus::Left {
            caller.require(&[Role::Member])?;
        }
        caller.require_full()?;
        ensure(
            !caller.has(Role::Operator) && !caller.has(Role::Copayer),
            || denied(reason!("member.together/leave")),
        )?;
        let id = caller.member_id()?;
        let is_free = |one: Membership| one.standing().has_ended() && one.open.is_empty();
        ensure(
            club_records::membership(view.state, id)
                .ok()
                .is_none_or(is_free),
            || precond(reason!("member.club")),
        )?;
        view.features()
            .try_for_each(|it| (it.blocks_member_leaving)(view.state, id))?;
        let tab = members::tab(view.state, id);
        let is_square = tab.balance_sats >= SignedSats::ZERO && tab.debt_sats == Sats::ZERO;
        if view.has(Change::GiftsDelayNothing) {
            // Anybody can pay into a tab, and a former member can still take their money out.
            ensure(is_square, || precond(reason!("member.tab/owed")))?;
        } else {
            ensure(is_square && tab.balance_sats == SignedSats::ZERO, || {
                precond(reason!("member.tab/not_zero"))
            })?;
        }
        let mut rows = people::of(view.state, id);
        for row in &mut rows {
            row.roles.clear();
            people::require_fit(view, row)?;
        }
        Ok(rows)
    }

    fn execute(self, rows: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        for row in rows {
            people::save(scope, row);
        }
        let mut member = caller.signing_member().clone();
        member.set_status(MemberStatus::Left);
        let id = member.id.clone();
        responsibility::forget_member(scope, &id);
        suspension::save(scope, member, Origin::Other);
        id.into()
    }
}
