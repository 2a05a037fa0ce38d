//! Programs at the hall, where a Mate costs 1,500 sats by the catalogue.

use dctrl_ledger::query;
use dctrl_proto::program::TURN_MS;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    GetPricesRequest, MailKind, Outcome, Program, ProgramDeploy, ProgramTerms, Reading, Sats,
};
use serde_json::json;

use crate::clubs::{HOUR, club};
use crate::common::{Federation, MACHINE, NODES, OPERATOR, PRICE};
use crate::decisions::propose;
use crate::price_lists::{asked, guests};
use crate::sites::{BOB, OTTO, decide, machine, reader_of, two_sites};

pub(crate) fn deploy(id: &str, entries: &[(&str, &str)]) -> Kind {
    let every_s = if entries.iter().any(|one| one.0 == "beside") {
        60
    } else {
        0
    };
    let entries: String = entries
        .iter()
        .map(|(name, body)| format!(r#"(func (export "{name}") (result i64) {body})"#))
        .collect();
    let text = format!(
        r#"(module (import "dctrl" "number" (func $number (param i32) (result i64)))
           (import "dctrl" "recall" (func $recall (param i32 i32 i64) (result i64)))
           (import "dctrl" "say" (func $say (param i32 i32)))
           (memory (export "memory") 1) (data (i32.const 0) "low") {entries})"#
    );
    let terms = Some(ProgramTerms {
        percent_min: 50,
        percent_max: 120,
        every_s,
        urls: Vec::new(),
        agreed: false,
    });
    Kind::Program(ProgramDeploy {
        site_id: "hall".into(),
        id: id.into(),
        module: wat::parse_str(text).unwrap(),
        terms,
    })
}

/// The list price less one of the numbers.
fn less(which: u8) -> String {
    format!("(i64.sub (call $number (i32.const 0)) (call $number (i32.const {which})))")
}

pub(crate) fn emitted(all: &Federation) -> Program {
    let programs = all.emitted.iter().rev().find_map(|body| match &body.event {
        Some(dctrl_proto::v1::bus_body::Event::Program(it)) => Some(it.clone()),
        _ => None,
    });
    programs.unwrap()
}

fn switch(all: &mut Federation, by: u8, version: u32) -> String {
    all.says(
        by,
        "program.switch",
        &json!({"site_id": "hall", "id": "rule", "version": version}),
    )
}

fn sell(all: &mut Federation, number: u8) {
    all.heartbeat(true);
    let vend = all.guest_quote();
    all.pay(&vend, number, vend.price_sats.0);
    all.finish(&vend, Outcome::Dispensed);
}

#[test]
fn a_rule_takes_a_quorum_and_the_site_and_follows_stock_product_and_machine() {
    let mut all = two_sites();
    let rule = deploy("rule", &[("price", &less(1))]);
    assert_eq!(
        propose(&mut all, OTTO, rule.clone()).unwrap_err().rule,
        "site.permission"
    );
    let id = propose(&mut all, OPERATOR, rule).unwrap();
    assert_eq!(guests(&mut all), PRICE);
    all.does(OTTO, "decision.approve", json!({"decision_id": id}));
    assert_eq!(guests(&mut all), PRICE - 10);
    let open = all.guest_quote();
    assert_eq!(guests(&mut all), PRICE - 10, "nothing is sold yet");
    all.pay(&open, 1, PRICE - 10);
    all.finish(&open, Outcome::Dispensed);
    assert_eq!(
        (all.balance("income:sales"), guests(&mut all)),
        (-1_490, PRICE - 9)
    );
    assert_eq!(
        query::slots(&all.state, &"m1".into())[1]
            .price
            .clone()
            .unwrap()
            .fiat
            .unwrap()
            .minor_units,
        245
    );
    all.does(OPERATOR, "prices.set", json!({"list": {"site_id": "hall", "id": "all", "prices": [{"product_id": "mate", "price": {"sats": 900}}]}}));
    assert_eq!(guests(&mut all), 891);
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "shed", "name": "Shed"}}),
    );
    all.does(OPERATOR, "machine.set", machine("m1", MACHINE, "shed"));
    assert_eq!(guests(&mut all), PRICE);
}

