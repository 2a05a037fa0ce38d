//! What an operator says is that operator's debt, and never leaves the wallet.

use dctrl_proto::v1::{Outcome, SignedSats};

use super::*;
use crate::common::payouts::CAROL;
use crate::common::{ALICE, MACHINE, NODES, STAFF};
use crate::lightning::bolt11;

fn refunds() -> Value {
    json!({"refunds": true, "purpose": "refunds"})
}

fn give(to: &str, sats: u64) -> Value {
    json!({"to_member_id": to, "sats": sats})
}

/// Mallory's node may take Lightning payments, and says that Alice has paid so much.
fn take_lightning(all: &mut Federation, hrp: &str, sats: u64) {
    all.tip(120);
    all.overrule(json!({"lightning": {"node": "node-3", "operator_id": "mallory", "sites": ["south"], "debt_sats_max": 50_000}}));
    all.does(
        NODES[3],
        "lightning.liquidity",
        json!({"inbound_sats": 9_000_000}),
    );
    let id = all.makes(ALICE, "lightning.top_up", json!({"sats": sats}));
    all.does(
        NODES[3],
        "lightning.issue",
        json!({"invoice_id": id, "bolt11": bolt11(hrp, &[[7; 32]])}),
    );
    all.does(
        NODES[3],
        "lightning.hold",
        json!({"invoice_id": id, "deadline_height": 1_000}),
    );
    all.does(
        NODES[3],
        "lightning.end",
        json!({"invoice_id": id, "claimed": true}),
    );
}

#[test]
fn the_cash_and_credit_of_all_her_sites_and_staff_is_one_debt_with_one_limit() {
    let mut all = federation();
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "annex", "name": "Annex"}}),
    );
    all.does(MALLORY, "member.set", member("second", 73, "member"));
    all.does(
        MALLORY,
        "site.grant",
        roles("annex", "second", &["treasurer"]),
    );
    all.does(MALLORY, "tab.cash", cash("pupa", 50_000));
    all.does(CASHIER, "tab.cash", cash("pupa", 30_000));
    all.does(73, "tab.cash", cash("pupa", 15_000));
    all.does(
        MALLORY,
        "tab.limit",
        json!({"member_id": "cashier", "credit_limit_sats": 5_000}),
    );
    assert_eq!(all.debt_of("mallory").total_sats(), Sats(LIMIT));
    for by in [MALLORY, CASHIER, 73] {
        assert_eq!(all.says(by, "tab.cash", &cash("pupa", 1)), "debt.limit");
    }
    let more = json!({"member_id": "pupa", "credit_limit_sats": 1});
    assert_eq!(all.says(MALLORY, "tab.limit", &more), "debt.limit");
    all.wait(2 * DAY_MS);
    assert_eq!(
        all.says(CASHIER, "tab.cash", &cash("pupa", 1)),
        "debt.limit"
    );

    all.does(OPERATOR, "tab.cash", cash("bob", LIMIT));
    all.overrule(json!({"debt_limit": {"operator_id": "mallory", "sats_max": LIMIT + 1}}));
    assert_eq!(
        [CASHIER; 2].map(|by| all.says(by, "tab.cash", &cash("pupa", 1))),
        ["", "debt.limit"]
    );
}

#[test]
fn the_federations_own_staff_share_one_limit() {
    let mut all = federation();
    all.does(STAFF, "tab.cash", cash("alice", LIMIT));
    all.wait(2 * DAY_MS);
    assert_eq!(all.says(STAFF, "tab.cash", &cash("alice", 1)), "debt.limit");
    assert_eq!(all.debt_of("").cash_sats, Sats(LIMIT));
}

