//! Many runs of the whole world, and their sum.

use dctrl_consensus::Digest;
use dctrl_consensus::crypto::sha256;
use serde_json::{Value, json};

use super::plan::{Plan, Strike};
use super::points;
use super::seen::{BRANCHES, FAULTS, Seen};
use super::{FullReport, Size, run, simulate_full};
use crate::marks::{Group, Marks};
use crate::prng::Prng;
use crate::rules::Rules;
use crate::runner::{Run, Runner};

/// Runs below which nobody can expect that everything was met.
const RUNS_FOR_COVERAGE: u64 = 200;
/// Runs between two times at which reports are handed over.
const BATCH: usize = 64;
/// One run of so many is done twice, to see that it happens the same way.
const REPEAT_EVERY: u64 = 64;

/// What is to be run.
#[derive(Debug, Clone)]
pub struct FullCampaign {
    /// The first seed.
    pub first: u64,
    /// How many seeds, for each number of nodes.
    pub seeds: u64,
    /// Numbers of nodes, 1 to 16.
    pub nodes: Vec<usize>,
    /// The size of each run.
    pub size: Size,
    /// Rules that are fixed for all runs.
    pub rules: Rules,
    /// The number of threads.
    pub threads: usize,
    /// In place of a seed's own faults, a kill at each named crash point: at
    /// its first passing, and at some later one that the seed draws.
    pub sweep: bool,
}

/// One run of a campaign.
#[derive(Debug, Clone, Copy)]
struct Job {
    seed: u64,
    nodes: usize,
    size: Size,
    rules: Rules,
    strike: Option<Strike>,
}

impl Run for Job {
    type Report = FullReport;

    fn play(&self) -> FullReport {
        match self.strike {
            None => simulate_full(self.seed, self.nodes, self.size, self.rules),
            Some(strike) => {
                let plan = Plan::struck(self.seed, self.nodes, strike);
                run(plan, self.seed, self.rules)
            }
        }
    }

    fn panicked(&self, text: &str) -> FullReport {
        FullReport::of_panic((self.seed, self.nodes, self.size), self.rules, text)
    }

    fn found(report: &mut FullReport) -> (Digest, &mut Vec<String>) {
        (report.digest, &mut report.violations)
    }

    fn is_repeated(&self) -> bool {
        self.seed.is_multiple_of(REPEAT_EVERY)
    }
}

/// The sum of many runs.
#[derive(Debug, Clone, Default)]
pub struct FullTotal {
    runs: u64,
    /// Whether each crash point was to be struck.
    sweeps: bool,
    violations: u64,
    simulated_ns: u128,
    vends: u64,
    pulses: u64,
    actions: u64,
    blocks: u64,
    marks: Marks,
    seen: Seen,
    passed: Vec<&'static str>,
    struck: Vec<&'static str>,
    digest: Digest,
    first_failing: Option<(u64, usize)>,
}

impl FullCampaign {
    /// Runs every seed, and passes each report to `each` in the order of the seeds.
    ///
    /// # Panics
    /// If a run that was played again panicked.
    pub fn run(&self, mut each: impl FnMut(&FullReport)) -> FullTotal {
        let jobs = (self.first..self.first.saturating_add(self.seeds))
            .flat_map(|seed| self.nodes.iter().map(move |nodes| (seed, *nodes)))
            .flat_map(|(seed, nodes)| self.jobs(seed, nodes));
        let runner = Runner {
            threads: self.threads,
            batch: BATCH,
        };
        let mut total = FullTotal {
            sweeps: self.sweep,
            ..FullTotal::default()
        };
        runner.play(jobs, |report| {
            each(&report);
            total.add(&report);
        });
        total
    }

    fn jobs(&self, seed: u64, nodes: usize) -> Vec<Job> {
        let job = |strike| Job {
            seed,
            nodes,
            size: self.size,
            rules: self.rules,
            strike,
        };
        if !self.sweep {
            return vec![job(None)];
        }
        let mut chance = Prng::new(seed);
        points::all()
            .into_iter()
            .flat_map(|point| {
                let later = u32::try_from(chance.between(2, 12)).unwrap_or(2);
                [1, later].map(|passing| job(Some(Strike { point, passing })))
            })
            .collect()
    }
}

impl FullTotal {
    /// Adds a run.
    pub fn add(&mut self, report: &FullReport) {
        self.runs += 1;
        self.violations += report.violations.len() as u64;
        self.simulated_ns += u128::from(report.simulated_ns);
        self.vends += report.vends;
        self.pulses += report.pulses;
        self.actions += report.actions;
        self.blocks += report.blocks;
        self.marks.add(&report.marks);
        self.seen.add(&report.seen);
        for point in &report.passed {
            if !self.passed.contains(point) {
                self.passed.push(point);
            }
        }
        for point in &report.struck {
            if !self.struck.contains(point) {
                self.struck.push(point);
            }
        }
        let parts = [&self.digest.0[..], &report.digest.0];
        self.digest = sha256(b"dctrl-sim-runs\0", &parts);
        if !report.violations.is_empty() && self.first_failing.is_none() {
            self.first_failing = Some((report.seed, report.nodes));
        }
    }

    /// How often the case with this name occurred.
    #[must_use]
    pub fn seen(&self, what: &str) -> u64 {
        self.seen.count(what)
    }

    /// Faults and branches that were never met, if enough was run to expect
    /// them.
    #[must_use]
    pub fn missing(&self) -> Vec<&'static str> {
        if self.sweeps {
            let mut all = points::all();
            all.retain(|point| !self.struck.contains(point));
            return all;
        }
        if self.runs < RUNS_FOR_COVERAGE {
            return Vec::new();
        }
        let all = FAULTS.iter().chain(BRANCHES);
        let unmet = all.filter(|name| self.seen.count(name) == 0);
        unmet.copied().collect()
    }

    /// Whether nothing went wrong in any run.
    #[must_use]
    pub fn is_clean(&self) -> bool {
        self.violations == 0
    }

    /// The sum as one JSON object. Nothing in it depends on the machine.
    #[must_use]
    pub fn json(&self) -> Value {
        let mut faults = self.seen.of(FAULTS);
        let shared = self.marks.by_name(&[Group::Fault]);
        faults.extend(shared.into_iter().filter(|(_, count)| *count > 0));
        let total = points::all().len();
        let struck = format!("{}/{total}", self.struck.len());
        json!({
            "world": "full",
            "seeds": self.runs,
            "violations": self.violations,
            "simulated_s": u64::try_from(self.simulated_ns / 1_000_000_000).unwrap_or(u64::MAX),
            "vends": self.vends,
            "outcomes": self.seen.under("outcome_"),
            "pulses": self.pulses,
            "actions": self.actions,
            "blocks": self.blocks,
            "faults": faults,
            "coverage": self.seen.of(BRANCHES),
            "never_met": self.missing(),
            "crash_points": struck,
            "crash_points_passed": format!("{}/{total}", self.passed.len()),
            "first_failing_seed": self.first_failing.map(|(seed, _)| seed),
            "first_failing_nodes": self.first_failing.map(|(_, nodes)| nodes),
            "runs_digest": self.digest.to_string(),
        })
    }
}