#[test]
fn a_rule_that_fails_leaves_the_list_price_and_the_site_goes_back_alone() {
    let mut all = two_sites();
    decide(&mut all, deploy("rule", &[("price", &less(1))]));
    for (body, why) in [
        ("(loop br 0) i64.const 1", "fuel"),
        ("i64.const 749", "50 to 120 %"),
        ("i64.const 1801", "50 to 120 %"),
        ("i64.const -1500", "50 to 120 %"),
        ("unreachable", "trapped"),
    ] {
        decide(&mut all, deploy("rule", &[("price", body)]));
        assert_eq!(guests(&mut all), PRICE);
        assert!(emitted(&all).fault.contains(why), "{}", emitted(&all).fault);
    }
    assert_eq!(
        [
            switch(&mut all, OTTO, 1),
            switch(&mut all, OPERATOR, 7),
            switch(&mut all, OPERATOR, 1)
        ],
        ["site.permission", "program.version", ""]
    );
    assert_eq!(
        (guests(&mut all), emitted(&all).fault),
        (PRICE - 10, String::new())
    );
    for _ in 0..3 {
        decide(
            &mut all,
            deploy("rule", &[("price", "(call $number (i32.const 0))")]),
        );
        assert_eq!(switch(&mut all, OPERATOR, 1), "");
    }
    assert_eq!(
        emitted(&all)
            .versions
            .iter()
            .map(|one| one.number)
            .collect::<Vec<_>>(),
        [1, 3, 4, 5, 6, 7, 8, 9]
    );
    all.does(
        OPERATOR,
        "program.switch",
        json!({"site_id": "hall", "id": "rule", "remove": true}),
    );
    assert_eq!(guests(&mut all), PRICE);
    assert!(dctrl_ledger::StateRead::scan(&all.state, b"program", None, 1).is_empty());
    assert_eq!(
        propose(
            &mut all,
            OPERATOR,
            deploy("rule", &[("price", "(i64.trunc_f32_s (f32.const 1))")])
        )
        .unwrap_err()
        .rule,
        "program.module"
    );
}

#[test]
fn the_price_turns_with_the_hour_of_the_site() {
    let mut all = club();
    decide(&mut all, deploy("rule", &[("price", &less(5))]));
    all.sleep_to("2027-01-18", 16);
    assert_eq!(guests(&mut all), PRICE - 17, "in Berlin");
    all.wait(HOUR - 1_000);
    assert_eq!(guests(&mut all), PRICE - 17);
    all.wait(1_000);
    assert_eq!(guests(&mut all), PRICE - 18);
}

#[test]
fn a_cheaper_price_is_quoted_only_once_at_a_time() {
    let mut all = club();
    let half = "(i64.shr_u (call $number (i32.const 0)) (i64.const 1))";
    decide(&mut all, deploy("rule", &[("promotion", half)]));
    let quote = json!({"machine_id": "m1", "slot": "A1", "member_id": "bob"});
    let open = [(); 2].map(|()| all.makes(BOB, "vend.quote", quote.clone()));
    assert_eq!(open.map(|id| all.vend(&id).price_sats.0), [750, PRICE]);
}

#[test]
fn each_second_purchase_is_cheaper_once_and_as_the_page_has_said() {
    let mut all = club();
    let half = "(i64.shr_u (call $number (i32.const 0)) (i64.and (call $number (i32.const 7)) (i64.const 1)))";
    decide(&mut all, deploy("rule", &[("promotion", half)]));
    all.fill_tab(10_000);
    let buy = |all: &mut Federation| {
        let id = all.makes(
            BOB,
            "vend.quote",
            json!({"machine_id": "m1", "slot": "A1", "member_id": "bob", "from_tab": true}),
        );
        all.vend(&id)
    };
    assert_eq!(
        asked(&mut all, BOB, "bob", "A1").price_sats,
        Sats(PRICE),
        "and that is no purchase"
    );
    let first = buy(&mut all);
    all.finish(&first, Outcome::Dispensed);
    let question = GetPricesRequest {
        site_id: "hall".into(),
        member_id: "bob".into(),
    };
    let own = query::prices(&all.state, &reader_of(&all, BOB), &question, all.now_ms)
        .unwrap()
        .own;
    assert_eq!(
        own.iter()
            .find(|one| one.product_id == "mate")
            .unwrap()
            .price
            .clone()
            .unwrap()
            .sats,
        Sats(750)
    );
    assert_eq!(
        [(BOB, "bob"), (MACHINE, "bob"), (BOB, "")].map(|(by, whose)| asked(
            &mut all, by, whose, "A1"
        )
        .price_sats
        .0),
        [750, PRICE, PRICE]
    );
    let second = buy(&mut all);
    assert_eq!(
        [
            first.price_sats,
            second.price_sats,
            asked(&mut all, BOB, "bob", "A1").price_sats
        ],
        [PRICE, 750, PRICE].map(Sats)
    );
    decide(&mut all, deploy("rule", &[("promotion", "unreachable")]));
    all.finish(&second, Outcome::Dispensed);
    assert_eq!(
        (
            asked(&mut all, BOB, "bob", "A1").price_sats,
            emitted(&all).fault.as_str()
        ),
        (Sats(PRICE), "`promotion` failed: it trapped.")
    );
}