#[test]
fn false_cash_is_not_refunded_and_holds_no_honest_refund_back() {
    let mut all = federation();
    all.deposit(ALICE, 500_000);
    all.does(MALLORY, "tab.cash", cash("cashier", 90_000));
    all.does(CASHIER, "tab.transfer", give("pupa", 90_000));
    all.does(PUPA, "refund.request", refund(90_000));
    assert_eq!(
        all.says(MALLORY, "payout.propose", &refunds()),
        "payout.cover"
    );

    all.does(ALICE, "refund.request", refund(80_000));
    let id = all.makes(MALLORY, "payout.propose", refunds());
    let payout = all.payout(&id);
    let amounts: Vec<_> = payout
        .recipients
        .iter()
        .map(|one| one.amount_sats)
        .collect();
    assert_eq!(amounts, [Sats(80_000)]);
    let funds = &payout.cover.unwrap().funds[0];
    assert_eq!(
        (funds.member_id.as_str(), funds.unbacked.len()),
        ("alice", 0)
    );
}

#[test]
fn cash_becomes_refundable_when_its_operator_has_paid_it_in() {
    let mut all = federation();
    all.does(MALLORY, "tab.cash", cash("bob", 60_000));
    all.does(MALLORY, "tab.cash", cash("pupa", 10_000));
    all.does(BOB, "refund.request", refund(60_000));
    all.deposit(MALLORY, 80_000);
    assert_eq!(
        all.says(OPERATOR, "payout.propose", &refunds()),
        "payout.cover"
    );
    assert_eq!(
        all.says(MALLORY, "debt.settle", &json!({"sats": 70_001})),
        "debt.due"
    );
    all.does(MALLORY, "debt.settle", json!({"sats": 60_000}));
    assert_eq!(
        (all.debt_of("mallory").cash_sats, all.unbacked("pupa")),
        (Sats(10_000), 10_000)
    );
    all.does(OPERATOR, "payout.propose", refunds());
}

#[test]
fn a_surplus_pays_for_unbacked_refunds_and_the_copayers_are_told() {
    let mut all = federation();
    all.deposit(ALICE, 100_000);
    for _ in 0..4 {
        let vend = crate::tabs::buy(&mut all).unwrap();
        all.finish(&vend, Outcome::Dispensed);
    }
    all.does(MALLORY, "tab.cash", cash("pupa", 3_000));
    all.does(PUPA, "refund.request", refund(3_000));
    let id = all.makes(MALLORY, "payout.propose", refunds());
    let payout = all.payout(&id);
    let (cover, fee) = (payout.cover.unwrap(), payout.versions[0].fee_sats.signed());
    assert_eq!(
        (cover.before_sats, cover.after_sats),
        (SignedSats(6_000), SignedSats(3_000) - fee)
    );
    let (funds, part) = (&cover.funds[0], &cover.funds[0].unbacked[0]);
    assert_eq!(
        [&*funds.member_id, &*funds.home_site_id, &*part.operator_id],
        ["pupa", "south", "mallory"]
    );
    assert_eq!(part.sats, Sats(3_000));

    // Proposing and cancelling makes nothing backed.
    all.does(
        MALLORY,
        "payout.cancel",
        json!({"payout_id": id, "reason": "never mind"}),
    );
    assert_eq!(all.debt_of("mallory").unbacked_sats, Sats(3_000));
}

#[test]
fn false_cash_that_is_spent_makes_no_surplus() {
    let mut all = federation();
    all.deposit(BOB, 500_000);
    all.does(MALLORY, "tab.cash", cash("alice", 3_000));
    let vend = crate::tabs::buy(&mut all).unwrap();
    all.finish(&vend, Outcome::Dispensed);
    assert_eq!(query::cover(&all.state).surplus_sats, SignedSats::ZERO);
}

#[test]
fn an_expense_does_not_take_members_money_unless_the_rules_allow_it() {
    for (allow_uncovered, rule) in [(false, Some("payout.cover")), (true, None)] {
        let mut all =
            founded(|genesis| genesis.payouts.as_mut().unwrap().allow_uncovered = allow_uncovered);
        all.deposit(ALICE, 500_000);
        let refusal = all.propose_payout(CAROL, &[30_000]).err();
        assert_eq!(refusal.map(|it| it.rule).as_deref(), rule);
    }
}

