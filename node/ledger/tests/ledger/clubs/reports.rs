//! Reports.

use dctrl_ledger::query;
use dctrl_proto::v1::{Outcome, Refusal, Report};
use serde_json::{Value, json};

use super::{club, club_with, sealed};
use crate::common::{Federation, OPERATOR};
use crate::sites::BOB;

fn report(club: &Federation, request: Value) -> Result<Report, Refusal> {
    query::report(&club.state, serde_json::from_value(request).unwrap())
}

fn rows(club: &Federation, request: Value) -> Vec<String> {
    report(club, request)
        .unwrap()
        .rows
        .iter()
        .map(|row| format!("{} {:?}", row.labels.join(" "), row.numbers))
        .collect()
}

#[test]
fn a_month_ends_by_the_clubs_clock_on_a_leap_day_and_in_summer_time() {
    let mut club = club();
    for (amount, day, hour) in [
        (1, "2028-02-29", 22),
        (20, "2028-02-29", 23),
        (300, "2028-03-31", 21),
        (4_000, "2028-03-31", 22),
    ] {
        club.sleep_to(day, hour);
        club.transfer(amount, false);
    }
    let paid = |site| {
        let made = report(
            &club,
            json!({"kind": "income", "site_id": site, "from": "2028-02", "to": "2028-04"}),
        );
        made.unwrap()
            .rows
            .iter()
            .map(|row| row.numbers[2])
            .collect::<Vec<_>>()
    };
    assert_eq!(
        ["hall", "", "yard"].map(paid),
        [[1, 320, 4_000], [21, 4_300, 0], [0; 3]]
    );
}

#[test]
fn each_says_what_was_and_stays_so_whatever_happens_later() {
    let mut club = club_with(json!({}), json!({"plan_id": "year", "groups": ["wood"]}));
    let vend = club.dispatched();
    club.finish(&vend, Outcome::Dispensed);
    club.fill_tab(5_000);
    club.does(BOB, "dues.pay", json!({"sats": 2_000}));
    club.does(
        OPERATOR,
        "slot.restock",
        json!({"machine_id": "m1", "slot": "A1", "added": 4}),
    );
    club.sleep_to("2027-02-25", 9);
    let expected: [(&str, &str, &[&str]); 7] = [
        (
            "income",
            "hall",
            &[
                "2027-01 [1500, 2000, 0, 12000, 0]",
                "2027-02 [0, 0, 0, 0, 0]",
            ],
        ),
        (
            "members",
            "hall",
            &[
                // Bob was entered in January, but joined years before.
                "2027-01 [1, 0, 0, 0, 0, 0, 0, 0, 0]",
                "2027-02 [0, 0, 0, 1, 0, 0, 0, 0, 0]",
            ],
        ),
        ("balances", "hall", &["bob overdue [3000, 0, 10000]"]),
        ("aging", "hall", &["bob [0, 0, 10000, 0, 0]"]),
        (
            "groups",
            "hall",
            &[
                "group wood [1, 12000, 2000, 10000]",
                "plan year [1, 12000, 2000, 10000]",
            ],
        ),
        (
            "stock",
            "hall",
            &[
                "m1 A1 mate [4, 1, 0, 13]",
                "m1 A2 bar [0, 0, 0, 5]",
                "m1 A3 mate [0, 0, 0, 0]",
            ],
        ),
        ("settlement", "", &["olga [0, 0, 0, 5000, -5000]"]),
    ];
    let request = |kind, site| json!({"kind": kind, "site_id": site, "from": "2027-01"});
    let before = expected.map(|(kind, site, lines)| {
        assert_eq!(rows(&club, request(kind, site)), lines);
        report(&club, request(kind, site)).unwrap()
    });
    assert_eq!(
        report(&club, request("balances", "")).unwrap().totals,
        [0; 3]
    );

    club.set_club(json!({"zone": "Pacific/Honolulu", "zone_rule": "HST10"}));
    club.enrol("bob", json!({"terms": {"plan_id": "month"}}));
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "bob.0001", "waive": true}),
    );
    club.does(OPERATOR, "slot.restock", crate::sites::restock());
    club.sleep_to("2027-06-01", 9);
    for made in before {
        assert_eq!(report(&club, json!(made.request)).unwrap(), made);
    }
}

#[test]
fn what_cannot_be_reported_is_refused() {
    let club = club();
    for (more, rule) in [
        (json!({"height": 999}), "report.height"),
        (json!({"from": "2027-02", "to": "2027-01"}), "report.range"),
        (json!({"from": "2027-13"}), "report.month"),
        (json!({"group": "nobody"}), "club.group"),
        (json!({"site_id": "moon"}), "site"),
    ] {
        assert_eq!(
            report(&club, super::merged(json!({"kind": "income"}), more))
                .unwrap_err()
                .rule,
            rule
        );
    }
}

#[test]
fn each_month_is_mailed_once_also_after_an_outage() {
    let mut club = club_with(
        json!({"report_to": ["olga"]}),
        json!({"plan_id": "year", "reduction_percent": 100}),
    );
    club.does(
        OPERATOR,
        "person.set",
        json!({"member_id": "olga", "details": sealed(&[0])}),
    );
    club.sleep_to("2027-03-31", 22);
    club.set_club(json!({"report_to": ["olga"], "zone_rule": "HST10"}));
    club.sleep_to("2027-04-01", 22);
    assert!(
        club.outbox()
            .iter()
            .map(|it| &it.about)
            .eq(["2027-01", "2027-02", "2027-03"])
    );
}

#[test]
fn a_clubs_income_is_reported_in_its_currency_too() {
    let mut club = club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    );
    club.transfer(2_000, false);
    club.sleep_to("2027-02-02", 9);
    let rest = club.send(1, club.first().open_sats().0);
    club.confirm(&rest, 100);
    let made = report(
        &club,
        json!({"kind": "income", "site_id": "hall", "from": "2027-01"}),
    )
    .unwrap();
    assert_eq!((&*made.numbers[6], made.decimals[6]), ("dues_paid_EUR", 2));
    assert_eq!(
        [&made.rows[0].numbers[5..7], &made.rows[1].numbers[5..7]],
        [[12_000, 2_000], [0, 10_000]]
    );
}

#[test]
fn a_member_imported_before_the_upgrade_counts_from_the_day_of_joining_after_it() {
    let mut club = Federation::old("imported member");
    let before = club.height;
    club.switch_to(dctrl_proto::protocol_version::NEWEST, None);
    club.prices();
    let june = |height| {
        rows(
            &club,
            json!({"kind": "members", "site_id": "hall", "from": "2026-06", "to": "2026-06", "height": height}),
        )
    };
    assert_eq!(june(0), ["2026-06 [1, 0, 0, 0, 0, 0, 0, 0, 0]"]);
    assert_eq!(june(before), ["2026-06 [0, 0, 0, 0, 0, 0, 0, 0, 0]"]);
}
