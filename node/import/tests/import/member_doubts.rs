//! A row is added or merged only on positive evidence.

use dctrl_import::matching::Effect::*;
use dctrl_import::members::export;
use dctrl_proto::v1::DuesInvoice;

use crate::club::{Lab, effects};

const IBAN: &str = "DE02120300000000202051";
const OTHER_IBAN: &str = "NL91ABNA0417164300";

#[test]
fn shifted_numbers_give_nobody_the_record_of_a_twin() {
    let head = "Nr.;Name;Mail;Born\n";
    let row = |at, name| format!("{at};{name} Holt;h@example.org;1.2.2010\n");
    let mut lab = Lab::with(&format!("{head}{}{}", row(1, "Eva"), row(2, "Tom")));
    let all = lab.import(&format!("{head}{}{}", row(1, "Ada"), row(2, "Eva")));
    assert_eq!(effects(&all), [Unclear, Unclear]);
    assert_eq!(lab.details("lab-2").name, "Tom Holt");
    let renamed = lab.import("member_id;Name\nlab-1;Eva Lind\nlab-2;Max Other");
    assert_eq!(effects(&renamed), [Change, Unclear]);
}

#[test]
fn a_son_with_the_name_of_his_father_is_added_only_beside_him() {
    let (father, son) = (
        "7;Udo Alt;a@example.org;030 1\n",
        "9;Udo Alt;a@example.org;030 2\n",
    );
    let mut lab = Lab::with(&format!("No;Name;Mail;Phone\n{father}"));
    assert_eq!(
        effects(&lab.import(&format!("No;Name;Mail;Phone\n{son}"))),
        [Unclear]
    );
    assert_eq!(effects(&lab.import("Name;Phone\nUdo Alt;030 2")), [Unclear]);
    let both = format!("No;Name;Mail;Phone\n{son}{father}");
    assert_eq!(effects(&lab.import(&both)), [Add, Nothing]);
    assert_eq!(effects(&lab.import(&both)), [Nothing, Nothing]);
    assert_eq!(
        effects(&lab.import("Name;Mail\nUdo Alt;a@example.org")),
        [Unclear]
    );
    Lab::with(&both);
}

#[test]
fn only_a_known_status_enrols() {
    for (status, effect) in [
        ("Active (former student)", Add),
        ("Passivmitglied", Add),
        ("Half", Add),
        ("Ex-member", Nothing),
        ("ausgetreten am 1.2.2020", Nothing),
        ("Pending - New", Unclear),
        ("nicht aktiv", Unclear),
        ("Active (suspended)", Unclear),
        ("former student", Unclear),
        ("7", Unclear),
    ] {
        let mut lab = Lab::default();
        let it = lab
            .import(&format!("Name;Status;Fob\nEva;{status};11"))
            .remove(0);
        assert_eq!(
            (it.effect, lab.fobs.len()),
            (effect, usize::from(effect == Add)),
            "{it:?}"
        );
        assert!(effect != Unclear || it.reason.contains(status));
    }
    let mut lab = Lab::default();
    let archived = lab.import("Name;Archived\nEva;Yes\nTom;No");
    assert_eq!(effects(&archived), [Unclear, Add]);
    lab.columns.push(("standing".into(), String::new()));
    assert_eq!(effects(&lab.import("Name;Status\nEva;Lapsed")), [Add]);
}

#[test]
fn billing_begins_on_the_day_that_is_shown_or_the_row_is_refused() {
    let plan = |day: &str| {
        let lab = Lab {
            billed_from: Some(day.into()),
            ..Lab::default()
        };
        lab.plan("Name\nEva").remove(0)
    };
    let set = plan("2026-11-01").1.member.unwrap().set;
    assert_eq!(
        [set.joined_on, set.billed_from],
        ["2026-10-31", "2026-11-01"]
    );
    assert_eq!(
        [plan("2025-11-01").0.effect, plan("soon").0.effect],
        [Cannot; 2]
    );
}

#[test]
fn a_day_of_leaving_that_lies_ahead_is_named() {
    let it = Lab::with("Name\nEva")
        .import("Name;Austritt\nEva;31.12.2030")
        .remove(0);
    assert_eq!(it.effect, Unclear);
    assert!(it.reason.contains("2030") && it.reason.contains("dctrl members end lab-1"));
}

