//! What a member does at a tool with a phone: start it, stop it, and pay for material.

use dctrl_proto::account::COUNT_MAX;
use dctrl_proto::action::Payload;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    AccountTerms, MachineId, Refusal, Tool, ToolCommand, ToolOrder, ToolSession, ToolStart,
    ToolStop, ToolTake, ToolUse,
};

use super::super::access::{self, User};
use super::super::sessions::{self, Claim};
use super::super::{billing, bookings, known_tool, passes};
use super::tools::within;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{aborted, denied, ensure, exhausted, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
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
            has_ended: false,
        };
        scope.put(sessions::claim_key(&tool.id, &id), &claim);
        let start = ToolOrder {
            tool_id: tool.id.clone(),
            command: ToolCommand::Start.into(),
            session_id: id.clone(),
            fobs: passes::listed_fobs(scope, &tool.site_id, member_id),
            expires_at_ms: caller.waits_until_ms(&scope.view(), Self::ACTION),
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
        let session = sessions::open(view.state, &tool, &self.session_id)
            .ok_or_else(|| not_found(reason!("tool.session")))?;
        if session.member_id != caller.member_id()? {
            access::require_maintainer(view.state, caller, &tool)?;
            ensure(tool.wiring.iter().any(|it| it.busy_watts > 0), || {
                precond(reason!("tool.unmeasured"))
            })?;
        }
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
