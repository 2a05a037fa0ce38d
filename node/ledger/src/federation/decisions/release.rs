//! The operators free a member from a site, and undo what it has done to them.

use dctrl_proto::v1::{MemberId, MemberRelease, MemberStatus, Refusal, SiteId, SiteMember};

use crate::StateRead;
use crate::club::{clubs, fobs};
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::{Change, Scope};
use crate::core::{ids, tables};
use crate::identity::members::{self, suspension};
use crate::identity::sites::{self, people};
use crate::identity::{club_records, foreign_members, offers, persons, responsibility};

/// Refuses what could not be carried out now.
pub(super) fn check(state: &dyn StateRead, release: &MemberRelease) -> Result<(), Refusal> {
    let MemberRelease {
        member_id,
        site_id,
        home_site_id: home,
    } = release;
    ids::id("decision.kind.release.member_id", member_id)?;
    ids::id("decision.kind.release.site_id", site_id)?;
    ids::id_or_none("decision.kind.release.home_site_id", home)?;
    members::require(state, member_id)?;
    foreign_members::require_ours(state, member_id)?;
    for id in [site_id, home].into_iter().filter(|id| !id.is_empty()) {
        sites::find(state, id).ok_or_else(|| sites::unknown(id))?;
    }
    if home.is_empty() {
        return Ok(());
    }
    ensure(!sites::is_within(state, home, site_id), || {
        let message = format!("The new home has to be outside {site_id}.");
        invalid(
            "release.home",
            "decision.kind.release.home_site_id",
            message,
        )
    })?;
    people::require_fit(
        state,
        &people::with(state, home, member_id, &["member".to_owned()]),
    )
}

/// Carries out what [`check`] let pass.
pub(super) fn carry_out(scope: &mut Scope<'_>, release: &MemberRelease) {
    let (id, site_id) = (&release.member_id, &release.site_id);
    let operator_id = responsibility::for_member(scope, id);
    let was_theirs = operator_id == responsibility::for_site(scope, site_id);
    let member = tables::must(members::require(scope, id));
    // A suspension from before protocol version 2 does not say who made it.
    let is_old_suspension = member.status() == MemberStatus::Suspended
        && was_theirs
        && !suspension::is_decided(scope, id);
    if suspension::holds_at(scope, id, site_id) || is_old_suspension {
        suspension::lift(scope, id);
    }
    clubs::release::release(scope, id, site_id);
    fobs::authority::release(scope, id, |state, at| sites::is_within(state, at, site_id));
    people::reduce(scope, id, |state, row| {
        sites::is_within(state, &row.site_id, site_id).then(Vec::new)
    });
    offers::end_at(scope, id, site_id);
    if was_theirs {
        responsibility::forget_member(scope, id);
    }
    if !release.home_site_id.is_empty() {
        move_home(scope, id, &release.home_site_id);
    }
    if was_theirs && scope.has(Change::AuthorityEnds) {
        leave_other_sites(scope, id, &operator_id);
    }
    persons::custodians::settle(scope, persons::person(scope, id));
}

/// An operator gives their own members roles at all their sites without asking, so those end too.
fn leave_other_sites(scope: &mut Scope<'_>, id: &MemberId, operator_id: &MemberId) {
    if !responsibility::is_enforced(&scope.view())
        || responsibility::for_member(scope, id) == *operator_id
    {
        return;
    }
    let membership = club_records::membership(scope, id)
        .ok()
        .filter(|one| one.standing().runs());
    let is_left = |state: &dyn StateRead, site_id: &SiteId| {
        responsibility::for_site(state, site_id) == *operator_id
            && !membership
                .iter()
                .any(|one| sites::is_within(state, site_id, &one.site_id))
    };
    fobs::authority::release(scope, id, is_left);
    people::reduce(scope, id, |state, row| {
        is_left(state, &row.site_id).then(Vec::new)
    });
}

fn move_home(scope: &mut Scope<'_>, member_id: &MemberId, home: &SiteId) {
    for row in people::of(scope, member_id)
        .into_iter()
        .filter(|row| row.home)
    {
        people::save(scope, SiteMember { home: false, ..row });
    }
    people::welcome(scope, home, member_id);
}
