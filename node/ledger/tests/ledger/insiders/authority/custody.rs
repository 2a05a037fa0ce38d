//! A new node takes the name of node 3.

use dctrl_proto::v1::{Node, NodeAdd, NodeReplace, node_change::Kind};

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
    let cases: [(u32, &[Step]); 5] = [
        (NEWEST, &[remove_node, join]),
        (NEWEST, &[replace]),
        (
            NEWEST,
            &[|all| crate::recovery::recover(all, NODES[0]), join],
        ),
        (2, &[remove_node, upgrade, join]),
        (2, &[replace, upgrade, announce]),
    ];
    for (version, steps) in cases {
        let mut all = clubs(version);
        all.does(
            MALLORY,
            "addon.set",
            json!({"site_id": "south", "id": "camera", "node": "node-3", "publisher_id": "alice"}),
        );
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
fn honest_nodes_encrypt_nothing_for_a_namesake_on_version_2() {
    let mut all = clubs(2);
    replace(&mut all);
    assert_eq!(
        Vec::from_iter(query::reused_node_names(&all.state)),
        ["node-3"]
    );
    assert!(!is_owed_keys(&all));
    assert_eq!(all.file("pupa").keepers.len(), 1);
    all.does(MALLORY, "club.set", kept_by("south", &["node-3"]));
    assert!(is_owed_keys(&all));
}

#[test]
fn the_key_behind_a_password_ends_with_the_node_that_keeps_it() {
    let mut all = clubs(NEWEST);
    let limits = dctrl_proto::v1::KeyLimits {
        node_key: Key::new(DELTA).public(),
        ..Default::default()
    };
    crate::member_keys::add(&mut all, PUPA, "pupa", PHONE, Some(limits)).unwrap();
    assert!(works(&mut all, PHONE));
    remove_node(&mut all);
    assert!(!works(&mut all, PHONE));
}
