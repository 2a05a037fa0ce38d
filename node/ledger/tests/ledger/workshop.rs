//! The hall has a laser, at €1 a session and €6 an hour. Bob is trained, and has fob 1 and €10.
//! After each block the audit compares every pass with what an action would allow.

mod bookings;
mod bounds;
mod daily;
mod sessions;
mod trainings;
mod visitors;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{query, records};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    MachineReport, MailKind, Tool, ToolEvent, ToolList, ToolReport, ToolTestResult,
};
use dctrl_proto::workshop::Refused;
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::fobs::{give, tap};
use crate::sites::{BOB, OTTO, grant, machine, reader_of};

const AGENT: u8 = 91;
const MINUTE: u64 = 60_000;
const DAY: u64 = 24 * HOUR;

type Change = fn(&mut Shop);

struct Shop {
    all: Federation,
    tool_id: String,
    training_id: String,
}

fn settings(rules: Value, prices: Value) -> Value {
    let usual = json!({
        "name": "Laser", "needs_training": true, "by_phone": true, "booking_minutes_max": 240,
        "days_ahead": 7, "bookings_max": 2, "no_show_minutes": 20, "offline_hours": 24,
    });
    let prices = merged(json!({"per_session": 100, "per_hour": 600}), prices);
    json!({"site_id": "hall", "rules": merged(usual, rules), "prices": prices})
}

impl Shop {
    fn new() -> Self {
        Self::open(club())
    }

