//! When a club is open, who reads a calendar, and who sends to a chat.

use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use serde_json::{Value, json};

use super::{PHONE, digest, erase_bob, sign_in_phone};
use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, machine};

const DOOR: u8 = 90;

pub(super) fn space(more: Value) -> Value {
    let usual = json!({"is_on": true, "latitude": "52.5", "longitude": "-180.0"});
    json!({"site_id": "hall", "settings": merged(usual, more)})
}

pub(super) fn chat(more: Value) -> Value {
    let chat = json!({"service": "Slack", "secret_id": "a1"});
    merged(
        json!({"site_id": "hall", "id": "general", "url": "https://chat.example", "topics": ["space"], "chat": chat}),
        more,
    )
}

/// What the public sees, and what the last event has said.
fn is_open(all: &Federation) -> (Option<bool>, bool) {
    let last = all.emitted.iter().rev().find_map(|body| match &body.event {
        Some(Event::Space(it)) => Some(it.is_open),
        _ => None,
    });
    (
        query::public_space(&all.state, &"hall".into(), all.now_ms)
            .unwrap()
            .1,
        last.unwrap(),
    )
}

fn with_door() -> Federation {
    let mut all = club();
    all.does(OPERATOR, "machine.set", machine("front", DOOR, "hall"));
    all.does(
        OPERATOR,
        "door.set",
        json!({"machine_id": "front", "name": "Front", "roles": ["member"]}),
    );
    let beat =
        json!({"machine_id": "front", "incarnation": 1, "ready": true, "nonce": "00".repeat(8)});
    all.does(DOOR, "machine.heartbeat", beat);
    all
}

#[test]
fn an_announcement_is_for_staff_unless_the_club_lets_members_and_ends_by_itself() {
    let mut all = club();
    let hours = |hours: u32| json!({"site_id": "hall", "hours": hours});
    assert_eq!(all.says(OPERATOR, "space.announce", &hours(2)), "space.off");
    assert!(query::public_space(&all.state, &"hall".into(), all.now_ms).is_none());
    for degrees in ["", "90.1", "1e1", "--1", "1.", "NaN"] {
        assert_eq!(
            all.says(OPERATOR, "space.set", &space(json!({"latitude": degrees}))),
            "space.degrees"
        );
    }
    assert_eq!(
        all.says(OTTO, "space.set", &space(json!({}))),
        "site.permission"
    );
    all.does(OPERATOR, "space.set", space(json!({})));
    assert_eq!(
        all.says(BOB, "space.announce", &hours(2)),
        "site.permission"
    );
    all.does(
        OPERATOR,
        "space.set",
        space(json!({"members_announce": true})),
    );
    assert_eq!(
        all.says(OTTO, "space.announce", &hours(2)),
        "site.permission"
    );
    assert_eq!(all.says(BOB, "space.announce", &hours(25)), "space.hours");
    all.does(BOB, "space.announce", hours(2));
    assert_eq!(is_open(&all), (Some(true), true));
    all.wait(2 * HOUR);
    assert_eq!(is_open(&all), (Some(false), false));
}

#[test]
fn a_club_is_open_while_its_door_is_open_to_everyone() {
    let mut all = with_door();
    all.does(OTTO, "machine.set", machine("gate", 91, "yard"));
    assert_eq!(
        all.says(
            OPERATOR,
            "space.set",
            &space(json!({"door_machine_id": "gate"}))
        ),
        "space.machine"
    );
    all.does(
        OPERATOR,
        "space.set",
        space(json!({"door_machine_id": "front"})),
    );
    for (hours, expected) in [(3, true), (0, false), (1, true)] {
        all.does(
            OPERATOR,
            "door.unlock",
            json!({"machine_id": "front", "hours": hours}),
        );
        all.wait(1);
        assert_eq!(is_open(&all), (Some(expected), expected));
    }
    all.wait(HOUR);
    assert_eq!(is_open(&all), (Some(false), false));
}

#[test]
fn a_switch_says_whether_a_club_is_open_as_long_as_its_machine_is_heard() {
    let mut all = with_door();
    let switch =
        json!({"switch_machine_id": "front", "switch_sensor": "lever", "is_switch_inverted": true});
    all.does(OPERATOR, "space.set", space(switch));
    assert_eq!(is_open(&all), (None, false));
    for (number, sensor, value, expected) in [
        (1, "lever", 1, false),
        (2, "other", 0, false),
        (3, "lever", 0, true),
    ] {
        let report = json!({"machine_id": "front", "incarnation": 1, "number": number, "sensor": sensor, "value": value});
        all.does(
            DOOR,
            "machine.report",
            merged(
                report,
                json!({"words": "read", "observed_at_ms": all.now_ms}),
            ),
        );
        all.wait(1);
        assert_eq!(is_open(&all), (Some(expected), expected));
    }
    all.wait(25 * HOUR);
    assert_eq!(is_open(&all).0, None);
}

