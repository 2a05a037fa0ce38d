//! Nodes on home connections: slow uplinks, long delays, and routers that only dial out.

use std::collections::BTreeMap;

use dctrl_consensus::Standing;

use crate::common::states::CHUNKS;
use crate::common::{Federation, MILLISECOND, clock, config};

const SECOND: u64 = 1000 * MILLISECOND;
/// Bytes a second.
const MEGABIT: u64 = 125_000;
const QUARTER_MEGABIT: u64 = 32_000;
/// The node that was away.
const LATE: usize = 3;

#[derive(Debug, Clone, Copy, PartialEq)]
enum Missed {
    Events,
    Blocks,
    State,
}

/// The last of four nodes has missed so many transactions of a size. Returns the backlog's bytes.
fn away(missed: Missed, count: usize, bytes: usize) -> (Federation, usize) {
    let mut federation = Federation::new(4);
    federation.run(SECOND);
    federation.down.insert(LATE);
    federation.prunes = missed == Missed::State;
    federation.chunk_bytes = (count * bytes / CHUNKS).next_multiple_of(32);
    for number in 0..count {
        let payload = if missed == Missed::State { 1 } else { bytes };
        federation.submit(number % 3, &format!("{number}{}", "x".repeat(payload)));
        federation.run(20 * MILLISECOND);
    }
    let events = federation.cores[0].summary().event_bytes;
    let seals = match missed {
        Missed::Events => 0,
        Missed::Blocks => 1,
        Missed::State => 3,
    };
    for _ in 0..seals {
        federation.submit(0, "members 0 1 2 3");
        federation.run(SECOND);
    }
    let certificates = federation.seen[0].finals.values();
    let backlog = match missed {
        Missed::Events => events,
        Missed::Blocks => count * bytes + certificates.map(|it| it.encode().len()).sum::<usize>(),
        Missed::State => count * bytes,
    };
    (federation, backlog)
}

fn slow_down(federation: &mut Federation, rate: u64, delay_ms: u64) {
    federation.uplinks = (0..4).map(|node| (node, rate)).collect::<BTreeMap<_, _>>();
    federation.delay = (delay_ms * MILLISECOND, delay_ms * MILLISECOND / 20);
}

fn height(federation: &Federation, node: usize) -> u64 {
    federation.cores[node].summary().final_index
}

fn standing(federation: &Federation, node: usize) -> Standing {
    federation.cores[node]
        .summary()
        .standing(clock(federation.now))
}

/// Runs until it holds, and returns how long that took.
fn until(federation: &mut Federation, step: u64, holds: impl Fn(&Federation) -> bool) -> u64 {
    let began = federation.now;
    while !holds(federation) {
        assert!(federation.now < began + 900 * SECOND, "it never happens");
        federation.run(step);
    }
    federation.now - began
}

/// Bytes and time of catching up, in hundredths of the backlog and of what one uplink needs for it.
fn catch_up(federation: &mut Federation, backlog: usize, rate: u64) -> (usize, u64) {
    let (goal, before) = (height(federation, 0), federation.carried);
    federation.restart(LATE);
    let took = until(federation, 100 * MILLISECOND, |it| height(it, LATE) >= goal);
    let bytes = 100 * (federation.carried - before) / backlog;
    (bytes, 100 * took / (backlog as u64 * SECOND / rate))
}

/// From a submission until the block is final at the same node.
fn purchase(federation: &mut Federation, node: usize) -> u64 {
    let before = height(federation, node);
    federation.submit(node, &format!("{:>300}", federation.now));
    until(federation, MILLISECOND, |it| height(it, node) > before)
}

#[test]
fn catching_up_costs_little_more_than_the_backlog() {
    for missed in [Missed::Events, Missed::Blocks, Missed::State] {
        for (rate, delay_ms, count, bytes) in [
            (MEGABIT, 100, 40, 58_000),
            (MEGABIT, 0, 60, 4_000),
            (QUARTER_MEGABIT, 50, 8, 128_000),
        ] {
            let (mut federation, backlog) = away(missed, count, bytes);
            slow_down(&mut federation, rate, delay_ms);
            let (moved, time) = catch_up(&mut federation, backlog, rate);
            let case = format!("{missed:?} at {rate} B/s and {delay_ms} ms: {moved}%, {time}%");
            assert!(moved <= 150 && time <= 200, "{case}");
        }
    }
}

