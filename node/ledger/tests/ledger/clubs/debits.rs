//! Direct debits, their returns, and the fees for those.

use dctrl_ledger::query;
use dctrl_proto::v1::{DuesState, MailKind, Standing};
use serde_json::{Value, json};

use super::bank::{booking, in_euros, monthly, part, treasury};
use super::{club_with, merged, rules};
use crate::common::{Federation, OPERATOR};
use crate::sites::{BOB, OTTO};

pub(super) fn invoicing(more: Value) -> Value {
    let plain = json!({"creditor_id": "DE98ZZZ09999999999", "debit_notice_days": 2});
    json!({"site_id": "hall", "invoicing": merged(plain, more)})
}

pub(super) fn debit(day: &str, invoice_ids: &[&str]) -> Value {
    json!({"site_id": "hall", "collect_on": day, "invoice_ids": invoice_ids})
}

fn cancel(number: u32) -> Value {
    json!({"site_id": "hall", "number": number})
}

fn with_fee(fee: u64) -> Value {
    json!({"returned": true, "fee": fee, "charge_fee": true})
}

/// On 19 January, after Bob's first invoice was collected.
fn collected() -> Federation {
    let mut club = treasury();
    club.does(OPERATOR, "debit.start", debit("2027-01-17", &["bob.0001"]));
    club.sleep_to("2027-01-19", 9);
    club.book("in", "2027-01-17", json!({}));
    club
}

/// It has come back, and his second invoice is for a fee of €3.
fn returned() -> Federation {
    let mut club = collected();
    club.book("back", "2027-01-19", with_fee(300));
    club
}

#[test]
fn a_debit_is_announced_gives_time_and_pays_nothing_by_itself() {
    let mut club = treasury();
    club.post();
    club.book("part", "2027-01-14", json!({"parts": [part("bob", 100)]}));
    let start = debit("2027-01-30", &["bob.0001"]);
    assert_eq!(club.makes(OPERATOR, "debit.start", start.clone()), "1");
    let invoice = club.first();
    assert_eq!(
        (
            invoice.debit_amount,
            invoice.open_amount(),
            &*invoice.pay_by
        ),
        (3_000, 3_000, "2027-02-06")
    );
    assert_eq!(club.post(), [MailKind::Debit]);
    assert_eq!(club.says(OPERATOR, "debit.start", &start), "debit.invoice");
    assert_eq!(
        [2, 1, 1].map(|number| club.says(OPERATOR, "debit.cancel", &cancel(number))),
        ["debit.number", "", "debit.number"]
    );
    assert_eq!(club.post(), [MailKind::Debit]);
    assert_eq!(club.makes(OPERATOR, "debit.start", start), "2");
    let debits = club.bank(json!({})).debits;
    let shown = debits.iter().map(|it| (it.number, it.is_cancelled));
    assert!(shown.eq([(2, false), (1, true)]));
}

#[test]
fn a_debit_needs_notice_undisputed_invoices_and_the_clubs_details() {
    let mut club = treasury();
    club.enrol("carl", monthly());
    club.does(BOB, "dues.dispute", json!({"invoice_id": "bob.0001"}));
    let (day, carl) = ("2027-01-17", "carl.0001");
    for (start, rule) in [
        (debit("2027-01-16", &[carl]), "debit.day"),
        (debit("2027-04-16", &[carl]), "debit.day"),
        (debit(day, &[]), "debit.invoices"),
        (debit(day, &[carl, carl]), "debit.invoices"),
        (debit(day, &["bob.0001", carl]), "debit.invoice"),
        (debit(day, &[carl, "carl.0002"]), "debit.invoice"),
        (debit(day, &[""]), "debit.invoice"),
    ] {
        assert_eq!(club.says(OPERATOR, "debit.start", &start), rule, "{start}");
    }
    let without = invoicing(json!({"creditor_id": ""}));
    club.does(OPERATOR, "club.invoicing", without);
    assert_eq!(
        club.says(OPERATOR, "debit.start", &debit(day, &[carl])),
        "debit.club"
    );
}

#[test]
fn a_cancelled_debit_lets_go_of_an_invoice_that_was_paid_meanwhile() {
    let mut club = treasury();
    club.does(OPERATOR, "debit.start", debit("2027-01-30", &["bob.0001"]));
    club.book("wrong", "2027-01-14", json!({}));
    club.does(OPERATOR, "debit.cancel", cancel(1));
    club.unbook("wrong", "2027-01-14");
    assert!(club.first().is_collectable());
}

