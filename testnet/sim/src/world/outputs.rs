//! Carries out and checks the outputs of the nodes' pipelines.

use bytes::Bytes;
use dctrl_consensus::{BlockHeader, Certificate, EpochStart, Input, Message, RefusalReason};
use dctrl_pipeline::{Question, frame, serve_blocks};

use super::World;
use crate::app::Action;
use crate::checks::{Members, Ordered};
use crate::engine::{Seat, recorded_event};
use crate::marks::Mark;
use crate::network::Parcel;
use crate::process::Output;
use crate::scenario::Part;

impl World {
    /// Handles the outputs of the node's pipeline since the last time, and returns the inputs of its next turn.
    pub(super) fn hear(&mut self, seat: Seat) -> Vec<Input> {
        let mut next = Vec::new();
        for output in self.nodes[seat].process.take_outputs() {
            match output {
                Output::Send { to, frame } => self.send(seat, &to, &frame),
                Output::Executed(header) => self.executed(seat, &header),
                Output::Final(certificate) => self.certified(seat, &certificate),
                Output::Forked(proof) => {
                    let members = &self.nodes[seat].process.members;
                    if let Some(liar) = members.get(proof.creator().position()).copied() {
                        self.fork_proven(seat, liar);
                    }
                }
                Output::SetBack(seq) => self.forgotten(seat, seq),
                Output::Epoch(start) => self.epoch_begins(seat, &start),
                Output::Asked { by, question } => {
                    next.push(question.answered(by, self.answer(seat, &question)));
                }
                Output::Install(step) => {
                    let progress = self.nodes[seat].install(step);
                    let to_input = |(manifest, progress)| Input::Install { manifest, progress };
                    next.extend(progress.map(to_input));
                }
                Output::TookOver(finish) => {
                    let header = finish.certificate.header.clone();
                    self.nodes[seat].took_over(*finish);
                    self.marks.hit(Mark::StateTaken);
                    self.note_digest(8, seat, header.hash());
                    let result = self.order.took_over(seat, &header);
                    self.check(result);
                }
                Output::Look if self.scenario.prunes => self.nodes[seat].forget_old_blocks(),
                Output::Look => {}
                Output::Refused(reason) => self.refused(reason),
            }
        }
        next
    }

    fn send(&mut self, seat: Seat, to: &[Seat], bytes: &Bytes) {
        let Ok(messages) = frame::split(bytes) else {
            return self.violation(format!("node {seat} sent a frame that does not come apart"));
        };
        for message in messages {
            let parcel = self.pack(seat, &bytes.slice_ref(message));
            self.check_sent(seat, &parcel);
            for to in to {
                self.transmit(seat, *to, &parcel);
            }
        }
    }

    /// A node that was away gets final blocks, or the state of a seal.
    fn answer(&mut self, seat: Seat, question: &Question) -> Bytes {
        let (node, limits) = (&self.nodes[seat], &self.setting.limits);
        match question {
            Question::Blocks {
                index,
                offset,
                room,
            } => {
                self.marks.hit(Mark::BlocksServed);
                let served = serve_blocks(node.store(), *index, *offset, *room);
                served.unwrap_or_else(|error| {
                    self.violation(format!("node {seat} cannot serve its blocks: {error}"));
                    Bytes::new()
                })
            }
            Question::State(question) => Message::State(node.answer(question, limits)).encode(),
        }
    }

    fn executed(&mut self, seat: Seat, header: &BlockHeader) {
        let Some(pipeline) = self.nodes[seat].process.pipeline() else {
            return;
        };
        let toy = pipeline.application();
        let wrong = toy.wrong.take();
        let Some((block, next)) = toy.executed.pop_front() else {
            return;
        };
        self.nodes[seat].note_fetched(&block.transactions);
        if let Some(next) = next {
            self.known_rosters.insert(next.hash(), next);
        }
        if let Some(what) = wrong {
            self.violation(format!("node {seat}: {what}"));
        }
        if !self.too_many_lie() {
            let executed = Ordered {
                seat,
                now: self.now,
                block: &block,
                header,
                rosters: &self.rosters,
            };
            let result = self.order.executed_block(&executed);
            self.check(result);
        }
        self.note_digest(3, seat, header.state_digest);
    }

    /// If a sound node recorded an event of a liar, notes which one.
    pub(super) fn note_taken(&mut self, seat: Seat, record: &[u8]) {
        let cast = &self.scenario.cast;
        if !cast.sound(seat) || self.liars.is_empty() {
            return;
        }
        let Some(event) = recorded_event(record, &self.setting.limits) else {
            return;
        };
        let header = event.header();
        let by = self.rosters.seat(header.epoch, header.creator);
        if header.epoch == 0 && by.is_some_and(|by| !cast.honest(by)) {
            let layer = self.layer(seat);
            self.forks.taken(seat, &event, layer);
        }
        if self.scenario.churns {
            let result = Members::taken(&self.setting, &self.rosters, seat, &event);
            self.check(result);
        }
    }

