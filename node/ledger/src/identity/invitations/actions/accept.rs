//! `invitation.accept`: become a member, or get further roles.

use dctrl_proto::member_key::{invitation_id, invitation_proof_bytes};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    FederationPart, InvitationAccept, IssuedInvitation, Member, MemberId, MemberStatus, Refusal,
    SiteMember,
};

use crate::StateRead;
use crate::core::caller::{Caller, Principal, limits};
use crate::core::keys::text;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::{denied, ensure, exists, unauth};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{decided, former_keys, ids, public_key, signatures, tables};
use crate::identity::credentials::devices;
use crate::identity::invitations::{self, ACCEPTED, issue};
use crate::identity::members::{self, all_keys, suspension};
use crate::identity::sites::{offices, people, rights};
use crate::identity::{club_records, foreign_members, responsibility};

/// A member's record and roles after accepting.
pub(crate) struct Joined {
    member: Member,
    at_site: Option<SiteMember>,
    /// If they get their first key, the operator whose quota they count for.
    counts_for: Option<MemberId>,
}

/// The operator who is responsible for the people whom an invitation lets in.
fn responsible(view: &View<'_>, caller: &Caller) -> MemberId {
    let IssuedInvitation {
        invitation,
        made_by,
        ..
    } = tables::must(invitations::find(view.state, &invitation_id(&caller.key)));
    match invitation.unwrap_or_default().site_id {
        site_id if site_id.is_empty() => made_by,
        site_id => responsibility::for_site(view.state, &site_id),
    }
}

fn accepted(caller: &Caller, member_id: &MemberId) -> Vec<u8> {
    text(
        ACCEPTED,
        &format!("{}/{member_id}", invitation_id(&caller.key)),
    )
}

/// Whether the invitation gives a listed club member their first key. It has to name them, and come
/// from somebody who manages that club's people.
fn is_first_key(view: &View<'_>, caller: &Caller, member: &Member) -> bool {
    let issued = tables::must(invitations::find(view.state, &invitation_id(&caller.key)));
    let site_id = club_records::site_of(view.state, &member.id);
    !members::has_signed_in(view.state, member)
        && member.status() == MemberStatus::Active
        && member.roles == ["member"]
        && issued
            .invitation
            .is_some_and(|one| one.member_id == member.id)
        && rights::has(view.state, &issued.made_by, &site_id, Permission::People)
}

fn newcomer(
    view: &View<'_>,
    caller: &Caller,
    accept: &InvitationAccept,
) -> Result<Member, Refusal> {
    let issued = tables::must(invitations::find(view.state, &invitation_id(&caller.key)));
    let is_guest = issue::is_of_guest(
        view.state,
        &issued.made_by,
        &issued.invitation.unwrap_or_default(),
    );
    let listed = members::find(view.state, &accept.member_id);
    ensure(
        is_guest
            || listed
                .as_ref()
                .is_none_or(|one| is_first_key(view, caller, one)),
        || exists(reason!("member.id/taken_choose")),
    )?;
    ensure(Principal::find(view.state, &accept.key).is_none(), || {
        exists(reason!("member.key/member"))
    })?;
    former_keys::require_own(
        view,
        &accept.key,
        &Principal::Member(accept.member_id.clone()),
    )?;
    if let Some(guest) = listed.filter(|_| is_guest) {
        return Ok(foreign_members::with_key(guest, &accept.key, view.time_ms));
    }
    Ok(Member {
        id: accept.member_id.clone(),
        name: accept.name.clone(),
        key: accept.key.clone(),
        roles: vec!["member".to_owned()],
        status: MemberStatus::Active.into(),
        keys: Vec::new(),
    })
}

/// Records who has given the roles, and who could have taken a listed member's first key.
fn record(scope: &mut Scope<'_>, caller: &Caller, id: &MemberId, row: Option<&SiteMember>) {
    let issued = tables::must(invitations::find(scope, &invitation_id(&caller.key)));
    let maker = invitations::authority::maker(scope, &issued);
    if let Some(row) = row {
        offices::record(scope, row, &maker);
    }
    let is_listed = members::find(scope, id).is_some_and(|it| it.key.is_empty());
    if is_listed && !foreign_members::is_foreign(scope, id) {
        devices::record_first_key(scope, id, &club_records::site_of(scope, id), &maker);
    }
}

