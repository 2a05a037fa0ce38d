//! Honest operators and members beside a hostile operator and a hostile member.
//!
//! The attacks are not scripted. [`generator`] makes actions from their descriptions and from the
//! ids that the ledger has published, so a new action is tried as soon as it exists. After each
//! block, [`checks`] looks for harm to the honest side.
//!
//! The hostile side also takes its [`payments`] back, has a [`partner`] federation, and keeps its keys
//! when [`trust`] in it has ended. There is no consensus, and the signature of an action always holds.

mod business;
mod cast;
mod checks;
mod copayers;
mod federation;
mod generator;
mod impostors;
mod knowledge;
mod never_accepted;
mod partner;
mod passkey;
mod payments;
mod proofs;
mod setup;
mod trust;
mod turns;
mod world;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};

use anyhow::Result;
use dctrl_proto::action::ACTIONS;
use serde_json::json;

use crate::Prng;
use crate::runner::{Runner, text_of};
pub use impostors::{LIMITS, Loss};
pub use trust::Planted;
use world::World;

/// Runs between two times at which results are handed over.
const BATCH: usize = 64;

/// One way in which the honest side was harmed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// The same for every run that finds this fault.
    pub kind: String,
    /// What showed it.
    pub detail: String,
}

/// What happened with one seed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    /// The first of each kind.
    pub violations: Vec<Violation>,
    /// Each action that was carried out, with its signer. A search through many seeds leaves it out.
    pub story: Vec<String>,
    /// What impostors took after signing in as another member. Only some runs have impostors.
    pub impersonation: Loss,
    /// Whether the federation has taken up the next protocol version.
    pub has_upgraded: bool,
    blocks: u64,
    site_entries: usize,
    /// The names of the actions that the hostile side got through.
    accepted: BTreeSet<&'static str>,
}

/// What happened with all seeds.
#[derive(Debug, Default)]
pub struct Total {
    protocol_version: u32,
    runs: u64,
    blocks: u64,
    site_entries: usize,
    /// By kind: the first seed that found it, and how many did.
    pub faults: BTreeMap<String, (u64, u64)>,
    /// The most that impostors have spent in one day.
    pub impersonation: Loss,
    accepted: BTreeSet<&'static str>,
}

impl Total {
    fn add(&mut self, seed: u64, report: Report) {
        self.runs += 1;
        self.blocks += report.blocks;
        self.site_entries += report.site_entries;
        self.accepted.extend(report.accepted);
        let (most, loss) = (&mut self.impersonation, report.impersonation);
        (most.sats, most.cents) = (most.sats.max(loss.sats), most.cents.max(loss.cents));
        for violation in report.violations {
            self.faults.entry(violation.kind).or_insert((seed, 0)).1 += 1;
        }
    }

    /// The summary for `--json`.
    #[must_use]
    pub fn json(&self) -> serde_json::Value {
        let faults = self.faults.iter();
        let faults =
            faults.map(|(kind, (seed, runs))| json!({"kind": kind, "seed": seed, "runs": runs}));
        let never = ACTIONS
            .iter()
            .filter(|one| !self.accepted.contains(one.name));
        let never = never.map(|one| (one.name, never_accepted::reason(one, self.protocol_version)));
        let (explained, unexplained): (BTreeMap<_, _>, BTreeMap<_, _>) =
            never.clone().partition(|(_, reason)| reason.is_some());
        json!({
            "ok": self.faults.is_empty(),
            "runs": self.runs,
            "blocks": self.blocks,
            "site_entries": self.site_entries,
            "violations": self.faults.values().map(|(_, runs)| runs).sum::<u64>(),
            "faults": faults.collect::<Vec<_>>(),
            "most_spent_by_impostors": {"sats": self.impersonation.sats, "cents": self.impersonation.cents},
            "hostile_actions": self.accepted.len(),
            "never_accepted": never.map(|(name, _)| name).collect::<Vec<_>>(),
            "never_accepted_reasons": explained,
            "never_accepted_unexplained": unexplained.keys().collect::<Vec<_>>(),
        })
    }
}

/// A federation of one protocol version after its first ordinary days. Every run starts from it.
pub struct Insiders(World);

impl Insiders {
    /// Founds the federation.
    ///
    /// # Errors
    /// The protocol version refuses some of its ordinary business.
    pub fn new(protocol_version: u32) -> Result<Self> {
        setup::found(protocol_version).map(Self)
    }

    /// Gives the hostile side a power that the checks do not know of, to test that they notice.
    ///
    /// # Errors
    /// The ledger refuses that.
    pub fn plant(mut self, planted: Planted) -> Result<Self> {
        self.0.plant(planted).map(|()| self)
    }

    /// Plays one seed. A panic is a violation like any other.
    #[must_use]
    pub fn play(&self, seed: u64) -> Report {
        self.report(seed, true)
    }

    fn report(&self, seed: u64, tells_story: bool) -> Report {
        let mut world = self.0.clone();
        world.attention.tells_story = tells_story;
        if let Err(panic) = catch_unwind(AssertUnwindSafe(|| world.play(seed))) {
            world.report.violations.push(Violation {
                kind: "a panic".to_owned(),
                detail: text_of(&*panic).to_owned(),
            });
        }
        world.report
    }

    /// Plays only a day on which impostors sign in as another member.
    ///
    /// # Errors
    /// The ledger refuses a step of that day.
    pub fn impersonate(&self, seed: u64) -> Result<Report> {
        let mut world = self.0.clone();
        world.generator.prng = Prng::new(seed);
        world.impersonate()?;
        Ok(world.report)
    }

    /// Plays many, and hands over each report in the order of the seeds.
    pub fn run(
        &self,
        seeds: Range<u64>,
        threads: usize,
        mut each: impl FnMut(u64, &Report),
    ) -> Total {
        let (runner, mut total) = (
            Runner {
                threads,
                batch: BATCH,
            },
            Total {
                protocol_version: dctrl_ledger::query::meta(&self.0.federation.state).rules,
                ..Total::default()
            },
        );
        let is_single = seeds.end.checked_sub(seeds.start) == Some(1);
        runner.spread(
            seeds,
            |seed| self.report(*seed, is_single),
            |seed, report| {
                each(*seed, &report);
                total.add(*seed, report);
            },
        );
        total
    }
}