    /// The node begins an epoch, whose beginning must be certified.
    fn epoch_begins(&mut self, seat: Seat, start: &EpochStart) {
        let epoch = start.epoch;
        self.trace.note(&[7, self.now, seat as u64, epoch], &[]);
        if !self.too_many_lie() {
            if !self.rosters.begins(start) {
                self.violation(format!("node {seat} begins another epoch {epoch}"));
            }
            if epoch > 0 && !self.finality.knows(&start.anchor) {
                self.violation(format!("node {seat} begins epoch {epoch} before its time"));
            }
        }
        self.nodes[seat].process.members = self.setting.people.seats_of(&start.roster);
        if epoch > self.epoch {
            self.epoch = epoch;
            self.marks.hit(Mark::EpochSealed);
        }
        if start.me.is_none() && self.scenario.cast.sound(seat) {
            self.leaves(seat);
        }
    }

    fn check_sent(&mut self, seat: Seat, parcel: &Parcel) {
        let Some(message) = &parcel.message else {
            return self.violation(format!("node {seat} sent what does not decode"));
        };
        // A node whose disk was exchanged cannot know what it signed before:
        // its operator must give it another key, so it is no business here.
        if let (true, Message::Events(events)) = (self.remembers(seat), message) {
            for event in events {
                let header = event.header();
                if self.rosters.seat(header.epoch, header.creator) == Some(seat) {
                    let sent = self.forks.sent(seat, event);
                    self.check(sent);
                    let round = self.highest_round();
                    let actions = event.transactions().iter();
                    for (action, _) in actions.filter_map(|bytes| Action::decode(bytes)) {
                        self.carried.entry(action.number).or_insert(round);
                    }
                }
            }
        }
    }

    fn certified(&mut self, seat: Seat, certificate: &Certificate) {
        let index = certificate.header.index;
        self.note_digest(4, seat, certificate.header.hash());
        if self.too_many_lie() {
            return self.certified_under_collusion(certificate);
        }
        match self.finality.certified(seat, certificate) {
            Err(what) => self.violation(what),
            Ok(first) => self.check_certificate(certificate, first),
        }
        if self.order.hash(seat, index) != Some(certificate.header.hash()) {
            self.violation(format!(
                "block {index} is final at {seat}, which has another"
            ));
        }
    }

    /// By the roster of its epoch; and a light client is shown the first one.
    fn check_certificate(&mut self, certificate: &Certificate, first: bool) {
        let header = &certificate.header;
        let roster = self.rosters.roster(header.epoch);
        let proves = roster.is_some_and(|roster| self.setting.proves(certificate, roster));
        if !proves {
            let index = header.index;
            self.violation(format!("the certificate of block {index} proves nothing"));
        }
        if first {
            let next = self.known_rosters.get(&header.next_roster);
            let next = next.unwrap_or(&self.setting.genesis);
            let steps = self.members.steps();
            let walked = self.members.certified(&self.setting, certificate, next);
            if self.members.steps() > steps {
                self.marks.hit(Mark::RosterChanged);
            }
            self.check(walked);
        }
    }

    pub(super) fn diverged(&mut self, seat: Seat, index: u64) {
        self.split.alarm(seat);
        if !self.too_many_lie() {
            self.violation(format!("honest node {seat} diverged at block {index}"));
        }
    }

    fn fork_proven(&mut self, seat: Seat, liar: Seat) {
        self.marks.hit(Mark::ForkProven);
        self.split.alarm(seat);
        if self.scenario.cast.sound(seat) {
            self.ask_to_remove(seat, liar);
        }
        if self.scenario.cast.honest(liar) && self.remembers(liar) {
            self.violation(format!("node {seat} proved that honest node {liar} forked"));
        }
    }

    pub(super) fn remembers(&self, seat: Seat) -> bool {
        self.scenario.cast.parts[seat] != Part::BadDisk
    }

    fn forgotten(&mut self, seat: Seat, seq: u64) {
        self.marks.hit(Mark::Forgotten);
        if self.scenario.cast.sound(seat) {
            self.violation(format!("sound node {seat} forgot its event {seq}"));
        }
    }

    fn refused(&mut self, reason: RefusalReason) {
        let mark = match reason {
            RefusalReason::OrphansFull => Mark::OrphansFull,
            RefusalReason::BranchesFull => Mark::BranchesFull,
            RefusalReason::ParentMismatch => Mark::ParentMismatch,
            RefusalReason::NotLater => Mark::NotLater,
            RefusalReason::OwnFork => Mark::OwnFork,
            RefusalReason::KnownForker => Mark::KnownForker,
            RefusalReason::LayerFull => Mark::LayerFull,
            RefusalReason::ClockAhead => Mark::ClockAhead,
            RefusalReason::SignedTwice => Mark::SignedTwice,
            _ => return,
        };
        self.marks.hit(mark);
    }
}
