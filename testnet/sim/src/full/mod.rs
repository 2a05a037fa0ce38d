//! The whole system in one seeded world: the real consensus core and the real
//! ledger in each node, stores on simulated disks, frames of the bus, the
//! agents' real state machine with its journal, motors and sensors, the chain
//! with its payments, and the people around all that.
//!
//! Data flow: `plan` (generated from the seed) → `world` (time and events) → `drive` and `node`
//! (pipelines, ledgers, stores), `bus`, `machines` and `agent`, `market`, `notify`, `people`,
//! `club`, `visits` and `outages` → `checks` (what must hold) → [`FullReport`] → [`FullCampaign`].
//!
//! These parts are the real code: consensus, the node's pipeline, ledger (guard, execution, audit),
//! agent (decisions, journal bytes, names of crash points), the chain notifier's sight, the
//! broadcaster's view of payouts, the wallet's transactions, the chain model, and the bus's
//! sequencer. These are imitated, because they depend on threads and sockets: the store, the
//! publisher, replays and RPC sockets (`bus`, `ears`), the turns of notifiers (`notify`), and the
//! agent's loop (`machines`).
//!
//! Absent: changes of membership other than a takeover (`disaster`),
//! states of seals (nodes keep all blocks), and
//! liars within consensus, which the smaller world has. Of payouts the world of
//! `payouts` has more: mempools of each node, forged PSBTs, refunds, children.

mod agent;
mod broadcaster;
mod bus;
mod campaign;
mod checks;
mod club;
mod copayers;
mod disaster;
mod drive;
mod ears;
mod failures;
mod founding;
mod grid;
mod ledger;
mod liars;
mod machines;
mod market;
mod node;
mod notifier;
mod notify;
mod outages;
mod parties;
mod people;
mod physics;
mod plan;
mod planted;
mod points;
mod report;
mod script;
mod seen;
mod settle;
mod visits;
mod world;

pub use campaign::{FullCampaign, FullTotal};
pub use grid::find_planted_in_cell;
pub(crate) use grid::{grid_steps, play_cell};
pub use plan::{Planted, Size};
pub use report::FullReport;

use plan::Plan;
use world::World;

use crate::rules::Rules;

/// Seeds in which a planted error is looked for.
const PLANTED_SEEDS: u64 = 12;
/// One seed of so many has visitors who wait and leave, in place of a storm.
const VISITORS_EVERY: u64 = 5;

/// Runs one seed of the whole world with this many nodes, 1 to 16.
///
/// # Panics
/// If `nodes` is outside that range.
#[must_use]
pub fn simulate_full(seed: u64, nodes: usize, size: Size, rules: Rules) -> FullReport {
    assert!((1..=16).contains(&nodes), "1 to 16 nodes are simulated");
    let plan = if size == Size::Usual && seed % VISITORS_EVERY == VISITORS_EVERY - 1 {
        Plan::with_visitors(seed, nodes)
    } else {
        Plan::of(seed, nodes, size)
    };
    run(plan, seed, rules)
}

/// Simulates a site with a planted error that must be found, and other faults too if `stormy`.
#[must_use]
pub fn simulate_planted(seed: u64, stormy: bool, planted: Planted) -> FullReport {
    let mut plan = if planted.needs_visitors() {
        Plan::with_visitors(seed, 4)
    } else if stormy {
        Plan::of(seed, 4, Size::Usual)
    } else {
        Plan::calm(seed, 4)
    };
    plan.plant(planted);
    run(plan, seed, Rules::default())
}

/// The first violation that a planted error causes. It tries several seeds, because not every seed
/// triggers the error.
#[must_use]
pub fn find_planted(planted: Planted, stormy: bool) -> Option<String> {
    let can_show = |seed: &u64| {
        planted != Planted::ReuseAddresses || !Plan::of(*seed, 4, Size::Usual).disasters.is_empty()
    };
    (0..PLANTED_SEEDS).filter(can_show).find_map(|seed| {
        let violations = simulate_planted(seed, stormy, planted).violations;
        violations.into_iter().next()
    })
}

fn run(plan: Plan, seed: u64, rules: Rules) -> FullReport {
    let mut world = World::new(plan, seed, rules);
    if world.violations.is_empty() {
        world.run_phases();
    }
    FullReport::of(world, seed, rules)
}