#[test]
fn a_calendar_is_read_only_while_the_club_allows_it_and_its_member_belongs() {
    let mut all = club();
    let feed = |byte| json!({"site_id": "hall", "token_digest": digest(byte)});
    let reads =
        |all: &Federation, byte| query::calendar(&all.state, &"bob".into(), &[byte; 32]).is_some();
    let allow = |all: &mut Federation, is_on| {
        all.does(
            OPERATOR,
            "calendar.allow",
            json!({"site_id": "hall", "is_on": is_on}),
        )
    };
    assert_eq!(all.says(BOB, "calendar.set", &feed(1)), "calendar.off");
    allow(&mut all, true);
    all.set_club(json!({}));
    assert_eq!(all.says(ALICE, "calendar.set", &feed(1)), "calendar.feed");
    sign_in_phone(&mut all, OPERATOR);
    assert_eq!(
        all.says(PHONE, "calendar.set", &feed(1)),
        "calendar.staff_device"
    );
    // Whoever copies the digest of an action on its way takes nothing from its member.
    all.does(OPERATOR, "calendar.set", feed(1));
    all.does(BOB, "calendar.set", feed(1));
    all.does(BOB, "calendar.set", feed(2));
    assert_eq!([1, 2].map(|byte| reads(&all, byte)), [false, true]);
    allow(&mut all, false);
    assert!(!reads(&all, 2));
    allow(&mut all, true);
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    assert!(!reads(&all, 2));
    erase_bob(&mut all);
    assert_eq!(
        all.says(BOB, "calendar.set", &json!({"site_id": "hall"})),
        "calendar.feed"
    );
}

#[test]
fn a_chat_has_no_address_in_the_ledger_and_only_its_clubs_custodians_send_it() {
    let mut all = club();
    for (by, more, code) in [
        (OTTO, json!({}), "site.permission"),
        (
            OPERATOR,
            json!({"url": "https://chat.example/secret"}),
            "chat.url",
        ),
        (
            OPERATOR,
            json!({"url": "https://chat.example?secret"}),
            "chat.url",
        ),
        (OPERATOR, json!({"topics": []}), "chat.topics"),
        (
            OPERATOR,
            json!({"chat": {"secret_id": "a1"}}),
            "chat.service",
        ),
        (
            OPERATOR,
            json!({"chat": {"service": "Slack", "secret_id": "../yard/a1"}}),
            "id.format",
        ),
        (OPERATOR, json!({}), ""),
    ] {
        assert_eq!(all.says(by, "chat.set", &chat(more)), code);
    }
    let plain = json!({"site_id": "hall", "id": "general", "url": "https://example.org/"});
    assert_eq!(all.says(OPERATOR, "webhook.set", &plain), "webhook.kind");
    let senders = |all: &Federation| {
        [0, 1, 2].map(|node| query::webhooks_of(&all.state, &format!("node-{node}")).len())
    };
    assert_eq!(senders(&all), [1, 1, 0]);
    let turn = query::webhook(&all.state, &"hall".into(), "general")
        .unwrap()
        .turn;
    let take = json!({"site_id": "hall", "id": "general", "turn": turn});
    assert_eq!(all.says(NODES[2], "webhook.take", &take), "webhook.sender");
    all.set_club(json!({"keepers": ["node-0", "node-2"]}));
    assert_eq!(senders(&all), [1, 0, 1]);
}

#[test]
fn a_member_has_fifty_calendar_feeds() {
    let mut all = club();
    for name in ["calendar.allow", "workshop.set"] {
        all.does(OPERATOR, name, json!({"site_id": "hall", "is_on": true}));
    }
    let mut feeds = Vec::new();
    for number in 0..50 {
        let rules = json!({"name": format!("Saw {number}"), "offline_hours": 24});
        let tool_id = all.makes(
            OPERATOR,
            "tool.set",
            json!({"site_id": "hall", "rules": rules}),
        );
        feeds.push(json!({"site_id": "hall", "tool_id": tool_id, "token_digest": digest(number)}));
    }
    all.does_all(BOB, "calendar.set", feeds.iter().cloned());
    let own = json!({"site_id": "hall", "token_digest": digest(50)});
    assert_eq!(all.says(BOB, "calendar.set", &own), "calendar.count");
    let revocation = merged(feeds.remove(0), json!({"token_digest": ""}));
    all.does(BOB, "calendar.set", revocation);
    all.does(BOB, "calendar.set", own);
}
