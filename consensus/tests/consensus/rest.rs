//! Claims about when nodes may rest, above all in the presence of a forker, whose events nobody
//! names any more: they reach whom the forker likes, and may decide there.

use crate::common::{Federation, MILLISECOND, clock, cluster, config, key, signer};
use bytes::Bytes;
use dctrl_consensus::crypto::sha256;
use dctrl_consensus::event::{Event, EventHeader, ForkProof};
use dctrl_consensus::message::Message;
use dctrl_consensus::{Config, Digest, Input, NodeIndex, OrderRule, Profile, Timestamp};

const SECOND: u64 = 1_000 * MILLISECOND;
/// The forker, and the node to which it sends nothing.
const FORKER: usize = 3;
const LEFT_OUT: usize = 2;

/// A proof that the forker forked, far from the events that matter.
fn proof() -> ForkProof {
    let twin = |salt: &'static str| {
        let header = EventHeader {
            anchor: cluster().0,
            epoch: 0,
            creator: NodeIndex(3),
            seq: 1000,
            timestamp: Timestamp(1),
            coin: 0,
            self_parent: Some(Digest([1; 32])),
            other_parents: Vec::new(),
            transaction_count: 0,
            payload_digest: Digest::ZERO,
        };
        Event::create(
            header,
            &[Bytes::from_static(salt.as_bytes())],
            &signer(FORKER),
        )
    };
    ForkProof::new(&twin("one"), &twin("other")).unwrap()
}

/// Four nodes under the shortcut, and one transaction. The events of the last
/// node reach two of the three others and decide there; before anybody could
/// ask for them, all know that it forks.
fn with_a_forker(config: Config, forker_signs: bool, user_of: usize) -> Federation {
    let mut federation = Federation::with(config, 4);
    federation.run(SECOND);
    federation.cut.insert((FORKER, LEFT_OUT));
    // So what decides comes last, and the others need not go on.
    federation.slow.insert(LEFT_OUT);
    if !forker_signs {
        federation.wrong.insert(FORKER);
    }
    federation.submit(user_of, "pay");
    federation.run(30 * MILLISECOND);
    for node in 0..FORKER {
        let decided = !federation.seen[node].blocks.is_empty();
        assert_eq!(decided, node != LEFT_OUT, "node {node}");
        let message = Message::Evidence(proof()).assume_verified();
        let from = key((node + 1) % FORKER);
        federation.step(node, Input::Receive { from, message });
    }
    federation
}

fn with_shortcut() -> Config {
    let mut config = config(4);
    config.ordering.unanimity = true;
    config
}

fn assert_final(federation: &Federation, expected: &[&str]) {
    for node in 0..FORKER {
        assert_eq!(federation.payload(node), expected, "executed by {node}");
        let finals = federation.seen[node].finals.len();
        assert_eq!(finals, expected.len(), "final at {node}");
    }
}

fn assert_quiet(federation: &mut Federation) {
    let events =
        |federation: &Federation| (0..FORKER).map(|node| federation.events(node)).collect();
    let before: Vec<usize> = events(federation);
    federation.run(60 * SECOND);
    assert_eq!(
        before,
        events(federation),
        "an idle federation makes events"
    );
}

#[test]
fn what_a_forkers_events_decided_reaches_who_lacks_them_while_all_rest() {
    let mut federation = with_a_forker(with_shortcut(), true, 0);
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay"]);
    assert_quiet(&mut federation);
}

#[test]
fn who_was_sent_the_final_block_can_wake_the_others() {
    let mut federation = with_a_forker(with_shortcut(), true, 0);
    federation.run(5 * SECOND);
    federation.submit(LEFT_OUT, "again");
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay", "again"]);
}

#[test]
fn nobody_rests_on_a_block_that_too_few_have_signed() {
    let mut federation = with_a_forker(with_shortcut(), false, 0);
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay"]);
    assert_quiet(&mut federation);
}

