//! A federation on home connections, with one node that comes back and some that then fail.
//!
//! Checked: the node that catches up sends and gets at most one and a half times the backlog, and takes at
//! most twice the time that one uplink needs for it. It says that it is behind while it is. A lost quorum
//! or a stall is reported exactly when a transaction does not become final.

use std::ops::Range;

use anyhow::{Result, ensure};
use bytes::Bytes;
use dctrl_consensus::{Ordering, Standing};

use crate::clock;
use crate::engine::{Seat, Setting};
use crate::lab::{Experiment, Lab};
use crate::network::{FRAMING_BYTES, Uplinks};
use crate::prng::Prng;
use crate::scenario::{MILLISECOND, SECOND, pick};

/// The backlog takes about so many seconds of an uplink, but no more than [`BACKLOG_BYTES_MAX`].
const BACKLOG_SECONDS: u64 = 40;
const BACKLOG_BYTES_MAX: u64 = 8 << 20;
/// For finding out that there is something to fetch, and how fast it comes.
const START: u64 = 5 * SECOND;
/// After this time, every node knows who is up.
const NOTICED: u64 = 20 * SECOND;

struct Homes {
    uplinks: Uplinks,
    /// While the backlog piles up, links are fast.
    is_slow: bool,
    delay: u64,
    /// The seats that are off, one bit each.
    down: u32,
    /// The node that is away at first, and the bytes that have gone to and from it.
    late: Seat,
    moved: u64,
}

impl Homes {
    fn is_up(&self, seat: Seat) -> bool {
        (self.down >> seat) & 1 == 0
    }
}

impl Experiment for Homes {
    fn delay(&mut self, from: usize, to: usize, now: u64, bytes: usize) -> Option<u64> {
        if !self.is_up(from) || !self.is_up(to) {
            return None;
        }
        if !self.is_slow {
            return Some(MILLISECOND);
        }
        let left_at = self.uplinks.send(now, from, to, bytes)?;
        if [from, to].contains(&self.late) {
            self.moved += bytes as u64 + FRAMING_BYTES;
        }
        Some(left_at - now + self.delay)
    }
}

struct Run {
    lab: Lab<Homes>,
    chance: Prng,
    nodes: usize,
}

impl Run {
    fn pass(&mut self, time: u64) {
        self.lab.run_until(self.lab.now + time);
    }

    fn height(&self, seat: Seat) -> u64 {
        self.lab.puppet(seat).summary().final_index
    }

    fn standing(&self, seat: Seat) -> Standing {
        self.lab
            .puppet(seat)
            .summary()
            .standing(clock::right(self.lab.now))
    }

    fn submit(&mut self, seat: Seat, bytes: u64) {
        let mut transaction = format!("{} at {seat}", self.lab.now).into_bytes();
        transaction.resize(usize::try_from(bytes).unwrap_or(0).max(40), b' ');
        self.lab
            .submit(self.lab.now, seat, Bytes::from(transaction));
    }

    /// Returns the bytes of the blocks of epochs that are over, and of the present epoch's events.
    fn pile_up(&mut self) -> u64 {
        let wanted = (BACKLOG_SECONDS * self.lab.experiment.uplinks.rate).min(BACKLOG_BYTES_MAX);
        let (longest, mut piled) = (self.chance.between(wanted / 200, 120_000), 0);
        while piled < wanted {
            let (seat, bytes) = (
                pick(&mut self.chance, self.nodes - 1),
                self.chance.below(longest),
            );
            self.submit(seat, bytes);
            self.pass(20 * MILLISECOND);
            piled += bytes;
        }
        self.pass(NOTICED);
        let (puppet, summary) = (self.lab.puppet(0), self.lab.puppet(0).summary());
        let sealed = puppet
            .finals
            .values()
            .filter(|it| it.certificate.header.epoch < summary.epoch);
        // A node that reaches no quorum directly needs this epoch's blocks too, for their certificates.
        let reaches = |it: &Seat| self.lab.experiment.uplinks.connects(self.nodes - 1, *it);
        let signers = 1 + (0..self.nodes - 1).filter(reaches).count();
        let copies = if 3 * signers > 2 * self.nodes { 1 } else { 2 };
        (sealed.map(|it| it.encode().len()).sum::<usize>() + copies * summary.event_bytes) as u64
    }

