//! The demo club's laser cutter, with a week of bookings.

use anyhow::Result;
use dctrl_proto::{calendar::Zone, v1::Club};
use serde_json::json;

use crate::{
    federation::Federation,
    trace::now_ms,
    workshop::{records, submit},
};

/// For each day from tomorrow on: who has booked it, from which hour, and for how many.
const WEEK: [(&str, u32, u64); 7] = [
    ("alice", 18, 2),
    ("anna", 10, 3),
    ("operator", 19, 1),
    ("anna", 22, 4),
    ("alice", 14, 2),
    ("operator", 9, 4),
    ("anna", 17, 2),
];

pub(super) async fn open(federation: &Federation) -> Result<()> {
    let operator = async |action, body| submit(federation, "operator", action, body).await;
    operator("workshop.set", json!({"site_id": "fablab", "is_on": true})).await?;
    let rules = json!({
        "name": "Laser cutter", "needs_training": true, "booking_minutes_max": 240, "days_ahead": 28,
        "bookings_max": 3, "no_show_minutes": 20, "service_hours": 100, "offline_hours": 72,
    });
    let tool_id = operator("tool.set", json!({"site_id": "fablab", "rules": rules})).await?;
    let training_id = records(federation, "tool").await?[0]["training_ids"][0].take();
    operator(
        "training.record",
        json!({"training_id": training_id, "member_id": "alice"}),
    )
    .await?;
    let offices = json!({"training_id": training_id, "member_id": "anna", "is_trainer": true, "is_maintainer": true});
    operator("training.appoint", offices).await?;
    let club = federation.cli().line("club show fablab").await?["club"].take();
    let zone: Zone = serde_json::from_value::<Club>(club)?.clocks();
    for (days, (member_id, hour, hours)) in (1..).zip(WEEK) {
        let from_ms = zone.at_ms(zone.day(now_ms()).plus(days), hour);
        let booking = json!({"tool_id": tool_id, "from_ms": from_ms, "until_ms": from_ms + hours * 3_600_000});
        submit(federation, member_id, "booking.make", booking).await?;
    }
    Ok(())
}
