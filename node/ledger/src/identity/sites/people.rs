//! Who has which roles at which site.

use std::collections::BTreeSet;

use dctrl_proto::site::{OPERATOR, ROLES, is_admin_role};
use dctrl_proto::v1::{MemberEvent, MemberId, Refusal, SiteId, SiteMember};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::index::Index;
use crate::core::refuse::{denied, ensure, exhausted, invalid, precond};
use crate::core::scope::{Change, Scope, View};
use crate::core::tables;
use crate::identity::members::suspension;
use crate::identity::sites::{self, keys, records};
use crate::identity::{members, offers, responsibility};

/// By `SITE/ROLE`: those who have this role at this very site.
pub(super) static BY_ROLE: Index = Index {
    name: "members-by-role",
    table: keys::ROLES,
    groups: |key, value| {
        let row: SiteMember = tables::decode(key, value);
        let group = |role| format!("{}/{role}", row.site_id);
        row.roles.iter().map(group).collect()
    },
};

/// The most sites at which one member can have roles, since each of their requests reads them all.
const SITES_PER_MEMBER_MAX: usize = 256;

/// The list of roles for a site's operator.
pub(crate) fn operator() -> Vec<String> {
    vec![OPERATOR.to_owned()]
}

pub(crate) fn is_operator(row: &SiteMember) -> bool {
    row.roles.iter().any(|role| role == OPERATOR)
}

/// Checks that each role is known and listed only once.
pub(crate) fn check_roles(field: &str, roles: &[String]) -> Result<(), Refusal> {
    roles.iter().enumerate().try_for_each(|(at, role)| {
        let known = ROLES.iter().any(|(name, _)| name == role);
        ensure(known && !roles[..at].contains(role), || {
            let all = ROLES.map(|(name, _)| name).join(", ");
            invalid(format!("{field}[{at}]"), reason!("site.role", all))
        })
    })
}

/// A member's roles at this site, without inherited ones. The list is empty if they have none.
pub(crate) fn find(state: &dyn StateRead, site_id: &SiteId, member_id: &MemberId) -> SiteMember {
    tables::read(state, &keys::roles(site_id, member_id)).unwrap_or_else(|| SiteMember {
        site_id: site_id.to_owned(),
        member_id: member_id.to_owned(),
        ..SiteMember::default()
    })
}

/// Like `find`, with the roles in `more` added.
pub(crate) fn with(
    state: &dyn StateRead,
    site_id: &SiteId,
    member_id: &MemberId,
    more: &[String],
) -> SiteMember {
    let mut row = find(state, site_id, member_id);
    row.roles.retain(|role| !more.contains(role));
    row.roles.extend_from_slice(more);
    row
}

/// Everybody with a role at this very site.
pub(crate) fn at(state: &dyn StateRead, site_id: &SiteId) -> Vec<SiteMember> {
    tables::rows(state, &keys::roles(site_id, &MemberId::NONE)).collect()
}

/// The first `count` of those who have a role at this very site.
pub(super) fn in_role(
    state: &dyn StateRead,
    site_id: &SiteId,
    role: &str,
    count: usize,
) -> Vec<SiteMember> {
    if BY_ROLE.is_complete(state) {
        return BY_ROLE.first(state, &format!("{site_id}/{role}"), count);
    }
    let has_role = |row: &SiteMember| row.roles.iter().any(|one| one == role);
    let all = at(state, site_id).into_iter();
    all.filter(has_role).take(count).collect()
}

/// All sites at which a member was given a role.
pub(crate) fn of(state: &dyn StateRead, member_id: &MemberId) -> Vec<SiteMember> {
    tables::rows(state, &keys::membership(member_id, &SiteId::NONE)).collect()
}

/// Like `of`, but without the sites at which the member is suspended.
pub(crate) fn usable(state: &dyn StateRead, member_id: &MemberId) -> Vec<SiteMember> {
    let mut rows = of(state, member_id);
    if let Some(operator_id) = suspension::by(state, member_id) {
        rows.retain(|row| !responsibility::reaches(state, &operator_id, &row.site_id));
    }
    rows
}

/// The site that manages a member; empty if the whole federation does.
pub(crate) fn home(state: &dyn StateRead, member_id: &MemberId) -> SiteId {
    let home = of(state, member_id).into_iter().find(|row| row.home);
    home.map(|row| row.site_id).unwrap_or_default()
}

/// The home of the members whom an operator registers, unless they name one: their first own site.
pub(crate) fn default_home(state: &dyn StateRead, operator_id: &MemberId) -> Option<SiteId> {
    let run = of(state, operator_id).into_iter().filter(is_operator);
    run.map(|row| row.site_id)
        .min_by_key(|id| responsibility::for_site(state, id) != operator_id)
}

/// Makes a site the home of a member who has none.
pub(crate) fn welcome(scope: &mut Scope<'_>, site_id: &SiteId, member_id: &MemberId) {
    let row = with(scope, site_id, member_id, &["member".to_owned()]);
    save(scope, SiteMember { home: true, ..row });
}

/// Replaces a member's roles at each of their sites, except where the site needs them as its
/// operator. `roles` returns `None` to leave a site unchanged.
pub(crate) fn reduce(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    roles: impl Fn(&dyn StateRead, &SiteMember) -> Option<Vec<String>>,
) {
    for before in of(scope, member_id) {
        let Some(roles) = roles(scope, &before) else {
            continue;
        };
        let row = SiteMember { roles, ..before };
        if require_fit(&scope.view(), &row).is_ok()
            && require_keeps_responsible(&scope.view(), &row).is_ok()
        {
            save(scope, row);
        }
    }
}

