//! An import of members is taken back, and the corrected list imported.

use dctrl_import::matching::{Effect::*, undo};

use crate::club::{Lab, effects};

#[test]
fn an_undo_restores_strikes_and_lets_the_corrected_list_in() {
    let mut lab = Lab::with("No;Name;Phone\n1;Eva;030 1\n2;Ida;");
    let list = "No;Name;Phone;Plan;Payer;Fob;Balance;Joined\n1;Eva;030 2;;Tom;11;5,00;\n\
        2;Ida;;;;13;;\n3;Tom;;half;;12;-2,00;1.2.2020\n4;Udo;;;Tom;;;";
    assert_eq!(effects(&lab.import(list)), [Change, Add, Change, Add]);
    assert!(
        lab.plan(list)
            .iter()
            .all(|(_, it)| it.member.is_none() && it.fobs.is_empty())
    );
    let newest = undo::imports(&lab.present)[0];
    assert_eq!((newest.added, newest.changed), (2, 2));

    let all = lab.undo();
    let order = Vec::from_iter(all.iter().map(|it| it.member_id.as_str()));
    assert_eq!(order, ["lab-4", "lab-1", "lab-2", "lab-3"]);
    assert_eq!(effects(&all), [Change; 4]);
    assert_eq!(lab.details("lab-1").phone, "030 1");
    assert_eq!(
        lab.view("lab-1").membership.as_ref().unwrap().plan_id(),
        "full"
    );
    assert!(lab.accounts.is_empty() && lab.fobs.iter().all(|fob| fob.revoked));
    assert_eq!(undo::imports(&lab.present), []);

    let corrected = list.replace(";11;", ";12;").replace(";;12;-", ";;11;-");
    assert_eq!(effects(&lab.import(&corrected)), [Change, Add, Change, Add]);
    assert!(lab.accounts.len() == 2 && lab.fobs.iter().all(|fob| !fob.revoked));
}

#[test]
fn who_was_changed_has_paid_or_has_signed_in_is_left_alone_with_their_payer() {
    let mut lab = Lab::with("Name;Payer;Balance\nA;;\nB;;\nC;;1\nD;;\nE;;\nF;D;");
    lab.view("lab-1").person.as_mut().unwrap().version += 1;
    lab.view("lab-2").membership.as_mut().unwrap().credit_amount = 1;
    lab.accounts[0].balance -= 1;
    lab.view("lab-6").has_key = true;
    assert_eq!(
        effects(&lab.undo()),
        [Unclear, Unclear, Unclear, Unclear, Unclear, Change]
    );
}

#[test]
fn a_struck_id_can_be_imported_again() {
    let list = "member_id;Name;Joined\nnew-1;Eva;1.2.2020";
    let mut lab = Lab::with(list);
    lab.undo();
    assert_eq!(effects(&lab.import(list)), [Add]);
}
