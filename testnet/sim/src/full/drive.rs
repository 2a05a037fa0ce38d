//! Driving the nodes: each has its turns, and what its pipeline wants of its
//! surroundings is done behind them.

use std::rc::Rc;

use bytes::Bytes;
use dctrl_consensus::snapshot::StateAnswer;
use dctrl_consensus::{BlockHeader, Certificate, Input, Message, RefusalReason};
use dctrl_pipeline::{Question, frame, serve_blocks};

use super::ledger::Ledger;
use super::points::{Moment, node_point};
use super::world::{Happening, World};
use crate::disk::Fate;
use crate::marks::Mark;
use crate::network::{Parcel, Way};
use crate::people::Seat;
use crate::process::{Ended, Output};
use crate::scenario::MILLISECOND;

/// How long a disk may stall.
const STALL_MAX: u64 = 2_000 * MILLISECOND;

impl World {
    /// A node's process begins, for the first time or anew.
    pub(super) fn start_node(&mut self, seat: Seat) {
        let ledger = Ledger::new(seat, &self.executor);
        let node = &mut self.nodes[seat];
        node.published = node.store().final_height;
        let started = node.process.start(&self.founding.setting, ledger, self.now);
        match started {
            Ok(ended) => {
                self.plan_notify(seat, 0);
                self.follow(seat, ended);
            }
            Err(what) => self.violation(format!("node {seat} does not start: {what}")),
        }
    }

    /// A turn that nothing but time brings.
    pub(super) fn wake(&mut self, seat: Seat, life: u64) {
        if self.nodes[seat].process.is_due(life, self.now) {
            self.drive(seat, None);
        }
    }

    pub(super) fn deliver(&mut self, from: Seat, to: Seat, parcel: &Rc<Parcel>) {
        self.trace
            .note(&[1, self.now, from as u64, to as u64, parcel.number], &[]);
        let Some(message) = parcel.message.clone() else {
            return;
        };
        let core = self.nodes[to].process.core();
        let setting = &self.founding.setting;
        let verified = core.map(|core| setting.verify(message, core.epoch()));
        let from = setting.people.key(from);
        match verified {
            Some(Some(message)) => self.drive(to, Some(Input::Receive { from, message })),
            Some(None) => self.marks.hit(Mark::RpcRefused),
            None => {}
        }
    }

    /// An action that was let in comes to the node's pool.
    pub(super) fn put_into_pool(&mut self, seat: Seat, action: Bytes) {
        self.drive(seat, Some(Input::Submit(action)));
    }

    /// Gives a node a turn, and does all that follows from it.
    pub(super) fn drive(&mut self, seat: Seat, come: Option<Input>) {
        let ended = self.nodes[seat].process.turn(self.now, come);
        self.follow(seat, ended);
    }

    fn follow(&mut self, seat: Seat, mut ended: Result<(), Ended>) {
        while self.perform_all(seat) && ended.is_ok() {
            ended = self.nodes[seat].process.turn(self.now, None);
        }
        match ended {
            Ok(()) => {
                self.write(seat);
                self.plan_turn(seat);
            }
            Err(Ended::Killed(point)) => {
                self.killed_at(point);
                self.strike_node(seat, Fate::Prefix);
            }
            Err(Ended::Diverged(index) | Ended::Superseded(index)) => {
                self.violation(format!("honest node {seat} diverged at block {index}"));
            }
            Err(Ended::Refused(what)) => {
                self.violation(format!("the store of node {seat} refuses a batch: {what}"));
            }
        }
    }

    fn plan_turn(&mut self, seat: Seat) {
        let process = &mut self.nodes[seat].process;
        let life = process.life;
        if let Some(at) = process.plan_turn(self.now) {
            self.agenda.plan(at, Happening::Wake { seat, life });
        }
    }

