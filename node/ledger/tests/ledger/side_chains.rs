//! A side chain of the hall: what the main chain knows of it, and its own ledger.

mod bounds;

use dctrl_ledger::{BlockInput, MemoryState, query, replay, side};
use dctrl_proto::action::signing_bytes;
use dctrl_proto::proposal::proposal_digest;
use dctrl_proto::server::succession_bytes;
use dctrl_proto::side::{MACHINE as VOTE, READINGS, body};
use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{
    ChainsAnchor, NodeApprove, NodeChange, NodePropose, NodeReincarnate, NodeRenew, Readings,
    RefusalCode, SideChain, SideMachine, SideReading, SignedAction,
};
use prost::Message;
use serde_json::json;

use crate::clubs::merged;
use crate::common::certified::signed;
use crate::common::{
    ALICE, Federation, Key, MACHINE, NODES, OPERATOR, OTHER_MACHINE, START_MS, nodes,
};
use crate::sites::{OTTO, two_sites, two_sites_with};

fn founded() -> (Federation, SideChain) {
    let mut all = two_sites();
    all.makes(
        OPERATOR,
        "chains.create",
        json!({"name": "hall", "site_id": "hall", "port_offset": 6}),
    );
    let chain = query::chains_of(&all.state, &Key::new(NODES[0]).public())
        .remove(0)
        .chain;
    (all, chain)
}

#[test]
fn a_chain_takes_a_new_name_a_free_port_and_the_sites_operator() {
    let (mut all, _) = founded();
    let mut create = |by, more| {
        let create = merged(
            json!({"name": "more", "site_id": "hall", "port_offset": 7}),
            more,
        );
        all.admits(by, "chains.create", &create)
            .err()
            .map(|refusal| refusal.code())
    };
    for more in [
        json!({"name": "hall"}),
        json!({"name": "main"}),
        json!({"name": "../x"}),
        json!({"port_offset": 6}),
        json!({"port_offset": 0}),
    ] {
        assert_eq!(
            create(OPERATOR, more.clone()),
            Some(RefusalCode::Invalid),
            "{more}"
        );
    }
    assert_eq!(
        [ALICE, OTTO].map(|by| create(by, json!({}))),
        [Some(RefusalCode::Denied); 2]
    );
    assert_eq!(
        create(OPERATOR, json!({"nodes": ["zulu"]})),
        Some(RefusalCode::Notfound)
    );
    assert_eq!(create(OPERATOR, json!({"nodes": ["node-1"]})), None);
}

#[test]
fn an_anchor_is_a_later_block_that_the_chains_quorum_has_signed() {
    let (mut all, chain) = founded();
    let (roster, main) = (
        replay::roster(0, &chain.nodes).unwrap(),
        all.header(&all.signers()),
    );
    let anchor = |all: &mut Federation, id: &[u8], index, seeds: &[u8]| {
        let header = dctrl_consensus::BlockHeader {
            cluster: replay::cluster(id),
            index,
            ..main.clone()
        };
        let anchor = ChainsAnchor {
            name: "hall".into(),
            certificate: signed(header, &roster, seeds).encode(),
        };
        all.submit(NODES[0], &anchor).err().unwrap_or_default().rule
    };
    let cluster = all.cluster;
    assert_eq!(
        anchor(&mut all, &chain.id, 5, &NODES[..2]),
        "chain.certificate"
    );
    assert_eq!(anchor(&mut all, &cluster, 5, &NODES), "chain.certificate");
    for (wait_ms, index, rule) in [
        (0, 5, ""),
        (0, 8, ""),
        (60_000, 5, "chain.anchor"),
        (0, 12, ""),
    ] {
        all.wait(wait_ms);
        assert_eq!(anchor(&mut all, &chain.id, index, &NODES[1..]), rule);
    }
    assert_eq!(
        [1, 5, 6, 13]
            .map(|height| query::anchor_from(&all.state, "hall", height).map(|it| it.height)),
        [Some(5), Some(5), Some(12), None]
    );
    assert_eq!(
        all.says(OTTO, "chains.close", &json!({"name": "hall"})),
        "site.permission"
    );
    all.makes(OPERATOR, "chains.close", json!({"name": "hall"}));
    assert_eq!(anchor(&mut all, &chain.id, 13, &NODES), "chain.anchor");
}

