//! Whatever parties sign, pledge and buy, in whichever order and however long after: no block stops
//! a node, the audit after each finds nothing, and nothing stays due.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::{GetPromisesRequest, Outcome};
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

use super::{hosting, shares::split};
use crate::clubs::{HOUR, club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant};

const PEOPLE: [(&str, u8); 4] = [
    ("bob", BOB),
    ("alice", ALICE),
    ("olga", OPERATOR),
    ("otto", OTTO),
];
const STEPS: [&str; 12] = [
    "Claim", "Done", "Done", "Confirm", "Confirm", "Confirm", "Release", "Refuse", "Withdraw",
    "Trash", "Restore", "Purge",
];

/// What, who, and a number for all else.
type Operation = (u8, usize, usize);

fn terms(all: &Federation, kind: usize, id: &str, number: usize) -> Value {
    let today = Zone::default().day(all.now_ms);
    let from = today.plus([1, 1, 9, 40][number % 4]);
    let until = from.first([1, 2, 12][number % 3]).plus(-1).to_string();
    let days = json!({
        "starts_on": if number.is_multiple_of(4) { String::new() } else { from.to_string() },
        "ends_on": if number % 5 < 2 { until } else { String::new() },
        "term_months": number % 3, "notice_days": number % 50,
    });
    let own = match kind % 3 {
        0 => hosting(
            json!({"kind": "Membership", "member_id": id, "machine_id": "", "plan_id": (["month", "year"][number / 7 % 2])}),
        ),
        1 => hosting(
            json!({"member_id": id, "machine_id": "", "price": ([json!({"sats": 900}), json!({"fiat": {"currency": "EUR", "minor_units": 99}})][number / 7 % 2])}),
        ),
        _ => split(&[(id, 333)], 333, 334),
    };
    merged(own, days)
}

fn contract(all: &mut Federation, (what, who, number): Operation) {
    let known = query::contracts(&all.state, &Reader::Officer, &Default::default())
        .unwrap()
        .contracts;
    let Some(it) = known.get(number % known.len().max(1)).filter(|_| what > 1) else {
        let terms = terms(all, number / 11, PEOPLE[who % 2].0, number);
        return drop(all.says(OPERATOR, "contract.propose", &json!({"terms": terms})));
    };
    let member = it.member_ids.first().map_or("bob", |id| id.as_str());
    match what {
        2 => {
            let terms = terms(
                all,
                usize::try_from(it.kind).unwrap() - 1,
                member,
                number / 3,
            );
            all.says(
                OPERATOR,
                "contract.propose",
                &json!({"contract_id": it.id, "expected_version": it.version, "terms": terms}),
            )
        }
        3 => all.says(
            PEOPLE[who].1,
            "contract.notice",
            &json!({"contract_id": it.id}),
        ),
        4 => all.says(
            PEOPLE[who].1,
            "contract.decline",
            &json!({"contract_id": it.id, "version": it.version}),
        ),
        _ => {
            for open in known.iter().filter(|one| one.proposed.is_some()) {
                let signature = all.signature(&open.id);
                PEOPLE
                    .into_iter()
                    .for_each(|(_, seed)| drop(all.says(seed, "contract.sign", &signature)));
            }
            String::new()
        }
    };
}

fn change_task(all: &mut Federation, list_id: &str, (what, who, number): Operation) {
    let (id, by) = (format!("p{}", number % 3), PEOPLE[who % 3].1);
    let known = query::task_changes(
        &all.state,
        &Reader::Officer,
        &GetPromisesRequest {
            list_id: list_id.into(),
            ..Default::default()
        },
    )
    .unwrap();
    let about = |more| merged(json!({"list_id": list_id, "promise_id": id}), more);
    let fields = json!({
        "title": "x", "due_on": Zone::default().day(all.now_ms).plus(1 + number as i64 % 20).to_string(),
        "repeat": (["", "P1D", "P1M"][number / 3 % 3]), "remind_days": number % 4, "sats": (if number % 3 == 1 { 0 } else { 300 }),
    });
    match known.promises.iter().find(|one| one.id == id) {
        None => {
            let (by, kind, to) = [
                (OPERATOR, "Chore", ""),
                (by, "Pledge", ""),
                (BOB, "Settlement", "alice"),
            ][number % 3];
            all.says(
                by,
                "promise.make",
                &about(json!({"kind": kind, "to_id": to, "fields": fields})),
            )
        }
        Some(it) if what == 8 => all.says(
            by,
            "promise.edit",
            &about(json!({"before": it.fields, "after": fields})),
        ),
        Some(it) => all.says(
            by,
            "promise.step",
            &about(json!({"round": it.round, "step": STEPS[number / 3 % 12], "sats": 300})),
        ),
    };
}

fn happen(all: &mut Federation, list_id: &str, operation @ (what, who, number): Operation) {
    match what {
        0..8 => contract(all, operation),
        8..14 => change_task(all, list_id, operation),
        14 => drop(all.says(OPERATOR, "membership.end", &json!({"member_id": PEOPLE[who].0, "ban": number % 2 == 0}))),
        15 => drop(all.says(OPERATOR, "membership.set", &json!({"member_id": PEOPLE[who % 2].0, "site_id": "hall", "terms": {"plan_id": "month"}}))),
        16 => {
            all.fill_tab(2_000);
            all.heartbeat(true);
            if let Ok(id) = all.submit(BOB, &dctrl_proto::v1::VendQuote { machine_id: "m1".into(), slot: "A1".into(), member_id: "bob".into(), from_tab: true, ..Default::default() }) {
                all.finish(&all.vend(&id), Outcome::Dispensed);
            }
        }
        _ => {
            all.wait(HOUR * [5, 24, 200, 900][who] + number as u64);
            all.prices();
            assert!(query::next_deadline_ms(&all.state).is_none_or(|at_ms| at_ms > all.now_ms));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 12, rng_seed: RngSeed::Fixed(21), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "simulation"]
    fn no_order_of_agreements_stops_a_node(operations in prop::collection::vec((0..21_u8, 0..4_usize, 0..10_000_usize), 80)) {
        let mut all = club();
        grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
        let list_id = all.makes(OPERATOR, "list.set", json!({"name": "Chores", "site_id": "hall"}));
        for operation in operations {
            happen(&mut all, &list_id, operation);
        }
    }
}
