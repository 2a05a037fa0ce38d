//! What the ledger does by a contract for hosting or membership.

use dctrl_proto::v1::{ContractState, Sats, Standing};
use serde_json::{Value, json};

use super::hosting;
use crate::clubs::{club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, two_sites};

const BUDGET: &str = "liability:budget:hall";

fn joining(more: Value) -> Value {
    merged(
        hosting(
            json!({"kind": "Membership", "member_id": "alice", "machine_id": "", "plan_id": "month", "price": {"sats": 620}}),
        ),
        more,
    )
}

/// What Alice was billed for each period, the oldest first.
fn billed(all: &Federation) -> Vec<(String, u64)> {
    all.file("alice")
        .invoices
        .iter()
        .rev()
        .map(|one| (one.from_on.clone(), (one.sats - one.waived_sats).0))
        .collect()
}

#[test]
fn hosting_is_paid_by_its_days_at_the_price_of_each_month_until_the_notice_has_run_out() {
    let mut all = two_sites();
    all.fill_tab(2_000);
    let id = all.agree(&[BOB, OPERATOR], "", hosting(json!({"term_months": 2})));
    assert_eq!(all.balance(BUDGET), -1_700, "17 of January's 31 days");
    all.agree(
        &[OPERATOR, BOB],
        &id,
        hosting(json!({"price": {"sats": 4_000}, "starts_on": "2027-03-01"})),
    );
    all.sleep_to("2027-02-01", 0);
    assert_eq!(
        (
            all.contract(&id).owed_sats,
            all.balance("liability:tab:bob")
        ),
        (Sats(2_800), 0)
    );
    assert_eq!(all.says(BOB, "member.leave", &json!({})), "member.contract");
    all.fill_tab(20_000);
    all.sleep_to("2027-02-02", 0);
    assert_eq!(
        (all.contract(&id).owed_sats, all.balance(BUDGET)),
        (Sats::ZERO, -4_800)
    );

    // The least term of two months runs until 14 March.
    assert_eq!(
        [ALICE, BOB, OPERATOR].map(|by| all.says(
            by,
            "contract.notice",
            &json!({"contract_id": id})
        )),
        ["contract", "", "contract.ends"]
    );
    assert_eq!(all.contract(&id).last_on, "2027-03-31");
    all.sleep_to("2027-09-01", 0);
    let ended = all.contract(&id);
    assert_eq!(
        (ended.state(), ended.paid_sats, all.balance(BUDGET)),
        (ContractState::Ended, Sats(8_800), -8_800)
    );
}

#[test]
fn a_notice_takes_its_days_and_no_signature_from_before_undoes_it() {
    let mut all = two_sites();
    let id = all.agree(&[BOB, OPERATOR], "", hosting(json!({})));
    all.sleep_to("2027-01-22", 12);
    all.offer(BOB, &id, hosting(json!({"title": "A nook"})));
    let signature = all.signature(&id);
    all.does(BOB, "contract.sign", signature.clone());
    all.does(BOB, "contract.notice", json!({"contract_id": id}));
    assert_eq!(all.contract(&id).last_on, "2027-02-28");
    assert_eq!(
        all.says(OPERATOR, "contract.sign", &signature),
        "contract.version"
    );
    all.agree(
        &[OPERATOR, BOB],
        &id,
        hosting(json!({"ends_on": "2027-03-10"})),
    );
    all.sleep_to("2027-04-01", 0);
    assert_eq!(all.contract(&id).owed_sats, Sats(1_700 + 3_100 + 1_000));
}

#[test]
fn rent_in_a_currency_waits_for_a_fresh_rate() {
    let mut all = club();
    let price = json!({"fiat": {"currency": "EUR", "minor_units": 2_000}});
    let id = all.agree(
        &[BOB, OPERATOR],
        "",
        hosting(json!({"price": price, "starts_on": "2027-02-01"})),
    );
    all.sleep_to("2027-02-01", 5);
    let waiting = all.contract(&id);
    assert!(
        waiting.owed_sats == Sats::ZERO
            && dctrl_proto::refusal::recorded_words(&waiting.trouble).contains("no fresh price"),
        "{waiting:?}"
    );
    all.now_ms += crate::clubs::HOUR - 1_000;
    all.prices();
    all.wait(2_000);
    let charged = all.contract(&id);
    assert_eq!(
        (charged.owed_sats, charged.trouble.as_str()),
        (Sats(3_300), "")
    );
}

