//! Recoveries: who may make one, who follows it, and what is lost.

use dctrl_consensus::{BlockProblem, Certificate, CertificateError, Digest, RefusalReason};

use super::for_seeds;
use super::world::{SECOND, World};
use crate::common::{cluster, key};

const VOTER: usize = 0;
/// The standby that takes over, and the one that does not.
const HEIR: usize = 1;
const OTHER: usize = 2;
const TAKEOVER: &str = "nodes 1:0 / 2";

/// Works on while the standbys lose the voter, each at a moment of its own.
fn drift_apart(world: &mut World) {
    let first = world.random.pick(&[HEIR, OTHER]);
    world.separate(HEIR, OTHER);
    for standby in [first, HEIR + OTHER - first] {
        let steps = world.random.below(25);
        world.work_with_crashes(&[VOTER, HEIR, OTHER], steps);
        // Half of the time it still hears how far the voter has come.
        world.cut.insert((standby, VOTER));
        if world.random.chance(50) {
            world.cut.insert((VOTER, standby));
        }
    }
    let steps = world.random.below(8);
    world.work_with_crashes(&[VOTER], steps);
}

/// Which cases a run has met.
struct Cases {
    has_fetched: bool,
    other_was_ahead: bool,
    missing: u64,
}

fn take_over(seed: u64) -> Cases {
    let mut world = World::new(seed, 1, 2, 0);
    drift_apart(&mut world);
    // A voter that seems lost may only be cut off, and go on signing.
    world.separate(VOTER, HEIR);
    world.separate(VOTER, OTHER);
    if world.random.chance(70) {
        world.crash(VOTER);
    }
    world.run(SECOND);
    let height_alone = world.height(HEIR);
    if world.random.chance(50) {
        world.cut.retain(|&(from, to)| from == VOTER || to == VOTER);
        world.wait_until("the standbys are level", |world| {
            world.height(HEIR) == world.height(OTHER)
        });
    }
    let (height, missing) = (world.height(HEIR), world.missing_blocks(HEIR));
    let lost = world.height(VOTER) - height;
    assert!(missing <= lost, "{missing} reported, {lost} lost");
    let other_was_ahead = world.height(OTHER) > height;

    let recovery = world.recover(HEIR, TAKEOVER);
    assert_eq!(recovery.header.index, height + 1);
    world.submit(VOTER, "unaware of the takeover");
    world.work_with_crashes(&[HEIR, OTHER], 8);
    world.cut.retain(|&(from, to)| from == VOTER || to == VOTER);
    assert_eq!(
        world.assert_follows(OTHER, HEIR, &recovery),
        other_was_ahead
    );

    // The announcement has to outlast restarts and epochs.
    world.work_with_crashes(&[HEIR, OTHER], 15);
    world.cut.clear();
    world.start(VOTER);
    world.submit(VOTER, "back again");
    assert!(world.assert_superseded(VOTER, HEIR, &recovery) >= lost);
    world.assert_in_step(&[HEIR, OTHER]);
    Cases {
        has_fetched: height > height_alone,
        other_was_ahead,
        missing,
    }
}

#[test]
fn a_standby_takes_over_and_only_blocks_from_the_recovery_on_are_abandoned() {
    let runs = for_seeds(150, take_over);
    let count = |case: fn(&Cases) -> bool| runs.iter().filter(|run| case(run)).count();
    assert!(count(|run| run.has_fetched) >= 10);
    assert!(count(|run| run.other_was_ahead) >= 10);
    assert!(count(|run| run.missing > 0) >= 10);
}

#[test]
fn a_takeover_reports_every_block_that_it_has_heard_of_and_cannot_fetch() {
    for_seeds(30, |seed| {
        let mut world = World::new(seed, 1, 1, 0);
        world.assert_in_step(&[VOTER, HEIR]);
        world.cut.insert((HEIR, VOTER));
        world.work_with_crashes(&[VOTER], 10);
        world.order(VOTER, "never fetched");
        // Its last summary gets through.
        world.loss_percent = 0;
        world.run(10 * SECOND);
        world.crash(VOTER);
        world.run(20 * SECOND);
        let missing = world.missing_blocks(HEIR);
        let recovery = world.recover(HEIR, "nodes 1:0 /");
        world.cut.clear();
        world.start(VOTER);
        assert!(missing > 0);
        assert_eq!(world.assert_superseded(VOTER, HEIR, &recovery), missing);
    });
}

