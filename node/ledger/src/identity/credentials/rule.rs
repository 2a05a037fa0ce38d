//! Whether a credential still counts.

use dctrl_proto::action::Role;
use dctrl_proto::credential::{ADDRESS, EVERYDAY_KEY, INVITATION, RECOVERY};
use dctrl_proto::site::{Permission, ROLES};
use dctrl_proto::v1::{Credential, Doubt, KeyOrigin, Member, MemberId};

use super::{Fate, devices, find};
use crate::StateRead;
use crate::core::caller::{Principal, has_role};
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{club_records, members, nodes, responsibility};

/// The credential with any ties that its member has gained since, or else which of its reasons has gone.
pub(super) fn renewed(state: &dyn StateRead, it: &Credential) -> Result<Credential, Doubt> {
    let require = |holds: bool, doubt| holds.then_some(()).ok_or(doubt);
    // Protocol version 3 has recorded no time, and follows the ties of all its kinds.
    let is_old = it.made_ms == 0;
    let signs_in = [EVERYDAY_KEY, RECOVERY].contains(&&*it.kind) || (is_old && it.kind == ADDRESS);
    let now = match is_old || signs_in || it.kind == INVITATION {
        true => about(state, it.clone(), &it.member_id),
        false => it.clone(),
    };
    let keeps_ties = (now.was_in_club || !it.was_in_club) && (now.had_role || !it.had_role);
    require(keeps_ties, Doubt::Member)?;
    require(devices::lost_ms(state, it).is_none(), Doubt::Device)?;
    require(has_issuer(state, &now), Doubt::Role)?;
    require(has_custodians(state, &now), Doubt::Custody)?;
    require(!signs_in || may_sign_in(state, &now), Doubt::Member)?;
    let is_in_time = it.until_ms == 0 || tables::meta(state).time_ms < it.until_ms;
    require(is_in_time, Doubt::Member)?;
    Ok(now)
}

/// Makes a credential rest on a member's present ties to its site as well.
pub(crate) fn about(state: &dyn StateRead, it: Credential, member_id: &MemberId) -> Credential {
    Credential {
        member_id: member_id.clone(),
        was_in_club: club_records::membership(state, member_id).is_ok_and(|one| {
            one.standing().runs() && sites::is_within(state, &it.site_id, &one.site_id)
        }),
        had_role: !rights::roles(state, member_id, &it.site_id).is_empty(),
        ..it
    }
}

fn has_custodians(state: &dyn StateRead, it: &Credential) -> bool {
    it.seats.is_empty()
        || club_records::find(state, &it.site_id).is_some_and(|club| {
            let names = nodes::names(state);
            let keeps = |name| club.keepers.contains(name);
            (it.seats.iter()).all(|seat| names.get(seat).is_some_and(keeps))
        })
}

fn has_issuer(state: &dyn StateRead, it: &Credential) -> bool {
    if it.issuer_id.is_empty() {
        return true;
    }
    if it.site_id.is_empty() {
        return members::find(state, &it.issuer_id).is_some_and(|one| members::is_operator(&one));
    }
    let mut all = ROLES.iter().flat_map(|(_, permissions)| *permissions);
    all.find(|one| one.word() == it.permission)
        .is_some_and(|one| rights::has_while_active(state, &it.issuer_id, &it.site_id, *one))
}

/// Whether the member is still somebody whom the issuer could sign in.
fn may_sign_in(state: &dyn StateRead, it: &Credential) -> bool {
    let (site_id, id) = (&it.site_id, &it.member_id);
    let member = members::find(state, id).unwrap_or_default();
    let belongs = it.was_in_club
        || responsibility::for_member(state, id) == responsibility::for_site(state, site_id)
        || !members::has_several_operators(state);
    belongs
        && club_records::site_of(state, id) == site_id
        && !has_role(&member, Role::Operator)
        && !has_role(&member, Role::Copayer)
        && (it.issuer_id.is_empty()
            || it.permission == Permission::People.word()
            || rights::is_ordinary(state, id))
}

/// Whether a credential can be used, whether or not a review has reached it yet.
pub(crate) fn would_count(state: &dyn StateRead, it: &Credential) -> bool {
    let goes_on = || matches!(super::kind(&it.kind).fate, Fate::Lingers(_) | Fate::Stays);
    !it.is_stopped && (renewed(state, it).is_ok() || goes_on())
}

/// The same by its kind and id. What has no record rests on nothing.
pub(crate) fn counts(state: &dyn StateRead, kind: &str, id: &str) -> bool {
    find(state, kind, id).is_none_or(|it| would_count(state, &it))
}

/// Whether one of a member's keys has lost its reason. It reads the state only for a key that somebody
/// else holds, because the member's own are removed at once.
pub(crate) fn has_key_ended(state: &dyn StateRead, member: &Member, key: &[u8]) -> bool {
    let Some(found) = member.keys.iter().find(|one| one.key == key) else {
        return false;
    };
    if !found.is_everyday() {
        let is_node = |key: &[u8]| matches!(Principal::find(state, key), Some(Principal::Node(_)));
        return found
            .limits
            .iter()
            .any(|it| !it.node_key.is_empty() && !is_node(&it.node_key));
    }
    match find(state, EVERYDAY_KEY, &hex::encode(key)) {
        Some(it) => !would_count(state, &it),
        // Older versions did not record which of the staff had issued a key.
        None if found.origin() == KeyOrigin::Staff => {
            // Protocol version 3 counts this read towards the action's cost.
            tables::meta(state);
            true
        }
        None => false,
    }
}