    fn open(mut all: Federation) -> Self {
        all.set_terms(json!({}));
        all.pay_in(1_000);
        assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 1), "");
        all.does(
            OPERATOR,
            "workshop.set",
            json!({"site_id": "hall", "is_on": true}),
        );
        all.does(OPERATOR, "machine.set", machine("shop", AGENT, "hall"));
        let mut shop = Self {
            tool_id: all.makes(OPERATOR, "tool.set", settings(json!({}), json!({}))),
            training_id: String::new(),
            all,
        };
        shop.training_id = shop.tool().training_ids.remove(0);
        shop.report(ToolReport::default());
        shop.does(OPERATOR, "tool.connect", wiring(json!({})));
        shop.beat();
        shop.does(OPERATOR, "tool.test", json!({}));
        shop.tested("tasmota:laser");
        shop.does(OPERATOR, "training.record", json!({"member_id": "bob"}));
        shop
    }

    /// Adds the ids of the tool and of its training to the actions that take them.
    fn payload(&self, name: &str, more: Value) -> Value {
        let ids = match name.split('.').next().unwrap() {
            "training" => json!({"training_id": self.training_id}),
            "workshop" => json!({"site_id": "hall"}),
            _ => json!({"tool_id": self.tool_id}),
        };
        merged(ids, more)
    }

    fn says(&mut self, by: u8, name: &str, more: Value) -> String {
        self.all.says(by, name, &self.payload(name, more))
    }

    #[track_caller]
    fn does(&mut self, by: u8, name: &str, more: Value) {
        self.all.does(by, name, self.payload(name, more));
    }

    fn change(&mut self, rules: Value, prices: Value) {
        self.does(OPERATOR, "tool.set", settings(rules, prices));
    }

    fn incarnation(&self) -> u32 {
        query::machine(&self.all.state, &"shop".into())
            .unwrap()
            .incarnation
    }

    fn beat(&mut self) {
        self.beat_as(true);
    }

    fn beat_as(&mut self, is_ready: bool) {
        let beat = json!({"machine_id": "shop", "incarnation": self.incarnation(), "ready": is_ready, "nonce": "00".repeat(8)});
        self.all.does(AGENT, "machine.heartbeat", beat);
    }

    /// The agent's next report.
    fn numbered(&self, report: ToolReport) -> MachineReport {
        let machine = query::machine(&self.all.state, &"shop".into()).unwrap();
        MachineReport {
            machine_id: machine.id,
            incarnation: machine.incarnation,
            number: machine.last_report_number + 1,
            sensor: "tool".into(),
            observed_at_ms: self.all.now_ms,
            tool: Some(report),
            ..MachineReport::default()
        }
    }

    fn report(&mut self, report: ToolReport) {
        self.all.submit(AGENT, &self.numbered(report)).unwrap();
    }

    fn tested(&mut self, plug: &str) {
        self.report(ToolReport {
            test: ToolTestResult::Passed.into(),
            devices: vec![plug.into()],
            ..self.signed(ToolEvent::Tested, "test", 0)
        });
    }

    /// A report that this fob has signed.
    fn signed(&self, event: ToolEvent, session_id: &str, fob: u128) -> ToolReport {
        let cluster = query::meta(&self.all.state).cluster;
        let signed = tap(fob).charge(&cluster, &"shop".into(), session_id, Vec::new());
        ToolReport {
            event: event.into(),
            tool_id: self.tool_id.clone(),
            session_id: session_id.into(),
            fob_id: signed.fob_id,
            proof: signed.proof,
            started_ms: self.all.now_ms,
            ..ToolReport::default()
        }
    }

    fn ended(&self, session_id: &str, fob: u128, minutes: u32) -> ToolReport {
        ToolReport {
            used_seconds: minutes * 60,
            ..self.signed(ToolEvent::Ended, session_id, fob)
        }
    }

    fn uses(&mut self, session_id: &str, fob: u128, minutes: u32) {
        self.report(self.ended(session_id, fob, minutes));
    }

    fn seen_by(&self, reader: &Reader, topic: &str) -> Vec<Event> {
        let page = records::page(&self.all.state, reader, &[topic.to_owned()], &[], 0).unwrap();
        page.events
            .into_iter()
            .filter_map(|body| body.event)
            .collect()
    }

    fn count(&self, by: u8, topic: &str) -> usize {
        self.seen_by(&reader_of(&self.all, by), topic).len()
    }

    fn tool(&self) -> Tool {
        let Some(Event::Tool(it)) = self.seen_by(&Reader::Officer, "tool").pop() else {
            panic!("there is no tool");
        };
        it
    }

    fn list(&self) -> ToolList {
        let lists = self
            .all
            .emitted
            .iter()
            .rev()
            .filter_map(|body| match &body.event {
                Some(Event::ToolList(it)) => Some(it.clone()),
                _ => None,
            });
        lists.into_iter().next().unwrap()
    }

    /// What the agent would decide about a fob, a moment from now.
    fn permit(&mut self, fob: u128) -> Result<(), Refused> {
        self.all.wait(1_000);
        self.beat();
        self.list()
            .permit(
                &self.tool_id,
                |it| dctrl_proto::door::is_listed(&it.fobs, &tap(fob).id()),
                self.all.now_ms,
            )
            .map(drop)
    }

    fn emails(&mut self) -> usize {
        self.all
            .post()
            .iter()
            .filter(|it| **it == MailKind::Workshop)
            .count()
    }

    /// Alice becomes a member, with fob 2.
    fn add_alice(&mut self) {
        admit_alice(&mut self.all, OPERATOR, "hall");
    }

    fn appoint_alice(&mut self, office: &str) {
        self.add_alice();
        self.does(
            OPERATOR,
            "training.appoint",
            json!({"member_id": "alice", office: true}),
        );
    }

    /// A booking that begins so many minutes after the present one.
    fn slot(&self, from: u64, until: u64) -> Value {
        let now_ms = self.all.now_ms / MINUTE * MINUTE;
        json!({"from_ms": now_ms + from * MINUTE, "until_ms": now_ms + until * MINUTE})
    }
}

/// Without a plan, only a guest can be given a fob.
fn admit_alice(all: &mut Federation, by: u8, site: &str) {
    grant(all, by, site, "alice", &["guest"]);
    assert_eq!(give(all, by, site, "alice", 2), "");
    grant(all, by, site, "alice", &["member"]);
}

