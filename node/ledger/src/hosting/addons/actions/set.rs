//! `addon.set`: a site says where an add-on runs, and whose releases it takes.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{Addon, AddonSet, Refusal, SiteId};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, exhausted};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::hosting::addons::{self, releases, rollout};
use crate::hosting::{authority, files};
use crate::identity::sites::{self, rights};
use crate::identity::{members, nodes, responsibility};

const AT_A_SITE_MAX: usize = 20;

impl Action for AddonSet {
    type Plan = Addon;

    fn check(&self) -> Result<(), Refusal> {
        addons::check_ids(&self.site_id, &self.id)?;
        ids::id("publisher_id", &self.publisher_id)?;
        files::check_shown(self.shown_to)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Addon, Refusal> {
        let state = view.state;
        rights::site(state, caller, Self::ACTION, &self.site_id)?;
        nodes::require_named(state, &self.node)?;
        members::require(state, &self.publisher_id)?;
        if let Ok(before) = addons::find(state, &self.site_id, &self.id) {
            return Ok(before);
        }
        addons::QUOTA.require(view, &responsibility::for_site(state, &self.site_id))?;
        let top = |id: &SiteId| sites::lineage(state, id).last().map(|site| site.id);
        let (all, own): (Vec<Addon>, _) = (
            tables::rows(state, addons::ADDONS).collect(),
            top(&self.site_id),
        );
        let has_room = all.iter().filter(|one| top(&one.site_id) == own).count() < AT_A_SITE_MAX;
        ensure(has_room, || {
            exhausted(reason!("addon.count/site", max = AT_A_SITE_MAX))
        })?;
        Ok(Addon::default())
    }

    fn execute(self, before: Addon, scope: &mut Scope<'_>, _: &Caller) -> String {
        let Self {
            site_id,
            id,
            node,
            publisher_id,
            shown_to,
        } = self;
        if before.id.is_empty() {
            let operator_id = responsibility::for_site(scope, &site_id);
            addons::QUOTA.take(scope, &format!("{site_id}/{id}"), &operator_id);
        }
        let addon = Addon {
            site_id,
            id: id.clone(),
            node,
            publisher_id,
            shown_to,
            ..before.clone()
        };
        authority::record_publisher(scope, &addon);
        if addon.publisher_id != before.publisher_id {
            let [release, earlier] = releases::last_done(scope, &addon, u64::MAX);
            addons::assign(scope, addon, release, earlier);
            rollout::advance(scope, &before.publisher_id, &id);
            releases::prune(scope, &before.publisher_id, &id);
        } else if addon.node == before.node {
            addons::save(scope, &addon);
        } else {
            addons::assign(scope, addon, before.release, before.release_before);
        }
        id
    }
}
