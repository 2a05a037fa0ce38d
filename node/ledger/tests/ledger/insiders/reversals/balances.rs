//! Top-ups, and where members can move them.

use super::*;

#[test]
fn a_top_up_is_taken_back_from_accomplices_budgets_and_refunds() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 50_000);
    all.does(PUPA, "tab.transfer", gift("cashier", 40_000));
    all.does(CASHIER, "refund.request", refund(30_000));
    all.does(
        PUPA,
        "budget.move",
        json!({"site_id": "south", "sats": 10_000}),
    );
    all.does(
        MALLORY,
        "budget.move",
        json!({"site_id": "south", "sats": 6_000, "out": true}),
    );
    all.does(MALLORY, "refund.request", refund(6_000));
    assert_eq!(pay_out(&mut all, "refunds"), "payout.not_final");
    vanish(&mut all, &paid);
    assert_eq!(pay_out(&mut all, "refunds"), "payout.nothing");
    assert_eq!(query::cover(&all.state).owed_sats, Sats(200_000).signed());
    assert_eq!(tab(&all, "pupa"), (0, 10_000));
}

#[test]
fn a_strangers_payment_or_gift_neither_costs_nor_delays_a_members_own_money() {
    let mut all = shop();
    let payments = [BOB, PUPA].map(|seed| top_up(&mut all, seed, 50_000));
    all.does(PUPA, "tab.transfer", gift("bob", 50_000));
    all.does(BOB, "refund.request", refund(90_000));
    assert_eq!(pay_out(&mut all, "refunds"), "");
    for paid in &payments {
        vanish(&mut all, paid);
    }
    assert_eq!(
        [tab(&all, "bob"), tab(&all, "pupa")],
        [(110_000, 0), (0, 0)]
    );
}

#[test]
fn a_top_up_that_returns_to_the_mempool_leaves_the_tab_even_if_that_was_before_the_upgrade() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 50_000);
    see(&mut all, &paid);
    let old = "top-up back in the mempool";
    assert_eq!(tab(&Federation::old(old), "pupa"), (50_000, 0));
    for mut all in [all, Federation::switched(old)] {
        let paid = last_paid(&all);
        assert_eq!(tab(&all, "pupa"), (0, 0));
        mine(&mut all, &paid);
        assert_eq!(tab(&all, "pupa"), (50_000, 0));
    }
}

#[test]
fn false_cash_does_not_make_a_top_up_final_and_a_top_up_pays_no_cash_before_it_is() {
    let mut all = shop();
    all.does(CASHIER, "tab.cash", cash("mallory", 20_000));
    top_up(&mut all, MALLORY, 40_000);
    all.does(MALLORY, "refund.request", refund(20_000));
    assert_eq!(pay_out(&mut all, "refunds"), "payout.not_final");
    let settle = json!({"sats": 5_000});
    assert_eq!(
        all.says(MALLORY, "debt.settle", &settle),
        "payment.not_final"
    );
    all.does(OPERATOR, "tab.cash", cash("bob", 5_000));
    all.does(
        MALLORY,
        "tab.request_cash",
        json!({"from_member_id": "olga", "sats": 5_000}),
    );
    let out = json!({"member_id": "mallory", "sats": 5_000, "reason": "asked", "paid_out": true});
    assert_eq!(all.says(OPERATOR, "tab.cash", &out), "payment.not_final");
    bury(&mut all);
    all.does(MALLORY, "debt.settle", settle);
    all.does(OPERATOR, "tab.cash", out);
    assert_eq!(pay_out(&mut all, "refunds"), "");
}

fn keep_accounts(all: &mut Federation, seed: u8, site_id: &str) {
    all.does(
        seed,
        "account.terms",
        json!({"terms": {"site_id": site_id, "currency": "EUR"}}),
    );
}

#[test]
fn a_conversion_into_a_clubs_currency_is_undone() {
    let mut all = shop();
    keep_accounts(&mut all, MALLORY, "south");
    all.prices();
    let paid = top_up(&mut all, CASHIER, 5_000);
    all.does(
        CASHIER,
        "account.convert",
        json!({"site_id": "south", "amount": 500}),
    );
    vanish(&mut all, &paid);
    assert_eq!(
        (tab(&all, "cashier"), all.balance("liability:budget:south")),
        ((0, 0), 0)
    );
    let out = json!({"site_id": "south", "member_id": "cashier", "amount": 1, "paid_out": true});
    assert_eq!(
        all.says(MALLORY, "account.deposit", &out),
        "account.balance"
    );
}

