//! A new node takes the name of node 3.

use dctrl_proto::v1::{Node, NodeAdd, NodeReincarnate, NodeReplace, TimeTick, node_change::Kind};

use super::*;
use crate::common::nodes::{ECHO, row};

fn namesake() -> Node {
    Node {
        name: "node-3".into(),
        ..row(ECHO)
    }
}

fn announce(all: &mut Federation) {
    let before = query::custodian(&all.state, "node-3").unwrap().key;
    all.does(
        ECHO,
        "keeper.announce",
        json!({"key": "09".repeat(32), "lost": !before.is_empty(), "before": hex::encode(before)}),
    );
}

fn join(all: &mut Federation) {
    let voters = all.names().len();
    all.decide(
        Kind::Add(NodeAdd {
            node: Some(namesake()),
            operator: None,
        }),
        &NODES[..voters],
    );
    announce(all);
}

fn replace(all: &mut Federation) {
    all.decide(
        Kind::Replace(NodeReplace {
            key: Key::new(DELTA).public(),
            node: Some(namesake()),
            evidence: Vec::new(),
        }),
        &NODES[..3],
    );
    announce(all);
}

/// Whether the other custodians are asked to hand Pupa's key to somebody.
fn is_owed_keys(all: &Federation) -> bool {
    !query::persons(&all.state)[0].1.is_empty()
}

#[test]
fn a_namesake_inherits_nothing_until_the_club_names_it() {
    let with_addon = || {
        let mut all = clubs();
        all.does(
            MALLORY,
            "addon.set",
            json!({"site_id": "south", "id": "camera", "node": "node-3", "publisher_id": "alice"}),
        );
        all
    };
    let cases: [(Federation, &[Step]); 5] = [
        (with_addon(), &[remove_node, join]),
        (with_addon(), &[replace]),
        (
            with_addon(),
            &[|all| crate::recovery::recover(all, NODES[0]), join],
        ),
        (Federation::switched("node removed"), &[join]),
        (Federation::switched("node replaced"), &[announce]),
    ];
    for (mut all, steps) in cases {
        for step in steps {
            step(&mut all);
        }
        assert_eq!(sign_in(&mut all, ECHO, "pupa", PHONE), "club.custodian");
        assert_eq!(
            all.says(ECHO, "mail.choose", &json!({"member_id": "pupa"})),
            "person"
        );
        assert!(!is_owed_keys(&all));
        assert_eq!(all.file("pupa").club.unwrap().biller, "");
        assert_eq!(
            query::addon(&all.state, &Reader::Officer, &"south".into(), "camera")
                .unwrap()
                .node,
            ""
        );

        all.does(MALLORY, "club.set", kept_by("south", &["node-0", "node-3"]));
        assert_eq!(sign_in(&mut all, ECHO, "pupa", PHONE), "");
        assert!(is_owed_keys(&all));
        // If it is the old server with its vault, it can bring the key back by itself.
        let wrap = json!({"node": "node-3", "key": "09".repeat(32), "wrapped": "00".repeat(80)});
        all.does(
            ECHO,
            "person.share",
            json!({"shares": [{"member_id": "pupa", "version": 1, "wrap": wrap}]}),
        );
        assert!(!is_owed_keys(&all));
    }
}

#[test]
fn honest_nodes_encrypt_nothing_for_a_namesake_before_the_switch() {
    let all = Federation::old("node replaced");
    assert_eq!(
        Vec::from_iter(query::reused_node_names(&all.state)),
        ["node-3"]
    );
    assert!(!is_owed_keys(&all));
    assert_eq!(all.file("pupa").keepers.len(), 1);
}

#[test]
fn the_key_behind_a_password_ends_with_the_node_that_keeps_it() {
    let mut all = clubs();
    let limits = dctrl_proto::v1::KeyLimits {
        node_key: Key::new(DELTA).public(),
        ..Default::default()
    };
    crate::member_keys::add(&mut all, PUPA, "pupa", PHONE, Some(limits)).unwrap();
    assert!(works(&mut all, PHONE));
    remove_node(&mut all);
    assert!(!works(&mut all, PHONE));
}

fn change_key(all: &mut Federation, approvers: &[u8]) {
    let anew = NodeReincarnate {
        key: Key::new(DELTA).public(),
        incarnation: 2,
        new_key: Key::new(ECHO).public(),
        ..Default::default()
    };
    all.decide(Kind::Reincarnate(anew), approvers);
}

#[test]
fn a_node_stays_a_custodian_if_it_has_approved_its_new_key() {
    for (approvers, old, rule) in [
        (&NODES[1..], "new key approved by its node", ""),
        (&NODES[..3], "new key without its node", "club.custodian"),
    ] {
        let mut all = clubs();
        change_key(&mut all, approvers);
        assert_eq!(
            query::reused_node_names(&Federation::old(old).state).is_empty(),
            rule.is_empty()
        );
        for mut all in [all, Federation::switched(old)] {
            assert_eq!(sign_in(&mut all, ECHO, "pupa", PHONE), rule);
        }
    }
}

#[test]
fn the_upgrade_leaves_the_only_server_its_custody() {
    let all = Federation::switched("only server with a new key");
    assert_eq!(all.file("pupa").club.unwrap().keepers, ["node-3"]);
}

#[test]
fn a_server_that_may_still_have_the_only_keys_goes_only_by_force() {
    let mut all = clubs();
    all.does(
        PUPA,
        "person.set",
        json!({"member_id": "pupa", "details": sealed(&[3])}),
    );
    change_key(&mut all, &NODES[..3]);
    for node in &NODES[..3] {
        all.submit(*node, &TimeTick {}).unwrap();
    }
    assert_eq!(
        all.propose(OPERATOR, remove(ECHO)).unwrap_err().rule,
        "node.custodian"
    );
}