#[test]
fn a_voter_that_returns_to_a_good_network_signs_no_new_block() {
    for_seeds(30, |seed| {
        let mut world = World::new(seed, 1, 2, 0);
        world.work_with_crashes(&[VOTER, HEIR, OTHER], 10);
        world.assert_in_step(&[VOTER, HEIR, OTHER]);
        world.crash(VOTER);
        let recovery = world.recover(HEIR, TAKEOVER);
        world.assert_follows(OTHER, HEIR, &recovery);
        world.loss_percent = 0;
        world.start(VOTER);
        world.submit(VOTER, "back again");
        world.assert_superseded(VOTER, HEIR, &recovery);
        let disk = &world.nodes[VOTER].disk;
        assert!(!disk.has_final(&"back again".into()));
    });
}

#[test]
fn a_sole_voter_returns_from_a_backup_with_what_its_standby_has() {
    let were_ahead = for_seeds(40, |seed| {
        let mut world = World::new(seed, 1, 1, 0);
        world.work_with_crashes(&[VOTER, HEIR], 10);
        let backup = world.nodes[VOTER].disk.clone();
        world.work_with_crashes(&[VOTER, HEIR], 15);
        world.order(HEIR, "after the backup");
        world.crash(VOTER);
        world.run(SECOND);
        (world.nodes[VOTER].disk, world.nodes[VOTER].instance) = (backup, 1);
        let is_cut_off = world.random.chance(50);
        if !is_cut_off {
            world.start(VOTER);
            world.wait_until("the voter has what the standby has", |world| {
                world.height(VOTER) >= world.height(HEIR)
            });
        }
        let recovery = world.recover(VOTER, "nodes 0:1 / 1");
        assert_eq!(recovery.standby, None);
        assert_eq!(world.assert_follows(HEIR, VOTER, &recovery), is_cut_off);
        is_cut_off
    });
    assert!(were_ahead.contains(&true) && were_ahead.contains(&false));
}

/// The node was offered the recovery block, has refused it, and goes on as before.
fn assert_refuses(world: &mut World, node: usize, recovery: &Certificate) {
    let refusal = RefusalReason::Block(BlockProblem::Certificate);
    world.wait_until("the recovery block is refused", |world| {
        world.nodes[node].refused.contains(&refusal)
    });
    world.run(10 * SECOND);
    assert!(!world.headers(node).contains(&&recovery.header));
    assert_eq!(world.nodes[node].superseded, None);
}

#[test]
fn a_key_that_is_no_standby_cannot_take_over() {
    for_seeds(20, |seed| {
        let (mut world, stranger) = (World::new(seed, 1, 2, 1), 3);
        world.work_with_crashes(&[VOTER, HEIR, OTHER], 10);
        world.assert_in_step(&[VOTER, HEIR, OTHER]);
        world.run(10 * SECOND);
        world.wait_until("all have the same blocks", |world| {
            (1..=stranger).all(|node| world.height(node) == world.height(VOTER))
        });
        world.crash(VOTER);
        // It shows the true list of standbys, or one with itself in it.
        if seed % 2 == 0 {
            world.crash(stranger);
            world.nodes[stranger].disk.standbys.push(key(stranger));
        }
        let recovery = world.recover(stranger, "nodes 3:0 / 1 2");
        let verdict = recovery.verify(&world.nodes[VOTER].disk.roster, &cluster());
        assert_eq!(verdict, Err(CertificateError::Standby));
        assert_refuses(&mut world, HEIR, &recovery);
        world.start(VOTER);
        world.run(10 * SECOND);
        world.assert_in_step(&[VOTER, HEIR, OTHER]);
    });
}

