//! What importing each row of a member list does.

use dctrl_import::matching::members::{Extras, Importer, PlannedAction};
use dctrl_import::matching::{Effect::*, Outcome};
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, DuesPlan, Membership, MembershipSet, MembershipView, Standing};

const LIST: &str = "Mitglieder 2027;;\n\nNr.;Name;E-Mail;Eintritt;Plan;Payer;Telefon;Gruppen\n\
    003;Kim Müller;;1.2.2020;;Müller, Jörg;;\n\
    1;Jörg Müller;j@example.org;31.1.2019;JAHR;;+49 30 1;Vorstand, Große Werkstatt\n\
    2;=Ann;ann@example.org;;full;;0301;\n\
    2;=Ann;ann@example.org;;full;;0301;\n\
    2;Bea;bea@example.org;;full;;;\n\
    5;Cem;cem(at)example.org;31.2.2020;gold;;;\n";

fn plan_import(list: &str, present: &[MembershipView]) -> Vec<(Outcome, Option<PlannedAction>)> {
    let plan = |id: &str, name: &str, months| DuesPlan {
        id: id.into(),
        name: name.into(),
        months,
        ..Default::default()
    };
    let club = Club {
        site_id: "lab".into(),
        plans: vec![plan("full", "Voll", 1), plan("year", "Jahr", 12)],
        ..Default::default()
    };
    let today = Day::parse("2027-03-10").unwrap();
    let list = dctrl_import::members::read(
        list.as_bytes(),
        &dctrl_import::Options {
            today: today.0,
            dates: None,
            columns: vec![],
        },
    )
    .unwrap();
    Importer {
        is_unpaid: false,
        club: &club,
        today,
        plan: None,
        billed_from: None,
        import_ms: 1,
    }
    .plan(&list.rows, present, Extras::default())
    .into_iter()
    .map(|(outcome, actions)| (outcome, actions.member))
    .collect()
}

fn imported() -> Vec<MembershipView> {
    let view = |PlannedAction { set, details }| {
        let MembershipSet {
            member_id,
            terms,
            joined_on,
            ..
        } = set;
        let membership = Membership {
            member_id,
            terms,
            joined_on,
            standing: Standing::Active.into(),
            ..Default::default()
        };
        MembershipView {
            membership: Some(membership),
            details,
            ..Default::default()
        }
    };
    plan_import(LIST, &[])
        .into_iter()
        .filter_map(|(_, action)| action)
        .map(view)
        .collect()
}

#[test]
fn each_row_says_what_it_does_or_all_that_is_wrong() {
    let all = plan_import(LIST, &[]);
    let effects: Vec<_> = all.iter().map(|(it, _)| (it.line, it.effect)).collect();
    assert_eq!(
        effects,
        [
            (5, Add),
            (6, Add),
            (7, Nothing),
            (8, Cannot),
            (9, Cannot),
            (4, Add)
        ],
        "{:?}",
        all[0].0
    );
    assert!(
        ["31.2.2020", "cem(at)", "gold"]
            .iter()
            .all(|word| all[4].0.description.contains(word))
    );
    let set = |at: usize| all[at].1.as_ref().unwrap().set.clone();
    assert_eq!(
        [set(0).billed_from, set(1).billed_from],
        ["2028-01-01", "2027-04-01"]
    );
    assert_eq!(
        set(0).terms.unwrap().groups,
        ["grosse-werkstatt", "vorstand"]
    );
    assert_eq!(set(5).terms.unwrap().payer_id, "lab-1");
}

#[test]
fn the_same_list_again_and_the_own_export_change_nothing() {
    assert!(
        plan_import(LIST, &imported())
            .iter()
            .all(|(_, action)| action.is_none())
    );
    for separator in *b",;" {
        let again = plan_import(
            &dctrl_import::members::export(&imported(), &[], separator),
            &imported(),
        );
        assert_eq!(again.len(), 3);
        again
            .iter()
            .for_each(|(it, _)| assert!(it.description.ends_with("up to date"), "{it:?}"));
    }
}

#[test]
fn a_new_address_changes_somebody_only_where_it_is_surely_them() {
    let (outcome, action) = plan_import(
        "number,name,mail\n3,Kim Müller,kim@example.org\n",
        &imported(),
    )
    .remove(0);
    assert_eq!(
        (
            outcome.effect,
            action.unwrap().set.terms.unwrap().payer_id.as_str()
        ),
        (Change, "lab-1")
    );
    assert_eq!(
        plan_import("name,mail\nJoerg Mueller,other@example.org\n", &imported())[0]
            .0
            .effect,
        Unclear
    );
}

#[test]
fn an_old_list_brings_nobody_back_who_was_erased() {
    let mut present = imported();
    present[2].details = None;
    present[2]
        .membership
        .as_mut()
        .unwrap()
        .set_standing(Standing::Left);
    assert!(
        plan_import(LIST, &present)[5]
            .0
            .description
            .contains("was erased")
    );
}
