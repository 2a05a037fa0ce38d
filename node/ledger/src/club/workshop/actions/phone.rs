//! What a member does at a tool with a phone: start it, stop it, and pay for material.

use dctrl_proto::account::COUNT_MAX;
use dctrl_proto::action::Payload;
use dctrl_proto::phone::session_id;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    AccountTerms, ActionBody, MachineId, MemberId, Refusal, Tool, ToolCommand, ToolOrder,
    ToolSession, ToolStart, ToolStop, ToolTake, ToolUse,
};

use super::super::access::{self, User};
use super::super::sessions::{self, Claim};
use super::super::{billing, bookings, known_tool, passes, query};
use super::tools::within;
use crate::StateRead;
use crate::club::doors::shown;
use crate::club::phones;
use crate::core::caller::Caller;
use crate::core::refuse::{aborted, denied, ensure, exhausted, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::members::limits::PerDay;
use crate::money::accounts::{self, spending};

pub(super) fn order(scope: &mut Scope<'_>, machine_id: &MachineId, it: ToolOrder) {
    scope.emit(&format!("machine.{machine_id}.tool"), Event::ToolOrder(it));
}

/// How often a member may do something in one club's workshop.
pub(super) fn daily(caller: &Caller, tool: &Tool, what: &str, times: u64) -> PerDay {
    let what = format!("{what}/{}", tool.site_id);
    PerDay::new(&caller.signing_member().id, &what, times)
}

pub(super) fn too_often() -> Refusal {
    exhausted(reason!("tool.daily"))
}

fn starts(caller: &Caller, tool: &Tool) -> PerDay {
    daily(caller, tool, "tool-start", 100)
}

fn has_ended() -> Refusal {
    not_found(reason!("tool.session"))
}

fn require_stop(
    state: &dyn StateRead,
    caller: &Caller,
    tool: &Tool,
    it: &ToolSession,
) -> Result<(), Refusal> {
    if it.member_id == caller.member_id()? {
        return Ok(());
    }
    access::require_maintainer(state, caller, tool)?;
    ensure(tool.wiring.iter().any(|it| it.busy_watts > 0), || {
        precond(reason!("tool.unmeasured"))
    })
}

/// The agent, the pass and the session's id for a start or stop that a node relays.
/// The agent decides, but cannot answer, so a custodian refuses what it knows would come to nothing.
pub(in crate::club) fn relayed(
    state: &dyn StateRead,
    now_ms: u64,
    caller: &Caller,
    body: &ActionBody,
) -> Result<(MachineId, Option<Vec<u8>>, String), Refusal> {
    let asked = match body.name == ToolStart::NAME {
        true => ToolStop {
            tool_id: tables::decode::<ToolStart>(b"", &body.payload).tool_id,
            ..ToolStop::default()
        },
        false => tables::decode(b"", &body.payload),
    };
    let (tool, own) = (
        known_tool(state, caller, &asked.tool_id)?,
        caller.member_id()?,
    );
    let machine_id = tool.wiring.clone().unwrap_or_default().machine_id;
    let id = if body.name == ToolStart::NAME {
        let running = query::running_session(state, now_ms, &tool);
        ensure(running.is_none(), || precond(reason!("tool.in_use")))?;
        let is_limited = caller.limits.is_some() && !tool.prices.unwrap_or_default().is_free();
        ensure(
            !(is_limited && shown::is_spent(state, now_ms, &machine_id, own)),
            || exhausted(reason!("key.everyday_limit/setting")),
        )?;
        let session = ToolSession {
            id: session_id(&caller.action_id),
            tool_id: tool.id,
            site_id: tool.site_id,
            member_id: own.clone(),
            started_ms: now_ms,
            ..ToolSession::default()
        };
        shown::expect(state, &machine_id, session);
        session_id(&caller.action_id)
    } else {
        let mut shown = shown::shown_sessions(state, now_ms, Some(&machine_id)).into_iter();
        if let Some((_, it)) = shown.find(|(_, it)| it.id == asked.session_id) {
            ensure(it.ended_ms == 0, has_ended)?;
            require_stop(state, caller, &tool, &it)?;
        }
        asked.session_id
    };
    Ok((machine_id, passes::phone_pass(state, own), id))
}

impl Action for ToolStart {
    type Plan = (Box<Tool>, MachineId);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let tool = known_tool(state, caller, &self.tool_id)?;
        let skills = User::at(state, &tool.site_id, own)?.require_use(state, &tool)?;
        ensure(tool.rules().by_phone, || denied(reason!("tool.by_phone")))?;
        ensure(!tool.is_locked || skills.is_maintainer, || {
            precond(reason!("tool.locked"))
        })?;
        let booking = bookings::at(state, &tool, view.time_ms).filter(|_| !tool.is_locked);
        ensure(booking.is_none_or(|it| it.member_id == own), || {
            precond(reason!("tool.booked"))
        })?;
        ensure(tool.session_id.is_empty(), || {
            precond(reason!("tool.in_use"))
        })?;
        let prices = tool.prices.unwrap_or_default();
        if let Some(terms) = accounts::terms_at(state, &tool.site_id).filter(|_| !prices.is_free())
        {
            spending::require_key(view, caller, &terms, prices.per_session.max(1))?;
        }
        ensure(starts(caller, &tool).allows(view), too_often)?;
        let key = sessions::claim_key(&tool.id, &ids::fresh('s', caller));
        ids::require_free(state.get(&key).is_none())?;
        let machine_id = sessions::require_ready(view, &tool)?;
        phones::require_no_relay(view, caller, &machine_id)?;
        Ok((Box::new(tool), machine_id))
    }

    fn execute(
        self,
        (tool, machine_id): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let (id, member_id) = (ids::fresh('s', caller), &caller.signing_member().id);
        starts(caller, &tool).count(scope);
        let claim = Claim {
            member_id: member_id.to_string(),
            is_limited: caller.limits.is_some(),
            ..Claim::default()
        };
        scope.put(sessions::claim_key(&tool.id, &id), &claim);
        let start = ToolOrder {
            tool_id: tool.id.clone(),
            command: ToolCommand::Start.into(),
            session_id: id.clone(),
            fobs: passes::listed_fobs(scope, &tool.site_id, member_id),
            expires_at_ms: caller.waits_until_ms(&scope.view(), Self::ACTION),
            member_id: match scope.has(Change::UseStaysPrivate) {
                true => member_id.clone(),
                false => MemberId::NONE,
            },
        };
        order(scope, &machine_id, start);
        let session = ToolSession {
            id: id.clone(),
            tool_id: tool.id,
            site_id: tool.site_id,
            member_id: member_id.clone(),
            started_ms: scope.time_ms(),
            ..ToolSession::default()
        };
        sessions::save(scope, session);
        id
    }
}