#[test]
fn a_standby_of_several_voters_cannot_take_over() {
    for_seeds(8, |seed| {
        let mut world = World::new(seed, 4, 2, 0);
        world.assert_in_step(&[0, 4, 5]);
        world.run(20 * SECOND);
        assert_eq!(world.height(4), world.height(5));
        let recovery = world.recover(4, "nodes 4:0 / 5");
        assert_refuses(&mut world, 5, &recovery);
        world.assert_in_step(&[0, 1, 2, 3, 5]);
    });
}

/// Two of four voters are lost just when this one has executed a block that is not final yet.
fn lose_quorum(world: &mut World, node: usize) {
    world.order(node, "before the loss");
    world.submit(node, "during the loss");
    for _ in 0..2000 {
        let disk = &world.nodes[node].disk;
        if disk.blocks.len() > disk.certificates.len() {
            break;
        }
        world.run(SECOND / 2000);
    }
    world.crash(2);
    world.crash(3);
}

fn pin(world: &mut World, node: usize, pinned: &[Digest]) {
    world.crash(node);
    world.nodes[node].pinned = pinned.to_vec();
    world.start(node);
}

#[test]
fn one_voter_of_several_is_believed_only_by_those_who_pin_its_headers() {
    let pins = for_seeds(12, |seed| {
        let (survivor, voter, pinning, doubting) = (0, 1, 4, 5);
        let mut world = World::new(seed, 4, 2, 0);
        world.work_with_crashes(&[0, 1, 2, 3, 4, 5], 12);
        lose_quorum(&mut world, survivor);
        let recovery = world.recover(survivor, "nodes 0:0 / 4 5");
        let pinned = world.nodes[survivor].pinned.clone();
        let believes = |world: &World, node: usize| {
            world.nodes[node].superseded.is_some()
                || world.headers(node).contains(&&recovery.header)
        };
        world.order(survivor, "alone");
        world.run(20 * SECOND);
        for node in [voter, pinning, doubting] {
            assert!(!believes(&world, node), "{node} needs no pin");
        }
        pin(&mut world, voter, &pinned);
        pin(&mut world, pinning, &pinned);
        // If the voter has nothing to abandon, it may fetch the block before it is told.
        world.wait_until("the voter gives way", |world| believes(world, voter));
        let summary = world.core(voter).summary();
        assert!(summary.stopped || !summary.member);
        world.crash(voter);
        // Otherwise it might get an abandoned block from there, and have to start afresh once more.
        world.separate(pinning, doubting);
        world.assert_follows(pinning, survivor, &recovery);
        assert!(!believes(&world, doubting));
        pinned.len()
    });
    assert!(pins.iter().any(|&count| count > 1), "{pins:?}");
}

#[test]
fn a_voter_that_has_executed_another_block_is_superseded_and_does_not_diverge() {
    let were_ahead = for_seeds(20, |seed| {
        let (survivor, voter) = (0, 1);
        let mut world = World::new(seed, 4, 0, 0);
        world.assert_in_step(&[survivor, voter]);
        lose_quorum(&mut world, voter);
        let recovery = world.recover(survivor, "nodes 0:0 / 1");
        let is_ahead = world.nodes[voter].disk.executed().index >= recovery.header.index;
        if is_ahead {
            // Just after an announcement, so that it fetches the block before the next one.
            world.run(SECOND / 5);
            let pinned = world.nodes[survivor].pinned.clone();
            pin(&mut world, voter, &pinned);
            world.assert_superseded(voter, survivor, &recovery);
        }
        is_ahead
    });
    assert!(were_ahead.contains(&true));
}

/// Otherwise a standby that was removed could stop the federation.
#[test]
fn a_voter_whose_roster_has_changed_since_ignores_a_takeover() {
    for_seeds(5, |seed| {
        let mut world = World::new(seed, 1, 2, 0);
        world.assert_in_step(&[VOTER, HEIR, OTHER]);
        world.separate(HEIR, VOTER);
        world.separate(HEIR, OTHER);
        world.order(VOTER, "nodes 0:0 / 2");
        world.assert_in_step(&[VOTER, OTHER]);
        world.recover(HEIR, TAKEOVER);
        world.cut.clear();
        world.run(20 * SECOND);
        world.assert_in_step(&[VOTER, OTHER]);
    });
}
