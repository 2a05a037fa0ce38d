//! Stands in for the agent of the club's door, which also switches its tools.

use anyhow::{Context, Result};
use dctrl_auth::door_log;
use dctrl_proto::action::Payload;
use dctrl_proto::text::Privacy;
use dctrl_proto::v1::{
    DoorEntries, LogKey, MachineReport, Passage, ToolReport, ToolSession, ToolUse,
};
use dctrl_testnet::{now_ms, until};
use prost::Message;
use serde_json::Value;

use super::{Club, Marker, marker};
use crate::stage::STEP_LIMIT;

async fn log_key(club: &Club) -> Result<LogKey> {
    until(STEP_LIMIT, "the key of the club's log", async || {
        let events = club.stage.cli().run(&["events", "--json"]).await?.ok()?;
        let line = events.lines().rfind(|it| it.contains("log_key"));
        let mut line: Value = serde_json::from_str(line.context("there is no list")?)?;
        let key: LogKey = serde_json::from_value(line["event"]["door_list"]["log_key"].take())?;
        Ok(Some(key).filter(|it| !it.key_id.is_empty()))
    })
    .await
}

/// Reports a batch in which Dora has come in and used a tool.
pub(super) async fn report_who_came(club: &mut Club) -> Result<()> {
    let mut mark = |field| {
        let (text, privacy) = (marker(), Privacy::Personal);
        let action = MachineReport::NAME;
        club.markers.push(Marker {
            text: text.clone(),
            action,
            field,
            privacy,
        });
        text
    };
    let passage = Passage {
        time_ms: now_ms(),
        fob_id: format!("{:-<32}", mark(("Passage", "fob_id"))).into(),
        member_id: "dora".into(),
        ..Passage::default()
    };
    let session = ToolSession {
        id: "s1".to_owned(),
        member_id: "dora".into(),
        has_started: true,
        started_ms: now_ms(),
        ended_ms: now_ms(),
        used: Some(ToolUse::measured(&mark(("ToolSession", "used")), 60, 0)),
        ..ToolSession::default()
    };
    let entries = DoorEntries {
        machine_id: "front".into(),
        passages: vec![passage],
        sessions: vec![session],
        ..DoorEntries::default()
    };
    let batches = door_log::seal(&log_key(club).await?, &entries);
    let report = MachineReport {
        machine_id: "front".into(),
        incarnation: 1,
        number: 1,
        sensor: "log".to_owned(),
        log: batches.context("the key is not valid")?.pop(),
        tool: Some(ToolReport::default()),
        ..MachineReport::default()
    };
    let agent = club.key("front")?;
    club.submit(&agent, MachineReport::ACTION, report.encode_to_vec())
        .await
        .map(drop)
}
