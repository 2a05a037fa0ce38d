//! Many runs of the core's world, and their sum.

use dctrl_consensus::Digest;
use dctrl_consensus::crypto::sha256;
use serde_json::{Value, json};

use crate::marks::{Group, Marks};
use crate::report::Report;
use crate::rules::Rules;
use crate::runner::{Run, Runner};
use crate::simulate;

/// The number of runs from which every mark is expected to be hit.
pub const RUNS_FOR_COVERAGE: u64 = 800;
/// One run of so many is done twice, to see that it happens the same way.
const REPEAT_EVERY: u64 = 16;
/// Runs between two times at which reports are handed over.
const BATCH: usize = 1024;

/// What is to be run.
#[derive(Debug, Clone)]
pub struct Campaign {
    /// The first seed.
    pub first: u64,
    /// How many seeds, for each number of nodes.
    pub seeds: u64,
    /// Numbers of nodes, 1 to 16.
    pub nodes: Vec<usize>,
    /// Rules that are fixed for all runs.
    pub rules: Rules,
    /// The number of threads.
    pub threads: usize,
}

/// The sum of many runs.
#[derive(Debug, Clone, Default)]
pub struct Total {
    runs: u64,
    violations: u64,
    simulated_ns: u128,
    submitted: u64,
    actions: u64,
    blocks: u64,
    marks: Marks,
    digest: Digest,
    first_failing: Option<(u64, usize)>,
}

impl Campaign {
    /// Runs every seed, and passes each report to `each` in the order of the seeds.
    ///
    /// # Panics
    /// If a run that was played again panicked.
    pub fn run(&self, mut each: impl FnMut(&Report)) -> Total {
        let seeds = self.first..self.first.saturating_add(self.seeds);
        let jobs = seeds.flat_map(|seed| {
            self.nodes.iter().map(move |nodes| Job {
                seed,
                nodes: *nodes,
                rules: self.rules,
            })
        });
        let runner = Runner {
            threads: self.threads,
            batch: BATCH,
        };
        let mut total = Total::default();
        runner.play(jobs, |report| {
            each(&report);
            total.add(&report);
        });
        total
    }
}

/// One run of a campaign.
struct Job {
    seed: u64,
    nodes: usize,
    rules: Rules,
}

impl Run for Job {
    type Report = Report;

    fn play(&self) -> Report {
        simulate(self.seed, self.nodes, self.rules)
    }

    fn panicked(&self, text: &str) -> Report {
        Report::of_panic(self.seed, self.nodes, self.rules, text)
    }

    fn found(report: &mut Report) -> (Digest, &mut Vec<String>) {
        (report.digest, &mut report.violations)
    }

    fn is_repeated(&self) -> bool {
        self.seed.is_multiple_of(REPEAT_EVERY)
    }
}

impl Total {
    /// Adds a run.
    pub fn add(&mut self, report: &Report) {
        self.runs += 1;
        self.violations += report.violations.len() as u64;
        self.simulated_ns += u128::from(report.simulated_ns);
        self.submitted += report.submitted;
        self.actions += report.actions;
        self.blocks += report.blocks;
        self.marks.add(&report.marks);
        self.digest = sha256(b"dctrl-sim-runs\0", &[&self.digest.0, &report.digest.0]);
        if !report.violations.is_empty() && self.first_failing.is_none() {
            self.first_failing = Some((report.seed, report.nodes));
        }
    }

    /// How often each mark was hit.
    #[must_use]
    pub fn marks(&self) -> &Marks {
        &self.marks
    }

    /// The marks that were never hit, if there were enough runs to expect them.
    #[must_use]
    pub fn missing(&self) -> Vec<&'static str> {
        if self.runs < RUNS_FOR_COVERAGE {
            Vec::new()
        } else {
            self.marks.missing()
        }
    }

    /// Whether nothing went wrong in any run.
    #[must_use]
    pub fn is_clean(&self) -> bool {
        self.violations == 0
    }

    /// The sum as one JSON object. Nothing in it depends on the machine.
    #[must_use]
    pub fn json(&self) -> Value {
        json!({
            "seeds": self.runs,
            "violations": self.violations,
            "simulated_s": u64::try_from(self.simulated_ns / 1_000_000_000).unwrap_or(u64::MAX),
            "submitted": self.submitted,
            "actions": self.actions,
            "blocks": self.blocks,
            "faults": self.marks.by_name(&[Group::Fault, Group::Lie]),
            "coverage": self.marks.by_name(&[Group::Branch, Group::Luck]),
            "never_met": self.marks.missing(),
            "first_failing_seed": self.first_failing.map(|(seed, _)| seed),
            "first_failing_nodes": self.first_failing.map(|(_, nodes)| nodes),
            "runs_digest": self.digest.to_string(),
        })
    }
}