#[test]
fn no_slow_or_flooding_peer_holds_a_node_back() {
    for missed in [Missed::Events, Missed::Blocks, Missed::State] {
        for (liar, rate) in [(0, 2_000), (0, MEGABIT), (1, 10 * MEGABIT)] {
            let (mut federation, backlog) = away(missed, 12, 100_000);
            slow_down(&mut federation, MEGABIT, 20);
            federation.uplinks.insert(liar, rate);
            federation.floods.extend((rate >= MEGABIT).then_some(liar));
            let (_, time) = catch_up(&mut federation, backlog, MEGABIT);
            assert!(
                time <= 200,
                "{missed:?}, node {liar} at {rate} B/s: {time}%"
            );
        }
    }
}

#[test]
fn nodes_of_the_previous_release_still_help_a_node_to_catch_up() {
    for missed in [Missed::Events, Missed::Blocks, Missed::State] {
        let (mut federation, backlog) = away(missed, 8, 50_000);
        federation.old.extend(0..LATE);
        slow_down(&mut federation, MEGABIT, 20);
        let (moved, _) = catch_up(&mut federation, backlog, MEGABIT);
        // Nothing shows that events are on their way, so their blocks are fetched too.
        assert!(moved <= 210, "{missed:?}: {moved}%");
        assert_eq!(federation.seen[LATE].state, federation.seen[0].state);
    }
}

#[test]
fn a_purchase_takes_four_message_delays_at_any_distance() {
    for delay_ms in [10, 30, 100, 300] {
        let mut federation = Federation::new(4);
        federation.delay = (delay_ms * MILLISECOND, delay_ms * MILLISECOND / 10);
        federation.run(3 * SECOND);
        for turn in 0..12 {
            let tenths = 10 * purchase(&mut federation, turn * 3 % 4) / federation.delay.0;
            assert!(
                tenths <= 45,
                "purchase {turn} at {delay_ms} ms: {tenths} tenths"
            );
            federation.run((2 + turn as u64) * SECOND);
        }
    }
}

#[test]
fn a_purchase_passes_a_node_that_catches_up() {
    for (rate, delay_ms) in [(MEGABIT, 20), (QUARTER_MEGABIT, 50)] {
        let (mut federation, _) = away(Missed::Blocks, 24, 128_000);
        slow_down(&mut federation, rate, delay_ms);
        let median = |federation: &mut Federation| {
            let mut all = Vec::from_iter((0..9).map(|turn| {
                federation.run(1300 * MILLISECOND);
                purchase(federation, turn % 3)
            }));
            all.sort_unstable();
            all[4]
        };
        let alone = median(&mut federation);
        federation.restart(LATE);
        let beside = median(&mut federation);
        assert!(matches!(standing(&federation, LATE), Standing::Behind(_)));
        assert!(beside <= 2 * alone, "{beside} ns after {alone} ns");
    }
}

#[test]
fn a_node_that_catches_up_says_how_long_it_will_take_and_misses_nobody() {
    for missed in [Missed::Events, Missed::Blocks, Missed::State] {
        let (mut federation, _) = away(missed, 20, 128_000);
        slow_down(&mut federation, QUARTER_MEGABIT, 50);
        let goal = height(&federation, 0);
        federation.restart(LATE);
        federation.run(if missed == Missed::State { 15 } else { 45 } * SECOND);
        let Standing::Behind(behind) = standing(&federation, LATE) else {
            panic!("{missed:?}: {:?}", standing(&federation, LATE));
        };
        let took = until(&mut federation, SECOND, |it| {
            assert!((0..4).all(|node| standing(it, node) != Standing::NoQuorum));
            height(it, LATE) >= goal
        });
        let said = behind.seconds.unwrap_or(0) * SECOND;
        assert!(
            (took / 2..2 * took).contains(&said),
            "{missed:?}: {said} for {took}"
        );
        federation.run(5 * SECOND);
        assert_eq!(standing(&federation, LATE), Standing::Working);
    }
}

#[test]
fn two_nodes_that_only_dial_out_keep_a_quorum_through_a_third() {
    let mut federation = Federation::with(config(4), 4);
    federation.delay = (20 * MILLISECOND, 0);
    federation.cut.extend([(2, 3), (3, 2)]);
    federation.run(SECOND);
    federation.down.insert(1);
    for node in [2, 3, 2, 0] {
        federation.run(40 * SECOND);
        for node in [0, 2, 3] {
            assert_eq!(
                standing(&federation, node),
                Standing::Working,
                "node {node}"
            );
        }
        let took = purchase(&mut federation, node);
        assert!(took < SECOND);
    }
    federation.down.insert(3);
    federation.run(15 * SECOND);
    assert_eq!(
        [0, 2].map(|it| standing(&federation, it)),
        [Standing::NoQuorum; 2]
    );
}
