//! The lines of a club's books, its closed years, its expense claims and its corrections.

use dctrl_ledger::{audience::Reader, query};
use dctrl_proto::v1::{BookLine, BooksReply, ExpenseState, MailKind};
use serde_json::{Value, json};

use super::bank::{in_euros, monthly, part, to_balance, treasury, undoing};
use super::{merged, rules, sealed};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant, reader_of};

const DAY: &str = "2027-01-14";

fn hall(more: Value) -> Value {
    merged(json!({"site_id": "hall"}), more)
}

fn line(id: &str, amount: i64, more: Value) -> Value {
    let plain =
        json!({"id": id, "account_id": "main", "booked_on": DAY, "amount": amount, "import_ms": 7});
    hall(json!({"lines": [merged(plain, more)]}))
}

fn about(id: &str, more: Value) -> Value {
    hall(merged(json!({"booked_on": DAY, "line_id": id}), more))
}

fn rent(amount: i64) -> Value {
    json!({"parts": [{"purpose": "Expense", "category_id": "rent", "amount": amount}]})
}

fn dues(member_id: &str) -> Value {
    json!({"booking": {"parts": [part(member_id, 3_100)]}})
}

fn gift(amount: i64) -> Value {
    json!({"parts": [{"purpose": "Donation", "member_id": "bob", "amount": amount}]})
}

fn solder() -> Value {
    hall(json!({"text": "Solder", "amount": 900, "spent_on": DAY}))
}

fn file() -> Value {
    json!({"attachment": {"digest": "07".repeat(32), "bytes": 9, "node": "node-0"}})
}

impl Federation {
    fn list(&self, list: &str, member_id: &str) -> BooksReply {
        let days = json!({"list": list, "member_id": member_id, "from_on": "2020-01-01", "to_on": "2030-01-01"});
        let request = serde_json::from_value(hall(days)).unwrap();
        query::club_books(&self.state, &Reader::Officer, &request).unwrap()
    }

    fn sum(&self, account: &str) -> i64 {
        self.site_books().get(account).copied().unwrap_or(0)
    }

    fn line(&self, id: &str) -> BookLine {
        let mut all = self.list("Lines", "").lines.into_iter();
        all.find(|it| it.id == id).unwrap()
    }

    fn assigning(&self, id: &str, more: Value) -> Value {
        let it = self.line(id);
        about(
            id,
            merged(
                json!({"version": it.version, "booked_on": it.booked_on}),
                more,
            ),
        )
    }

    #[track_caller]
    fn assign(&mut self, id: &str, more: Value) {
        self.does(OPERATOR, "books.assign", self.assigning(id, more));
    }

    fn claim(&mut self, seed: u8) -> Value {
        self.does(seed, "expense.submit", solder());
        let mut all = self.list("Claims", "").claims.into_iter();
        let waiting = all.find(|it| it.state() == ExpenseState::Submitted);
        hall(json!({"claim_id": waiting.unwrap().id}))
    }
}

