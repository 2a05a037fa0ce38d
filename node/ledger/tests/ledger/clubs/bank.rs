//! Transfers that a treasurer books from a statement, and takes back.

use std::collections::BTreeMap;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::{
    BankReply, DuesState, GetBankRequest, ListAccountsRequest, SignedAction, SiteEntry,
};
use serde_json::{Value, json};

use super::debits::{debit, invoicing};
use super::{club, club_with, merged, rules, sealed};
use crate::accounts::of_bob;
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, reader_of, two_sites_with};
use crate::without_bitcoin::remove_wallet;

pub(super) fn in_euros() -> Value {
    json!({"currency": "EUR", "decimals": 2, "bank_account": "DE89 3704 0044 0532 0130 00"})
}

pub(super) fn monthly() -> Value {
    json!({"terms": {"plan_id": "month"}, "joined_on": "2020-02-29", "billed_from": "2027-01-01"})
}

/// A club without bitcoin. Bob owes €31 for January, and is billed for February on 22 January.
pub(super) fn treasury() -> Federation {
    let mut club = two_sites_with(remove_wallet);
    club.announce();
    club.set_club(in_euros());
    club.does(OPERATOR, "club.invoicing", invoicing(json!({})));
    let details = json!({"details": sealed(&[0, 1])});
    club.enrol("bob", merged(monthly(), details));
    club
}

pub(super) fn part(member_id: &str, amount: u64) -> Value {
    json!({"member_id": member_id, "amount": amount})
}

/// Of €31 for Bob's dues, unless `more` says otherwise.
pub(super) fn booking(id: &str, day: &str, more: Value) -> Value {
    let plain = json!({"id": id, "import_ms": 1, "booked_on": day, "parts": [part("bob", 3_100)]});
    json!({"site_id": "hall", "booking": merged(plain, more)})
}

pub(super) fn undoing(id: &str, day: &str) -> Value {
    json!({"site_id": "hall", "transfer_id": id, "booked_on": day})
}

fn columns(layout: &str) -> Value {
    let columns = [json!({"field": "booked_on", "header": "Buchungstag"})];
    json!({"site_id": "hall", "columns": {"layout": layout, "columns": columns}})
}

