//! Machine m1 as a fridge. The bar costs €2.50, and has a deposit of €0.15.

use dctrl_ledger::query;
use dctrl_proto::account::{UNDO_MS, books};
use dctrl_proto::v1::{BasketLine, MachineHeartbeat, MachineReport, SaleCharge};
use serde_json::{Value, json};

use super::hall;
use crate::common::{Federation, MACHINE, OPERATOR, OTHER_MACHINE};
use crate::fobs::{id, tap};
use crate::sites::{BOB, OTTO};

pub(crate) fn bars(count: u32) -> BasketLine {
    BasketLine {
        slot: "A2".into(),
        product_id: "bar".into(),
        count,
        price: 250,
        deposit: 15,
        returned: false,
    }
}

fn empties(count: u32) -> BasketLine {
    BasketLine {
        returned: true,
        ..bars(count)
    }
}

pub(super) fn fridge(terms: Value) -> Federation {
    let mut all = hall(terms);
    all.beat(None);
    let deposit = json!({"currency": "EUR", "minor_units": 15});
    all.does(
        OPERATOR,
        "product.packaging",
        json!({"product_id": "bar", "deposit": deposit}),
    );
    all
}

impl Federation {
    pub(crate) fn beat(&mut self, allowance_ms: Option<u64>) {
        let heartbeat = MachineHeartbeat {
            machine_id: "m1".into(),
            incarnation: self.incarnation(),
            nonce: vec![7; 16],
            ready: true,
            is_fridge: true,
            allowance_ms,
            ..Default::default()
        };
        self.submit(MACHINE, &heartbeat).unwrap();
    }

    pub(super) fn charge(&self, sale_id: &str, lines: &[BasketLine]) -> SaleCharge {
        tap(1).charge(&self.cluster, &"m1".into(), sale_id, lines.to_vec())
    }

    pub(super) fn sell(&mut self, sale_id: &str, lines: &[BasketLine]) -> String {
        self.submit(MACHINE, &self.charge(sale_id, lines))
            .err()
            .unwrap_or_default()
            .rule
    }

    pub(super) fn tell(&mut self, report: MachineReport) {
        let report = MachineReport {
            machine_id: "m1".into(),
            incarnation: self.incarnation(),
            number: query::machine(&self.state, &"m1".into())
                .unwrap()
                .last_report_number
                + 1,
            sensor: "sale".into(),
            observed_at_ms: self.now_ms,
            ..report
        };
        self.submit(MACHINE, &report).unwrap();
    }

    pub(super) fn bars_left(&self) -> u32 {
        query::slots(&self.state, &"m1".into())[1].stock
    }
}

/// One of each action on site accounts and fridges, all of which would be carried out now.
pub(crate) fn account_actions() -> (Federation, [dctrl_proto::v1::SignedAction; 13]) {
    let in_euros = json!({"currency": "EUR", "decimals": 2});
    let mut all = crate::clubs::club_with(in_euros, json!({"plan_id": "year"}));
    all.share_with_bob(&crate::common::payouts::stranger(1));
    all.set_terms(json!({}));
    all.pay_in(1_000);
    all.fill_tab(2_000);
    assert_eq!(crate::fobs::give(&mut all, OPERATOR, "hall", "bob", 1), "");
    all.beat(None);
    assert_eq!(all.sell("s1", &[bars(1)]), "");
    let (cent, terms) = (
        super::of_bob(json!({"amount": 1})),
        json!({"site_id": "hall", "currency": "EUR"}),
    );
    let charge = json!(all.charge("s2", &[bars(1)]));
    let actions = [
        (
            BOB,
            "account.convert",
            json!({"site_id": "hall", "amount": 100}),
        ),
        (
            OPERATOR,
            "account.correct",
            super::of_bob(json!({"amount": 1, "reason": "flat"})),
        ),
        (OPERATOR, "account.deposit", cent.clone()),
        (
            OPERATOR,
            "account.limit",
            super::of_bob(json!({"credit_limit": 1})),
        ),
        (OPERATOR, "account.open", cent.clone()),
        (
            BOB,
            "account.pay_dues",
            json!({"member_id": "bob", "amount": 1}),
        ),
        (OPERATOR, "account.pay_share", cent),
        (OPERATOR, "account.terms", json!({"terms": terms})),
        (
            OPERATOR,
            "barcode.dismiss",
            json!({"machine_id": "m1", "barcode": "12345670"}),
        ),
        (
            OPERATOR,
            "product.packaging",
            json!({"product_id": "bar", "barcodes": ["12345670"]}),
        ),
        (MACHINE, "sale.charge", charge),
        (
            BOB,
            "sale.take",
            json!({"machine_id": "m1", "sale_id": "s3", "lines": [bars(1)]}),
        ),
        (
            BOB,
            "sale.undo",
            json!({"machine_id": "m1", "sale_id": "s1"}),
        ),
    ];
    let actions = actions.map(|(seed, name, json)| all.written(seed, name, &json));
    (all, actions)
}

