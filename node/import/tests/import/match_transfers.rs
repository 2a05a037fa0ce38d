//! Which member and invoice a bank transfer belongs to, and that none counts twice.

mod remembered;
mod repeats;
mod returns;

use std::collections::BTreeMap;
use std::task::{Context, Poll, Waker};

use dctrl_import::{
    bank::{Statement, Transfer},
    matching::transfers::{Assignment, Books, Matcher, Review, Step},
};
use dctrl_proto::{calendar::Day, v1::*};
use dctrl_ui::club_reader::ClubReader;

const OWN: &str = "DE89370400440532013000";
const IBAN_A: &str = "DE02120300000000202051";

/// A club whose members `a`, `b` and `c` each owe two invoices of 20 euros.
struct Lab {
    club: Club,
    members: Vec<MembershipView>,
    debits: Vec<DirectDebit>,
    booked: Vec<BankBooking>,
}

impl ClubReader for Lab {
    type Error = ();

    async fn read_club(&self, request: GetClubRequest) -> Result<ClubReply, ()> {
        let whose = |id: &String| {
            self.booked
                .iter()
                .find(|it| it.id == *id)
                .map(|it| it.parts[0].member_id.clone())
        };
        let recorded_for = request
            .transfers
            .iter()
            .map(|id| whose(id).unwrap_or_default())
            .collect();
        Ok(ClubReply {
            recorded_for,
            ..Default::default()
        })
    }

    async fn read_bank(&self, request: GetBankRequest) -> Result<BankReply, ()> {
        let bookings = self
            .booked
            .iter()
            .filter(|it| (&request.from_on..=&request.to_on).contains(&&it.booked_on));
        Ok(BankReply {
            bookings: bookings.cloned().collect(),
            ..Default::default()
        })
    }

    async fn read_books(&self, _: GetBooksRequest) -> Result<BooksReply, ()> {
        Ok(BooksReply::default())
    }

    async fn read_membership(&self, id: MemberId) -> Result<MembershipReply, ()> {
        let invoices = self
            .members
            .iter()
            .flat_map(|it| &it.open)
            .filter(|it| it.member_id == id);
        Ok(MembershipReply {
            invoices: invoices.rev().cloned().collect(),
            ..Default::default()
        })
    }

    async fn read_accounts(&self, _: ListAccountsRequest) -> Result<AccountList, ()> {
        Err(())
    }

    async fn read_report(&self, _: GetReportRequest) -> Result<Report, ()> {
        Err(())
    }
}

fn lab() -> Lab {
    let member = |id: &str, number, name: &str, iban: &str| {
        let invoice = |count| DuesInvoice {
            id: format!("{id}.000{count}"),
            member_id: id.into(),
            amount: 2000,
            due_on: "2027-03-01".into(),
            ..Default::default()
        };
        MembershipView {
            membership: Some(Membership {
                member_id: id.into(),
                number,
                standing: Standing::Active.into(),
                ..Default::default()
            }),
            details: Some(PersonalDetails {
                name: name.into(),
                iban: iban.into(),
                ..Default::default()
            }),
            open: vec![invoice(1), invoice(2)],
            ..Default::default()
        }
    };
    Lab {
        club: Club {
            currency: "EUR".into(),
            decimals: 2,
            notice_days: 14,
            bank_account: format!("Lab, {OWN}"),
            ..Club::default()
        },
        members: vec![
            member("a", 1, "Jörg Müller", IBAN_A),
            member("b", 2, "Kim Li", ""),
            member("c", 3, "Kim Li", ""),
        ],
        debits: Vec::new(),
        booked: Vec::new(),
    }
}

fn transfer(day: u8, amount: i64, name: &str, text: &str) -> Transfer {
    Transfer {
        booked_on: format!("2027-03-{day:02}").parse().unwrap(),
        amount,
        name: name.into(),
        text: text.into(),
        ..Default::default()
    }
}

fn from_a(day: u8, name: &str) -> Transfer {
    Transfer {
        iban: IBAN_A.into(),
        ..transfer(day, 2000, name, "dues")
    }
}

fn statement(transfers: &[Transfer]) -> Statement {
    let transfers = transfers
        .iter()
        .zip(1..)
        .map(|(it, line)| Transfer { line, ..it.clone() });
    Statement {
        transfers: transfers.collect(),
        until: "2027-03-10".parse().ok(),
        ..Default::default()
    }
}

