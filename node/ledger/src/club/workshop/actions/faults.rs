//! Locks a tool for a fault, unlocks it, and records its service.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Attachment, Refusal, Tool, ToolFault, ToolLock, ToolMaintain};

use super::super::access::{self, User};
use super::super::records::{self, Record, Removable};
use super::super::{bookings, known_tool, personal, tell_maintainers};
use super::phone::{daily, too_often};
use super::tools::save;
use crate::StateRead;
use crate::club::treasury::attachments;
use crate::core::caller::{Caller, Principal};
use crate::core::ids;
use crate::core::personal::ActionTexts;
use crate::core::refuse::{ensure, exhausted, invalid};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::members::limits::PerDay;
use crate::identity::sites::rights;

const FAULTS_MAX: usize = 10;
const REASON_BYTES_MAX: usize = 1_000;

fn reports(caller: &Caller, tool: &Tool) -> PerDay {
    daily(caller, tool, "tool-lock", 20)
}

/// Has the nodes keep this photo for a fault, or no photo.
pub(in super::super) fn keep_photo(
    scope: &mut Scope<'_>,
    it: &ToolFault,
    photo: Option<&Attachment>,
) {
    attachments::keep(scope, &it.site_id, &format!("fault/{}", it.path()), photo);
}

pub(super) fn remove(scope: &mut Scope<'_>, it: ToolFault) {
    keep_photo(scope, &it, None);
    it.remove(scope);
}

impl Action for ToolLock {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        ids::prose("reason", &self.reason, REASON_BYTES_MAX)?;
        ensure(!self.reason.trim_ascii().is_empty(), || {
            invalid("reason", reason!("tool.reason"))
        })?;
        self.photo.iter().try_for_each(attachments::check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, own) = (view.state, caller.member_id()?);
        let tool = known_tool(state, caller, &self.tool_id)?;
        if !rights::has(state, own, &tool.site_id, Permission::Read) {
            let skills = User::at(state, &tool.site_id, own)?.skills(state, &tool);
            ensure(skills.is_trained, access::untrained)?;
        }
        let faults = records::below::<ToolFault>(state, &tool.id);
        ensure(faults.len() < FAULTS_MAX, || {
            exhausted(reason!("tool.faults"))
        })?;
        ids::require_free(faults.iter().all(|it| it.id != ids::fresh('f', caller)))?;
        ensure(reports(caller, &tool).allows(view), too_often)?;
        attachments::require_room(view, &tool.site_id, self.photo.iter())?;
        Ok(Box::new(tool))
    }

    fn execute(self, mut tool: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        reports(caller, &tool).count(scope);
        let fault = ToolFault {
            id: ids::fresh('f', caller),
            tool_id: self.tool_id,
            site_id: tool.site_id.clone(),
            member_id: caller.signing_member().id.clone(),
            time_ms: scope.time_ms(),
            reason: self.reason,
            photo: self.photo,
            removed: false,
        };
        keep_photo(scope, &fault, fault.photo.as_ref());
        fault.save(scope);
        if !std::mem::replace(&mut tool.is_locked, true) {
            let words = format!("“{}” has been locked because of a fault.", tool.name());
            let mut waiting = bookings::next_users(scope, &tool);
            waiting.retain(|id| *id != caller.signing_member().id);
            tell_maintainers(scope, &tool, waiting, &words);
        }
        save(scope, *tool)
    }

    fn readers(self, state: &dyn StateRead, signer: &Principal) -> Option<ActionTexts> {
        let site_id = Tool::find(state, &self.tool_id)?.site_id;
        Some(ActionTexts::new(personal::fault_readers(
            &site_id,
            signer.member_id()?,
        )))
    }
}

impl Action for ToolMaintain {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        super::tools::within(
            "fault_ids",
            self.fault_ids.len().try_into().unwrap_or(u32::MAX),
            0,
            FAULTS_MAX as u32,
        )
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let tool = known_tool(view.state, caller, &self.tool_id)?;
        access::require_maintainer(view.state, caller, &tool)?;
        Ok(Box::new(tool))
    }

    fn execute(self, mut tool: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        // A fault that was reported after the maintainer's page was shown keeps the tool locked.
        tool.is_locked = false;
        for fault in records::below::<ToolFault>(scope, &tool.id) {
            match self.fault_ids.contains(&fault.id) {
                true => remove(scope, fault),
                false => tool.is_locked = true,
            }
        }
        if self.is_serviced {
            (tool.used_seconds, tool.serviced_ms) = (0, scope.time_ms());
        }
        save(scope, *tool)
    }
}