impl Action for InvitationAccept {
    /// `None` if they have already accepted this invitation.
    type Plan = Option<Joined>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        ids::name("name", &self.name)?;
        public_key::check("key", &self.key)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, id) = (view.state, &self.member_id);
        let bytes = invitation_proof_bytes(&tables::meta(state).cluster, &caller.key, id);
        ensure(signatures::holds(&self.key, &bytes, &self.proof), || {
            unauth(reason!("key.proof/invitation"))
        })?;
        let known = members::find(state, id).filter(|member| {
            all_keys(member).any(|key| *key == self.key) && limits(member, &self.key).is_none()
        });
        ensure(
            known
                .iter()
                .all(|member| suspension::may_act(state, member)),
            || denied(reason!("member.status/inactive")),
        )?;
        if known.is_some() && state.get(&accepted(caller, id)).is_some() {
            return Ok(None);
        }
        decided::require_running(view, FederationPart::SignIns)?;
        let invitation = issue::open_invitation(state, &caller.key, view.time_ms)?;
        ensure(
            invitation.member_id.is_empty() || invitation.member_id == *id,
            || denied(reason!("invitation.other")),
        )?;

        invitations::authority::require_unbanned(view, &invitation, id)?;
        if invitation.operator || !invitation.site_id.is_empty() {
            foreign_members::require_ours(state, id)?;
        }
        let is_new =
            known.is_none() && !invitation.operator && !foreign_members::is_foreign(state, id);
        let counts_for = is_new.then(|| responsible(view, caller));
        if let Some(operator_id) = &counts_for {
            members::QUOTA.require(view, operator_id)?;
        }
        // Accepting a guest role is not consent to making the site one's home.
        let is_visit =
            known.is_some() && invitation.roles == ["guest"] && responsibility::is_enforced(view);
        let mut member = known.map_or_else(|| newcomer(view, caller, self), Ok)?;
        if invitation.operator && !member.roles.iter().any(|role| role == "operator") {
            member.roles.push("operator".to_owned());
        }
        let mut at_site = None;
        if !invitation.site_id.is_empty() {
            let mut row = people::with(state, &invitation.site_id, id, &invitation.roles);
            row.home |= !is_visit && people::home(state, id).is_empty();
            people::require_fit(view, &row)?;
            at_site = Some(row);
        }
        Ok(Some(Joined {
            member,
            at_site,
            counts_for,
        }))
    }

    fn execute(self, joined: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        if let Some(Joined {
            member,
            at_site,
            counts_for,
        }) = joined
        {
            if let Some(operator_id) = counts_for {
                members::QUOTA.take(scope, &member.id, &operator_id);
                if at_site.is_none() && people::home(scope, &member.id).is_empty() {
                    responsibility::assign_member(scope, &member.id, &operator_id);
                }
            }
            if scope.has(Change::Credentials) {
                record(scope, caller, &member.id, at_site.as_ref());
            }
            members::save(scope, member);
            if let Some(row) = at_site {
                people::save(scope, row);
            }
            let mut issued = tables::must(invitations::find(scope, &invitation_id(&caller.key)));
            issued.used += 1;
            invitations::save(scope, issued);
            scope.put_bytes(accepted(caller, &self.member_id), &[]);
        }
        self.member_id.into()
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let Principal::Invitation(invitation_id) = signer else {
            return None;
        };
        let invitation = invitations::find(state, invitation_id).ok()?.invitation?;
        let id = &self.member_id;
        let has_key = members::find(state, id).is_some_and(|one| !one.key.is_empty());
        Some(ActionTexts {
            are_ignored: has_key || foreign_members::is_foreign(state, id),
            ..ActionTexts::new(TextUse::profile(&invitation.site_id, id, true))
        })
    }
}
