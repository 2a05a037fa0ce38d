//! No can, no payment.

use VendState::{Credited, Dispatched, Dispensed, Reserved, Uncertain};

use super::*;

#[test]
fn a_held_payment_is_claimed_with_the_receipts_preimage_and_then_owed() {
    let mut federation = taking(10_000);
    let vend = federation.held_vend();
    assert_eq!(federation.order().payment_hash, hash(&vend.id));
    assert_eq!(
        (federation.balance(OWED), federation.taker().held_sats),
        (0, Sats(PRICE))
    );
    assert_eq!(federation.ends(&vend.id, true), "lightning.state");
    federation.reports(&vend, Outcome::Dispensed, &vend.id);
    let invoice = federation.invoice(&vend);
    assert_eq!(
        (invoice.state(), &*invoice.preimage),
        (Claiming, &preimage(&vend.id)[..])
    );
    assert_eq!(
        (federation.balance(OWED), federation.balance("income:sales")),
        (1500, -1500)
    );
    federation.ends(&vend.id, true);
    assert_eq!(
        (federation.invoice(&vend).state(), federation.listed()),
        (Claimed, 0)
    );
}

#[test]
fn any_other_receipt_returns_it_at_once_and_credits_nothing() {
    for (outcome, state) in [
        (Outcome::Failed, Credited),
        (Outcome::Expired, Credited),
        (Outcome::Unknown, Uncertain),
    ] {
        let mut federation = taking(10_000);
        let vend = federation.held_vend();
        federation.reports(&vend, outcome, &vend.id);
        federation.assert_returning(&vend, state);
        assert_eq!(federation.ends(&vend.id, true), "lightning.state");
        federation.wait(86_400_000);
        federation.assert_returning(&vend, Credited);
        federation.ends(&vend.id, false);
        assert_eq!(
            (
                federation.invoice(&vend).state(),
                federation.vend(&vend.id).returned_sats
            ),
            (Returned, Sats(PRICE))
        );
    }
}

#[test]
fn without_a_receipt_it_is_held_as_long_as_the_machine_may_dispense() {
    for is_reset in [false, true] {
        let mut federation = taking(10_000);
        let vend = federation.held_vend();
        if is_reset {
            assert_eq!(
                federation.says(OPERATOR, "machine.reset", &json!({"machine_id": "m1"})),
                ""
            );
        }
        federation.wait(35_000);
        assert_eq!(federation.invoice(&vend).state(), Held);
        federation.wait(100);
        federation.assert_returning(&vend, Uncertain);
    }
}

#[test]
fn a_can_without_its_payment_is_listed_until_an_operator_has_seen_it() {
    for is_late in [false, true] {
        let mut federation = taking(10_000);
        let vend = federation.held_vend();
        federation.wait(if is_late { 40_000 } else { 0 });
        federation.reports(
            &vend,
            Outcome::Dispensed,
            if is_late { &vend.id } else { "another" },
        );
        assert_eq!(
            (
                federation.state_of(&vend),
                federation.invoice(&vend).state()
            ),
            (Dispensed, Returning)
        );
        assert_eq!(
            (federation.balance(OWED), federation.balance("income:sales")),
            (1500, -1500),
            "the node may have kept the payment"
        );
        federation.ends(&vend.id, false);
        assert!(federation.invoice(&vend).needs_operator() && federation.listed() == 1);
        assert_eq!(
            federation.says(
                OPERATOR,
                "lightning.dismiss",
                &json!({"invoice_id": vend.id})
            ),
            ""
        );
        assert_eq!(federation.listed(), 0);
    }
}

#[test]
fn nothing_is_ordered_when_the_deadline_is_near() {
    let mut federation = taking(10_000);
    let vend = federation.invoiced();
    federation.holds(&vend.id, 101);
    federation.assert_returning(&vend, Reserved);
    let (first, near, far) = (
        federation.held_vend(),
        federation.held_vend(),
        federation.invoiced(),
    );
    federation.holds(&far.id, 106);
    federation.tip(104);
    federation.finish(&first, Outcome::Failed);
    assert_eq!(
        (
            federation.vend(&near.id).sequence,
            federation.invoice(&near).state()
        ),
        (0, Returning)
    );
    assert_eq!(federation.state_of(&far), Dispatched);
}

#[test]
fn a_payment_waits_a_minute_for_the_machine_unless_it_goes_back_before() {
    let mut federation = taking(10_000);
    let (waits, gone) = (federation.invoiced(), federation.invoiced());
    federation.heartbeat(false);
    federation.holds(&waits.id, DEADLINE);
    federation.holds(&gone.id, DEADLINE);
    federation.ends(&gone.id, false);
    assert_eq!(federation.state_of(&gone), Credited);
    federation.wait(60_000);
    federation.heartbeat(true);
    federation.assert_returning(&waits, Credited);
    assert_eq!(federation.stock(), (10, 0, 0));
}

#[test]
fn what_is_paid_on_the_chain_as_well_is_credited() {
    let mut federation = taking(10_000);
    let vend = federation.held_vend();
    federation.pay(&vend, 1, PRICE);
    federation.finish(&vend, Outcome::Failed);
    assert_eq!(
        (
            federation.balance("liability:tab:alice"),
            federation.invoice(&vend).state()
        ),
        (-1500, Returning)
    );
}

#[test]
fn pulling_the_plug_gives_cans_only_up_to_the_cap_of_the_day() {
    let mut federation = taking(10_000);
    for _ in 0..=10_000 / PRICE {
        let vend = federation.held_vend();
        federation.finish(&vend, Outcome::Unknown);
    }
    assert_eq!(federation.quote().lightning, None);
    assert!(federation.taker().declined.contains("uncertain"));
    federation.wait(86_400_000);
    federation.heartbeat(true);
    federation.invoiced();
}