impl Lab {
    fn try_review(&self, statement: &Statement, assigned: &str) -> Result<Review, String> {
        let pairs = assigned
            .split_whitespace()
            .map(|it| it.split_once('=').unwrap());
        let pairs = Vec::from_iter(pairs.map(|(line, whose)| (line.to_owned(), whose.to_owned())));
        let assigned: BTreeMap<_, _> =
            Assignment::parse(&self.club, &BookSettings::default(), &pairs).map_err(|it| it.1)?;
        let matcher = Matcher {
            club: &self.club,
            members: self.members.clone(),
            names: dctrl_ui::features::names::Names::default(),
            has_accounts: true,
            debits: self.debits.clone(),
            now_ms: self
                .club
                .clocks()
                .at_ms(Day::parse("2027-03-20").unwrap(), 12),
        };
        let review = std::pin::pin!(async {
            let books = Books::for_statement(self, &self.club.site_id, statement).await?;
            matcher
                .import(self, &books, (statement, ""), &assigned)
                .await
        });
        match review.poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(review) => review.unwrap().map_err(|it| it.1),
            Poll::Pending => unreachable!(),
        }
    }

    /// Books the transfers, and says what became of each, in the order of the file. It keeps no
    /// lines, like the imports that a club made before it had books.
    fn import(&mut self, transfers: &[Transfer], assigned: &str) -> Vec<String> {
        let mut rows = self
            .try_review(&statement(transfers), assigned)
            .unwrap()
            .rows;
        rows.sort_by_key(|row| row.outcome.line);
        for step in rows.iter().filter_map(|row| row.step.clone()) {
            let Step::Assign(BooksAssign {
                booking: Some(booking),
                ..
            }) = step
            else {
                panic!("{step:?} books no dues");
            };
            assert!(
                self.booked.iter().all(|it| it.id != booking.id),
                "the ledger would refuse this id"
            );
            self.booked.push(booking);
        }
        rows.iter()
            .map(|row| format!("{:?}: {}", row.outcome.effect, row.outcome.reason))
            .collect()
    }
}

#[track_caller]
fn says(said: Vec<String>, expected: &[&str]) {
    assert_eq!(said.len(), expected.len(), "{said:#?}");
    for (said, expected) in said.iter().zip(expected) {
        assert!(
            expected.split('…').all(|part| said.contains(part)),
            "{said:?} is not {expected:?}"
        );
    }
}

#[test]
fn a_reference_is_believed_and_a_name_only_with_the_amount() {
    let early = Transfer {
        booked_on: "2027-02-01".parse().unwrap(),
        ..transfer(1, 2000, "Jörg Müller", "")
    };
    let cases = [
        (early, "Unclear…no invoice"),
        (
            transfer(1, 5000, "Jörg Müller", "gift"),
            "Unclear…no invoice",
        ),
        (transfer(1, 2000, "MUELLER, JOERG", ""), "Pay: a.0001"),
        (transfer(1, 2000, "MUELLER, JOERG", ""), "Pay: a.0002"),
        (
            transfer(1, 2000, "MUELLER, JOERG", ""),
            "Unclear…no invoice",
        ),
        (transfer(1, 2000, "Kim Li", ""), "Unclear…no single member"),
        (
            transfer(1, 1500, "Aunt", "Dorf rf47 0000 00 02 März"),
            "Pay: a part of b.0001",
        ),
        (
            transfer(1, 3500, "Aunt", "RF4700000002"),
            "Pay: b.0001, b.0002, €10.00",
        ),
        (
            transfer(1, 2000, "Aunt", "RF4700000003"),
            "Unclear…no single member",
        ),
        (
            Transfer {
                doubt: Some("it is on hold".into()),
                ..transfer(1, 2000, "", "RF2000000003")
            },
            "Unclear: It is on hold",
        ),
        (
            transfer(28, 2000, "", "RF2000000003"),
            "Unclear…has not come",
        ),
    ];
    let (transfers, expected): (Vec<_>, Vec<_>) = cases.into_iter().unzip();
    says(lab().import(&transfers, ""), &expected);
}

#[test]
fn money_that_goes_out_waits_for_a_decision() {
    let transfers = [
        transfer(1, 2000, "", "RF7400000001"),
        transfer(2, -2000, "", "RF7400000001"),
        transfer(2, -700, "Jörg Müller", ""),
        transfer(2, -8810, "Power", ""),
    ];
    says(
        lab().import(&transfers, ""),
        &[
            "Pay",
            "Unclear…went out",
            "Unclear…went out",
            "Unclear…not about dues",
        ],
    );
    says(
        lab().import(&transfers, "2=a 3="),
        &["Pay", "Pay: Undoes…20.00", "Nothing", "Unclear"],
    );
}

