//! What dated changes do to days that were billed already, when they meet other events.

use super::changes::{daily, of_bob, pause};
use super::*;
use crate::sites::BOB;

fn notice(last_on: &str) -> Value {
    of_bob(json!({"last_on": last_on}))
}

/// Bob has paid from 15 January to the end of the year.
fn paid_year() -> Federation {
    let mut club = daily("year");
    club.transfer(35_100, false);
    club
}

#[test]
fn a_member_who_splits_a_year_into_many_invoices_still_pays_for_all_of_it() {
    let mut club = paid_year();
    club.sleep_to("2027-12-28", 9);
    for day in 1..=16 {
        if day == 4 {
            club.sleep_to("2028-01-03", 9);
        } else if day == 12 {
            club.sleep_to("2028-01-10", 9);
        }
        club.does(BOB, "membership.end", notice(&format!("2028-01-{day:02}")));
    }
    assert_eq!(club.record("bob").open.len(), 16);
    club.does(BOB, "membership.end", of_bob(json!({"withdraw": true})));
    club.transfer(1_600, false);
    assert!(
        club.charged("bob").abs_diff(35_100 + 36_500) < 10,
        "{:?}",
        club.periods()
    );
}

#[test]
fn the_right_to_leave_before_a_change_is_not_prolonged_by_a_distant_pause() {
    let mut club = daily("year");
    let change = json!({"change": {"plan_id": "double", "from_on": "2027-01-20"}});
    club.does(OPERATOR, "membership.change", of_bob(change));
    club.sleep_to("2027-01-25", 9);
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-10-01", "2027-10-31"),
    );
    club.sleep_to("2027-03-01", 9);
    assert_eq!(
        club.says(BOB, "membership.end", &notice("2027-01-19")),
        "membership.day"
    );
}

#[test]
fn days_that_are_billed_anew_keep_the_price_of_their_period() {
    let raise = |plan_id| json!({"site_id": "hall", "plan_id": plan_id, "price": {"from_on": "2027-03-01", "amount": 73_000}});
    let mut club = paid_year();
    club.does(OPERATOR, "club.price", raise("year"));
    club.sleep_to("2027-04-20", 9);
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-05-01", "2027-05-31"),
    );
    club.sleep_to("2027-06-01", 9);
    assert_eq!(club.charged("bob"), 35_100 - 3_100);

    let mut club = daily("month");
    club.does(OPERATOR, "club.price", raise("month"));
    club.sleep_to("2027-03-10", 9);
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-01-20", "2027-01-24"),
    );
    assert_eq!(club.charged("bob"), 1_200 + 3_100 + 73_000);
}

#[test]
fn a_notice_and_a_pause_reach_invoices_from_before_a_change_without_a_day() {
    for (name, payload, days) in [
        ("membership.end", notice("2027-06-30"), 167),
        ("membership.end", notice("2027-01-20"), 6),
        ("membership.pause", pause("2027-07-01", "2027-12-31"), 167),
    ] {
        let mut club = paid_year();
        club.sleep_to("2027-02-01", 9);
        club.enrol(
            "bob",
            json!({"terms": {"plan_id": "year", "reduction_percent": 1}}),
        );
        club.does(OPERATOR, name, payload);
        assert_eq!(club.charged("bob"), days * 100, "{name}");
    }
}

#[test]
fn a_pause_can_be_moved_to_earlier_days_for_a_member_from_before_the_upgrade() {
    let mut club = Federation::switched("yearly plan");
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-09-01", "2027-12-31"),
    );
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-07-01", "2027-12-31"),
    );
    assert_eq!(club.charged("bob"), 16_700);
}

#[test]
fn somebody_who_has_left_owes_nothing_once_their_rebate_is_refunded() {
    let mut club = paid_year();
    club.does(OPERATOR, "membership.end", notice("2027-06-30"));
    club.sleep_to("2027-07-01", 9);
    assert_eq!(club.record("bob").rebate_amount, 18_400);
    club.transfer(18_400, true);
    let bob = club.record("bob");
    assert_eq!(
        (bob.open.len(), bob.rebate_amount, club.charged("bob")),
        (0, 0, 16_700)
    );
}

#[test]
fn a_notice_without_a_day_keeps_the_days_that_a_rebate_has_paid() {
    let mut club = paid_year();
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-03-01", "2027-03-03"),
    );
    club.sleep_to("2027-02-27", 9);
    club.does(BOB, "membership.end", of_bob(json!({})));
    assert_eq!(club.record("bob").last_on, "2027-12-31");
}

#[test]
fn a_household_is_billed_again_for_a_member_whose_notice_is_taken_back() {
    let mut club = daily("year");
    club.enrol("ida", json!({"terms": {"plan_id": "year"}}));
    let of_ida = |more| merged(json!({"member_id": "ida"}), more);
    let change = json!({"change": {"payer_id": "bob", "from_on": "2027-01-15"}});
    club.does(OPERATOR, "membership.change", of_ida(change));
    club.does(
        OPERATOR,
        "membership.end",
        of_ida(json!({"last_on": "2027-06-30"})),
    );
    club.sleep_to("2027-06-25", 9);
    assert_eq!(club.charged("bob"), 35_100 + 1_670);
    club.does(
        OPERATOR,
        "membership.end",
        of_ida(json!({"withdraw": true})),
    );
    assert!(
        club.charged("bob").abs_diff(35_100 + 3_510) < 10,
        "{:?}",
        club.periods()
    );
}

#[test]
fn days_that_the_club_has_waived_are_not_billed_anew() {
    let mut club = daily("year");
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "bob.0001", "waive": true}),
    );
    club.does(
        OPERATOR,
        "membership.pause",
        pause("2027-01-16", "2027-01-20"),
    );
    club.sleep_to("2027-02-01", 9);
    assert_eq!(club.charged("bob"), 0);
}

#[test]
fn a_new_member_of_a_household_is_billed_from_their_first_day_until_the_import_is_undone() {
    let mut club = paid_year();
    let terms = json!({"terms": {"payer_id": "bob"}, "adjusts_household": true, "import_ms": 7});
    club.post();
    club.enrol("ida", terms);
    assert_eq!(club.charged("bob"), 351 * 110);
    assert!(club.post().contains(&MailKind::Membership));
    club.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "ida", "mistake": true}),
    );
    assert_eq!(club.charged("bob"), 351 * 100);
}
