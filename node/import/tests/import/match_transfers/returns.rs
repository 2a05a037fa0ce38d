//! Which invoice a returned direct debit opens again.

use super::*;

/// Debit number 7 collects the first invoice of `b`.
fn debited() -> Lab {
    let mut lab = lab();
    lab.members[1].open[0].debit_on = "2027-03-01".into();
    lab.debits.push(DirectDebit {
        number: 7,
        id: "d7".into(),
        items: vec![DebitItem {
            invoice_id: "b.0001".into(),
            amount: 2000,
        }],
        ..Default::default()
    });
    lab
}

#[test]
fn a_return_that_names_its_debit_opens_that_invoice_and_not_the_newest() {
    for (text, named, paid_next) in [
        (
            "EREF+RF4700000002-0001-7 Widerspruch",
            "b.0001",
            "Pay: b.0001",
        ),
        ("RF4700000002", "", "Pay: b.0002"),
    ] {
        let mut lab = debited();
        let transfers = [
            transfer(1, 4000, "", "RF4700000002"),
            Transfer {
                is_return: true,
                ..transfer(3, -2000, "", text)
            },
            transfer(9, 2000, "", "RF4700000002"),
        ];
        says(
            lab.import(&transfers, "2=b"),
            &["Pay", "Pay: Undoes", paid_next],
        );
        assert_eq!(lab.booked[1].parts[0].invoice_id, named);
    }
}

#[test]
fn the_next_debit_pays_its_own_invoice_after_an_earlier_one_has_come_back() {
    let mut lab = debited();
    lab.members[1].open[1].debit_on = "2027-03-04".into();
    let transfers = [
        transfer(1, 2000, "", "RF4700000002-0001-7"),
        Transfer {
            is_return: true,
            ..transfer(3, -2000, "", "RF4700000002-0001-7")
        },
        transfer(4, 2000, "", "RF4700000002"),
    ];
    says(
        lab.import(&transfers, "2=b"),
        &["Pay: b.0001", "Pay: Undoes", "Pay: b.0002"],
    );
}

#[test]
fn the_debit_of_a_member_who_was_released_or_has_moved_can_be_taken_back() {
    for has_moved in [false, true] {
        let mut lab = debited();
        lab.members[1].membership.as_mut().unwrap().released = true;
        if has_moved {
            lab.members.remove(1);
        }
        let back = Transfer {
            is_return: true,
            ..transfer(3, -2000, "", "Widerspruch")
        };
        says(lab.import(&[back], "1=b:20"), &["Pay: Undoes…20.00"]);
    }
}