#[test]
fn a_debits_money_pays_its_own_invoice_though_an_older_one_has_come_back() {
    let mut club = collected();
    club.sleep_to("2027-01-22", 9);
    club.does(OPERATOR, "debit.start", debit("2027-02-01", &["bob.0002"]));
    club.book("back", "2027-01-21", json!({"returned": true}));
    club.sleep_to("2027-02-02", 9);
    club.book("february", "2027-02-01", json!({}));
    assert_eq!(club.unpaid("bob"), [3_100, 0]);
    assert!(club.first().is_collectable() && club.first().was_returned);
}

fn taking_back(invoice_id: &str) -> Value {
    let part = merged(part("bob", 3_100), json!({"invoice_id": invoice_id}));
    json!({"returned": true, "parts": [part]})
}

/// On 2 February, when the debit of Bob's second invoice has been carried out too.
fn collected_twice() -> Federation {
    let mut club = collected();
    club.sleep_to("2027-01-22", 9);
    club.does(OPERATOR, "debit.start", debit("2027-02-01", &["bob.0002"]));
    club.sleep_to("2027-02-02", 9);
    club
}

#[test]
fn a_late_return_opens_the_invoice_that_it_names_and_otherwise_the_newest() {
    for (invoice_id, unpaid) in [
        ("bob.0001", [3_100, 0]),
        ("", [0, 3_100]),
        ("bob.0009", [0, 3_100]),
    ] {
        let mut club = collected_twice();
        club.book("february", "2027-02-01", json!({}));
        club.book("back", "2027-02-02", taking_back(invoice_id));
        assert_eq!(club.unpaid("bob"), unpaid, "{invoice_id}");
        let invoices = club.file("bob").invoices;
        assert!(
            invoices
                .iter()
                .all(|it| it.is_open() == it.is_collectable())
        );
        club.unbook("back", "2027-02-02");
        assert_eq!(club.unpaid("bob"), [0, 0]);
    }
}

#[test]
fn a_return_does_not_free_another_invoice_whose_debit_is_not_booked_yet() {
    let mut club = collected_twice();
    club.book("back", "2027-02-02", taking_back("bob.0001"));
    let invoices = club.file("bob").invoices;
    let collectable = invoices.iter().filter(|it| it.is_collectable());
    assert!(collectable.map(|it| &it.id).eq(["bob.0001"]));
    club.unbook("back", "2027-02-02");
    assert_eq!(club.unpaid("bob"), [0, 3_100]);
}

#[test]
fn only_a_return_names_an_invoice_and_only_its_members() {
    let mut club = collected();
    let paying = merged(taking_back("bob.0001"), json!({"returned": false}));
    let wrong = [
        "carl.0001",
        "bob",
        "bob.",
        "bob.1 Main Street",
        "bob.00000000001",
    ];
    for more in wrong.map(taking_back).into_iter().chain([paying]) {
        let back = booking("back", "2027-01-19", more);
        assert_eq!(
            club.says(OPERATOR, "bank.book", &back),
            "bank.booking",
            "{back}"
        );
    }
}

#[test]
fn a_return_that_is_entered_by_hand_can_be_collected_again() {
    let mut club = collected();
    club.transfer(3_100, true);
    assert!(club.first().is_collectable() && club.first().was_returned);
}

#[test]
fn the_balance_does_not_pay_what_is_being_debited() {
    let mut club = treasury();
    club.set_terms(json!({"pays_dues": true}));
    club.pay_in(10_000);
    club.does(OPERATOR, "debit.start", debit("2027-02-10", &["bob.0001"]));
    club.sleep_to("2027-01-22", 9);
    club.sleep_to("2027-02-02", 9);
    assert_eq!(
        (club.unpaid("bob"), club.bobs().balance),
        (vec![3_100, 0], 6_900)
    );
}

#[test]
fn an_invoice_is_not_collected_by_both_the_biller_and_a_debit() {
    for is_debited_first in [true, false] {
        let mut club = club_with(in_euros(), json!({"plan_id": "year", "by_biller": true}));
        club.does(OPERATOR, "club.invoicing", invoicing(json!({})));
        if is_debited_first {
            club.does(OPERATOR, "debit.start", debit("2027-01-17", &["bob.0001"]));
        }
        club.sleep_to("2027-01-25", 9);
        let asked = query::invoices_to_bill(&club.state, "node-0");
        assert_eq!(asked.is_empty(), is_debited_first);
        let start = debit("2027-01-30", &["bob.0001"]);
        assert_eq!(club.says(OPERATOR, "debit.start", &start), "debit.invoice");
    }
}