#[test]
fn a_row_gets_all_its_fobs_or_nothing_at_all() {
    let mut lab = Lab::with("Name,Fob\nEva,1\nTom,3");
    assert_eq!(
        effects(&lab.import("Name,Fob\nEva,1; 2; 3\nUdo,3")),
        [Cannot; 2]
    );
    assert_eq!(effects(&lab.import("Name;Fobs\nUdo;1234, 5678")), [Cannot]);
    assert_eq!(
        effects(&lab.import("Name,Fob\nEva,11;12;13;14;15;16;17;18")),
        [Cannot]
    );
    assert_eq!((lab.present.len(), lab.fobs.len()), (2, 2));
    assert_eq!(effects(&lab.import("Name,Fob\nEva,1; 2")), [Change]);
    lab.fobs[0].revoked = true;
    assert!(
        lab.import("Name,Fob\nEva,1")[0]
            .reason
            .contains("stays blocked")
    );
}

#[test]
fn the_member_id_of_another_program_is_a_number() {
    let mut lab = Lab::with("Member ID,Name\n1,Eva");
    assert_eq!(lab.details("lab-1").number, "1");
    lab.columns.push(("id".into(), "Member ID".into()));
    let all = lab.import("Member ID,Name\nyard-1,Tom\nnew-1,Udo");
    assert_eq!(effects(&all), [Unclear, Add]);
    assert_eq!(all[1].member_id, "new-1");
}

#[test]
fn a_family_that_the_ledger_would_refuse_is_refused_before() {
    let children: String = (1..=21).map(|at| format!("Child {at};Eva\n")).collect();
    let mut lab = Lab::with("Name\nEva\nTom");
    let all = effects(&lab.import(&format!("Name;Payer\n{children}Eva;Tom")));
    assert_eq!(all[19..], [Add, Cannot, Cannot]);
}

#[test]
fn a_mandate_is_exported_and_does_not_pass_to_another_account() {
    let head = "Name;Mail;IBAN;Mandatsreferenz;Mandatsdatum;Kontoinhaber";
    let mut lab = Lab::with(&format!(
        "{head}\nEva;e@example.org;{IBAN};M-1;3.4.2020;Tom"
    ));
    let file = export(&lab.present, &[], b',');
    assert!(file.contains("open_sats,mandate_id,mandate_signed_on,account_holder"));
    assert!(
        file.trim_end().ends_with("M-1,2020-04-03,Tom,0,,,"),
        "{file}"
    );
    let kept = lab.plan(&file.replace(IBAN, OTHER_IBAN)).remove(0).0;
    assert!(kept.reason.contains("keeps the old mandate"), "{kept:?}");
    let moved = format!("Name;Mail;IBAN\nEva;e@example.org;{OTHER_IBAN}");
    assert!(lab.import(&moved)[0].reason.contains("mandate is removed"));
    assert_eq!(lab.details("lab-1").mandate_signed_on, "");
    assert_eq!(effects(&lab.import(&moved)), [Nothing]);
}

#[test]
fn a_year_of_joining_agrees_with_any_day_in_it() {
    let mut lab = Lab::with("Name;Eintritt\nEva;4.5.2019");
    assert_eq!(
        effects(&lab.import("Name;Eintritt\nEva;2019\nTom;2019")),
        [Nothing, Add]
    );
}

#[test]
fn the_export_says_what_is_owed_and_an_import_does_not_read_it() {
    let mut lab = Lab::with("Name\nEva");
    let invoice = |amount, transferred_amount| DuesInvoice {
        amount,
        transferred_amount,
        currency: "EUR".into(),
        decimals: 2,
        ..DuesInvoice::default()
    };
    lab.present[0].open = vec![invoice(2_000, 0), invoice(2_000, 1_950)];
    let file = export(&lab.present, &[], b',');
    assert!(
        file.contains(",open_amount,") && file.ends_with(",20.50,,,\r\n"),
        "{file}"
    );
    let list = dctrl_import::members::read(file.as_bytes(), &crate::options()).unwrap();
    assert_eq!(list.rows[0].balance, "");
    assert_eq!(effects(&lab.import(&file)), [Nothing]);
}

#[test]
fn an_outcome_repeats_only_the_start_of_a_huge_cell() {
    let huge = "a".repeat(66_000);
    let all =
        Lab::with("Name\nEva").import(&format!("Name,Plan,Payer\n{huge}\nTom,{huge}\nIda,,{huge}"));
    assert_eq!(effects(&all), [Cannot; 3]);
    assert!(
        all.iter()
            .all(|it| it.description.len() < 300 && it.description.contains('…'))
    );
}

#[test]
fn a_list_whose_days_may_begin_with_a_short_year_is_not_guessed_at() {
    let list = |day| format!("Name;Joined\nEva Holt;20-03-15\nTom Lind;{day}");
    let mut lab = Lab::with("Name\nAda Berg");
    assert_eq!(effects(&lab.import(&list("19-11-02"))), [Cannot, Cannot]);
    assert_eq!(effects(&lab.import(&list("30-11-19"))), [Add, Add]);
}
