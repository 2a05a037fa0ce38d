//! Only final money that has reached the wallet leaves for a partner.

use dctrl_proto::v1::{PaymentObserve, Vend};

use super::paying::north_with_coins;
use super::*;
use crate::common::payouts::CAROL;
use crate::common::{MACHINE, absent, payment};

/// A payment to a tab, with one confirmation.
fn top_up(all: &mut Federation, id: &str, sats: u64) -> PaymentObserve {
    let tab = query::tab(&all.state, &id.into()).unwrap().tab.unwrap();
    let paid = payment(
        &Vend {
            address_index: tab.address_index,
            ..Vend::default()
        },
        9,
        sats,
    );
    all.confirm(&paid, 111);
    paid
}

#[test]
fn a_partner_is_not_paid_back_a_payment_that_is_not_final_or_has_vanished() {
    let mut north = Pair::of(north_with_coins(false), 50_000).north;
    let south = json!({"partner_id": "south"});
    let paid = top_up(&mut north, "south", 30_000);
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
    north.tip(116);
    north.admits(CAROL, "partner.pay", &south).unwrap();
    north.see(&NODES, &absent(&paid));
    assert_eq!(north.says(CAROL, "partner.pay", &south), "payout.nothing");
    assert_eq!(north.balance("asset:debt:tab:south"), 0);
}

#[test]
fn a_member_takes_a_top_up_along_once_it_is_final() {
    let mut pair = Pair::new(50_000);
    pair.north.does(GUEST, "tab.top_up", json!({}));
    top_up(&mut pair.north, "alice", 10_000);
    pair.begin(json!({"partner_id": "south", "purse_sats": 30_000, "day_sats": 30_000}));
    assert_eq!(pair.tabs(), (10_000, 20_000));
    pair.north.tip(116);
    pair.talk();
    assert_eq!(pair.tabs(), (0, 30_000));
}

#[test]
fn what_a_guest_has_overpaid_goes_home_once_it_is_final() {
    let mut pair = Pair::visiting();
    let id = pair.south.makes(
        MACHINE,
        "vend.quote",
        json!({"machine_id": "m1", "slot": "A1", "member_id": "north-alice"}),
    );
    pair.south.pay(&pair.south.vend(&id), 9, 11_500);
    pair.north
        .does(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
    assert_eq!(pair.tabs(), (20_000, 10_000));
    pair.south.tip(105);
    pair.talk();
    assert_eq!(pair.tabs(), (30_000, 0));
}

#[test]
fn recorded_cash_does_not_go_home_with_a_guest() {
    let mut pair = Pair::visiting();
    let south = &mut pair.south;
    south.does(
        OPERATOR,
        "site.grant",
        json!({"site_id": "hall", "member_id": "alice", "roles": ["member"]}),
    );
    let second = json!({"member_id": "stefan", "roles": ["operator"]});
    propose(
        south,
        OPERATOR,
        Kind::Member(serde_json::from_value(second).unwrap()),
    )
    .unwrap();
    let list = south.makes(
        OPERATOR,
        "list.set",
        json!({"name": "All", "member_ids": ["alice", "north-alice"]}),
    );
    south.does(
        ALICE,
        "promise.make",
        json!({
            "list_id": list, "promise_id": "gift", "kind": "Settlement", "to_id": "north-alice",
            "fields": {"title": "Gift", "sats": 9_000},
        }),
    );
    south.does(
        ALICE,
        "promise.step",
        json!({"list_id": list, "promise_id": "gift", "round": 1, "step": "Done", "sats": 9_000}),
    );
    pair.north
        .does(GUEST, "visit.end", json!({"partner_id": "south"}));
    pair.talk();
    assert_eq!(pair.tabs(), (20_000, 9_000));
}
