//! Makes the record of a release from what the ledger's tests give to their federations.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::process::Command;

use dctrl_ledger::query;
use dctrl_proto::protocol_version::NEWEST;
use prost::Message;

use super::coverage::Coverage;
use super::explore::Explorer;
use super::format::{Record, Step, path};
use super::novelty::{Novelty, effects};
use super::player::Player;
use crate::common::tape::FOLDER_VARIABLE;

/// Of each test, this many federations are kept even if they show nothing new.
const FEDERATIONS_PER_TEST: usize = 6;
/// Of each such federation, this many steps are kept even if they show nothing new.
const STEPS_PER_FEDERATION: usize = 300;

#[test]
#[ignore = "on request: records a release, see docs/contributors/releases.md"]
fn record_the_newest_protocol_version() {
    let file = path(&format!("rules-{NEWEST}"));
    assert!(!file.exists(), "{file:?} is released and must not change");
    let tapes = std::env::var_os(FOLDER_VARIABLE).map_or_else(run_the_tests, PathBuf::from);
    let mut tree = Tree::of(&tapes);
    let mut novelty = Novelty::default();
    tree.choose(&mut novelty);
    let record = Record {
        steps: tree.record(novelty),
    };
    record.write(&file);
    super::lists::write(NEWEST, &record.steps);
    println!("recorded {} steps", record.steps.len());
}

/// Exploring takes long, so the histories of tests that were written for its gaps are only added.
#[test]
#[ignore = "on request: completes a new recording, see docs/contributors/releases.md"]
fn fill_the_gaps_of_the_newest_recording() {
    let file = path(&format!("rules-{NEWEST}"));
    let mut record = Record::read(&file);
    let (mut player, mut coverage) = (Player::default(), Coverage::default());
    for step in &record.steps {
        assert_eq!(coverage.play(&mut player, step, NEWEST).hash, step.hash);
    }
    assert!(
        !coverage.gaps(NEWEST).is_empty(),
        "{file:?} is complete and must not change"
    );
    let tree = Tree::of(Path::new(
        &std::env::var_os(FOLDER_VARIABLE).expect(FOLDER_VARIABLE),
    ));
    for at in tree.depth_first() {
        let step = &tree.nodes[at].step;
        record.steps.push(player.play(step).seal(step.clone()));
    }
    record.write(&file);
    super::lists::write(NEWEST, &record.steps);
}

/// Runs all other tests of this program, and returns the folder with their tapes.
fn run_the_tests() -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("tapes");
    if folder.exists() {
        std::fs::remove_dir_all(&folder).unwrap();
    }
    std::fs::create_dir_all(&folder).unwrap();
    let status = Command::new(std::env::current_exe().unwrap())
        .args(["--quiet", "--skip", "released::"])
        .env(FOLDER_VARIABLE, &folder)
        .env("PROPTEST_RNG_SEED", "1")
        .status();
    assert!(status.unwrap().success(), "a release passes its tests");
    folder
}

/// All tapes, merged where they begin alike. A parent stands before its children.
#[derive(Default)]
struct Tree {
    nodes: Vec<Node>,
    roots: Vec<usize>,
}

struct Node {
    step: Step,
    parent: Option<usize>,
    children: Vec<usize>,
    is_kept: bool,
}

impl Tree {
    fn of(tapes: &Path) -> Self {
        let files = std::fs::read_dir(tapes).unwrap();
        let files: BTreeSet<PathBuf> = files.map(|entry| entry.unwrap().path()).collect();
        let mut tree = Self::default();
        let (mut positions, mut federations) = (BTreeMap::new(), BTreeMap::<String, usize>::new());
        for file in files {
            let mut steps = Record::read(&file).steps;
            let test = std::mem::take(&mut steps[0].test);
            let count = federations.entry(test.clone()).or_default();
            *count += 1;
            let mut parent = None;
            for (number, mut step) in steps.into_iter().enumerate() {
                let is_admission = step.is_admission;
                let key = (parent, *blake3::hash(&step.encode_to_vec()).as_bytes());
                step.test.clone_from(&test);
                let at = *positions
                    .entry(key)
                    .or_insert_with(|| tree.add(parent, step));
                tree.nodes[at].is_kept |=
                    *count <= FEDERATIONS_PER_TEST && number < STEPS_PER_FEDERATION;
                if !is_admission {
                    parent = Some(at);
                }
            }
        }
        tree
    }

    fn add(&mut self, parent: Option<usize>, step: Step) -> usize {
        let at = self.nodes.len();
        match parent {
            Some(parent) => self.nodes[parent].children.push(at),
            None => self.roots.push(at),
        }
        self.nodes.push(Node {
            step,
            parent,
            children: Vec::new(),
            is_kept: false,
        });
        at
    }

    fn depth_first(&self) -> Vec<usize> {
        let mut stack: Vec<usize> = self.roots.iter().rev().copied().collect();
        let mut order = Vec::new();
        while let Some(at) = stack.pop() {
            order.push(at);
            stack.extend(self.nodes[at].children.iter().rev());
        }
        order
    }

    /// Keeps the steps that show something new, and the blocks that lead to them.
    fn choose(&mut self, novelty: &mut Novelty) {
        let mut player = Player::default();
        for at in self.depth_first() {
            let node = &mut self.nodes[at];
            player.rewind(node.step.height);
            // What a later protocol version does is not this release's to say.
            if node.step.height > 0 && query::meta(&player.state).rules > NEWEST {
                node.is_kept = false;
                player.play(&node.step);
                continue;
            }
            let played = player.play(&node.step);
            let together = format!("{:?}", effects(&played));
            node.is_kept |= novelty.step(&played) | novelty.effect(together);
        }
        for at in (0..self.nodes.len()).rev() {
            if let (true, Some(parent)) = (self.nodes[at].is_kept, self.nodes[at].parent) {
                self.nodes[parent].is_kept = true;
            }
        }
    }

    /// The kept steps, with their results and the side branches that exploring them finds.
    fn record(&self, novelty: Novelty) -> Vec<Step> {
        let nodes = self.depth_first().into_iter().map(|at| &self.nodes[at]);
        let kept: Vec<&Step> = nodes.filter(|it| it.is_kept).map(|it| &it.step).collect();
        let (mut explorer, mut test) = (Explorer::new(novelty, &kept), "");
        for step in kept {
            let first = explorer.steps.len();
            explorer.record(Step {
                test: String::new(),
                ..step.clone()
            });
            if step.test != std::mem::replace(&mut test, &step.test) {
                explorer.steps[first].test.clone_from(&step.test);
            }
        }
        explorer.steps
    }
}
