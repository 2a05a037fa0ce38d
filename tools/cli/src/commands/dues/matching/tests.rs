use dctrl_proto::v1::{DuesInvoice, Membership, PersonalDetails};

use super::*;

/// Day, cents, sender, text, and what is said of it.
const CASES: [(&str, i64, &str, &str, &str); 8] = [
    ("2027-02-01", 2000, "Jörg Müller", "", "no invoice"),
    ("2027-03-01", 5000, "Jörg Müller", "gift", "no invoice"),
    ("2027-03-01", 2000, "MUELLER, JOERG", "", ": a.0001"),
    ("2027-03-01", 2000, "MUELLER, JOERG", "", "no invoice"),
    ("2027-03-01", 2000, "Kim Li", "", "not one"),
    (
        "2027-03-01",
        1500,
        "Aunt",
        "Dorf rf47 0000 00 02 März",
        "a part of b.0001",
    ),
    ("2027-03-01", 1500, "Aunt", "RF4700000002", "b.0001, 10.00"),
    ("2027-03-01", 2000, "Aunt", "RF4700000003", "not one"),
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
            sats: 9,
            due_on: "2027-03-01".into(),
            ..Default::default()
        }],
        ..Default::default()
    };
    let mut payers = Payers::new(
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
    let guesses = payers.guess(&transfers, &[]).unwrap();
    assert_eq!(
        guesses
            .iter()
            .map(|it| &it.action.id)
            .collect::<BTreeSet<_>>()
            .len(),
        CASES.len()
    );
    let assigned = payers
        .guess(&transfers, &[("0".into(), "c".into())])
        .unwrap();
    assert!(
        assigned
            .iter()
            .zip(&guesses)
            .all(|(one, other)| one.action.id == other.action.id)
    );
    for (guess, (.., expected)) in guesses.iter().zip(CASES) {
        let verdict = payers.judge(guess, String::new());
        assert!(verdict.what.contains(expected), "{verdict:?}");
    }
}
