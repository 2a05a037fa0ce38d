use dctrl_proto::v1::{Club, Invoicing, Membership};

use super::*;

const GERMAN: &str = "DE02120300000000202051";
const DUTCH: &str = "NL91ABNA0417164300";
const SWISS: &str = "CH9300762011623852957";
const TURKISH: &str = "TR330006100519786457841326";
const TODAY: &str = "2027-03-01";
const DAY: &str = "2027-03-15";

fn day(text: &str) -> Day {
    Day::parse(text).unwrap()
}

fn issuer(debit_notice_days: u32) -> Issuer {
    let club = Club {
        currency: "EUR".into(),
        decimals: 2,
        bank_account: "DE89370400440532013000".into(),
        ..Club::default()
    };
    let invoicing = Invoicing {
        creditor_id: "DE98ZZZ09999999999".into(),
        debit_notice_days,
        ..Invoicing::default()
    };
    Issuer::new(club, "Club", invoicing)
}

fn member(name: &str, iban: &str, mandate_id: &str, address: &str) -> MembershipView {
    MembershipView {
        membership: Some(Membership {
            member_id: name.into(),
            ..Membership::default()
        }),
        details: Some(PersonalDetails {
            name: name.into(),
            iban: iban.into(),
            mandate_id: mandate_id.into(),
            mandate_signed_on: "2015-01-31".into(),
            address: address.into(),
            ..PersonalDetails::default()
        }),
        open: vec![DuesInvoice {
            id: format!("{name}.0001"),
            amount: 1200,
            ..DuesInvoice::default()
        }],
        ..MembershipView::default()
    }
}

fn debit(name: &str, collect_on: &str) -> DirectDebit {
    DirectDebit {
        collect_on: collect_on.into(),
        items: vec![DebitItem {
            invoice_id: format!("{name}.0001"),
            amount: 1200,
        }],
        ..DirectDebit::default()
    }
}

/// The file for `ann`, having checked that the list and the announcement agree with it.
fn file_for_ann(issuer: &Issuer, members: &[MembershipView]) -> Result<String, String> {
    let file = file(issuer, &debit("ann", DAY), members);
    let started = start(issuer, members, day(TODAY), DAY, vec!["ann.0001".into()]);
    assert_eq!(started.err(), file.clone().err());
    let listed = collectable(issuer, members, &[], day(TODAY), day(DAY));
    assert_eq!(listed[0].obstacle.is_some(), file.is_err());
    file
}

#[test]
fn what_a_bank_would_reject_is_not_listed_announced_or_written() {
    for (iban, reference, address, reason) in [
        (TURKISH, "A", "", "outside SEPA (TR)"),
        (SWISS, "A", "", "town and country"),
        (SWISS, "A", "Seeweg 1, 8001 Zürich", "town and country"),
        (DUTCH, "m-17 ", "", "bob has the mandate reference"),
        (DUTCH, "/A", "", "slash"),
        (DUTCH, "A//1", "", "slash"),
        (DUTCH, "A/", "", "slash"),
    ] {
        let members = [
            member("ann", iban, reference, address),
            member("bob", GERMAN, "M-17", ""),
        ];
        let why = file_for_ann(&issuer(14), &members).unwrap_err();
        assert!(why.contains(reason), "{why}");
    }
    assert!(start(&issuer(14), &[], day(TODAY), DAY, vec!["ann.0001".into()]).is_err());
}

#[test]
fn a_family_can_share_a_mandate_for_one_account() {
    let members = ["ann", "bob"].map(|name| member(name, GERMAN, "M/17", "Weg 1, 1010 Wien, AT"));
    assert!(
        !file_for_ann(&issuer(14), &members)
            .unwrap()
            .contains("PstlAdr")
    );
}

#[test]
fn the_file_has_the_address_if_either_account_is_outside_the_eea() {
    let (mut issuer, address) = (issuer(14), "Seeweg 1, 8001 Zürich, Schweiz");
    let right = "</Nm><PstlAdr><StrtNm>Seeweg 1</StrtNm><PstCd>8001</PstCd>\
        <TwnNm>Zuerich</TwnNm><Ctry>CH</Ctry></PstlAdr></Dbtr>";
    assert!(
        file_for_ann(&issuer, &[member("ann", SWISS, "A", address)])
            .unwrap()
            .contains(right)
    );
    let members = [member("ann", GERMAN, "A", address)];
    issuer.club.bank_account = SWISS.into();
    assert!(file_for_ann(&issuer, &members).unwrap().contains(right));
    issuer.club.bank_account = TURKISH.into();
    assert!(file(&issuer, &debit("ann", DAY), &members).is_err());
}

#[test]
fn a_closed_day_is_refused_and_the_next_banking_day_is_named() {
    let members = [member("ann", GERMAN, "A", "")];
    for (closed, next) in [
        ("2027-03-20", "2027-03-22"),
        ("2027-03-26", "2027-03-30"),
        ("2027-03-29", "2027-03-30"),
        ("2028-04-14", "2028-04-18"),
        ("2028-05-01", "2028-05-02"),
        ("2028-12-25", "2028-12-27"),
        ("2029-01-01", "2029-01-02"),
        ("2038-04-23", "2038-04-27"),
        ("2049-04-16", "2049-04-20"),
    ] {
        let (issuer, today) = (issuer(14), day(closed).plus(-30));
        let why = start(&issuer, &members, today, closed, vec![]).unwrap_err();
        assert!(why.contains(&date::day(next)), "{why}");
        assert!(file(&issuer, &debit("ann", closed), &members).is_err());
        assert_eq!(check_day(&issuer, next, today), Ok(day(next)));
    }
}

#[test]
fn the_earliest_day_leaves_the_notice_and_two_banking_days() {
    for (today, notice, earliest, upload) in [
        ("2027-03-01", 14, "2027-03-15", "2027-03-11"),
        ("2027-03-12", 14, "2027-03-30", "2027-03-24"),
        ("2027-03-01", 1, "2027-03-03", "2027-03-01"),
        ("2027-03-25", 2, "2027-03-31", "2027-03-25"),
        ("2027-03-06", 2, "2027-03-10", "2027-03-08"),
    ] {
        let (issuer, today, earliest) = (issuer(notice), day(today), day(earliest));
        assert_eq!(
            (earliest_day(&issuer, today), upload_by(earliest)),
            (earliest, day(upload))
        );
        for wrong in [earliest.plus(-1), today.plus(91)] {
            let why = check_day(&issuer, &wrong.to_string(), today).unwrap_err();
            assert!(why.contains("choose a day from"), "{why}");
        }
    }
}

#[test]
fn an_old_mandate_gets_a_warning_unless_a_debit_has_used_it_in_36_months() {
    let mut members = ["ann", "bob"].map(|name| member(name, GERMAN, "M", ""));
    let is_doubtful = |members: &[MembershipView], debits: &[DirectDebit]| {
        let listed = collectable(&issuer(14), members, debits, day(TODAY), day(DAY));
        assert_eq!(listed[0].obstacle, None);
        listed[0].warning().is_some()
    };
    let cancelled = DirectDebit {
        is_cancelled: true,
        ..debit("ann", "2026-03-16")
    };
    assert!(is_doubtful(
        &members,
        &[cancelled, debit("ann", "2024-03-14")]
    ));
    assert!(!is_doubtful(&members, &[debit("ann", "2024-03-15")]));
    assert!(!is_doubtful(&members, &[debit("bob", "2024-03-15")]));
    members[0].details.as_mut().unwrap().mandate_signed_on = "2024-03-15".into();
    assert!(!is_doubtful(&members, &[]));
}
