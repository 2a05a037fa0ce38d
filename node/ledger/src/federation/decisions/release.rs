//! The operators free a member from a site, and undo what it has done to them.

use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{MemberId, MemberRelease, MemberStatus, Refusal, SiteId, SiteMember};

use crate::StateRead;
use crate::club::{clubs, fobs};
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::{Change, Scope, View};
use crate::core::{ids, tables};
use crate::federation::decisions::open;
use crate::identity::members::{self, suspension};
use crate::identity::sites::{self, people, reserved};
use crate::identity::{foreign_members, offers, persons, responsibility};

/// The sites that a release frees its member from.
#[derive(Clone)]
enum Reach {
    /// A site and those below it.
    Site(SiteId),
    /// All sites of an operator, who could give the member roles and a membership at any of them
    /// without asking.
    Operator(MemberId),
}

/// Whether an open release names this site.
pub(crate) fn names(state: &dyn StateRead, site_id: &SiteId) -> bool {
    let mut kinds = open::all(state)
        .into_iter()
        .filter_map(|it| it.decision?.kind);
    kinds.any(|kind| matches!(kind, Kind::Release(it) if it.site_id == site_id))
}

/// The operator of a site that has been removed, but can still be named in a release.
fn last_operator(view: &View<'_>, site_id: &SiteId) -> Option<MemberId> {
    (view.has(Change::ReleasesHold)).then(|| reserved::holder(view, site_id))?
}

/// The operator who is responsible for a release's site, or was until it was removed.
fn operator_of(view: &View<'_>, site_id: &SiteId) -> MemberId {
    last_operator(view, site_id).unwrap_or_else(|| responsibility::for_site(view.state, site_id))
}

impl Reach {
    /// Where the member's roles and fobs end, and where the offers to them do.
    fn of(view: &View<'_>, release: &MemberRelease) -> (Self, Self) {
        let (state, id, site_id) = (view.state, &release.member_id, &release.site_id);
        let named = Self::Site(site_id.clone());
        if !responsibility::is_enforced(view) {
            return (named.clone(), named);
        }
        let operator_id = operator_of(view, site_id);
        // An operator can make their member nobody's while the release waits for its approval.
        let responsible_id = responsibility::for_member(state, id);
        let mut is_visitor = !responsible_id.is_empty() && responsible_id != operator_id;
        let home = if release.home_site_id.is_empty() {
            people::home(state, id)
        } else {
            release.home_site_id.clone()
        };
        let mut all = Self::Operator(operator_id.clone());
        let holds = view.has(Change::ReleasesHold);
        // Without an operator, those who need not ask are the staff under the same top-level site.
        if holds && operator_id.is_empty() {
            let top = responsibility::top(state, site_id);
            let top = top.or_else(|| reserved::former_top(view, site_id));
            all = Self::Site(top.unwrap_or_default());
            let present_home = people::home(state, id);
            is_visitor |= !present_home.is_empty() && !all.has(state, &present_home);
        }
        let stays = !sites::is_within(state, &home, site_id) && all.has(state, &home);
        if stays || operator_id == *id || (!holds && (is_visitor || operator_id.is_empty())) {
            (named.clone(), named)
        } else if !holds {
            (all, named)
        } else {
            (if is_visitor { named } else { all.clone() }, all)
        }
    }

    fn has(&self, state: &dyn StateRead, site_id: &SiteId) -> bool {
        match self {
            Self::Site(top) => sites::is_within(state, site_id, top),
            Self::Operator(id) => responsibility::for_site(state, site_id) == *id,
        }
    }
}

/// Refuses what could not be carried out now.
pub(super) fn check(view: &View<'_>, release: &MemberRelease) -> Result<(), Refusal> {
    let state = view.state;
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
    let site = Some(site_id).filter(|id| last_operator(view, id).is_none());
    for id in site.into_iter().chain([home]).filter(|id| !id.is_empty()) {
        sites::find(state, id).ok_or_else(|| sites::unknown(id))?;
    }
    if home.is_empty() {
        return Ok(());
    }
    ensure(!sites::is_within(state, home, site_id), || {
        invalid(
            "decision.kind.release.home_site_id",
            reason!("release.home", site_id),
        )
    })?;
    // A role that ends makes room for the one at the new home.
    let (reach, rows) = (Reach::of(view, release).0, people::of(state, member_id));
    if rows.iter().any(|row| reach.has(state, &row.site_id)) {
        return Ok(());
    }
    people::require_fit(
        view,
        &people::with(state, home, member_id, &["member".to_owned()]),
    )
}

/// Carries out what [`check`] let pass.
pub(super) fn carry_out(scope: &mut Scope<'_>, release: &MemberRelease) {
    let (id, site_id) = (&release.member_id, &release.site_id);
    let (reach, of_offers) = Reach::of(&scope.view(), release);
    let was_theirs = responsibility::for_member(scope, id) == operator_of(&scope.view(), site_id);
    let member = tables::must(members::require(scope, id));
    // A suspension from before protocol version 2 does not say who made it.
    let is_old_suspension = member.status() == MemberStatus::Suspended
        && was_theirs
        && !suspension::is_decided(scope, id);
    let is_suspended_there = match last_operator(&scope.view(), site_id) {
        Some(operator_id) => suspension::by(scope, id) == Some(operator_id),
        None => suspension::holds_at(scope, id, site_id),
    };
    if is_suspended_there || is_old_suspension {
        suspension::lift(scope, id);
    }
    return_sites(scope, id, &reach);
    // A member can give up their home while the release waits. That must not waive their invoices there.
    let waived = if release.home_site_id.is_empty() {
        &Reach::Site(site_id.clone())
    } else {
        &reach
    };
    clubs::release::release(scope, id, |state, at| waived.has(state, at));
    fobs::authority::release(scope, id, |state, at| reach.has(state, at));
    people::reduce(scope, id, |state, row| {
        reach.has(state, &row.site_id).then(Vec::new)
    });
    offers::end_from(scope, id, &|state, at| of_offers.has(state, at));
    if was_theirs {
        responsibility::forget_member(scope, id);
    }
    if !release.home_site_id.is_empty() {
        move_home(scope, id, &release.home_site_id);
    }
    persons::custodians::settle(scope, persons::person(scope, id));
}

/// A site's last operator has to stay. So where the member was left in that role, the operator who
/// is responsible for the site gets it back.
fn return_sites(scope: &mut Scope<'_>, member_id: &MemberId, reach: &Reach) {
    for mut row in people::of(scope, member_id) {
        row.roles.clear();
        if !reach.has(scope, &row.site_id) || people::require_fit(&scope.view(), &row).is_ok() {
            continue;
        }
        let id = responsibility::for_site(scope, &row.site_id);
        if id != *member_id && members::find(scope, &id).is_some_and(|it| members::is_operator(&it))
        {
            let successor = people::with(scope, &row.site_id, &id, &people::operator());
            people::save(scope, successor);
        }
    }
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