#[test]
fn a_deposit_cannot_use_up_the_id_of_another_clubs_transfer() {
    let mut all = federation();
    keep_accounts(&mut all, MALLORY, "south");
    let terms = json!({"site_id": "hall", "currency": "EUR", "self_service": true});
    all.does(OPERATOR, "account.terms", json!({"terms": terms}));
    let deposit = |at: &str, id: &str| json!({"site_id": at, "member_id": id, "amount": 1, "transfer_id": "hall"});
    all.does(MALLORY, "account.deposit", deposit("south", "cashier"));
    for seed in [MALLORY, BOB] {
        assert_eq!(
            all.says(seed, "account.deposit", &deposit("hall", "bob")),
            "site.permission"
        );
    }
    all.does(OPERATOR, "account.deposit", deposit("hall", "bob"));
}

#[test]
fn a_payment_that_was_spread_over_many_accounts_is_taken_back_over_several_blocks() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 70_000);
    let requests = [(); 70].map(|()| all.written(PUPA, "refund.request", &refund(1_000)));
    all.block(&requests);
    see(&mut all, &absent(&paid));
    assert_ne!(tab(&all, "pupa"), (0, 0));
    all.wait(1);
    assert_eq!(tab(&all, "pupa"), (0, 0));
}

#[test]
fn the_migrations_of_a_later_version_do_not_lift_the_limits_on_debts() {
    let mut all = Federation::switched("debt at its limit");
    assert!(!query::cover(&all.state).upgrading);
    assert_eq!(
        all.admits(MALLORY, "tab.cash", &cash("pupa", 1))
            .unwrap_err()
            .rule,
        "debt.limit"
    );
}

#[test]
fn false_cash_that_makes_good_a_vanished_payment_does_not_become_backed() {
    for is_paid_first in [false, true] {
        let mut all = shop();
        let paid = top_up(&mut all, PUPA, 20_000);
        all.does(
            PUPA,
            "budget.move",
            json!({"site_id": "south", "sats": 20_000}),
        );
        if !is_paid_first {
            vanish(&mut all, &paid);
        }
        all.does(CASHIER, "tab.cash", cash("pupa", 20_000));
        vanish(&mut all, &paid);
        all.does(
            MALLORY,
            "budget.move",
            json!({"site_id": "south", "sats": 20_000, "out": true}),
        );
        assert_eq!(all.unbacked("mallory"), 20_000);
    }
}

#[test]
fn cash_for_one_vanished_payment_does_not_make_the_earnings_from_the_next_unbacked() {
    let mut all = shop();
    let spend_and_vanish = |all: &mut Federation| {
        let paid = top_up(all, PUPA, 1_500);
        let vend = quote(all, PUPA, "pupa", true);
        all.finish(&vend, Outcome::Dispensed);
        vanish(all, &paid);
    };
    spend_and_vanish(&mut all);
    all.does(OPERATOR, "tab.cash", cash("pupa", 1_500));
    all.wait(1);
    assert_eq!(all.debt_of("olga").unbacked_sats, Sats(750));
    spend_and_vanish(&mut all);
    all.deposit(PUPA, 1_500);
    assert_eq!(all.balance(SHARE), -1_500);
    assert_eq!(all.debt_of("olga").unbacked_sats, Sats(750));
}

#[test]
fn a_later_vanished_payment_does_not_make_cash_backed_while_earnings_still_wait_for_it() {
    let mut all = shop();
    let paid = top_up(&mut all, PUPA, 1_500);
    let vend = quote(&mut all, PUPA, "pupa", true);
    vanish(&mut all, &paid);
    all.does(OPERATOR, "tab.cash", cash("pupa", 1_500));
    let next = top_up(&mut all, PUPA, 600);
    vanish(&mut all, &next);
    all.finish(&vend, Outcome::Dispensed);
    (0..2).for_each(|_| all.wait(1));
    assert_eq!(all.balance(SHARE), -750);
    assert_eq!(all.debt_of("olga").unbacked_sats, Sats(750));
}
