//! `release.undo`: its publisher takes it back.

use dctrl_proto::v1::{Refusal, Release, ReleaseState, ReleaseUndo};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::addons::{releases, rollout};
use crate::hosting::authority;

impl Action for ReleaseUndo {
    type Plan = Release;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("addon_id", &self.addon_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Release, Refusal> {
        caller.require_full()?;
        let release = releases::find(view.state, caller.member_id()?, &self.addon_id, self.number);
        let release = release.ok_or_else(|| {
            not_found(reason!(
                "release/number",
                number = self.number,
                addon_id = self.addon_id
            ))
        })?;
        ensure(release.state() != ReleaseState::RolledBack, || {
            precond(reason!("release.state"))
        })?;
        let reached = rollout::reached(view.state, &release);
        let may = reached.is_empty()
            || reached
                .iter()
                .any(|one| authority::has_publisher(view, one));
        ensure(may, || denied(reason!("release.publisher/no_site")))?;
        Ok(release)
    }

    fn execute(self, release: Release, scope: &mut Scope<'_>, _: &Caller) -> String {
        let mut reached = rollout::reached(scope, &release);
        // A rollout ends for all its sites, or nothing would bring the others back if it fails.
        if release.state() != ReleaseState::Rolling {
            reached.retain(|one| authority::has_publisher(&scope.view(), one));
        }
        let reason = "Its publisher has taken it back.".to_owned();
        rollout::take_back(scope, Release { reason, ..release }, reached);
        self.number.to_string()
    }
}
