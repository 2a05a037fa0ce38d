//! A workshop's limits, and changes that are too large for one block.

use std::iter::once;

use dctrl_ledger::{StateRead, audit};
use dctrl_proto::workshop::{DEVICES_MAX, TOOLS_MAX};

use super::*;
use crate::limits::{By, key_of, member};

fn ids(count: usize) -> impl Iterator<Item = String> {
    (0..count).map(|number| format!("member-{number}"))
}

impl Shop {
    /// Without that of the operator, who maintains every tool.
    fn passes(&self) -> usize {
        self.rows("tool-pass/") - self.rows("tool-pass/hall/olga")
    }

    fn does_all(&mut self, by: u8, name: &str, all: impl Iterator<Item = Value>) {
        let all = Vec::from_iter(all.map(|more| self.payload(name, more)));
        self.all.does_all(by, name, all.into_iter());
    }

    fn add_members(&mut self, count: usize) {
        let members = ids(count).map(|id| member(&id));
        self.all.does_all(OPERATOR, "member.set", members);
    }

    fn rows(&self, table: &str) -> usize {
        self.all.state.scan(table.as_bytes(), None, 10_000).len()
    }

    /// Checks that these queues have work left, and lets the next blocks finish it.
    #[track_caller]
    fn work_off(&mut self, queues: &[&str]) {
        for queue in queues {
            assert_ne!(self.rows(queue), 0, "{queue}");
        }
        self.all.catch_up();
        for queue in queues {
            assert_eq!(self.rows(queue), 0, "{queue}");
        }
    }
}

#[test]
fn a_club_has_a_limited_number_of_tools() {
    let mut shop = Shop::new();
    let saw = |number: usize| {
        let rules = json!({"name": format!("Saw {number}"), "needs_training": false});
        settings(rules, json!({}))
    };
    shop.all
        .does_all(OPERATOR, "tool.set", (1..TOOLS_MAX).map(saw));
    assert_eq!(
        shop.all.says(OPERATOR, "tool.set", &saw(0)),
        "tool.club_count"
    );
    shop.does(OPERATOR, "tool.remove", json!({}));
    shop.all.does(OPERATOR, "tool.set", saw(0));
}

#[test]
fn a_tool_accepts_sixteen_trainings() {
    let mut shop = Shop::new();
    for number in 2..=17 {
        let training = json!({"site_id": "hall", "name": format!("Course {number}")});
        let id = shop.all.makes(OPERATOR, "training.set", training);
        let code = if number <= 16 { "" } else { "tool.trainings" };
        assert_eq!(
            shop.says(OPERATOR, "tool.accept", json!({"training_id": id})),
            code
        );
    }
}

#[test]
fn the_cost_of_a_pass_covers_the_trainings_of_many_tools() {
    let mut shop = Shop::new();
    let course = |number| json!({"site_id": "hall", "name": format!("Course {number}")});
    let courses = (0..15).map(|number| shop.all.makes(OPERATOR, "training.set", course(number)));
    let courses = Vec::from_iter(courses);
    for number in 0..40 {
        let saw = settings(json!({"name": format!("Saw {number}")}), json!({}));
        let tool_id = shop.all.makes(OPERATOR, "tool.set", saw);
        let accept = |id| json!({"tool_id": tool_id, "training_id": id});
        shop.does_all(OPERATOR, "tool.accept", courses.iter().map(accept));
    }
    shop.does(OPERATOR, "training.withdraw", json!({"member_id": "bob"}));
    shop.all.catch_up();
    assert_eq!(shop.passes(), 0);
}

#[test]
fn a_training_has_fifty_trainers_and_maintainers() {
    let mut shop = Shop::new();
    shop.add_members(50);
    let trainer = |id: &str| json!({"member_id": id, "is_trainer": true});
    shop.does_all(OPERATOR, "training.appoint", ids(50).map(|id| trainer(&id)));
    assert_eq!(
        shop.says(OPERATOR, "training.appoint", trainer("bob")),
        "training.staff"
    );
    let maintainer = json!({"member_id": "member-0", "is_maintainer": true});
    shop.does(OPERATOR, "training.appoint", maintainer);
}

#[test]
fn an_agent_reports_a_limited_number_of_devices() {
    let mut shop = Shop::new();
    let devices = |count: usize| ToolReport {
        event: ToolEvent::Devices.into(),
        devices: Vec::from_iter((0..count).map(|number| format!("tasmota:plug{number}"))),
        ..ToolReport::default()
    };
    let too_many = shop.numbered(devices(DEVICES_MAX + 1));
    assert_eq!(
        shop.all.submit(AGENT, &too_many).unwrap_err().rule,
        "tool.devices"
    );
    shop.report(devices(DEVICES_MAX));
}

