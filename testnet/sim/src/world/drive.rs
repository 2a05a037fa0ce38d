//! Driving the nodes that follow the rules: each has its turns, and what its
//! pipeline wants of its surroundings is done behind them.

use std::rc::Rc;

use dctrl_consensus::Input;

use super::happening::Happening;
use super::{Waiting, World};
use crate::app::Action;
use crate::engine::Seat;
use crate::marks::Mark;
use crate::network::Parcel;
use crate::process::Ended;
use crate::scenario::MILLISECOND;

/// After which a user who was refused comes again.
const RETRY: u64 = 50 * MILLISECOND;

impl World {
    pub(super) fn start(&mut self, seat: Seat) {
        if !self.nodes[seat].started {
            self.begin(seat);
        }
    }

    /// The node's process begins on what its disk holds.
    pub(super) fn begin(&mut self, seat: Seat) {
        match self.nodes[seat].start(&self.setting, self.now) {
            Ok(ended) => self.follow(seat, ended),
            Err(what) => self.violation(format!("node {seat} does not start: {what}")),
        }
    }

    pub(super) fn submit(&mut self, seat: Seat, number: u32, attempt: u32) {
        let action = Action { number, attempt };
        let change = self.changes.get(&number).copied();
        let seat = self.serving_node_for(seat);
        let cast = &self.scenario.cast;
        let honest = cast.honest(seat).then_some(seat);
        // What a node with another disk has ordered before it cannot know.
        let once = honest.filter(|_| self.remembers(seat));
        self.order.submitted(action, once, self.now);
        if cast.sound(seat) && attempt == 0 {
            self.waiting.push(Waiting {
                seat,
                number,
                attempt,
            });
        }
        if honest.is_some() && self.serves_users(seat) == Some(false) {
            // It is not there yet, and says so: the user comes again.
            let again = Happening::SubmitAgain { number };
            self.agenda.plan(self.now + RETRY, again);
        } else if honest.is_some() {
            self.turn(seat, Some(Input::Submit(action.encode(change))));
        } else {
            self.act(seat, |actor, stage| {
                actor.submit(action.encode(change), stage)
            });
        }
    }

    pub(super) fn wake(&mut self, seat: Seat, life: u64) {
        if self.liars.contains_key(&seat) {
            self.act(seat, |actor, stage| actor.wake(stage));
        } else if self.nodes[seat].process.is_due(life, self.now) {
            self.turn(seat, None);
        }
    }

    pub(super) fn deliver(&mut self, from: Seat, to: Seat, parcel: &Rc<Parcel>) {
        let Some(message) = parcel.message.clone() else {
            self.marks.hit(Mark::MalformedRefused);
            return;
        };
        if self.liars.contains_key(&to) {
            return self.act(to, |actor, stage| actor.hear(from, message, stage));
        }
        let core = self.nodes[to].process.core();
        let verified = core.map(|core| self.setting.verify(message, core.epoch()));
        let from = self.setting.people.key(from);
        match verified {
            Some(Some(message)) => self.turn(to, Some(Input::Receive { from, message })),
            Some(None) => self.marks.hit(Mark::RpcRefused),
            None => {}
        }
    }

    /// Gives a node a turn, and does all that follows from it.
    pub(super) fn turn(&mut self, seat: Seat, come: Option<Input>) {
        let ended = self.nodes[seat].process.turn(self.now, come);
        self.follow(seat, ended);
    }

    fn follow(&mut self, seat: Seat, mut ended: Result<(), Ended>) {
        loop {
            let next = self.hear(seat);
            let process = &mut self.nodes[seat].process;
            if ended.is_err() || next.is_empty() {
                break;
            }
            ended = process.turn(self.now, next);
        }
        match ended {
            Ok(()) => {
                self.write(seat);
                self.plan_turn(seat);
            }
            Err(Ended::Diverged(index) | Ended::Superseded(index)) => self.diverged(seat, index),
            Err(Ended::Refused(what)) => {
                self.violation(format!("the store of node {seat} refuses a batch: {what}"));
            }
            Err(Ended::Killed(point)) => unreachable!("nobody is killed at {point} here"),
        }
    }

    fn plan_turn(&mut self, seat: Seat) {
        let process = &mut self.nodes[seat].process;
        let life = process.life;
        if let Some(at) = process.plan_turn(self.now) {
            self.agenda.plan(at, Happening::Wake { seat, life });
        }
    }

    /// Writes what the pipeline gave to the disk.
    fn write(&mut self, seat: Seat) {
        let around = &mut self.nodes[seat].process.around;
        let Some(batch) = around.handed() else { return };
        let records: Vec<_> = batch.records().cloned().collect();
        around.write();
        for record in records {
            self.note_taken(seat, &record);
        }
        let took = self
            .chance
            .between(MILLISECOND / 20, self.scenario.sync_max);
        let life = self.nodes[seat].process.life;
        self.agenda
            .plan(self.now + took, Happening::Synced { seat, life });
    }

    pub(super) fn synced(&mut self, seat: Seat, life: u64) {
        let node = &mut self.nodes[seat];
        if node.process.life != life {
            return;
        }
        let kept = match node.process.around.sync() {
            Ok(None) => return,
            Ok(Some(synced)) if synced.checkpoint => node.keep_state(),
            Ok(Some(_)) => Ok(()),
            Err(what) => Err(format!("its store refuses a batch: {what}")),
        };
        self.check(kept.map_err(|what| format!("node {seat}: {what}")));
        self.turn(seat, None);
    }

    /// The node stops in an orderly way: all that it did is on its disk.
    pub(super) fn stop(&mut self, seat: Seat) -> Result<(), String> {
        let ended = self.nodes[seat].process.finish(self.now);
        self.hear(seat);
        ended.map_err(|ended| format!("the node does not stop: {ended:?}"))
    }
}
