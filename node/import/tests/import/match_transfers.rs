//! Which member and invoice a bank transfer belongs to.

use std::collections::BTreeSet;

use dctrl_import::{
    bank::{Statement, Transfer},
    matching::{
        Effect, Outcome,
        transfers::{Matcher, complete_until},
    },
};
use dctrl_proto::{
    calendar::Day,
    v1::{Club, DuesInvoice, MemberId, Membership, MembershipView, PersonalDetails, Sats},
};

/// Day, cents, sender, text, and a part of the expected description.
const CASES: [(&str, i64, &str, &str, &str); 8] = [
    ("2027-02-01", 2000, "Jörg Müller", "", "no invoice"),
    ("2027-03-01", 5000, "Jörg Müller", "gift", "no invoice"),
    ("2027-03-01", 2000, "MUELLER, JOERG", "", ": a.0001"),
    ("2027-03-01", 2000, "MUELLER, JOERG", "", "no invoice"),
    ("2027-03-01", 2000, "Kim Li", "", "no single member"),
    (
        "2027-03-01",
        1500,
        "Aunt",
        "Dorf rf47 0000 00 02 März",
        "a part of b.0001",
    ),
    ("2027-03-01", 1500, "Aunt", "RF4700000002", "b.0001, 10.00"),
    (
        "2027-03-01",
        2000,
        "Aunt",
        "RF4700000003",
        "no single member",
    ),
];

#[test]
fn a_reference_is_believed_and_a_name_only_with_the_amount() {
    let club = Club {
        currency: "EUR".into(),
        decimals: 2,
        notice_days: 14,
        ..Club::default()
    };
    let member = |id: &str, number, name: &str| MembershipView {
        membership: Some(Membership {
            member_id: id.into(),
            number,
            ..Default::default()
        }),
        details: Some(PersonalDetails {
            name: name.into(),
            ..Default::default()
        }),
        open: vec![DuesInvoice {
            id: format!("{id}.0001"),
            amount: 2000,
            sats: Sats(9),
            due_on: "2027-03-01".into(),
            ..Default::default()
        }],
        ..Default::default()
    };
    let mut matcher = Matcher::new(
        &club,
        vec![
            member("a", 1, "Jörg Müller"),
            member("b", 2, "Kim Li"),
            member("c", 3, "Kim Li"),
        ],
    );

    let transfers = CASES.map(|(day, amount, name, text, _)| Transfer {
        booked_on: day.parse().unwrap(),
        amount,
        name: name.into(),
        text: text.into(),
        ..Default::default()
    });
    let matches = matcher.find(&transfers, &[]).unwrap();
    assert_eq!(
        matches
            .iter()
            .map(|it| &it.action.id)
            .collect::<BTreeSet<_>>()
            .len(),
        CASES.len()
    );
    let assigned = matcher
        .find(&transfers, &[("0".into(), "c".into())])
        .unwrap();
    assert!(
        assigned
            .iter()
            .zip(&matches)
            .all(|(one, other)| one.action.id == other.action.id)
    );
    for (matched, (.., expected)) in matches.iter().zip(CASES) {
        let outcome = matcher.apply(matched, MemberId::NONE);
        assert!(outcome.description.contains(expected), "{outcome:?}");
    }
}

#[test]
fn dues_are_complete_until_yesterday_at_most_and_only_if_no_transfer_is_unclear() {
    let day = |text| Day::parse(text).unwrap();
    let statement = Statement {
        until: Some(day("2027-03-10").0),
        ..Statement::default()
    };
    let until = |effect, today| {
        let outcome = Outcome {
            line: 1,
            effect,
            reason: String::new(),
            member_id: MemberId::NONE,
            description: String::new(),
        };
        complete_until(&statement, &[outcome], day(today))
    };
    assert_eq!(until(Effect::Pay, "2027-03-20"), Some(day("2027-03-10")));
    assert_eq!(
        until(Effect::Nothing, "2027-03-10"),
        Some(day("2027-03-09"))
    );
    assert_eq!(until(Effect::Unclear, "2027-03-20"), None);
}
