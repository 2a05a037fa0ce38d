//! Takes in the sessions that a workshop's agent reports in clear. They have happened, so nothing is refused.
//!
//! A session has an id that its agent or `tool.start` has drawn. It is billed once, however often it
//! is reported. An agent repeats its latest sessions after a restore, so that none is lost.

use dctrl_proto::fob::sale_bytes;
use dctrl_proto::v1::{
    Machine, MachineId, MemberId, Refusal, SiteId, TimeSpan, Tool, ToolAgent, ToolEvent,
    ToolReport, ToolSession, ToolTestResult, ToolTotals, ToolUse, Training, WorkshopReport,
};
use dctrl_proto::workshop::Device;
use prost::Message;

use super::records::{Record, Removable};
use super::{access, billing, bookings, lists, passes, trainings};
use crate::StateRead;
use crate::club::fobs;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::{DAY_MS, HOUR_MS};
use crate::core::refuse::precond;
use crate::core::scope::{Scope, View};
use crate::core::signatures::holds;
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::sites::people;
use crate::identity::{club_records, machine_records};
use crate::money::accounts::{self, spending};
use crate::vending::machines::sellable;

/// By tool and session: a [`Claim`].
const CLAIMS: &[u8] = b"tool-claim/";
pub(super) const TABLES: &[&[u8]] = &[
    CLAIMS,
    b"tool-session-due/",
    b"tool-session-due-at/",
    b"tool-claim-due/",
    b"tool-claim-due-at/",
];

/// The longest that a session can run, or wait to be reported.
const OPEN_MS_MAX: u64 = 35 * DAY_MS;
/// A report of an older session is ignored, because it may have been billed and forgotten.
pub(super) const REPORTED_MS_MAX: u64 = 120 * DAY_MS;

/// By tool and session: when the claim of an ended session is forgotten.
pub(super) static CLAIM_EXPIRIES: Queue = Queue {
    table: TABLES[3],
    times: Some(TABLES[4]),
    operator_of: None,
    fire: |scope, path| scope.delete(text(CLAIMS, path)),
};

/// By session: when it is forgotten.
pub(super) static EXPIRIES: Queue = Queue {
    table: TABLES[1],
    times: Some(TABLES[2]),
    operator_of: Some(shares::of_site),
    fire: |scope, path| {
        if let Some(session) = ToolSession::find(scope, path) {
            forget(scope, session);
        }
    },
};

/// Whose session it is. Once it has ended, only the fact that it has is kept.
#[derive(Clone, PartialEq, Message)]
pub(super) struct Claim {
    #[prost(string, tag = "1")]
    pub(super) member_id: String,
    /// It was started with a key that has a daily limit.
    #[prost(bool, tag = "2")]
    pub(super) is_limited: bool,
    #[prost(bool, tag = "3")]
    pub(super) has_ended: bool,
    /// For one of a day's sums: the figures that are booked.
    #[prost(message, optional, tag = "4")]
    pub(super) booked: Option<WorkshopReport>,
}

pub(super) fn claim_key(tool_id: &str, session_id: &str) -> Vec<u8> {
    text(CLAIMS, &format!("{tool_id}/{session_id}"))
}

/// A session that has not ended.
pub(super) fn open(state: &dyn StateRead, tool: &Tool, id: &str) -> Option<ToolSession> {
    let claim: Claim = tables::read(state, &claim_key(&tool.id, id))?;
    ToolSession::find(state, &format!("{}/{}/{id}", tool.site_id, claim.member_id))
        .filter(|_| !claim.has_ended)
}

/// The agent of a tool, if it is online.
pub(super) fn require_agent(view: &View<'_>, tool: &Tool) -> Result<MachineId, Refusal> {
    let id = tool.wiring.clone().unwrap_or_default().machine_id;
    let machine = machine_records::find(view.state, &id).ok();
    let machine = machine.filter(|it| it.site == tool.site_id);
    let machine = machine.ok_or_else(|| precond(reason!("tool.wiring")))?;
    sellable::require_alive(view, &machine).map_err(|_| precond(reason!("tool.offline")))?;
    Ok(id)
}

/// The same, for a tool that has passed its test.
pub(super) fn require_ready(view: &View<'_>, tool: &Tool) -> Result<MachineId, Refusal> {
    let id = require_agent(view, tool)?;
    let untested = || precond(reason!("tool.untested"));
    (tool.test() == ToolTestResult::Passed)
        .then_some(id)
        .ok_or_else(untested)
}

