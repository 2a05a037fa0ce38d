//! No transfer counts twice, and none is lost because it looks like another.

use super::*;

#[test]
fn one_transfer_counts_once_however_two_files_write_it() {
    let with_reference = Transfer {
        text: "RF7400000001".into(),
        ..from_a(1, "Jörg Müller")
    };
    let forms = [
        from_a(1, "Jörg Müller Lindenweg 4"),
        from_a(1, ""),
        transfer(1, 2000, "MUELLER JOERG", ""),
        with_reference,
    ];
    for (first, second) in (0..16).map(|at| (at / 4, at % 4)) {
        let mut lab = lab();
        says(lab.import(&forms[first..=first], ""), &["Pay"]);
        says(
            lab.import(&forms[second..=second], ""),
            &["Nothing: Recorded before"],
        );
        // A second transfer on that day is a second payment, in whichever order the file has them.
        let mut said = lab.import(&[forms[second].clone(), forms[first].clone()], "");
        said.sort();
        says(said, &["Nothing", "Pay"]);
    }
}

#[test]
fn what_was_assigned_by_hand_is_recognised_in_another_file() {
    let mut lab = lab();
    let aunt = |name| Transfer {
        iban: "NL91ABNA0417164300".into(),
        ..transfer(2, 2000, name, "")
    };
    says(
        lab.import(&[transfer(1, 2000, "J. M.", ""), aunt("Aunt")], "1=a 2=b"),
        &["Pay", "Pay"],
    );
    says(
        lab.import(&[from_a(1, "Herr M"), aunt("Aunt Ida, Kiel")], ""),
        &["Nothing…for a", "Nothing…for b"],
    );
    says(
        lab.import(&[transfer(1, -5, "Bank", ""), from_a(3, "Herr M")], ""),
        &["Unclear…went out", "Unclear…booked already"],
    );
    says(lab.import(&[from_a(3, "Herr M")], ""), &["Pay"]);
}

#[test]
fn the_sum_of_a_direct_debit_is_the_same_money_as_its_single_transfers() {
    let items = ["a.0001", "b.0001"]
        .map(|id| DebitItem {
            invoice_id: id.into(),
            amount: 2000,
        })
        .into();
    let debit = DirectDebit {
        number: 1,
        id: "d00ff".into(),
        collect_on: "2027-03-01".into(),
        items,
        ..Default::default()
    };
    let lab = || Lab {
        debits: vec![debit.clone()],
        ..lab()
    };
    let (sum, unnamed) = (
        [transfer(1, 4000, "", "KREF+D00FF")],
        [transfer(2, 4000, "", "2 debits")],
    );
    let single = [
        transfer(1, 2000, "", "RF7400000001"),
        transfer(1, 2000, "", "RF4700000002"),
    ];
    says(
        lab().import(&unnamed, ""),
        &["Unclear…direct debit number 1"],
    );
    says(lab().import(&unnamed, "1=debit:1"), &["Pay…a.0001…b.0001"]);
    let (mut one, mut other) = (lab(), lab());
    says(one.import(&sum, ""), &["Pay…a.0001…b.0001"]);
    says(one.import(&single, ""), &["Nothing", "Nothing"]);
    says(other.import(&single[..1], ""), &["Pay"]);
    says(other.import(&sum, ""), &["Unclear"]);
    says(other.import(&single, ""), &["Nothing", "Pay"]);
    says(other.import(&sum, ""), &["Nothing"]);
}

#[test]
fn a_sum_with_two_invoices_of_one_member_is_the_same_money_as_its_single_transfers() {
    for (ids, again) in [
        (&["a.0001", "a.0002", "b.0001"][..], "Nothing"),
        (&["a.0001", "a.0002"], "Unclear"),
    ] {
        let items = ids
            .iter()
            .map(|&id| DebitItem {
                invoice_id: id.into(),
                amount: 2000,
            })
            .collect();
        let debit = DirectDebit {
            number: 1,
            id: "d00ff".into(),
            items,
            ..Default::default()
        };
        let sum = [transfer(1, debit.total().cast_signed(), "", "D00FF")];
        let single = [
            from_a(1, ""),
            from_a(1, ""),
            transfer(1, 2000, "", "RF4700000002"),
        ];
        let single = &single[..ids.len()];
        let [mut one, mut other] = [(); 2].map(|()| Lab {
            debits: vec![debit.clone()],
            ..lab()
        });
        says(one.import(&sum, ""), &["Pay"]);
        says(one.import(single, ""), &vec![again; ids.len()]);
        says(other.import(single, ""), &vec!["Pay"; ids.len()]);
        says(other.import(&sum, ""), &["Nothing"]);
    }
}

#[test]
fn a_direct_debit_counts_once_whatever_day_and_account_a_file_gives_it() {
    let items = ["a.0001", "a.0002"]
        .map(|id| DebitItem {
            invoice_id: id.into(),
            amount: 2000,
        })
        .into();
    let debit = DirectDebit {
        number: 7,
        id: "d00ff".into(),
        items,
        ..Default::default()
    };
    let sum = |day| {
        [Transfer {
            iban: OWN.into(),
            ..transfer(day, 4000, "", "D00FF")
        }]
    };
    let part = [transfer(9, 2000, "", "EREF+RF7400000001-0001-7")];
    let mut lab = Lab {
        debits: vec![debit],
        ..lab()
    };
    says(lab.import(&part, ""), &["Pay"]);
    lab.members[0].open.remove(0);
    says(lab.import(&sum(1), ""), &["Unclear…paid already"]);
    says(lab.import(&sum(1), "1=debit:7"), &["Pay"]);
    says(lab.import(&sum(2), ""), &["Nothing"]);
    lab.booked.remove(0);
    says(lab.import(&part, ""), &["Unclear…paid already"]);
}

#[test]
fn an_equal_payment_that_came_another_way_is_not_taken_for_the_booked_one() {
    let by_bank = Transfer {
        text: "RF7400000001".into(),
        ..from_a(1, "")
    };
    let paypal = Transfer {
        is_by_provider: true,
        ..transfer(1, 2000, "", "RF7400000001")
    };
    let other = Transfer {
        iban: OWN.into(),
        ..by_bank.clone()
    };
    for (first, second) in [(&by_bank, &paypal), (&paypal, &by_bank), (&by_bank, &other)] {
        let (mut lab, [first, second]) = (lab(), [first, second].map(std::slice::from_ref));
        says(lab.import(first, ""), &["Pay"]);
        says(lab.import(second, ""), &["Unclear…booked already"]);
        says(lab.import(second, "1=a"), &["Pay"]);
        for again in [first, second] {
            says(lab.import(again, ""), &["Nothing"]);
        }
    }
}
