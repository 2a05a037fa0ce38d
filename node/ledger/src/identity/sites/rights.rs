//! Checks what somebody may do and see at a site. A role also applies at all sites below its own.

use std::collections::BTreeSet;

use dctrl_proto::action::{Description, Role};
use dctrl_proto::site::{Permission, ROLES, is_admin_role, permits};
use dctrl_proto::v1::{Machine, MachineId, MemberId, Refusal, Site, SiteId};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::View;
use crate::identity::members::suspension;
use crate::identity::sites::{self, lineage, people};
use crate::identity::{foreign_members, machine_records, members};

/// Maximum number of members, per role and site, who are emailed about an alarm or a contract.
const NOTIFIED_MAX: usize = 100;

/// A member's roles at a site, including those inherited from the sites above it.
pub(crate) fn roles(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> Vec<String> {
    let own = |site: Site| people::find(state, &site.id, member_id).roles;
    let all: BTreeSet<String> = lineage(state, site_id).flat_map(own).collect();
    all.into_iter().collect()
}

/// Whether a member has a permission at a site and is not suspended there.
pub(crate) fn has(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
    permission: Permission,
) -> bool {
    permits(&roles(state, member_id, site_id), permission)
        && !suspension::holds_at(state, member_id, site_id)
}

/// Like `has`, but also false if the member has left or is suspended everywhere.
pub(crate) fn has_while_active(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
    permission: Permission,
) -> bool {
    has(state, member_id, site_id, permission)
        && members::find(state, member_id).is_some_and(|one| suspension::may_act(state, &one))
}

/// Whether somebody may see a site's members-only content. Partners' guests may only buy and enter.
pub(crate) fn belongs(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> bool {
    has_while_active(state, member_id, site_id, Permission::Tab)
        && !foreign_members::is_foreign(state, member_id)
}

/// The members to notify about a matter that needs this permission at a site.
pub(crate) fn holders(
    view: &View<'_>,
    site_id: &SiteId,
    permission: Permission,
) -> BTreeSet<MemberId> {
    let mut found = BTreeSet::new();
    for site in lineage(view.state, site_id) {
        for (role, _) in ROLES.iter().filter(|(_, all)| all.contains(&permission)) {
            let rows = people::in_role(view.state, &site.id, role, NOTIFIED_MAX);
            found.extend(rows.into_iter().map(|row| row.member_id));
        }
    }
    found
}

/// Whether a member has a permission at any site.
pub(crate) fn has_somewhere(
    state: &dyn StateRead,
    member_id: &MemberId,
    permission: Permission,
) -> bool {
    people::usable(state, member_id)
        .iter()
        .any(|row| permits(&row.roles, permission))
}

/// The top-level sites at or below which a member has a permission.
pub(crate) fn tops(
    state: &dyn StateRead,
    member_id: &MemberId,
    permission: Permission,
) -> BTreeSet<SiteId> {
    let rows = people::usable(state, member_id)
        .into_iter()
        .filter(|row| permits(&row.roles, permission));
    rows.filter_map(|row| Some(lineage(state, &row.site_id).last()?.id))
        .collect()
}

/// Whether the site or any site above it is private.
pub(crate) fn is_private(state: &dyn StateRead, site_id: &SiteId) -> bool {
    lineage(state, site_id).any(|site| site.private)
}

/// Whether a site is visible to a member, or to a stranger if `member_id` is `None`.
pub(crate) fn is_shown(
    state: &dyn StateRead,
    member_id: Option<&MemberId>,
    site_id: &SiteId,
) -> bool {
    !is_private(state, site_id) || member_id.is_some_and(|id| !roles(state, id, site_id).is_empty())
}

/// Whether a site is visible to the caller. Operators see every site, since they store the whole
/// state anyway. A node counts as a stranger, because it signs on behalf of strangers.
fn knows(state: &dyn StateRead, caller: &Caller, site_id: &SiteId) -> bool {
    caller.has(Role::Operator)
        || caller.has(Role::Machine)
        || is_shown(state, caller.member_id().ok(), site_id)
}

/// Checks that the caller has a permission at a site. The refusal reveals nothing about the site.
pub(crate) fn require_permission(
    state: &dyn StateRead,
    caller: &Caller,
    site_id: &SiteId,
    permission: Permission,
) -> Result<(), Refusal> {
    let id = caller.member_id()?;
    if suspension::holds_at(state, id, site_id) {
        caller.require_active()?;
    }
    ensure(has(state, id, site_id, permission), || {
        let word = permission.word();
        denied(reason!("site.permission/missing", permission = word))
    })
}

/// Checks that the caller may sign the action at a location. Outside sites, federation roles apply.
pub(crate) fn require(
    state: &dyn StateRead,
    caller: &Caller,
    action: &Description,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    require_for(state, caller, action, site_id, action.permission)
}

/// Like `require`, for a given permission. The refusal hides whether the location is a site.
fn require_for(
    state: &dyn StateRead,
    caller: &Caller,
    action: &Description,
    site_id: &SiteId,
    permission: Permission,
) -> Result<(), Refusal> {
    if sites::find(state, site_id).is_none() && caller.require(action.signers).is_ok() {
        return Ok(());
    }
    require_permission(state, caller, site_id, permission)
}

/// Loads a site and checks that the caller may sign the action there. A hidden site is "not found".
pub(crate) fn site(
    state: &dyn StateRead,
    caller: &Caller,
    action: &Description,
    id: &SiteId,
) -> Result<Site, Refusal> {
    let site = known_site(state, caller, id)?;
    require_permission(state, caller, id, action.permission)?;
    Ok(site)
}

/// Loads a site if it is visible to the caller.
pub(crate) fn known_site(
    state: &dyn StateRead,
    caller: &Caller,
    id: &SiteId,
) -> Result<Site, Refusal> {
    let site = sites::find(state, id).filter(|_| knows(state, caller, id));
    site.ok_or_else(|| sites::unknown(id))
}

/// Checks for a permission and an admin key. Use it for the staff-only cases of an action that any
/// member may sign, where a key without admin rights would otherwise be accepted.
pub(crate) fn require_admin_key(
    state: &dyn StateRead,
    caller: &Caller,
    site_id: &SiteId,
    permission: Permission,
) -> Result<(), Refusal> {
    require_permission(state, caller, site_id, permission)?;
    ensure(caller.has_admin_key(), || {
        denied(reason!("key.limited/admin"))
    })
}

/// Loads a machine if its site is visible to the caller.
pub(crate) fn known_machine(
    state: &dyn StateRead,
    caller: &Caller,
    id: &MachineId,
) -> Result<Machine, Refusal> {
    let machine = machine_records::find(state, id)?;
    ensure(knows(state, caller, &machine.site), || {
        machine_records::unknown(id)
    })?;
    Ok(machine)
}

/// Like [`site`], but for a machine.
pub(crate) fn machine(
    state: &dyn StateRead,
    caller: &Caller,
    action: &Description,
    id: &MachineId,
) -> Result<Machine, Refusal> {
    let machine = known_machine(state, caller, id)?;
    require(state, caller, action, &machine.site)?;
    Ok(machine)
}

/// Checks that the caller has the `people` permission at a member's home site. If the member has no
/// home site, the caller needs one of the action's federation roles instead.
pub(crate) fn require_at_home(
    state: &dyn StateRead,
    caller: &Caller,
    action: &Description,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    require_for(
        state,
        caller,
        action,
        &people::home(state, member_id),
        Permission::People,
    )
}

/// Whether the signer may do an everyday job for a member although they lack the permission
/// `people`. `permission` is enough for that, unless the member is
/// somebody else who has an admin role anywhere: their email and fobs could be used to act as them.
pub(crate) fn may_assist(
    view: &View<'_>,
    caller: &Caller,
    site_id: &SiteId,
    permission: Permission,
    member_id: &MemberId,
) -> bool {
    let state = view.state;
    caller.require_active().is_ok()
        && require_admin_key(state, caller, site_id, permission).is_ok()
        && (caller.member_id().is_ok_and(|own| own == member_id) || is_ordinary(state, member_id))
}

/// Whether a member has no admin role anywhere.
pub(crate) fn is_ordinary(state: &dyn StateRead, member_id: &MemberId) -> bool {
    let at_sites = people::of(state, member_id)
        .into_iter()
        .flat_map(|row| row.roles);
    let mut roles = members::find(state, member_id)
        .into_iter()
        .flat_map(|it| it.roles)
        .chain(at_sites);
    !roles.any(|role| is_admin_role(&role))
}