/// A club that would accept each of these actions, in any order.
fn samples() -> (Federation, [(u8, &'static str, Value); 12]) {
    let mut club = treasury();
    club.enrol("carl", monthly());
    for id in ["a", "b", "c"] {
        club.does(OPERATOR, "books.add", line(id, 3_100, json!({})));
    }
    club.does(OPERATOR, "books.add", line("gift", 500, gift(500)));
    club.transfer(100, false);
    let entry = club.list("Payments", "bob").payments[0].number;
    let approval = merged(club.claim(BOB), json!({"category_id": "supplies"}));
    club.does(OPERATOR, "expense.decide", approval.clone());
    let own = club.claim(BOB);
    let day = json!({"account_id": "main", "day": DAY, "balance": 5});
    let all = [
        (OPERATOR, "books.add", line("d", -900, rent(-900))),
        (OPERATOR, "books.assign", about("a", dues("bob"))),
        (OPERATOR, "books.attach", about("b", file())),
        (OPERATOR, "books.balances", hall(json!({"days": [day]}))),
        (OPERATOR, "books.close", hall(json!({"year": 2026}))),
        (
            OPERATOR,
            "books.move_payment",
            hall(json!({"entry": entry, "to_member_id": "carl"})),
        ),
        (OPERATOR, "books.remove", about("c", json!({}))),
        (
            OPERATOR,
            "books.send_receipt",
            hall(json!({"member_id": "bob", "year": 2027})),
        ),
        (OPERATOR, "books.set", hall(json!({}))),
        (OPERATOR, "expense.decide", approval),
        (BOB, "expense.submit", solder()),
        (BOB, "expense.withdraw", own),
    ];
    (club, all)
}

inventory::submit!(crate::released::growth::Samples(|| {
    let (mut club, all) = samples();
    let signed = all.map(|(seed, name, json)| club.written(seed, name, &json));
    (club, signed.into())
}));

#[test]
fn only_the_clubs_own_people_keep_and_read_its_books() {
    let (mut club, all) = samples();
    for (signer, name, json) in all {
        for seed in [OTTO, ALICE, BOB]
            .into_iter()
            .filter(|seed| *seed != signer)
        {
            assert_ne!(club.says(seed, name, &json), "", "{name} by {seed}");
        }
        club.does(signer, name, json);
    }
    for (seed, list, member_id, may) in [
        (OPERATOR, "Questions", "", true),
        (BOB, "Claims", "bob", true),
        (BOB, "Claims", "", false),
        (BOB, "Payments", "bob", false),
        (ALICE, "Claims", "bob", false),
    ] {
        let request = serde_json::from_value(hall(json!({"list": list, "member_id": member_id})));
        let reply = query::club_books(&club.state, &reader_of(&club, seed), &request.unwrap());
        assert_eq!(reply.is_ok(), may, "{seed} {list} {member_id}");
    }
}

#[test]
fn the_bank_account_has_each_line_once_whatever_it_is_assigned_to() {
    let mut club = treasury();
    club.set_terms(json!({}));
    club.enrol("carl", monthly());
    let before = club.site_books();
    let added = line("a", 3_100, json!({"fee": 35}));
    club.does(OPERATOR, "books.add", added.clone());
    assert_eq!(club.says(OPERATOR, "books.add", &added), "books.exists");
    let split = merged(
        json!({"booking": {"parts": [part("bob", 1_000), to_balance(600)]}}),
        gift(500),
    );
    for (assignment, unpaid, open) in [
        (dues("bob"), [0, 3_100], 0),
        (dues("carl"), [3_100, 0], 0),
        (split, [2_100, 3_100], 1_000),
        (rent(3_100), [3_100, 3_100], 0),
        (json!({}), [3_100, 3_100], 3_100),
        (dues("bob"), [0, 3_100], 0),
    ] {
        club.assign("a", assignment);
        assert_eq!(["bob", "carl"].map(|id| club.unpaid(id)[0]), unpaid);
        assert_eq!(
            ["asset:bank:main", "liability:unassigned"].map(|it| club.sum(it)),
            [3_065, -open]
        );
        assert_eq!(
            club.list("Questions", "").lines.len(),
            usize::from(open > 0)
        );
    }
    let too_much = json!({"booking": {"parts": [part("bob", 3_101)]}});
    assert_eq!(
        club.says(OPERATOR, "books.assign", &club.assigning("a", too_much)),
        "books.amount"
    );
    assert_eq!(
        club.says(OPERATOR, "books.assign", &about("a", rent(3_100))),
        "books.version"
    );
    club.does(OPERATOR, "books.remove", about("a", json!({})));
    assert_eq!(club.site_books(), before);
    assert_eq!(
        (club.list("Days", "").days, club.bank(json!({})).imports),
        (vec![], vec![])
    );
}

#[test]
fn a_correction_emails_nobody_unless_the_treasurer_asks() {
    let mut club = treasury();
    club.enrol(
        "carl",
        merged(monthly(), json!({"details": sealed(&[0, 1])})),
    );
    club.does(OPERATOR, "books.add", line("a", 3_100, json!({})));
    club.assign("a", dues("bob"));
    club.post();
    club.assign("a", merged(dues("carl"), json!({"is_quiet": true})));
    assert_eq!(club.post(), []);
    club.assign("a", dues("bob"));
    assert_eq!(club.post(), [MailKind::Reopened, MailKind::Receipt]);
    club.does(OPERATOR, "books.remove", about("a", json!({})));
    assert_eq!(club.post(), []);
}

#[test]
fn a_statement_can_be_undone_after_one_of_its_payments_was_reversed_by_hand() {
    let mut club = treasury();
    let before = club.site_books();
    club.does(OPERATOR, "books.add", line("a", 3_100, json!({})));
    club.assign("a", dues("bob"));
    club.transfer(3_100, true);
    club.does(OPERATOR, "books.remove", about("a", json!({})));
    assert_eq!(
        (club.site_books(), club.unpaid("bob")),
        (before, vec![3_100])
    );
}

#[test]
fn a_payment_that_was_recorded_by_hand_is_moved_or_undone_once() {
    let mut club = treasury();
    club.enrol("carl", monthly());
    let before = club.site_books();
    club.transfer(8_500, false);
    for (from, to, credit) in [("bob", "carl", 5_400), ("carl", "", 0)] {
        let [payment] = &club.list("Payments", from).payments[..] else {
            panic!("{from} has one payment")
        };
        assert_eq!(payment.paid_in(), 8_500);
        let moving = hall(json!({"entry": payment.number, "to_member_id": to}));
        club.does(OPERATOR, "books.move_payment", moving.clone());
        assert_eq!(
            club.says(OPERATOR, "books.move_payment", &moving),
            "books.payment"
        );
        assert_eq!(
            (club.list("Payments", from).payments, club.unpaid(from)),
            (vec![], vec![3_100])
        );
        assert_eq!(club.record("carl").credit_amount, credit);
    }
    assert_eq!(club.site_books(), before);
}

#[test]
fn a_payment_that_a_later_statement_took_back_is_undone_only_after_that() {
    let mut club = treasury();
    for (id, amount) in [("a", 3_100), ("back", -3_100)] {
        club.does(OPERATOR, "books.add", line(id, amount, json!({})));
        club.assign(
            id,
            json!({"booking": {"parts": [part("bob", 3_100)], "returned": amount < 0}}),
        );
    }
    assert_eq!(
        club.says(OPERATOR, "books.remove", &about("a", json!({}))),
        "dues.returned"
    );
    for id in ["back", "a"] {
        club.does(OPERATOR, "books.remove", about(id, json!({})));
    }
}

#[test]
fn a_booking_follows_its_payment_even_across_a_closed_year_and_an_undone_one_is_no_payment() {
    let mut club = treasury();
    for id in ["carl", "dora"] {
        club.enrol(id, monthly());
    }
    let (before, day) = (club.site_books(), "2026-12-30");
    club.book("t1", day, json!({"parts": [part("dora", 3_100)]}));
    let undone = club.list("Payments", "dora").payments[0].number;
    club.unbook("t1", day);
    club.book("t1", day, json!({}));
    assert_eq!(
        club.says(
            OPERATOR,
            "books.move_payment",
            &hall(json!({"entry": undone}))
        ),
        "books.payment"
    );
    club.does(OPERATOR, "books.close", hall(json!({"year": 2026})));
    for (from, to) in [("bob", "carl"), ("carl", "dora")] {
        let entry = club.list("Payments", from).payments[0].number;
        club.does(
            OPERATOR,
            "books.move_payment",
            hall(json!({"entry": entry, "to_member_id": to})),
        );
    }
    club.does(OPERATOR, "bank.undo", undoing("t1", day));
    assert_eq!(
        (club.site_books(), club.list("Payments", "dora").payments),
        (before, vec![])
    );
}

#[test]
fn declined_claims_count_against_their_member_and_lines_fix_the_currency() {
    let mut club = treasury();
    for _ in 0..20 {
        let claim = club.claim(BOB);
        club.does(OPERATOR, "expense.decide", claim);
    }
    assert_eq!(club.says(BOB, "expense.submit", &solder()), "expense.count");

    let yard = |more| json!({"club": merged(merged(rules(), in_euros()), merged(json!({"site_id": "yard"}), more))});
    club.does(OTTO, "club.set", yard(json!({})));
    club.does(
        OTTO,
        "books.add",
        merged(line("a", 5, json!({})), json!({"site_id": "yard"})),
    );
    assert_ne!(
        club.says(OTTO, "club.set", &yard(json!({"currency": "CHF"}))),
        ""
    );
}

#[test]
fn a_closed_year_stays_as_it_is_and_its_corrections_count_in_the_next() {
    let mut club = treasury();
    let old = json!({"booked_on": "2026-12-30"});
    club.does(
        OPERATOR,
        "books.add",
        line("a", -900, merged(rent(-900), old.clone())),
    );
    assert_eq!(
        club.says(OPERATOR, "books.close", &hall(json!({"year": 2027}))),
        "books.year"
    );
    club.does(OPERATOR, "books.close", hall(json!({"year": 2026})));
    let closed = club.site_entries().len();
    club.assign("a", json!({}));
    club.does(OPERATOR, "books.add", line("late", 3_100, old.clone()));
    club.assign("late", dues("bob"));
    club.book("t1", "2026-11-02", json!({}));
    let mut later = club.site_entries().into_iter().skip(closed);
    assert!(later.all(|it| it.booked_on.is_empty() || *it.booked_on >= *"2027-01-01"));
    assert_eq!(
        club.says(OPERATOR, "books.remove", &about("a", old)),
        "books.closed"
    );
    assert_eq!(
        club.says(OPERATOR, "books.close", &hall(json!({"year": 2025}))),
        "books.year"
    );
}

#[test]
fn a_claim_is_approved_by_somebody_else_and_paid_once() {
    let mut club = treasury();
    grant(&mut club, OPERATOR, "hall", "bob", &["member", "treasurer"]);
    let claim = club.claim(BOB);
    let approval = merged(claim.clone(), json!({"category_id": "supplies"}));
    let paying = |id| {
        line(
            id,
            -900,
            json!({"parts": [{"purpose": "Claim", "claim_id": claim["claim_id"], "amount": -900}]}),
        )
    };
    assert_eq!(club.says(BOB, "expense.decide", &approval), "expense.own");
    for id in ["yachts", "grants"] {
        let approval = merged(claim.clone(), json!({"category_id": id}));
        assert_eq!(
            club.says(OPERATOR, "expense.decide", &approval),
            "books.category"
        );
    }
    assert_eq!(club.says(BOB, "books.add", &paying("a")), "expense.due");
    club.does(OPERATOR, "expense.decide", approval);
    assert_eq!(club.sum("liability:claims:bob"), -900);
    club.does(BOB, "books.add", paying("a"));
    for (seed, name, json, rule) in [
        (BOB, "books.add", paying("b"), "expense.due"),
        (BOB, "expense.withdraw", claim.clone(), "expense.booked"),
        (OPERATOR, "expense.decide", claim.clone(), "expense.paid"),
    ] {
        assert_eq!(club.says(seed, name, &json), rule);
    }
    assert_eq!(
        ["liability:claims:bob", "expense:other:supplies"].map(|it| club.sum(it)),
        [0, 900]
    );
    club.does(OPERATOR, "books.remove", about("a", json!({})));
    club.does(OPERATOR, "expense.decide", claim);
    assert_eq!(
        ["liability:claims:bob", "expense:other:supplies"].map(|it| club.sum(it)),
        [0, 0]
    );
}

#[test]
fn nodes_keep_a_receipt_for_as_long_as_its_line() {
    let mut club = treasury();
    club.does(OPERATOR, "books.add", line("a", -900, file()));
    assert_eq!(query::files(&club.state).count(), 1);
    club.does(OPERATOR, "books.remove", about("a", json!({})));
    assert_eq!(query::files(&club.state).count(), 0);
}

#[test]
fn a_change_to_a_yearly_plan_bills_no_month_twice() {
    let mut club = treasury();
    club.enrol("bob", json!({"terms": {"plan_id": "year"}}));
    let next = club.file("bob").upcoming.unwrap();
    assert_eq!((&*next.from_on, &*next.plan_name), ("2027-02-01", "Year"));
    assert!((10_950..=11_000).contains(&next.amount), "{}", next.amount);
}

#[test]
fn a_donation_receipt_is_not_sent_to_a_member_without_an_email_address() {
    let mut club = treasury();
    club.enrol("carl", monthly());
    let parts = json!({"parts": [{"purpose": "Donation", "member_id": "carl", "amount": 500}]});
    club.does(OPERATOR, "books.add", line("gift", 500, parts));
    let receipt = hall(json!({"member_id": "carl", "year": 2027}));
    assert_eq!(
        club.says(OPERATOR, "books.send_receipt", &receipt),
        "books.email"
    );
    club.enrol(
        "carl",
        merged(monthly(), json!({"details": sealed(&[0, 1])})),
    );
    club.does(OPERATOR, "books.send_receipt", receipt);
}

#[test]
fn an_operators_receipts_take_up_to_two_gibibytes() {
    let mut club = treasury();
    let largest =
        json!({"attachment": {"digest": "07".repeat(32), "bytes": 8 << 20, "node": "node-0"}});
    let lines = (0..256).map(|number| line(&format!("l{number}"), -900, largest.clone()));
    club.does_all(OPERATOR, "books.add", lines);
    let next = line("next", -900, file());
    assert_eq!(club.says(OPERATOR, "books.add", &next), "books.room");
    club.does(OPERATOR, "books.attach", about("l0", json!({})));
    club.does(OPERATOR, "books.add", next);
}
