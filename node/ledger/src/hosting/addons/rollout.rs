//! A release goes from stage to stage, or back.

use dctrl_proto::v1::{Addon, AddonHealth, MemberId, Release, ReleaseState};

use super::{assign, following, releases};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::scope::Scope;
use crate::hosting::authority;
use crate::jobs::email::officers;

const ENDS: &[u8] = b"release-end/";
const END_TIMES: &[u8] = b"release-end-at/";
pub(super) const TABLES: &[&[u8]] = &[ENDS, END_TIMES];

/// By `PUBLISHER/ADDON`: when the present stage has taken too long.
pub(super) static TIMEOUT: Queue = Queue {
    table: ENDS,
    times: Some(END_TIMES),
    operator_of: None,
    fire: give_up,
};

fn name(release: &Release) -> String {
    format!("{}/{}", release.publisher_id, release.addon_id)
}

pub(super) fn rolling(
    state: &dyn StateRead,
    publisher_id: &MemberId,
    addon_id: &str,
) -> Option<Release> {
    releases::all(state, publisher_id, addon_id)
        .pop()
        .filter(|last| last.state() == ReleaseState::Rolling)
}

/// Those that have it.
pub(super) fn reached(state: &dyn StateRead, release: &Release) -> Vec<Addon> {
    let mut all = following(state, &release.publisher_id, &release.addon_id);
    all.retain(|one| one.release == release.number);
    all
}

fn is_well(addon: &Addon) -> bool {
    matches!(addon.health(), AddonHealth::Healthy | AddonHealth::Ended)
}

/// Takes the steps that the add-ons' health allows or calls for.
pub(super) fn advance(scope: &mut Scope<'_>, publisher_id: &MemberId, addon_id: &str) {
    while let Some(mut release) = rolling(scope, publisher_id, addon_id) {
        let reached = reached(scope, &release);
        if let Some(bad) = reached
            .iter()
            .find(|one| matches!(one.health(), AddonHealth::Failing | AddonHealth::Refused))
        {
            return roll_back(scope, release, format!("At {}: {}", bad.site_id, bad.words));
        }
        if release.stage > 0 && reached.is_empty() {
            return roll_back(scope, release, "No site that had it is left.".to_owned());
        }
        if !reached.iter().all(is_well) {
            return;
        }
        let Some(stage) = release.stages.get(release.stage as usize).cloned() else {
            return end(scope, release, ReleaseState::Done);
        };
        release.stage += 1;
        releases::save(scope, &release);
        TIMEOUT.set(
            scope,
            &name(&release),
            Some(scope.time_ms() + 1000 * u64::from(release.patience_s)),
        );
        for addon in following(scope, publisher_id, addon_id) {
            if stage.site_ids.contains(&addon.site_id)
                && authority::has_publisher(&scope.view(), &addon)
            {
                let before = addon.release;
                assign(scope, addon, release.number, before);
            }
        }
    }
}

fn give_up(scope: &mut Scope<'_>, name: &str) {
    let (publisher_id, addon_id) = name.split_once('/').expect("it was set so");
    if let Some(release) = rolling(scope, &publisher_id.into(), addon_id) {
        // If none is late any more, the released behaviour is to roll back and name no site.
        let late = reached(scope, &release)
            .into_iter()
            .find(|one| !is_well(one))
            .unwrap_or_default();
        let reason = format!(
            "At {} it was not healthy within {} s. {}",
            late.site_id, release.patience_s, late.words
        );
        roll_back(scope, release, reason.trim_end().to_owned());
    }
}

fn end(scope: &mut Scope<'_>, mut release: Release, state: ReleaseState) {
    // An older one that is undone leaves a newer one its timeout.
    if release.state() == ReleaseState::Rolling {
        TIMEOUT.set(scope, &name(&release), None);
    }
    release.set_state(state);
    release.ended_ms = scope.time_ms();
    releases::save(scope, &release);
}

fn roll_back(scope: &mut Scope<'_>, release: Release, reason: String) {
    let reached = reached(scope, &release);
    take_back(scope, Release { reason, ..release }, reached);
}

/// Ends a release, and returns these add-ons to the one that they had before.
pub(super) fn take_back(scope: &mut Scope<'_>, release: Release, reached: Vec<Addon>) {
    officers::rolled_back(scope, &release, &reached);
    end(scope, release, ReleaseState::RolledBack);
    for addon in reached {
        let [back, before] = releases::last_done(scope, &addon, addon.release_before);
        assign(scope, addon, back, before);
    }
}
