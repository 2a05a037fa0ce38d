//! The workshop's part of the history: a tool for every five machines, booked two weeks ahead.

use anyhow::Result;
use dctrl_host::clock;
use dctrl_ledger::{audience::Reader, records};
use dctrl_proto::{calendar::Zone, v1::bus_body::Event};
use serde_json::json;

use super::{Club, Writer, is_late};
use crate::import::SITE;

const HOURS: [u32; 2] = [17, 19];
const DAYS_AHEAD: i64 = 14;

impl Club {
    pub(super) fn add_tools(&self, writer: &mut Writer) -> Result<()> {
        let switched = json!({"site_id": SITE, "is_on": true});
        writer.say(&self.operator, "workshop.set", switched)?;
        for number in 0..self.size.machines.div_ceil(5) {
            let rules = json!({
                "name": format!("Tool {number}"), "booking_minutes_max": 240, "days_ahead": 28, "bookings_max": 3,
                "offline_hours": 72,
            });
            let tool = json!({"site_id": SITE, "rules": rules});
            writer.say(&self.operator, "tool.set", tool)?;
        }
        writer.wait()
    }

    /// Makes the bookings of the history's day with this number.
    pub(super) fn book_tools(&self, writer: &mut Writer, day: u32) -> Result<()> {
        let (state, topics) = (writer.filling.store.snapshot(), ["tool".to_owned()]);
        let tools = records::page(&state, &Reader::Officer, &topics, &[], 0)?.events;
        drop(state);
        let (zone, mut turn) = (Zone::default(), day as usize * tools.len() * HOURS.len());
        let booked_day = zone.day(clock::now_ms()).plus(DAYS_AHEAD);
        let members = Vec::from_iter((0..).zip(&self.members).filter(|it| !is_late(it.0)));
        for body in tools {
            let Some(Event::Tool(tool)) = body.event else {
                continue;
            };
            for from_ms in HOURS.map(|hour| zone.at_ms(booked_day, hour)) {
                let booking = json!({"tool_id": tool.id, "from_ms": from_ms, "until_ms": from_ms + 3_600_000});
                writer.say(members[turn % members.len()].1, "booking.make", booking)?;
                turn += 1;
            }
        }
        Ok(())
    }
}
