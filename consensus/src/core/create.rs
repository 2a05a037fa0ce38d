//! Own events: parents, payload, and the moment.

use super::{Core, Stop, Unsent};
use crate::crypto::sha256;
use crate::dag::Slot;
use crate::emit::{Busy, Decision, Front};
use crate::event::{Event, EventHeader, ParentRef, PayloadDigest};
use crate::id::{Digest, NodeIndex, Timestamp};
use crate::interface::{Output, RefusalReason};
use crate::ordering::Profile;
use crate::record::Entry;

/// How many layers beyond its last work a node completes, so that a liar's empty events keep nobody busy.
const COMPLETED_LAYERS_MAX: u64 = 4;

impl Core {
    /// Says which digest this node's events have. Unless it is [`PayloadDigest::OfLeaves`], such events
    /// of peers are refused, so the driver must give the same answer on all nodes.
    pub fn set_digest_kind(&mut self, digest_kind: PayloadDigest) {
        self.digest_kind = digest_kind;
    }

    /// Makes an own event if it is time; otherwise says when to check again.
    pub(super) fn create_due(&mut self) -> Option<Timestamp> {
        let me = self.epoch.me()?;
        let unsynced = self.epoch.own_len() > self.epoch.own_synced;
        let unexecuted = self
            .epoch
            .order
            .last_index()
            .saturating_sub(self.finality.executed());
        if self.stop.is_some()
            || !self.sure
            || unsynced
            || unexecuted > self.config.limits.unexecuted_blocks_max
        {
            return None;
        }
        // Behind the seal nothing is ordered, but the seal must become final.
        let sealed = self.epoch.sealed_by.is_some();
        let pool = !sealed && !self.pool.is_empty();
        let payload = !sealed && !self.epoch.order.payload().is_empty();
        let uncertified = self.finality.is_uncertified();
        let front = Front::of(&self.epoch.dag, me, self.epoch.forkers);
        if front.has_quorum() {
            self.epoch.emit.quorum_reached(self.now);
        }
        let unordered = payload && self.unordered(&front, |_| false);
        if !pool && !payload && !uncertified {
            self.complete_layer(me, &front);
            return None;
        }
        let busy = Busy {
            pool,
            unordered,
            pending: unordered && self.unordered(&front, |slot| self.epoch.covered.contains(&slot)),
            uncertified,
        };
        match self
            .epoch
            .emit
            .decide(&front.view(&self.epoch.emit, busy), self.now)
        {
            Decision::Create => {
                // Who insists says nothing about who is in time.
                let in_time = front.in_time().filter(|_| pool || unordered);
                self.epoch.emit.created(self.now, in_time.as_deref());
                self.epoch.completes_until = front.next_layer() + COMPLETED_LAYERS_MAX;
                self.create(me, &front, sealed);
                None
            }
            Decision::WaitUntil(time) => Some(time),
            Decision::Rest => None,
        }
    }

    /// Before it rests, a node joins a layer or round that others have begun. The next request then
    /// begins a new layer, and does not spend a message delay on filling this one. With direct order,
    /// it would also be dated by this one's judges.
    fn complete_layer(&mut self, me: NodeIndex, front: &Front) {
        let round = |slot| self.epoch.election.round_of(&self.epoch.dag, slot);
        let lags = match self.config.ordering.profile {
            Profile::Layered => front.lags(),
            Profile::Classic => front.own().map(round) < front.all().map(round).max(),
        };
        if lags && front.next_layer() < self.epoch.completes_until {
            self.epoch.emit.created(self.now, None);
            self.create(me, front, true);
        }
    }

    /// Whether something waits for a block to become final.
    pub(super) fn has_work(&self) -> bool {
        let epoch = &self.epoch;
        let is_pending = |slot: &Slot| {
            !epoch.covered.contains(slot)
                && !epoch.forkers.contains(epoch.dag.vertex(*slot).creator())
        };
        let is_ordering = epoch.me().is_some() && epoch.order.payload().iter().any(is_pending);
        is_ordering || !self.pool.is_empty() || self.finality.is_uncertified()
    }

    /// Whether a transaction is in the graph that has no position in the order,
    /// apart from those in the events to be `ignored`.
    fn unordered(&self, front: &Front, ignored: impl Fn(Slot) -> bool) -> bool {
        let mut payload = self.epoch.order.payload().iter();
        payload.any(|&slot| !ignored(slot) && self.will_be_ordered(front, slot))
    }

    /// Whether honest nodes build on the event. One of a forker that nobody
    /// names stays unordered for ever, and must keep nobody awake; but if
    /// one of the others named it, they cannot come to an end without us.
    fn will_be_ordered(&self, front: &Front, slot: Slot) -> bool {
        !self
            .epoch
            .forkers
            .contains(self.epoch.dag.vertex(slot).creator())
            || front.all().any(|over| self.epoch.dag.ancestor(over, slot))
    }

    fn create(&mut self, me: NodeIndex, front: &Front, empty: bool) {
        let transactions = if empty {
            Vec::new()
        } else {
            self.pool.take_for_event(&self.config.limits)
        };
        let before = front.own().map(|slot| &self.epoch.dag.vertex(slot).event);
        let seq = before.map_or(0, |event| event.header().seq + 1);
        let earliest = before.map_or(Timestamp(0), |event| event.header().timestamp.after(1));
        let header = EventHeader {
            anchor: self.epoch.start.anchor,
            epoch: self.epoch.start.epoch,
            creator: me,
            seq,
            timestamp: self.now.max(earliest),
            coin: self.coin(seq),
            self_parent: before.map(Event::id),
            other_parents: self.other_parents(front),
            transaction_count: 0,
            payload_digest: Digest::ZERO,
        };
        let event = Event::create_with(self.digest_kind, header, &transactions, &*self.signer);
        let slot = match self.epoch.dag.insert(event.clone()) {
            Ok(slot) => slot,
            // As many of its own as a layer takes: others must go on first.
            Err(RefusalReason::LayerFull) => return self.pool.put_back(transactions),
            Err(_) => {
                // Only if the disk was exchanged: another branch of this node's
                // own chain is below what it would build on.
                self.pool.put_back(transactions);
                self.stop = Some(Stop::Amnesia);
                self.out.push(Output::Amnesia { seq });
                return;
            }
        };
        let number = self.record(&Entry::Event(event.clone()));
        self.epoch.dag.set_record(slot, number);
        self.unsent.push_back((number, Unsent::Event(event)));
        self.inserted(slot);
    }

