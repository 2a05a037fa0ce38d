//! What a node says costs only its own operator; top-ups, and how a debt ends.

use dctrl_ledger::audience::Reader;
use dctrl_proto::v1::{LightningTopUp, Sats, Share, SiteId, SiteShares};

use super::*;
use crate::common::STAFF;
use crate::common::payouts::{stranger, with_payouts};

const TAB: &str = "liability:tab:alice";

fn top_up(federation: &mut Federation) -> String {
    let id = federation
        .submit(
            ALICE,
            &LightningTopUp {
                sats: Sats(PRICE),
                for_dues: false,
            },
        )
        .unwrap();
    assert_eq!(federation.issues(&id), "");
    id
}

#[test]
fn a_node_cannot_take_back_that_it_held() {
    let mut federation = taking(10_000);
    let vend = federation.held_vend();
    assert_eq!(federation.ends(&vend.id, false), "lightning.ordered");
    federation.reports(&vend, Outcome::Dispensed, &vend.id);
    assert_eq!(federation.ends(&vend.id, false), "");
    assert!(federation.balance(OWED) == 1500 && federation.invoice(&vend).needs_operator());
}

#[test]
fn what_is_owed_and_held_stays_within_the_limit_until_it_is_settled() {
    let mut federation = taking(2 * PRICE);
    federation.sold();
    let (third, _second) = (federation.invoiced(), federation.held_vend());
    federation.holds(&third.id, DEADLINE);
    assert_eq!(federation.invoice(&third).state(), Returning);
    assert_eq!(federation.quote().lightning, None);
    assert_eq!(
        federation.says(ALICE, "lightning.top_up", &json!({"sats": 1})),
        "lightning.room"
    );
    let settle = |it: &mut Federation, sats: u64| {
        it.says(OPERATOR, "lightning.settle", &json!({"sats": sats}))
    };
    assert_eq!(settle(&mut federation, PRICE), "tab.balance");
    assert_eq!(
        federation.says(
            STAFF,
            "tab.cash",
            &json!({"member_id": "olga", "sats": 5000, "reason": "cash"})
        ),
        ""
    );
    assert_eq!(settle(&mut federation, PRICE + 1), "lightning.debt");
    assert_eq!(settle(&mut federation, PRICE), "");
    assert_eq!(
        (
            federation.balance(OWED),
            federation.balance("liability:tab:olga")
        ),
        (0, -3500)
    );
    federation.invoiced();
}

#[test]
fn shares_pay_off_the_debt_before_a_payout_pays_them() {
    let mut federation = Federation::with(|genesis| {
        with_payouts(genesis);
        let shares = vec![Share {
            member_id: "olga".into(),
            per_mille: 800,
            address: stranger(1),
        }];
        genesis.payouts.as_mut().unwrap().shares = vec![SiteShares {
            site: SiteId::NONE,
            shares,
        }];
    });
    federation.switch_on(10_000);
    let both = |it: &Federation| (it.balance(OWED), it.balance("liability:share:olga"));
    federation.sold();
    assert_eq!(both(&federation), (300, 0));
    let on_chain = federation.dispatched();
    assert!(federation.order().payment_hash.is_empty());
    federation.finish(&on_chain, Outcome::Dispensed);
    assert_eq!(both(&federation), (0, -900));
}

#[test]
fn a_top_up_is_credited_once_when_it_is_claimed() {
    let mut federation = taking(10_000);
    let (replaced, id) = (top_up(&mut federation), top_up(&mut federation));
    assert_eq!(
        query::last_top_up(&federation.state, &"alice".into())
            .unwrap()
            .state(),
        Open
    );
    assert_eq!(federation.holds(&replaced, DEADLINE), "lightning.state");
    federation.holds(&id, DEADLINE);
    assert_eq!(federation.balance(TAB), 0);
    federation.ends(&id, true);
    assert_eq!(federation.ends(&id, true), "lightning.state");
    federation.wait(600_000);
    assert_eq!(federation.proves(ALICE, &id), "lightning.state");
    assert_eq!(
        (federation.balance(TAB), federation.balance(OWED)),
        (-1500, 1500)
    );
}

#[test]
fn a_top_up_that_the_node_denies_is_credited_by_its_preimage_within_the_limit() {
    let mut federation = taking(PRICE);
    let (other, id) = (top_up(&mut federation), top_up(&mut federation));
    federation.holds(&id, DEADLINE);
    federation.ends(&id, false);
    federation.wait(86_400_000);
    assert_eq!(federation.proves(ALICE, "a guess"), "lightning.invoice");
    assert_eq!(federation.proves(STAFF, &id), "lightning.invoice");
    assert_eq!(federation.proves(ALICE, &id), "");
    assert_eq!(federation.proves(ALICE, &other), "lightning.room");
    assert_eq!(
        (federation.balance(TAB), federation.balance(OWED)),
        (-1500, 1500)
    );
}

#[test]
fn top_ups_are_their_members_own_business_and_are_counted() {
    let mut federation = taking(10_000);
    for _ in 0..20 {
        top_up(&mut federation);
    }
    assert_eq!(
        federation.says(ALICE, "lightning.top_up", &json!({"sats": 1})),
        "lightning.asked"
    );
    let sees = |reader| {
        dctrl_ledger::records::page(&federation.state, &reader, &["lightning.".into()], &[], 0)
            .unwrap()
            .events
            .len()
    };
    let readers = [
        Reader::Member("alice".into()),
        Reader::Member("bob".into()),
        Reader::Machine("m1".into()),
        Reader::Anybody,
    ];
    assert_eq!(readers.map(sees), [20, 0, 0, 0]);
}

#[test]
fn a_held_payment_needs_no_cover_in_the_wallet() {
    let mut federation = Federation::with(|genesis| {
        crate::common::payouts::with_payouts(genesis);
        genesis.payouts.as_mut().unwrap().cover_liabilities = true;
    });
    federation.switch_on(10_000);
    let overpaid = federation.quote();
    federation.pay(&overpaid, 50, 60_000);
    federation.finish(&overpaid, Outcome::Dispensed);
    federation.tip(110);
    let owed = federation.owed_to_others();

    let vend = federation.invoiced();
    assert_eq!(federation.holds(&vend.id, DEADLINE + 10), "");
    assert_eq!(federation.taker().held_sats, Sats(PRICE));
    assert_eq!(federation.owed_to_others(), owed);
}