#[test]
fn a_returned_debit_opens_its_invoice_and_its_fee_gets_the_next_number() {
    let club = returned();
    let fee = club.file("bob").invoices.remove(0);
    assert_eq!((fee.is_fee(), &*fee.number), (true, "2027-0002"));
    assert_eq!(club.unpaid("bob"), [3_100, 300]);
    assert!(club.first().is_collectable() && club.first().paid_on.is_empty());
    let books = club.site_books();
    assert_eq!(
        ["asset:bank", "expense:bank-fees", "income:fees"].map(|name| books[name]),
        [-300, 300, -300]
    );
}

#[test]
fn a_fee_is_charged_only_for_a_debit_and_only_so_much() {
    let mut by_transfer = treasury();
    by_transfer.book("in", "2027-01-14", json!({}));
    for (mut club, fee) in [(by_transfer, 300), (collected(), 5_001)] {
        let back = booking("back", "2027-01-18", with_fee(fee));
        assert_eq!(club.says(OPERATOR, "bank.book", &back), "bank.fee");
    }
}

#[test]
fn a_treasurer_cannot_bury_a_members_invoices_under_fees() {
    let mut club = collected();
    let back = booking("back", "2027-01-19", with_fee(300));
    for _ in 0..4 {
        club.does(OPERATOR, "bank.book", back.clone());
        club.unbook("back", "2027-01-19");
    }
    assert_eq!(club.says(OPERATOR, "bank.book", &back), "bank.fee");
    club.sleep_to("2027-01-22", 9);
    club.does(OPERATOR, "bank.book", back);
}

#[test]
fn undoing_a_return_takes_back_its_fee_even_if_that_was_paid() {
    for paid in [0, 3_200, 3_400] {
        let mut club = returned();
        if paid > 0 {
            club.book("again", "2027-01-19", json!({"parts": [part("bob", paid)]}));
        }
        club.unbook("back", "2027-01-19");
        assert_eq!(club.file("bob").invoices[0].state(), DuesState::Waived);
        assert_eq!(
            (club.unpaid("bob"), club.record("bob").credit_amount),
            (vec![0, 0], paid)
        );
        assert!(!club.site_books().contains_key("income:fees"));
    }
}

#[test]
fn a_fee_locks_nobody_who_pays_their_dues_and_ends_with_the_membership() {
    let mut club = returned();
    club.book("january", "2027-01-19", json!({}));
    club.sleep_to("2027-01-22", 9);
    club.book("february", "2027-01-22", json!({}));
    assert_eq!(club.unpaid("bob"), [0, 300, 0]);
    club.sleep_to("2027-02-08", 9);
    club.sleep_to("2027-02-15", 13);
    let until = json!({"site_id": "hall", "until": "2027-02-15"});
    club.does(OPERATOR, "dues.statement", until);
    club.sleep_to("2027-02-16", 13);
    assert_eq!(club.stands("bob"), Standing::Overdue);
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    club.sleep_to("2027-03-01", 9);
    let bob = club.record("bob");
    assert_eq!((bob.standing(), bob.open.len()), (Standing::Left, 0));
}

#[test]
fn a_paid_fee_does_not_hide_until_when_dues_are_paid() {
    let mut club = collected();
    club.sleep_to("2027-01-22", 9);
    club.book("back", "2027-01-22", with_fee(300));
    club.book("all", "2027-01-22", json!({"parts": [part("bob", 6_500)]}));
    let terms = json!({
        "kind": "Membership", "site_id": "hall", "title": "Desk", "member_id": "bob",
        "plan_id": "month", "ends_on": "2027-01-31",
        "price": {"fiat": {"currency": "EUR", "minor_units": 3_100}},
    });
    let refusal = club.admits(OPERATOR, "contract.propose", &json!({"terms": terms}));
    assert_eq!(
        refusal.unwrap_err().message,
        "Dues are paid until 2027-02-28."
    );
}

