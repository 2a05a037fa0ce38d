//! The test that ends the pairing of a plug: its settings are checked, and it is switched on briefly.

use dctrl_proto::v1::{ToolEvent, ToolOrder, ToolReport, ToolTestResult};

use super::controller::Session;
use super::plug::Plug;
use super::{Effect, Time, Workshop};

/// How long the plugs have to confirm their settings.
const ANSWER_MS: u64 = 8_000;

pub(super) struct Test {
    id: String,
    until_ms: u64,
}

pub(super) fn result(tool_id: &str, id: &str, plug: &str, result: ToolTestResult) -> Effect {
    let report = ToolReport {
        event: ToolEvent::Tested.into(),
        tool_id: tool_id.to_owned(),
        session_id: id.to_owned(),
        test: result.into(),
        devices: vec![plug.to_owned()],
        ..ToolReport::default()
    };
    Effect::Report(0, report)
}

impl Workshop {
    pub(super) fn begin_test(&mut self, now_ms: u64, order: ToolOrder) {
        if let Some(wiring) = self.saved.tools.get(&order.tool_id).map(|it| &it.wiring) {
            for device in [&wiring.plug, &wiring.extractor] {
                self.plugs.get_mut(device).into_iter().for_each(Plug::reset);
            }
        }
        let test = Test {
            id: order.session_id,
            until_ms: now_ms + ANSWER_MS,
        };
        self.tests.insert(order.tool_id, test);
    }

    /// What keeps a tool's test from switching it on. The list with its wiring may still be on its way.
    fn obstacle(&self, now_ms: u64, tool_id: &str) -> Option<ToolTestResult> {
        let listed = self.list.tool(tool_id).filter(|it| !it.is_tested);
        let (Some(tool), Some(_)) = (self.saved.tools.get(tool_id), listed) else {
            return Some(ToolTestResult::NoAnswer);
        };
        let plugs = self.plugs_of(&tool.wiring);
        let all = |holds: &dyn Fn(&Plug) -> bool| plugs.iter().all(|it| it.is_some_and(holds));
        let known = plugs[0].map(|it| it.known).unwrap_or_default();
        if tool.is_active() {
            Some(ToolTestResult::InUse)
        } else if known.is_on.is_none() || !all(&|it| it.answers(now_ms)) {
            Some(ToolTestResult::NoAnswer)
        } else if !all(&|it| it.is_ready(now_ms)) {
            Some(ToolTestResult::Unsafe)
        } else {
            // Without readings it would count as busy, and could never be switched off again.
            (tool.wiring.busy_watts > 0 && known.watts.is_none()).then_some(ToolTestResult::NoMeter)
        }
    }

    pub(super) fn go_on_testing(&mut self, time: Time) {
        for (tool_id, test) in std::mem::take(&mut self.tests) {
            // The ledger does not know of this session, so it could not refuse. The plug has just obeyed.
            let wiring = self.list.tool(&tool_id).and_then(|it| it.wiring.as_ref());
            if let Some(it) = self
                .saved
                .tools
                .get(&tool_id)
                .filter(|it| Some(&it.wiring) == wiring)
                && it
                    .session()
                    .is_some_and(|it| it.was_on && it.payer.is_some())
            {
                self.out.push(result(
                    &tool_id,
                    &test.id,
                    &it.wiring.plug,
                    ToolTestResult::Passed,
                ));
                continue;
            }
            let obstacle = self.obstacle(time.now_ms, &tool_id);
            let session = Session {
                id: test.id.clone(),
                is_test: true,
                ..Session::default()
            };
            if obstacle.is_none() && self.start(time, &tool_id, session) {
                continue;
            }
            if time.now_ms < test.until_ms {
                self.tests.insert(tool_id, test);
            } else if let Some(wiring) = self.list.tool(&tool_id).and_then(|it| it.wiring.as_ref())
            {
                let why = obstacle.unwrap_or(ToolTestResult::InUse);
                self.out.push(result(&tool_id, &test.id, &wiring.plug, why));
            }
        }
    }
}
