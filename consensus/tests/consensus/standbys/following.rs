//! Ordinary operation: standbys that follow, their promotion, and links that work one way.

use super::for_seeds;
use super::world::{SECOND, World};

const FOUR: [usize; 4] = [0, 1, 2, 3];

/// The four nodes without this one.
fn without(node: usize) -> Vec<usize> {
    FOUR.into_iter().filter(|&other| other != node).collect()
}

#[test]
fn standbys_follow_a_sole_voter_and_their_transactions_are_ordered() {
    for_seeds(40, |seed| {
        let mut world = World::new(seed, 1, 2, 0);
        world.work_with_crashes(&[0, 1, 2], 40);
        world.assert_in_step(&[0, 1, 2]);
        assert!(!world.core(1).summary().member);
    });
}

#[test]
fn a_voter_and_three_standbys_become_four_voters_and_go_on_ordering() {
    for_seeds(14, |seed| {
        let mut world = World::new(seed, 1, 3, 0);
        world.work_with_crashes(&FOUR, 15);
        world.order(0, "nodes 0:0 1:0 2:0 3:0 /");
        world.work_with_crashes(&FOUR, 15);
        world.assert_in_step(&FOUR);
        // Only now can the three do without the first.
        world.crash(0);
        world.assert_in_step(&without(0));
    });
}

#[test]
fn four_voters_go_on_if_one_or_two_cannot_be_dialled() {
    for_seeds(14, |seed| {
        let mut world = World::new(seed, 4, 0, 0);
        let hidden: &[usize] = if seed % 2 == 0 { &[3] } else { &[2, 3] };
        world.dial_only.extend(hidden);
        world.work_with_crashes(&FOUR, 20);
        world.assert_in_step(&FOUR);
        let lost = world.random.pick(&FOUR);
        world.crash(lost);
        world.assert_in_step(&without(lost));
    });
}

#[test]
fn four_voters_go_on_if_a_link_carries_messages_one_way_only() {
    for_seeds(14, |seed| {
        let mut world = World::new(seed, 4, 0, 0);
        let from = world.random.pick(&FOUR);
        let to = world.random.pick(&without(from));
        world.cut.insert((from, to));
        world.work_with_crashes(&FOUR, 20);
        world.assert_in_step(&FOUR);
        let lost = world.random.pick(&FOUR);
        world.crash(lost);
        world.assert_in_step(&without(lost));
    });
}

#[test]
fn a_standby_that_cannot_reach_the_voter_fetches_from_another_standby() {
    for_seeds(14, |seed| {
        let mut world = World::new(seed, 1, 2, 0);
        world.cut.insert((1, 0));
        world.work_with_crashes(&[0, 1, 2], 20);
        world.assert_in_step(&[0, 2]);
        world.run(10 * SECOND);
        world.wait_until("the standby has all blocks", |world| {
            world.headers(1) == world.headers(0)
        });
    });
}
