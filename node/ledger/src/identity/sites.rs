//! Sites, and who has which role at each.
//!
//! A machine's `site` need not match a site record, and never did in the first release. Such a
//! location has no owner, so federation roles apply there. Giving it an owner goes through
//! `decisions`, so that no operator can take another's machines.

mod actions {
    pub(super) mod grant;
    pub(super) mod leave;
    pub(super) mod remove;
    pub(super) mod set;
}
pub(crate) mod groups;
pub(crate) mod keys;
pub(crate) mod offices;
pub(crate) mod people;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod reserved;
pub(crate) mod rights;

use dctrl_proto::v1::{Genesis, Machine, MachineId, Refusal, Site, SiteId, SiteOwner};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::genesis::{Problems, Unique};
use crate::core::index::{Derived, Index};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::identity::machine_records;
use crate::identity::responsibility::quota::Quota;

pub(crate) static FEATURE: Feature = Feature {
    name: "sites",
    tables: &[keys::TABLES],
    actions: actions![SiteGrant, SiteLeave, SiteRemove, SiteSet],
    records: &[records::SITES, records::ROLES],
    check,
    found,
    audit: people::audit,
    derived: &[Derived::Index(&BY_PARENT), Derived::Index(&people::BY_ROLE)],
    grants_permission: rights::has_somewhere,
    watched: &[keys::SITES, keys::MEMBERSHIPS],
    ..Feature::NONE
};

pub(crate) static QUOTA: Quota = Quota {
    things: "sites",
    reason: |max| reason!("site.quota", max),
    max: 1_000,
    binds_sole_operator: false,
};

static BY_PARENT: Index = Index {
    name: "sites-by-parent",
    table: keys::SITES,
    groups: |key, value| {
        let row: Site = tables::decode(key, value);
        Vec::from_iter(Some(String::from(row.parent)).filter(|id| !id.is_empty()))
    },
};

pub(crate) fn find(state: &dyn StateRead, id: &SiteId) -> Option<Site> {
    tables::read(state, &keys::site(id))
}

/// The refusal for a site that does not exist or is hidden.
pub(crate) fn unknown(id: &SiteId) -> Refusal {
    not_found(reason!("site/unknown", id))
}

/// All sites, by id.
pub(crate) fn all(state: &dyn StateRead) -> impl Iterator<Item = Site> {
    tables::rows(state, keys::SITES)
}

/// Whether the federation has any sites.
pub(crate) fn exist(state: &dyn StateRead) -> bool {
    !state.scan(keys::SITES, None, 1).is_empty()
}

/// A site and those above it, the nearest first.
pub(crate) fn lineage<'s>(
    state: &'s dyn StateRead,
    id: &SiteId,
) -> impl Iterator<Item = Site> + use<'s> {
    std::iter::successors(find(state, id), |site| find(state, &site.parent))
}

/// Whether a site is `above`, or below it.
pub(crate) fn is_within(state: &dyn StateRead, id: &SiteId, above: &SiteId) -> bool {
    lineage(state, id).any(|site| site.id == above)
}

/// The ids of the machines that stand at a site.
pub(crate) fn machines_at(state: &dyn StateRead, id: &SiteId) -> Vec<MachineId> {
    let all = machine_records::BY_SITE.rows(state, id).into_iter();
    all.map(|one: Machine| one.id).collect()
}

pub(crate) fn save(scope: &mut Scope<'_>, site: Site) {
    scope.put(keys::site(&site.id), &site);
    scope.emit_record(records::site(site, false));
}

fn check(genesis: &Genesis, problems: &mut Problems) {
    problems.size("sites", genesis.sites.len());
    let mut unique = Unique::default();
    for (index, owner) in genesis.sites.iter().enumerate() {
        let at = |field: &str| format!("sites[{index}].{field}");
        problems.take(ids::id(&at("site_id"), &owner.site_id));
        problems.take(unique.claim("genesis.duplicate", owner.site_id.as_bytes(), at("site_id")));
        if !genesis
            .members
            .iter()
            .any(|one| one.id == owner.operator_id)
        {
            problems.add(at("operator_id"), reason!("site.operator/unknown"));
        }
        if !owner.machine_ids.is_empty() {
            problems.add(at("machine_ids"), reason!("site.machines/genesis"));
        }
    }
}

fn found(scope: &mut Scope<'_>, genesis: &Genesis) {
    for owner in &genesis.sites {
        scope.put(keys::site(&owner.site_id), &fresh(owner));
        let row = people::with(
            scope,
            &owner.site_id,
            &owner.operator_id,
            &people::operator(),
        );
        people::keep(scope, &row);
    }
}

/// A site and all sites below it, by id.
pub(crate) fn subtree(state: &dyn StateRead, id: &SiteId) -> Vec<Site> {
    if !BY_PARENT.is_complete(state) {
        let is_below = |site: &Site| is_within(state, &site.id, id);
        return all(state).filter(is_below).collect();
    }
    let (mut found, mut next) = (Vec::new(), Vec::from_iter(find(state, id)));
    while let Some(site) = next.pop() {
        next.extend(BY_PARENT.rows::<Site>(state, &site.id));
        found.push(site);
    }
    found.sort_by(|one, other| one.id.cmp(&other.id));
    found
}

/// The machines at a site and below it, by id.
pub(crate) fn machines_below(state: &dyn StateRead, id: &SiteId) -> Vec<Machine> {
    if !machine_records::BY_SITE.is_complete(state) {
        let is_there = |one: &Machine| is_within(state, &one.site, id);
        let all = tables::rows(state, machine_records::MACHINES);
        return all.filter(is_there).collect();
    }
    let at = |site: Site| machine_records::BY_SITE.rows::<Machine>(state, &site.id);
    let mut found: Vec<Machine> = subtree(state, id).into_iter().flat_map(at).collect();
    found.sort_by(|one, other| one.id.cmp(&other.id));
    found
}

/// A new site for its first operator.
pub(crate) fn fresh(owner: &SiteOwner) -> Site {
    Site {
        id: owner.site_id.clone(),
        name: owner.site_id.to_string(),
        ..Site::default()
    }
}
