//! A slot that fails goes off sale, and people hear once of what fails and once of its end.

use dctrl_ledger::{audience::Reader, query};
use dctrl_proto::order::receipt_hash;
use dctrl_proto::v1::VendState::Credited;
use dctrl_proto::v1::{MachineReceipt, MailKind, Outcome, Vend};
use prost::Message;
use serde_json::json;

use crate::cash::report;
use crate::clubs::{HOUR, club};
use crate::common::{Federation, MACHINE, NODES, OPERATOR, PRICE};
use crate::sites::grant;
use crate::tabs::{DAY_MS, buy, cash};

/// Bob looks after the hall's machine, and has an email address.
fn hall() -> Federation {
    let mut all = club();
    grant(&mut all, OPERATOR, "hall", "bob", &["operator"]);
    grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
    cash(&mut all, "alice", 40 * PRICE).unwrap();
    all.heartbeat(true);
    all.post();
    all
}

fn end(all: &mut Federation, vend: &Vend, outcome: Outcome, pulses: u32) {
    let receipt = MachineReceipt {
        pulses,
        ..all.receipt(vend, outcome)
    };
    all.submit(MACHINE, &receipt).unwrap();
    all.receipt_hash = receipt_hash(&receipt.encode_to_vec());
}

fn sell(all: &mut Federation, outcome: Outcome, pulses: u32) -> Vend {
    let vend = buy(all).unwrap();
    end(all, &vend, outcome, pulses);
    vend
}

fn count(all: &mut Federation) {
    let visit = json!({"machine_id": "m1", "slot": "A1", "counted": all.stock().0});
    all.does(OPERATOR, "slot.visit", visit);
}

/// All nodes report what people have not been told of `m1`. Gives those ids, and the number of emails.
fn tell(all: &mut Federation) -> (Vec<String>, usize) {
    let mut untold = query::untold(&all.state, &query::troubles(&all.state, all.now_ms));
    untold.retain(|it| it.machine_id == "m1");
    for alert in &untold {
        let taken = NODES.map(|node| all.submit(node, alert).is_ok());
        assert_eq!(taken, [true, false, false, false]);
    }
    let alarms = all.post().into_iter().filter(|it| *it == MailKind::Alarm);
    (
        untold.into_iter().map(|it| it.incident).collect(),
        alarms.count(),
    )
}

#[track_caller]
fn is_told_once(all: &mut Federation, id: &str) {
    assert_eq!(tell(all), (vec![id.to_owned()], 1));
    assert_eq!(tell(all), (Vec::new(), 0));
}

#[test]
fn a_slot_that_fails_twice_in_a_row_is_off_sale_until_staff_have_looked() {
    let mut all = hall();
    // Neither a success in between nor an order that moved nothing counts.
    for (outcome, pulses) in [
        (Outcome::Failed, 1),
        (Outcome::Dispensed, 1),
        (Outcome::Failed, 1),
    ] {
        sell(&mut all, outcome, pulses);
    }
    sell(&mut all, Outcome::Expired, 0);
    let (last, queued, unpaid) = (buy(&mut all).unwrap(), buy(&mut all).unwrap(), all.quote());
    end(&mut all, &last, Outcome::Failed, 1);
    assert_eq!(all.state_of(&queued), Credited);
    assert_eq!(buy(&mut all).unwrap_err().rule, "slot.jammed");
    assert!(all.vend(&unpaid.id).has_given_way);
    is_told_once(&mut all, "slot/A1");
    count(&mut all);
    is_told_once(&mut all, "slot/A1");
    sell(&mut all, Outcome::Dispensed, 1);
}

#[test]
fn jams_of_offline_sales_count_too() {
    let mut all = hall();
    for field in ["jammed_slot", "sold_slot", "jammed_slot"] {
        report(&mut all, json!({field: "A1"}));
    }
    all.quote();
    report(&mut all, json!({"jammed_slot": "A1"}));
    assert_eq!(buy(&mut all).unwrap_err().rule, "slot.jammed");
}

#[test]
fn a_machine_whose_last_working_slot_jams_does_not_count_as_selling() {
    let mut all = hall();
    let sells = ["A1", "A2"].map(|slot| {
        (0..2).for_each(|_| report(&mut all, json!({"jammed_slot": slot})));
        let views = query::machines(&all.state, &Reader::Officer, 1, "", &"m1".into(), 0);
        views.rows[0].not_sellable.is_empty()
    });
    assert_eq!(sells, [true, false]);
}

#[test]
fn no_node_can_raise_a_false_alarm() {
    let mut all = hall();
    for id in [
        "down", "down/x", "no-sales", "slot/A1", "sensor/x", "sale/v1", "other",
    ] {
        let alert = json!({"machine_id": "m1", "incident": id});
        assert_eq!(all.says(NODES[0], "machine.alert", &alert), "machine.alert");
    }
}

#[test]
fn people_hear_of_a_machine_that_is_down_and_of_its_return() {
    let mut all = hall();
    all.heartbeat(false);
    is_told_once(&mut all, "down");
    // It is the same incident when it falls silent too.
    all.wait(2 * DAY_MS);
    assert_eq!(tell(&mut all).0, [""; 0]);
    all.heartbeat(true);
    is_told_once(&mut all, "down");
}

#[test]
fn people_hear_when_an_alarm_or_an_uncertain_sale_is_over() {
    let mut all = hall();
    report(&mut all, json!({"words": "warm", "alarm": true}));
    assert_eq!(tell(&mut all), (Vec::new(), 1));
    report(&mut all, json!({"words": "cold"}));
    is_told_once(&mut all, "sensor/x");
    let vend = sell(&mut all, Outcome::Unknown, 1);
    assert_eq!(tell(&mut all).0, [""; 0]);
    let resolve = json!({"vend_id": vend.id, "outcome": "Credited", "reason": "looked"});
    all.does(OPERATOR, "vend.resolve", resolve);
    is_told_once(&mut all, &format!("sale/{}", vend.id));
}

#[test]
fn a_pause_in_sales_is_unusual_only_beside_the_machines_own_pace() {
    let mut all = hall();
    let pass = |all: &mut Federation, ms| {
        all.wait(ms);
        all.heartbeat(true);
        all.prices();
        tell(all).0
    };
    // It sells on working days only.
    for day in 0..21 {
        if day % 7 < 5 {
            all.does(
                OPERATOR,
                "slot.restock",
                json!({"machine_id": "m1", "slot": "A1", "added": 1}),
            );
            sell(&mut all, Outcome::Dispensed, 1);
        }
        assert_eq!(pass(&mut all, DAY_MS), [""; 0], "day {day}");
    }
    assert_eq!(pass(&mut all, 2 * DAY_MS), [""; 0]);
    assert_eq!(pass(&mut all, DAY_MS), ["no-sales"]);
    sell(&mut all, Outcome::Dispensed, 1);
    assert_eq!(pass(&mut all, HOUR), ["no-sales"]);
}
