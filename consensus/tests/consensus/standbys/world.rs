//! Real cores with real keys, on a network and disks whose faults follow from a seed.
//!
//! Messages are lost, doubled, delayed and so reordered. A crash loses what was not synced. The
//! transport lets everybody in, so whoever is refused here is refused by consensus itself.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::mpsc::{Receiver, channel};

use bytes::Bytes;
use dctrl_consensus::certificate::signing_bytes;
use dctrl_consensus::flow::Topic;
use dctrl_consensus::{
    Certificate, Config, Core, Digest, Input, Limits, Message, Output, PublicKey, Recipient,
    RefusalReason, message,
};

use super::audit::{Audit, WatchedSigner};
use super::disk::Disk;
use crate::common::{MILLISECOND, clock, config, key, signer};

pub const SECOND: u64 = 1000 * MILLISECOND;

/// SplitMix64.
pub struct Random(u64);

impl Random {
    pub fn below(&mut self, end: u64) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % end
    }

    pub fn chance(&mut self, percent: u64) -> bool {
        self.below(100) < percent
    }

    pub fn pick<T: Copy>(&mut self, all: &[T]) -> T {
        all[usize::try_from(self.below(all.len() as u64)).unwrap()]
    }
}

/// All that a crash takes away.
struct Process {
    core: Core,
    /// The disk with what is not synced yet.
    written: Disk,
    signed: Receiver<Vec<u8>>,
    wake_at: Option<u64>,
    sync_at: Option<u64>,
}

pub struct Node {
    key: PublicKey,
    process: Option<Process>,
    /// What is synced.
    pub disk: Disk,
    pub instance: u64,
    pub pinned: Vec<Digest>,
    pub superseded: Option<Certificate>,
    pub refused: BTreeSet<RefusalReason>,
}

enum Item {
    Message { from: usize, bytes: Bytes },
    Wake,
    Sync,
}

pub struct World {
    pub random: Random,
    pub nodes: Vec<Node>,
    /// Directed links that carry nothing.
    pub cut: BTreeSet<(usize, usize)>,
    /// Nodes that can only be answered over a connection that they have opened.
    pub dial_only: BTreeSet<usize>,
    pub loss_percent: u64,
    pub audit: Audit,
    pub now: u64,
    /// Who has dialled whom since both were started.
    connections: BTreeSet<(usize, usize)>,
    delay_max: u64,
    config: Config,
    genesis: Disk,
    queue: BTreeMap<(u64, u64), (usize, Item)>,
    count: u64,
}

impl World {
    /// Starts so many voters, then standbys, then nodes that the federation does not name.
    pub fn new(seed: u64, voters: usize, standbys: usize, strangers: usize) -> Self {
        let mut random = Random(seed);
        let genesis = Disk::genesis(voters, standbys);
        let mut config = config(voters);
        config.roster = genesis.roster.clone();
        config.limits.seal_layers = random.pick(&[8, 30, Limits::STANDARD.seal_layers]);
        let node = |node| Node {
            key: key(node),
            process: None,
            disk: genesis.clone(),
            instance: 0,
            pinned: Vec::new(),
            superseded: None,
            refused: BTreeSet::new(),
        };
        let mut world = Self {
            nodes: (0..voters + standbys + strangers).map(node).collect(),
            cut: BTreeSet::new(),
            dial_only: BTreeSet::new(),
            loss_percent: random.pick(&[0, 5, 20]),
            audit: Audit::default(),
            now: 0,
            connections: BTreeSet::new(),
            delay_max: random.pick(&[2, 20, 80]) * MILLISECOND,
            random,
            config,
            genesis,
            queue: BTreeMap::new(),
            count: 0,
        };
        (0..world.nodes.len()).for_each(|node| world.start(node));
        world
    }

    /// The core of a running node.
    pub fn core(&self, node: usize) -> &Core {
        &self.nodes[node].process.as_ref().unwrap().core
    }

    pub fn crash(&mut self, node: usize) {
        self.nodes[node].process = None;
        self.connections
            .retain(|&(from, to)| from != node && to != node);
    }

    /// Starts a node from its disk, unless it runs.
    pub fn start(&mut self, node: usize) {
        let own = &mut self.nodes[node];
        if own.process.is_some() {
            return;
        }
        let config = Config {
            instance: own.instance,
            pinned: own.pinned.clone(),
            coin_seed: own.key.0,
            ..self.config.clone()
        };
        let (sender, signed) = channel();
        let signer = Box::new(WatchedSigner(signer(node), sender));
        let (log, executed) = (own.disk.log.clone(), own.disk.executed());
        let (core, outputs) =
            Core::restore(config, signer, log, executed, clock(self.now)).unwrap();
        own.process = Some(Process {
            core,
            written: own.disk.clone(),
            signed,
            wake_at: None,
            sync_at: None,
        });
        self.perform(node, outputs);
        self.step(node, Input::Wake);
    }

    /// Starts a node again with an empty disk, as a superseded standby does.
    pub fn wipe(&mut self, node: usize) {
        self.crash(node);
        self.nodes[node].disk = self.genesis.clone();
        self.nodes[node].superseded = None;
        self.start(node);
    }

    pub fn step(&mut self, node: usize, input: Input) {
        let own = &mut self.nodes[node];
        let Some(process) = &mut own.process else {
            return;
        };
        let is_standby = process.written.standbys.contains(&own.key);
        process.core.set_standby(is_standby);
        let outputs = process.core.step(clock(self.now), input);
        // A real node stops when it is superseded. This one runs on, to show what its core does.
        if own.superseded.is_some() {
            let signed = process.signed.try_iter().count();
            assert_eq!(signed, 0, "{node} signs after it was superseded");
        }
        self.perform(node, outputs);
    }

