//! Whatever node, machine, buyer, operator and chain do, in any order. Each block is audited.

use std::collections::BTreeSet;

use dctrl_proto::order::NO_RECEIPT;
use dctrl_proto::v1::{LightningTopUp, Sats};

use super::*;
use crate::common::{absent, payment};

const LIMIT: u64 = 3 * PRICE;

fn act(it: &mut Federation, vend: &Vend, id: &str, [what, how]: [u8; 2]) {
    let pick = |count: u8| usize::from(how % count);
    let coin = payment(
        vend,
        u8::try_from(vend.address_index).unwrap() * 2 + how % 2,
        [600, PRICE][pick(2)],
    );
    match what % 20 {
        0..=5 => drop(it.holds(id, [101, 103, DEADLINE, DEADLINE][pick(4)])),
        6..=7 => drop(it.ends(id, pick(3) > 0)),
        8..=11 => {
            let outcome = [
                Outcome::Dispensed,
                Outcome::Dispensed,
                Outcome::Failed,
                Outcome::Unknown,
            ][pick(4)];
            let out = query::machine(&it.state, &"m1".into())
                .unwrap()
                .outstanding_vend;
            if !out.is_empty() {
                assert_eq!(
                    it.reports(&it.vend(&out), outcome, if how < 220 { &out } else { "" }),
                    ""
                );
            }
        }
        12 => it.wait([5_000, 40_000, 61_000, 600_000][pick(4)]),
        13 => it.heartbeat(pick(3) > 0),
        14 => it.confirm(&coin, 102),
        15 => NODES
            .iter()
            .for_each(|node| drop(it.submit(*node, &absent(&coin)))),
        16 => drop(it.says(ALICE, "vend.cancel", &json!({"vend_id": id}))),
        17 => {
            let outcome = ["Dispensed", "Credited"][pick(2)];
            it.says(
                OPERATOR,
                "vend.resolve",
                &json!({"vend_id": id, "outcome": outcome, "reason": "seen"}),
            );
        }
        18 => {
            it.says(OPERATOR, "machine.reset", &json!({"machine_id": "m1"}));
            it.receipt_hash = NO_RECEIPT;
        }
        _ => drop(it.proves(ALICE, id)),
    }
}

#[test]
#[ignore = "simulation"]
fn the_books_hold_the_limit_holds_and_everything_ends() {
    let runs = proptest::test_runner::Config::default().cases / 4;
    let mut ends = BTreeSet::new();
    for seed in 0..runs {
        let mut it = taking(LIMIT);
        let vends = [it.invoiced(), it.invoiced(), it.invoiced()];
        let top_up = it
            .submit(
                ALICE,
                &LightningTopUp {
                    sats: Sats(PRICE),
                    for_dues: false,
                },
            )
            .unwrap();
        it.issues(&top_up);
        for step in 0..30 {
            let [what, how, whose, ..] = hash(&format!("{seed} {step}"));
            let vend = &vends[usize::from(whose % 3)];
            act(
                &mut it,
                vend,
                if whose < 200 { &vend.id } else { &top_up },
                [what, how],
            );
            let node = it.taker();
            let late = vends
                .iter()
                .filter(|vend| it.invoice(vend).loss.contains("too late"))
                .map(|_| PRICE);
            assert!(
                node.debt_sats + node.held_sats <= Sats(LIMIT + late.sum::<u64>()),
                "seed {seed}"
            );
        }
        for _ in 0..3 {
            it.wait(31 * 86_400_000);
        }
        assert_eq!(
            (it.taker().held_sats, it.balance("liability:top-ups")),
            (Sats::ZERO, 0),
            "seed {seed}"
        );
        for vend in &vends {
            let invoice = it.invoice(vend);
            assert!(
                invoice.state() != Claimed || it.state_of(vend) == VendState::Dispensed,
                "seed {seed}"
            );
            ends.insert(invoice.state());
        }
    }
    assert_eq!(ends, [Claimed, Returned, Closed].into());
}