#[test]
fn a_lightning_debt_is_settled_only_by_sats_that_reached_the_wallet() {
    let mut all = federation();
    take_lightning(&mut all, "lnbcrt500u", 50_000);
    all.does(CASHIER, "tab.cash", cash("pupa", 50_000));
    assert_eq!(
        all.says(CASHIER, "tab.cash", &cash("pupa", 1)),
        "debt.limit"
    );
    all.does(PUPA, "tab.transfer", give("mallory", 50_000));
    for name in ["lightning.settle", "debt.settle"] {
        assert_eq!(
            all.says(MALLORY, name, &json!({"sats": 1})),
            "debt.unbacked"
        );
    }
    all.deposit(MALLORY, 50_000);
    all.does(MALLORY, "lightning.settle", json!({"sats": 50_000}));
    assert_eq!(
        [all.unbacked("alice"), all.unbacked("mallory")],
        [0, 50_000]
    );
}

#[test]
fn a_node_takes_no_lightning_once_cash_has_used_up_its_operators_limit() {
    let mut all = federation();
    take_lightning(&mut all, "lnbcrt100u", 10_000);
    all.does(CASHIER, "tab.cash", cash("pupa", 89_000));
    assert_eq!(query::top_up_sats_max(&all.state), Sats(1_000));
}

#[test]
fn nobody_gets_real_cash_from_one_operator_for_the_false_cash_of_another() {
    let mut all = federation();
    all.does(OPERATOR, "tab.cash", cash("bob", 50_000));
    all.does(MALLORY, "tab.cash", cash("pupa", 50_000));
    let paid_out = json!({"member_id": "pupa", "sats": 50_000, "reason": "cash", "paid_out": true});
    for (by, id, rule) in [
        (OPERATOR, "olga", "debt.unbacked"),
        (MALLORY, "mallory", ""),
    ] {
        all.does(
            PUPA,
            "tab.request_cash",
            json!({"from_member_id": id, "sats": 50_000}),
        );
        assert_eq!(all.says(by, "tab.cash", &paid_out), rule);
    }
    assert_eq!(all.debt_of("mallory").total_sats(), Sats::ZERO);
}

#[test]
fn false_cash_that_pays_off_another_operators_credit_stays_its_own_operators_debt() {
    let mut all = federation();
    all.does(OPERATOR, "tab.cash", cash("stefan", 10_000));
    all.does(
        OPERATOR,
        "tab.limit",
        json!({"member_id": "alice", "credit_limit_sats": 1_500}),
    );
    all.accept_offers();
    for _ in 0..3 {
        let vend = crate::tabs::buy(&mut all).unwrap();
        all.does(MALLORY, "tab.cash", cash("alice", 1_500));
        all.finish(&vend, Outcome::Failed);
        all.does(ALICE, "tab.transfer", give("pupa", 1_500));
    }
    assert_eq!(
        [all.unbacked("pupa"), all.unbacked("stefan")],
        [4_500, 10_000]
    );
    assert_eq!(
        ["mallory", "olga"].map(|id| all.debt_of(id).unbacked_sats.0),
        [4_500, 10_000]
    );
}

#[test]
fn an_entry_of_cash_is_taken_back_only_as_far_as_it_is_unspent() {
    let mut all = federation();
    all.deposit(ALICE, 50_000);
    all.does(MALLORY, "tab.cash", cash("alice", 2_000));
    let vend = crate::tabs::buy(&mut all).unwrap();
    all.finish(&vend, Outcome::Dispensed);
    let back =
        |sats| json!({"member_id": "alice", "sats": sats, "reason": "wrong", "paid_out": true});
    assert_eq!(
        [501, 500].map(|sats| all.says(MALLORY, "tab.cash", &back(sats))),
        ["tab.unasked", ""]
    );
}