    pub fn run(&mut self, nanos: u64) {
        let end = self.now + nanos;
        while let Some(entry) = self.queue.first_entry().filter(|it| it.key().0 <= end) {
            self.now = entry.key().0;
            let (node, item) = entry.remove();
            let Some(process) = &mut self.nodes[node].process else {
                continue;
            };
            match item {
                Item::Message { from, bytes } => self.deliver(from, node, &bytes),
                Item::Wake if process.wake_at == Some(self.now) => {
                    process.wake_at = None;
                    self.step(node, Input::Wake);
                }
                Item::Sync if process.sync_at == Some(self.now) => self.sync(node),
                Item::Wake | Item::Sync => {}
            }
        }
        self.now = end;
    }

    fn later(&mut self, at: u64, node: usize, item: Item) {
        self.count += 1;
        self.queue.insert((at, self.count), (node, item));
    }

    fn process(&mut self, node: usize) -> &mut Process {
        self.nodes[node].process.as_mut().unwrap()
    }

    /// The disk, to write to. It is synced a little later.
    fn write(&mut self, node: usize) -> &mut Disk {
        if self.process(node).sync_at.is_none() {
            let at = self.now + 1 + self.random.below(5 * MILLISECOND);
            self.process(node).sync_at = Some(at);
            self.later(at, node, Item::Sync);
        }
        &mut self.process(node).written
    }

    fn sync(&mut self, node: usize) {
        let process = self.process(node);
        process.sync_at = None;
        self.nodes[node].disk = process.written.clone();
        self.audit_signatures(node);
        let through = self.nodes[node].disk.last_record();
        self.step(node, Input::Persisted { through });
    }

    fn audit_signatures(&mut self, node: usize) {
        for bytes in Vec::from_iter(self.process(node).signed.try_iter()) {
            self.audit.signed(node, self.nodes[node].instance, &bytes);
        }
    }

    fn perform(&mut self, node: usize, outputs: Vec<Output>) {
        let mut executed = None;
        for output in outputs {
            match output {
                Output::Persist(record) => self.write(node).log.push(record),
                Output::Prune { through } => self.write(node).log.retain(|it| it.number > through),
                Output::Send { to, message } => self.send(node, to, &message),
                Output::Execute(block) => {
                    let (header, outcome) = self.write(node).execute(&block);
                    self.audit.computed(&header);
                    let index = block.index;
                    executed = Some(Input::Executed { index, outcome });
                }
                Output::Final(certificate) => {
                    self.audit.finalized(&certificate.header);
                    self.write(node).certify(certificate);
                }
                Output::ServeBlocks {
                    to,
                    index,
                    offset,
                    room,
                } => {
                    let blocks = self.nodes[node].disk.final_blocks(index);
                    let answer = message::blocks_answer(index, offset, blocks, room);
                    let (topic, message) = (Topic::Blocks, answer);
                    self.step(node, Input::Answer { to, topic, message });
                }
                Output::Superseded(certificate) => {
                    self.audit_signatures(node);
                    self.nodes[node].superseded = Some(certificate);
                }
                Output::Refused { reason, .. } => {
                    assert_ne!(reason, RefusalReason::SignedTwice, "seen by {node}");
                    self.nodes[node].refused.insert(reason);
                }
                Output::WakeAt(at) => {
                    let at = (at.0 - clock(0).0).max(self.now + 1);
                    self.process(node).wake_at = Some(at);
                    self.later(at, node, Item::Wake);
                }
                // All blocks are kept here, so nobody needs a state.
                Output::Epoch(_) | Output::ServeState { .. } => {}
                Output::Evidence(_)
                | Output::Diverged { .. }
                | Output::Amnesia { .. }
                | Output::Install(_)
                | Output::Entrusted { .. } => panic!("{node} puts out {output:?}"),
            }
        }
        if let Some(executed) = executed {
            self.step(node, executed);
        }
    }

    fn send(&mut self, from: usize, recipient: Recipient, bytes: &Bytes) {
        for to in (0..self.nodes.len()).filter(|&to| to != from) {
            let key = self.nodes[to].key;
            let is_meant = match recipient {
                Recipient::All => self.process(from).written.names(&key),
                Recipient::One(one) => one == key,
            };
            if !is_meant || !self.connect(from, to) || self.random.chance(self.loss_percent) {
                continue;
            }
            for _ in 0..=u8::from(self.random.chance(2)) {
                let at = self.now + 1 + self.random.below(self.delay_max);
                let bytes = bytes.clone();
                self.later(at, to, Item::Message { from, bytes });
            }
        }
    }

    /// Whether the link carries a message now.
    fn connect(&mut self, from: usize, to: usize) -> bool {
        if self.cut.contains(&(from, to)) || self.nodes[to].process.is_none() {
            return false;
        }
        if self.dial_only.contains(&to) {
            return self.connections.contains(&(to, from));
        }
        self.connections.insert((from, to));
        true
    }

    fn deliver(&mut self, from: usize, to: usize, bytes: &[u8]) {
        let message = message::decode(bytes, &self.config.limits).unwrap();
        if let Message::Signatures(signatures) = &message {
            for signed in signatures {
                let bytes = signing_bytes(&signed.header);
                self.audit.signed(from, self.nodes[from].instance, &bytes);
            }
        }
        // What is about another epoch is dropped, as a driver does.
        if let Ok(message) = message.verify(self.core(to).epoch()) {
            let from = self.nodes[from].key;
            self.step(to, Input::Receive { from, message });
        }
    }
}
