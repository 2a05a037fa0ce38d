//! `addon.report`: the word of the node that runs it.

use dctrl_proto::v1::{Addon, AddonHealth, AddonReport, Refusal};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::money::HOUR_MS;
use crate::core::refuse::{aborted, denied, ensure, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::hosting::addons::{self, rollout};
use crate::identity::nodes;
use crate::jobs::email::officers;

impl Action for AddonReport {
    type Plan = Addon;

    fn check(&self) -> Result<(), Refusal> {
        addons::check_ids(&self.site_id, &self.id)?;
        ensure(self.health() != AddonHealth::Starting, || {
            invalid("health", reason!("addon.health"))
        })?;
        ids::text("words", &self.words)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Addon, Refusal> {
        let addon = addons::find(view.state, &self.site_id, &self.id)?;
        ensure(addon.node == nodes::name(view.state, caller), || {
            denied(reason!("addon.node"))
        })?;
        ensure(addon.release == self.release && self.release > 0, || {
            aborted(reason!("addon.release"))
        })?;
        Ok(addon)
    }

    fn execute(self, mut addon: Addon, scope: &mut Scope<'_>, _: &Caller) -> String {
        let now_ms = scope.time_ms();
        (addon.health, addon.words, addon.since_ms) = (self.health, self.words, now_ms);
        // Of a release that fails they hear when it is rolled back.
        let is_rolling = rollout::rolling(scope, &addon.publisher_id, &addon.id)
            .is_some_and(|it| it.number == addon.release);
        let is_well = matches!(addon.health(), AddonHealth::Healthy | AddonHealth::Ended);
        if !is_well && !is_rolling && now_ms >= addon.mailed_ms + HOUR_MS {
            addon.mailed_ms = now_ms;
            officers::addon_unwell(scope, &addon);
        }
        addons::save(scope, &addon);
        rollout::advance(scope, &addon.publisher_id, &addon.id);
        self.id
    }
}
