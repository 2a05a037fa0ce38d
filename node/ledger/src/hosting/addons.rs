//! Add-ons, which are programs that nodes run for a site, and their releases.

mod actions {
    pub(super) mod publish;
    pub(super) mod remove;
    pub(super) mod report;
    pub(super) mod set;
    pub(super) mod undo;
}
mod manifest;
pub(crate) mod query;
mod releases;

pub(crate) use releases::boot_files;
mod rollout;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::manifest::Cage;
use dctrl_proto::v1::{Addon, AddonHealth, MemberId, Refusal, ShownTo, SiteId};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::hosting::files;
use crate::identity::nodes;
use crate::identity::responsibility::quota::Quota;

pub(super) const ADDONS: &[u8] = b"addon/";

/// Add-ons are limited because every node rereads all of them regularly.
const ALL_MAX: usize = 200;

pub(crate) static QUOTA: Quota = Quota {
    things: "add-ons",
    reason: |max| reason!("addon.count/operator", max),
    max: ALL_MAX as u64,
    binds_sole_operator: true,
};

pub(crate) static FEATURE: Feature = Feature {
    name: "addons",
    tables: &[&[ADDONS], releases::TABLES, rollout::TABLES],
    actions: actions![
        AddonRemove,
        AddonReport,
        AddonSet,
        ReleasePublish,
        ReleaseUndo
    ],
    records: &[
        Source {
            number: 34,
            topic: "addon",
            audience: Audience::Member(|_, event| match event {
                Event::Addon(it) => Whose::Circle(circle(it)),
                _ => Whose::Circle(Circle::default()),
            }),
            table: ADDONS,
            record: |_, key, value| Some(record(tables::decode(key, value))),
            ..Source::DEFAULT
        },
        releases::SOURCE,
    ],
    deadlines: &[&rollout::TIMEOUT],
    realign: lose_nodes,
    blocks_site_removal: &[SiteBlocker::any(
        11,
        || reason!("part/site_addons"),
        |state, id| !at(state, id).is_empty(),
    )],
    ..Feature::NONE
};

fn circle(addon: &Addon) -> Circle {
    let shown_to = if addon.has_pages {
        addon.shown_to()
    } else {
        ShownTo::Staff
    };
    Circle {
        members: vec![addon.publisher_id.clone()],
        ..files::circle(&addon.site_id, shown_to)
    }
}

fn record(addon: Addon) -> RecordEvent {
    RecordEvent::new("addon", Event::Addon(addon))
}

fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(ADDONS, &format!("{site_id}/{id}"))
}

fn check_ids(site_id: &SiteId, id: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("id", id)
}

fn unknown(site_id: &SiteId, id: &str) -> Refusal {
    not_found(reason!("addon", site_id, id))
}

fn find(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Result<Addon, Refusal> {
    tables::read(state, &key(site_id, id)).ok_or_else(|| unknown(site_id, id))
}

pub(crate) fn at(state: &dyn StateRead, site_id: &SiteId) -> Vec<Addon> {
    tables::rows(state, &key(site_id, "")).collect()
}

/// The add-ons with this id that follow this publisher's releases.
fn following(state: &dyn StateRead, publisher_id: &MemberId, id: &str) -> Vec<Addon> {
    tables::rows(state, ADDONS)
        .filter(|one: &Addon| one.publisher_id == publisher_id && one.id == id)
        .collect()
}

pub(super) fn save(scope: &mut Scope<'_>, addon: &Addon) {
    scope.put(key(&addon.site_id, &addon.id), addon);
    scope.emit_record(record(addon.clone()));
}

/// Switches an add-on to a release.
fn assign(scope: &mut Scope<'_>, addon: Addon, release: u64, release_before: u64) {
    let addon = Addon {
        release,
        release_before,
        health: AddonHealth::Starting.into(),
        words: String::new(),
        since_ms: scope.time_ms(),
        ..addon
    };
    let has_pages = matches!(sandbox(scope, &addon), Some(Cage::Container(it)) if it.port > 0);
    save(scope, &Addon { has_pages, ..addon });
}

fn sandbox(state: &dyn StateRead, addon: &Addon) -> Option<Cage> {
    releases::of(state, addon)?.manifest?.cage
}

/// Whether one of the site's micro-VMs boots from the file with this digest.
pub(crate) fn boots_from(state: &dyn StateRead, site_id: &SiteId, digest: &[u8]) -> bool {
    at(state, site_id).iter().any(|one| matches!(sandbox(state, one), Some(Cage::MicroVm(it)) if it.kernel == digest || it.initrd == digest))
}

fn remove(scope: &mut Scope<'_>, addon: &Addon) {
    scope.delete(key(&addon.site_id, &addon.id));
    super::authority::forget_publisher(scope, addon);
    QUOTA.release(scope, &format!("{}/{}", addon.site_id, addon.id));
    scope.emit_record(record(Addon {
        removed: true,
        ..addon.clone()
    }));
    rollout::advance(scope, &addon.publisher_id, &addon.id);
    releases::prune(scope, &addon.publisher_id, &addon.id);
}

/// Removes a member's add-ons at and below a site, after a decision has taken their role there.
pub(crate) fn oust(scope: &mut Scope<'_>, site_id: &SiteId, member_id: &MemberId) {
    let is_theirs = |one: &Addon| {
        one.publisher_id == member_id
            && crate::identity::sites::lineage(scope, &one.site_id).any(|site| site.id == site_id)
    };
    for addon in tables::rows(scope, ADDONS)
        .filter(is_theirs)
        .collect::<Vec<_>>()
    {
        remove(scope, &addon);
    }
}

/// Marks the add-ons of departed nodes as unavailable, since those nodes cannot report it.
fn lose_nodes(scope: &mut Scope<'_>) {
    let is_lost = |one: &Addon| {
        one.health() != AddonHealth::Unavailable && nodes::require_named(scope, &one.node).is_err()
    };
    for addon in tables::rows(scope, ADDONS)
        .filter(is_lost)
        .collect::<Vec<_>>()
    {
        let words = "That node has left the federation: name another one.".to_owned();
        save(
            scope,
            &Addon {
                health: AddonHealth::Unavailable.into(),
                words,
                ..addon
            },
        );
    }
}