#[test]
fn readings_count_once_and_only_from_the_key_that_two_nodes_name() {
    let (_, chain) = founded();
    let (mut state, mut time_ms) = (MemoryState::default(), START_MS);
    let mut order = |seed, name, payload: Vec<u8>, later_ms: u64| {
        time_ms += later_ms;
        let mut body =
            dctrl_proto::v1::ActionBody::decode(&*body(&chain.id, name, time_ms, &())).unwrap();
        body.payload = payload;
        let (key, body) = (Key::new(seed), body.encode_to_vec());
        let signed = SignedAction {
            key: key.public(),
            signature: key.sign(&signing_bytes(&body)),
            body,
            received_at_ms: 0,
        };
        let applied = side::apply(
            &chain,
            &state,
            &BlockInput {
                height: 1,
                time_ms,
                transactions: &[&signed.encode_to_vec()],
            },
        );
        state.apply(&applied.changes);
        let values: Vec<i64> = side::readings(&state, &"m1".into(), 0, 9)
            .iter()
            .map(|one| one.reading.as_ref().unwrap().value)
            .collect();
        (applied.outputs.len(), values)
    };
    let vote = |key: Vec<u8>| {
        SideMachine {
            machine_id: "m1".into(),
            key,
        }
        .encode_to_vec()
    };
    let read = |value, after_ms| {
        let readings = vec![SideReading {
            sensor: "fridge".into(),
            value,
            words: String::new(),
            time_ms: START_MS + after_ms,
        }];
        Readings {
            machine_id: "m1".into(),
            readings,
        }
        .encode_to_vec()
    };
    for by in [NODES[0], NODES[0], MACHINE] {
        order(by, VOTE, vote(Key::new(MACHINE).public()), 1);
        assert_eq!(order(MACHINE, READINGS, read(4, 0), 1), (0, vec![]));
    }
    order(NODES[1], VOTE, vote(Key::new(MACHINE).public()), 1);
    assert_eq!(order(OTHER_MACHINE, READINGS, read(9, 0), 1), (0, vec![]));
    assert_eq!(order(MACHINE, READINGS, read(4, 0), 1), (1, vec![4]));
    assert_eq!(order(MACHINE, READINGS, read(4, 0), 1), (0, vec![4]));
    assert_eq!(order(MACHINE, READINGS, read(5, 1), 1), (1, vec![5, 4]));
    let later_ms = 91 * 86_400_000;
    assert_eq!(
        order(MACHINE, READINGS, read(6, later_ms), later_ms),
        (1, vec![6]),
        "old ones are forgotten"
    );
    order(NODES[1], VOTE, vote(Vec::new()), 1);
    assert_eq!(
        order(MACHINE, READINGS, read(7, later_ms + 1), 1),
        (0, vec![6])
    );
}

/// The side chain `hall`, as the node with this seed knows it.
fn hall_of(all: &Federation, seed: u8) -> Option<SideChain> {
    let duties = query::chains_of(&all.state, &Key::new(seed).public());
    duties
        .into_iter()
        .map(|it| it.chain)
        .find(|it| it.name == "hall")
}

#[test]
fn a_chain_begins_a_new_term_with_a_nodes_new_disk_and_anchors_only_that_one() {
    let (mut all, first) = founded();
    let renew = NodeRenew {
        incarnation: 2,
        instance: 77,
    };
    all.submit(NODES[3], &renew).unwrap();
    let next = hall_of(&all, NODES[0]).unwrap();
    assert!(next.term_ms > 0 && next.nodes[3].instance == 77 && next.id == first.id);
    let main = all.header(&all.signers());
    for (chain, rule) in [(&first, "chain.certificate"), (&next, "")] {
        let header = dctrl_consensus::BlockHeader {
            cluster: replay::cluster(&dctrl_proto::side::id(&all.cluster, &chain.term())),
            index: 1,
            roster: replay::roster(0, &chain.nodes).unwrap().hash(),
            ..main.clone()
        };
        let anchor = ChainsAnchor {
            name: "hall".into(),
            certificate: signed(header, &replay::roster(0, &chain.nodes).unwrap(), &NODES).encode(),
        };
        assert_eq!(
            all.submit(NODES[0], &anchor).err().unwrap_or_default().rule,
            rule
        );
    }
    assert!(query::anchor_from(&all.state, &next.term(), 1).is_some());
    assert!(query::anchor_from(&all.state, "hall", 1).is_none());
    // What a node has missed that has the terms up to this block, and from that one on.
    let (term_ms, later_ms) = (next.term_ms, next.term_ms + 1);
    for (block, next_ms, has_gap) in [
        ((0, 0), term_ms, false),
        ((0, 0), later_ms, true),
        ((term_ms, 0), later_ms, true),
        ((term_ms, 1), later_ms, false),
    ] {
        assert_eq!(
            query::is_anchored_between(&all.state, "hall", block, next_ms),
            has_gap
        );
    }
}

#[test]
fn a_chain_follows_a_new_key_that_has_signed_for_itself() {
    const NEW: u8 = 99;
    let (mut all, _) = founded();
    let (old, cluster) = (Key::new(NODES[0]).public(), all.cluster);
    let change = |signer| NodeChange {
        kind: Some(Kind::Reincarnate(NodeReincarnate {
            key: old.clone(),
            incarnation: 2,
            new_key: Key::new(NEW).public(),
            proof: Key::new(signer).sign(&succession_bytes(&cluster, &old)),
            ..NodeReincarnate::default()
        })),
        expires_at_ms: START_MS + 86_400_000,
        ..NodeChange::default()
    };
    let mut propose = |signer| {
        all.submit(
            NODES[0],
            &NodePropose {
                change: Some(change(signer)),
            },
        )
    };
    assert_eq!(propose(NODES[0]).unwrap_err().rule, "node.proof");
    propose(NEW).unwrap();
    let proposal = proposal_digest(&cluster, &change(NEW)).to_vec();
    for by in [NODES[1], NODES[2]] {
        all.submit(
            by,
            &NodeApprove {
                proposal: proposal.clone(),
            },
        )
        .unwrap();
    }
    assert_eq!(hall_of(&all, NODES[0]), None);
    assert_eq!(hall_of(&all, NEW).unwrap().nodes.len(), 4);
}

#[test]
fn chains_that_come_to_share_a_node_get_ports_of_their_own() {
    let mut all = two_sites_with(|genesis| genesis.nodes.push(nodes::row(nodes::ECHO)));
    let names = all.names();
    for (name, node) in [("hall", &names[4]), ("yard", &names[0])] {
        let create = json!({"name": name, "site_id": "hall", "nodes": [node], "port_offset": 6});
        assert_eq!(all.says(OPERATOR, "chains.create", &create), "");
    }
    all.decide(nodes::remove(nodes::ECHO), &NODES);
    let duties = query::chains_of(&all.state, &Key::new(NODES[0]).public());
    assert_eq!(
        Vec::from_iter(duties.iter().map(|it| it.chain.port_offset)),
        [7, 6]
    );
}