fn wiring(more: Value) -> Value {
    json!({"wiring": merged(json!({"machine_id": "shop", "plug": "tasmota:laser", "busy_watts": 10}), more)})
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut shop = Shop::new();
    let accepted = shop.add_visitor();
    let material = json!({"material": {"name": "Ply", "price": 50}});
    shop.does(OPERATOR, "tool.offer", material.clone());
    shop.does(BOB, "booking.make", shop.slot(60, 120));
    shop.beat();
    let session_id = shop
        .all
        .makes(BOB, "tool.start", shop.payload("tool.start", json!({})));
    let bob = json!({"member_id": "bob"});
    let actions = [
        (BOB, "booking.make", shop.slot(120, 180)),
        (
            BOB,
            "booking.cancel",
            json!({"from_ms": shop.slot(60, 120)["from_ms"]}),
        ),
        (
            OPERATOR,
            "tool.accept",
            json!({"training_id": accepted, "remove": true}),
        ),
        (OPERATOR, "tool.connect", wiring(json!({"idle_minutes": 5}))),
        (BOB, "tool.lock", json!({"reason": "It smokes."})),
        (OPERATOR, "tool.maintain", json!({"is_serviced": true})),
        (OPERATOR, "tool.offer", material.clone()),
        (OPERATOR, "tool.remove", json!({})),
        (
            OPERATOR,
            "tool.set",
            settings(json!({"needs_training": false}), json!({})),
        ),
        (BOB, "tool.start", json!({})),
        (BOB, "tool.stop", json!({"session_id": session_id})),
        (BOB, "tool.take", merged(material, json!({"count": 1}))),
        (OPERATOR, "tool.test", json!({})),
        (
            OPERATOR,
            "training.appoint",
            json!({"member_id": "bob", "is_trainer": true}),
        ),
        (OPERATOR, "training.record", bob.clone()),
        (
            OPERATOR,
            "training.set",
            json!({"site_id": "hall", "name": "Laser", "months": 12}),
        ),
        (OPERATOR, "training.withdraw", bob),
        (
            OPERATOR,
            "workshop.ban",
            json!({"member_id": "alice", "is_banned": true}),
        ),
        (OPERATOR, "workshop.set", json!({"is_on": true})),
        (ALICE, "workshop.visit", json!({"ends": true})),
    ];
    let signed = actions.map(|(by, name, more)| {
        let payload = shop.payload(name, more);
        shop.all.written(by, name, &payload)
    });
    (shop.all, signed.into())
}));

#[test]
fn only_the_board_sets_up_tools_and_the_switch_outlasts_other_settings() {
    let mut shop = Shop::new();
    shop.all.set_club(json!({}));
    let second = merged(
        settings(json!({"name": "Lathe"}), json!({})),
        json!({"tool_id": ""}),
    );
    let namesake = merged(
        settings(json!({"name": "laser"}), json!({})),
        json!({"tool_id": ""}),
    );
    for (by, name, payload, code) in [
        (BOB, "tool.set", second.clone(), "action.role"),
        (OTTO, "tool.set", second.clone(), "site.permission"),
        (OTTO, "tool.remove", json!({}), "tool"),
        (OTTO, "tool.test", json!({}), "tool"),
        (OPERATOR, "tool.set", namesake, "tool.name"),
        (
            OPERATOR,
            "tool.set",
            settings(json!({"offline_hours": 0}), json!({})),
            "tool.range",
        ),
        (
            OPERATOR,
            "tool.connect",
            wiring(json!({"plug": "tasmota:#"})),
            "tool.device",
        ),
        (
            OPERATOR,
            "tool.connect",
            wiring(json!({"machine_id": "m1"})),
            "tool.agent",
        ),
        (
            OPERATOR,
            "workshop.set",
            json!({"is_on": false}),
            "workshop.tools",
        ),
    ] {
        assert_eq!(shop.says(by, name, payload), code, "{name}");
    }
    let lathe = shop.all.makes(OPERATOR, "tool.set", second.clone());
    for taken in [
        json!({}),
        json!({"plug": "gpio:lathe", "extractor": "tasmota:laser"}),
    ] {
        let payload = merged(wiring(taken), json!({"tool_id": lathe}));
        assert_eq!(
            shop.says(OPERATOR, "tool.connect", payload),
            "tool.device_taken"
        );
    }
    shop.does(OPERATOR, "tool.remove", json!({"tool_id": lathe}));
    shop.does(OPERATOR, "tool.remove", json!({}));
    assert_eq!(shop.permit(1), Err(Refused::Untested));
    shop.does(OPERATOR, "workshop.set", json!({"is_on": false}));
    assert_eq!(shop.says(OPERATOR, "tool.set", second), "workshop.off");
}

#[test]
fn another_plug_needs_a_test_of_its_own() {
    let mut shop = Shop::new();
    shop.does(OPERATOR, "tool.connect", wiring(json!({"idle_minutes": 3})));
    assert_eq!(shop.permit(1), Ok(()));
    shop.does(
        OPERATOR,
        "tool.connect",
        wiring(json!({"plug": "shelly2:new"})),
    );
    shop.does(OPERATOR, "tool.test", json!({}));
    shop.tested("tasmota:laser");
    assert_eq!(shop.permit(1), Err(Refused::Untested));
    assert_eq!(shop.says(BOB, "tool.start", json!({})), "tool.untested");
    shop.tested("shelly2:new");
    assert_eq!(shop.permit(1), Ok(()));
}

