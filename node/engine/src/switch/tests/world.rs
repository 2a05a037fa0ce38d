//! Nodes with real stores, on a network and a clock that a seed controls.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use dctrl_consensus::{Certificate, Ed25519Signer, PublicKey};
use dctrl_proto::v1::FinalBlock;
use dctrl_store::{Options, Store};
use fastrand::Rng;
use prost::Message;
use tempfile::TempDir;

use super::history::{History, identity};
use crate::boot;
use crate::switch::{Body, Switch, serve, settle};

const TICK: Duration = Duration::from_millis(250);

/// What a dishonest node does to the parts that it serves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Parts {
    Honest,
    Withheld,
    Damaged,
    /// It leaves out the signatures of the blocks from this height on.
    UnsignedFrom(u64),
}

pub(super) struct Node {
    /// Two nodes with the same number share a key, and so contradict each other.
    pub(super) number: usize,
    /// `None` if the node is honest.
    pub(super) lies: Option<Parts>,
    pub(super) is_absent: bool,
    switch: Option<Switch>,
    pub(super) store: Option<Store>,
    folder: TempDir,
    down_until: Duration,
    /// The step that it was last seen in.
    step: &'static str,
}

fn options() -> Options {
    Options {
        segment_bytes: 1 << 20,
        ..Options::default()
    }
}

fn key(number: usize) -> PublicKey {
    PublicKey(identity(number).public_key())
}

impl Node {
    pub(super) fn new(number: usize, history: &History, executed: u64, final_height: u64) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let store = Store::open(folder.path(), &options()).unwrap();
        history.fill(&store, executed, final_height);
        Self {
            number,
            lies: None,
            is_absent: false,
            switch: None,
            store: Some(store),
            folder,
            down_until: Duration::ZERO,
            step: "",
        }
    }

    pub(super) fn store(&self) -> &Store {
        self.store.as_ref().unwrap()
    }

    pub(super) fn has_switched(&self) -> bool {
        !self.store().snapshot().needs_switch().unwrap()
    }

    /// Does what `dctrl-node` does at a start.
    pub(super) fn start(&mut self) {
        let identity = identity(self.number);
        settle(self.store(), &identity, 0).unwrap();
        let waits = !self.has_switched();
        self.switch = waits.then(|| Switch::open(self.store(), &identity, 0).unwrap());
    }

    /// Forgets everything that is not on disk.
    fn kill(&mut self) {
        (self.switch, self.store) = (None, None);
        self.store = Some(Store::open(self.folder.path(), &options()).unwrap());
    }

    pub(super) fn waits_for(&self, now: Duration) -> String {
        self.switch
            .as_ref()
            .map_or_else(String::new, |it| it.waits_for(now))
    }

    fn step(&self) -> &'static str {
        let Some(switch) = self.switch.as_ref().filter(|it| !it.own.is_done) else {
            return "switched";
        };
        let position = &switch.agreement.own;
        match &switch.copying {
            Some((order, _)) if serve::state_path(self.store(), &order.target).exists() => "blocks",
            Some(_) => "state",
            None if switch.conclusion.is_some() => "signed",
            None if position.decided.is_some() => "decided",
            None if position.commit.is_some() => "committed",
            None if position.prepare.is_some() => "prepared",
            None => "reported",
        }
    }

    /// Checks the folder as `dctrl db check` does, and that consensus can go on from it.
    pub(super) fn assert_sound(&mut self, history: &History) {
        let (identity, membership) = (identity(self.number), history.membership());
        let config = boot::core_config(&membership, &identity, 0);
        let signer = Box::new(Ed25519Signer::from_seed(&identity.seed()));
        let core = boot::restore_core(self.store(), config, signer)
            .unwrap()
            .core;
        let (summary, snapshot) = (core.summary(), self.store().snapshot());
        assert_eq!(summary.final_index, snapshot.height().unwrap());
        assert_eq!(
            &core.epoch().roster,
            snapshot.roster_chain().unwrap().newest()
        );
        assert!(summary.member && !summary.stopped && snapshot.base().unwrap().is_some());
        drop(snapshot);
        (self.switch, self.store) = (None, None);
        let trust = |_: &dyn dctrl_ledger::StateRead| {
            Some((membership.cluster_id(), membership.roster.clone()))
        };
        let report = dctrl_store::check::check(self.folder.path(), &options(), &trust).unwrap();
        assert_eq!(report.findings, []);
        self.kill();
    }
}

pub(super) struct World {
    pub(super) nodes: Vec<Node>,
    pub(super) now: Duration,
    random: Rng,
    /// The messages on their way, by the time of their arrival: sender, receiver and frame.
    flying: Vec<(Duration, usize, usize, bytes::Bytes)>,
    /// How many more kills there may be.
    pub(super) kills: u32,
    pub(super) killed_in: BTreeSet<&'static str>,
    /// The blocks that each honest node has signed since the upgrade.
    pub(super) signed: BTreeMap<usize, BTreeSet<Vec<u8>>>,
}