#[test]
#[ignore = "simulation"]
fn the_largest_debit_and_its_booking_stay_within_the_limit_of_work() {
    let mut club = treasury();
    let ids = Vec::from_iter((0..1_000).map(|count| format!("member-{count:04}")));
    let terms = merged(
        monthly(),
        json!({"site_id": "hall", "details": super::sealed(&[0, 1])}),
    );
    let all = ids
        .iter()
        .map(|id| merged(terms.clone(), json!({"member_id": id})));
    club.do_all("membership.set", all);
    let invoices = Vec::from_iter(ids.iter().map(|id| format!("{id}.0001")));
    let invoices = Vec::from_iter(invoices.iter().map(String::as_str));
    club.does(OPERATOR, "debit.start", debit("2027-01-17", &invoices));
    let parts = Vec::from_iter(ids.iter().map(|id| part(id, 3_100)));
    club.book("all", "2027-01-17", json!({"parts": parts}));
    club.unbook("all", "2027-01-17");
    club.does(OPERATOR, "debit.cancel", cancel(1));
}

#[test]
fn a_disputed_invoice_whose_debit_came_back_can_be_collected_once_it_is_decided() {
    let mut club = treasury();
    club.does(OPERATOR, "debit.start", debit("2027-01-17", &["bob.0001"]));
    club.does(BOB, "dues.dispute", json!({"invoice_id": "bob.0001"}));
    club.book("in", "2027-01-17", json!({}));
    club.book("back", "2027-01-19", json!({"returned": true}));
    club.does(OPERATOR, "dues.decide", json!({"invoice_id": "bob.0001"}));
    assert!(club.first().is_collectable());
}

#[test]
fn the_clubs_version_of_the_details_is_kept_until_the_member_goes_elsewhere() {
    use crate::clubs::{merged, rules, sealed};
    use crate::sites::{BOB, OTTO};
    let mut all = crate::clubs::club_with(
        json!({}),
        json!({"plan_id": "year", "reduction_percent": 100}),
    );
    let kept = |all: &Federation| {
        let person = dctrl_ledger::query::person(&all.state, &"bob".into());
        (person.is_unconfirmed, hex::encode(person.club_sealed))
    };
    for (writer, bytes, expected) in [
        (BOB, "01", "5ea1ed"),
        (BOB, "02", "5ea1ed"),
        (OPERATOR, "03", ""),
    ] {
        let details = merged(sealed(&[0]), json!({"sealed": bytes}));
        all.does(
            writer,
            "person.set",
            json!({"member_id": "bob", "details": details}),
        );
        assert_eq!(kept(&all), (writer == BOB, expected.to_owned()));
    }
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    all.does(
        OTTO,
        "club.set",
        json!({"club": merged(rules(), json!({"site_id": "yard"}))}),
    );
    all.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "year"}),
    );
    assert_eq!(kept(&all), (true, String::new()));
}

#[test]
fn a_direct_debit_after_a_recovery_has_a_number_that_the_bank_has_not_seen() {
    let mut club = treasury();
    crate::recovery::recover(&mut club, crate::common::NODES[0]);
    assert_eq!(
        club.makes(OPERATOR, "debit.start", debit("2027-01-17", &["bob.0001"])),
        "1001"
    );
}

#[test]
fn a_club_charges_no_fee_to_a_duplicate_who_has_since_joined_another_club() {
    let mut club = treasury();
    club.enrol("twin", monthly());
    let merge = json!({"member_id": "bob", "into_member_id": "twin"});
    club.does(OPERATOR, "membership.merge", merge);
    club.book("in", "2027-01-14", json!({}));
    let yard = json!({"site_id": "yard"});
    let rules = merged(merged(rules(), in_euros()), yard.clone());
    club.does(OTTO, "club.set", json!({"club": rules}));
    club.does(
        OTTO,
        "club.invoicing",
        merged(invoicing(json!({})), yard.clone()),
    );
    club.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "month"}),
    );
    let terms = json!({"member_id": "bob", "site_id": "yard", "terms": {"plan_id": "month"}});
    club.does(OTTO, "membership.set", terms);
    let invoice_id = club.record("bob").open.remove(0);
    club.does(
        OTTO,
        "debit.start",
        merged(debit("2027-01-17", &[&invoice_id]), yard),
    );
    club.sleep_to("2027-01-19", 9);
    let back = booking("back", "2027-01-19", with_fee(300));
    assert_eq!(club.says(OPERATOR, "bank.book", &back), "bank.fee");
}
