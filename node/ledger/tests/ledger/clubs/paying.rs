//! What pays invoices, and what undoes that.

use dctrl_ledger::query;
use dctrl_proto::v1::DuesState::{Issued, Paid, PartPaid, Waived};
use dctrl_proto::v1::{Sats, Share, SiteShares, Standing};
use serde_json::json;

use super::{club, club_with};
use crate::common::{ALICE, Federation, NODES, OPERATOR, absent};
use crate::sites::{BOB, OTTO};

fn buys(club: &mut Federation) -> String {
    club.heartbeat(true);
    club.says(
        BOB,
        "vend.quote",
        &json!({"machine_id": "m1", "slot": "A1", "member_id": "bob", "from_tab": true}),
    )
}

#[test]
fn the_club_takes_nothing_from_a_tab_and_paying_from_it_unlocks_at_once() {
    let mut club = club();
    club.fill_tab(20_000);
    club.lock_bob();
    assert_eq!(club.balance("liability:tab:bob"), -20_000);
    club.does(BOB, "dues.pay", json!({"sats": 11_999}));
    assert_eq!(buys(&mut club), "member.locked");
    club.does(BOB, "dues.pay", json!({"sats": 101}));
    assert_eq!(club.record("bob").since_height, club.height);
    assert_eq!(buys(&mut club), "");
    assert_eq!(
        [101, 100].map(|sats| club.says(BOB, "dues.pay", &json!({"sats": sats, "back": true}))),
        ["dues.credit", ""]
    );
}

#[test]
fn a_payment_in_sight_unlocks_if_it_is_enough_and_as_long_as_it_is_there() {
    let mut club = club();
    club.lock_bob();
    club.send(1, 600);
    assert_eq!(club.stands("bob"), Standing::Locked);
    let rest = club.send(2, 11_400);
    assert_eq!(club.stands("bob"), Standing::Overdue);
    club.see(&NODES, &absent(&rest));
    assert_eq!(club.stands("bob"), Standing::Locked);
}

#[test]
fn who_is_suspended_by_hand_stays_so_after_paying() {
    let mut club = club();
    club.lock_bob();
    club.does(OPERATOR, "member.suspend", json!({"member_id": "bob"}));
    club.transfer(12_000, false);
    assert_eq!(
        (club.stands("bob"), buys(&mut club).as_str()),
        (Standing::Suspended, "member.status")
    );
    club.does(
        OPERATOR,
        "member.suspend",
        json!({"member_id": "bob", "lift": true}),
    );
    assert_eq!(club.stands("bob"), Standing::Active);
}

#[test]
fn a_payment_that_is_undone_opens_its_invoice_with_new_time_and_is_shared_once() {
    let mut club = Federation::with(|genesis| {
        crate::common::payouts::with_payouts(genesis);
        let share = Share {
            member_id: "olga".into(),
            per_mille: 500,
            address: crate::common::payouts::stranger(1),
        };
        genesis.payouts.as_mut().unwrap().shares = vec![SiteShares {
            site: "hall".into(),
            shares: vec![share],
        }];
        genesis.sites = vec![crate::sites::owner("hall", "olga")];
    });
    club.set_club(json!({}));
    club.enrol("bob", json!({"terms": {"plan_id": "year"}}));
    let (part, double) = (club.send(1, 5_000), club.send(2, 12_000));
    club.confirm(&part, 100);
    club.confirm(&double, 100);
    assert_eq!(
        (club.first().state(), club.balance("liability:dues:bob")),
        (Paid, -5_000)
    );
    club.sleep_to("2027-03-01", 9);
    club.see(&NODES, &absent(&double));
    assert_eq!(
        (
            club.first().state(),
            club.first().open_sats(),
            &*club.first().pay_by
        ),
        (Issued, Sats(7_000), "2027-03-11")
    );
    assert_eq!(club.balance("liability:share:olga"), -2_500);
    club.confirm(&double, 101);
    assert_eq!(
        (club.first().state(), club.balance("liability:share:olga")),
        (Paid, -6_000)
    );
}

#[test]
fn parts_at_the_bank_add_up_to_the_cent_and_never_become_bitcoin() {
    let mut club = club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    );
    for amount in [3_333, 1, 8_665] {
        club.transfer(amount, false);
    }
    assert_eq!(
        (club.first().state(), club.first().open_amount()),
        (PartPaid, 1)
    );
    let last = json!({"member_id": "bob", "amount": 501, "id": "last"});
    assert_eq!(
        [OTTO, OPERATOR, OPERATOR].map(|who| club.says(who, "dues.transfer", &last)),
        ["site.permission", "", "dues.transfer"]
    );
    assert_eq!(
        (club.first().state(), club.record("bob").credit_amount),
        (Paid, 500)
    );
    assert!(query::balances(&club.state, "liability:").is_empty());
    club.transfer(700, true);
    assert_eq!(
        (club.first().open_amount(), club.record("bob").credit_amount),
        (200, 0)
    );
}

#[test]
fn notice_waives_what_has_not_begun_and_money_that_comes_afterwards_is_on_the_tab() {
    let mut club = club_with(json!({}), json!({"plan_id": "month"}));
    club.sleep_to("2027-01-25", 9);
    assert_eq!(
        [ALICE, OTTO, BOB].map(|who| club.says(
            who,
            "membership.end",
            &json!({"member_id": "bob"})
        )),
        ["site.permission", "site.permission", ""]
    );
    assert_eq!(
        (
            club.file("bob").invoices[0].state(),
            &*club.record("bob").last_on
        ),
        (Waived, "2027-01-31")
    );
    club.live_to("2027-04-01");
    assert_eq!(club.says(BOB, "member.leave", &json!({})), "member.club");
    let late = club.send(1, 4_800);
    club.confirm(&late, 500);
    assert_eq!(club.balance("liability:tab:bob"), 0, "not final yet");
    club.tip(505);
    assert_eq!(
        (club.stands("bob"), club.record("bob").invoices),
        (Standing::Left, 2)
    );
    assert_eq!(
        (club.first().state(), club.balance("liability:tab:bob")),
        (Paid, -3_100)
    );
}
