//! What other programs export. The files are made up, after the code that writes them.

use dctrl_import::{matching::Effect, members, products};

use crate::club::{Lab, effects};
use crate::options;

fn balances(lab: &Lab) -> Vec<(&str, i64)> {
    lab.accounts
        .iter()
        .map(|it| (it.member_id.as_str(), it.balance))
        .collect()
}

/// Each new member's line, who pays, and the first day that is billed.
fn billing(list: &str) -> Vec<String> {
    let lab = Lab {
        has_no_default_plan: true,
        ..Lab::default()
    };
    let all = lab.plan(list).into_iter();
    Vec::from_iter(all.filter_map(|(outcome, actions)| {
        let set = actions.member?.set;
        let terms = set.terms?;
        Some(format!(
            "{} {}{} {}",
            outcome.line, terms.plan_id, terms.payer_id, set.billed_from
        ))
    }))
}

#[test]
fn member_matters_brings_fobs_and_rounded_balances_but_no_inactive_members() {
    let mut lab = Lab::default();
    let all = lab.import(r#"[
        {"id": 7, "screenName": "ada", "name": {"full": "Ada \"A\" King"}, "state": "active", "rfid": "0012345678",
         "registrationDate": "02/03/2021, 10:00:00", "memberBucks": {"balance": 4.199999999999999}},
        {"id": 8, "screenName": "bo", "name": {"full": "Bo Lind"}, "state": "inactive", "rfid": null}]"#);
    assert_eq!(effects(&all), [Effect::Add, Effect::Unclear]);
    assert_eq!((balances(&lab), lab.fobs.len()), (vec![("lab-1", 420)], 1));
    assert_eq!(lab.details("lab-1").name, "Ada \"A\" King");
    let list = lab
        .plan("Name,Email,State\nCy Roe,cy@example.org,inactive\nDi Poe,di@example.org,active\n");
    assert!(
        list.iter()
            .map(|it| it.0.effect)
            .eq([Effect::Unclear, Effect::Add])
    );
}

#[test]
fn accounts_at_a_bar_go_to_their_members_in_the_right_unit_and_only_once() {
    let mut lab = Lab::with("Name,Email\nAda King,ada@example.org\nBo,bo@example.org\n");
    let strichliste = r#"{"users": [{"name": "countess", "email": "ADA@example.org", "balance": -1250, "isDisabled": false}]}"#;
    let revbank = "-cash   -90.00 2026-01-01_10:00:00\nBO   +4.20 2026-01-01_10:00:00 +@2025-01-01_10:00:00\nhelp !reserved name\n*jar +1.00\n";
    for file in [strichliste, revbank] {
        assert_eq!(effects(&lab.import(file)), [Effect::Change]);
        assert_eq!(effects(&lab.import(file)), [Effect::Nothing]);
    }
    assert_eq!(balances(&lab), [("lab-1", -1_250), ("lab-2", 420)]);
    assert_eq!(lab.details("lab-1").name, "Ada King");
}

#[test]
fn billing_begins_on_the_first_unpaid_day_and_once_for_a_household() {
    let fab_manager = "ID;Nom;Prénom;Abonnement;Date de fin de l'abonnement;Porte-monnaie\n\
        1;Roy;Léa;full;14/03/2027;1 204,50 €\n2;Roy;Max;Sans Abonnement;;0,00 €\n";
    assert_eq!(billing(fab_manager), ["2 full 2027-03-15"]);
    assert_eq!(
        Lab::default().plan(fab_manager)[0]
            .1
            .balance
            .as_ref()
            .unwrap()
            .amount,
        120_450
    );
    let wild_apricot = "User ID,First name,Last name,Balance,Membership level,Membership status,Renewal due,Member bundle ID or email,Member role\n\
        1,Kid,Lee,0.00,full,Active,,77,Bundle member\n\
        2,Pat,Lee,30.00,full,Pending - Renewal,01 Dec 2026,77,Bundle administrator\n";
    assert_eq!(
        billing(wild_apricot),
        ["3 full 2026-12-01", "2 lab-1 2026-12-01"]
    );
    assert!(Lab::with(wild_apricot).accounts.is_empty());
    let spouses = "Name,Address,Plan,Paid until\nAl Ott,Elm 1,Family,2027-01-31\nBea Uhl,elm 1,Family,\nCy Ott,Oak 2,Family,2027-01-31\n";
    assert_eq!(
        billing(spouses),
        [
            "2 family 2027-02-01",
            "4 family 2027-02-01",
            "3 lab-1 2027-02-01"
        ]
    );
}

