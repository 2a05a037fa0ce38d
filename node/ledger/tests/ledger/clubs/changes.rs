//! Prices, plans, pauses and notices from a chosen day.

use super::*;
use crate::sites::{BOB, two_sites_with};
use crate::without_bitcoin::remove_wallet;

/// Bob's plan costs one euro a day, and he has been billed from 15 January.
pub(super) fn daily(plan_id: &str) -> Federation {
    let plans = json!([
        {"id": "year", "name": "Year", "amount": 36_500, "months": 12, "family_amount": 3_650},
        {"id": "double", "name": "Double", "amount": 73_000, "months": 12, "is_hidden": true},
        {"id": "month", "name": "Month", "amount": 3_100, "months": 1, "is_minimum": true},
        {"id": "own", "name": "Own", "amount": 3_100, "months": 1, "from_anniversary": true},
    ]);
    let mut club = two_sites_with(remove_wallet);
    club.announce();
    club.set_club(json!({"currency": "CAD", "decimals": 2, "lock_days": 0, "plans": plans}));
    let bob = json!({"terms": {"plan_id": plan_id}, "joined_on": "2020-02-29", "details": sealed(&[0, 1])});
    club.enrol("bob", bob);
    club
}

pub(super) fn of_bob(more: Value) -> Value {
    merged(json!({"member_id": "bob"}), more)
}

pub(super) fn pause(from: &str, to: &str) -> Value {
    of_bob(json!({"pause": {"from_on": from, "to_on": to}}))
}

fn price(from: &str) -> Value {
    json!({"site_id": "hall", "plan_id": "month", "price": {"from_on": from, "amount": 4_000}})
}

impl Federation {
    /// What the club has charged a member in all.
    pub(super) fn charged(&self, id: &str) -> u64 {
        let all = self.file(id).invoices;
        all.iter()
            .map(|it| it.transferred_amount + it.open_amount())
            .sum::<u64>()
            - self.record(id).rebate_amount
    }

    pub(super) fn periods(&self) -> Vec<String> {
        let all = self.file("bob").invoices.into_iter().rev();
        all.map(|it| format!("{} {} {}", &it.from_on[5..], &it.to_on[5..], it.amount))
            .collect()
    }

    pub(super) fn emails(&self, id: &str, kind: MailKind) -> usize {
        self.outbox()
            .iter()
            .filter(|it| it.member_id == id && it.kind() == kind)
            .count()
    }
}

#[test]
fn a_new_price_is_announced_once_and_applies_from_its_day_however_late_the_server_wakes() {
    let mut club = daily("month");
    assert_eq!(
        club.says(OPERATOR, "club.price", &price("2027-01-28")),
        "membership.day"
    );
    club.does(OPERATOR, "club.price", price("2027-03-01"));
    // A program that knows nothing of announcements does not cancel one.
    let mut settings = club.file("bob").club.unwrap();
    settings.plans[2].next_price = None;
    club.does(OPERATOR, "club.set", json!({"club": settings}));
    club.wait(HOUR);
    assert_eq!(club.emails("bob", MailKind::Price), 1);
    club.sleep_to("2027-03-02", 9);
    assert_eq!(
        club.periods(),
        ["01-15 01-31 1700", "02-01 02-28 3100", "03-01 03-31 4000"]
    );
    assert_eq!(club.file("bob").club.unwrap().plans[2].amount, 4_000);
}

#[test]
fn a_member_hears_of_a_rise_without_a_day_and_can_leave_before_it_although_their_credit_has_paid_it()
 {
    let mut club = daily("month");
    let mut settings = club.file("bob").club.unwrap();
    settings.plans[2].amount = 9_000;
    club.does(OPERATOR, "club.set", json!({"club": settings}));
    club.transfer(2_000, false);
    club.wait(HOUR);
    assert_eq!(club.emails("bob", MailKind::Price), 1);
    club.sleep_to("2027-01-25", 9);
    let notice = |day| of_bob(json!({"last_on": day}));
    assert_eq!(
        club.says(BOB, "membership.end", &notice("2027-01-30")),
        "membership.day"
    );
    club.does(BOB, "membership.end", notice("2027-01-31"));
    assert_eq!(club.charged("bob"), 1_700);
}

