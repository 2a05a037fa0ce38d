//! Results that must agree, with a program off-chain as the job.

use dctrl_ledger::query;
use dctrl_proto::program::TURN_MS;
use dctrl_proto::v1::ExecutorFaults;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use serde_json::json;

use crate::common::{Federation, NODES};
use crate::programs::{deploy, emitted};
use crate::sites::{decide, two_sites};

fn weather() -> Federation {
    let (mut all, mut kind) = (
        two_sites(),
        deploy("weather", &[("beside", "(i64.const 0)")]),
    );
    if let Kind::Program(it) = &mut kind {
        it.terms.as_mut().unwrap().agreed = true;
    }
    decide(&mut all, kind);
    all
}

/// The nodes in the order of their turns, and how long after the first each may run.
fn ring(all: &Federation) -> ([usize; 4], [u64; 4]) {
    let turn_ms = |node: usize| {
        query::programs_of(&all.state, &format!("node-{node}"))[0].0 - emitted(all).due_ms
    };
    let mut nodes = [0, 1, 2, 3];
    nodes.sort_by_key(|node| turn_ms(*node));
    (nodes, nodes.map(turn_ms))
}

fn report(all: &mut Federation, node: usize, turn: u64, celsius: i64) -> String {
    let memos = json!([{"name": "wind", "value": 3}, {"name": "celsius", "value": celsius}]);
    all.says(
        NODES[node],
        "program.report",
        &json!({"site_id": "hall", "id": "weather", "turn": turn, "memos": memos}),
    )
}

fn faults(all: &Federation) -> Vec<ExecutorFaults> {
    let own = |body: dctrl_proto::v1::BusBody| {
        if let Some(Event::Faults(it)) = body.event {
            Some(it)
        } else {
            None
        }
    };
    crate::current_records::all(&all.state, &["faults"], 0)
        .into_iter()
        .filter_map(own)
        .collect()
}

#[test]
fn one_lying_executor_changes_nothing_is_named_with_its_keys_and_stands_last() {
    let mut all = weather();
    let (([liar, second, third, fourth], waits), turn) = (ring(&all), emitted(&all).turn);
    assert_eq!(waits, [0, 0, TURN_MS, 2 * TURN_MS]);
    for (node, celsius) in [(liar, 99), (liar, 99), (second, 21), (third, 21)] {
        report(&mut all, node, turn, celsius);
        assert!(
            emitted(&all).memos.is_empty(),
            "nobody counts twice, or before the own turn"
        );
    }
    all.wait(TURN_MS);
    report(&mut all, third, turn, 21);
    assert_eq!(emitted(&all).memos[0].value, 21);
    let [named] = &faults(&all)[..] else {
        panic!("{:?}", faults(&all))
    };
    assert_eq!(
        (&named.node, named.differed, &named.recent[0].keys),
        (&format!("node-{liar}"), 1, &vec!["memo celsius".to_owned()])
    );
    assert_eq!(ring(&all).0[3], liar);

    assert_eq!(
        [(); 2].map(|()| report(&mut all, fourth, turn, 21)),
        ["", "program.turn"]
    );
    let late = faults(&all)
        .into_iter()
        .find(|one| one.node == format!("node-{fourth}"))
        .unwrap();
    assert_eq!(
        (late.late, late.differed, emitted(&all).turn),
        (1, 0, turn + 1)
    );
}

#[test]
fn results_that_all_differ_fail_with_their_keys_and_so_do_too_few() {
    let mut all = weather();
    let turn = emitted(&all).turn;
    all.wait(2 * TURN_MS);
    for node in 0..4 {
        report(&mut all, node, turn, node as i64);
    }
    assert_eq!(
        (&*emitted(&all).trouble, emitted(&all).memos.len()),
        ("The nodes' results differ in: memo celsius.", 0)
    );
    all.wait(60_000 + 5 * TURN_MS);
    for _ in 0..2 {
        report(&mut all, 0, turn + 1, 5);
    }
    assert_eq!(
        (&*emitted(&all).trouble, emitted(&all).turn),
        ("Too few nodes have run it.", turn + 2)
    );
    assert!(faults(&all).is_empty(), "nobody is known to be wrong");
}
