//! What users, operators and bad luck do to a [`World`], and what is then expected of it.

use bytes::Bytes;
use dctrl_consensus::certificate::signing_bytes;
use dctrl_consensus::{BlockHeader, Certificate, Input};

use super::world::{SECOND, World};
use crate::common::{MILLISECOND, clock, signer};

/// How long anything may take. Idle nodes speak every three seconds, and that may be lost.
const TIMEOUT: u64 = 120 * SECOND;

impl World {
    /// The last block that is final on the node's disk.
    pub fn height(&self, node: usize) -> u64 {
        self.nodes[node].disk.certificates.len() as u64
    }

    pub fn headers(&self, node: usize) -> Vec<&BlockHeader> {
        let certificates = &self.nodes[node].disk.certificates;
        certificates.iter().map(|one| &one.header).collect()
    }

    pub fn wait_until(&mut self, what: &str, is_done: impl Fn(&Self) -> bool) {
        let deadline = self.now + TIMEOUT;
        while !is_done(self) {
            let heights = (0..self.nodes.len()).map(|node| self.height(node));
            let heights = Vec::from_iter(heights);
            assert!(self.now < deadline, "timeout: {what}; heights {heights:?}");
            self.run(20 * MILLISECOND);
        }
    }

    /// Cuts both directions.
    pub fn separate(&mut self, one: usize, other: usize) {
        self.cut.extend([(one, other), (other, one)]);
    }

    pub fn submit(&mut self, node: usize, text: &str) {
        self.step(node, Input::Submit(text.to_owned().into()));
    }

    /// Submits a transaction until it is final at that node, as a client does.
    pub fn order(&mut self, node: usize, text: &str) {
        let transaction = Bytes::from(text.to_owned());
        let deadline = self.now + TIMEOUT;
        let mut submit_at = self.now;
        while !self.nodes[node].disk.has_final(&transaction) {
            assert!(self.now < deadline, "`{text}` is not final at {node}");
            if self.now >= submit_at {
                self.submit(node, text);
                submit_at = self.now + 4 * SECOND;
            }
            self.run(20 * MILLISECOND);
        }
    }

    /// Submits transactions at these nodes while they crash and start again. All run at the end.
    pub fn work_with_crashes(&mut self, nodes: &[usize], steps: u64) {
        for _ in 0..steps {
            let node = self.random.pick(nodes);
            self.submit(node, &format!("work at {}", self.now));
            // Half of the pauses are so short that a crash finds something unsynced.
            let pause_max = self.random.pick(&[8, 400]) * MILLISECOND;
            let pause = self.random.below(pause_max);
            self.run(pause);
            let node = self.random.pick(nodes);
            if self.random.chance(15) {
                self.crash(node);
            } else {
                self.start(node);
            }
        }
        nodes.iter().for_each(|&node| self.start(node));
    }

    /// Each of these nodes gets a transaction ordered, and then all have the same headers.
    pub fn assert_in_step(&mut self, nodes: &[usize]) {
        for &node in nodes {
            self.order(node, &format!("from {node} at {}", self.now));
        }
        let first = nodes[0];
        self.wait_until("all reach one height", |world| {
            let is_level = |&node: &usize| world.height(node) == world.height(first);
            nodes.iter().all(is_level)
        });
        for &node in nodes {
            assert_eq!(self.headers(node), self.headers(first), "at {node}");
            assert_eq!(self.nodes[node].superseded, None, "at {node}");
        }
        assert!(self.audit.signatures() > 0, "the audit sees signatures");
    }

    /// How many blocks a takeover by this node would report as missing, computed as in
    /// `node/recovery/src/plan.rs`.
    pub fn missing_blocks(&self, node: usize) -> u64 {
        let summary = self.core(node).summary();
        let highest = summary.contacts.values().map(|it| it.final_index).max();
        highest.unwrap_or(0).saturating_sub(summary.executed)
    }

    /// Stops the node, writes a recovery block that names `nodes`, and starts it again. The node
    /// pins what it has signed alone.
    pub fn recover(&mut self, node: usize, nodes: &str) -> Certificate {
        self.crash(node);
        let own = &mut self.nodes[node];
        let made = own.disk.recover(&signer(node), nodes, clock(self.now));
        for Certificate { header, .. } in made {
            self.audit.computed(header);
            let bytes = signing_bytes(&header.hash());
            self.audit.signed(node, own.instance, &bytes);
            own.pinned.push(header.hash());
        }
        let certificate = made.last().unwrap().clone();
        self.start(node);
        certificate
    }

    /// Waits until the node learns that `by` has recovered, and returns how many final blocks it
    /// abandons. They must be exactly those from the index on that it is told.
    pub fn assert_superseded(&mut self, node: usize, by: usize, recovery: &Certificate) -> u64 {
        self.wait_until("a node is superseded", |world| {
            world.nodes[node].superseded.is_some()
        });
        assert_eq!(self.nodes[node].superseded.as_ref(), Some(recovery));
        // The world checks that this gets no signature out of it.
        self.submit(node, "too late");
        self.run(7 * SECOND);
        assert!(self.core(node).summary().stopped);
        let (index, kept) = (recovery.header.index, self.headers(by));
        for header in self.headers(node) {
            let at = header.index;
            assert_eq!(kept.contains(&header), at < index, "block {at} of {node}");
        }
        self.height(node).saturating_sub(index - 1)
    }

    /// A standby that is ahead of the recovery is superseded and starts afresh. Any other one
    /// follows as it is. Returns whether it was ahead.
    pub fn assert_follows(&mut self, standby: usize, by: usize, recovery: &Certificate) -> bool {
        let index = recovery.header.index;
        self.wait_until("a standby reaches the recovery", |world| {
            world.height(standby) >= index
        });
        let is_ahead = !self.headers(standby).contains(&&recovery.header);
        if is_ahead {
            assert!(self.assert_superseded(standby, by, recovery) > 0);
            self.wipe(standby);
        }
        self.assert_in_step(&[by, standby]);
        is_ahead
    }
}
