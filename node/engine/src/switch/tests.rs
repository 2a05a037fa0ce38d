//! Switches of whole federations, from real stores.

mod history;
mod world;

use std::{collections::BTreeSet, time::Duration};

use dctrl_consensus::{BlockHeader, PublicKey};
use dctrl_ledger::query;
use dctrl_proto::protocol_version::NEWEST;
use fastrand::Rng;

use self::{
    history::{HEIGHT, History, NEW_ROSTER, SEAL, identity},
    world::{Node, Parts, World},
};

use super::{Body, Switch, settle};

fn last_header(node: &Node) -> BlockHeader {
    let snapshot = node.store().snapshot();
    let height = snapshot.height().unwrap();
    snapshot.decoded_header(height).unwrap().unwrap()
}

/// All honest nodes have one switch block, after the true blocks up to `kept` at least.
fn assert_switched(world: &mut World, history: &History, kept: u64, what: &str) {
    let switch = last_header(world.nodes.iter().find(|it| it.lies.is_none()).unwrap());
    assert!(switch.index > kept, "{what}: block {kept} is lost");
    let old = (1..switch.index).map(|height| history.header(height).hash());
    let true_ones = BTreeSet::from_iter(old.chain([switch.hash()]).map(|it| it.0.to_vec()));
    for (node, signed) in &world.signed {
        assert!(
            signed.is_subset(&true_ones),
            "{what}: node {node} has signed a fork"
        );
    }
    for node in world.nodes.iter_mut().filter(|it| it.lies.is_none()) {
        assert_eq!(last_header(node), switch, "{what}");
        let snapshot = node.store().snapshot();
        assert_eq!(query::meta(&snapshot).rules, NEWEST);
        for height in 1..switch.index {
            let header = snapshot.decoded_header(height).unwrap();
            assert_eq!(header.as_ref(), Some(history.header(height)), "{what}");
            assert!(snapshot.block(height).unwrap().is_some(), "{what}");
        }
        drop(snapshot);
        node.assert_sound(history);
    }
}

/// Draws the heights that four voters have executed, and those that are final for them. Also returns
/// the highest block that a quorum has signed. A liar has signed every one.
fn stopped(random: &mut Rng, liar: Option<usize>) -> ([(u64, u64); 4], u64) {
    loop {
        let top = random.u64(1..=HEIGHT);
        let mut executed = [(); 4].map(|()| match random.u8(..5) {
            0 => random.u64(0..=top),
            _ => top.saturating_sub(random.u64(0..3)),
        });
        if let Some(liar) = liar {
            executed[liar] = HEIGHT;
        }
        let mut sorted = executed;
        sorted.sort_unstable();
        let signed = sorted[1];
        // Nobody goes past a seal before it is final.
        let seal = |height: u64| {
            [NEW_ROSTER, SEAL, 0]
                .into_iter()
                .find(|it| *it < height)
                .unwrap_or(0)
        };
        let is_possible = |node: usize| Some(node) == liar || seal(executed[node]) <= signed;
        if signed > 0 && (0..4).all(is_possible) {
            let heights = executed.map(|height| {
                let highest = height.min(signed);
                (height, random.u64(seal(height).min(highest)..=highest))
            });
            return (heights, signed);
        }
    }
}

/// One node is absent until the others have switched, or it lies. The others are killed at will.
fn switch_with_faults(seed: u64) -> BTreeSet<&'static str> {
    let mut random = Rng::with_seed(seed);
    let (faulty, is_large) = (random.usize(..4), random.u8(..4) == 0);
    let lies = [
        None,
        Some(Parts::Honest),
        Some(Parts::Withheld),
        Some(Parts::Damaged),
    ];
    let lies = lies[usize::try_from(seed % 4).unwrap()];
    let (heights, signed) = stopped(&mut random, lies.map(|_| faulty));
    let what = format!("DCTRL_SEED={seed}, heights {heights:?}, node {faulty} lies: {lies:?}");
    let history = History::new(4, u64::MAX, is_large);
    let honest = (0..4).filter(|node| lies.is_none() || *node != faulty);
    let stop = |node: usize| Node::new(node, &history, heights[node].0, heights[node].1);
    let mut nodes = Vec::from_iter(honest.map(stop));
    if lies.is_some() {
        // One face shows true blocks, as many as it likes. The other shows blocks of its own making.
        let forged_from = random.u64(1..=signed + 1);
        let faces = [
            (&history, signed),
            (&History::new(4, forged_from, is_large), forged_from - 1),
        ];
        for (history, final_max) in faces {
            let executed = random.u64(1..=HEIGHT);
            let final_height = random.u64(..=executed.min(final_max));
            let mut node = Node::new(faulty, history, executed, final_height);
            node.lies = lies;
            nodes.push(node);
        }
    } else {
        nodes[faulty].is_absent = true;
    }
    let mut world = World::new(nodes, random);
    world.kills = 8;
    world.finish(&what);
    world.nodes.iter_mut().for_each(|it| it.is_absent = false);
    world.finish(&what);
    assert_switched(&mut world, &history, signed, &what);
    world.killed_in
}

#[test]
#[ignore = "simulation"]
fn nodes_that_are_killed_at_every_step_lose_no_final_block_and_do_not_fork() {
    if let Ok(seed) = std::env::var("DCTRL_SEED") {
        return drop(switch_with_faults(seed.parse().unwrap()));
    }
    let killed_in = BTreeSet::from_iter((0..16).flat_map(switch_with_faults));
    let steps = [
        "reported",
        "state",
        "blocks",
        "prepared",
        "committed",
        "decided",
        "signed",
        "switched",
    ];
    assert_eq!(killed_in, BTreeSet::from(steps));
}

