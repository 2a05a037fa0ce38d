//! What machines report: coins, notes and alarms.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Condition, GetReportRequest, MailKind, Outcome, ReportKind, Vend, VendQuote, VendState,
};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged};
use crate::common::{Federation, MACHINE, NODES, OPERATOR, STAFF};
use crate::fobs::{give, id, tap};
use crate::sites::{BOB, grant, two_sites};

pub(crate) fn report(all: &mut Federation, more: Value) {
    let number = query::machine(&all.state, &"m1".into())
        .unwrap()
        .last_report_number
        + 1;
    all.does(MACHINE, "machine.report", merged(json!({"machine_id": "m1", "incarnation": 1, "number": number, "sensor": "x", "observed_at_ms": all.now_ms}), more));
}

fn coin(all: &mut Federation, vend: &Vend, taken: u32) {
    report(
        all,
        json!({"cash": {"currency": "EUR", "taken": taken, "vend_id": vend.id}}),
    );
}

/// Of 2.50 euros.
fn price(all: &mut Federation) -> Vend {
    all.prices();
    let id = all
        .submit(
            MACHINE,
            &VendQuote {
                machine_id: "m1".into(),
                slot: "A2".into(),
                ..VendQuote::default()
            },
        )
        .unwrap();
    all.vend(&id)
}

pub(crate) fn condition(all: &Federation, reader: &Reader) -> Option<Condition> {
    query::machines(&all.state, reader, 1, "", &"m1".into(), 0)
        .rows
        .remove(0)
        .condition
}

/// Inside, sold, owed.
fn sums(all: &Federation) -> (i64, u64, u64) {
    let it = condition(all, &Reader::Officer)
        .unwrap()
        .cash
        .pop()
        .unwrap_or_default();
    (it.inside, it.sold, it.owed)
}

fn change(all: &Federation) -> Vec<u64> {
    all.emitted
        .iter()
        .filter_map(|body| match &body.event {
            Some(Event::Change(order)) => Some(order.amount),
            _ => None,
        })
        .collect()
}

#[test]
fn coins_buy_and_change_is_owed_until_it_is_out_and_no_satoshi_moves() {
    let mut all = Federation::new();
    for outcome in [Outcome::Dispensed, Outcome::Failed] {
        let vend = price(&mut all);
        coin(&mut all, &vend, 200);
        assert_eq!(all.state_of(&vend), VendState::Reserved);
        coin(&mut all, &vend, 100);
        all.finish(&vend, outcome);
    }
    assert_eq!(
        (change(&all), sums(&all)),
        (vec![50, 50, 250], (600, 250, 350))
    );
    report(&mut all, json!({"cash": {"currency": "EUR", "given": 340}}));
    assert_eq!(sums(&all), (260, 250, 10));
    assert_eq!(query::balances(&all.state, ""), []);

    let count = json!({"machine_id": "m1", "currency": "EUR", "counted": 200, "left": 50});
    assert_eq!(all.says(STAFF, "cash.count", &count), "cash.reason");
    all.does(
        STAFF,
        "cash.count",
        merged(count, json!({"reason": "a token"})),
    );
    assert_eq!(
        (
            sums(&all),
            condition(&all, &Reader::Officer).unwrap().cash[0].difference
        ),
        ((50, 250, 0), -60)
    );
    let asked = GetReportRequest {
        kind: ReportKind::Cash.into(),
        ..GetReportRequest::default()
    };
    let row = query::report(&all.state, asked).unwrap().rows.remove(0);
    assert_eq!(
        (row.labels.join(" "), row.numbers),
        ("2027-01 m1 EUR".into(), vec![250, 150, -60])
    );
    assert_eq!(condition(&all, &Reader::Member("alice".into())), None);
}

#[test]
fn nothing_comes_out_for_who_has_gone() {
    let mut all = Federation::new();
    let vend = price(&mut all);
    report(
        &mut all,
        json!({"observed_at_ms": 1, "cash": {"currency": "EUR", "taken": 500, "vend_id": vend.id}}),
    );
    coin(&mut all, &vend, 250);
    all.finish(&vend, Outcome::Unknown);
    all.does(
        OPERATOR,
        "vend.resolve",
        json!({"vend_id": vend.id, "outcome": "Credited", "reason": "stuck"}),
    );
    assert_eq!((change(&all), sums(&all)), (vec![], (750, 0, 750)));
    let [left, cancelled] = [(); 2].map(|()| price(&mut all));
    coin(&mut all, &left, 100);
    coin(&mut all, &cancelled, 20);
    all.wait(300_000);
    all.does(MACHINE, "vend.cancel", json!({"vend_id": cancelled.id}));
    all.wait(HOUR);
    assert_eq!((change(&all), sums(&all)), (vec![20], (870, 0, 870)));
}

#[test]
fn a_price_in_sats_takes_no_coins() {
    let mut all = Federation::new();
    let vend = all.guest_quote();
    coin(&mut all, &vend, 2_000);
    assert_eq!(
        (change(&all), all.state_of(&vend)),
        (vec![2_000], VendState::Reserved)
    );
}

#[test]
#[ignore = "simulation"]
fn coins_a_fob_and_bitcoin_in_any_order_lose_no_cent() {
    pay_in_each_order(1);
}

#[test]
#[ignore = "simulation"]
fn coins_a_fob_and_bitcoin_in_every_seventh_order_lose_no_cent() {
    pay_in_each_order(7);
}

fn pay_in_each_order(step: usize) {
    let orders = crate::common::merges(&[2, 2, 1, 1]).into_iter();
    for (round, order) in orders.enumerate().step_by(step) {
        let mut all = two_sites();
        all.fill_tab(9_000);
        give(&mut all, OPERATOR, "hall", "bob", 1);
        all.does(BOB, "fob.set", merged(id(1), json!({"day_sats": 9_000})));
        let (vend, mut paid) = (price(&mut all), None);
        for step in &order {
            match (step, &paid) {
                (0, _) => coin(&mut all, &vend, 200),
                (1, None) => paid = Some(all.pay(&vend, 1, vend.price_sats.0 >> (round % 2))),
                (1, Some(paid)) => all.see(&NODES, &crate::common::absent(paid)),
                (2, _) => {
                    drop(all.submit(MACHINE, &tap(1).pay(&all.cluster, &vend.id, None, None)))
                }
                _ => all.heartbeat(false),
            }
        }
        if all.state_of(&vend) == VendState::Dispatched {
            all.finish(&vend, Outcome::Dispensed);
        }
        all.wait(HOUR);
        let (vend, (inside, sold, owed)) = (all.vend(&vend.id), sums(&all));
        assert_eq!((inside, sold + owed), (400, 400), "{order:?}");
        assert_eq!(
            sold == 250,
            vend.is_paid_in_cash() && vend.state() == VendState::Dispensed,
            "{order:?}"
        );
    }
}

#[test]
fn an_alarm_that_comes_and_goes_is_mailed_once_and_a_reset_forgets_it() {
    let mut all = club();
    grant(&mut all, OPERATOR, "hall", "bob", &["operator"]);
    all.post();
    for emails in [&[MailKind::Alarm][..], &[]] {
        for alarm in [false, true, false, true] {
            report(&mut all, json!({"words": "warm", "alarm": alarm}));
        }
        assert_eq!(all.post(), emails);
        all.wait(HOUR);
    }
    assert!(condition(&all, &Reader::Officer).unwrap().readings[0].alarm);
    all.does(OPERATOR, "machine.reset", json!({"machine_id": "m1"}));
    assert_eq!(condition(&all, &Reader::Officer).unwrap().readings, []);
}