#[test]
fn a_paid_pause_is_credited_and_a_returned_payment_is_owed_again() {
    let mut club = daily("year");
    club.transfer(35_100, false);
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-03-01", "2027-03-31"),
    );
    assert_eq!(club.emails("bob", MailKind::Membership), 1);
    for (day, is_on_pause) in [
        ("2027-02-28", false),
        ("2027-03-01", true),
        ("2027-04-01", false),
    ] {
        club.sleep_to(day, 9);
        assert_eq!(club.record("bob").is_on_pause, is_on_pause, "{day}");
    }
    assert_eq!(club.periods(), ["01-15 12-31 35100", "04-01 12-31 0"]);
    assert_eq!(club.file("bob").upcoming.unwrap().amount, 36_500 - 3_100);
    club.transfer(35_100, true);
    assert_eq!(
        (club.first().open_amount(), club.charged("bob")),
        (32_000, 32_000)
    );
}

#[test]
fn an_invoice_in_bitcoin_is_reduced_too_and_a_waived_one_earns_no_credit() {
    let mut club = club_with(json!({}), json!({"plan_id": "month"}));
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-01-25", "2027-06-30"),
    );
    assert_eq!(club.first().open_sats().0, 1_000);
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "bob.0001", "waive": true}),
    );
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-01-20", "2027-06-30"),
    );
    assert_eq!(club.record("bob").rebate_amount, 0);
}

#[test]
fn a_member_can_leave_before_a_dearer_plan_for_two_weeks() {
    for (today, code) in [("2027-01-29", ""), ("2027-01-30", "membership.day")] {
        let mut club = daily("year");
        club.does(
            OPERATOR,
            "membership.change",
            of_bob(json!({"change": {"plan_id": "double", "from_on": "2027-01-20"}})),
        );
        club.sleep_to(today, 9);
        assert_eq!(club.charged("bob"), 500 + 346 * 200);
        assert_eq!(
            club.says(
                BOB,
                "membership.end",
                &of_bob(json!({"last_on": "2027-01-19"}))
            ),
            code
        );
        assert_eq!(club.charged("bob") == 500, code.is_empty());
    }
}

#[test]
fn members_choose_only_their_amount_and_apply_only_for_offered_plans() {
    let mut club = daily("month");
    let change = |more| of_bob(json!({"change": merged(json!({"plan_id": "month"}), more)}));
    for (more, code) in [
        (json!({"chosen_amount": 3_000}), "membership.amount"),
        (json!({"reduction_percent": 50}), "site.permission"),
        (json!({"plan_id": "own"}), "site.permission"),
        (
            json!({"chosen_amount": 5_000, "from_on": "2027-01-20"}),
            "site.permission",
        ),
        (json!({"chosen_amount": 5_000}), ""),
    ] {
        assert_eq!(club.says(BOB, "membership.change", &change(more)), code);
    }
    assert_eq!(club.file("bob").upcoming.unwrap().amount, 5_000);
    assert_eq!(
        club.says(
            crate::common::ALICE,
            "membership.apply",
            &json!({"site_id": "hall", "plan_id": "double"})
        ),
        "club.plan_hidden"
    );
}

#[test]
fn an_anniversary_at_the_end_of_a_month_does_not_drift() {
    let mut club = daily("own");
    club.sleep_to("2027-03-20", 9);
    assert_eq!(
        club.periods(),
        [
            "01-15 01-28 1400",
            "01-29 02-27 3100",
            "02-28 03-28 3100",
            "03-29 04-28 3100"
        ]
    );
}

