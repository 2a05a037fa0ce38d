//! Bob fills the hall's machine, whose A1 has 10 of 20. It is 15 January 2027.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::{GetPickListRequest, MachineId, Outcome, PickList, PickSlot, Refusal};
use serde_json::{Value, json};

use crate::clubs::{HOUR, merged};
use crate::common::{Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant, two_sites};

fn hall() -> Federation {
    let mut all = two_sites();
    grant(&mut all, OPERATOR, "hall", "bob", &["restocker"]);
    all
}

fn visit(all: &mut Federation, said: Value) -> String {
    all.says(
        BOB,
        "slot.visit",
        &merged(json!({"machine_id": "m1", "slot": "A1"}), said),
    )
}

fn pick(all: &Federation, who: &str, route: &str, machine: &str) -> Result<PickList, Refusal> {
    query::pick_list(
        &all.state,
        &Reader::Member(who.into()),
        &GetPickListRequest {
            route_id: route.into(),
            machine_id: machine.into(),
        },
        all.now_ms,
    )
}

fn first(all: &Federation) -> PickSlot {
    pick(all, "bob", "", "m1")
        .unwrap()
        .stops
        .remove(0)
        .slots
        .remove(0)
}

fn lots(all: &Federation) -> Vec<String> {
    first(all)
        .lots
        .iter()
        .map(|lot| format!("{}{}", lot.units, lot.name))
        .collect()
}

#[test]
fn a_count_that_differs_needs_a_reason_and_is_shrinkage() {
    let mut all = hall();
    all.hold_unit();
    for (said, rule) in [
        (json!({"counted": 8, "reason": " "}), "slot.shrinkage"),
        (json!({"counted": 11}), "slot.shrinkage"),
        (json!({"discarded": 1}), "slot.shrinkage"),
        (json!({"counted": 0, "reason": "one is held"}), "slot.stock"),
        (
            json!({"discarded": 11, "added": 5, "reason": "x"}),
            "slot.stock",
        ),
        (json!({"added": 11}), "slot.capacity"),
        (json!({"added": u32::MAX}), "slot.capacity"),
        (json!({"added": 1, "best_before": "2027-01-14"}), "lot.date"),
        (json!({"expected": 11, "counted": 11}), "slot.changed"),
        (json!({"machine_id": "m2", "added": 1}), "site.permission"),
        (json!({"counted": 12, "reason": "not booked"}), ""),
        (
            json!({"expected": 12, "counted": 9, "added": 11, "reason": "stolen"}),
            "",
        ),
    ] {
        assert_eq!(visit(&mut all, said.clone()), rule, "{said}");
    }
    let slot = first(&all).slot.unwrap();
    assert_eq!(
        (slot.stock, slot.held, slot.shrinkage, slot.received),
        (19, 1, 3, 23)
    );
    let last = pick(&all, "bob", "", "m1")
        .unwrap()
        .stops
        .remove(0)
        .visits
        .remove(0);
    assert_eq!(
        (last.member_id, last.said.unwrap().reason),
        ("bob".into(), "stolen".into())
    );
}

#[test]
fn lots_leave_at_the_front_and_what_is_past_its_date_from_anywhere() {
    let mut all = hall();
    visit(
        &mut all,
        json!({"added": 3, "lot": "a", "best_before": "2027-01-15"}),
    );
    all.does(BOB, "slot.restock", crate::sites::restock());
    visit(
        &mut all,
        json!({"added": 4, "lot": "b", "best_before": "2027-02-01"}),
    );
    let vend = all.dispatched();
    all.finish(&vend, Outcome::Dispensed);
    assert_eq!(lots(&all), ["9", "3a", "1", "4b"]);
    assert_eq!((first(&all).expired, first(&all).bring), (0, 3));
    all.wait(24 * HOUR);
    assert_eq!((first(&all).expired, first(&all).bring), (3, 6));
    assert_eq!(visit(&mut all, json!({"discarded": 3})), "");
    assert_eq!(lots(&all), ["9", "1", "4b"]);
}

#[test]
fn a_route_shows_each_restocker_their_own_stops_in_its_order() {
    let mut all = hall();
    all.does(
        OPERATOR,
        "slot.set",
        json!({"machine_id": "m2", "slot": "B1", "product_id": "mate", "capacity": 5}),
    );
    let route = json!({"id": "monday", "machine_ids": ["m2", "m1"]});
    assert_eq!(
        [BOB, OPERATOR].map(|by| all.says(by, "route.set", &route)),
        ["site.permission", ""]
    );
    assert_eq!(
        pick(&all, "bob", "monday", "").unwrap().totals(),
        [("Bar", 15), ("Mate", 30)]
    );
    let whole = query::pick_list(
        &all.state,
        &Reader::Officer,
        &GetPickListRequest {
            route_id: "monday".into(),
            machine_id: MachineId::NONE,
        },
        0,
    )
    .unwrap();
    assert_eq!(
        (whole.stops[0].machine_id.as_str(), whole.totals()[1]),
        ("m2", ("Mate", 35))
    );
    assert!(pick(&all, "alice", "monday", "").is_err() && pick(&all, "alice", "", "m1").is_err());
    all.does(
        BOB,
        "route.set",
        json!({"id": "own", "machine_ids": ["m1"]}),
    );
    assert_eq!(
        [OTTO, BOB, BOB].map(|by| all.says(by, "route.set", &json!({"id": "own"}))),
        ["route.id", "", "route"]
    );
}