    /// Handles the pipeline's outputs; true if an answer is to be sent.
    fn perform_all(&mut self, seat: Seat) -> bool {
        let mut answers = false;
        for output in self.nodes[seat].process.take_outputs() {
            match output {
                Output::Send { to, frame } => self.send(seat, &to, &frame),
                Output::Executed(header) => self.executed(seat, &header),
                Output::Final(certificate) => self.certified(seat, &certificate),
                Output::Asked { by, question } => {
                    let answer = self.answer(seat, &question);
                    let process = &mut self.nodes[seat].process;
                    process.answer(question.answered(by, answer));
                    answers = true;
                }
                Output::Forked(proof) => {
                    self.marks.hit(Mark::ForkProven);
                    let members = &self.nodes[seat].process.members;
                    let liar = members.get(proof.creator().position()).copied();
                    self.fork_proven(seat, liar);
                }
                Output::SetBack(seq) => {
                    self.marks.hit(Mark::Forgotten);
                    if self.plan.cast.sound(seat) {
                        self.violation(format!("sound node {seat} forgot its event {seq}"));
                    }
                }
                Output::Epoch(start) => {
                    if start.epoch > 0 {
                        self.marks.hit(Mark::EpochSealed);
                    }
                }
                Output::Refused(RefusalReason::ClockAhead) => self.marks.hit(Mark::ClockAhead),
                // No node forgets blocks here, so nobody takes over a state.
                Output::Refused(_) | Output::Install(_) | Output::TookOver(_) | Output::Look => {}
            }
        }
        self.hear_ledger(seat);
        answers
    }

    /// What the ledger of a node has emitted.
    fn hear_ledger(&mut self, seat: Seat) {
        let node = &mut self.nodes[seat];
        let height = node.store().height;
        let Some(pipeline) = node.process.pipeline() else {
            return;
        };
        let ledger = pipeline.application();
        let certified = std::mem::take(&mut ledger.certified);
        let mut wrong = std::mem::take(&mut ledger.wrong);
        if ledger.acknowledged > height {
            let acknowledged = ledger.acknowledged;
            wrong.push(format!(
                "node {seat} told of block {acknowledged} before it was on its disk"
            ));
        }
        wrong.into_iter().for_each(|what| self.violation(what));
        if certified {
            self.publish(seat);
        }
    }

    fn fork_proven(&mut self, seat: Seat, liar: Option<Seat>) {
        if let Some(liar) = liar.filter(|liar| self.plan.cast.remembers(*liar)) {
            self.violation(format!("node {seat} proved that honest node {liar} forked"));
        }
    }

    fn send(&mut self, seat: Seat, to: &[Seat], bytes: &Bytes) {
        let Ok(messages) = frame::split(bytes) else {
            return self.violation(format!("node {seat} sent a frame that does not come apart"));
        };
        for message in messages {
            let message = bytes.slice_ref(message);
            let parcel = self.network.pack(&self.founding.setting, seat, &message);
            self.check_sent(seat, &parcel);
            for to in to {
                self.transmit(seat, *to, &parcel);
            }
        }
    }

    pub(super) fn transmit(&mut self, from: Seat, to: Seat, parcel: &Rc<Parcel>) {
        let way = Way {
            now: self.now,
            from,
            to,
            heal_at: self.plan.heal_at,
        };
        let (chance, marks) = (&mut self.chance, &mut self.marks);
        let carried = self
            .network
            .carry(&self.plan.links, way, parcel, chance, marks);
        for (at, parcel) in carried {
            self.agenda
                .plan(at, Happening::Deliver { from, to, parcel });
        }
    }

    fn answer(&mut self, seat: Seat, question: &Question) -> Bytes {
        match question {
            Question::Blocks {
                index,
                offset,
                room,
            } => {
                self.marks.hit(Mark::BlocksServed);
                let served = serve_blocks(self.nodes[seat].store(), *index, *offset, *room);
                served.unwrap_or_else(|error| {
                    self.violation(format!("node {seat} cannot serve its blocks: {error}"));
                    Bytes::new()
                })
            }
            Question::State(_) => Message::State(StateAnswer::Offers(Vec::new())).encode(),
        }
    }