#[test]
fn a_return_undoes_the_debit_without_its_fee_or_is_refused_as_the_ledger_would() {
    let paid = transfer(1, 2000, "", "RF4700000002");
    let back = Transfer {
        is_return: true,
        ..transfer(3, -2300, "", "RF4700000002")
    };
    let named = Transfer {
        original: Some(2000),
        ..back.clone()
    };
    says(
        lab().import(&[paid.clone(), named.clone()], ""),
        &["Pay", "Unclear"],
    );
    says(
        lab().import(&[paid.clone(), named.clone()], "2=b"),
        &["Pay", "Pay: Undoes…20.00…bears the fee of €3.00"],
    );
    says(
        lab().import(&[paid.clone(), back.clone()], "2=b"),
        &["Pay", "Cannot…may include a fee"],
    );
    says(
        lab().import(&[paid.clone(), back], "2=b:20"),
        &["Pay", "Pay: Undoes…20.00…3.00"],
    );
    says(
        lab().import(std::slice::from_ref(&named), "1=b"),
        &["Cannot…cannot have come back"],
    );
    says(
        lab().import(&[paid.clone(), named.clone()], "2=b:fee"),
        &["Pay", "Cannot…was started here"],
    );
    let mut lab = lab();
    lab.members[1].open[0].debit_on = "2027-03-01".into();
    says(
        lab.import(
            &[paid, named, transfer(5, 2000, "", "RF4700000002")],
            "2=b:fee",
        ),
        &["Pay", "Pay…gets an invoice", "Pay: b.0001"],
    );
}

#[test]
fn a_transfer_is_split_by_invoices_or_as_told_and_no_assignment_is_dropped() {
    let both = [transfer(1, 4000, "", "RF4700000002 RF2000000003")];
    let odd = [transfer(1, 5000, "", "RF4700000002 RF2000000003")];
    for assigned in ["", "1=b 1=c"] {
        says(
            lab().import(&both, assigned),
            &["Pay…20.00…for b: b.0001…20.00…for c: c.0001"],
        );
    }
    says(lab().import(&odd, ""), &["Unclear…how much each"]);
    says(lab().import(&odd, "1=b 1=c"), &["Cannot…how much each"]);
    says(
        lab().import(&odd, "1=b:20 1=b:balance"),
        &["Pay…b.0001…30.00…Tops up"],
    );
    says(
        lab().import(&odd, "1=b:20"),
        &["Pay…€20.00…Open question (€30.00)"],
    );
    says(
        lab().import(&odd, "1=b:40 1=c:20"),
        &["Cannot…more than the transfer"],
    );
    for wrong in [
        "1=b 1=",
        "1= 1=b",
        "2=b",
        "x=b",
        "1=nobody",
        "1=b:much",
        "1=debit:1",
    ] {
        assert!(
            lab().try_review(&statement(&both), wrong).is_err(),
            "{wrong}"
        );
    }
}

#[test]
fn a_donation_or_money_for_a_sibling_is_not_taken_for_an_advance() {
    let mut lab = lab();
    for sibling in &mut lab.members[1..] {
        sibling.details.as_mut().unwrap().iban = OWN.into();
    }
    let transfers = [
        Transfer {
            text: "Spende Lasercutter".into(),
            ..from_a(1, "")
        },
        transfer(1, 5000, "", "RF7400000001 Beitrag 20 + Spende 30"),
        transfer(2, 2000, "", "RF7400000001 Spende"),
        Transfer {
            iban: OWN.into(),
            ..transfer(1, 8000, "", "RF4700000002 both")
        },
    ];
    says(
        lab.import(&transfers, ""),
        &[
            "Unclear…donation",
            "Unclear…donation",
            "Pay",
            "Unclear…other members",
        ],
    );
}

#[test]
fn dues_are_complete_only_if_the_statement_shows_all_of_the_clubs_account() {
    let mut lab = lab();
    lab.club.statement_until = "2027-02-26".into();
    let until = |statement: Statement| {
        lab.try_review(&statement, "")
            .unwrap()
            .complete_until()
            .map(|day| day.to_string())
    };
    let of = |account: &str| Statement {
        accounts: vec![account.into()],
        ..statement(&[])
    };
    for account in [OWN, "37040044/532013000", "532013000"] {
        assert_eq!(until(of(account)).unwrap(), "2027-03-10");
    }
    assert_eq!(
        until(Statement {
            until: "2027-03-20".parse().ok(),
            ..of(OWN)
        })
        .unwrap(),
        "2027-03-19"
    );
    assert!(until(of(IBAN_A)).unwrap_err().contains(IBAN_A));
    assert!(until(of("37040044/5320130")).is_err());
    assert_eq!(
        until(Statement {
            incomplete: Some("A page is missing.".into()),
            ..of(OWN)
        })
        .unwrap_err(),
        "A page is missing."
    );
    assert!(
        until(Statement {
            since: "2027-03-02".parse().ok(),
            ..of(OWN)
        })
        .unwrap_err()
        .contains("27 Feb")
    );
    assert!(
        until(Statement {
            since: "2027-03-01".parse().ok(),
            ..of(OWN)
        })
        .is_ok(),
        "a weekend is no gap"
    );
    assert!(
        until(Statement {
            faults: vec!["?".into()],
            ..of(OWN)
        })
        .is_err()
    );
    assert!(until(statement(&[transfer(1, 100, "Stranger", "")])).is_err());
}
