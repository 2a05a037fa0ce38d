//! Reads of add-ons, for the nodes that run them.

use std::collections::BTreeSet;

use dctrl_proto::v1::manifest::Cage;
use dctrl_proto::v1::{Addon, Refusal, Release, ReleaseName, SiteId};

use super::{ADDONS, check_ids, find, releases, unknown};
use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::refuse::not_found;
use crate::core::tables;
use crate::hosting::files::query::opens;
use crate::identity::visibility;

/// The add-ons that a node should run, each with its release.
#[must_use]
pub fn addons_of(state: &dyn StateRead, node: &str) -> Vec<(Addon, Release)> {
    let own = tables::rows(state, ADDONS).filter(|one: &Addon| one.node == node);
    own.filter_map(|one| releases::of(state, &one).map(|release| (one, release)))
        .collect()
}

/// Looks up an add-on whose pages the reader may open.
///
/// # Errors
/// NOTFOUND if it does not exist or the reader may not open it.
pub fn addon(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
    id: &str,
) -> Result<Addon, Refusal> {
    check_ids(site_id, id)?;
    let addon = find(state, site_id, id)?;
    opens(state, reader, site_id, addon.shown_to())
        .then_some(addon)
        .ok_or_else(|| unknown(site_id, id))
}

/// The build log of an add-on release.
///
/// # Errors
/// NOTFOUND if the release does not exist or is hidden from the reader.
pub fn build_log(
    state: &dyn StateRead,
    reader: &Reader,
    name: &ReleaseName,
) -> Result<String, Refusal> {
    let release = releases::find(state, &name.publisher_id, &name.addon_id, name.number);
    let release =
        release.filter(|it| visibility::shows(state, reader, || releases::record(it.clone())));
    Ok(releases::log(
        state,
        &release.ok_or_else(|| not_found(reason!("release/unknown")))?,
    ))
}

/// The digests that a node's micro-VMs boot from, or would after a rollback.
#[must_use]
pub fn booted_at(state: &dyn StateRead, node: &str) -> BTreeSet<Vec<u8>> {
    let mut all = BTreeSet::new();
    for addon in tables::rows(state, ADDONS).filter(|one: &Addon| one.node == node) {
        for release in [addon.release, addon.release_before] {
            if let Some(Cage::MicroVm(it)) = super::sandbox(
                state,
                &Addon {
                    release,
                    ..addon.clone()
                },
            ) {
                all.extend([it.kernel, it.initrd]);
            }
        }
    }
    all
}
