//! Which slots a machine can serve, by its agent's own word.

use crate::common::{Federation, MACHINE, OPERATOR, PRICE, STAFF};
use dctrl_ledger::query;
use dctrl_proto::v1::VendState::{Credited, Dispatched};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Machine, MachineHeartbeat, MachineReset, Outcome, Refusal, ServedSlots, SlotSet,
};

fn slots(names: &[&str]) -> Option<ServedSlots> {
    let slots = names.iter().map(|name| (*name).to_owned()).collect();
    Some(ServedSlots { slots })
}

fn says(federation: &mut Federation, served: Option<ServedSlots>) -> Result<String, Refusal> {
    let heartbeat = MachineHeartbeat {
        machine_id: "m1".into(),
        incarnation: federation.incarnation(),
        nonce: vec![7; 16],
        ready: true,
        detail: String::new(),
        served,
        ..Default::default()
    };
    federation.submit(MACHINE, &heartbeat)
}

fn machine(federation: &Federation) -> Machine {
    query::machine(&federation.state, &"m1".into()).unwrap()
}

/// Whether the latest block emitted the machine's state.
fn emitted(federation: &Federation) -> bool {
    let emitted = federation.outputs();
    emitted
        .iter()
        .any(|body| matches!(body.event, Some(Event::Machine(_))))
}

#[test]
fn nothing_is_quoted_for_a_slot_that_the_agent_does_not_name() {
    let mut federation = Federation::new();
    says(&mut federation, slots(&["A2", "B1"])).unwrap();
    let refusal = federation.try_quote("A1").unwrap_err();
    assert_eq!(
        (refusal.code().as_str_name(), refusal.rule.as_str()),
        ("PRECOND", "slot.served")
    );
    let message = "Machine m1 cannot serve slot A1; its agent serves A2, B1.";
    assert_eq!(refusal.message, message);
    says(&mut federation, slots(&["A1"])).unwrap();
    assert!(federation.try_quote("A1").is_ok());
    says(&mut federation, slots(&[])).unwrap();
    let refusal = federation.try_quote("A1").unwrap_err();
    assert!(refusal.message.ends_with("serves none."), "{refusal}");
}

#[test]
fn every_slot_is_sold_from_an_agent_that_does_not_say() {
    let mut federation = Federation::new();
    assert!(federation.try_quote("A1").is_ok());
    // Also from an older one that takes the place of one that said.
    says(&mut federation, slots(&["A2"])).unwrap();
    says(&mut federation, None).unwrap();
    assert!(federation.try_quote("A1").is_ok());
}

#[test]
fn a_change_of_the_slots_is_emitted_once() {
    let mut federation = Federation::new();
    says(&mut federation, slots(&["A1", "A2"])).unwrap();
    assert!(emitted(&federation));
    says(&mut federation, slots(&["A2", "A1", "A2"])).unwrap();
    assert!(!emitted(&federation), "the same slots in another order");
    assert_eq!(machine(&federation).served, slots(&["A1", "A2"]));
    says(&mut federation, slots(&["A2"])).unwrap();
    assert!(emitted(&federation));
}

#[test]
fn what_was_said_before_a_reset_does_not_count() {
    let mut federation = Federation::new();
    says(&mut federation, slots(&["A2"])).unwrap();
    let reset = MachineReset {
        machine_id: "m1".into(),
        key: Vec::new(),
    };
    federation.submit(OPERATOR, &reset).unwrap();
    assert_eq!(machine(&federation).served, None);
}

#[test]
fn a_slot_may_be_set_up_before_the_agent_has_it() {
    let mut federation = Federation::new();
    says(&mut federation, slots(&["A1"])).unwrap();
    let set = SlotSet {
        expected_version: None,
        machine_id: "m1".into(),
        slot: "A4".into(),
        product_id: "mate".into(),
        capacity: 10,
    };
    federation.submit(STAFF, &set).unwrap();
    assert_eq!(federation.try_quote("A4").unwrap_err().rule, "slot.served");
    says(&mut federation, slots(&["A1", "A4"])).unwrap();
    assert_eq!(federation.try_quote("A4").unwrap_err().rule, "slot.stock");
}

#[test]
fn who_has_paid_for_a_slot_that_is_gone_since_gets_the_price_back() {
    let mut federation = Federation::new();
    let vend = federation.quote();
    says(&mut federation, slots(&["A2"])).unwrap();
    federation.pay(&vend, 1, PRICE);
    assert_eq!(federation.state_of(&vend), Dispatched);
    federation.finish(&vend, Outcome::Failed);
    assert_eq!(federation.state_of(&vend), Credited);
    assert_eq!(federation.balance("liability:tab:alice"), -1500);
}

#[test]
fn an_agent_names_as_many_slots_as_a_machine_may_have_and_only_real_names() {
    let mut federation = Federation::new();
    let names: Vec<String> = (0..=200).map(|number| format!("S{number}")).collect();
    let said = |names: &[String]| {
        let slots = names.to_vec();
        Some(ServedSlots { slots })
    };
    let refusal = says(&mut federation, said(&names)).unwrap_err();
    assert_eq!(refusal.rule, "slot.count");
    says(&mut federation, said(&names[..200])).unwrap();
    // A receipt keeps the refusal, so that it names only some.
    let refusal = federation.try_quote("A1").unwrap_err();
    assert!(refusal.message.ends_with("and 188 more."), "{refusal}");
    assert!(refusal.message.len() < 200, "{refusal}");
    let refusal = says(&mut federation, slots(&["A1", "left drawer"])).unwrap_err();
    assert_eq!(refusal.field, "served.slots[1]");
}
