//! Keeping peers and this node in step: summaries, requests, answers.
//!
//! Own events are pushed once. All else is pulled: a summary or an event shows
//! that a peer has more, and what is missing is asked for. So whatever a lossy
//! network drops is made good, and an idle federation says next to nothing.

use std::collections::{BTreeMap, BTreeSet};

use super::Core;
use crate::crypto::sha256;
use crate::event::Event;
use crate::flow::{Topic, Worth};
use crate::id::{Digest, NodeIndex, PublicKey, Timestamp};
use crate::interface::Recipient;
use crate::message::{Known, Message, Request};

/// All answers with ranges of events are rivals.
pub(super) const EVENTS: (Topic, Option<u32>) = (Topic::Events, Some(0));

impl Core {
    /// Something moved here: notify peers soon.
    pub(super) fn progressed(&mut self) {
        self.summary_interval = self.config.pace.busy_summary_interval;
        self.summary_at = self.summary_at.min(self.now.after(self.summary_interval));
    }

    /// Sends what is due and returns when the next is.
    pub(super) fn serve_due(&mut self) -> Option<Timestamp> {
        if self.has_no_audience() {
            return None;
        }
        if self.now >= self.summary_at {
            self.send_summary();
        }
        let ranges_at = self.request_ranges();
        self.request_ids();
        let fetch_at = self.fetch_due();
        let take_over_at = self.take_over_due();
        [
            Some(self.summary_at),
            ranges_at,
            self.epoch.ids_at,
            fetch_at,
            take_over_at,
        ]
        .into_iter()
        .flatten()
        .min()
    }

    /// What this node reports about itself.
    pub(super) fn known_here(&self, answers: Option<u64>) -> Known {
        let count = |node| {
            if self.epoch.is_me(node) {
                self.epoch.own_synced
            } else {
                self.epoch.dag.chain_len(node)
            }
        };
        Known {
            epoch: self.epoch.start.epoch,
            counts: self.epoch.roster().indices().map(count).collect(),
            asks: None,
            answers,
            signed: self.finality.signed(),
            final_index: self.finality.final_index(),
            forked: self.epoch.forkers.iter().collect(),
        }
    }

    fn send_summary(&mut self) {
        let has_seat = self.epoch.me().is_some();
        // A member on another disk stays silent, since it might be taken for the one with the seat.
        if has_seat || self.epoch.roster().index_of(&self.key).is_none() {
            let mut known = self.known_here(None);
            known.asks = (has_seat && !self.sure).then(|| self.question());
            self.send(Recipient::All, &Message::Known(known));
        }
        self.announce_recovery();
        self.ask_heard();
        self.summary_at = self.now.after(self.summary_interval);
        let slowest = self.config.pace.idle_summary_interval;
        self.summary_interval = self.summary_interval.saturating_mul(2).min(slowest);
    }

    /// The number that answers must repeat, drawn once for each start: nobody
    /// foresees it, and no message from before the start has it.
    fn question(&mut self) -> u64 {
        if let Some(question) = self.question {
            return question;
        }
        let start = [self.now.0.to_be_bytes(), self.last_record.to_be_bytes()].concat();
        let digest = sha256(b"dctrl/question/1\0", &[&self.config.coin_seed, &start]);
        let [a, b, c, d, e, f, g, h, ..] = digest.0;
        let question = u64::from_be_bytes([a, b, c, d, e, f, g, h]);
        self.question = Some(question);
        question
    }

    /// Asks the peer whose turn it is for the events that it has and the graph lacks, and says when
    /// the next question is due.
    fn request_ranges(&mut self) -> Option<Timestamp> {
        let (epoch, pace) = (&mut self.epoch, &self.config.pace);
        // A forker's events are taken only if someone names them, by id.
        let count = |node| match epoch.forkers.contains(node) {
            true => u64::MAX,
            false => epoch.dag.chain_len(node),
        };
        let have: Vec<u64> = epoch.roster().indices().map(count).collect();
        let (mut ahead, mut later) = (Vec::new(), None::<Timestamp>);
        for (node, member) in (0..).map(NodeIndex).zip(&epoch.start.roster.members) {
            let (has_closed, ask_at) = epoch.repair.compare(node, &have, self.now, pace);
            if has_closed {
                let asked_at = self.flows.asked_at(&member.key, Topic::Events);
                let is_there = epoch.last_heard[node.position()] >= asked_at;
                let worth = if is_there {
                    Worth::Some
                } else {
                    Worth::Nothing
                };
                self.flows.answered(&member.key, Topic::Events, worth);
            }
            match ask_at.filter(|_| member.key != self.key) {
                Some(at) if at <= self.now => ahead.push(member.key),
                at => later = later.into_iter().chain(at).min(),
            }
        }
        let longest = pace.request_longest();
        loop {
            let turn = (self.flows).turn(Topic::Events, ahead.iter().copied(), longest, self.now);
            let Some((peer, _)) = turn.filter(|(_, at)| *at <= self.now) else {
                return later.into_iter().chain(turn.map(|it| it.1)).min();
            };
            let node = self.epoch.roster().index_of(&peer)?;
            let events_max = self.config.limits.request_events_max;
            let request = Request {
                epoch: self.epoch.start.epoch,
                ranges: self.epoch.repair.ranges(node, &have, events_max),
                ids: Vec::new(),
            };
            self.ask(peer, EVENTS, &Message::Request(request));
        }
    }

