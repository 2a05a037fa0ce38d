//! The state's digest proves rows, and a log proves its state.

use dctrl_consensus::Digest;
use dctrl_ledger::audience::Reader;
use dctrl_ledger::{StateDigest, StateRead, query, replay, switch};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::{FinalBlock, Product, RowProof};
use serde_json::json;

use crate::common::certified::signed;
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::reader_of;

fn prove(all: &Federation, key: &str) -> RowProof {
    query::prove(&all.state, &Reader::Officer, key).unwrap()
}

fn holds(all: &Federation, proof: &RowProof) -> bool {
    proof.state_digest() == Some(query::state_digest(&all.state))
}

fn with_products(count: usize) -> Federation {
    Federation::with(|genesis| {
        let mate = genesis.products[0].clone();
        genesis.products.extend((0..count).map(|number| Product {
            id: format!("p{number}"),
            ..mate.clone()
        }));
    })
}

#[test]
fn each_row_is_proven_to_be_there_or_not_and_never_the_other_way() {
    let all = with_products(60);
    for number in 0..120 {
        let proof = prove(&all, &format!("product/p{number}"));
        assert!(
            holds(&all, &proof) && proof.present == (number < 60),
            "{number}"
        );
        let mut lies = vec![
            RowProof {
                present: !proof.present,
                ..proof.clone()
            };
            2
        ];
        lies[1].value.clear();
        lies.push(RowProof {
            value: [&proof.value[..], b"x"].concat(),
            ..proof.clone()
        });
        lies.push(RowProof {
            key: "product/mate".into(),
            ..proof.clone()
        });
        // It is said to be missing where the way to it only begins.
        let short = |cells| RowProof {
            cells: proof.cells[..cells].to_vec(),
            present: false,
            value: Vec::new(),
            ..proof.clone()
        };
        lies.extend((0..proof.cells.len()).map(short));
        assert!(lies.iter().all(|lie| !holds(&all, lie)), "{number}");
    }
}

#[test]
fn a_row_that_goes_is_proven_gone_and_its_tree_comes_with_a_state_that_is_taken_over() {
    let mut all = Federation::new();
    let (key, cells) = ("account/liability:tab:alice", |all: &Federation| {
        all.state.scan(b"#tree/", None, 999).len()
    });
    let before = cells(&all);
    all.makes(
        OPERATOR,
        "tab.cash",
        json!({"member_id": "alice", "sats": 900, "reason": "in"}),
    );
    let old = prove(&all, key);
    assert!(old.present && holds(&all, &old));
    all.makes(
        OPERATOR,
        "tab.cash",
        json!({"member_id": "alice", "sats": 900, "reason": "out", "paid_out": true}),
    );
    assert!(!holds(&all, &old) && !prove(&all, key).present && holds(&all, &prove(&all, key)));
    assert_eq!(cells(&all), before);
    let mut arriving = StateDigest::default();
    all.state
        .scan(b"", None, usize::MAX)
        .iter()
        .for_each(|(key, value)| arriving.entry(key, value));
    assert_eq!(arriving.finish(), Some(query::state_digest(&all.state)));
}

#[test]
fn a_proof_is_shown_to_who_may_see_its_row() {
    let mut all = Federation::new();
    let vend = format!("vend/{}", all.quote().id);
    let (alice, nobody) = (reader_of(&all, ALICE), Reader::Anybody);
    for (reader, key, rule) in [
        (&alice, "account/liability:tab:alice", ""),
        (&alice, "member/alice", ""),
        (&alice, &vend, ""),
        (&nobody, "product/mate", ""),
        (&alice, "account/liability:tab:olga", "reader.role"),
        (&alice, "account/asset:bitcoin", "reader.role"),
        (&alice, "member/nobody", "reader.role"),
        (&nobody, "tab/alice", "reader.unknown"),
        (&nobody, &vend, "vend"),
        (&Reader::Officer, "fob-pin/x", "proof.key"),
    ] {
        assert_eq!(
            query::prove(&all.state, reader, key)
                .err()
                .unwrap_or_default()
                .rule,
            rule,
            "{key}"
        );
    }
}

#[test]
fn a_state_of_protocol_version_0_gets_its_tree_in_the_switch_block() {
    let mut all = Federation::old("2100 products");
    let refusal = query::prove(&all.state, &Reader::Officer, "product/p999").unwrap_err();
    assert_eq!(refusal.rule, "proof.rules");
    all.switch_to(dctrl_proto::protocol_version::NEWEST, None);
    assert!(holds(&all, &prove(&all, "product/p999")));
    all.makes(
        OPERATOR,
        "tab.cash",
        json!({"member_id": "alice", "sats": 900, "reason": "in"}),
    );
    for key in [
        "product/p999",
        "member/alice",
        "account/liability:tab:alice",
    ] {
        assert!(
            prove(&all, key).present && holds(&all, &prove(&all, key)),
            "{key}"
        );
    }
}

#[test]
fn a_replay_takes_no_switch_to_the_same_version_or_to_one_that_it_cannot_execute() {
    let all = Federation::new();
    for (version, problem) in [(NEWEST, "but the state has"), (NEWEST + 1, "executes only")] {
        let block = FinalBlock {
            transactions: switch::transactions(version, None),
            ..FinalBlock::default()
        };
        let wrong = replay::next(&all.state, Digest::ZERO, &block, &[]).unwrap_err();
        assert!(wrong.problem.contains(problem), "{wrong}");
    }
}

#[test]
fn no_changed_byte_of_a_block_is_carried_out() {
    let mut all = Federation::new();
    let (before, roster) = (all.state.clone(), all.signers());
    all.quote();
    let block = |header| FinalBlock {
        certificate: signed(header, &roster, &NODES[..3]).encode(),
        transactions: all.log.last().unwrap().1.clone(),
        ..FinalBlock::default()
    };
    let (right, next) = (block(all.header(&roster)), |block: &FinalBlock| {
        replay::next(&before, Digest::ZERO, block, &[])
    });
    assert_eq!(next(&right).unwrap().1, all.last.clone().unwrap());
    for at in (0..right.certificate.len() + right.transactions[0].len()).step_by(3) {
        let mut changed = right.clone();
        *changed
            .certificate
            .iter_mut()
            .chain(&mut changed.transactions[0])
            .nth(at)
            .unwrap() ^= 1;
        assert_eq!(next(&changed).unwrap_err().height, all.height, "byte {at}");
    }
    let mut false_state = all.header(&roster);
    false_state.state_digest.0[0] ^= 1;
    assert!(
        next(&block(false_state))
            .unwrap_err()
            .problem
            .contains("another state"),
        "also where all have signed it"
    );
}
