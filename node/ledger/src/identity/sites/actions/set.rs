//! `site.set`: make a site, or change its name or whether it is private.

use dctrl_proto::action::{Payload, Role};
use dctrl_proto::v1::{MachineId, Refusal, Site, SiteMember, SiteSet};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{denied, ensure, exhausted, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::identity::responsibility;
use crate::identity::sites::{self, lineage, people, rights};

/// Sites below each other.
const DEPTH_MAX: usize = 8;

impl Action for SiteSet {
    /// The operator of a new site without a parent.
    type Plan = Option<SiteMember>;

    fn check(&self) -> Result<(), Refusal> {
        let site = self.site.clone().unwrap_or_default();
        ids::id("site.id", &site.id)?;
        ids::name("site.name", &site.name)?;
        ids::id_or_none("site.parent", &site.parent)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, site) = (view.state, self.site.clone().unwrap_or_default());
        if sites::find(state, &site.id).is_some() {
            let before = rights::site(state, caller, Self::ACTION, &site.id)?;
            ensure(before.parent == site.parent, || {
                precond(reason!("site.parent"))
            })?;
            return Ok(None);
        }
        require_unclaimed(view, caller, &site)?;
        if site.parent.is_empty() {
            caller.require(&[Role::Operator])?;
            sites::QUOTA.require(view, caller.member_id()?)?;
            let row = people::with(state, &site.id, caller.member_id()?, &people::operator());
            people::require_fit(view, &row)?;
            return Ok(Some(row));
        }
        rights::site(state, caller, Self::ACTION, &site.parent)?;
        sites::QUOTA.require(view, &responsibility::for_site(state, &site.parent))?;
        ensure(lineage(state, &site.parent).count() < DEPTH_MAX, || {
            exhausted(reason!("site.depth", max = DEPTH_MAX))
        })?;
        Ok(None)
    }

    fn execute(self, operator: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        let site = self.site.unwrap_or_default();
        let id = site.id.clone();
        let is_new = sites::find(scope, &id).is_none();
        sites::save(scope, site);
        if let Some(row) = operator {
            responsibility::assign_site(scope, &id, &row.member_id);
            people::save(scope, row);
        }
        if is_new {
            sites::QUOTA.take(scope, &id, &responsibility::for_site(scope, &id));
            for feature in scope.features() {
                (feature.site_created)(scope, &id);
            }
        }
        id.into()
    }
}

/// Refuses a new site at a location that only a decision can assign.
///
/// A machine that another operator has put there is no such claim, and makes way for the site.
fn require_unclaimed(view: &View<'_>, caller: &Caller, site: &Site) -> Result<(), Refusal> {
    let (state, mut creator) = (view.state, None);
    if responsibility::is_enforced(view) {
        let operator_id = responsibility::for_action(state, caller, &site.parent);
        sites::reserved::require_free(view, &site.id, &operator_id)?;
        creator = Some(operator_id);
    }
    let claims = |id: &MachineId| {
        let mut founded = view.genesis.machines.iter();
        creator.is_none()
            || founded.any(|one| one.id == *id && one.site == site.id)
            || machine_records::REGISTERED.holder(state, id) == creator
    };
    let mut shares = view.genesis.payouts.iter().flat_map(|rules| &rules.shares);
    let is_free = !shares.any(|one| one.site == site.id)
        && !sites::machines_at(state, &site.id).iter().any(claims);
    ensure(is_free, || denied(reason!("site.together/named")))
}
