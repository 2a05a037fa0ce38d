//! What the workshop's pages need besides its records.

use std::collections::BTreeSet;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Booking, CallerReply, MachineId, MemberId, Qualification, Refusal, SiteId, Tool, ToolAgent,
    ToolSession, Training, WorkshopVisitor,
};

use super::records::{
    BOOKINGS_BY_USER, QUALIFICATIONS_BY_MEMBER, Record, VISITS_BY_MEMBER, tool_circle,
};
use super::trainings;
use crate::StateRead;
use crate::club::doors::shown;
use crate::core::audience::Reader;
use crate::core::refuse::denied;
use crate::identity::sites::{people, rights};
use crate::identity::{club_records, visibility};

/// The people whom a training can be recorded for. Members cannot list each other, but trainers have to.
///
/// # Errors
/// DENIED unless the reader is one of its trainers, or on the club's staff.
pub fn trainees(
    state: &dyn StateRead,
    reader: &Reader,
    training_id: &str,
) -> Result<Vec<MemberId>, Refusal> {
    let may_record = |it: &Training| {
        *reader == Reader::Officer
            || reader.member_id().is_some_and(|id| {
                trainings::is_trainer(state, it, id)
                    || rights::has(state, id, &it.site_id, Permission::Read)
            })
    };
    let training = Training::find(state, training_id)
        .filter(may_record)
        .ok_or_else(|| denied(reason!("training.trainer")))?;
    Ok(people::at(state, &training.site_id)
        .into_iter()
        .map(|row| row.member_id)
        .collect())
}

/// Whether the caller is a trainer at the club that keeps a member's details, and so may read their name.
#[must_use]
pub fn may_train(state: &dyn StateRead, caller: &CallerReply, member_id: &MemberId) -> bool {
    let Some(own) = caller.principal.strip_prefix("member/") else {
        return false;
    };
    let site_id = club_records::site_of(state, member_id);
    let held: Vec<Qualification> = QUALIFICATIONS_BY_MEMBER.rows(state, own);
    let teaches = |it: &Qualification| it.is_trainer && !it.has_lapsed && it.site_id == site_id;
    held.iter().any(teaches)
        && rights::belongs(state, &own.into(), &site_id)
        && !people::find(state, &site_id, member_id).roles.is_empty()
}

/// A tool, without checking access.
#[must_use]
pub fn tool(state: &dyn StateRead, id: &str) -> Option<Tool> {
    Tool::find(state, id)
}

/// Whether a machine switches tools.
#[must_use]
pub fn is_tool_agent(state: &dyn StateRead, id: &MachineId) -> bool {
    ToolAgent::find(state, id).is_some()
}

/// The session that a tool's agent has shown to this node as running.
#[must_use]
pub fn running_session(state: &dyn StateRead, now_ms: u64, tool: &Tool) -> Option<ToolSession> {
    let shown = shown::shown_sessions(state, now_ms, Some(&tool.wiring.as_ref()?.machine_id));
    let mut all = shown.into_iter().map(|(_, it)| it);
    all.find(|it| it.tool_id == tool.id && it.has_started && it.ended_ms == 0)
}

/// A tool, if it is at this club and the member may see it.
pub(crate) fn visible_tool(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &str,
    member_id: &MemberId,
) -> Option<Tool> {
    let is_visible = |it: &Tool| visibility::is_in(state, &tool_circle(state, it), member_id);
    Tool::find(state, id).filter(|it| it.site_id == site_id && is_visible(it))
}

/// A member's bookings at their own club, and at the workshops that they visit.
pub(crate) fn bookings_of(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> Vec<Booking> {
    let visits: Vec<WorkshopVisitor> = VISITS_BY_MEMBER.rows(state, id);
    let sites = visits
        .into_iter()
        .map(|it| it.site_id)
        .chain([site_id.clone()]);
    let at = |site_id| BOOKINGS_BY_USER.rows(state, &format!("{site_id}/{id}"));
    BTreeSet::from_iter(sites)
        .into_iter()
        .flat_map(at)
        .collect()
}

/// The trainings of a club that a member has passed, and that have not lapsed.
pub(crate) fn trainings_of(
    state: &dyn StateRead,
    site_id: &SiteId,
    id: &MemberId,
) -> Vec<Training> {
    let held: Vec<Qualification> = QUALIFICATIONS_BY_MEMBER.rows(state, id);
    let valid = held
        .iter()
        .filter(|it| it.site_id == site_id && !it.has_lapsed);
    valid
        .filter_map(|it| Training::find(state, &it.training_id))
        .collect()
}
