//! Nothing moves for somebody who may have left.

use dctrl_proto::action::ACTIONS;
use dctrl_proto::claim::{ClaimKey, call_bytes};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::VendState::{Authorised, Credited, Dispatched};
use dctrl_proto::v1::{Outcome, Vend, VendCall, VendQuote};
use serde_json::json;

use crate::clubs::HOUR;
use crate::common::{ALICE, Federation, MACHINE, NODES, OPERATOR, PRICE, STAFF, payment};
use crate::tabs::{TAB, buy, cash};

fn with_tab() -> Federation {
    let mut all = Federation::new();
    cash(&mut all, "alice", 10 * PRICE).unwrap();
    all
}

#[test]
fn every_action_that_somebody_waits_for_is_refused_once_they_may_have_left() {
    let urgent = Vec::from_iter(ACTIONS.iter().filter(|it| it.is_urgent()));
    let names = Vec::from_iter(urgent.iter().map(|it| it.name)).join(" ");
    let moving = "door.knock door.open door.unlock fob.pay machine.relay tool.start tool.test vend.call vend.quote";
    assert_eq!(names, moving);
    for action in urgent {
        let is_machines = ["door.knock", "fob.pay"].contains(&action.name);
        let signer = if is_machines { MACHINE } else { OPERATOR };
        let is_late = [action.wait_ms - 2, action.wait_ms].map(|age_ms| {
            let mut all = Federation::new();
            let example = serde_json::from_str(action.example).unwrap();
            let mut signed = all.written(signer, action.name, &example);
            signed.received_at_ms = all.now_ms - age_ms;
            let refusal = all.block(&[signed]).remove(0).refusal;
            refusal.is_some_and(|it| it.rule == "action.late")
        });
        assert_eq!(is_late, [false, true], "{}", action.name);
    }
}

#[test]
fn an_order_ends_when_its_buyer_stops_waiting_however_long_it_took_to_be_ordered() {
    let mut all = with_tab();
    let quote = json!({"machine_id": "m1", "slot": "A1", "member_id": "alice", "from_tab": true});
    for (age_ms, left_ms) in [(20_000, 10_000), (-3_600_000, 30_001)] {
        let (mut signed, now_ms) = (all.written(ALICE, "vend.quote", &quote), all.now_ms);
        signed.received_at_ms = now_ms.saturating_add_signed(-age_ms);
        let id = all.block(&[signed]).remove(0).subject;
        assert_eq!(all.order().expires_at_ms, now_ms + left_ms);
        all.finish(&all.vend(&id), Outcome::Dispensed);
    }
}

#[test]
fn a_machine_that_does_not_answer_takes_no_more_and_those_in_its_queue_are_credited() {
    let mut all = with_tab();
    let [first, second, third] = [(); 3].map(|()| buy(&mut all).unwrap());
    all.wait(5_000);
    assert_eq!(buy(&mut all).unwrap_err().rule, "machine.unanswered");
    all.wait(25_000);
    assert_eq!([&second, &third].map(|it| all.state_of(it)), [Credited; 2]);
    // The agent is back.
    all.finish(&first, Outcome::Expired);
    assert_eq!(all.balance(TAB), -15_000);
    assert_eq!((all.order().sequence, all.stock()), (1, (10, 0, 0)));
    let next = buy(&mut all).unwrap();
    assert_eq!(next.state(), Dispatched);
}

#[test]
fn people_wait_on_in_a_queue_that_moves() {
    let mut all = with_tab();
    for vend in [(); 6].map(|()| buy(&mut all).unwrap()) {
        assert_eq!(all.state_of(&vend), Dispatched);
        all.accept(&vend).unwrap();
        all.wait(20_000);
        all.finish(&vend, Outcome::Dispensed);
    }
    assert_eq!(all.stock(), (4, 0, 6));
}

#[test]
fn a_queue_from_before_the_switch_does_not_drop_its_products_later() {
    let mut all = Federation::with(|genesis| genesis.rules = OLDEST);
    cash(&mut all, "alice", 10 * PRICE).unwrap();
    let [first, second] = [(); 2].map(|()| buy(&mut all).unwrap());
    all.upgrade_to(NEWEST);
    all.wait(120_000);
    all.finish(&first, Outcome::Expired);
    assert_eq!(all.state_of(&second), Credited);
}

/// A guest's purchase whose block has taken ten minutes.
fn paid_slowly(all: &mut Federation, key: &ClaimKey) -> Vend {
    let quote = VendQuote {
        machine_id: "m1".into(),
        slot: "A1".into(),
        claim_key: key.public(),
        ..VendQuote::default()
    };
    let id = all.submit(MACHINE, &quote).unwrap();
    let paid = payment(&all.vend(&id), 1, PRICE);
    all.see(&NODES, &paid);
    all.wait(600_000);
    all.confirm(&paid, 100);
    let vend = all.vend(&id);
    assert_eq!((vend.state(), vend.awaits_call), (Authorised, true));
    vend
}

#[test]
fn goods_that_were_paid_long_after_their_quote_wait_for_their_buyers_call() {
    let (mut all, key) = (with_tab(), ClaimKey::new(&[7; _]).unwrap());
    let vend = paid_slowly(&mut all, &key);
    // It keeps nobody else waiting.
    let other = buy(&mut all).unwrap();
    all.finish(&other, Outcome::Dispensed);
    all.wait(HOUR);
    let mut call = VendCall {
        vend_id: vend.id.clone(),
        signature: Vec::new(),
    };
    let rule = |all: &mut Federation, by, call: &VendCall| all.submit(by, call).unwrap_err().rule;
    for stranger in [ALICE, STAFF, NODES[0]] {
        assert_eq!(rule(&mut all, stranger, &call), "vend.call");
    }
    call.signature = key.sign(&call_bytes(&all.cluster, &vend.id));
    all.heartbeat(false);
    assert_eq!(rule(&mut all, NODES[0], &call), "machine.ready");
    all.heartbeat(true);
    all.submit(NODES[0], &call).unwrap();
    assert_eq!(all.order().vend_id, vend.id);
    assert_eq!(rule(&mut all, NODES[0], &call), "vend.call");
    all.finish(&vend, Outcome::Dispensed);
    assert_eq!(all.stock(), (8, 0, 2));
}

#[test]
fn goods_that_nobody_calls_are_credited_and_go_back_on_sale() {
    let mut all = Federation::new();
    let vend = paid_slowly(&mut all, &ClaimKey::new(&[7; _]).unwrap());
    all.wait(2 * HOUR);
    let vend = all.vend(&vend.id);
    assert_eq!((vend.state(), vend.credited_sats.0), (Credited, PRICE));
    assert_eq!((vend.sequence, all.stock()), (0, (10, 0, 0)));
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = Federation::new();
    let vend = paid_slowly(&mut all, &ClaimKey::new(&[7; _]).unwrap());
    (0..2).for_each(|_| crate::cash::report(&mut all, json!({"jammed_slot": "A2"})));
    let alert = json!({"machine_id": "m1", "incident": "slot/A2"});
    let signed = vec![
        all.written(MACHINE, "vend.call", &json!({"vend_id": vend.id})),
        all.written(NODES[0], "machine.alert", &alert),
    ];
    (all, signed)
}));
