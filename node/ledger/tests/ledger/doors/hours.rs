//! Opening hours, and doors that are open to everyone.

use dctrl_proto::calendar::{Day, Zone};
use dctrl_proto::v1::SignedAction;

use super::*;

const BERLIN: &str = "CET-1CEST,M3.5.0,M10.5.0/3";

fn hours(group: &str, from: &str, until: &str) -> Value {
    let days = dctrl_proto::door::WEEKDAYS;
    json!({"machine_id": "front", "hours": {"group": group, "days": days, "from": from, "until": until}})
}

fn unlock(hours: u32) -> Value {
    json!({"machine_id": "front", "hours": hours})
}

/// One of each action of this file, for a federation that has the hall.
pub(crate) fn hours_actions(all: &mut Federation) -> [SignedAction; 2] {
    all.does(OPERATOR, "machine.set", machine("front", DOOR, "hall"));
    all.does(OPERATOR, "door.set", rules(json!({})));
    [
        all.written(OPERATOR, "door.hours", &hours("member", "08:00", "22:00")),
        all.written(OPERATOR, "door.unlock", &unlock(0)),
    ]
}

/// Waits until the clocks in Berlin next show this hour.
fn wait_for(all: &mut Federation, hour: u32) {
    let zone = Zone::parse(BERLIN).unwrap();
    let (today, now): (Day, u32) = zone.clock(all.now_ms);
    all.wait(zone.at_ms(today.plus(i32::from(hour <= now)), hour) - all.now_ms);
}

fn set_groups(all: &mut Federation, groups: &[&str]) {
    all.enrol(
        "bob",
        json!({"terms": {"plan_id": "year", "groups": groups}}),
    );
}

#[test]
fn a_role_with_opening_hours_enters_only_then_and_a_group_adds_to_that() {
    let mut all = hall();
    all.does(OPERATOR, "door.hours", hours("member", "08:00", "22:00"));
    all.does(
        OPERATOR,
        "door.hours",
        hours("night-owls", "22:00", "02:00"),
    );
    for (hour, verdict) in [
        (7, Verdict::OutsideHours),
        (8, Verdict::Open),
        (22, Verdict::OutsideHours),
    ] {
        wait_for(&mut all, hour);
        expect(&mut all, 1, verdict);
    }
    assert!(
        list(&all).fobs.is_empty(),
        "an older agent would open at any time"
    );
    assert!(list(&all).hours.iter().all(|one| one.group.is_empty()));
    set_groups(&mut all, &["night-owls"]);
    expect(&mut all, 1, Verdict::Open);
    wait_for(&mut all, 2);
    expect(&mut all, 1, Verdict::OutsideHours);
    let removal = merged(hours("member", "08:00", "22:00"), json!({"remove": true}));
    all.does(OPERATOR, "door.hours", removal.clone());
    expect(&mut all, 1, Verdict::Open);
    assert_eq!(all.says(OPERATOR, "door.hours", &removal), "door.no_hours");
}

#[test]
fn a_group_can_enter_a_door_that_is_not_for_its_role_but_not_while_it_is_locked_out() {
    let mut all = hall();
    all.does(OPERATOR, "door.hours", hours("wood", "00:00", "00:00"));
    all.does(OPERATOR, "door.set", rules(json!({"roles": ["operator"]})));
    expect(&mut all, 1, Verdict::NoRole);
    set_groups(&mut all, &["wood"]);
    expect(&mut all, 1, Verdict::Open);
    all.does(
        OPERATOR,
        "door.hours",
        json!({"machine_id": "front", "remove": true}),
    );
    expect(&mut all, 1, Verdict::NoRole);
    all.does(OPERATOR, "door.hours", hours("wood", "00:00", "00:00"));
    all.lock_bob();
    expect(&mut all, 1, Verdict::Locked);
}

#[test]
fn the_list_follows_the_clubs_time_zone() {
    let mut all = hall();
    all.does(OPERATOR, "door.hours", hours("member", "08:00", "22:00"));
    wait_for(&mut all, 8);
    expect(&mut all, 1, Verdict::Open);
    all.set_club(json!({"zone": "UTC", "zone_rule": "UTC0"}));
    expect(&mut all, 1, Verdict::OutsideHours);
}

#[test]
fn a_phone_keeps_to_the_opening_hours_too() {
    let (mut all, open) = (hall(), json!({"machine_id": "front"}));
    all.does(OPERATOR, "door.set", rules(json!({"by_phone": true})));
    all.does(OPERATOR, "door.hours", hours("member", "08:00", "22:00"));
    for (hour, said) in [(21, ""), (22, "door.hours")] {
        wait_for(&mut all, hour);
        beat(&mut all);
        assert_eq!(all.says(BOB, "door.open", &open), said);
    }
}

