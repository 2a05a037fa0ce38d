//! `site.remove`: removes an empty site.

use dctrl_proto::action::Payload;
use dctrl_proto::refusal::{Reason, Reasons};
use dctrl_proto::v1::{Refusal, Site, SiteId, SiteRemove};

use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Change, Scope, View};
use crate::identity::sites::{self, keys, people, records, rights};
use crate::identity::{machine_places, responsibility};

/// The most records that a refusal lists.
const NAMED_MAX: usize = 10;

impl Action for SiteRemove {
    type Plan = Site;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Site, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let site = rights::site(state, caller, Self::ACTION, &self.site_id)?;
        let machines = sites::machines_at(state, &site.id).into_iter();
        let below = sites::BY_PARENT.rows::<Site>(state, &site.id).into_iter();
        let others = people::at(state, &site.id)
            .into_iter()
            .filter(|row| row.member_id != own);
        let mut left: Vec<Reason> = machines
            .map(|id| reason!("part/site_machine", id))
            .chain(blocking_records(view, &site.id))
            .chain(below.map(|one| reason!("part/site_below", id = one.id)))
            .chain(others.map(|row| reason!("part/site_member", id = row.member_id)))
            .collect();
        ensure(left.is_empty(), || {
            let count = left.len();
            left.truncate(NAMED_MAX);
            precond(reason!("site.empty", named = Reasons(left), count))
        })?;
        Ok(site)
    }

    fn execute(self, site: Site, scope: &mut Scope<'_>, _: &Caller) -> String {
        for mut row in people::at(scope, &site.id) {
            row.roles.clear();
            people::save(scope, row);
        }
        sites::reserved::before_removal(scope, &site.id);
        if scope.has(Change::PastStaysAtSite) {
            machine_places::hand_on(scope, &site.id, &site.parent);
        }
        scope.delete(keys::site(&site.id));
        sites::QUOTA.release(scope, &site.id);
        responsibility::forget_site(scope, &site.id);
        for feature in scope.features() {
            (feature.site_removed)(scope, &site.id);
        }
        scope.emit_record(records::site(site, true));
        self.site_id.into()
    }
}

/// What other features still keep at a site, which the next site of this name would inherit.
fn blocking_records(view: &View<'_>, site_id: &SiteId) -> Vec<Reason> {
    let mut all: Vec<_> = view
        .features()
        .flat_map(|it| it.blocks_site_removal)
        .filter(|it| it.reserves.is_none() && !it.until.is_some_and(|change| view.has(change)))
        .collect();
    all.sort_by_key(|blocker| blocker.position);
    all.iter()
        .flat_map(|it| it.names(view.state, site_id))
        .collect()
}