#[test]
fn a_membership_begins_costs_and_ends_as_its_contract_says() {
    let mut all = club();
    let id = all.agree(
        &[ALICE, OPERATOR],
        "",
        joining(json!({"starts_on": "2027-02-01", "notice_days": 0})),
    );
    assert!(all.file("alice").view.unwrap().membership.is_none());
    all.sleep_to("2027-02-01", 0);
    assert_eq!(all.stands("alice"), Standing::PendingPayment);
    all.agree(
        &[OPERATOR, ALICE],
        &id,
        joining(json!({"price": {"sats": 700}, "starts_on": "2027-03-01", "notice_days": 0})),
    );
    for by in [ALICE, OPERATOR] {
        assert_eq!(
            all.says(by, "membership.end", &json!({"member_id": "alice"})),
            "contract.notice"
        );
    }
    all.sleep_to("2027-02-25", 0);
    all.sleep_to("2027-03-25", 0);
    all.does(ALICE, "contract.notice", json!({"contract_id": id}));
    all.sleep_to("2027-04-02", 0);
    let expected = [("2027-02-01", 620), ("2027-03-01", 700), ("2027-04-01", 0)];
    assert_eq!(
        billed(&all),
        expected.map(|(day, sats)| (day.to_owned(), sats)),
        "not the plan's 3,100, and April is waived"
    );
    assert_eq!(
        (all.stands("alice"), all.contract(&id).state()),
        (Standing::Left, ContractState::Ended)
    );
}

#[test]
fn a_ban_ends_the_contract_which_does_not_let_them_in_again() {
    let mut all = club();
    let id = all.agree(&[ALICE, OPERATOR], "", joining(json!({"term_months": 12})));
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "alice", "ban": true}),
    );
    all.sleep_to("2027-03-01", 0);
    assert_eq!(
        (all.stands("alice"), all.contract(&id).state()),
        (Standing::Banned, ContractState::Ended)
    );
}

#[test]
fn who_is_suspended_can_give_notice() {
    let mut all = two_sites();
    let id = all.agree(&[BOB, OPERATOR], "", hosting(json!({})));
    all.does(OPERATOR, "member.suspend", json!({"member_id": "bob"}));
    all.does(BOB, "contract.notice", json!({"contract_id": id}));
    assert_eq!(all.contract(&id).last_on, "2027-01-31");
}

#[test]
fn what_the_club_has_signed_before_a_ban_does_not_lift_it() {
    let mut all = club();
    let id = all.offer(OPERATOR, "", joining(json!({"member_id": "bob"})));
    let signature = all.signature(&id);
    all.does(OPERATOR, "contract.sign", signature.clone());
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    assert_eq!(
        all.says(BOB, "contract.sign", &signature),
        "contract.version"
    );
    assert_eq!(all.stands("bob"), Standing::Banned);
}

#[test]
fn the_club_alone_changes_neither_plan_nor_payer_nor_period() {
    let mut all = club();
    all.agree(&[ALICE, OPERATOR], "", joining(json!({})));
    let set = |terms: Value| json!({"member_id": "alice", "site_id": "hall", "terms": terms});
    assert_eq!(
        [
            json!({"plan_id": "year"}),
            json!({"payer_id": "bob"}),
            json!({"plan_id": "month"})
        ]
        .map(|terms| all.says(OPERATOR, "membership.set", &set(terms))),
        ["contract.holds", "contract.holds", ""]
    );
    let mut club = all.file("alice").club.unwrap();
    all.does(OPERATOR, "club.set", json!({"club": club}));
    club.plans.iter_mut().for_each(|plan| plan.months = 12);
    assert_eq!(
        all.says(OPERATOR, "club.set", &json!({"club": club})),
        "contract.holds"
    );
}

#[test]
fn a_period_that_is_paid_is_not_cut_off() {
    let mut all = club();
    let terms = |more| merged(joining(json!({"member_id": "bob", "notice_days": 0})), more);
    let id = all.agree(&[BOB, OPERATOR], "", terms(json!({})));
    // His year was billed before the contract.
    all.transfer(100, false);
    let early = json!({"contract_id": id, "expected_version": 1, "terms": terms(json!({"ends_on": "2027-01-31"}))});
    assert_eq!(
        all.admits(OPERATOR, "contract.propose", &early)
            .unwrap_err()
            .field,
        "terms.ends_on"
    );
    all.does(OPERATOR, "contract.notice", json!({"contract_id": id}));
    assert_eq!(all.contract(&id).last_on, "2027-12-31");
}

#[test]
fn a_short_membership_that_costs_nothing_ends_with_its_contract() {
    let mut all = club();
    let terms = json!({"starts_on": "2027-01-28", "ends_on": "2027-01-31", "price": {"sats": 1}});
    all.agree(&[ALICE, OPERATOR], "", joining(terms));
    all.sleep_to("2027-01-28", 0);
    all.sleep_to("2027-02-01", 0);
    assert_eq!(all.stands("alice"), Standing::Left);
}