    fn executed(&mut self, seat: Seat, header: &BlockHeader) {
        let pipeline = self.nodes[seat].process.pipeline();
        let done = pipeline.and_then(|it| it.application().done.pop_front());
        let hash = header.hash();
        self.trace.note(&[3, self.now, seat as u64], &hash.0);
        if let Some(done) = done {
            self.executed.insert((header.index, hash), done);
        }
        let result = self.checks.agreement.executed(seat, header);
        self.check(result);
    }

    fn certified(&mut self, seat: Seat, certificate: &Certificate) {
        let (index, hash) = (certificate.header.index, certificate.header.hash());
        self.trace.note(&[4, self.now, seat as u64], &hash.0);
        if !self.proves(certificate) {
            self.violation(format!("the certificate of block {index} proves nothing"));
        }
        match self.checks.agreement.certified(seat, certificate) {
            Err(what) => self.violation(what),
            Ok(true) => self.first_final(index, hash),
            Ok(false) => {}
        }
    }

    /// A block has become final: what it did to the books is looked at, once.
    fn first_final(&mut self, index: u64, hash: dctrl_consensus::Digest) {
        let Some(done) = self.executed.get(&(index, hash)).cloned() else {
            return self.violation(format!("block {index} is final, and nobody executed it"));
        };
        let older = (index.saturating_sub(400), dctrl_consensus::Digest::ZERO);
        self.executed = self.executed.split_off(&older);
        let found = self.checks.books.block(index, &done, &mut self.seen);
        found.into_iter().for_each(|what| self.violation(what));
        let found = self.checks.outcomes(&self.seen);
        found.into_iter().for_each(|what| self.violation(what));
        self.check_vend_step();
        if self.plan.has_visitors {
            self.visitors_hear(&done.applied.receipts);
            self.check_visitors();
        }
    }

    /// Writes what the pipeline gave to the disk.
    fn write(&mut self, seat: Seat) {
        let handed = self.nodes[seat].process.around.handed();
        let Some(content) = handed.map(crate::process::Batch::content) else {
            return;
        };
        if self.passes(node_point(content, Moment::Before)) {
            return self.strike_node(seat, Fate::Prefix);
        }
        let torn = self.passes(node_point(content, Moment::Torn));
        self.nodes[seat].process.around.write();
        if torn || self.passes(node_point(content, Moment::AfterWrite)) {
            return self.strike_node(seat, if torn { Fate::Subset } else { Fate::Prefix });
        }
        let mut took = self.chance.between(MILLISECOND / 20, self.plan.sync_max);
        if self.stormy() && self.chance.chance(2) {
            self.seen.hit("writes_stalled");
            took += self.chance.below(STALL_MAX);
        }
        let life = self.nodes[seat].life();
        self.agenda
            .plan(self.now + took, Happening::Synced { seat, life });
    }

    pub(super) fn synced(&mut self, seat: Seat, life: u64) {
        if self.nodes[seat].life() != life {
            return;
        }
        let content = match self.nodes[seat].process.around.sync() {
            Ok(Some(synced)) => synced.content,
            Ok(None) => return,
            Err(what) => {
                return self.violation(format!("the store of node {seat} refuses a batch: {what}"));
            }
        };
        let dies = self.passes(node_point(content, Moment::AfterSync))
            || self.passes(node_point(content, Moment::BeforeAcknowledgement));
        if dies {
            return self.strike_node(seat, Fate::Prefix);
        }
        self.drive(seat, None);
    }

    fn check_sent(&mut self, seat: Seat, parcel: &Parcel) {
        let Some(message) = &parcel.message else {
            return self.violation(format!("node {seat} sent what does not decode"));
        };
        // A node whose disk was exchanged cannot know what it signed before.
        if !self.plan.cast.remembers(seat) {
            return;
        }
        if let Message::Events(events) = message {
            for event in events {
                let me = self.founding.setting.people.key(seat);
                let members = self.roster_at(u64::MAX);
                if members.index_of(&me) == Some(event.header().creator) {
                    let sent = self.checks.forks.sent(seat, event);
                    self.check(sent);
                }
            }
        }
    }
}