#[test]
fn an_alert_is_raised_once_and_ends_with_its_reason() {
    let mut all = club();
    all.does(
        OPERATOR,
        "person.set",
        json!({"member_id": "olga", "details": crate::clubs::sealed(&[0])}),
    );
    let low = "(call $say (i32.const 0) (i32.const 3)) (i64.extend_i32_u (i64.lt_s (call $number (i32.const 1)) (i64.const 15)))";
    decide(&mut all, deploy("rule", &[("alert", low)]));
    let alarms = |all: &Federation| -> Vec<Reading> {
        let view = query::machines(
            &all.state,
            &reader_of(all, OPERATOR),
            1,
            "",
            &"m1".into(),
            all.now_ms,
        )
        .rows
        .remove(0);
        view.condition
            .unwrap_or_default()
            .readings
            .into_iter()
            .filter(|one| one.alarm)
            .collect()
    };
    assert_eq!(alarms(&all), []);
    (1..=2).for_each(|number| sell(&mut all, number));
    assert_eq!(
        alarms(&all)
            .iter()
            .map(|one| (one.sensor.as_str(), one.words.as_str()))
            .collect::<Vec<_>>(),
        [("program.rule", "low")]
    );
    assert_eq!(
        all.post()
            .iter()
            .filter(|kind| **kind == MailKind::Alarm)
            .count(),
        1
    );
    all.does(
        OPERATOR,
        "slot.restock",
        json!({"machine_id": "m1", "slot": "A1", "added": 2}),
    );
    assert_eq!(alarms(&all), []);
}

#[test]
fn a_wish_counts_from_the_node_whose_turn_it_is_and_for_three_periods() {
    let mut all = two_sites();
    decide(
        &mut all,
        deploy(
            "rule",
            &[
                (
                    "price",
                    "(call $recall (i32.const 0) (i32.const 3) (call $number (i32.const 0)))",
                ),
                ("beside", "i64.const 0"),
            ],
        ),
    );
    let mut turns: Vec<_> = (0..4)
        .map(|node| {
            (
                query::programs_of(&all.state, &format!("node-{node}"))[0].0,
                NODES[node],
            )
        })
        .collect();
    turns.sort_unstable();
    assert_eq!(turns[3].0 - turns[0].0, 3 * TURN_MS);
    let turn = emitted(&all).turn;
    let wish = |all: &mut Federation, node, sats: u64| {
        all.says(node, "program.report", &json!({"site_id": "hall", "id": "rule", "turn": turn, "memos": [{"name": "low", "value": sats}]}))
    };
    wish(&mut all, turns[1].1, 800);
    assert_eq!(guests(&mut all), PRICE, "it is early");
    all.wait(TURN_MS);
    wish(&mut all, turns[1].1, 900);
    assert_eq!(
        (wish(&mut all, turns[0].1, 1_000).as_str(), guests(&mut all)),
        ("program.turn", 900)
    );
    all.wait(179_000);
    assert_eq!(guests(&mut all), 900);
    all.wait(1_000);
    assert_eq!(guests(&mut all), PRICE);
}

#[test]
fn a_block_runs_only_so_many_scripts_and_the_next_ones_do_the_rest() {
    let mut all = two_sites();
    for number in 0..20 {
        let id = format!("n{number}");
        all.does(OPERATOR, "machine.set", machine(&id, 70 + number, "hall"));
        all.does(
            OPERATOR,
            "slot.set",
            json!({"machine_id": id, "slot": "A1", "product_id": "mate", "capacity": 5}),
        );
    }
    decide(&mut all, deploy("rule", &[("price", &less(2))]));
    let posted = |all: &Federation| {
        (0..20)
            .filter(|number| {
                query::slots(&all.state, &format!("n{number}").into())[0]
                    .price
                    .is_some()
            })
            .count()
    };
    assert!((1..20).contains(&posted(&all)));
    assert_eq!(query::next_deadline_ms(&all.state), Some(all.now_ms));
    all.wait(0);
    assert_eq!(posted(&all), 20);
}

#[test]
fn a_member_is_shown_the_price_of_each_slot_and_a_quote_keeps_what_was_posted() {
    let mut all = club();
    all.does(
        OPERATOR,
        "slot.restock",
        json!({"machine_id": "m1", "slot": "A3", "added": 2}),
    );
    all.does(
        OPERATOR,
        "prices.set",
        json!({"list": {"site_id": "hall", "id": "own", "class": "member", "percent_off": 10}}),
    );
    decide(&mut all, deploy("rule", &[("price", &less(1))]));
    let question = GetPricesRequest {
        site_id: "hall".into(),
        member_id: "bob".into(),
    };
    let shown = query::prices(&all.state, &reader_of(&all, BOB), &question, all.now_ms)
        .unwrap()
        .slots;
    for (at, slot, sats) in [(0, "A1", 1_341), (2, "A3", 1_349)] {
        assert_eq!(
            [
                shown[at].price.clone().unwrap().sats,
                asked(&mut all, BOB, "bob", slot).price_sats
            ],
            [Sats(sats); 2]
        );
    }
    assert_eq!(
        asked(&mut all, MACHINE, "", "A2")
            .posted
            .unwrap()
            .fiat
            .unwrap()
            .minor_units,
        245
    );
}

#[test]
fn a_proposal_ends_with_its_proposers_right() {
    let mut all = two_sites();
    let id = propose(&mut all, OPERATOR, deploy("rule", &[("price", &less(1))])).unwrap();
    decide(&mut all, Kind::Site(crate::sites::owner("hall", "otto")));
    all.does(OTTO, "decision.approve", json!({"decision_id": id}));
    assert_eq!(guests(&mut all), PRICE);
}
