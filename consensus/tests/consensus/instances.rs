//! Claims about nodes that speak from another disk than before.

use crate::common::{Federation, MILLISECOND, config};
use bytes::Bytes;
use dctrl_consensus::{ENTRUSTED_BYTES_MAX, Input, Pace, RefusalReason};

const SECOND: u64 = 1_000 * MILLISECOND;

fn forks(federation: &Federation) -> usize {
    let cores = federation.cores.iter();
    cores.map(|core| core.summary().forked.len()).sum()
}

/// A federation whose last node has spoken, and then lost its disk.
fn with_a_lost_disk() -> Federation {
    let mut federation = Federation::new(4);
    for node in 0..4 {
        federation.submit(node, &format!("first of {node}"));
    }
    federation.run(SECOND);
    federation.instances.insert(3, 7);
    federation.wipe(3);
    federation.run(5 * SECOND);
    federation
}

fn renew(federation: &mut Federation) {
    let wish = Bytes::from_static(b"members 0 1 2 3:7");
    federation.step(3, Input::Entrust(wish));
    federation.run(2 * SECOND);
}

#[test]
fn a_node_on_another_disk_is_silent_even_if_nobody_remembers_its_events() {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    // Its event reaches nobody before the disk is gone.
    for other in 0..3 {
        federation.cut.insert((3, other));
    }
    federation.submit(3, "sent to nobody");
    federation.run(20 * MILLISECOND);
    assert!(federation.events(3) > 0);
    federation.cut.clear();
    federation.instances.insert(3, 7);
    federation.wipe(3);
    federation.run(5 * SECOND);
    federation.submit(3, "again");
    federation.submit(0, "meanwhile");
    federation.run(SECOND);
    assert_eq!(federation.payload(0), ["meanwhile"]);
    assert!(!federation.cores[3].summary().member);
    assert_eq!(
        federation.seen[3].refused.last(),
        Some(&RefusalReason::Stopped)
    );
}

#[test]
fn what_it_entrusts_to_the_others_gives_it_its_seat_again() {
    let mut federation = with_a_lost_disk();
    assert!(!federation.cores[3].summary().member);
    renew(&mut federation);
    assert!(federation.cores[3].summary().member);
    federation.submit(3, "from the new disk");
    federation.run(SECOND);
    for node in 0..4 {
        assert_eq!(
            federation.payload(node).last().unwrap(),
            "from the new disk",
            "node {node}"
        );
    }
    assert_eq!(forks(&federation), 0);
}

#[test]
fn a_node_on_another_disk_takes_a_block_as_the_quorum_has_amended_it() {
    let mut federation = Federation::new(4);
    federation.amends.extend([0, 1, 2]);
    federation.submit(0, "faulty");
    federation.run(SECOND);
    assert_eq!(federation.seen[3].diverged, [1]);

    // Its first requests for blocks are lost, so the events reach it before any certificate.
    federation.instances.insert(3, 7);
    federation.cut.extend([(3, 0), (3, 1), (3, 2)]);
    federation.wipe(3);
    federation.run(5 * SECOND);
    federation.cut.clear();
    federation.submit(1, "later");
    federation.run(5 * SECOND);
    assert_eq!(federation.payload(3), ["faulty", "note", "later"]);
    renew(&mut federation);
    assert!(federation.cores[3].summary().member);
    assert!(federation.seen[3].diverged.is_empty());
}

#[test]
fn a_member_that_trickles_blocks_cannot_keep_a_node_from_its_seat() {
    for (liar, blocks_delay) in [(0, 0), (1, 0), (2, 0), (0, SECOND / 2), (2, SECOND / 2)] {
        let mut federation = with_a_lost_disk();
        federation.trickles.insert(liar);
        federation.blocks_delay = blocks_delay;
        federation.wipe(3);
        renew(&mut federation);
        federation.run(20 * SECOND);
        let is_member = federation.cores[3].summary().member;
        assert!(is_member, "liar {liar}, delay {blocks_delay}");
    }
}

#[test]
fn a_node_without_a_seat_gets_a_block_of_several_messages_over_a_slow_link() {
    let mut config = config(4);
    config.limits.message_bytes_max = config.limits.event_bytes_max + 100;
    let mut federation = Federation::with(config, 4);
    federation.instances.insert(3, 7);
    federation.wipe(3);
    federation.blocks_delay = SECOND / 2;
    for _ in 0..4 {
        (0..3).for_each(|node| federation.submit(node, &"x".repeat(100_000)));
    }
    federation.run(30 * SECOND);
    let longest = (federation.seen[0].blocks.iter()).map(|block| block.transactions.len());
    assert!(longest.max().unwrap() * 100_000 > federation.config.limits.message_bytes_max);
    assert_eq!(federation.payload(3).len(), 12);
}