#[test]
fn the_list_follows_fobs_debts_dues_and_the_agent_and_expires() {
    let changes: [(Change, Result<(), Refused>); 6] = [
        (|it| it.uses("s1", 1, 90), Ok(())),
        (|it| it.uses("s1", 1, 91), Err(Refused::NotAllowed)),
        (
            |it| it.all.does(BOB, "fob.revoke", crate::fobs::id(1)),
            Err(Refused::NotAllowed),
        ),
        (|it| it.all.lock_bob(), Err(Refused::NotAllowed)),
        (
            |it| {
                it.all
                    .does(OPERATOR, "member.set", crate::sites::bob("Suspended"))
            },
            Err(Refused::NotAllowed),
        ),
        (|it| it.all.wait(30 * HOUR), Ok(())),
    ];
    for (number, (change, expected)) in changes.into_iter().enumerate() {
        let mut shop = Shop::new();
        change(&mut shop);
        assert_eq!(shop.permit(1), expected, "{number}");
    }
    let mut shop = Shop::new();
    assert_eq!(shop.permit(1), Ok(()));
    let later = shop
        .list()
        .permit(&shop.tool_id, |_| true, shop.all.now_ms + DAY);
    assert_eq!(later, Err(Refused::ListTooOld));
    shop.all
        .does(OPERATOR, "machine.set", machine("shop", AGENT, "street"));
    assert_eq!(shop.permit(1), Err(Refused::Untested));
}

#[test]
fn a_trained_member_locks_a_tool_and_only_a_maintainer_starts_and_unlocks_it() {
    let mut shop = Shop::new();
    let fault = json!({"reason": "The lens is cracked."});
    shop.add_alice();
    assert_eq!(
        shop.says(ALICE, "tool.lock", fault.clone()),
        "tool.training"
    );
    shop.does(
        OPERATOR,
        "training.appoint",
        json!({"member_id": "alice", "is_maintainer": true}),
    );
    shop.report(shop.signed(ToolEvent::Started, "s1", 1));
    let seen = shop.all.emitted.len();
    shop.does(BOB, "tool.lock", fault.clone());
    assert_eq!(
        [shop.permit(1), shop.permit(2)],
        [Err(Refused::Locked), Ok(())]
    );
    assert!(
        !shop.all.emitted[seen..]
            .iter()
            .any(|it| matches!(it.event, Some(Event::ToolOrder(_))))
    );
    assert_eq!(shop.says(BOB, "tool.start", json!({})), "tool.locked");
    let ids = |shop: &Shop| {
        let all = shop.seen_by(&Reader::Officer, "tool-fault").into_iter();
        json!({"fault_ids": Vec::from_iter(all.map(|it| json!(it)["tool_fault"]["id"].take()))})
    };
    let first = ids(&shop);
    assert_eq!(
        shop.says(BOB, "tool.maintain", first.clone()),
        "tool.maintainer"
    );
    shop.does(BOB, "tool.lock", fault);
    shop.does(ALICE, "tool.maintain", first);
    assert!(shop.tool().is_locked, "she has not seen the second report");
    shop.does(ALICE, "tool.maintain", ids(&shop));
    assert_eq!(shop.permit(1), Ok(()));
}

#[test]
fn a_list_that_was_suspended_is_issued_at_the_agents_next_heartbeat() {
    let mut shop = Shop::new();
    assert_eq!(shop.permit(1), Ok(()));
    shop.all.wait(2 * HOUR);
    shop.beat();
    // This list waits, because the agent has just had one.
    shop.all.does(BOB, "fob.revoke", crate::fobs::id(1));
    shop.all.now_ms += MINUTE;
    let voided = crate::voiding::survive(&mut shop.all, &["machine/shop".into()], &[]);
    assert!(
        voided
            .iter()
            .any(|it| it.starts_with("deadline/tool-list-due/")),
        "{voided:?}"
    );
    shop.all.wait(2 * HOUR);
    assert_eq!(shop.permit(1), Err(Refused::NotAllowed));
}
