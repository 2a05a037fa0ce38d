//! Lets a data custodian report a day's sums for an agent that has failed to, from what that has shown
//! to it. Otherwise they would be lost with the agent's disk, or when it moves.

use dctrl_proto::v1::{
    Machine, MachineId, Refusal, SiteId, ToolAgent, WorkshopReport, WorkshopSettle,
};
use dctrl_proto::workshop_sums::Sums;

use super::records::Record;
use super::{daily, lists, sessions};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::money::DAY_MS;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::persons::custodians;
use crate::identity::{club_records, machine_records, nodes};
use crate::vending::machines::sellable;

/// For how long a custodian can make up for an agent, if its vault is sealed at first.
pub const SETTLING_MS: u64 = 7 * DAY_MS;

pub(crate) static FEATURE: Feature = Feature {
    name: "workshop-settling",
    actions: actions![WorkshopSettle],
    blocks_erasure: daily::require_billed,
    ..Feature::NONE
};

/// The owner of the claims for the sites at which an agent was lately reset, or that it has left.
fn interrupted(machine_id: &MachineId) -> String {
    format!("{machine_id}/interrupted")
}

/// Call it for an agent that this block has changed.
pub(super) fn note_interruption(scope: &mut Scope<'_>, machine: &Machine) {
    if let Ok(before) = machine_records::find(scope.overlay().base(), &machine.id)
        && (&before.site, before.incarnation) != (&machine.site, machine.incarnation)
        && lists::may_bill(&scope.view(), &machine.id)
    {
        let due_ms = scope.time_ms() + SETTLING_MS;
        sessions::close_claim(scope, &interrupted(&machine.id), &before.site, due_ms);
    }
}

/// The sites for which this node may report in an agent's place.
fn sites(view: &View<'_>, node: &str, machine_id: &MachineId) -> Vec<SiteId> {
    let (state, prefix) = (
        view.state,
        sessions::claim_key(&interrupted(machine_id), ""),
    );
    let site = |(key, _): (Vec<u8>, _)| {
        String::from_utf8_lossy(&key[prefix.len()..])
            .as_ref()
            .into()
    };
    let mut all: Vec<SiteId> = tables::walk(state, &prefix).map(site).collect();
    if let Ok(machine) = machine_records::find(state, machine_id)
        && sellable::require_alive(view, &machine).is_err()
        && lists::may_bill(view, machine_id)
        && !all.contains(&machine.site)
    {
        all.push(machine.site);
    }
    all.retain(|id| {
        club_records::nearest(state, id).is_some_and(|club| {
            custodians::is_among(&custodians::of_club(state, Some(&club)), node)
        })
    });
    all
}

/// What this node has to sign for the days that are over. `sums` adds up what it knows of an agent's
/// sessions at a site.
#[must_use]
pub fn unsettled(
    state: &dyn StateRead,
    now_ms: u64,
    node: &str,
    sums: impl Fn(&MachineId, &SiteId) -> Sums,
) -> Vec<WorkshopSettle> {
    /// An agent that works has reported by then.
    const GRACE_MS: u64 = 600_000;
    let scope = Scope::open(state, tables::meta(state).height, now_ms);
    let (view, mut all) = (scope.view(), Vec::new());
    for ToolAgent { machine_id, .. } in tables::rows(state, ToolAgent::TABLE) {
        for site_id in sites(&view, node, &machine_id) {
            let today = club_records::zone(state, &site_id).day(now_ms.saturating_sub(GRACE_MS));
            let is_due = |it: &WorkshopReport| {
                daily::outdone(&view, &machine_id, it).is_some_and(|(day, _)| day < today)
            };
            let due = sums(&machine_id, &site_id).into_values().filter(is_due);
            all.extend(due.map(|it| WorkshopSettle {
                machine_id: machine_id.clone(),
                report: Some(it),
            }));
        }
    }
    all
}

impl Action for WorkshopSettle {
    type Plan = ();

    fn check(&self) -> Result<(), Refusal> {
        ids::id("machine_id", &self.machine_id)?;
        ids::id("report.id", self.report.as_ref().map_or("", |it| &it.id))
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
        let sites = sites(view, &nodes::name(view.state, caller), &self.machine_id);
        ensure(
            self.report.iter().all(|it| sites.contains(&it.site_id)),
            || precond(reason!("workshop.settle")),
        )
    }

    fn execute(self, (): (), scope: &mut Scope<'_>, _: &Caller) -> String {
        daily::book(scope, &self.machine_id, &self.report.unwrap_or_default());
        self.machine_id.into()
    }
}