#[test]
fn what_one_node_has_built_on_a_forkers_event_the_others_help_to_order() {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    for other in 1..FORKER {
        federation.cut.insert((FORKER, other));
    }
    federation.submit(FORKER, "theirs");
    // Node 0 alone hears of it, and names it at once.
    for _ in 0..100 {
        if federation.events(0) == 2 {
            break;
        }
        federation.run(MILLISECOND / 10);
    }
    assert_eq!([federation.events(0), federation.events(1)], [2, 0]);
    federation.down.insert(FORKER);
    for node in 0..FORKER {
        let message = Message::Evidence(proof()).assume_verified();
        let from = key((node + 1) % FORKER);
        federation.step(node, Input::Receive { from, message });
    }
    federation.run(5 * SECOND);
    assert_final(&federation, &["theirs"]);
    assert_quiet(&mut federation);
}

#[test]
fn an_epoch_that_two_have_sealed_by_a_forkers_events_ends_for_all() {
    let mut config = with_shortcut();
    config.limits.seal_layers = 0;
    let mut federation = with_a_forker(config, false, 0);
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay"]);
    for node in 0..FORKER {
        assert_eq!(federation.cores[node].epoch().epoch, 1, "node {node}");
    }
    federation.submit(LEFT_OUT, "again");
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay", "again"]);
}

#[test]
fn what_was_in_a_fetched_block_is_not_proposed_again_after_a_restart() {
    let mut federation = with_a_forker(with_shortcut(), true, LEFT_OUT);
    federation.run(5 * SECOND);
    assert_final(&federation, &["pay"]);
    federation.restart(LEFT_OUT);
    federation.submit(0, "members 0 1 2");
    federation.run(5 * SECOND);
    federation.submit(0, "again");
    federation.run(5 * SECOND);
    assert_eq!(federation.payload(0), ["pay", "members 0 1 2", "again"]);
}

#[test]
fn a_proof_that_got_lost_is_sent_again_to_whoever_does_not_know_it() {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    for other in 1..4 {
        federation.cut.insert((0, other));
    }
    let message = Message::Evidence(proof()).assume_verified();
    let from = key(1);
    federation.step(0, Input::Receive { from, message });
    federation.run(SECOND);
    let known = |federation: &Federation, node: usize| federation.cores[node].summary().forked;
    assert_eq!(known(&federation, 0), [NodeIndex(3)]);
    assert_eq!(known(&federation, 1), []);
    federation.cut.clear();
    // Not by the one that has the proof from the start alone, but by each.
    federation.cut.insert((0, 2));
    federation.run(10 * SECOND);
    for node in [1, 2] {
        assert_eq!(known(&federation, node), [NodeIndex(3)], "node {node}");
    }
    // And all come to rest.
    let sent: usize = federation.seen.iter().map(|seen| seen.sent).sum();
    federation.run(60 * SECOND);
    let after: usize = federation.seen.iter().map(|seen| seen.sent).sum();
    assert!(
        after - sent < 4 * 3 * 60,
        "{} messages in a minute",
        after - sent
    );
}

#[test]
fn direct_order_does_not_backdate_a_request_after_a_quiet_period() {
    for profile in [Profile::Layered, Profile::Classic] {
        let mut config = with_shortcut();
        (config.ordering.profile, config.ordering.order) = (profile, OrderRule::Direct);
        // So nodes do not wait for each other, and stop in different layers.
        config.pace.hold_max = MILLISECOND;
        let mut federation = Federation::with(config, 4);
        for turn in 0..40 {
            federation.run(SECOND);
            let asked = clock(federation.now);
            federation.submit(turn % 4, &format!("pay {turn}"));
            // Who is slow changes all the time, so the nodes come to rest in different places.
            for chance in sha256(b"slow", &[&turn.to_be_bytes()]).0 {
                federation.slow = (0..4).filter(|node| chance >> node & 1 == 1).collect();
                federation.run(2 * MILLISECOND);
            }
            federation.run(SECOND);
            let dated = federation.seen[0].blocks[turn].time;
            assert!(dated >= asked, "{profile:?}, turn {turn}");
        }
        assert_quiet(&mut federation);
    }
}
