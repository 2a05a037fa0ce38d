//! Site accounts at the hall, in euros. Bob has fob 1.

pub(crate) mod fridge;
mod offline;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::{
    AccountList, EntryKind, ListAccountsRequest, MailKind, Outcome, SiteAccount, VendState,
};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, MACHINE, OPERATOR};
use crate::fobs::{give, tap};
use crate::sites::{BOB, OTTO};

pub(crate) fn of_bob(more: Value) -> Value {
    merged(json!({"site_id": "hall", "member_id": "bob"}), more)
}

impl Federation {
    pub(crate) fn set_terms(&mut self, more: Value) {
        let terms = merged(
            json!({"site_id": "hall", "currency": "EUR", "offline_hours": 72}),
            more,
        );
        self.does(OPERATOR, "account.terms", json!({"terms": terms}));
    }

    /// Bob gets a tenth of the hall's sales.
    pub(crate) fn share_with_bob(&mut self, address: &str) {
        let share = json!({"member_id": "bob", "per_mille": 100, "address": address});
        let terms = json!({
            "kind": "RevenueShare", "site_id": "hall", "title": "m1",
            "federation_per_mille": 900, "shares": [share],
        });
        let id = self.makes(OPERATOR, "contract.propose", json!({"terms": terms}));
        let digest = self
            .outputs()
            .into_iter()
            .find_map(|body| match body.event {
                Some(dctrl_proto::v1::bus_body::Event::Contract(it)) => {
                    it.proposed.map(|it| hex::encode(it.digest))
                }
                _ => None,
            });
        let sign = json!({"contract_id": id, "version": 1, "digest": digest});
        for who in [OPERATOR, BOB, OTTO] {
            self.says(who, "contract.sign", &sign);
        }
    }

    pub(crate) fn pay_in(&mut self, cents: u64) {
        self.does(
            OPERATOR,
            "account.deposit",
            of_bob(json!({"amount": cents})),
        );
    }

    fn accounts(&self, reader: &Reader, member: &str) -> Result<AccountList, String> {
        let request = ListAccountsRequest {
            site_id: "hall".into(),
            member_id: member.into(),
            ..Default::default()
        };
        query::accounts(&self.state, reader, &request).map_err(|refusal| refusal.rule)
    }

    pub(crate) fn bobs(&self) -> SiteAccount {
        self.accounts(&Reader::Officer, "bob")
            .unwrap()
            .accounts
            .remove(0)
    }

    /// One of the hall's own accounts: debits less credits.
    pub(crate) fn booked(&self, name: &str) -> i64 {
        let books = self.accounts(&Reader::Officer, "").unwrap().books;
        books.iter().find(|it| it.account == name).unwrap().amount
    }

    /// Bob buys the bar for €2.50 with his phone.
    pub(crate) fn buy_bar(&mut self, outcome: Outcome) -> String {
        let quote =
            json!({"machine_id": "m1", "slot": "A2", "member_id": "bob", "from_account": true});
        self.heartbeat(true);
        let action = self.written(BOB, "vend.quote", &quote);
        let receipt = self.block(&[action]).remove(0);
        if receipt.refusal.is_none() {
            self.finish(&self.vend(&receipt.subject), outcome);
        }
        receipt.refusal.unwrap_or_default().rule
    }
}

/// Bob has €10.
fn hall(terms: Value) -> Federation {
    let mut all = club();
    all.set_terms(terms);
    all.pay_in(1_000);
    assert_eq!(give(&mut all, OPERATOR, "hall", "bob", 1), "");
    all
}

#[test]
fn euros_stay_euros_and_never_touch_the_books_in_sats() {
    use dctrl_proto::account::books;
    let mut all = hall(json!({}));
    let in_sats = query::balances(&all.state, "");
    all.wait(24 * HOUR);
    assert_eq!(
        [Outcome::Dispensed, Outcome::Failed].map(|it| all.buy_bar(it)),
        ["", ""]
    );
    assert_eq!(all.bobs().balance, 750);
    assert_eq!(
        [books::CASH, books::SALES, books::HELD].map(|name| all.booked(name)),
        [1_000, -250, 0]
    );
    assert_eq!(query::balances(&all.state, ""), in_sats);
    let statement = all
        .accounts(&Reader::Staff("bob".into()), "bob")
        .unwrap()
        .entries;
    assert_eq!(
        statement
            .iter()
            .map(|it| (it.kind(), it.change(), it.balance))
            .collect::<Vec<_>>(),
        [
            (EntryKind::Refund, 250, 750),
            (EntryKind::Purchase, -250, 500),
            (EntryKind::Purchase, -250, 750),
            (EntryKind::Cash, 1_000, 1_000)
        ]
    );
}

#[test]
fn credit_and_the_daily_limit_bound_what_a_member_spends() {
    let mut all = hall(json!({"credit_limit": 250, "day_limit": 750}));
    let mut buy = || all.buy_bar(Outcome::Dispensed);
    assert_eq!([buy(), buy(), buy(), buy()], ["", "", "", "account.day"]);
    all.wait(24 * HOUR);
    all.does(
        OPERATOR,
        "account.limit",
        of_bob(json!({"credit_limit": 0})),
    );
    assert_eq!(
        [(); 2].map(|()| all.buy_bar(Outcome::Dispensed)),
        ["", "account.balance"]
    );
    all.does(OPERATOR, "account.limit", of_bob(json!({})));
    assert_eq!(all.buy_bar(Outcome::Dispensed), "");
    assert_eq!(all.bobs().balance, -250);
}

