//! `release.publish`: a signed manifest sets out for its first stage.

use std::collections::BTreeSet;

use dctrl_proto::v1::manifest::Cage;
use dctrl_proto::v1::{
    Refusal, Release, ReleasePublish, ReleaseStage, ReleaseState, SiteFile, SiteId,
};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::addons::{self, manifest, releases, rollout};
use crate::hosting::files::query::opens;
use crate::hosting::{authority, files};
use crate::identity::visibility::reader::reader;

const STAGES_MAX: usize = 10;
const LOG_BYTES_MAX: usize = 32 << 10;
const TIMEOUT_S_MAX: u32 = 86_400;

impl Action for ReleasePublish {
    type Plan = Vec<ReleaseStage>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("addon_id", &self.addon_id)?;
        ids::name("version", &self.version)?;
        ids::prose("build_log", &self.build_log, LOG_BYTES_MAX)?;
        manifest::check(&self.manifest.clone().unwrap_or_default())?;
        ensure(
            self.healthy_s < self.patience_s && self.patience_s <= TIMEOUT_S_MAX,
            || invalid("patience_s", reason!("release.patience")),
        )?;
        let mut seen = BTreeSet::new();
        let are_good = self.stages.iter().all(|stage| {
            !stage.site_ids.is_empty() && stage.site_ids.iter().all(|id| seen.insert(id))
        });
        ensure(are_good && self.stages.len() <= STAGES_MAX, || {
            invalid("stages", reason!("release.stages/list"))
        })?;
        seen.iter().try_for_each(|id| ids::id("stages", id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, id) = (view.state, &self.addon_id);
        caller.require_full()?;
        let publisher_id = caller.member_id()?;
        let mut site_ids: Vec<SiteId> = addons::following(state, publisher_id, id)
            .into_iter()
            .filter(|one| authority::has_publisher(view, one))
            .map(|one| one.site_id)
            .collect();
        ensure(!site_ids.is_empty(), || {
            denied(reason!("release.publisher/not_named", id))
        })?;
        if let Some(other) = self
            .stages
            .iter()
            .flat_map(|stage| &stage.site_ids)
            .find(|one| !site_ids.contains(one))
        {
            return Err(denied(reason!("release.target", other, id)));
        }
        ensure(rollout::rolling(state, publisher_id, id).is_none(), || {
            precond(reason!("release.rolling"))
        })?;
        if let Some(Cage::MicroVm(machine)) = self.manifest.as_ref().and_then(|it| it.cage.as_ref())
        {
            require_file(state, caller, &machine.kernel)?;
            require_file(state, caller, &machine.initrd)?;
        }
        if !self.stages.is_empty() {
            return Ok(self.stages.clone());
        }
        // A site that has come uninvited must not get it, nor roll it back.
        let earlier = releases::all(state, publisher_id, id);
        site_ids.retain(|one| {
            earlier.is_empty()
                || earlier
                    .iter()
                    .flat_map(releases::sites)
                    .any(|named| named == one)
        });
        ensure(!site_ids.is_empty(), || {
            precond(reason!("release.stages/no_site"))
        })?;
        Ok(vec![ReleaseStage { site_ids }])
    }

    fn execute(self, stages: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let publisher_id = &caller.signing_member().id;
        let last = releases::all(scope, publisher_id, &self.addon_id).pop();
        let release = Release {
            publisher_id: publisher_id.to_owned(),
            addon_id: self.addon_id,
            number: last.map_or(1, |last| last.number + 1),
            version: self.version,
            manifest: self.manifest,
            stages,
            healthy_s: self.healthy_s,
            patience_s: self.patience_s,
            state: ReleaseState::Rolling.into(),
            time_ms: scope.time_ms(),
            ..Release::default()
        };
        releases::save(scope, &release);
        releases::keep_log(scope, &release, &self.build_log);
        rollout::advance(scope, publisher_id, &release.addon_id);
        releases::prune(scope, publisher_id, &release.addon_id);
        release.number.to_string()
    }
}

/// A console would show what the signer may not open.
fn require_file(state: &dyn StateRead, caller: &Caller, digest: &[u8]) -> Result<(), Refusal> {
    let key = caller.member.as_ref().map(|member| member.key.as_slice());
    let reader = reader(state, key.unwrap_or_default());
    let same: Vec<SiteFile> = files::BY_DIGEST.rows(state, &hex::encode(digest));
    ensure(
        same.iter()
            .any(|one| opens(state, &reader, &one.site_id, one.shown_to())),
        || not_found(reason!("file/kernel")),
    )?;
    ensure(same.iter().any(|one| one.key.is_empty()), || {
        not_found(reason!("file/kernel_encrypted"))
    })
}