#[test]
fn several_items_are_paid_once_at_no_more_than_the_price_that_was_seen() {
    let mut all = fridge(json!({}));
    assert_eq!(
        all.sell(
            "s1",
            &[BasketLine {
                price: 200,
                ..bars(1)
            }]
        ),
        "sale.price"
    );
    assert_eq!(all.sell("s1", &[bars(4)]), "account.balance");
    assert_eq!(
        [(); 2].map(|()| all.sell(
            "s1",
            &[BasketLine {
                price: 999,
                ..bars(2)
            }]
        )),
        ["", "sale.booked"]
    );
    assert_eq!(
        (all.bobs().balance, all.bobs().deposits, all.bars_left()),
        (470, 30, 3)
    );
    assert_eq!(all.booked(books::SALES), -500);
}

#[test]
fn a_fobs_proof_is_for_one_sale_at_one_machine() {
    let mut all = fridge(json!({}));
    let seen = all.charge("s1", &[bars(1)]);
    assert!(all.submit(OTHER_MACHINE, &seen).is_err());
    let copied = SaleCharge {
        sale_id: "s2".into(),
        ..seen
    };
    assert_eq!(all.submit(MACHINE, &copied).unwrap_err().rule, "fob.proof");
    all.does(BOB, "fob.revoke", id(1));
    assert_eq!(all.sell("s3", &[bars(1)]), "fob.revoked");
    assert_eq!(all.bobs().balance, 1_000);
}

#[test]
fn nobody_gets_back_more_deposit_than_they_paid() {
    let mut all = fridge(json!({}));
    assert_eq!(all.sell("s1", &[empties(1)]), "sale.deposit");
    assert_eq!(
        [all.sell("s2", &[bars(2)]), all.sell("s3", &[empties(9)])],
        ["", ""]
    );
    assert_eq!(
        (all.bobs().balance, all.bobs().deposits, all.bars_left()),
        (500, 0, 3)
    );
    all.does(
        BOB,
        "sale.undo",
        json!({"machine_id": "m1", "sale_id": "s2"}),
    );
    assert!(
        all.bobs().balance <= 1_000,
        "an undo must not pay the deposit back again"
    );
}

#[test]
fn the_buyer_can_undo_for_five_minutes_and_the_treasurer_later() {
    let mut all = fridge(json!({}));
    let sale = |id: &str| json!({"machine_id": "m1", "sale_id": id});
    let take = |id: &str| json!({"machine_id": "m1", "sale_id": id, "lines": [bars(1)]});
    all.does(BOB, "sale.take", take("s1"));
    all.does(BOB, "sale.take", take("s2"));
    assert_eq!(
        [OTTO, BOB, BOB].map(|who| all.says(who, "sale.undo", &sale("s1"))),
        ["sale", "", "sale.undone"]
    );
    all.wait(UNDO_MS);
    assert_eq!(
        [BOB, OPERATOR].map(|who| all.says(who, "sale.undo", &sale("s2"))),
        ["sale.late", ""]
    );
    assert_eq!(
        (
            all.bobs().balance,
            all.bars_left(),
            all.booked(books::SALES)
        ),
        (1_000, 5, 0)
    );
}

#[test]
fn a_fridge_sells_what_somebody_holds_whatever_the_count_says() {
    let mut all = fridge(json!({"credit_limit": 5_000}));
    assert_eq!(all.sell("s1", &[bars(7)]), "");
    assert_eq!(all.bars_left(), 0);
}

#[test]
fn an_unknown_barcode_is_noted_until_a_product_has_it() {
    let mut all = fridge(json!({}));
    let unknown = |all: &Federation| {
        let last = all.emitted.iter().rev().find_map(|body| match &body.event {
            Some(dctrl_proto::v1::bus_body::Event::Condition(it)) => {
                Some(it.unknown_barcodes.clone())
            }
            _ => None,
        });
        last.unwrap()
    };
    for code in ["4029764001807", "4029764001807", "12345670"] {
        all.tell(MachineReport {
            unknown_barcode: code.into(),
            ..Default::default()
        });
    }
    assert_eq!(unknown(&all).len(), 2);
    all.does(
        OPERATOR,
        "product.packaging",
        json!({"product_id": "bar", "barcodes": ["4029764001807"]}),
    );
    all.does(
        OPERATOR,
        "barcode.dismiss",
        json!({"machine_id": "m1", "barcode": "12345670"}),
    );
    assert_eq!(unknown(&all), [""; 0]);
    let twin = json!({"product_id": "mate", "barcodes": ["4029764001807"]});
    assert_eq!(
        all.says(OPERATOR, "product.packaging", &twin),
        "barcode.taken"
    );
}

#[test]
fn a_guest_gets_no_deposit_back() {
    let mut all = fridge(json!({}));
    all.prices();
    let quote = |basket: &[BasketLine]| json!({"machine_id": "m1", "slot": "A2", "basket": basket});
    assert_eq!(
        all.says(MACHINE, "vend.quote", &quote(&[bars(2), empties(1)])),
        "sale.returned"
    );
    all.does(MACHINE, "vend.quote", quote(&[bars(2)]));
}
