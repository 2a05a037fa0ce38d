use dctrl_proto::v1::{Node, PeerStatus};

use super::*;

const NOW_MS: u64 = 1_800_000_000_000;

/// The view of node `a`, which hears these others.
fn facts(voters: &str, standbys: &str, heard: &str) -> Facts<'static> {
    let nodes = |names: &str, is_standby| {
        let node = |name: char| Node {
            name: name.to_string(),
            key: vec![name as u8],
            ..Node::default()
        };
        names
            .chars()
            .map(|name| RosterNode {
                node: Some(node(name)),
                is_standby,
                ..RosterNode::default()
            })
            .collect()
    };
    let reachable = PeerStatus {
        reachable: true,
        ..PeerStatus::default()
    };
    Facts {
        key: b"a",
        status: Status {
            clock_ms: NOW_MS,
            time_ms: NOW_MS,
            ..Status::default()
        },
        live: LiveStatus {
            has_seat: voters.contains('a'),
            standing: match voters
                .matches(|it| it != 'a' && !heard.contains(it))
                .count()
            {
                down if down > (voters.len() - 1) / 3 => Standing::NoQuorum,
                _ => Standing::Working,
            },
            contacts: heard
                .bytes()
                .map(|key| (vec![key], reachable.clone()))
                .collect(),
            ..LiveStatus::default()
        },
        roster: NodeRoster {
            nodes: nodes(voters, false),
            standbys: nodes(standbys, true),
            ..NodeRoster::default()
        },
        has_waited: true,
        ..Facts::default()
    }
}

fn ids(facts: &Facts<'_>) -> Vec<String> {
    all(facts)
        .into_iter()
        .map(|one| one.id + if one.is_halt { "!" } else { "" })
        .collect()
}

#[test]
fn missing_nodes_make_one_incident_for_each_cause() {
    for (voters, standbys, heard, expected) in [
        ("a", "", "", &[][..]),
        ("abcd", "", "bcd", &[]),
        ("abcd", "", "bc", &["node/d"]),
        ("abcd", "e", "b", &["quorum!"]),
        ("a", "bc", "b", &["node/c"]),
        ("b", "ac", "c", &["quorum!"]),
        ("ab", "", "b", &["few-voters"]),
    ] {
        assert_eq!(
            ids(&facts(voters, standbys, heard)),
            expected,
            "{voters} {standbys} {heard}"
        );
    }
    assert!(
        all(&facts("abcd", "", "b"))[0]
            .text
            .starts_with("2 of 4 nodes are off (c, d): nothing can be decided.")
    );
    assert!(
        all(&facts("abcd", "", "bc"))[0]
            .text
            .contains("One more failure")
    );
    assert!(
        !all(&facts("abcdefg", "", "bcdef"))[0]
            .text
            .contains("One more failure")
    );
}

#[test]
fn nobody_is_missed_just_after_a_start_and_blocks_prove_a_quorum() {
    assert!(
        ids(&Facts {
            has_waited: false,
            ..facts("abcd", "", "")
        })
        .is_empty()
    );
    let mut moving = facts("abcd", "", "b");
    moving.live.standing = Standing::Working;
    assert_eq!(ids(&moving), ["node/c", "node/d"]);
}

#[test]
fn a_takeover_is_advised_only_where_no_blocks_can_be_made() {
    let advises = |facts: &Facts<'_>| all(facts).iter().any(|one| one.command == TAKE_OVER);
    assert!(advises(&facts("abcd", "", "b")) && advises(&facts("b", "a", "")));
    assert!(
        !advises(&facts("abcd", "", "")),
        "the others may go on without it"
    );
    assert!(
        !advises(&facts("abcd", "e", "e")),
        "a standby in the same building changes nothing"
    );
    let mut behind = facts("abcd", "", "b");
    behind.live.standing = Standing::Behind(Behind {
        blocks: 70,
        seconds: Some(200),
    });
    assert!(!advises(&behind));
    assert!(
        all(&behind)[0]
            .text
            .ends_with("70. That should take about 4 minutes.")
    );
}

#[test]
fn a_node_that_only_others_hear_is_up() {
    let mut facts = facts("abcd", "e", "bcde");
    facts.live.heard_of = facts.live.contacts.split_off(b"d".as_slice());
    assert!(ids(&facts).is_empty());
}

#[test]
fn a_node_that_has_lost_its_place_or_a_side_chain_says_so() {
    let mut facts = facts("abcd", "", "bcd");
    facts.live.side_chains = vec![("hall".into(), SideTrouble::Stalled(vec!["c".into()]))];
    assert_eq!(ids(&facts), ["side-chain/hall"]);
    for (ousted, id) in [(Ousted::ByCopy, "copy!"), (Ousted::Retired, "retired!")] {
        facts.live.ousted = Some(ousted);
        assert_eq!(ids(&facts), [id]);
    }
}

#[test]
fn a_block_in_the_future_halts_only_a_sole_voter() {
    for (voters, expected) in [("a", "clock!"), ("abcd", "clock")] {
        let mut facts = facts(voters, "", "bcd");
        facts.status.time_ms += 10 * 60_000;
        assert_eq!(ids(&facts), [expected]);
        assert!(all(&facts)[0].text.contains("10 minutes"));
    }
    assert_eq!(
        ids(&Facts {
            skew_ms: 600_000,
            ..facts("abcd", "", "bcd")
        }),
        ["clock"]
    );
}

#[test]
fn a_sole_voter_without_its_data_is_not_told_to_take_over() {
    let mut facts = facts("a", "", "");
    facts.live.has_seat = false;
    assert!(all(&facts)[0].text.contains("data folder is empty"));
    facts.status.height = 7;
    assert_eq!(all(&facts)[0].command, TAKE_OVER);
}

#[test]
fn a_full_disk_and_a_dead_backend_are_incidents() {
    let mut facts = facts("a", "", "");
    facts.status.alerts = [
        "the disk is nearly full: 9 MiB",
        "abstaining from votes: refused",
        "m1 is silent",
    ]
    .map(String::from)
    .into();
    assert_eq!(ids(&facts), ["disk", "bitcoin"]);
}
