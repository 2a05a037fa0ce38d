//! Which operator is responsible for a site, and so for its staff, members and machines.
//!
//! Debts and quotas are counted by that operator, and a lock or suspension holds at that
//! operator's sites. Only a decision changes who it is. Otherwise a new site, or a friend who
//! takes one over, would bring a fresh limit.
//!
//! The empty id stands for the sites and staff that belong to no operator. They share one limit.

pub(crate) mod quota;
pub(crate) mod shares;

use dctrl_proto::action::Role;
use dctrl_proto::v1::{Member, MemberId, Site, SiteId};

use crate::StateRead;
use crate::core::caller::{Caller, has_role};
use crate::core::feature::Feature;
use crate::core::index::Index;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::members;
use crate::identity::sites::{self, people};

/// By site without a parent: the operator's id.
pub(crate) const SITES: &[u8] = b"responsible-site/";
/// By member who has never had a home: the id of the operator who registered them.
const MEMBERS: &[u8] = b"responsible-member/";

pub(crate) static FEATURE: Feature = Feature {
    name: "responsibility",
    tables: &[&[SITES, MEMBERS], quota::TABLES],
    migrations: &[&EXISTING_SITES],
    found: |scope, genesis| {
        for owner in &genesis.sites {
            assign_site(scope, &owner.site_id, &owner.operator_id);
        }
    },
    audit: quota::audit,
    ..Feature::NONE
};

/// Assigns each existing top-level site to the federation operator who runs it. Roles used to need
/// no consent, so if several do, the site goes to its founder or else to nobody.
static EXISTING_SITES: Migration = Migration {
    name: "responsible-operators",
    table: sites::keys::SITES,
    visit: |scope, key, value| {
        let site: Site = tables::decode(key, value);
        if site.parent.is_empty() && scope.get(&text(SITES, &site.id)).is_none() {
            let runs_it = |id: &MemberId| people::is_operator(&people::find(scope, &site.id, id));
            let operators = members::operators(scope).into_iter().map(|one| one.id);
            let mut operators: Vec<MemberId> = operators.filter(runs_it).collect();
            if operators.len() > 1 {
                let founded = scope
                    .view()
                    .genesis
                    .sites
                    .iter()
                    .find(|it| it.site_id == site.id);
                operators.retain(|id| founded.is_some_and(|it| it.operator_id == id));
            }
            let operator_id = operators.pop().unwrap_or_default();
            assign_site(scope, &site.id, &operator_id);
        }
    },
};

/// Top-level sites by their operator.
pub(crate) static BY_OPERATOR: Index = Index {
    name: "sites-by-operator",
    table: SITES,
    groups: |key, value| vec![tables::decode(key, value)],
};

/// An operator's top-level sites. Some are missing while the index is being built.
pub(crate) fn tops_of(state: &dyn StateRead, operator_id: &MemberId) -> Vec<SiteId> {
    let prefix = BY_OPERATOR.prefix(operator_id);
    tables::walk(state, &prefix)
        .map(|(key, _)| {
            String::from_utf8_lossy(&key[prefix.len()..])
                .as_ref()
                .into()
        })
        .collect()
}

/// Whether limits and consent apply. A sole operator is exempt, being able to decide anything.
pub(crate) fn is_enforced(view: &View<'_>) -> bool {
    members::has_several_operators(view.state)
}

fn stored(state: &dyn StateRead, table: &[u8], id: &str) -> Option<MemberId> {
    tables::read::<String>(state, &text(table, id)).map(MemberId::from)
}

pub(crate) fn top(state: &dyn StateRead, site_id: &SiteId) -> Option<SiteId> {
    sites::lineage(state, site_id).last().map(|site| site.id)
}

/// The operator who is responsible for a site.
pub(crate) fn for_site(state: &dyn StateRead, site_id: &SiteId) -> MemberId {
    let operator_id = top(state, site_id).and_then(|top| stored(state, SITES, &top));
    operator_id.unwrap_or_default()
}

/// The operator who is responsible for a member: that of their home, or who registered them.
pub(crate) fn for_member(state: &dyn StateRead, member_id: &MemberId) -> MemberId {
    stored(state, MEMBERS, member_id)
        .unwrap_or_else(|| for_site(state, &people::home(state, member_id)))
}

/// The operator who is responsible for what the signer makes at a location, which may be no site.
pub(crate) fn for_action(state: &dyn StateRead, caller: &Caller, site_id: &SiteId) -> MemberId {
    if sites::find(state, site_id).is_none() && caller.has(Role::Operator) {
        return caller.signing_member().id.clone();
    }
    for_site(state, site_id)
}

/// Whether an operator's lockout or suspension applies here: at their sites, and outside any site.
pub(crate) fn reaches(state: &dyn StateRead, operator_id: &MemberId, site_id: &SiteId) -> bool {
    sites::find(state, site_id).is_none() || for_site(state, site_id) == operator_id
}

/// Whether the signer, acting for a site, may decide about a member without asking them.
pub(crate) fn is_own(view: &View<'_>, caller: &Caller, site_id: &SiteId, member: &Member) -> bool {
    if !is_enforced(view) || caller.member_id() == Ok(&member.id) {
        return true;
    }
    if has_role(member, Role::Operator) || has_role(member, Role::Copayer) {
        return false;
    }
    let state = view.state;
    let home = top(state, &people::home(state, &member.id));
    let operator_id = for_member(state, &member.id);
    (home.is_some() && home == top(state, site_id))
        || (!operator_id.is_empty() && operator_id == for_action(state, caller, site_id))
}

/// Makes an operator responsible for a site without a parent.
pub(crate) fn assign_site(scope: &mut Scope<'_>, site_id: &SiteId, operator_id: &MemberId) {
    scope.put(text(SITES, site_id), &operator_id.to_string());
}

/// Makes an operator responsible for a member, until that member gets a home.
pub(crate) fn assign_member(scope: &mut Scope<'_>, member_id: &MemberId, operator_id: &MemberId) {
    scope.put(text(MEMBERS, member_id), &operator_id.to_string());
}

pub(crate) fn forget_site(scope: &mut Scope<'_>, site_id: &SiteId) {
    scope.delete_if_present(text(SITES, site_id));
}

/// Whoever registered the member is not responsible for them any more.
pub(crate) fn forget_member(scope: &mut Scope<'_>, member_id: &MemberId) {
    scope.delete_if_present(text(MEMBERS, member_id));
}