#[test]
fn a_balance_has_a_daily_limit_unless_the_site_chooses_none() {
    let mut all = hall(json!({}));
    all.pay_in(50_000);
    let price = json!({"price_fiat": {"currency": "EUR", "minor_units": 5_000}});
    let product = json!({"id": "bar", "name": "Bar", "price": price});
    all.does(
        OPERATOR,
        "product.set",
        json!({"product": product, "expected_version": 1}),
    );
    assert_eq!(
        [(); 3].map(|()| all.buy_bar(Outcome::Dispensed)),
        ["", "", "account.day"]
    );
    all.set_terms(json!({"no_day_limit": true}));
    assert_eq!(all.buy_bar(Outcome::Dispensed), "");
}

#[test]
fn only_the_sites_cashiers_book_and_read_and_only_for_its_own_people() {
    let mut all = hall(json!({}));
    let amount = of_bob(json!({"amount": 5}));
    let correction = merged(amount.clone(), json!({"reason": "flat", "subtract": true}));
    for (name, json) in [
        ("account.deposit", &amount),
        ("account.open", &amount),
        ("account.correct", &correction),
    ] {
        for who in [BOB, OTTO, ALICE] {
            assert_ne!(all.says(who, name, json), "", "{name} by {who}");
        }
        assert_eq!(
            all.says(
                OPERATOR,
                name,
                &merged(json.clone(), json!({"member_id": "otto"}))
            ),
            "account.member"
        );
        all.does(OPERATOR, name, json.clone());
    }
    assert_eq!(all.bobs().balance, 1_005);
    assert_eq!(
        all.says(OPERATOR, "account.open", &amount),
        "account.opening"
    );
    assert_eq!(
        all.says(OPERATOR, "account.correct", &amount),
        "account.reason"
    );
    assert!(all.accounts(&Reader::Staff("otto".into()), "bob").is_err());
    let terms = json!({"terms": {"site_id": "hall", "currency": "USD"}});
    assert_eq!(
        all.says(OPERATOR, "account.terms", &terms),
        "account.currency"
    );
    all.set_terms(json!({"self_service": true}));
    all.does(BOB, "account.deposit", amount.clone());
    assert_ne!(
        all.says(
            BOB,
            "account.deposit",
            &merged(amount, json!({"paid_out": true}))
        ),
        ""
    );
}

#[test]
fn a_bank_transfer_is_booked_once() {
    let mut all = hall(json!({}));
    let transfer = of_bob(json!({"amount": 500, "by_bank": true, "transfer_id": "t1"}));
    assert_eq!(
        [(); 2].map(|()| all.says(OPERATOR, "account.deposit", &transfer)),
        ["", "dues.transfer"]
    );
    let as_dues = json!({"member_id": "bob", "amount": 500, "id": "t1"});
    assert_eq!(
        all.says(OPERATOR, "dues.transfer", &as_dues),
        "dues.transfer"
    );
}

#[test]
fn a_low_balance_orders_one_email_which_a_top_up_withdraws() {
    let mut all = hall(json!({"low_balance": 600}));
    all.post();
    all.buy_bar(Outcome::Dispensed);
    assert_eq!(all.post(), []);
    all.buy_bar(Outcome::Dispensed);
    all.pay_in(250);
    assert_eq!(all.post(), []);
    all.buy_bar(Outcome::Dispensed);
    assert_eq!(all.post(), [MailKind::LowBalance]);
    all.buy_bar(Outcome::Dispensed);
    assert_eq!(all.post(), []);
}

#[test]
fn a_member_tops_up_with_sats_of_her_own_and_not_with_credit() {
    let mut all = hall(json!({}));
    let convert = json!({"site_id": "hall", "amount": 500});
    all.does(
        OPERATOR,
        "tab.limit",
        json!({"member_id": "bob", "credit_limit_sats": 5_000}),
    );
    all.prices();
    assert_ne!(all.says(BOB, "account.convert", &convert), "");
    all.fill_tab(2_000);
    assert_eq!(
        all.says(
            BOB,
            "account.convert",
            &merged(convert.clone(), json!({"price_sats_max": 800}))
        ),
        "vend.price"
    );
    all.does(BOB, "account.convert", convert);
    assert_eq!(
        (all.bobs().balance, all.balance("liability:tab:bob")),
        (1_500, -2_000 + 826)
    );
}

#[test]
fn a_fob_pays_from_the_account_first_and_then_from_the_tab() {
    let mut all = hall(json!({}));
    all.fill_tab(20_000);
    all.does(BOB, "fob.set", crate::fobs::sums(9, 0));
    all.does(
        OPERATOR,
        "account.deposit",
        of_bob(json!({"amount": 700, "paid_out": true})),
    );
    for balances in [(50, -20_000), (50, -20_000 + 414)] {
        let vend = tap_for_bar(&mut all);
        all.finish(&vend, Outcome::Dispensed);
        assert_eq!(
            (all.bobs().balance, all.balance("liability:tab:bob")),
            balances
        );
    }
}

fn tap_for_bar(all: &mut Federation) -> dctrl_proto::v1::Vend {
    all.prices();
    let id = all.makes(
        MACHINE,
        "vend.quote",
        json!({"machine_id": "m1", "slot": "A2"}),
    );
    all.submit(MACHINE, &tap(1).pay(&all.cluster, &id, None, None))
        .unwrap();
    all.vend(&id)
}

#[test]
fn bitcoin_that_arrives_for_a_vend_which_an_account_has_paid_goes_to_the_tab() {
    let mut all = hall(json!({}));
    let vend = tap_for_bar(&mut all);
    all.finish(&vend, Outcome::Dispensed);
    all.pay(&vend, 9, 1_500);
    all.tip(110);
    assert_eq!(all.state_of(&vend), VendState::Dispensed);
    assert_eq!(
        (all.bobs().balance, all.balance("liability:tab:bob")),
        (750, -1_500)
    );
}
