//! The numbers, taxes and details of invoices.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use serde_json::json;

use super::bank::{monthly, treasury};
use super::debits::invoicing;
use super::merged;
use crate::common::nodes::ALPHA;
use crate::common::{Federation, OPERATOR};
use crate::recovery::recover;

/// Of these members' invoices, in ascending order.
fn numbers(club: &Federation, ids: &[&str]) -> Vec<String> {
    let all = ids.iter().flat_map(|id| club.file(id).invoices);
    let mut all = Vec::from_iter(all.map(|it| it.number));
    all.sort();
    all
}

#[test]
fn numbers_have_no_gaps_and_begin_again_with_the_clubs_new_year() {
    let mut club = treasury();
    let free = json!({"terms": {"plan_id": "year", "reduction_percent": 100}});
    club.enrol("free", free);
    club.enrol(
        "carl",
        merged(monthly(), json!({"terms": {"plan_id": "year"}})),
    );
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "carl.0001", "waive": true}),
    );
    club.sleep_to("2027-12-31", 22);
    let yearly = json!({"terms": {"plan_id": "year"}, "billed_from": "2028-01-01"});
    club.enrol("dora", yearly.clone());
    club.sleep_to("2027-12-31", 23);
    club.enrol("erin", yearly);
    let expected = (1..=16).map(|count| format!("2027-{count:04}"));
    assert_eq!(
        numbers(&club, &["bob", "carl", "dora", "erin", "free"]),
        Vec::from_iter(expected.chain(["2028-0001".to_owned()]))
    );
}

#[test]
fn a_recovery_begins_a_new_series() {
    let mut club = treasury();
    recover(&mut club, ALPHA);
    club.enrol("carl", monthly());
    club.sleep_to("2027-01-22", 9);
    assert_eq!(
        numbers(&club, &["bob", "carl"]),
        ["2027-0001", "2027-R1-0001", "2027-R1-0002", "2027-R1-0003"]
    );
}

#[test]
fn an_invoice_keeps_the_tax_and_the_details_that_it_was_issued_with() {
    let mut club = treasury();
    let taxes = [json!({"plan_id": "month", "basis_points": 1_900})];
    let taxed = json!({"name": "Hall Ltd", "number_prefix": "H-", "taxes": taxes, "version": 9});
    club.does(OPERATOR, "club.invoicing", invoicing(taxed));
    club.sleep_to("2027-01-22", 9);
    club.does(
        OPERATOR,
        "club.invoicing",
        invoicing(json!({"name": "Hall e.V."})),
    );
    let invoices = club.file("bob").invoices;
    let stamps = invoices
        .iter()
        .map(|it| (&*it.number, it.tax_basis_points, it.invoicing_version));
    assert!(stamps.eq([("H-2027-0001", 1_900, 2), ("2027-0001", 0, 1)]));
    let entry = club.site_entries().pop().unwrap();
    assert_eq!(
        (&*entry.invoice_number, entry.tax_basis_points),
        ("H-2027-0001", 1_900)
    );

    let name = |version: u32| {
        let request = json!({"site_id": "hall", "invoicing_version": version});
        let request = serde_json::from_value(request).unwrap();
        let reply = query::club(&club.state, &Reader::Officer, &request).unwrap();
        reply.invoicing.map_or("none".to_owned(), |it| it.name)
    };
    assert_eq!(
        [0, 1, 2, 4].map(name),
        ["Hall e.V.", "", "Hall Ltd", "none"]
    );
    let email = query::email_context(&club.state, invoices[0].mail_id).unwrap();
    assert_eq!(email.invoicing.map(|it| it.name), ["Hall e.V.", "Hall Ltd"]);
}

#[test]
fn details_that_no_invoice_can_carry_are_refused() {
    let mut club = treasury();
    for wrong in [
        json!({"number_prefix": "A/"}),
        json!({"number_prefix": "A".repeat(13)}),
        json!({"creditor_id": "DE98ZZZ09999999998"}),
        json!({"debit_notice_days": 0}),
        json!({"taxes": [{"plan_id": "month", "basis_points": 10_001}]}),
    ] {
        assert_eq!(
            club.says(OPERATOR, "club.invoicing", &invoicing(wrong)),
            "club.invoicing"
        );
    }
}

#[test]
fn invoices_that_are_issued_together_share_an_address_and_the_next_one_has_its_own() {
    let mut club = super::club();
    club.enrol("zoe", json!({"terms": {"plan_id": "month"}, "joined_on": "2026-01-01", "billed_from": "2026-11-01"}));
    club.sleep_to("2027-01-25", 9);
    let addresses = Vec::from_iter(club.file("zoe").invoices.into_iter().map(|one| one.address));
    let runs = Vec::from_iter(addresses.chunk_by(|one, next| one == next).map(<[_]>::len));
    assert_eq!(runs, [1, 3], "{addresses:?}");
    assert_ne!(club.file("bob").invoices[0].address, addresses[3]);
}

#[test]
fn a_club_changes_its_logo_fifty_times_and_its_other_details_after_that() {
    let mut club = treasury();
    let logo = |number: u8| merged(invoicing(json!({})), json!({"logo": hex::encode([number])}));
    club.does_all(OPERATOR, "club.invoicing", (0..50).map(logo));
    assert_eq!(
        club.says(OPERATOR, "club.invoicing", &logo(50)),
        "club.logos"
    );
    club.does(
        OPERATOR,
        "club.invoicing",
        invoicing(json!({"name": "Hall Ltd"})),
    );
}