    /// Takes the events with which a peer has answered. No driver has seen them, so the new ones are
    /// verified here.
    pub(super) fn repaired(&mut self, peer: PublicKey, topic: Topic, mut events: Vec<Event>) {
        let Some(from) = self.epoch.roster().index_of(&peer) else {
            return;
        };
        events.retain(|event| self.epoch.dag.find(&event.id()).is_none());
        let before = self.epoch.dag.encoded_bytes();
        // Parents come first, so after a batch that brings nothing, the rest is not worth verifying.
        for batch in events.chunks(self.config.limits.request_hashes_max) {
            let count = self.epoch.dag.len();
            let verified =
                Message::Events(batch.to_vec()).verify_by(self.config.scheme, &self.epoch.start);
            if let Ok(Message::Events(events)) = verified.map(|it| it.message) {
                events
                    .into_iter()
                    .for_each(|event| self.accept(event, from));
            }
            if self.epoch.dag.len() <= count {
                break;
            }
        }
        let bytes = self.epoch.dag.encoded_bytes().saturating_sub(before);
        let worth = match bytes {
            0 => Worth::Nothing,
            _ if bytes < self.flows.room(&peer, topic) / 2 => Worth::Some,
            _ => Worth::Full,
        };
        self.flows.answered(&peer, topic, worth);
        if worth != Worth::Nothing {
            self.catch_up.repaired(self.now);
            let beaten = if worth == Worth::Full { bytes } else { 0 };
            self.flows.drop_rivals((topic, EVENTS.1), beaten);
        }
    }

    /// Asks by id for parents that a range does not lead to: another event is
    /// at their position, or their creator is known to fork.
    fn request_ids(&mut self) {
        let Some(due) = self.epoch.ids_at else { return };
        if self.now < due {
            return;
        }
        let pace = self.config.pace;
        let members = self.epoch.roster().len();
        let me = self.epoch.me().map(NodeIndex::position);
        let mut next: Option<Timestamp> = None;
        let mut requests: BTreeMap<usize, Vec<Digest>> = BTreeMap::new();
        for (id, missing) in self.epoch.orphans.missing_mut() {
            let creator = missing.creator;
            if self.epoch.dag.chain_len(creator) <= missing.seq
                && !self.epoch.forkers.contains(creator)
                && !missing.disputed
            {
                // The range request leads there; check again when it has.
                next = Some(self.now.after(pace.request_retry))
                    .min(next.or(Some(Timestamp(u64::MAX))));
                continue;
            }
            if self.now >= missing.ask_at {
                let turn = missing.from.position() + missing.asked as usize;
                let turn = turn % members;
                let peer = if me == Some(turn) {
                    (turn + 1) % members
                } else {
                    turn
                };
                let ids = requests.entry(peer).or_default();
                if ids.len() < self.config.limits.request_hashes_max {
                    ids.push(*id);
                    missing.asked = missing.asked.saturating_add(1);
                    missing.ask_at = self.now.after(pace.request_retry << missing.asked.min(4));
                }
            }
            next = Some(next.map_or(missing.ask_at, |next| next.min(missing.ask_at)));
        }
        self.epoch.ids_at = next.map(|next| next.max(self.now.after(pace.request_grace)));
        for (peer, ids) in requests {
            let peer = self.epoch.roster().members[peer].key;
            if self.flows.arriving(&peer, Topic::Parents).is_none() {
                let request = Request {
                    epoch: self.epoch.start.epoch,
                    ranges: Vec::new(),
                    ids,
                };
                self.ask(peer, (Topic::Parents, EVENTS.1), &Message::Request(request));
            }
        }
    }

    /// Answers with as many events as the peer has room for, and at least one. Parents come first.
    pub(super) fn answer(&mut self, peer: PublicKey, request: &Request) {
        if request.epoch != self.epoch.start.epoch {
            return;
        }
        let mut slots = BTreeSet::new();
        for &(creator, first, end) in &request.ranges {
            if creator.position() >= self.epoch.roster().len() {
                continue;
            }
            let end = end.min(first.saturating_add(self.config.limits.request_events_max));
            for seq in first..end.min(self.epoch.dag.chain_len(creator)) {
                slots.extend(self.epoch.dag.all_at(creator, seq));
            }
        }
        let by_id = |id: &Digest| self.epoch.dag.find(id);
        slots.extend(request.ids.iter().filter_map(by_id));
        let topic = if request.ids.is_empty() {
            Topic::Events
        } else {
            Topic::Parents
        };
        let mut room = self.answers.room(peer, topic, &self.config.limits);
        let mut events = Vec::new();
        for slot in slots {
            let vertex = self.epoch.dag.vertex(slot);
            if self.epoch.is_me(vertex.creator()) && vertex.seq() >= self.epoch.own_synced {
                continue;
            }
            let bytes = vertex.event.encoded().len() + 4;
            if bytes > room && !events.is_empty() {
                break;
            }
            room = room.saturating_sub(bytes);
            events.push(vertex.event.clone());
        }
        if !events.is_empty() {
            self.reply(peer, topic, Message::Events(events).encode());
        }
    }
}
