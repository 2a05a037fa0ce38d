//! After a recovery from an earlier state, nothing that the lost blocks gave out is used again.
//!
//! Each test builds the same federation twice. One goes on and is lost, and the other recovers.

use std::collections::BTreeSet;

use dctrl_ledger::{query, recovery};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Member, Outcome, Recovery, RecoveryCause, Sats, Vend};
use serde_json::json;

use crate::clubs::import::imported;
use crate::clubs::{club_with, merged};
use crate::common::nodes::{ALPHA, ECHO, FOXTROT, add, rule};
use crate::common::{Federation, Key, OPERATOR, PRICE, in_block, payment, tip};
use crate::standbys::with_standbys;
use crate::tabs::{TAB, buy, cash, top_up};

const UNCLAIMED: &str = "liability:tab:unclaimed-1";

/// The node with this key goes on alone.
pub(crate) fn recover(all: &mut Federation, seed: u8) {
    let transactions = recovery::transactions(&Recovery {
        cause: RecoveryCause::Takeover.into(),
        key: Key::new(seed).public(),
        instance: 9,
        ..Recovery::default()
    });
    all.raw_block(&transactions.each_ref().map(Vec::as_slice));
}

/// The addresses, invoices, bank references and orders that people and machines were given.
fn given_out(all: &Federation) -> BTreeSet<String> {
    let events = all.emitted.iter().filter_map(|body| body.event.clone());
    let given = events.flat_map(|event| match event {
        Event::Vend(changed) => vec![changed.vend.unwrap().address],
        Event::Dues(invoice) => vec![invoice.id, invoice.address],
        Event::Membership(membership) => vec![membership.reference()],
        Event::Order(order) => vec![format!("order {} {}", order.incarnation, order.sequence)],
        _ => Vec::new(),
    });
    given.filter(|text| !text.is_empty()).collect()
}

/// Lets `go_on` happen once in blocks that are lost and once after the recovery. Returns what the
/// lost blocks gave out.
fn assert_nothing_is_used_twice(
    backup: impl Fn() -> Federation,
    lost_ms: u64,
    go_on: impl Fn(&mut Federation),
) -> BTreeSet<String> {
    let (mut lost, mut restored) = (backup(), backup());
    let before = given_out(&lost);
    lost.now_ms += lost_ms;
    go_on(&mut lost);
    restored.now_ms = lost.now_ms;
    recover(&mut restored, ALPHA);
    go_on(&mut restored);
    let [lost, again] = [lost, restored].map(|all| &given_out(&all) - &before);
    assert_eq!(&lost & &again, BTreeSet::new());
    assert_eq!(lost.len(), again.len(), "{lost:?}, then {again:?}");
    lost
}

fn pay_alone(all: &mut Federation, seed: u8, address_index: u32) {
    let vend = Vend {
        address_index,
        ..Vend::default()
    };
    all.see(&[seed], &in_block(&payment(&vend, 1, PRICE), 100));
    all.submit(seed, &tip(106)).unwrap();
}

#[test]
fn no_address_and_no_order_number_is_used_again() {
    for rules in OLDEST..=NEWEST {
        let backup = || {
            let mut all = Federation::with(|genesis| genesis.rules = rules);
            cash(&mut all, "alice", 10_000).unwrap();
            all
        };
        let lost = assert_nothing_is_used_twice(backup, 0, |all| {
            all.heartbeat(true);
            all.quote();
            let vend = buy(all).unwrap();
            all.finish(&vend, Outcome::Dispensed);
            buy(all).unwrap();
        });
        assert_eq!(lost.len(), 3, "an address and two orders");
    }
}

#[test]
fn no_invoice_id_and_no_reference_is_used_again_though_the_invoice_is_due_at_the_recovery() {
    // In this club, the invoice for February is issued on 22 January.
    let backup = || {
        let mut all = club_with(json!({}), json!({"plan_id": "month"}));
        all.sleep_to("2027-01-21", 22);
        all
    };
    let lost = assert_nothing_is_used_twice(backup, 2 * crate::clubs::HOUR, |all| {
        let id = format!("joined-{}", all.height);
        all.enrol(&id, json!({"terms": {"plan_id": "year"}}));
    });
    assert!(lost.contains("bob.0002"), "{lost:?}");
    assert!(lost.iter().any(|one| one.starts_with("RF")), "{lost:?}");
}

