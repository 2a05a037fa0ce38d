//! Roles end with the membership that they rest on.

use super::*;

const WAIVE: &str = "dues.decide";

/// Bob is treasurer of the hall's club, and Nora owes it an invoice.
fn with_treasurer() -> Federation {
    let mut all = federation();
    all.does(OPERATOR, "club.set", club("hall", 5_000));
    for id in ["bob", "nora"] {
        all.does(OPERATOR, "membership.set", enrol("hall", id));
    }
    all.does(
        OPERATOR,
        "site.grant",
        roles("hall", "bob", &["member", "treasurer"]),
    );
    all
}

/// Whether Bob can read Nora's personal data, and waive her invoice.
fn holds_office(all: &mut Federation) -> [bool; 2] {
    let waive = json!({"invoice_id": "nora.0001", "waive": true});
    [
        all.reads_details(BOB, "nora"),
        all.admits(BOB, WAIVE, &waive).is_ok(),
    ]
}

#[test]
fn a_ban_ends_an_office_at_once() {
    let mut all = with_treasurer();
    assert_eq!(holds_office(&mut all), [true; 2]);
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    assert_eq!(holds_office(&mut all), [false; 2]);
}

#[test]
fn an_office_lasts_to_the_end_of_the_notice() {
    let mut all = with_treasurer();
    all.does(BOB, "membership.end", json!({"member_id": "bob"}));
    assert_eq!(holds_office(&mut all), [true; 2]);
    all.wait(70 * DAY_MS);
    assert_eq!(holds_office(&mut all), [false; 2]);
}

#[test]
fn the_upgrade_ends_the_offices_of_those_who_were_banned_before() {
    let mut all = Federation::switched("banned treasurer");
    assert_eq!(holds_office(&mut all), [false; 2]);
}

#[test]
fn nobody_at_a_site_ousts_the_operator_who_is_responsible_for_it() {
    let mut all = federation();
    all.does(OPERATOR, "site.grant", roles("hall", "bob", &["operator"]));
    assert_eq!(
        all.says(BOB, "site.grant", &roles("hall", "olga", &[])),
        "site.responsible"
    );
}