#[test]
fn days_that_another_program_has_billed_are_not_billed_after_a_change() {
    let mut club = daily("year");
    club.enrol("ida", json!({"terms": {"plan_id": "year"}, "joined_on": "2020-01-01", "billed_from": "2027-07-01"}));
    club.does(
        OPERATOR,
        "membership.change",
        json!({"member_id": "ida", "change": {"plan_id": "double", "from_on": "2027-01-15"}}),
    );
    club.sleep_to("2027-07-01", 9);
    assert_eq!(club.charged("ida"), 184 * 200);
}

#[test]
fn a_household_is_one_step_and_is_billed_once_for_each_day() {
    let mut club = daily("year");
    club.enrol("ida", json!({"terms": {"plan_id": "year"}}));
    let change = |change| json!({"member_id": "ida", "change": change});
    club.does(
        OPERATOR,
        "membership.change",
        change(json!({"payer_id": "bob", "from_on": "2027-01-15"})),
    );
    assert_eq!(["bob", "ida"].map(|id| club.charged(id)), [351 * 110, 0]);
    club.sleep_to("2027-02-01", 9);
    club.does(
        OPERATOR,
        "membership.pause",
        merged(
            pause("2027-02-01", "2027-02-10"),
            json!({"member_id": "ida"}),
        ),
    );
    club.sleep_to("2027-12-01", 9);
    club.does(
        OPERATOR,
        "membership.change",
        change(json!({"plan_id": "year", "from_on": "2027-12-01"})),
    );
    assert!(
        club.charged("bob").abs_diff(35_100 + (351 - 10 - 31) * 10) <= 10,
        "{:?}",
        club.periods()
    );
    assert_eq!(club.charged("ida"), 3_100);
}

#[test]
fn after_any_changes_each_day_is_charged_once_at_its_own_price() {
    let first = Day::parse("2027-01-15").unwrap();
    for seed in 1..=12_u64 {
        let (mut club, mut state) = (daily("year"), seed);
        let mut below = |bound: u64| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1);
            i64::try_from((state >> 33) % bound).unwrap()
        };
        let mut expected = 0;
        for step in 0..30 {
            let today = first.plus(step * 5);
            club.sleep_to(&today.to_string(), 20);
            let from = today.plus(below(4) * 5);
            let plan_id = if below(2) == 0 { "year" } else { "double" };
            let (name, payload) = match below(6) {
                0 => (
                    "membership.pause",
                    pause(&from.to_string(), &from.plus(below(4) * 5 + 4).to_string()),
                ),
                1 => ("membership.pause", of_bob(json!({}))),
                2 => (
                    "membership.change",
                    of_bob(json!({"change": {"plan_id": plan_id, "from_on": from.to_string()}})),
                ),
                3 => ("membership.change", of_bob(json!({}))),
                _ => (
                    "dues.transfer",
                    of_bob(
                        json!({"amount": 1 + below(20_000), "id": step.to_string(), "returned": below(3) == 0}),
                    ),
                ),
            };
            club.says(OPERATOR, name, &payload);
            let now = club.record("bob");
            expected +=
                u64::from(!now.is_on_pause) * if now.plan_id() == "year" { 500 } else { 1_000 };
        }
        club.does(
            OPERATOR,
            "membership.end",
            of_bob(json!({"last_on": first.plus(149).to_string()})),
        );
        assert_eq!(
            club.charged("bob"),
            expected,
            "seed {seed}: {:?}",
            club.periods()
        );
    }
}

#[test]
fn an_announced_price_stays_once_it_has_been_billed() {
    let mut club = daily("month");
    club.does(OPERATOR, "club.price", price("2027-03-01"));
    let later = price("2027-05-01");
    club.sleep_to("2027-02-18", 9);
    club.admits(OPERATOR, "club.price", &later).unwrap();
    club.sleep_to("2027-02-19", 9);
    assert_eq!(
        club.says(OPERATOR, "club.price", &later),
        "club.price_billed"
    );
}