/// Makes a member a guest at and below a club's site when their membership ends.
pub(crate) fn end_offices(scope: &mut Scope<'_>, site_id: &SiteId, member_id: &MemberId) {
    let ends = |role: &String| is_admin_role(role) || role == "member";
    reduce(scope, member_id, |state, row| {
        (row.roles.iter().any(ends) && sites::is_within(state, &row.site_id, site_id))
            .then(|| vec!["guest".to_owned()])
    });
    offers::end_at(scope, member_id, site_id);
}

/// Refuses a row that takes a site away from the operator whose limit it uses.
pub(crate) fn require_keeps_responsible(view: &View<'_>, row: &SiteMember) -> Result<(), Refusal> {
    let (state, site_id, id) = (view.state, &row.site_id, &row.member_id);
    let is_ousted = !is_operator(row)
        && responsibility::for_site(state, site_id) == id
        && is_operator(&find(state, site_id, id))
        && sites::find(state, site_id).is_some_and(|site| site.parent.is_empty());
    ensure(!is_ousted, || {
        denied(reason!("site.responsible", id, site_id))
    })
}

/// Replaces a member's `member` role at a site with `guest`. Their home does not change.
pub(crate) fn make_guest(scope: &mut Scope<'_>, site_id: &SiteId, member_id: &MemberId) {
    let mut row = with(scope, site_id, member_id, &["guest".to_owned()]);
    if let Some(at) = row.roles.iter().position(|role| role == "member") {
        row.roles.remove(at);
        save(scope, row);
    }
}

/// Refuses a row that would leave a site without an operator, or a member with too many sites.
pub(crate) fn require_fit(view: &View<'_>, row: &SiteMember) -> Result<(), Refusal> {
    let state = view.state;
    let SiteMember {
        site_id, member_id, ..
    } = row;
    let before = find(state, site_id, member_id);
    if before.roles.is_empty() {
        let mut others = BTreeSet::from_iter(of(state, member_id).into_iter().map(|it| it.site_id));
        if view.has(Change::ReleasesHold) {
            // A release can give an operator back their role at any of these.
            others.extend(responsibility::tops_of(state, member_id));
            others.remove(site_id);
        }
        return ensure(others.len() < SITES_PER_MEMBER_MAX, || {
            exhausted(reason!("site.count", max = SITES_PER_MEMBER_MAX))
        });
    }
    let is_top = sites::find(state, site_id).is_some_and(|site| site.parent.is_empty());
    let steps_down = is_top && is_operator(&before) && !is_operator(row);
    let follows = |one: &SiteMember| one.member_id != *member_id;
    ensure(
        !steps_down || in_role(state, site_id, OPERATOR, 2).iter().any(follows),
        || precond(reason!("site.operator/last", site_id)),
    )
}

pub(super) fn keep(scope: &mut Scope<'_>, row: &SiteMember) {
    let (site, member) = (&row.site_id, &row.member_id);
    for key in [keys::roles(site, member), keys::membership(member, site)] {
        if row.roles.is_empty() {
            scope.delete(key);
        } else {
            scope.put(key, row);
        }
    }
}

/// Like [`save`], and notes in the member's history who has changed their roles.
pub(crate) fn grant(scope: &mut Scope<'_>, row: SiteMember, by_id: &MemberId) {
    let before = find(scope, &row.site_id, &row.member_id).roles;
    let [was, is] = [&before, &row.roles].map(BTreeSet::from_iter);
    let is_of_office = was
        .symmetric_difference(&is)
        .any(|role| is_admin_role(role));
    let kind = if is_of_office { "offices" } else { "roles" };
    if was != is {
        let event = MemberEvent {
            site_id: row.site_id.clone(),
            names: row.roles.clone(),
            ..MemberEvent::new(kind, &row.member_id, by_id)
        };
        members::record_change(scope, &event);
    }
    save(scope, row);
}

/// Saves and emits a row.
pub(crate) fn save(scope: &mut Scope<'_>, row: SiteMember) {
    keep(scope, &row);
    scope.emit_record(records::roles(row.clone()));
    if row.roles.is_empty() {
        for feature in scope.features() {
            (feature.member_left_site)(scope, &row.member_id, &row.site_id);
        }
    }
    if !row.home {
        return;
    }
    if row.roles.is_empty() {
        for feature in scope.features() {
            (feature.member_left_home)(scope, &row.member_id);
        }
    } else {
        responsibility::forget_member(scope, &row.member_id);
        suspension::end_at_new_home(scope, &row.member_id, &row.site_id);
    }
}

/// Checks that roles refer to real members and sites, and each site has a parent or an operator.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    for table in [keys::ROLES, keys::MEMBERSHIPS] {
        for row in tables::rows::<SiteMember>(state, table) {
            let (site, member) = (&row.site_id, &row.member_id);
            let holds = sites::find(state, site).is_some()
                && members::find(state, member).is_some()
                && state.get(&keys::roles(site, member))
                    == state.get(&keys::membership(member, site));
            found.expect(holds, || {
                format!("The roles of {member} at {site} lead nowhere.")
            });
        }
    }
    for site in sites::all(state) {
        let is_run = match site.parent.as_str() {
            "" => at(state, &site.id).iter().any(is_operator),
            _ => sites::find(state, &site.parent).is_some(),
        };
        found.expect(is_run, || format!("Nobody runs site {}.", site.id));
    }
}
