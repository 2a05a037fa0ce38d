//! A club with a door and a tool, whose members have money on their tabs. It is set up by actions, one
//! step after the other, before the first visitor comes.

use dctrl_agent::machine::{Input, Report};
use dctrl_proto::action::{action_id, find};
use dctrl_proto::v1::{Receipt, ToolEvent, ToolReport, ToolTestResult};
use serde_json::{Value, json};

use super::founding::{CLUB, buyer_id, machine_id};
use super::world::{Happening, World};
use crate::scenario::SECOND;

/// What each member has on their tab at first.
pub(super) const TAB_SATS: u64 = 500_000;
const PLUG: &str = "tasmota:saw";

/// How far the setup has come.
#[derive(Default)]
pub(super) struct Club {
    step: usize,
    /// The actions of this step that are not final yet.
    awaited: Vec<Vec<u8>>,
    pub(super) tool_id: String,
}

impl World {
    /// The actions of the next step. There are none after the last.
    fn next_steps(&self) -> Vec<(&'static str, Value)> {
        let (door, workshop) = (
            machine_id(self.plan.door()),
            machine_id(self.plan.workshop()),
        );
        let members = (0..self.plan.buyers).map(buyer_id);
        let tool_id = &self.club.tool_id;
        let grant = |id| json!({"site_id": CLUB, "member_id": id, "roles": ["member"]});
        let deposit = |id| json!({"member_id": id, "sats": TAB_SATS, "reason": "cash"});
        let one = match self.club.step {
            0 => return members.map(|id| ("tab.cash", deposit(id))).collect(),
            1 => return members.map(|id| ("site.grant", grant(id))).collect(),
            2 => (
                "club.set",
                json!({"club": {
                    "site_id": CLUB, "zone": "UTC", "zone_rule": "UTC0", "currency": "EUR",
                    "decimals": 2, "keepers": ["node-0"], "notice_days": 14, "grace_days": 14, "lock_days": 7,
                    "plans": [{"id": "full", "name": "Full", "amount": 1000, "months": 1}],
                }}),
            ),
            3 => (
                "door.set",
                json!({"machine_id": door, "name": "Door", "roles": ["member"], "by_phone": true}),
            ),
            4 => ("workshop.set", json!({"site_id": CLUB, "is_on": true})),
            5 => (
                "tool.set",
                json!({"site_id": CLUB, "rules": {"name": "Saw", "by_phone": true, "offline_hours": 1}}),
            ),
            6 => (
                "tool.connect",
                json!({"tool_id": tool_id, "wiring": {"machine_id": workshop, "plug": PLUG, "busy_watts": 10}}),
            ),
            7 => ("tool.test", json!({"tool_id": tool_id})),
            _ => return Vec::new(),
        };
        vec![one]
    }

    /// The operator takes the next step, once the last one is final.
    pub(super) fn set_up_club(&mut self) {
        if self.club.awaited.is_empty() {
            let steps = self.next_steps();
            if steps.is_empty() {
                return;
            }
            if self.club.step == 0 {
                self.report_tool(ToolReport::default());
            }
            for (name, payload) in steps {
                if let Err(refusal) = self.set_up(name, &payload) {
                    self.violation(format!("{name} is refused: {refusal}"));
                }
            }
            self.club.step += 1;
        }
        self.agenda.plan(self.now + SECOND, Happening::SetUpClub);
    }

    fn set_up(&mut self, name: &str, payload: &Value) -> Result<(), dctrl_proto::v1::Refusal> {
        let (action, number) = (find(name)?, self.next_request());
        let payload = action.payload_from_json(&payload.to_string())?;
        let (operator, cluster) = (&self.founding.operator, &self.founding.cluster);
        let expires_at_ms = self.nodes[0].now_ms(self.now) + 60_000;
        let signed = operator.sign_encoded(cluster, number, expires_at_ms, action, payload);
        self.club.awaited.push(action_id(&signed).to_vec());
        self.submit(0, &signed).map(drop)
    }

    pub(super) fn club_hears(&mut self, receipt: &Receipt) {
        self.club.awaited.retain(|id| *id != receipt.action_id);
        if receipt.name == "tool.set" {
            self.club.tool_id.clone_from(&receipt.subject);
        }
    }

    /// The tool's plug has passed its test.
    pub(super) fn pass_test(&mut self, session_id: &str) {
        self.report_tool(ToolReport {
            event: ToolEvent::Tested.into(),
            tool_id: self.club.tool_id.clone(),
            session_id: session_id.to_owned(),
            test: ToolTestResult::Passed.into(),
            ..ToolReport::default()
        });
    }

    fn report_tool(&mut self, mut report: ToolReport) {
        report.devices = vec![PLUG.to_owned()];
        let report = Report {
            sensor: "tool".to_owned(),
            observed_at_ms: self.nodes[0].now_ms(self.now),
            tool: Some(Box::new(report)),
            ..Report::default()
        };
        self.input(self.plan.workshop(), Input::Sensed(Box::new(report)));
    }
}
