//! The operators give a site to somebody, because it had no owner or its operator is gone.

mod quotas;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{Machine, MemberId, Refusal, Site, SiteId, SiteOwner};

use crate::club::contracts::{decided, reach};
use crate::club::custody;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::sites::{self, people, rights};
use crate::identity::{machine_records, members, responsibility};
use crate::vending::machines;

/// The most machines that one decision can move.
const MOVED_MAX: usize = 100;

/// Checks that the handover is possible in the current state.
pub(super) fn check(view: &View<'_>, owner: &SiteOwner) -> Result<(), Refusal> {
    let state = view.state;
    ids::id("decision.kind.site.site_id", &owner.site_id)?;
    ids::id("decision.kind.site.operator_id", &owner.operator_id)?;
    members::require(state, &owner.operator_id)?;
    let field = "decision.kind.site.machine_ids";
    ensure(owner.machine_ids.len() <= MOVED_MAX, || {
        invalid(field, reason!("site.machines/count", max = MOVED_MAX))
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
    people::require_fit(view, &row)?;
    require_contracts_kept(view, owner)
}

/// Even a majority may not move a site or machine out from under a signed contract.
fn require_contracts_kept(view: &View<'_>, owner: &SiteOwner) -> Result<(), Refusal> {
    let machines = owner
        .machine_ids
        .iter()
        .flat_map(|id| machine_records::find(view.state, id));
    let left = machines.flat_map(|machine| reach::left_behind(view, &machine, &owner.site_id));
    let mut broken = left.chain(reach::signed_above(view, &owner.site_id));
    broken.find(decided::is_signed).map_or(Ok(()), |contract| {
        let (id, site_id) = (contract.id, contract.site_id);
        Err(precond(reason!("contract.signed/handover", id, site_id)))
    })
}

/// Executes a handover that has passed [`check`].
pub(super) fn carry_out(scope: &mut Scope<'_>, owner: &SiteOwner) {
    let former_id =
        (scope.has(Change::AgreedCustody)).then(|| responsibility::for_site(scope, &owner.site_id));
    // Anyone who ran the site before, or created it in the meantime, loses access.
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
    responsibility::assign_site(scope, &owner.site_id, &owner.operator_id);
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
    quotas::pass_on(scope, owner);
    if let Some(former_id) = former_id {
        custody::hand_over(scope, &owner.site_id, &former_id, &owner.operator_id);
    }
}

/// Makes the only remaining operator responsible for those of a former operator's sites that they
/// run. Everybody there keeps their roles.
pub(super) fn to_last_operator(scope: &mut Scope<'_>, former_id: &MemberId) {
    let [last] = &members::operators(scope)[..] else {
        return;
    };
    // Somebody who is only suspended may come back.
    if members::find(scope, former_id)
        .is_none_or(|it| it.roles.iter().any(|role| role == "operator"))
    {
        return;
    }
    for site_id in responsibility::tops_of(scope, former_id) {
        if people::is_operator(&people::find(scope, &site_id, &last.id)) {
            responsibility::assign_site(scope, &site_id, &last.id);
            let operator_id = last.id.clone();
            quotas::pass_on(
                scope,
                &SiteOwner {
                    site_id,
                    operator_id,
                    ..SiteOwner::default()
                },
            );
        }
    }
}
