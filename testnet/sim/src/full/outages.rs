//! What is away for a while when visitors come: the quorum, an agent, or a slot that jams.

use dctrl_ledger::query;

use super::founding::SLOTS;
use super::plan::{Plan, Planted};
use super::world::{Happening, World};
use crate::disk::Fate;
use crate::prng::Prng;
use crate::scenario::{SECOND, pick};

/// The club is set up by then.
pub(super) const OPENS_AT: u64 = 40 * SECOND;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Away {
    /// One node more is down than may be.
    Quorum,
    /// This machine's agent is stopped, as for an update.
    Stopped(usize),
    /// It dies without a word.
    Killed(usize),
    /// Nothing comes out of this machine's first slot.
    Jammed(usize),
}

/// Times are nanoseconds of the world.
#[derive(Debug, Clone)]
pub(super) struct Outage {
    pub(super) away: Away,
    pub(super) from: u64,
    pub(super) until: u64,
    /// When a jammed slot's motor has turned in vain.
    pub(super) failures: Vec<u64>,
}

impl Outage {
    /// One after the other for the federation, and likewise for each machine.
    pub(super) fn all(plan: &Plan, chance: &mut Prng) -> Vec<Self> {
        let mut all = Vec::new();
        for machine in (0..plan.agents()).map(Some).chain([None]) {
            let mut from = OPENS_AT + chance.below(150 * SECOND);
            while from + 20 * SECOND < plan.heal_at {
                let (away, longest) = match (machine, pick(chance, 3)) {
                    (None, _) => (Away::Quorum, 100),
                    (Some(it), 0) if it < plan.machines => (Away::Jammed(it), 120),
                    (Some(it), 1) => (Away::Killed(it), 200),
                    (Some(it), _) => (Away::Stopped(it), 100),
                };
                let until = from + chance.between(3 * SECOND, longest * SECOND);
                all.push(Self {
                    away,
                    from,
                    until: until.min(plan.heal_at),
                    failures: Vec::new(),
                });
                from = until + chance.between(30 * SECOND, 250 * SECOND);
            }
        }
        all
    }

    pub(super) fn lasts_at(&self, time: u64) -> bool {
        (self.from..self.until).contains(&time)
    }
}

impl World {
    pub(super) fn plan_outages(&mut self) {
        for (outage, it) in self.plan.outages.iter().enumerate() {
            self.agenda.plan(it.from, Happening::Outage { outage });
            self.agenda.plan(it.until, Happening::Outage { outage });
        }
    }

    /// An outage begins or ends.
    pub(super) fn turn_outage(&mut self, outage: usize) {
        let it = &self.plan.outages[outage];
        let missing = 0..=(self.plan.nodes - 1) / 3;
        match (it.away, it.lasts_at(self.now)) {
            (Away::Quorum, true) => {
                self.seen.hit("quorums_lost");
                missing.for_each(|seat| self.crash(seat, Fate::Prefix, false));
            }
            (Away::Quorum, false) => missing.for_each(|seat| self.restart(seat)),
            (Away::Stopped(machine), true) => self.stop_agent(machine, outage),
            (Away::Killed(machine), true) => self.kill_agent(machine),
            (Away::Stopped(machine) | Away::Killed(machine), false) => {
                self.start_agent(machine, false);
            }
            (Away::Jammed(_), _) => {}
        }
    }

    /// An agent finishes its pulse, says that it stops, and ends.
    fn stop_agent(&mut self, machine: usize, outage: usize) {
        if self.agents[machine].pulsing {
            let again = Happening::Outage { outage };
            return self.agenda.plan(self.now + SECOND / 10, again);
        }
        self.seen.hit("agents_stopped");
        if self.plan.planted != Some(Planted::NoGoodbye) {
            self.say_goodbye(machine);
        }
        self.agents[machine].die();
    }

    fn is_away(&self, away: Away) -> bool {
        let mut all = self.plan.outages.iter();
        all.any(|it| it.away == away && it.lasts_at(self.now))
    }

    pub(super) fn is_agent_away(&self, machine: usize) -> bool {
        self.is_away(Away::Stopped(machine)) || self.is_away(Away::Killed(machine))
    }

    /// Whether the slot jams now. Staff come to it only afterwards.
    pub(super) fn is_jammed(&self, machine_id: &str, slot: &str) -> bool {
        let machine = self.agents.iter().position(|it| it.id == machine_id);
        slot == SLOTS[0].0 && machine.is_some_and(|it| self.is_away(Away::Jammed(it)))
    }

    pub(super) fn note_jam(&mut self, machine: usize) {
        let now = self.now;
        let all = self.plan.outages.iter_mut();
        all.filter(|it| it.away == Away::Jammed(machine) && it.lasts_at(now))
            .for_each(|it| it.failures.push(now));
    }

    /// For how long the federation has had its quorum since this time, without a break.
    pub(super) fn working_since(&self, time: u64) -> u64 {
        let halts = self.plan.outages.iter();
        let halts = halts.filter(|it| it.away == Away::Quorum && it.from <= self.now);
        let since = halts.map(|it| it.until).fold(time, u64::max);
        self.now.saturating_sub(since)
    }

    /// A node reports what people have not been told, as its watch over the machines does.
    pub(super) fn watch_machines(&mut self) {
        let is_mute = self.plan.planted == Some(Planted::MuteAlerts);
        let Some(seat) = self.answering_node().filter(|_| !is_mute) else {
            return;
        };
        let (node, signer) = (&self.nodes[seat], self.founding.nodes[seat].clone());
        let state = &node.store().state;
        for alert in query::untold(state, &query::troubles(state, node.now_ms(self.now))) {
            if self.hand_in(&signer, &alert) {
                self.seen.hit("incidents_reported");
            }
        }
    }
}