#[test]
fn imported_counts_and_references_are_skipped_too() {
    let backup = || {
        let mut all = club_with(json!({}), json!({"plan_id": "year"}));
        let high = json!({"invoices": 1_003, "reference_number": 40_000});
        let mut import = merged(imported("carol"), high);
        import["membership"]["terms"]["plan_id"] = json!("month");
        import["membership"]["billed_from"] = json!("2027-02-01");
        all.does(OPERATOR, "membership.import", import);
        all.sleep_to("2027-01-21", 22);
        all
    };
    let lost = assert_nothing_is_used_twice(backup, 2 * crate::clubs::HOUR, |all| {
        let id = format!("joined-{}", all.height);
        all.enrol(&id, json!({"terms": {"plan_id": "year"}}));
    });
    assert!(lost.contains("carol.1004"), "{lost:?}");
    assert!(lost.iter().any(|one| one.ends_with("00040001")), "{lost:?}");
}

#[test]
fn a_payment_to_a_skipped_address_waits_in_the_unclaimed_account() {
    let lost_index = Federation::of(1).quote().address_index;
    let mut all = Federation::of(1);
    recover(&mut all, ALPHA);
    assert_ne!(top_up(&mut all).address_index, lost_index);
    assert_eq!(query::unclaimed(&all.state), []);
    pay_alone(&mut all, ALPHA, lost_index);
    let expected = [("unclaimed-1".into(), Sats(PRICE))];
    assert_eq!(query::unclaimed(&all.state), expected);
    assert_eq!(
        (all.balance(UNCLAIMED).unsigned_abs(), all.balance(TAB)),
        (PRICE, 0)
    );
}

#[test]
fn nobody_collects_that_money_by_registering_the_accounts_id() {
    let mut all = Federation::of(1);
    let own = |all: &Federation, id: &str, seed: u8| Member {
        id: id.into(),
        key: Key::new(seed).public(),
        ..query::member(&all.state, &"alice".into()).unwrap()
    };
    all.set_member(own(&all, "unclaimed-1", 70));
    recover(&mut all, ALPHA);
    pay_alone(&mut all, ALPHA, 0);
    assert_eq!(all.balance(UNCLAIMED), 0);
    let expected = [("unclaimed-1-2".into(), Sats(PRICE))];
    assert_eq!(query::unclaimed(&all.state), expected);
    let takeover = json!({"member": own(&all, "unclaimed-1-2", 71)});
    assert_eq!(
        all.says(OPERATOR, "member.set", &takeover),
        "member.together"
    );
}

#[test]
fn a_standby_that_takes_over_shuts_out_the_voter_and_keeps_the_other_standbys() {
    let mut all = with_standbys(1, &[ECHO, FOXTROT]);
    recover(&mut all, ECHO);
    assert_eq!(all.names(), ["late-50"]);
    assert_eq!(all.standbys(), ["late-51"]);
    assert_eq!(all.roster().shut_out[0].name, "node-0");
    let old = all.action(ALPHA, &tip(100));
    assert_eq!(all.block(&[old]), [], "its key is a stranger's");
    assert_eq!(rule(all.propose(ECHO, add(ALPHA))), "node.banned");
    pay_alone(&mut all, ECHO, 0);
    assert_eq!(query::unclaimed(&all.state).len(), 1);
}

#[test]
fn restoring_the_same_backup_again_skips_what_followed_the_first_restore() {
    let [first, second] = [0, 1].map(|lost_recoveries| {
        let mut all = club_with(json!({}), json!({"plan_id": "year"}));
        let before = given_out(&all);
        let transactions = recovery::transactions(&Recovery {
            key: Key::new(ALPHA).public(),
            lost_recoveries,
            ..Recovery::default()
        });
        all.raw_block(&transactions.each_ref().map(Vec::as_slice));
        all.enrol("carol", json!({"terms": {"plan_id": "year"}}));
        &given_out(&all) - &before
    });
    assert!(
        !first.is_empty() && first.is_disjoint(&second),
        "{first:?}, then {second:?}"
    );
}

#[test]
fn a_machine_follows_the_restore_of_an_old_backup_after_several_others_on_a_lost_disk() {
    let [mut lost, mut restored] = [(); 2].map(|()| Federation::new());
    for _ in 0..3 {
        lost.now_ms += 120_000;
        recover(&mut lost, ALPHA);
    }
    restored.now_ms = lost.now_ms + 120_000;
    recover(&mut restored, ALPHA);
    let [lost, restored] = [lost, restored].map(|all| {
        query::machine(&all.state, &"m1".into())
            .unwrap()
            .incarnation
    });
    assert!(restored > lost, "{lost}, then {restored}");
}
