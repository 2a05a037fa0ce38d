//! When an invitation can be made, and as long as what it holds.

use dctrl_proto::member_key::invitation_id;
use dctrl_proto::site::{Permission, is_admin_role};
use dctrl_proto::v1::{Invitation, IssuedInvitation, MemberId, Refusal};

use crate::StateRead;
use crate::core::caller::{Principal, hold_key};
use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure, exists, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::{former_keys, ids, public_key};
use crate::identity::members::suspension;
use crate::identity::sites::{people, rights};
use crate::identity::{foreign_members, invitations, members};

/// People whom one invitation lets in.
const USES_MAX: u32 = 1000;
/// How long it is good at most.
const AHEAD_MS_MAX: u64 = 366 * DAY_MS;

/// Refuses what is wrong in itself.
pub(super) fn check(invitation: &Invitation) -> Result<(), Refusal> {
    public_key::check("invitation.key", &invitation.key)?;
    ids::id_or_none("invitation.site_id", &invitation.site_id)?;
    ids::id_or_none("invitation.member_id", &invitation.member_id)?;
    people::check_roles("invitation.roles", &invitation.roles)?;
    ensure(
        invitation.site_id.is_empty() == invitation.roles.is_empty(),
        || invalid("invitation.roles", reason!("invitation.roles")),
    )?;
    let most = if invitation.member_id.is_empty() {
        USES_MAX
    } else {
        1
    };
    ensure((1..=most).contains(&invitation.uses), || {
        invalid(
            "invitation.uses",
            reason!("invitation.uses", max = USES_MAX),
        )
    })
}

/// Refuses what cannot be made now, by whomever.
pub(crate) fn require_new(view: &View<'_>, invitation: &Invitation) -> Result<(), Refusal> {
    let ahead_ms = invitation.expires_at_ms.saturating_sub(view.time_ms);
    ensure((1..=AHEAD_MS_MAX).contains(&ahead_ms), || {
        precond(reason!("invitation.expiry"))
    })?;
    let is_free = Principal::find(view.state, &invitation.key).is_none()
        && invitations::find(view.state, &invitation_id(&invitation.key)).is_err();
    ensure(is_free, || exists(reason!("invitation.key")))?;
    let who = Principal::Invitation(invitation_id(&invitation.key));
    former_keys::require_own(view, &invitation.key, &who)
}

/// Refuses what the operators cannot decide on.
pub(crate) fn check_decided(view: &View<'_>, invitation: &Invitation) -> Result<(), Refusal> {
    check(invitation)?;
    let fits =
        invitation.operator && !invitation.member_id.is_empty() && invitation.site_id.is_empty();
    ensure(fits, || {
        invalid("decision.kind.invitation", reason!("invitation.operator"))
    })?;
    require_new(view, invitation)
}

/// What it takes at the invitation's site to make it.
pub(super) fn permission(invitation: &Invitation) -> Permission {
    match invitation.roles.iter().any(|role| is_admin_role(role)) {
        true => Permission::People,
        false => Permission::Invite,
    }
}

/// Whether it is the one by which a partner's member lets a device in here.
pub(super) fn is_of_guest(
    state: &dyn StateRead,
    made_by: &MemberId,
    invitation: &Invitation,
) -> bool {
    invitation.member_id == made_by && foreign_members::guest(state, made_by).is_some()
}

/// Makes it, and says its id.
pub(crate) fn carry_out(
    scope: &mut Scope<'_>,
    invitation: Invitation,
    made_by: &MemberId,
) -> String {
    let id = invitation_id(&invitation.key);
    hold_key(
        scope,
        &Principal::Invitation(id.clone()),
        &[],
        &invitation.key,
    );
    let issued = IssuedInvitation {
        id: id.clone(),
        invitation: Some(invitation),
        made_by: made_by.to_owned(),
        ..IssuedInvitation::default()
    };
    invitations::save(scope, issued);
    id
}

/// The invitation with this key, if it can be accepted at `time_ms`.
///
/// # Errors
/// If the invitation does not exist or is no longer valid.
pub fn open_invitation(
    state: &dyn StateRead,
    key: &[u8],
    time_ms: u64,
) -> Result<Invitation, Refusal> {
    let issued = invitations::find(state, &invitation_id(key))?;
    let invitation = issued.invitation.filter(|one| one.key == key);
    let invitation = invitation.ok_or_else(invitations::unknown)?;

    ensure(!issued.cancelled, || {
        precond(reason!("invitation.cancelled"))
    })?;
    ensure(issued.used < invitation.uses, || {
        precond(reason!("invitation.used"))
    })?;
    ensure(time_ms < invitation.expires_at_ms, || {
        precond(reason!("invitation.expired"))
    })?;
    // Who has lost a right cannot come back by an invitation that they made before.
    let stands =
        members::find(state, &issued.made_by).is_some_and(|by| match invitation.site_id.as_str() {
            "" => members::is_operator(&by) || is_of_guest(state, &issued.made_by, &invitation),
            _ => {
                suspension::may_act(state, &by)
                    && rights::has(state, &by.id, &invitation.site_id, permission(&invitation))
            }
        });
    ensure(stands, || denied(reason!("invitation.maker")))?;
    Ok(invitation)
}