impl World {
    pub(super) fn new(mut nodes: Vec<Node>, random: Rng) -> Self {
        nodes.iter_mut().for_each(Node::start);
        Self {
            nodes,
            now: Duration::ZERO,
            random,
            flying: Vec::new(),
            kills: 0,
            killed_in: BTreeSet::new(),
            signed: BTreeMap::new(),
        }
    }

    fn is_up(&self, at: usize) -> bool {
        !self.nodes[at].is_absent && self.now >= self.nodes[at].down_until
    }

    fn send(&mut self, from: usize, to: PublicKey, mut message: Body) {
        match (&mut message, self.nodes[from].lies) {
            (Body::Part(_), Some(Parts::Withheld)) => return,
            (Body::Part(part), Some(Parts::Damaged)) if !part.bytes.is_empty() => {
                let at = self.random.usize(..part.bytes.len());
                part.bytes[at] ^= 1;
            }
            (Body::Part(part), Some(Parts::UnsignedFrom(first)))
                if part.request.first_block > 0 =>
            {
                let (mut stream, mut changed) = (&part.bytes[..], Vec::new());
                while let Ok(mut block) = FinalBlock::decode_length_delimited(&mut stream) {
                    let header = Certificate::decode(&block.certificate).unwrap().header;
                    if header.index >= first {
                        block.certificate = Certificate::unsigned(header).encode();
                    }
                    changed.extend(block.encode_length_delimited_to_vec());
                }
                part.bytes = changed;
            }
            (Body::Report(report), None) => {
                let signed = self.signed.entry(from).or_default();
                signed.extend(report.signatures.iter().map(|it| it.header_hash.clone()));
            }
            _ => {}
        }
        let frame = message.frame();
        for at in (0..self.nodes.len()).filter(|at| key(self.nodes[*at].number) == to) {
            // Each of a liar's two faces turns to another node every few seconds.
            let turn = usize::try_from(self.now.as_secs() / 4).unwrap();
            let is_hidden = self.nodes[from].lies.is_some() && (from + at + turn).is_multiple_of(2);
            if !is_hidden && self.random.u8(..10) > 0 {
                let arrives = self.now + TICK * self.random.u32(0..3);
                self.flying.push((arrives, from, at, frame.clone()));
            }
        }
    }

    /// Kills an honest node now and then when it has come to another step.
    fn watch(&mut self, at: usize) {
        let node = &mut self.nodes[at];
        let step = node.step();
        let is_new = std::mem::replace(&mut node.step, step) != step;
        if is_new && node.lies.is_none() && self.kills > 0 && self.random.u8(..3) == 0 {
            self.kills -= 1;
            self.killed_in.insert(step);
            node.kill();
            node.down_until = self.now + TICK * self.random.u32(0..8);
            node.start();
        } else if node.switch.as_ref().is_some_and(|it| it.own.is_done) {
            node.start();
        }
    }

    fn deliver(&mut self, from: usize, to: usize, message: Body) {
        let (sender, node) = (key(self.nodes[from].number), &mut self.nodes[to]);
        match (&mut node.switch, message) {
            (Some(switch), message @ (Body::Report(_) | Body::Part(_))) => {
                switch.receive(self.now, sender, message).unwrap();
                self.watch(to);
            }
            (_, message) => {
                if let Some(answer) = serve::answer(node.store(), message).unwrap() {
                    self.send(to, sender, answer);
                }
            }
        }
    }

    pub(super) fn tick(&mut self) {
        self.now += TICK;
        let now = self.now;
        let due = Vec::from_iter(self.flying.extract_if(.., |it| it.0 <= now));
        for (_, from, to, frame) in due {
            if self.is_up(to) {
                self.deliver(from, to, Body::read(&frame).unwrap());
            }
        }
        let numbers = BTreeSet::from_iter(self.nodes.iter().map(|it| it.number));
        for at in 0..self.nodes.len() {
            let others = numbers.iter().filter(|it| **it != self.nodes[at].number);
            let others = Vec::from_iter(others.copied().map(key));
            if self.is_up(at)
                && let Some(switch) = &mut self.nodes[at].switch
            {
                let messages = switch.step(now, &others).unwrap();
                for (to, message) in messages {
                    self.send(at, to, message);
                }
                self.watch(at);
            }
        }
    }

    pub(super) fn run_for(&mut self, seconds: u32) {
        (0..4 * seconds).for_each(|_| self.tick());
    }

    /// Runs until every honest node that is there has switched.
    pub(super) fn finish(&mut self, what: &str) {
        let waits = |it: &&Node| it.lies.is_none() && !it.is_absent && it.switch.is_some();
        while let Some(node) = self.nodes.iter().find(waits) {
            let (number, why) = (node.number, node.waits_for(self.now));
            assert!(
                self.now.as_secs() < 900,
                "{what}: node {number} is stuck: {why}"
            );
            self.tick();
        }
    }
}