#[test]
fn only_a_maintainer_books_a_tool_that_takes_no_bookings() {
    let mut shop = Shop::new();
    shop.change(json!({"booking_minutes_max": 0}), json!({}));
    assert_eq!(
        [BOB, OPERATOR].map(|by| shop.says(by, "booking.make", shop.slot(60, 120))),
        ["booking.none", ""]
    );
}

#[test]
fn a_member_makes_fifty_bookings_a_day_and_a_tool_holds_those_of_five_days() {
    let mut shop = Shop::new();
    let first_ms = (shop.all.now_ms / DAY + 10) * DAY;
    let hour = |number: u64| json!({"from_ms": first_ms + number * HOUR, "until_ms": first_ms + (number + 1) * HOUR});
    for day in 0..5 {
        shop.does_all(
            OPERATOR,
            "booking.make",
            (day * 50..(day + 1) * 50).map(hour),
        );
        let code = if day < 4 {
            "tool.daily"
        } else {
            "booking.full"
        };
        assert_eq!(shop.says(OPERATOR, "booking.make", hour(250)), code);
        shop.all.wait(DAY);
    }
    shop.does(OPERATOR, "booking.cancel", json!({"from_ms": first_ms}));
    shop.does(OPERATOR, "booking.make", hour(250));
}

#[test]
fn the_passes_of_a_large_club_follow_its_changes_over_several_blocks() {
    const MEMBERS: usize = 1500;
    const TRAINED: usize = 800;
    let mut shop = Shop::new();
    shop.add_members(MEMBERS);
    let terms = json!({"plan_id": "year", "reduction_percent": 100});
    let enrol = |id| json!({"site_id": "hall", "member_id": id, "terms": terms});
    shop.all
        .does_all(OPERATOR, "membership.set", ids(TRAINED).map(enrol));
    let fob = |id: String| json!({"site_id": "hall", "fob_id": key_of(&id), "member_id": id});
    shop.all
        .does_all(OPERATOR, "fob.add", ids(TRAINED).map(fob));
    shop.all.catch_up();
    assert_eq!(shop.passes(), 1);

    for (needs_training, passes) in [(false, MEMBERS + 1), (true, 1)] {
        let tool = settings(json!({"needs_training": needs_training}), json!({}));
        shop.does_all(OPERATOR, "tool.set", once(tool));
        shop.work_off(&["tool-review-site/"]);
        assert_eq!(shop.passes(), passes);
    }

    let record = |id| json!({"member_id": id, "trained_on": "2026-01-01"});
    shop.does_all(OPERATOR, "training.record", ids(TRAINED).map(record));
    shop.all.catch_up();
    assert_eq!(shop.passes(), TRAINED + 1);
    // Only Bob's training is recent enough for one month.
    for (months, passes) in [(1, 1), (0, TRAINED + 1)] {
        let training = json!({"site_id": "hall", "name": "Laser", "months": months});
        shop.does_all(OPERATOR, "training.set", once(training));
        shop.work_off(&["training-review/"]);
        assert_eq!(shop.passes(), passes);
    }

    // With many tools, a pass costs more than the review that asks for it.
    let saw = |number: usize| {
        settings(
            json!({"name": format!("Saw {number}"), "needs_training": true}),
            json!({}),
        )
    };
    shop.all.does_all(OPERATOR, "tool.set", (0..40).map(saw));
    shop.all.catch_up();

    // One signer's share of a block would not change enough members.
    for id in ["alice", "bob"] {
        assert_eq!(
            grant(&mut shop.all, OPERATOR, "hall", id, &["member", "operator"]),
            ""
        );
    }
    let signers = [OPERATOR, ALICE, BOB].into_iter().cycle();
    let demotions = Vec::from_iter(ids(MEMBERS).zip(signers).map(|(id, by)| {
        let grant = json!({"site_id": "hall", "member_id": id, "roles": ["guest"]});
        shop.all.signed(By::Seed(by), "site.grant", &grant)
    }));
    let applied = shop.all.unaudited(&demotions);
    assert_eq!(applied.deferred.len(), 0);
    assert_eq!(applied.receipts.into_iter().find_map(|it| it.refusal), None);
    shop.work_off(&["tool-review-member/", "tool-review-pass/"]);
    assert_eq!(shop.passes(), 2, "those of the two new operators");
    audit::full(&shop.all.state).unwrap();
}