#[test]
fn hours_are_the_operators_to_set_and_are_checked_and_limited() {
    let mut all = hall();
    let mut says = |by, hours: Value| all.says(by, "door.hours", &hours);
    assert_eq!(
        says(OTTO, hours("guest", "08:00", "22:00")),
        "site.permission"
    );
    for time in ["8:00", "24:00", "08:60", "", "ä:00"] {
        assert_eq!(says(OPERATOR, hours("guest", time, "22:00")), "door.time");
    }
    let mut never = hours("guest", "08:00", "22:00");
    never["hours"]["days"] = json!([]);
    assert_eq!(says(OPERATOR, never), "door.days");
    for minute in 0..=16 {
        let said = says(
            OPERATOR,
            hours("guest", &format!("08:{minute:02}"), "22:00"),
        );
        assert_eq!(said, if minute < 16 { "" } else { "door.hours_count" });
    }
}

#[test]
fn staff_open_a_door_to_everyone_only_if_they_may_enter_it_and_the_log_names_them() {
    let mut all = hall();
    beat(&mut all);
    assert_eq!(
        [BOB, OTTO].map(|by| all.says(by, "door.unlock", &unlock(3))),
        ["action.role", "site.permission"]
    );
    grant(&mut all, OPERATOR, "shop", "bob", &["staff"]);
    assert_eq!(all.says(BOB, "door.unlock", &unlock(25)), "door.unlocked");
    all.does(BOB, "door.unlock", unlock(3));
    assert_eq!(list(&all).unlocked_until_ms, all.now_ms + 3 * HOUR);
    all.does(OPERATOR, "door.set", rules(json!({"roles": ["operator"]})));
    assert_eq!(all.says(BOB, "door.unlock", &unlock(3)), "door.role");
    all.does(BOB, "door.unlock", unlock(0));
    assert_eq!(list(&all).unlocked_until_ms, 0);
    let request = ListPassagesRequest {
        machine_id: "front".into(),
        limit: 0,
    };
    let log = query::access_log(&all.state, &Reader::Staff("olga".into()), &request).unwrap();
    let log = Vec::from_iter(
        log.passages
            .iter()
            .map(|one| (one.member_id.as_str(), one.verdict())),
    );
    assert_eq!(
        log,
        [("bob", Verdict::LockedAgain), ("bob", Verdict::Unlocked)]
    );
}

#[test]
fn staff_cannot_keep_a_door_open_beyond_their_own_hours() {
    let mut all = hall();
    grant(&mut all, OPERATOR, "shop", "bob", &["staff"]);
    all.does(OPERATOR, "door.hours", hours("member", "08:00", "22:00"));
    wait_for(&mut all, 19);
    beat(&mut all);
    assert_eq!(
        [4, 3].map(|hours| all.says(BOB, "door.unlock", &unlock(hours))),
        ["door.own_hours", ""]
    );
}

#[test]
fn a_door_that_is_switched_off_reset_recovered_moved_or_removed_is_no_longer_open_to_everyone() {
    let operations: [fn(&mut Federation); 6] = [
        |all| {
            let mut off = machine("front", DOOR, "shop");
            off["machine"]["enabled"] = false.into();
            all.does(OPERATOR, "machine.set", off);
        },
        |all| all.does(OPERATOR, "machine.reset", json!({"machine_id": "front"})),
        |all| crate::recovery::recover(all, 9),
        |all| all.does(OPERATOR, "machine.set", machine("front", DOOR, "hall")),
        |all| decide(all, Kind::Site(owner("shop", "otto"))),
        |all| all.does(OPERATOR, "door.set", rules(json!({"remove": true}))),
    ];
    for (number, operation) in operations.into_iter().enumerate() {
        let mut all = hall();
        beat(&mut all);
        all.does(OPERATOR, "door.unlock", unlock(3));
        operation(&mut all);
        assert_eq!(list(&all).unlocked_until_ms, 0, "{number}");
    }
}

#[test]
fn another_operator_cannot_have_a_list_made_anew_by_making_a_site_again() {
    let mut all = hall();
    let site = json!({"site": {"id": "shed", "name": "Shed"}});
    all.does(OTTO, "site.set", site.clone());
    all.wait(2_000);
    let again = [
        all.written(OTTO, "site.remove", &json!({"site_id": "shed"})),
        all.written(OTTO, "site.set", &site),
    ];
    assert!(
        all.block(&again)
            .iter()
            .all(|receipt| receipt.refusal.is_none())
    );
    assert!(
        all.outputs()
            .iter()
            .all(|body| body.topic != "machine.front.list")
    );
}
