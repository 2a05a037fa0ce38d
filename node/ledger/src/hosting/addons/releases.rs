//! The history of an add-on's releases.

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::manifest::Cage;
use dctrl_proto::v1::{Addon, MemberId, Release, ReleaseState, SiteId};

use super::following;
use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::keys::text;
use crate::core::records::{RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;

const RELEASES: &[u8] = b"release/";
const LOGS: &[u8] = b"release-log/";
pub(super) const TABLES: &[&[u8]] = &[RELEASES, LOGS];
const KEPT: usize = 20;

pub(super) const SOURCE: Source = Source {
    number: 35,
    topic: "release",
    audience: Audience::Member(|_, event| match event {
        Event::Release(it) => Whose::Circle(circle(it)),
        _ => Whose::Circle(Circle::default()),
    }),
    table: RELEASES,
    record: |_, key, value| Some(record(tables::decode(key, value))),
    ..Source::DEFAULT
};

/// Who sees a release: its publisher and target sites. Merely naming a publisher reveals nothing.
fn circle(release: &Release) -> Circle {
    Circle {
        members: vec![release.publisher_id.clone()],
        staff_of: sites(release).cloned().collect(),
        ..Circle::default()
    }
}

/// The digests of the kernels and initrds of all releases.
pub(crate) fn boot_files(state: &dyn StateRead) -> BTreeSet<Vec<u8>> {
    let files = |it: Release| match it.manifest?.cage? {
        Cage::MicroVm(it) => Some([it.kernel, it.initrd]),
        Cage::Container(_) => None,
    };
    let all = tables::rows(state, RELEASES);
    all.filter_map(files).flatten().collect()
}

/// The sites that a release targets.
pub(super) fn sites(release: &Release) -> impl Iterator<Item = &SiteId> {
    release.stages.iter().flat_map(|stage| &stage.site_ids)
}

pub(super) fn record(release: Release) -> RecordEvent {
    RecordEvent::new("release", Event::Release(release))
}

fn key(table: &[u8], publisher_id: &MemberId, addon_id: &str, number: u64) -> Vec<u8> {
    text(table, &format!("{publisher_id}/{addon_id}/{number:020}"))
}

fn own_key(table: &[u8], release: &Release) -> Vec<u8> {
    key(
        table,
        &release.publisher_id,
        &release.addon_id,
        release.number,
    )
}

pub(super) fn find(
    state: &dyn StateRead,
    publisher_id: &MemberId,
    addon_id: &str,
    number: u64,
) -> Option<Release> {
    tables::read(state, &key(RELEASES, publisher_id, addon_id, number))
}

/// The release that an add-on should be running.
pub(super) fn of(state: &dyn StateRead, addon: &Addon) -> Option<Release> {
    find(state, &addon.publisher_id, &addon.id, addon.release)
}

/// All of a publisher's releases of an add-on, oldest first.
pub(super) fn all(state: &dyn StateRead, publisher_id: &MemberId, addon_id: &str) -> Vec<Release> {
    tables::rows(
        state,
        &text(RELEASES, &format!("{publisher_id}/{addon_id}/")),
    )
    .collect()
}

/// The last two completed releases at the add-on's site, up to `number_max`. 0 means none.
pub(super) fn last_done(state: &dyn StateRead, addon: &Addon, number_max: u64) -> [u64; 2] {
    let is_meant = |one: &Release| {
        one.state() == ReleaseState::Done
            && one.number <= number_max
            && sites(one).any(|id| *id == addon.site_id)
    };
    let mut done = all(state, &addon.publisher_id, &addon.id)
        .into_iter()
        .rev()
        .filter(is_meant);
    [(); 2].map(|()| done.next().map_or(0, |one| one.number))
}

pub(super) fn save(scope: &mut Scope<'_>, release: &Release) {
    scope.put(own_key(RELEASES, release), release);
    scope.emit_record(record(release.clone()));
}

pub(super) fn keep_log(scope: &mut Scope<'_>, release: &Release, log: &str) {
    scope.put_bytes(own_key(LOGS, release), log.as_bytes());
}

pub(super) fn log(state: &dyn StateRead, release: &Release) -> String {
    String::from_utf8_lossy(&state.get(&own_key(LOGS, release)).unwrap_or_default()).into_owned()
}

/// Deletes old releases not needed to run or roll back, or all if no site follows them any more.
pub(super) fn prune(scope: &mut Scope<'_>, publisher_id: &MemberId, addon_id: &str) {
    let addons = following(scope, publisher_id, addon_id);
    let kept = if addons.is_empty() { 0 } else { KEPT };
    for release in all(scope, publisher_id, addon_id)
        .into_iter()
        .rev()
        .skip(kept)
    {
        if !addons
            .iter()
            .any(|one| [one.release, one.release_before].contains(&release.number))
        {
            scope.delete(own_key(RELEASES, &release));
            scope.delete(own_key(LOGS, &release));
            scope.emit_record(record(Release {
                removed: true,
                ..release
            }));
        }
    }
}