#[test]
#[ignore = "long search"]
fn many_more_switches_lose_no_final_block_and_do_not_fork() {
    (16..400).for_each(|seed| drop(switch_with_faults(seed)));
}

fn world(history: &History, heights: &[(u64, u64)]) -> World {
    let stop = |(node, it): (usize, &(u64, u64))| Node::new(node, history, it.0, it.1);
    World::new(
        heights.iter().enumerate().map(stop).collect(),
        Rng::with_seed(0),
    )
}

#[test]
fn a_node_says_what_it_waits_for_and_gives_up_its_last_block_only_after_a_minute() {
    let history = History::new(4, u64::MAX, false);
    let mut world = world(&history, &[(8, 7), (7, 7), (7, 6), (8, 7)]);
    (world.nodes[2].is_absent, world.nodes[3].is_absent) = (true, true);
    world.run_for(70);
    let said = world.nodes[0].waits_for(world.now);
    assert!(
        said.ends_with("1 more of these voters to start this release: charlie, delta"),
        "{said}"
    );

    world.nodes[2].is_absent = false;
    world.run_for(50);
    let said = world.nodes[0].waits_for(world.now);
    assert!(
        said.ends_with("for delta, to learn whether block 8 was final"),
        "{said}"
    );
    assert!(!world.nodes.iter().any(Node::has_switched));

    // One of the others may have signed that block too, and denied it.
    world.nodes[3].is_absent = false;
    world.finish("all are there");
    assert_switched(&mut world, &history, 8, "all are there");
}

#[test]
fn a_lone_server_switches_at_its_start_even_if_its_last_block_changes_the_roster() {
    let history = History::new(1, u64::MAX, false);
    for (executed, final_height) in [(0, 0), (8, 8), (8, 6), (NEW_ROSTER, NEW_ROSTER - 1)] {
        let mut world = world(&history, &[(executed, final_height)]);
        assert_switched(&mut world, &history, executed, "alone");
    }
}

#[test]
fn a_node_starts_although_its_base_cannot_be_saved_and_saves_it_later() {
    let history = History::new(1, u64::MAX, false);
    let node = Node::new(0, &history, 8, 8);
    let obstacle = node
        .store()
        .index_folder()
        .with_file_name("seals/base.draft");
    std::fs::create_dir_all(&obstacle).unwrap();
    let has_base_after_start = || {
        settle(node.store(), &identity(0), 0).unwrap();
        node.store().snapshot().base().unwrap().is_some()
    };
    assert!(!has_base_after_start() && node.has_switched());
    std::fs::remove_dir(&obstacle).unwrap();
    assert!(has_base_after_start());
}

#[test]
fn a_node_keeps_its_old_blocks_if_any_peer_has_the_ones_that_it_lacks() {
    let history = History::new(4, u64::MAX, false);
    for pruned in [2, 3] {
        let mut world = world(&history, &[(8, 8), (8, 8), (8, 8), (1, 1)]);
        world.nodes[3].is_absent = true;
        world.finish("three");
        for node in &world.nodes[3 - pruned..3] {
            node.store().prune_blocks(7).unwrap();
        }
        world.nodes[3].is_absent = false;
        world.finish("the late one");
        let first = world.nodes[3].store().snapshot().first_block().unwrap();
        assert_eq!(first, if pruned == 3 { 7 } else { 1 });
        assert_eq!(last_header(&world.nodes[3]), last_header(&world.nodes[0]));
        world.nodes[3].assert_sound(&history);
    }
}

#[test]
fn a_late_node_takes_no_blocks_of_the_new_version_without_their_certificates() {
    let history = History::new(4, u64::MAX, false);
    for first in [NEW_ROSTER, HEIGHT + 1] {
        let mut world = world(&history, &[(8, 8), (8, 8), (8, 8), (1, 1)]);
        world.nodes[3].is_absent = true;
        world.finish("three");
        world.nodes[0].lies = Some(Parts::UnsignedFrom(first));
        for (node, is_absent) in [(1, true), (2, true), (3, false)] {
            world.nodes[node].is_absent = is_absent;
        }
        world.run_for(40);
        assert_eq!(last_header(&world.nodes[3]).index, 1);
        (world.nodes[1].is_absent, world.nodes[2].is_absent) = (false, false);
        world.finish("the late one");
        assert_switched(&mut world, &history, HEIGHT, "late");
    }
}

#[test]
fn a_voter_on_another_disk_counts_as_absent_and_knows_who_is_ahead_of_it() {
    let history = History::new(4, u64::MAX, false);
    let nodes = [(0, 1), (1, 8)].map(|(node, height)| Node::new(node, &history, height, height));
    let open = |node: usize, instance| Switch::open(nodes[node].store(), &identity(node), instance);
    let (mut restored, mut other) = (open(0, 7).unwrap(), open(1, 0).unwrap());
    let keys = [0, 1].map(|node| PublicKey(identity(node).public_key()));
    let now = Duration::ZERO;
    for (_, message) in restored.step(now, &keys[1..]).unwrap() {
        other.receive(now, keys[0], message).unwrap();
    }
    assert!(other.waits_for(now).ends_with("alpha, charlie, delta"));
    // Without the change of roster in between, the last certificate cannot be checked.
    for (_, mut message) in other.step(now, &keys[..1]).unwrap() {
        if let Body::Report(report) = &mut message {
            report.steps.clear();
        }
        restored.receive(now, keys[1], message).unwrap();
    }
    let peer = &restored.peers.all[&keys[1]];
    assert!(peer.final_height < 8);
    assert_eq!(peer.claimed_height(), 8);
}
