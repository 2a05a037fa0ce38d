//! Members whom an import of a list has added by mistake.

use dctrl_proto::v1::{DuesState, Standing, Vend};
use serde_json::{Value, json};

use super::bank::{monthly, part, treasury};
use super::{merged, rules};
use crate::common::{Federation, NODES, OPERATOR, payment};
use crate::sites::{BOB, OTTO, two_sites};

fn imported(import_ms: u64) -> Value {
    merged(monthly(), json!({"import_ms": import_ms}))
}

fn strike(club: &mut Federation, seed: u8, id: &str) -> String {
    club.says(
        seed,
        "membership.end",
        &json!({"member_id": id, "mistake": true}),
    )
}

#[test]
fn a_mistaken_member_owes_nothing_is_never_counted_and_can_be_imported_again() {
    let mut club = treasury();
    club.sleep_to("2027-01-16", 9);
    let before = club.site_books();
    club.enrol("carl", imported(7));
    assert_eq!(club.column("members", "2027-01", "active"), [2]);
    assert_eq!(
        [OTTO, BOB, OPERATOR, OPERATOR].map(|seed| strike(&mut club, seed, "carl")),
        ["site.permission", "site.permission", "", "membership.ended"]
    );
    assert_eq!(
        (club.stands("carl"), club.file("carl").invoices[0].state()),
        (Standing::Left, DuesState::Waived)
    );
    assert_eq!(club.site_books(), before);
    let counts = |club: &Federation| {
        ["active", "came", "went"].map(|name| club.column("members", "2027-01", name)[0])
    };
    assert_eq!(counts(&club), [1, 0, 0]);

    club.enrol(
        "carl",
        merged(imported(8), json!({"joined_on": "2021-03-01"})),
    );
    assert_eq!(
        (club.unpaid("carl"), counts(&club)),
        (vec![0, 3_100], [2, 0, 0])
    );
}

#[test]
fn a_second_import_of_a_mistaken_member_can_be_undone_too() {
    let mut club = treasury();
    for import_ms in [7, 8] {
        club.enrol("carl", imported(import_ms));
        assert_eq!(strike(&mut club, OPERATOR, "carl"), "");
    }
    assert_eq!(club.column("members", "2027-01", "went"), [0]);
}

#[test]
fn who_was_there_before_has_paid_or_was_changed_is_no_mistake() {
    let mut club = treasury();
    for id in ["bob", "paid", "changed", "twice", "payer"] {
        club.enrol(id, imported(7));
    }
    club.book("t1", "2027-01-14", json!({"parts": [part("paid", 1)]}));
    club.enrol("changed", monthly());
    club.enrol("twice", imported(8));
    club.enrol(
        "kid",
        json!({"terms": {"payer_id": "payer"}, "import_ms": 7}),
    );
    for id in ["bob", "paid", "changed", "twice", "payer"] {
        assert_eq!(
            strike(&mut club, OPERATOR, id),
            "membership.mistake",
            "{id}"
        );
    }
    club.unbook("t1", "2027-01-14");
    for id in ["paid", "kid", "payer"] {
        assert_eq!(strike(&mut club, OPERATOR, id), "", "{id}");
    }
}

#[test]
fn whose_bitcoin_is_on_its_way_is_no_mistake() {
    let mut club = two_sites();
    club.does(OPERATOR, "club.set", json!({"club": rules()}));
    club.enrol("carl", imported(7));
    club.see(&NODES, &payment(&Vend::default(), 1, 3_100));
    assert_eq!(club.record("carl").coming_sats.0, 3_100);
    assert_eq!(strike(&mut club, OPERATOR, "carl"), "membership.mistake");
}