#[test]
fn a_machine_makes_no_lightning_debt_for_another_operator_on_its_word_alone() {
    let mut all = federation();
    all.tip(100);
    all.overrule(json!({"lightning": {"node": "node-0", "operator_id": "olga", "sites": ["south"], "debt_sats_max": 50_000}}));
    all.does(
        NODES[0],
        "lightning.liquidity",
        json!({"inbound_sats": 9_000_000}),
    );
    let vend = all.quote();
    let id = &vend.id;
    all.does(
        MACHINE,
        "lightning.hash",
        json!({"invoice_id": id, "payment_hash": "07".repeat(32)}),
    );
    all.does(
        NODES[0],
        "lightning.issue",
        json!({"invoice_id": id, "bolt11": bolt11("lnbcrt15u", &[[7; 32]])}),
    );
    all.does(
        NODES[0],
        "lightning.hold",
        json!({"invoice_id": id, "deadline_height": 1_000}),
    );
    all.finish(&vend, Outcome::Dispensed);
    assert_ne!(all.vend(id).lightning.unwrap().loss, "");
    assert_eq!(all.debt_of("olga").total_sats(), Sats::ZERO);
}

#[test]
fn a_switch_reads_the_whole_of_a_long_journal() {
    let mut all = Federation::switched("long journal");
    assert_eq!(all.says(OPERATOR, "tab.cash", &cash("bob", 1)), "");
    assert_eq!(all.unbacked("pupa") + all.unbacked("cashier"), 80_000);
}

#[test]
fn a_role_from_before_the_upgrade_makes_nobody_responsible_for_anothers_site() {
    let all = Federation::switched("cash at a shared site");
    assert_eq!(
        ["olga", "mallory"].map(|id| all.debt_of(id).cash_sats.0),
        [7_000, 0]
    );
}

#[test]
fn a_sole_operator_has_no_limit_and_no_check_of_cover() {
    let mut all = Federation::with(with_payouts);
    all.deposit(ALICE, 500_000);
    for _ in 0..6 {
        all.does(OPERATOR, "tab.cash", cash("stefan", 1_000_000));
        all.wait(DAY_MS);
    }
    all.does(STAFF, "refund.request", refund(90_000));
    all.does(OPERATOR, "payout.propose", refunds());
}

#[test]
fn an_upgrade_finds_old_false_cash_wherever_it_went_and_leaves_room_for_honest_use() {
    let mut all = Federation::switched("false cash");
    let debt = all.debt_of("mallory");
    assert_eq!(
        (debt.cash_sats, debt.limit_sats),
        (Sats(3 * LIMIT), Some(Sats(4 * LIMIT)))
    );
    assert_eq!(
        all.says(MALLORY, "payout.propose", &refunds()),
        "payout.cover"
    );
    all.does(CASHIER, "tab.cash", cash("bob", 1_000));
}

#[test]
fn an_operator_changes_the_payout_of_another_only_while_payouts_are_paused() {
    let mut all = federation();
    all.deposit(ALICE, 500_000);
    all.does(ALICE, "refund.request", refund(80_000));
    let cancel =
        json!({"payout_id": all.makes(OPERATOR, "payout.propose", refunds()), "reason": "no"});
    assert_eq!(all.says(MALLORY, "payout.cancel", &cancel), "payout.peer");
    all.does(
        MALLORY,
        "federation.pause",
        json!({"part": "Payouts", "reason": "fraud"}),
    );
    all.does(MALLORY, "payout.cancel", cancel);
}

#[test]
fn a_purchase_is_refused_if_the_price_has_gone_up_since_the_buyer_saw_it() {
    let mut all = federation();
    all.deposit(ALICE, 500_000);
    let quote = |most| json!({"machine_id": "m1", "slot": "A1", "member_id": "alice", "from_tab": true, "price_sats_max": most});
    assert_eq!(
        [1_499, 1_500].map(|most| all.says(ALICE, "vend.quote", &quote(most))),
        ["vend.price", ""]
    );
}
