//! Connects a tool to its plug and reader, and tests the plug.

use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    MachineId, Refusal, Tool, ToolAgent, ToolCommand, ToolConnect, ToolOrder, ToolTest,
    ToolTestResult, ToolWiring,
};
use dctrl_proto::workshop::Device;

use super::super::records::Record;
use super::super::{managed_tool, sessions, tools_at};
use super::phone::order;
use super::tools::{save, within};
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, exists, invalid, not_found, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};

fn check(it: &ToolWiring) -> Result<(), Refusal> {
    ids::id("wiring.machine_id", &it.machine_id)?;
    let is_plug = |text: &str| Device::parse(text).is_some_and(|it| it.is_plug());
    let fits = is_plug(&it.plug)
        && (it.extractor.is_empty() || (is_plug(&it.extractor) && it.extractor != it.plug))
        && (it.reader.is_empty() || Device::parse(&it.reader).is_some_and(|it| it.is_reader()));
    ensure(fits, || invalid("wiring", reason!("tool.device")))?;
    within("wiring.busy_watts", it.busy_watts, 0, 20_000)?;
    within("wiring.idle_minutes", it.idle_minutes, 0, 24 * 60)?;
    within("wiring.run_on_seconds", it.run_on_seconds, 0, 3_600)
}

/// Only an extractor can be shared, and only as an extractor. A plug that served two tools would be
/// switched off while one of them works.
fn collides(one: &ToolWiring, other: &ToolWiring) -> bool {
    one.plug == other.plug
        || one.plug == other.extractor
        || one.extractor == other.plug
        || (!one.reader.is_empty() && one.reader == other.reader)
}

impl Action for ToolConnect {
    type Plan = Box<Tool>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)?;
        self.wiring.iter().try_for_each(check)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let mut tool = managed_tool(view.state, caller, &self.tool_id)?;
        if let Some(wiring) = &self.wiring {
            let agent = ToolAgent::find(view.state, &wiring.machine_id);
            ensure(agent.is_some_and(|it| it.site_id == tool.site_id), || {
                not_found(reason!("tool.agent"))
            })?;
            let others = tools_at(view.state, &tool.site_id).into_iter();
            let mut others = others
                .filter(|it| it.id != tool.id)
                .filter_map(|it| it.wiring);
            ensure(
                !others.any(|it| it.machine_id == wiring.machine_id && collides(&it, wiring)),
                || exists(reason!("tool.device_taken")),
            )?;
        }
        let tested = |it: ToolWiring| (it.machine_id, it.plug, it.extractor, it.busy_watts > 0);
        if tool.wiring.clone().map(tested) != self.wiring.clone().map(tested) {
            tool.set_test(ToolTestResult::Untested);
            tool.session_id.clear();
        }
        tool.wiring.clone_from(&self.wiring);
        Ok(Box::new(tool))
    }

    fn execute(self, tool: Self::Plan, scope: &mut Scope<'_>, _: &Caller) -> String {
        save(scope, *tool)
    }
}

impl Action for ToolTest {
    type Plan = (Box<Tool>, MachineId);

    fn check(&self) -> Result<(), Refusal> {
        ids::id("tool_id", &self.tool_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let tool = managed_tool(view.state, caller, &self.tool_id)?;
        ensure(tool.session_id.is_empty(), || {
            precond(reason!("tool.in_use"))
        })?;
        let machine_id = sessions::require_agent(view, &tool)?;
        Ok((Box::new(tool), machine_id))
    }

    fn execute(
        self,
        (mut tool, machine_id): Self::Plan,
        scope: &mut Scope<'_>,
        caller: &Caller,
    ) -> String {
        tool.set_test(ToolTestResult::Running);
        let test = ToolOrder {
            tool_id: self.tool_id,
            command: ToolCommand::Test.into(),
            session_id: ids::fresh('s', caller),
            expires_at_ms: caller.waits_until_ms(&scope.view(), Self::ACTION),
            ..ToolOrder::default()
        };
        order(scope, &machine_id, test);
        save(scope, *tool)
    }
}
