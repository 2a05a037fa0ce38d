//! A club's workshop: its tools, who is trained for them, who has booked them, and what they cost.
//!
//! An agent decides about every fob from a certified list ([`lists`]), and reports sessions
//! afterwards ([`sessions`]), or only their sums if it encrypts them ([`daily`]). Nothing here switches
//! a tool off: the ledger can only refuse the next start, or pass on a user's wish to stop.

mod actions {
    pub(super) mod bookings;
    pub(super) mod faults;
    pub(super) mod phone;
    pub(super) mod tools;
    pub(super) mod trainings;
    pub(super) mod visits;
    pub(super) mod wiring;
}
mod access;
mod billing;
mod bookings;
mod daily;
mod lists;
mod passes;
mod personal;
pub(crate) mod query;
mod records;
mod sessions;
pub(crate) mod settling;
mod trainings;

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{MailKind, MemberId, Qualification, Refusal, SiteId, Tool};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::identity::responsibility::quota::Quota;
use crate::identity::sites::rights;
use crate::identity::visibility;
use crate::jobs::email;
use records::{Record, TOOLS_BY_SITE};

pub(super) use actions::phone::relayed;
pub(super) use passes::PHONES;
pub(crate) use personal::merge;

pub(crate) static FEATURE: Feature = Feature {
    name: "workshop",
    tables: &[
        records::TABLES,
        billing::TABLES,
        bookings::TABLES,
        lists::TABLES,
        passes::TABLES,
        sessions::TABLES,
    ],
    derived: records::INDEXES,
    actions: actions![
        BookingCancel,
        BookingMake,
        ToolAccept,
        ToolConnect,
        ToolLock,
        ToolMaintain,
        ToolOffer,
        ToolRemove,
        ToolSet,
        ToolStart,
        ToolStop,
        ToolTake,
        ToolTest,
        TrainingAppoint,
        TrainingRecord,
        TrainingSet,
        TrainingWithdraw,
        WorkshopBan,
        WorkshopSet,
        WorkshopVisit
    ],
    records: records::SOURCES,
    personal: personal::TABLES,
    deadlines: &[
        &trainings::REVIEWS,
        &bookings::LEAVERS,
        &passes::MEMBERS,
        &passes::PASSES,
        &passes::SITES,
        &lists::QUEUE,
    ],
    conclude: |scope| {
        passes::conclude(scope);
        bookings::LEAVERS.fire_due(scope);
        lists::conclude(scope);
    },
    audit: passes::audit,
    awaits_heartbeat: |view, machine, _| lists::is_old(view, &machine.id),
    machine_heard: |scope, machine, _| {
        if lists::is_old(&scope.view(), &machine.id) {
            lists::renew(scope, &machine.id);
        }
    },
    member_left_site: bookings::review,
    tool_reported: sessions::reported,
    workshop_reported: daily::reported,
    ..Feature::NONE
};

/// What ends with time. It waits while the clock is in doubt, because it cannot be undone.
pub(crate) static EXPIRIES: Feature = Feature {
    name: "workshop-expiries",
    deadlines: &[
        &trainings::LAPSES,
        &bookings::DEADLINES,
        &sessions::EXPIRIES,
        &sessions::CLAIM_EXPIRIES,
        &billing::EXPIRIES,
    ],
    tables: &[trainings::TABLES],
    waits_after_leap: true,
    ..Feature::NONE
};

/// Pages read all tools and trainings at once.
pub(crate) static TOOL_QUOTA: Quota = Quota {
    things: "tools",
    reason: |max| reason!("tool.count", max),
    max: 200,
    binds_sole_operator: true,
};

pub(crate) static TRAINING_QUOTA: Quota = Quota {
    things: "trainings",
    reason: |max| reason!("training.count", max),
    ..TOOL_QUOTA
};

fn quota_id(site_id: &SiteId, id: &str) -> String {
    format!("{site_id}/{id}")
}

fn tools_at(state: &dyn StateRead, site_id: &SiteId) -> Vec<Tool> {
    TOOLS_BY_SITE.rows(state, site_id)
}

/// Loads a tool if the caller may know of it.
fn known_tool(state: &dyn StateRead, caller: &Caller, id: &str) -> Result<Tool, Refusal> {
    let own = caller.member_id()?;
    let is_known = |tool: &Tool| {
        !rights::roles(state, own, &tool.site_id).is_empty()
            || visibility::is_in(state, &records::tool_circle(state, tool), own)
    };
    let tool = Tool::find(state, id).filter(is_known);
    tool.ok_or_else(|| not_found(reason!("tool")))
}

/// Loads a tool for somebody who manages the club's machines.
fn managed_tool(state: &dyn StateRead, caller: &Caller, id: &str) -> Result<Tool, Refusal> {
    let tool = known_tool(state, caller, id)?;
    rights::require_permission(state, caller, &tool.site_id, Permission::Machines)?;
    Ok(tool)
}

fn tell(scope: &mut Scope<'_>, member_id: &MemberId, site_id: &SiteId, words: &str) {
    email::enqueue(scope, member_id, site_id, MailKind::Workshop, words);
}

/// Emails a tool's maintainers, or the board if it has none, and these others.
fn tell_maintainers(scope: &mut Scope<'_>, tool: &Tool, others: Vec<MemberId>, words: &str) {
    let staff = tool.training_ids.iter();
    let staff = staff.flat_map(|id| trainings::staff(scope, id));
    let is_maintainer = |it: &Qualification| {
        it.is_maintainer
            && it.site_id == tool.site_id
            && rights::belongs(scope, &it.member_id, &it.site_id)
    };
    let mut ids = BTreeSet::from_iter(staff.filter(is_maintainer).map(|it| it.member_id));
    if ids.is_empty() {
        ids = rights::holders(&scope.view(), &tool.site_id, Permission::Machines);
    }
    ids.extend(others);
    for id in ids {
        tell(scope, &id, &tool.site_id, words);
    }
}