    fn catch_up(&mut self, backlog: u64) -> Result<()> {
        let (late, goal) = (self.nodes - 1, self.height(0));
        (self.lab.experiment.is_slow, self.lab.experiment.down) = (true, 0);
        let (began, needed) = (
            self.lab.now,
            backlog * SECOND / self.lab.experiment.uplinks.rate,
        );
        let mut has_said = false;
        while self.height(late) < goal {
            let took = self.lab.now - began;
            ensure!(
                took <= 2 * needed + START,
                "catching up takes more than twice {needed} ns"
            );
            has_said |= matches!(self.standing(late), Standing::Behind(_));
            ensure!(
                has_said || took < 2 * START,
                "the node does not say that it is behind"
            );
            for seat in 0..late {
                let standing = self.standing(seat);
                ensure!(
                    standing == Standing::Working,
                    "node {seat} says {standing:?}"
                );
            }
            self.pass(SECOND / 4);
        }
        let (took, moved) = (self.lab.now - began, self.lab.experiment.moved);
        self.pass(NOTICED);
        let before = self.lab.experiment.moved;
        self.pass(took);
        let at_rest = self.lab.experiment.moved - before;
        let moved = moved.saturating_sub(at_rest);
        ensure!(
            2 * moved <= 3 * backlog,
            "{moved} bytes were moved for {backlog}"
        );
        Ok(())
    }

    /// The first node stays, so those behind routers still hear of each other.
    fn lose_some(&mut self) -> Result<()> {
        let count = pick(&mut self.chance, self.nodes / 2 + 1);
        for _ in 0..count {
            self.lab.experiment.down |= 1 << (1 + pick(&mut self.chance, self.nodes - 1));
        }
        self.pass(NOTICED);
        let up = Vec::from_iter((0..self.nodes).filter(|it| self.lab.experiment.is_up(*it)));
        let said = Vec::from_iter(up.iter().map(|seat| self.standing(*seat)));
        let (seat, before) = (up[pick(&mut self.chance, up.len())], self.height(0));
        self.submit(seat, 300);
        self.pass(NOTICED);
        let truth = match self.height(seat) > before {
            true => Standing::Working,
            false if 3 * up.len() <= 2 * self.nodes => Standing::NoQuorum,
            // A node that has reached no quorum directly since its start does not vote.
            false => {
                self.pass(3 * NOTICED);
                let (standing, routers) =
                    (self.standing(seat), self.lab.experiment.uplinks.routers);
                ensure!(
                    routers != 0 && standing == Standing::Stalled,
                    "node {seat} is stuck, and says {standing:?}"
                );
                return Ok(());
            }
        };
        let later = Vec::from_iter(up.iter().map(|seat| self.standing(*seat)));
        ensure!(
            said.iter().chain(&later).all(|it| *it == truth),
            "the nodes {up:?} said {said:?} and {later:?}, but it is {truth:?}"
        );
        Ok(())
    }
}

/// Runs one seed with so many nodes, of which there must be at least four.
///
/// # Errors
/// The first check that fails.
pub fn run(seed: u64, nodes: usize) -> Result<()> {
    ensure!(nodes >= 4, "with fewer than four nodes, none can be away");
    let mut chance = Prng::new(seed ^ (nodes as u64) << 48);
    let homes = Homes {
        uplinks: Uplinks::of(&mut chance, nodes),
        is_slow: false,
        delay: chance.between(MILLISECOND, 100 * MILLISECOND),
        down: 1 << (nodes - 1),
        late: nodes - 1,
        moved: 0,
    };
    let layers = if chance.chance(500) {
        u64::MAX
    } else {
        chance.between(20, 200)
    };
    let setting = Setting::new(nodes, Ordering::STANDARD, false).sealing(layers);
    let seats = Vec::from_iter(0..nodes);
    let lab = Lab::with(setting, &seats, &vec![false; nodes], homes);
    let mut run = Run { lab, chance, nodes };
    run.pass(SECOND);
    let backlog = run.pile_up();
    run.catch_up(backlog)?;
    run.lose_some()
}

/// Runs these seeds with each number of nodes, and prints the result as JSON.
///
/// # Errors
/// If a check has failed.
pub fn report(seeds: &Range<u64>, nodes: &[usize]) -> Result<()> {
    let mut violations = 0;
    for (seed, &nodes) in seeds
        .clone()
        .flat_map(|seed| nodes.iter().map(move |it| (seed, it)))
    {
        if let Err(error) = run(seed, nodes) {
            eprintln!("seed {seed} with {nodes} nodes: {error}");
            violations += 1;
        }
    }
    let runs = seeds.clone().count() * nodes.len();
    println!(
        "{}",
        serde_json::json!({"ok": violations == 0, "runs": runs, "violations": violations})
    );
    ensure!(violations == 0, "violations were found");
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_few_federations_work_on_home_connections() {
        for seed in 0..3 {
            super::run(seed, 4).unwrap();
        }
    }
}