#[test]
fn the_old_disk_that_turns_up_again_follows_and_says_nothing() {
    let mut federation = Federation::new(4);
    for node in 0..4 {
        federation.submit(node, &format!("first of {node}"));
    }
    federation.run(SECOND);
    let records = federation.seen[3].log.len();
    let executed = federation.seen[3].executed.clone();
    let blocks = federation.seen[3].blocks.len();
    let (state, log) = (
        federation.seen[3].state,
        federation.seen[3].log[..records].to_vec(),
    );
    federation.instances.insert(3, 7);
    federation.wipe(3);
    federation.run(2 * SECOND);
    renew(&mut federation);
    federation.submit(3, "from the new disk");
    federation.run(SECOND);

    federation.instances.remove(&3);
    federation.seen[3].log = log;
    federation.seen[3].state = state;
    federation.seen[3].blocks.truncate(blocks);
    federation.restore(3, records, executed);
    federation.submit(3, "from the old disk");
    federation.submit(0, "meanwhile");
    federation.run(10 * SECOND);
    assert_eq!(federation.payload(0).last().unwrap(), "meanwhile");
    assert_eq!(federation.payload(3), federation.payload(0), "it follows");
    assert!(!federation.cores[3].summary().member);
    assert_eq!(forks(&federation), 0);
}

#[test]
fn a_disk_that_was_set_back_gets_the_seat_as_another_one() {
    let mut federation = Federation::new(4);
    for node in 0..4 {
        federation.submit(node, &format!("first of {node}"));
    }
    federation.run(SECOND);
    let records = federation.seen[3].log.len();
    let executed = federation.seen[3].executed.clone();
    let (blocks, state) = (federation.seen[3].blocks.len(), federation.seen[3].state);
    federation.submit(3, "sent since");
    federation.run(SECOND);
    federation.seen[3].state = state;
    federation.seen[3].blocks.truncate(blocks);
    federation.restore(3, records, executed);
    federation.submit(0, "meanwhile");
    federation.run(5 * SECOND);
    assert_eq!(federation.seen[3].amnesia.len(), 1);
    let events = federation.events(3);
    federation.cores[3].speak_from(7);
    federation.run(SECOND);
    assert_eq!(
        federation.events(3),
        events,
        "silent until the others agree"
    );
    renew(&mut federation);
    assert!(federation.cores[3].summary().member);
    federation.submit(3, "from the same disk");
    federation.run(SECOND);
    for node in 0..4 {
        let payload = federation.payload(node);
        assert_eq!(payload.last().unwrap(), "from the same disk");
        assert!(payload.contains(&"sent since".to_owned()), "node {node}");
    }
    assert_eq!(forks(&federation), 0);
}

#[test]
fn who_signs_nothing_finds_the_certificates_of_what_it_executed_before_a_restart() {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    let uncertified = |federation: &Federation| {
        let summary = federation.cores[3].summary();
        summary.executed - summary.final_index
    };
    // What it missed comes as events, which order many blocks at once.
    federation.cut.extend([(0, 3), (1, 3), (2, 3)]);
    for number in 0..30 {
        federation.submit(number % 3, &format!("missed {number}"));
        federation.run(20 * MILLISECOND);
    }
    federation.cut.clear();
    let mut steps = 0;
    while uncertified(&federation) < 3 {
        federation.run(MILLISECOND / 20);
        steps += 1;
        assert!(steps < 100_000, "it never has three blocks to be signed");
    }
    // Its files are copied to another disk, and it starts from there.
    federation.instances.insert(3, 7);
    federation.restart(3);
    federation.run(5 * SECOND);
    assert!(!federation.cores[3].summary().member);
    assert_eq!(uncertified(&federation), 0);
    assert_eq!(federation.payload(3), federation.payload(0));
}

#[test]
fn members_are_asked_in_turn_and_each_takes_one_request_in_a_while() {
    let mut federation = with_a_lost_disk();
    for number in 0..9 {
        let wish = Bytes::from(format!("wish {number}"));
        federation.step(3, Input::Entrust(wish));
    }
    federation.run(SECOND);
    for node in 0..3 {
        assert_eq!(federation.seen[node].entrusted.len(), 1, "node {node}");
    }
    federation.run(Pace::default().idle_summary_interval);
    federation.step(3, Input::Entrust(Bytes::from_static(b"later")));
    federation.run(SECOND);
    let taken: usize = (0..3)
        .map(|node| federation.seen[node].entrusted.len())
        .sum();
    assert_eq!(taken, 4);
    let long = Bytes::from(vec![0; ENTRUSTED_BYTES_MAX + 1]);
    federation.step(3, Input::Entrust(long));
    assert_eq!(
        federation.seen[3].refused.last(),
        Some(&RefusalReason::TransactionTooLarge)
    );
}
