//! `release.undo`: its publisher takes it back.

use dctrl_proto::v1::{Refusal, Release, ReleaseState, ReleaseUndo};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::addons::{releases, rollout};

impl Action for ReleaseUndo {
    type Plan = Release;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("addon_id", &self.addon_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Release, Refusal> {
        caller.require_full()?;
        let release = releases::find(view.state, caller.member_id()?, &self.addon_id, self.number);
        let release = release.ok_or_else(|| {
            not_found(
                "release",
                format!("You have no release {} of {}.", self.number, self.addon_id),
            )
        })?;
        ensure(release.state() != ReleaseState::RolledBack, || {
            precond("release.state", "It is rolled back already.")
        })?;
        Ok(release)
    }

    fn execute(self, release: Release, scope: &mut Scope<'_>, _: &Caller) -> String {
        rollout::roll_back(
            scope,
            release,
            "Its publisher has taken it back.".to_owned(),
        );
        self.number.to_string()
    }
}