impl Action for ToolStop {
    type Plan = (ToolSession, MachineId);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        ids::id("session_id", &self.session_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let tool = known_tool(view.state, caller, &self.tool_id)?;
        let Some(session) = sessions::open(view.state, &tool, &self.session_id) else {
            let machine_id = tool.wiring.clone().unwrap_or_default().machine_id;
            let relayed = phones::require_no_relay(view, caller, &machine_id);
            relayed.map_err(|it| sessions::require_agent(view, &tool).err().unwrap_or(it))?;
            return Err(has_ended());
        };
        require_stop(view.state, caller, &tool, &session)?;
        Ok((session, sessions::require_agent(view, &tool)?))
    }

    fn execute(
        self,
        (mut session, machine_id): Self::Plan,
        scope: &mut Scope<'_>,
        _: &Caller,
    ) -> String {
        session.is_ending = true;
        sessions::save(scope, session);
        let stop = ToolOrder {
            tool_id: self.tool_id,
            command: ToolCommand::Stop.into(),
            session_id: self.session_id.clone(),
            ..ToolOrder::default()
        };
        order(scope, &machine_id, stop);
        self.session_id
    }
}

impl Action for ToolTake {
    type Plan = (Box<Tool>, AccountTerms, u64);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        within("count", self.count, 1, COUNT_MAX)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let tool = known_tool(state, caller, &self.tool_id)?;
        // The material is used up already, so a debt does not stand in the way of recording it.
        let skills = User::at(state, &tool.site_id, own)?.skills(state, &tool);
        ensure(skills.is_trained, access::untrained)?;
        let material = self
            .material
            .as_ref()
            .filter(|it| tool.materials.contains(it));
        let material = material.ok_or_else(|| aborted(reason!("tool.material")))?;
        let (terms, cost) = (
            accounts::require_terms(state, &tool.site_id)?,
            material.price * u64::from(self.count),
        );
        accounts::check_amount("count", cost, 1)?;
        spending::require_key(view, caller, &terms, cost)?;
        Ok((Box::new(tool), terms, cost))
    }

    fn execute(
        self,
        (tool, terms, cost): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        let used = ToolUse {
            name: tool.name().to_owned(),
            material: self.material.unwrap_or_default().name,
            count: self.count,
            ..ToolUse::default()
        };
        spending::count_key(scope, caller, &tool.site_id, cost);
        billing::count(scope, &tool, scope.time_ms(), |month| {
            month.material_income = month.material_income.saturating_add(cost);
        });
        let (member_id, reference) = (&caller.signing_member().id, ids::fresh('s', caller));
        billing::charge(scope, &terms, member_id, &reference, (used, cost))
            .number
            .to_string()
    }
}