    fn other_parents(&self, front: &Front) -> Vec<ParentRef> {
        let name = |&tip: &Slot| {
            let vertex = self.epoch.dag.vertex(tip);
            ParentRef {
                creator: vertex.creator(),
                seq: vertex.seq(),
                id: vertex.event.id(),
            }
        };
        front.parents(&self.epoch.dag).iter().map(name).collect()
    }

    /// Bits that nobody can foresee without the seed, and that come out the
    /// same if the event is made again after a restart that lost it unsent.
    fn coin(&self, seq: u64) -> u32 {
        let epoch = self.epoch.start.epoch.to_be_bytes();
        let digest = sha256(
            b"dctrl/coin/1\0",
            &[&self.config.coin_seed, &epoch, &seq.to_be_bytes()],
        );
        u32::from_be_bytes([digest.0[0], digest.0[1], digest.0[2], digest.0[3]])
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::crypto::{Ed25519Signer, Scheme, Signer};
    use crate::id::ClusterId;
    use crate::interface::Config;
    use crate::limits::{Limits, Pace};
    use crate::ordering::Ordering;
    use crate::roster::{Roster, RosterMember};
    use bytes::Bytes;

    fn signer(node: u8) -> Ed25519Signer {
        Ed25519Signer::from_seed(&[node; 32])
    }

    /// The first of four nodes, of which nobody else speaks.
    fn alone(limits: Limits) -> Core {
        let members = (1..5).map(|node| {
            let key = signer(node).public_key();
            RosterMember::new(format!("node-{node}"), key)
        });
        let config = Config {
            cluster: ClusterId(Digest([9; 32])),
            roster: Roster::new(0, members.collect()).expect("a roster"),
            instance: 0,
            coin_seed: [7; 32],
            limits,
            pace: Pace::default(),
            ordering: Ordering::default(),
            scheme: Scheme::Ed25519,
            pinned: Vec::new(),
        };
        Core::new(config, Box::new(signer(1)))
    }

    /// A refusal of its own graph is no sign of an exchanged disk, for which the
    /// node would fall silent.
    #[test]
    fn who_has_filled_its_layer_waits_and_keeps_its_transactions() {
        let limits = Limits {
            layer_events_max: 3,
            ..Limits::STANDARD
        };
        let mut core = alone(limits);
        let me = core.epoch.me().expect("a seat");
        for number in 0..5_u8 {
            let transaction = Bytes::from(vec![number]);
            assert!(core.pool.push(transaction, &limits).is_ok());
            let front = Front::of(&core.epoch.dag, me, core.epoch.forkers);
            core.create(me, &front, false);
        }
        assert_eq!(core.epoch.own_len(), 3, "as many as its layer takes");
        assert!(core.stop.is_none(), "it goes on when others have");
        assert_eq!(core.pool.take_for_event(&limits), [vec![3], vec![4]]);
    }

    #[test]
    fn a_node_without_work_joins_only_the_layers_just_after_its_last_work() {
        let mut core = alone(Limits::STANDARD);
        core.sure = true;
        let header = EventHeader {
            anchor: core.epoch.start.anchor,
            epoch: 0,
            creator: NodeIndex(1),
            seq: 0,
            timestamp: Timestamp(7),
            coin: 0,
            self_parent: None,
            other_parents: Vec::new(),
            transaction_count: 0,
            payload_digest: Digest::ZERO,
        };
        core.accept(Event::create(header, &[], &signer(2)), NodeIndex(1));
        core.create_due();
        assert_eq!(core.epoch.own_len(), 0, "an empty event wakes nobody");
        core.epoch.completes_until = 1;
        core.create_due();
        assert_eq!(core.epoch.own_len(), 1);
    }

    /// The key has spoken from another disk, too, and a peer has built on that.
    #[test]
    fn who_would_build_on_another_branch_of_its_own_falls_silent() {
        let mut core = alone(Limits::STANDARD);
        let me = core.epoch.me().expect("a seat");
        let front = Front::of(&core.epoch.dag, me, core.epoch.forkers);
        core.create(me, &front, true);
        let anchor = core.epoch.start.anchor;
        let first = |node: u8, other_parents| {
            let header = EventHeader {
                anchor,
                epoch: 0,
                creator: NodeIndex(u16::from(node) - 1),
                seq: 0,
                timestamp: Timestamp(7),
                coin: 0,
                self_parent: None,
                other_parents,
                transaction_count: 0,
                payload_digest: Digest::ZERO,
            };
            Event::create(header, &[], &signer(node))
        };
        let twin = first(1, Vec::new());
        let parent = ParentRef {
            creator: me,
            seq: 0,
            id: twin.id(),
        };
        for event in [twin, first(2, vec![parent])] {
            core.epoch.dag.insert(event).expect("a valid event");
        }
        let front = Front::of(&core.epoch.dag, me, core.epoch.forkers);
        core.create(me, &front, true);
        assert_eq!(core.stop, Some(Stop::Amnesia));
        assert_eq!(core.epoch.own_len(), 1);
    }
}