/// Saves a session, and sets when it is forgotten.
pub(super) fn save(scope: &mut Scope<'_>, session: ToolSession) {
    let due_ms = match session.ended_ms {
        0 => session.started_ms + OPEN_MS_MAX,
        ended_ms => ended_ms + club_records::retention_ms(scope, &session.site_id),
    };
    EXPIRIES.set(
        scope,
        &session.path(),
        Some(due_ms.max(scope.time_ms() + 1)),
    );
    session.save(scope);
}

pub(super) fn forget(scope: &mut Scope<'_>, session: ToolSession) {
    if session.ended_ms == 0 {
        scope.delete(claim_key(&session.tool_id, &session.id));
    }
    if let Some(mut tool) =
        Tool::find(scope, &session.tool_id).filter(|it| it.session_id == session.id)
    {
        tool.session_id.clear();
        tool.save(scope);
    }
    EXPIRIES.set(scope, &session.path(), None);
    session.remove(scope);
}

pub(super) fn reported(scope: &mut Scope<'_>, machine: &Machine, report: &ToolReport, at_ms: u64) {
    if report.event() == ToolEvent::Devices {
        let mut devices = report.devices.clone();
        devices.retain(|it| Device::parse(it).is_some());
        let agent = ToolAgent {
            machine_id: machine.id.clone(),
            site_id: machine.site.clone(),
            devices,
        };
        agent.save(scope);
        return lists::renew(scope, &machine.id);
    }
    let is_its_own = |tool: &Tool| {
        tool.site_id == machine.site
            && !machine.quarantined
            && ToolAgent::find(scope, &machine.id).is_some()
    };
    let Some(mut tool) = Tool::find(scope, &report.tool_id).filter(is_its_own) else {
        return;
    };
    let now_ms = scope.time_ms();
    let is_recent = match report.started_ms {
        0 => at_ms,
        started_ms => started_ms.min(now_ms),
    } >= now_ms.saturating_sub(REPORTED_MS_MAX);
    let at_ms = at_ms.clamp(now_ms.saturating_sub(OPEN_MS_MAX), now_ms);
    let is_wired = (tool.wiring.iter())
        .any(|it| it.machine_id == machine.id && report.devices.contains(&it.plug));
    match report.event() {
        ToolEvent::Tested if is_wired && tool.test() == ToolTestResult::Running => {
            tool.set_test(report.test());
            tool.save(scope);
        }
        ToolEvent::Started | ToolEvent::Ended if is_recent => {
            follow(scope, machine, tool, report, at_ms)
        }
        ToolEvent::Trained => trained(scope, machine, &tool, report, at_ms),
        _ => {}
    }
}

/// The member whose fob has signed for this session. If that fob is nobody's who could be charged, the
/// agent has taken it for one whose id begins alike, and that one's member answers for it.
fn owner(
    scope: &Scope<'_>,
    machine: &Machine,
    tool: &Tool,
    session_id: &str,
    (fob_id, proof): (&[u8], &[u8]),
) -> Option<MemberId> {
    let bytes = sale_bytes(&tables::meta(scope).cluster, &machine.id, session_id);
    let mut alike = holds(fob_id, &bytes, proof).then(|| fobs::listed_like(scope, fob_id))?;
    alike.sort_by_key(|fob| fob.id != fob_id);
    let valid = alike
        .into_iter()
        .filter(|fob| passes::is_valid(scope, fob, &machine.site));
    valid
        .map(|fob| fob.member_id)
        .find(|id| may_charge(scope, &tool.site_id, tool.rules().offline_hours, id))
}

/// Whether a club may charge somebody: its members, and visitors who have agreed. An agent that is
/// offline does not hear that either has ended, so a member with a statement and a visitor who has just
/// left still count.
pub(super) fn may_charge(
    scope: &Scope<'_>,
    site_id: &SiteId,
    wait_hours: u32,
    id: &MemberId,
) -> bool {
    let wait_ms = u64::from(wait_hours) * HOUR_MS;
    let terms = accounts::terms_at(scope, site_id);
    !people::find(scope, site_id, id).roles.is_empty()
        || match access::visit(scope, site_id, id) {
            Some(visit) => visit.ended_ms == 0 || scope.time_ms() < visit.ended_ms + wait_ms,
            None => {
                terms.is_some_and(|it| accounts::require_holder(scope, &it, site_id, id).is_ok())
            }
        }
}

/// Notes until `due_ms` that something has ended.
pub(super) fn close_claim(scope: &mut Scope<'_>, owner_id: &str, id: &str, due_ms: u64) {
    let ended = Claim {
        has_ended: true,
        ..Claim::default()
    };
    keep_claim(scope, owner_id, id, &ended, due_ms);
}

pub(super) fn keep_claim(scope: &mut Scope<'_>, owner_id: &str, id: &str, it: &Claim, due_ms: u64) {
    scope.put(claim_key(owner_id, id), it);
    CLAIM_EXPIRIES.set(scope, &format!("{owner_id}/{id}"), Some(due_ms));
}

