//! Sales that the fridge reports afterwards, with an allowance of €6.

use dctrl_proto::account::books;
use dctrl_proto::door::LISTED_BYTES;
use dctrl_proto::v1::{MachineReport, OfflineAllowance, bus_body::Event};
use serde_json::json;

use super::fridge::{bars, fridge};
use super::of_bob;
use crate::clubs::HOUR;
use crate::common::{Federation, OPERATOR};
use crate::fobs::{id, tap};
use crate::sites::BOB;

fn site() -> Federation {
    fridge(json!({"offline_allowance": 600}))
}

fn report(all: &mut Federation, sale_id: &str, count: u32) {
    all.tell(MachineReport {
        sale: Some(all.charge(sale_id, &[bars(count)])),
        ..Default::default()
    });
}

/// The list that a machine gets if the one that it has is from `issued_ms`.
fn next_list(all: &mut Federation, issued_ms: u64) -> Option<OfflineAllowance> {
    let seen = all.emitted.len();
    all.beat(Some(issued_ms));
    all.wait(5_000);
    all.emitted[seen..]
        .iter()
        .find_map(|body| match &body.event {
            Some(Event::Allowance(list)) => Some(list.clone()),
            _ => None,
        })
}

#[test]
fn the_list_has_the_fobs_that_can_pay_and_is_renewed_when_that_changes() {
    let mut all = site();
    let list = next_list(&mut all, 0).unwrap();
    assert_eq!(
        (list.amount, &list.fobs[..]),
        (600, &tap(1).id()[..LISTED_BYTES])
    );
    assert_eq!(list.ends_ms, all.now_ms + 72 * HOUR);
    let issued_ms = all.now_ms;
    assert_eq!(next_list(&mut all, issued_ms), None);
    all.does(
        OPERATOR,
        "account.deposit",
        of_bob(json!({"amount": 1_000, "paid_out": true})),
    );
    assert_eq!(next_list(&mut all, issued_ms).unwrap().fobs, [0_u8; 0]);
    let issued_ms = all.now_ms;
    all.wait(3 * HOUR);
    assert!(next_list(&mut all, issued_ms).is_some());
}

#[test]
fn a_sale_is_booked_once_by_whichever_way_it_arrives() {
    let mut all = site();
    assert_eq!(all.sell("s1", &[bars(1)]), "");
    for sale_id in ["s1", "s2", "s2"] {
        report(&mut all, sale_id, 1);
    }
    assert_eq!(all.sell("s2", &[bars(1)]), "sale.booked");
    assert_eq!((all.bobs().balance, all.bars_left()), (470, 3));
    for _ in 0..2 {
        all.tell(MachineReport {
            undone_sale_id: "s2".into(),
            ..Default::default()
        });
    }
    report(&mut all, "s2", 1);
    assert_eq!((all.bobs().balance, all.bars_left()), (735, 4));
}

#[test]
fn the_member_pays_even_beyond_her_balance_but_the_site_bears_what_was_not_allowed() {
    let mut all = site();
    report(&mut all, "s1", 2);
    next_list(&mut all, 0).unwrap();
    report(&mut all, "s2", 2);
    assert_eq!(all.bobs().balance, -60);
    report(&mut all, "s3", 3);
    all.does(BOB, "fob.revoke", id(1));
    report(&mut all, "s4", 1);
    assert_eq!(
        (all.bobs().balance, all.booked(books::OFFLINE_LOSSES)),
        (-60, 1_000)
    );
}

#[test]
fn empty_bottles_that_were_never_paid_for_hide_no_price() {
    use dctrl_proto::v1::BasketLine;
    let mut all = site();
    let lines = [
        BasketLine {
            slot: "Z9".into(),
            price: 90_000,
            deposit: 0,
            ..bars(1)
        },
        BasketLine {
            deposit: 90_000,
            returned: true,
            ..bars(1)
        },
    ];
    all.tell(MachineReport {
        sale: Some(all.charge("s1", &lines)),
        ..Default::default()
    });
    assert_eq!(all.bobs().balance, 1_000);
}

#[test]
fn a_machine_cannot_undo_what_is_older_than_an_outage() {
    let mut all = site();
    report(&mut all, "s1", 1);
    all.wait(73 * HOUR);
    all.tell(MachineReport {
        undone_sale_id: "s1".into(),
        ..Default::default()
    });
    assert_eq!(all.bobs().balance, 735);
}

#[test]
fn one_allowance_covers_all_purchases_of_a_fob_until_a_new_list_finds_money_in_the_account() {
    let mut all = site();
    for sale_id in ["s1", "s2", "s3"] {
        report(&mut all, sale_id, 1);
    }
    let sums = |all: &Federation| (all.bobs().balance, all.booked(books::OFFLINE_LOSSES));
    assert_eq!(sums(&all), (470, 250));
    all.tell(MachineReport {
        undone_sale_id: "s2".into(),
        ..Default::default()
    });
    report(&mut all, "s4", 1);
    assert_eq!(sums(&all), (470, 250), "an undone sale does not count");
    for (sale_id, losses) in [("s5", 250), ("s6", 750)] {
        let issued_ms = all.now_ms - 1;
        next_list(&mut all, issued_ms).unwrap();
        report(&mut all, sale_id, 2);
        assert_eq!(sums(&all), (-60, losses));
    }
}