fn requests() -> [(&'static str, Value); 6] {
    [
        ("bank.book", booking("t2", "2027-01-15", json!({}))),
        ("bank.undo", undoing("t1", "2027-01-14")),
        ("bank.columns", columns("a")),
        ("debit.start", debit("2027-01-20", &["carl.0001"])),
        ("debit.cancel", json!({"site_id": "hall", "number": 1})),
        ("club.invoicing", invoicing(json!({}))),
    ]
}

/// A club with bitcoin, which counts in euros and would accept each of [`bank_actions`].
pub(crate) fn busy_club() -> Federation {
    let mut club = club_with(in_euros(), json!({"plan_id": "year"}));
    club.enrol("carl", monthly());
    club.does(OPERATOR, "club.invoicing", invoicing(json!({})));
    club.book("t1", "2027-01-14", json!({}));
    club.does(OPERATOR, "debit.start", debit("2027-01-20", &["bob.0001"]));
    club
}

pub(crate) fn bank_actions(club: &mut Federation) -> [SignedAction; 6] {
    requests().map(|(name, json)| club.written(OPERATOR, name, &json))
}

impl Federation {
    #[track_caller]
    pub(super) fn book(&mut self, id: &str, day: &str, more: Value) {
        self.does(OPERATOR, "bank.book", booking(id, day, more));
    }

    #[track_caller]
    pub(super) fn unbook(&mut self, id: &str, day: &str) {
        self.does(OPERATOR, "bank.undo", undoing(id, day));
    }

    /// What is open of each of a member's invoices, the oldest first.
    pub(super) fn unpaid(&self, id: &str) -> Vec<u64> {
        let invoices = self.file(id).invoices;
        invoices.iter().rev().map(|it| it.open_amount()).collect()
    }

    pub(super) fn bank(&self, more: Value) -> BankReply {
        let request = serde_json::from_value(merged(json!({"site_id": "hall"}), more));
        query::bank(&self.state, &Reader::Officer, &request.unwrap()).unwrap()
    }

    /// The hall's books, read in small pages.
    pub(super) fn site_entries(&self) -> Vec<SiteEntry> {
        let (mut all, mut request) = (Vec::new(), journal());
        loop {
            let page = query::accounts(&self.state, &Reader::Officer, &request).unwrap();
            all.extend(page.entries);
            if page.next.is_empty() {
                return all;
            }
            request.after = page.next;
        }
    }

    /// The balances in them that are not zero.
    pub(super) fn site_books(&self) -> BTreeMap<String, i64> {
        let mut sums = BTreeMap::<_, i64>::new();
        for posting in self.site_entries().into_iter().flat_map(|it| it.postings) {
            *sums.entry(posting.account).or_default() += posting.amount;
        }
        sums.retain(|_, sum| *sum != 0);
        sums
    }

    fn statement_until(&self) -> String {
        let request = serde_json::from_value(json!({"site_id": "hall"})).unwrap();
        let reply = query::club(&self.state, &Reader::Officer, &request).unwrap();
        reply.club.unwrap().statement_until
    }

    /// One column of a report about the hall from January 2027 on.
    pub(super) fn column(&self, kind: &str, to: &str, name: &str) -> Vec<i64> {
        let request = json!({"kind": kind, "site_id": "hall", "from": "2027-01", "to": to});
        let made = query::report(&self.state, serde_json::from_value(request).unwrap()).unwrap();
        let at = made.numbers.iter().position(|it| it == name).unwrap();
        made.rows.iter().map(|row| row.numbers[at]).collect()
    }
}

fn journal() -> ListAccountsRequest {
    ListAccountsRequest {
        site_id: "hall".into(),
        journal: true,
        limit: 3,
        ..Default::default()
    }
}

pub(super) fn to_balance(amount: u64) -> Value {
    merged(part("bob", amount), json!({"to_balance": true}))
}

#[test]
fn a_split_transfer_is_booked_whole_or_not_at_all_and_only_once() {
    let mut club = treasury();
    club.enrol("carl", monthly());
    club.enrol("kid", json!({"terms": {"payer_id": "bob"}}));
    let before = club.site_entries();
    for (second, rule) in [
        (part("alice", 1), "bank.member"),
        (part("kid", 1), "membership.payer"),
        (part("bob", 1), "bank.booking"),
        (part("carl", 0), "account.amount"),
        (part("carl", u64::MAX), "account.amount"),
        (to_balance(1), "account.terms"),
    ] {
        let split = json!({"parts": [part("bob", 3_100), second]});
        let split = booking("t1", "2027-01-14", split);
        assert_eq!(club.says(OPERATOR, "bank.book", &split), rule);
    }
    assert_eq!(club.site_entries(), before);

    club.set_terms(json!({}));
    let parts = [part("bob", 3_100), part("carl", 1_000), to_balance(500)];
    club.book("t1", "2027-01-14", json!({"parts": parts, "fee": 35}));
    assert_eq!([club.unpaid("bob"), club.unpaid("carl")], [[0], [2_100]]);
    assert_eq!(club.first().paid_on, "2027-01-14");
    assert_eq!(club.bobs().balance, 500);
    assert_eq!(
        ["asset:bank", "expense:bank-fees"].map(|name| club.booked(name)),
        [4_565, 35]
    );
    for (name, again) in [
        ("bank.book", booking("t1", "2027-01-15", json!({}))),
        ("dues.transfer", merged(part("bob", 1), json!({"id": "t1"}))),
    ] {
        assert_eq!(club.says(OPERATOR, name, &again), "dues.transfer");
    }
}

#[test]
fn what_no_bank_can_have_booked_is_refused() {
    let mut euros = treasury();
    for (more, rule) in [
        (json!({"booked_on": "2027-01-21"}), "dues.until"),
        (json!({"returned": true}), "dues.returned"),
        (json!({"parts": []}), "bank.booking"),
        (json!({"sender": 65_536}), "bank.booking"),
        (json!({"fee_invoice_id": "bob.0001"}), "bank.booking"),
        (json!({"fee": 1, "charge_fee": true}), "bank.fee"),
        (json!({"fee": u64::MAX}), "account.amount"),
    ] {
        let wrong = booking("t1", "2027-01-14", more);
        assert_eq!(euros.says(OPERATOR, "bank.book", &wrong), rule);
    }
    let plain = booking("t1", "2027-01-14", json!({}));
    assert_eq!(club().says(OPERATOR, "bank.book", &plain), "bank.currency");
}

#[test]
fn undoing_an_import_restores_books_invoices_and_the_day_of_the_statement() {
    for mut club in [treasury(), busy_club()] {
        club.set_terms(json!({}));
        club.enrol("dora", monthly());
        let until = |day| json!({"site_id": "hall", "until": day});
        club.does(OPERATOR, "dues.statement", until("2027-01-05"));
        let all = |club: &Federation| {
            // Of Bob's invoice, which stays paid in part, the sats are rounded anew.
            let sats = club.balance("asset:dues:dora");
            let unpaid = ["bob", "dora"].map(|id| (club.unpaid(id), club.record(id).credit_amount));
            let imports = club.bank(json!({})).imports;
            (
                club.site_books(),
                sats,
                unpaid,
                imports,
                club.statement_until(),
            )
        };
        let before = all(&club);
        let parts = [part("bob", 1_000), part("dora", 4_000), to_balance(500)];
        let split = json!({"import_ms": 7, "parts": parts, "fee": 35});
        let back = json!({"import_ms": 7, "parts": [part("dora", 4_000)], "returned": true});
        club.book("a", "2027-01-10", split.clone());
        club.book("b", "2027-01-12", back);
        club.does(OPERATOR, "dues.statement", until("2027-01-14"));
        let import = club.bank(json!({})).imports.remove(0);
        assert_eq!(
            (import.count, import.total, &*import.from_on, &*import.to_on),
            (2, 1_500, "2027-01-10", "2027-01-12")
        );

        let first = undoing("a", "2027-01-10");
        assert_eq!(club.says(OPERATOR, "bank.undo", &first), "dues.returned");
        club.unbook("b", "2027-01-12");
        club.unbook("a", "2027-01-10");
        assert_eq!(all(&club), before);
        assert_eq!(club.says(OPERATOR, "bank.undo", &first), "bank.booking");
        club.book("a", "2027-01-10", split);
    }
}

#[test]
fn an_undone_payment_opens_the_invoice_that_it_paid_and_not_a_later_one() {
    let mut club = treasury();
    club.book("wrong", "2027-01-14", json!({}));
    club.sleep_to("2027-01-22", 9);
    club.does(OPERATOR, "debit.start", debit("2027-01-25", &["bob.0002"]));
    club.sleep_to("2027-01-26", 9);
    club.book("debit", "2027-01-25", json!({}));
    club.unbook("wrong", "2027-01-14");
    assert_eq!(club.unpaid("bob"), [3_100, 0]);
    assert!(club.first().is_collectable());
}

#[test]
fn money_for_a_disputed_invoice_waits_as_credit() {
    let mut club = treasury();
    club.does(BOB, "dues.dispute", json!({"invoice_id": "bob.0001"}));
    club.book("t1", "2027-01-14", json!({}));
    assert_eq!(club.record("bob").credit_amount, 3_100);
    club.unbook("t1", "2027-01-14");
    assert_eq!(
        (club.first().state(), club.record("bob").credit_amount),
        (DuesState::Disputed, 0)
    );
}

#[test]
fn a_former_club_cannot_reach_a_member_who_has_moved() {
    let mut club = treasury();
    club.book("t1", "2027-01-14", json!({}));
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    club.sleep_to("2027-02-02", 9);
    let yard = merged(merged(rules(), in_euros()), json!({"site_id": "yard"}));
    club.does(OTTO, "club.set", json!({"club": yard}));
    let yearly = json!({"site_id": "yard", "plan_id": "year"});
    club.does(BOB, "membership.apply", yearly);
    let taken = json!({"member_id": "bob", "site_id": "yard", "terms": {"plan_id": "year"}});
    club.does(OTTO, "membership.set", taken);
    let back = booking("t2", "2027-02-01", json!({"returned": true}));
    for (name, json, rule) in [
        (
            "bank.book",
            booking("t3", "2027-02-01", json!({})),
            "bank.member",
        ),
        ("bank.book", back, ""),
        (
            "debit.start",
            debit("2027-02-10", &["bob.0002"]),
            "debit.invoice",
        ),
    ] {
        assert_eq!(club.says(OPERATOR, name, &json), rule);
    }
    assert_eq!(club.unpaid("bob"), [0, 12_000]);
    assert_eq!(club.file("bob").invoices[0].number, "2027-0001");
}

#[test]
fn only_the_clubs_own_people_book_and_read() {
    let mut club = busy_club();
    for (name, json) in requests() {
        for seed in [OTTO, ALICE, BOB] {
            assert_ne!(club.says(seed, name, &json), "", "{name}");
        }
        club.does(OPERATOR, name, json);
    }
    let request = GetBankRequest {
        site_id: "hall".into(),
        ..Default::default()
    };
    for (seed, may) in [(OPERATOR, true), (ALICE, false), (BOB, false)] {
        let reader = reader_of(&club, seed);
        assert_eq!(query::bank(&club.state, &reader, &request).is_ok(), may);
        for member_id in ["", "bob"] {
            let request = ListAccountsRequest {
                member_id: member_id.into(),
                ..journal()
            };
            assert_eq!(query::accounts(&club.state, &reader, &request).is_ok(), may);
        }
    }
}

#[test]
fn a_payment_is_reported_on_the_banks_day_with_and_without_bitcoin() {
    let with_bitcoin = club_with(in_euros(), json!({"plan_id": "year"}));
    for mut club in [treasury(), with_bitcoin] {
        club.sleep_to("2027-02-03", 9);
        let owed = club.column("balances", "2027-01", "dues_open_EUR")[0];
        club.book("t1", "2027-01-29", json!({"parts": [part("bob", 2_000)]}));
        club.book("t2", "2027-02-02", json!({"parts": [part("bob", 333)]}));
        for name in ["dues_paid_EUR", "dues_at_the_bank_EUR"] {
            assert_eq!(club.column("income", "2027-02", name), [2_000, 333]);
            assert_eq!(club.column("income", "2027-01", name), [2_000]);
        }
        let open = club.column("balances", "2027-01", "dues_open_EUR");
        assert_eq!(open, [owed - 2_000]);
        club.unbook("t1", "2027-01-29");
        assert_eq!(club.column("income", "2027-02", "dues_paid_EUR"), [0, 333]);
    }
}

#[test]
fn bookings_and_entries_come_in_pages_without_a_gap() {
    let mut club = treasury();
    let cent = json!({"parts": [part("bob", 1)]});
    club.book("early", "2027-01-09", cent.clone());
    club.book("late", "2027-01-12", cent.clone());
    let numbers = Vec::from_iter(club.site_entries().iter().map(|it| it.number));
    assert_eq!(numbers, [1, 2, 3, 4, 5]);

    let ids = Vec::from_iter((0..1_001).map(|count| format!("t{count:04}")));
    let all = ids.iter().map(|id| booking(id, "2027-01-10", cent.clone()));
    club.do_all("bank.book", all);
    let days = json!({"from_on": "2027-01-10", "to_on": "2027-01-11"});
    let first = club.bank(days.clone());
    let second = club.bank(merged(days, json!({"after": first.next})));
    let found = first.bookings.iter().chain(&second.bookings);
    assert!(found.map(|it| &it.id).eq(&ids));
    assert_eq!((second.bookings.len(), &*second.next), (1, ""));
}

impl Federation {
    /// So many in each block that none is deferred.
    pub(super) fn do_all(&mut self, name: &str, all: impl Iterator<Item = Value>) {
        let all = Vec::from_iter(all.map(|json| self.written(OPERATOR, name, &json)));
        for actions in all.chunks(125) {
            let receipts = self.block(actions);
            let done = receipts.iter().filter(|it| it.refusal.is_none());
            assert_eq!(done.count(), actions.len());
        }
    }
}

#[test]
fn a_club_remembers_its_last_eight_layouts() {
    let mut club = treasury();
    for layout in ["a", "b", "c", "d", "e", "f", "g", "h", "a", "i"] {
        club.does(OPERATOR, "bank.columns", columns(layout));
    }
    let kept = club.bank(json!({})).columns;
    assert_eq!(
        String::from_iter(kept.into_iter().map(|it| it.layout)),
        "iahgfedc"
    );
}

#[test]
fn an_opening_balance_is_taken_back_only_as_it_was_given() {
    let mut club = treasury();
    club.set_terms(json!({}));
    let open = |amount: u64, owes: bool, undo: bool| {
        of_bob(json!({"amount": amount, "owes": owes, "undo": undo}))
    };
    for (json, rule) in [
        (open(700, true, true), "account.opening"),
        (open(700, true, false), ""),
        (open(701, true, true), "account.opening"),
        (open(700, false, true), "account.opening"),
        (open(700, true, true), ""),
        (open(700, true, true), "account.opening"),
        (open(300, false, false), ""),
    ] {
        assert_eq!(club.says(OPERATOR, "account.open", &json), rule, "{json}");
    }
    assert_eq!(
        (club.bobs().balance, club.booked("equity:opening")),
        (300, 300)
    );
}

#[test]
fn an_invoice_from_before_there_were_numbers_stays_as_it_was() {
    let club = Federation::switched("paid invoice");
    let invoice = club.file("carl").invoices.remove(0);
    let new = [&invoice.number, &invoice.issued_on, &invoice.paid_on];
    assert_eq!(
        (invoice.state(), new),
        (DuesState::Paid, [&String::new(); 3])
    );
}