fn follow(
    scope: &mut Scope<'_>,
    machine: &Machine,
    mut tool: Tool,
    report: &ToolReport,
    at_ms: u64,
) {
    let (id, key) = (&report.session_id, claim_key(&tool.id, &report.session_id));
    let claim = tables::read(scope, &key).unwrap_or_else(|| {
        let owner = owner(scope, machine, &tool, id, (&report.fob_id, &report.proof));
        Claim {
            member_id: owner.unwrap_or_default().into(),
            ..Claim::default()
        }
    });
    if claim.has_ended {
        return;
    }
    let mut session = open(scope, &tool, id).unwrap_or_else(|| ToolSession {
        id: id.clone(),
        tool_id: tool.id.clone(),
        site_id: tool.site_id.clone(),
        member_id: claim.member_id.as_str().into(),
        started_ms: report
            .started_ms
            .clamp(at_ms.saturating_sub(OPEN_MS_MAX), at_ms),
        ..ToolSession::default()
    });
    session.has_started = true;
    let used = TimeSpan {
        from_ms: session.started_ms,
        until_ms: at_ms,
    };
    bookings::keep(scope, &tool, &session.member_id, used);
    if report.event() == ToolEvent::Started {
        tool.session_id.clone_from(id);
        scope.put(key, &claim);
    } else {
        session.ended_ms = at_ms.max(session.started_ms);
        end(scope, &mut tool, &mut session, report);
        if claim.is_limited {
            spending::count_limited(scope, &session.member_id, &tool.site_id, session.cost);
        }
        close_claim(
            scope,
            &tool.id,
            id,
            scope.time_ms() + REPORTED_MS_MAX + DAY_MS,
        );
    }
    tool.save(scope);
    save(scope, session);
}

fn end(scope: &mut Scope<'_>, tool: &mut Tool, session: &mut ToolSession, report: &ToolReport) {
    if tool.session_id == session.id {
        tool.session_id.clear();
    }
    let seconds = report.used_seconds.min((OPEN_MS_MAX / 1_000) as u32);
    let used = ToolUse::measured(tool.name(), seconds, report.watt_hours);
    session.used = Some(used.clone());
    if used.is_mistake(seconds) {
        return;
    }
    if !session.member_id.is_empty() && !report.is_repair {
        billing::bill(scope, tool, session, report.other_free_minutes);
    }
    let is_visitor = !session.member_id.is_empty()
        && people::find(scope, &tool.site_id, &session.member_id)
            .roles
            .is_empty();
    let totals = ToolTotals {
        tool_id: String::new(),
        sessions: 1,
        visitor_sessions: is_visitor.into(),
        minutes: used.minutes,
        seconds,
        watt_hours: used.watt_hours,
        income: session.cost,
    };
    billing::add_to_month(scope, tool, session.started_ms, &totals);
    count_use(scope, tool, &session.member_id, session.ended_ms);
    billing::wear(scope, tool, seconds);
}

/// Only a club's own tools keep its training from lapsing. Other clubs could make up sessions.
pub(super) fn count_use(scope: &mut Scope<'_>, tool: &Tool, member_id: &MemberId, time_ms: u64) {
    for mut it in access::qualifications(scope, tool, member_id) {
        if let Some(training) =
            Training::find(scope, &it.training_id).filter(|it| it.site_id == tool.site_id)
        {
            it.used_ms = it.used_ms.max(time_ms / DAY_MS * DAY_MS);
            trainings::save(scope, &training, it);
        }
    }
}

/// A trainer and a learner have both held their fobs to the reader.
fn trained(scope: &mut Scope<'_>, machine: &Machine, tool: &Tool, report: &ToolReport, at_ms: u64) {
    let owner = |fob| owner(scope, machine, tool, &report.session_id, fob);
    let trainer = owner((&report.fob_id, &report.proof));
    let learner = owner((&report.learner_fob_id, &report.learner_proof));
    let Some((trainer, learner)) = trainer.zip(learner).filter(|(one, other)| one != other) else {
        return;
    };
    let mut own = tool
        .training_ids
        .iter()
        .filter_map(|id| Training::find(scope, id));
    let training =
        own.find(|it| it.site_id == tool.site_id && trainings::is_trainer(scope, it, &trainer));
    let is_member = !people::find(scope, &tool.site_id, &learner)
        .roles
        .is_empty();
    if let Some(training) = training.filter(|_| is_member) {
        let it = trainings::renewed(scope, &training, &learner, &trainer, at_ms);
        trainings::save(scope, &training, it);
    }
}