#[test]
fn a_second_import_shows_old_and_new_values() {
    let all = Lab::with("Number,Name,Phone\n1,Ada King,030 1\n")
        .import("Number,Name,Phone\n1,Ada King,030 2\n");
    assert_eq!(all[0].reason, r#"Phone: "030 1" → "030 2""#);
}

#[test]
fn products_have_their_whole_price_their_deposit_and_their_barcodes() {
    let read = |file: &str| {
        let rows = products::read(file.as_bytes(), "EUR", &options())
            .unwrap()
            .into_iter();
        Vec::from_iter(rows.map(|it| {
            it.fault
                .is_none()
                .then_some((it.name, it.price, it.deposit, it.barcodes.len()))
        }))
    };
    let revbank = "# Drinks\nmate,4029764001807 2.00 \"Mate, large\" +bottle +sale #cold\n+bottle 0.15@+deposit Bottle\n+sale -25% Sale\n\
                   tea 0.50 Green tea\nloop 1.00 Loop +loop\n";
    assert_eq!(
        read(revbank),
        [
            Some(("Mate, large".into(), 150, 15, 1)),
            Some(("Green tea".into(), 50, 0, 0)),
            None
        ]
    );
    let strichliste = r#"{"count": 1, "articles": [{"name": "Mate", "amount": 100, "isActive": false},
        {"name": "Mate", "amount": 150, "isActive": true, "barcodes": [{"barcode": "4029764001807"}]}]}"#;
    for file in [
        strichliste,
        "Artikel;Preis;EAN\nMate;1,50 €;4029764001807\n",
    ] {
        assert_eq!(read(file), [Some(("Mate".into(), 150, 0, 1))]);
    }
}

#[test]
fn one_page_of_a_longer_list_and_other_json_are_refused() {
    for (file, cause) in [
        (
            r#"{"count": 40, "users": [{"isDisabled": false}]}"#,
            "only 1 of 40",
        ),
        ("name,balance,isDisabled\nAda,1250,false\n", "in cents"),
        (r#"[{"a": 1}]"#, "not the right list"),
        (r#"{"users": ["#, "EOF"),
    ] {
        let error = members::read(file.as_bytes(), &options())
            .unwrap_err()
            .to_string();
        assert!(error.contains(cause), "{error}");
    }
}

#[test]
fn a_bundle_stays_one_household_however_it_is_named_and_however_often_it_is_imported() {
    let list = |until: &str| {
        format!(
            "First name,Last name,Email,Balance,Membership level,Renewal due,Member bundle ID or email,Member role\n\
         Pat,Lee,pat@example.org,-30.00,full,{until},77,Bundle administrator\n\
         Kid,Roe,,0.00,full,,PAT@example.org,Bundle member\n"
        )
    };
    let first = list("01 Dec 2026");
    assert_eq!(billing(&first), ["2 full 2026-12-01", "3 lab-1 2026-12-01"]);
    let mut lab = Lab::default();
    assert!(lab.import(&first)[0].reason.contains("advance payment"));
    assert!(lab.accounts.is_empty());
    assert_eq!(effects(&lab.import(&first)), [Effect::Nothing; 2]);
    let renewed = lab.import(&list("01 Dec 2027"));
    assert_eq!(effects(&renewed), [Effect::Unclear, Effect::Nothing]);
    assert!(renewed[0].reason.contains("is billed here from"));
}

#[test]
fn doubtful_rows_wait_for_a_decision() {
    let mut lab = Lab::with("Name,Email\nAda,ada@example.org\nBo,bo@example.org\n");
    let account = r#"{"users": [{"name": "Ada", "email": "bo@example.org", "balance": 100, "isDisabled": false}]}"#;
    assert_eq!(effects(&lab.import(account)), [Effect::Unclear]);
    let list = "Name,Membership enabled\nCy,Yes\nDi,No\n";
    assert_eq!(effects(&lab.import(list)), [Effect::Add, Effect::Unclear]);
    let list = "Name,Subscription\nEd,Without subscriptions\n";
    assert!(billing(list).is_empty());
    assert_eq!(effects(&lab.import(list)), [Effect::Add]);
}
