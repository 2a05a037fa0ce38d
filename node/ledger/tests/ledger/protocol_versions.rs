//! How the protocol version rises, and that older ones stay what they were.

use dctrl_ledger::query;
use dctrl_proto::action::body;
use dctrl_proto::protocol_version::{NEWEST, approval};
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    FiatPrice, MachineHeartbeat, NodeUpgrade, Product, ProductSet, Refusal, ServedSlots,
    SignedAction, TimeTick, VendCancel, VendState,
};
use prost::Message;

use crate::common::nodes::{ALPHA, BRAVO, CHARLIE, DELTA, rule};
use crate::common::{ALICE, Federation, MACHINE, NODES, STAFF};

/// A day, in which approvals have to come together in protocol version 0.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// One that the first release founded.
fn first_release() -> Federation {
    Federation::with(|genesis| genesis.rules = 0)
}

fn version_of(federation: &Federation) -> u32 {
    query::meta(&federation.state).rules
}

/// As `dctrl nodes upgrade` signs it.
fn approve(federation: &Federation, node: u8, version: u32) -> SignedAction {
    let expires_at_ms = federation.now_ms + 23 * 60 * 60 * 1000;
    let upgrade = NodeUpgrade { rules: version };
    let body = body(
        &federation.cluster,
        approval(version),
        expires_at_ms,
        &upgrade,
    );
    federation.sign(node, body.encode_to_vec())
}

inventory::submit!(crate::released::growth::Samples(|| {
    let all = Federation::new();
    let approval = approve(&all, NODES[0], NEWEST + 1);
    (all, vec![approval])
}));

fn say(federation: &mut Federation, node: u8, version: u32) -> Option<Refusal> {
    let action = approve(federation, node, version);
    federation.block(&[action]).remove(0).refusal
}

#[test]
fn a_federation_of_the_first_release_takes_up_a_new_protocol_version_with_a_quorum() {
    let mut federation = first_release();
    let vend = federation.guest_quote();
    let cancel = VendCancel {
        vend_id: vend.id.clone(),
    };
    assert_eq!(rule(federation.submit(MACHINE, &cancel)), "action.name");
    for node in [ALPHA, BRAVO] {
        // In protocol version 0 it is an action that nobody knows.
        let refusal = say(&mut federation, node, 1).unwrap();
        assert_eq!(refusal.rule, "action.name");
        assert!(!refusal.message.contains("upgrade\" is"), "{refusal}");
        assert!(federation.last.as_ref().unwrap().next_roster.is_none());
        assert_eq!(version_of(&federation), 0);
    }
    let standing = query::upgrades(&federation.state);
    assert_eq!(
        (standing[0].rules, &standing[0].approved_by[..]),
        (1, &[0, 1][..])
    );
    say(&mut federation, CHARLIE, 1).unwrap();
    assert_eq!(version_of(&federation), 1);
    let roster = federation
        .last
        .as_ref()
        .unwrap()
        .next_roster
        .clone()
        .unwrap();
    assert_eq!((roster.number, roster.nodes.len()), (1, 4));
    assert_eq!(
        (roster.changes[0].rules, &roster.changes[0].approved_by[..]),
        (1, &[0, 1, 2][..])
    );
    assert!(query::upgrades(&federation.state).is_empty());
    federation.submit(MACHINE, &cancel).unwrap();
    assert_eq!(federation.state_of(&vend), VendState::Expired);
}

#[test]
fn only_nodes_approve_and_only_for_a_day_in_protocol_version_0() {
    let mut federation = first_release();
    for stranger in [ALICE, MACHINE] {
        say(&mut federation, stranger, 1).unwrap();
    }
    for node in [ALPHA, BRAVO] {
        say(&mut federation, node, 1).unwrap();
    }
    federation.now_ms += DAY_MS + 1;
    federation.submit(ALPHA, &TimeTick {}).unwrap();
    say(&mut federation, CHARLIE, 1).unwrap();
    assert_eq!(
        version_of(&federation),
        0,
        "two of three have been forgotten"
    );
    for node in [ALPHA, BRAVO] {
        say(&mut federation, node, 1).unwrap();
    }
    assert_eq!(version_of(&federation), 1);
}

#[test]
fn later_versions_are_approved_for_good_and_can_be_newer_than_this_program() {
    let mut federation = Federation::new();
    let (present, next) = (NEWEST, NEWEST + 2);
    assert_eq!(version_of(&federation), present);
    assert_eq!(
        say(&mut federation, ALPHA, present).unwrap().rule,
        "node.rules"
    );
    let named_otherwise = federation.submit(ALPHA, &NodeUpgrade { rules: next });
    assert_eq!(rule(named_otherwise), "node.rules");
    let role = federation.submit(ALICE, &NodeUpgrade { rules: next });
    assert_eq!(rule(role), "action.role");
    for node in [ALPHA, DELTA] {
        assert_eq!(say(&mut federation, node, next), None);
    }
    federation.now_ms += 30 * DAY_MS;
    assert_eq!(say(&mut federation, BRAVO, next), None);
    assert_eq!(version_of(&federation), next);
}

#[test]
fn in_protocol_version_0_fields_that_came_later_are_passed_over() {
    let mut federation = first_release();
    let heartbeat = MachineHeartbeat {
        machine_id: "m1".into(),
        incarnation: federation.incarnation(),
        nonce: vec![7; 16],
        ready: true,
        served: Some(ServedSlots {
            slots: vec!["A9".into()],
        }),
        ..MachineHeartbeat::default()
    };
    federation.submit(MACHINE, &heartbeat).unwrap();
    let machine = query::machine(&federation.state, &"m1".into()).unwrap();
    assert_eq!(machine.served, None);
    federation.quote();
    let price = |decimals| {
        Some(Price::PriceFiat(FiatPrice {
            currency: "JPY".into(),
            minor_units: 500,
            decimals,
        }))
    };
    let set = ProductSet {
        product: Some(Product {
            id: "ramune".into(),
            name: "Ramune".into(),
            price: price(Some(0)),
            version: 0,
            ..Default::default()
        }),
        expected_version: 0,
    };
    federation.submit(STAFF, &set).unwrap();
    let stored = query::products(&federation.state, 100, "").rows;
    let ramune = stored.into_iter().find(|one| one.id == "ramune").unwrap();
    assert_eq!(ramune.price, price(None));
}
