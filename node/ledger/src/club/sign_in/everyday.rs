//! `key.issue` and `everyday.set`: keys that somebody else vouches for.

use dctrl_proto::action::Role;
use dctrl_proto::member_key::{EVERYDAY_KEY_MS, LINK_MS};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Club, EverydaySet, KeyIssue, KeyLimits, KeyOrigin, MailKind, Member, MemberId, MemberKey,
    Refusal, SiteId,
};

use super::{drop_oldest, is_fresh, save, signing_in};
use crate::core::caller::{Caller, has_role};
use crate::core::money::SATS_MAX;
use crate::core::refuse::{denied, ensure, exhausted, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, public_key};
use crate::identity::credentials::devices;
use crate::identity::members::limits::PerDay;
use crate::identity::persons::{self, custodians};
use crate::identity::sites::rights;
use crate::identity::{club_records, foreign_members, members, responsibility};
use crate::jobs::email;

/// Everyday keys of one member. The oldest makes room.
const KEYS_MAX: usize = 4;

/// Each of these sends an urgent email.
fn by_staff(member_id: &MemberId) -> PerDay {
    PerDay::new(member_id, "sign-in", 3)
}

/// Refuses another operator's club that the member has only applied to, or has left.
fn require_belonging(
    view: &View<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    let state = view.state;
    let belongs = club_records::membership(state, member_id).is_ok_and(|one| one.standing().runs())
        || responsibility::for_member(state, member_id) == responsibility::for_site(state, site_id);
    ensure(belongs || !responsibility::is_enforced(view), || {
        denied(reason!("sign_in.club"))
    })
}

/// Whether a former member has given up even their role as the club's guest.
fn has_gone(view: &View<'_>, member_id: &MemberId, site_id: &SiteId) -> bool {
    club_records::membership(view.state, member_id).is_ok_and(|one| one.standing().has_ended())
        && rights::roles(view.state, member_id, site_id).is_empty()
}

/// Refuses a signer who has no say about this member, and says how the key has come about.
fn origin(
    view: &View<'_>,
    caller: &Caller,
    club: Option<&Club>,
    issue: &KeyIssue,
) -> Result<KeyOrigin, Refusal> {
    let (state, id) = (view.state, &issue.member_id);
    if !caller.has(Role::Node) {
        let may = |club: &Club| {
            caller.member_id() != Ok(id)
                && !has_gone(view, id, &club.site_id)
                && rights::may_assist(view, caller, &club.site_id, Permission::Invite, id)
        };
        ensure(club.is_some_and(may), || {
            denied(reason!("site.permission/sign_in"))
        })?;
        ensure(by_staff(id).allows(view), || {
            exhausted(reason!("sign_in.count"))
        })?;
        return Ok(KeyOrigin::Staff);
    }
    custodians::require_named(state, caller, club)?;
    ensure(persons::person(state, id).has_mail(), || {
        precond(reason!("sign_in.address"))
    })?;
    persons::addresses::require_vouched(view, id)?;
    let last_ms = members::sign_in_state(state, id).link_ms;
    ensure(is_fresh(view, issue.requested_ms, last_ms, LINK_MS), || {
        precond(reason!("sign_in.link"))
    })?;
    super::authority::of_link(view, caller, issue)
}

impl Action for KeyIssue {
    /// The member with the new key.
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        public_key::check("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        let (state, id) = (view.state, &self.member_id);
        let site_id = club_records::site_of(state, id);
        let origin = origin(
            view,
            caller,
            club_records::find(state, &site_id).as_ref(),
            self,
        )?;
        let mut member = signing_in(view, id, &self.key)?;
        foreign_members::require_ours(state, id)?;
        ensure(
            !has_role(&member, Role::Operator) && !has_role(&member, Role::Copayer),
            || denied(reason!("sign_in.officer")),
        )?;
        require_belonging(view, id, &site_id)?;
        ensure(!members::sign_in_state(state, id).disabled, || {
            denied(reason!("sign_in.disabled"))
        })?;
        if !members::has_signed_in(state, &member) {
            members::QUOTA.require(view, &responsibility::for_site(state, &site_id))?;
        }
        if member.keys.iter().filter(|one| one.is_everyday()).count() >= KEYS_MAX {
            drop_oldest(&mut member, MemberKey::is_everyday);
        }
        let until_ms = Some(self.until_ms).filter(|ms| *ms > 0).unwrap_or(u64::MAX);
        member.keys.push(MemberKey {
            key: self.key.clone(),
            limits: Some(KeyLimits {
                expires_at_ms: until_ms.min(view.time_ms + EVERYDAY_KEY_MS),
                ..KeyLimits::default()
            }),
            since_ms: view.time_ms,
            origin: origin.into(),
            ..MemberKey::default()
        });
        Ok(member)
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let site_id = club_records::site_of(scope, &member.id);
        if !members::has_signed_in(scope, &member) {
            members::QUOTA.take(
                scope,
                &member.id,
                &responsibility::for_site(scope, &site_id),
            );
        }
        super::authority::record(scope, caller, &site_id, &self);
        if let Some(helper) = &caller.member {
            by_staff(&member.id).count(scope);
            email::enqueue(scope, &member.id, &site_id, MailKind::SignedIn, &helper.id);
        }
        save(scope, member, |state| {
            state.had_everyday_key = true;
            if caller.has(Role::Node) {
                state.link_ms = self.requested_ms;
            }
        })
    }
}

impl Action for EverydaySet {
    type Plan = Member;

    fn check(&self) -> Result<(), Refusal> {
        ensure(self.day_sats_max <= SATS_MAX, || {
            invalid("day_sats_max", reason!("key.sats"))
        })
    }

    fn guard(&self, _: &View<'_>, caller: &Caller) -> Result<Member, Refusal> {
        caller.require_full()?;
        let mut member = caller.signing_member().clone();
        member
            .keys
            .retain(|one| !(self.disabled && one.is_everyday()));
        Ok(member)
    }

    fn execute(self, member: Member, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if self.disabled && scope.has(Change::Credentials) {
            devices::save_after_loss(scope, member.clone(), &caller.key);
        }
        save(scope, member, |state| {
            (state.disabled, state.day_sats_max) = (self.disabled, Some(self.day_sats_max));
        })
    }
}
