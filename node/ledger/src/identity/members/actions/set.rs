//! `member.set`: register a member or change their name, key, roles or status.
//!
//! One operator can do this alone, except for changes that could take over an account: replacing an
//! existing key, or changing who is an operator or copayer. Those go through `decisions`.

use dctrl_proto::action::{Payload, Role};
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Member, MemberSet, MemberStatus, Refusal, SiteId};

use crate::StateRead;
use crate::core::caller::{Caller, MEMBER_ROLES, Principal, has_role};
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{denied, ensure, exists, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::wording::quoted;
use crate::core::{former_keys, ids, public_key};
use crate::identity::credentials::{Maker, devices};
use crate::identity::members::change::Update;
use crate::identity::members::{self, is_operator};
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, responsibility};

/// Validates a member's record without reading the state.
pub(crate) fn check_member(at: &str, member: &Member) -> Result<(), Refusal> {
    ids::id(&format!("{at}.id"), &member.id)?;
    ids::text(&format!("{at}.name"), &member.name)?;
    ids::bytes32(&format!("{at}.key"), &member.key)?;
    for (position, role) in member.roles.iter().enumerate() {
        let field = format!("{at}.roles[{position}]");
        ensure(MEMBER_ROLES.iter().any(|(name, _)| name == role), || {
            let known = MEMBER_ROLES.map(|(name, _)| name).join(", ");
            invalid(
                field.clone(),
                reason!("member.role/unknown", role = quoted(role), known),
            )
        })?;
        ensure(!member.roles[..position].contains(role), || {
            invalid(field, reason!("member.role/duplicate", role = quoted(role)))
        })?;
    }
    ensure(member.status() != MemberStatus::Unspecified, || {
        invalid(format!("{at}.status"), reason!("member.status/missing"))
    })
}

/// Refuses changes that need a majority of the operators.
pub(super) fn require_alone(before: Option<&Member>, after: &Member) -> Result<(), Refusal> {
    let key = before.is_none_or(|before| before.key == after.key);
    ensure(key, || denied(reason!("member.together/key")))?;
    for role in [Role::Operator, Role::Copayer] {
        let was = before.is_some_and(|before| has_role(before, role));
        let same = was == has_role(after, role)
            && (!was || before.is_some_and(|before| before.status == after.status));
        ensure(same, || denied(reason!("member.together/role")))?;
    }
    Ok(())
}

impl Action for MemberSet {
    /// The update, and the home site if the member is new.
    type Plan = (Update, Option<SiteId>);

    fn check(&self) -> Result<(), Refusal> {
        let member = self
            .member
            .as_ref()
            .ok_or_else(|| invalid("member", reason!("member/missing")))?;
        ids::id_or_none("home_site_id", &self.home_site_id)?;
        check_member("member", member)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut member = self.member.clone().unwrap_or_default();
        let key_owner = Principal::find(view.state, &member.key);
        let own = Principal::Member(member.id.clone());
        ensure(key_owner.is_none_or(|key_owner| key_owner == own), || {
            exists(reason!("member.key/taken"))
        })?;
        former_keys::require_own(view, &member.key, &own)?;
        let is_another = |other: &Member| other.id != member.id && is_operator(other);
        let has_operator = is_operator(&member)
            || caller.member.iter().any(is_another)
            || members::operators(view.state).iter().any(is_another);
        ensure(has_operator, || precond(reason!("member.operator")))?;
        let before = members::find(view.state, &member.id);
        if self.keep_name {
            member.name = before
                .as_ref()
                .map(|one| one.name.clone())
                .unwrap_or_default();
        }
        require_alone(before.as_ref(), &member)?;
        rights::require_at_home(view.state, caller, Self::ACTION, &member.id)?;
        if !member.name.is_empty() && before.as_ref().is_none_or(|one| one.name != member.name) {
            ids::member_name("member.name", &member.name)?;
        }
        if before.is_none() {
            public_key::check_harmless("member.key", &member.key)?;
        }
        let home = home(view, caller, self, before.is_none())?;
        // Members change their further keys themselves.
        member.keys = before.iter().flat_map(|one| one.keys.clone()).collect();
        Ok((Update::new(view, caller, before.as_ref(), member)?, home))
    }

    fn execute(self, (change, home): Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, by) = (
            self.member.unwrap_or_default().id,
            &caller.signing_member().id,
        );
        let is_new = members::find(scope, &id).is_none();
        if is_new {
            members::QUOTA.take(scope, &id, by);
        }
        let subject = change.carry_out(scope, caller);
        match home {
            Some(site_id) => {
                people::welcome(scope, &site_id, &id);
                devices::record_first_key(scope, &id, &site_id, &Maker::of(caller));
            }
            None if is_new => responsibility::assign_member(scope, &id, by),
            None => {}
        }
        subject
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let own = signer.member_id()?;
        let id = self.member?.id;
        let before = members::find(state, &id);
        let site_id = match &before {
            Some(_) => club_records::site_of(state, &id),
            None if self.home_site_id.is_empty() => {
                people::default_home(state, own).unwrap_or_default()
            }
            None => self.home_site_id,
        };
        Some(ActionTexts::changing(
            TextUse::profile(&site_id, &id, true),
            before,
        ))
    }
}

/// The home that a new member gets, if the signer has a site.
fn home(
    view: &View<'_>,
    caller: &Caller,
    set: &MemberSet,
    is_new: bool,
) -> Result<Option<SiteId>, Refusal> {
    let (state, named) = (view.state, &set.home_site_id);
    if !is_new {
        let stays = |member: &Member| people::home(state, &member.id) == named;
        return ensure(named.is_empty() || set.member.iter().any(stays), || {
            precond(reason!("member.home"))
        })
        .map(|()| None);
    }
    members::QUOTA.require(view, caller.member_id()?)?;
    if named.is_empty() {
        return Ok(people::default_home(state, caller.member_id()?));
    }
    rights::known_site(state, caller, named)?;
    rights::require_permission(state, caller, named, Permission::People)?;
    Ok(Some(named.clone()))
}
