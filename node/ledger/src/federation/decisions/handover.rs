//! The operators give a site to somebody, because it had no owner or its operator is gone.

use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{Machine, Refusal, Site, SiteId, SiteOwner};

use crate::StateRead;
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::identity::sites::{self, people, rights};
use crate::identity::{machine_records, members};
use crate::vending::machines;

/// Machines that one decision moves.
const MOVED_MAX: usize = 100;

/// Refuses what could not be carried out now.
pub(super) fn check(state: &dyn StateRead, owner: &SiteOwner) -> Result<(), Refusal> {
    ids::id("decision.kind.site.site_id", &owner.site_id)?;
    ids::id("decision.kind.site.operator_id", &owner.operator_id)?;
    members::require(state, &owner.operator_id)?;
    let field = "decision.kind.site.machine_ids";
    ensure(owner.machine_ids.len() <= MOVED_MAX, || {
        invalid(
            "site.machines",
            field,
            format!("One decision moves {MOVED_MAX} machines at most."),
        )
    })?;
    for id in &owner.machine_ids {
        ids::id(field, id)?;
        machine_records::find(state, id)?;
    }
    let row = people::with(
        state,
        &owner.site_id,
        &owner.operator_id,
        &people::operator(),
    );
    people::require_fit(state, &row)
}

/// Carries out what [`check`] let pass.
pub(super) fn carry_out(scope: &mut Scope<'_>, owner: &SiteOwner) {
    // Whoever has made the site meanwhile, or has run it, keeps no way in.
    let site = sites::find(scope, &owner.site_id).unwrap_or_else(|| sites::fresh(owner));
    let private = rights::is_private(scope, &site.id);
    sites::save(
        scope,
        Site {
            parent: SiteId::NONE,
            private,
            ..site
        },
    );
    let rows: Vec<_> = sites::subtree(scope, &owner.site_id)
        .into_iter()
        .flat_map(|site| people::at(scope, &site.id))
        .collect();
    for mut row in rows {
        if row.member_id != owner.operator_id && row.roles.iter().any(|role| is_admin_role(role)) {
            row.roles = vec!["member".to_owned()];
            crate::hosting::addons::oust(scope, &row.site_id, &row.member_id);
            people::save(scope, row);
        }
    }
    let row = people::with(
        scope,
        &owner.site_id,
        &owner.operator_id,
        &people::operator(),
    );
    people::save(scope, row);
    for id in &owner.machine_ids {
        let machine = tables::must(machine_records::find(scope, id));
        let site = owner.site_id.clone();
        machines::save(scope, Machine { site, ..machine });
    }
}
