//! The whole federation under one seed: virtual time and all that happens in
//! it. What follows from a happening is in the sibling modules.

use std::collections::BTreeMap;
use std::rc::Rc;

use dctrl_agent::machine::PulseEnd;
use dctrl_bitcoin::Hint;
use dctrl_consensus::{Digest, RosterStep};
use dctrl_proto::v1::{BusFrame, SignedAction};

use super::agent::Agent;
use super::checks::Checks;
use super::club::Club;
use super::copayers::Copayers;
use super::founding::Founding;
use super::grid::Struck;
use super::ledger::{Done, Executor};
use super::market::Market;
use super::node::Node;
use super::parties::Verifier;
use super::plan::{Plan, Planted};
use super::seen::Seen;
use super::visits::{Visit, Wish};
use crate::agenda::Agenda;
use crate::disk::Fate;
use crate::marks::Marks;
use crate::network::{Network, Parcel};
use crate::people::Seat;
use crate::prng::Prng;
use crate::process::{Around, CrashPoints, Habits, Library, Store};
use crate::rules::Rules;
use crate::scenario::SECOND;
use crate::trace::Trace;

/// All that can happen.
pub(super) enum Happening {
    Deliver {
        from: Seat,
        to: Seat,
        parcel: Rc<Parcel>,
    },
    Wake {
        seat: Seat,
        life: u64,
    },
    /// The batch on its way is on the disk.
    Synced {
        seat: Seat,
        life: u64,
    },
    Crash {
        seat: Seat,
        fate: Fate,
        for_good: bool,
    },
    Restart {
        seat: Seat,
    },
    /// A node's notifiers have a turn.
    Notify {
        seat: Seat,
        life: u64,
    },
    Hinted {
        seat: Seat,
        life: u64,
        hint: Hint,
    },
    /// Frames of the bus come to a machine.
    Frames {
        machine: usize,
        life: u64,
        frames: Rc<Vec<BusFrame>>,
    },
    /// A machine asks a node to replay.
    Replay {
        machine: usize,
        life: u64,
        seat: Seat,
        after: (u64, u32),
    },
    Replayed {
        machine: usize,
        life: u64,
        seat: Seat,
        frames: Rc<Vec<BusFrame>>,
        covered: u64,
        more: bool,
    },
    /// A machine's action comes to an RPC socket.
    Handed {
        machine: usize,
        seat: Seat,
        action: Rc<SignedAction>,
    },
    Tick {
        machine: usize,
        life: u64,
    },
    PulseOver {
        machine: usize,
        life: u64,
        end: PulseEnd,
    },
    KillAgent {
        machine: usize,
    },
    StartAgent {
        machine: usize,
        reboot: bool,
    },
    Mine,
    Reorganise {
        depth: u32,
        drop: bool,
    },
    /// A buyer goes on with a purchase.
    Buy {
        purchase: usize,
    },
    SetUpClub,
    Visit {
        wish: Wish,
        machine: usize,
        buyer: usize,
    },
    /// It begins or ends.
    Outage {
        outage: usize,
    },
    /// Staff and operator look around.
    Rounds,
    /// Copayers look at what is to be paid.
    Copayers,
    LoseServers,
    Recover {
        seat: Seat,
    },
    Heal,
}

/// The federation and everyone around it.
pub(super) struct World {
    pub(super) plan: Plan,
    pub(super) seed: u64,
    pub(super) founding: Rc<Founding>,
    pub(super) verifier: Rc<Verifier>,
    pub(super) executor: Rc<Executor>,
    pub(super) chance: Prng,
    pub(super) now: u64,
    pub(super) agenda: Agenda<Happening>,
    pub(super) network: Network,
    pub(super) nodes: Vec<Node>,
    pub(super) agents: Vec<Agent>,
    pub(super) market: Market,
    pub(super) copayers: Copayers,
    pub(super) club: Club,
    pub(super) visits: Vec<Visit>,
    pub(super) checks: Checks,
    /// The takeovers and restores so far.
    pub(super) recoveries: Vec<RosterStep>,
    /// Executed blocks that are not final yet, by the hash of their header.
    pub(super) executed: BTreeMap<(u64, Digest), Rc<Done>>,
    /// Numbers of requests, so that each action is one of its own.
    pub(super) requests: u128,
    /// Crash points, and who dies at them.
    pub(super) crash_points: Rc<CrashPoints>,
    pub(super) struck: Vec<&'static str>,
    /// How the reorganisation at a step stands, if the plan has one.
    pub(super) blow: Struck,
    pub(super) marks: Marks,
    pub(super) seen: Seen,
    pub(super) trace: Trace,
    pub(super) violations: Vec<String>,
    pub(super) steps: u64,
    /// Actions that were let in.
    pub(super) actions: u64,
}

impl World {
    pub(super) fn new(plan: Plan, seed: u64, rules: Rules) -> Self {
        let founding = Founding::of(&plan, seed, rules);
        let verifier = Rc::new(Verifier::new(plan.real_signatures));
        let mut chance = Prng::new(!seed);
        let mut violations = Vec::new();
        let founded = dctrl_ledger::genesis(&founding.genesis)
            .map(|applied| applied.changes)
            .unwrap_or_else(|refusals| {
                violations.extend(refusals.iter().map(ToString::to_string));
                Default::default()
            });
        let strikes = plan.strikes.iter().map(|it| (it.point, it.passing));
        let crash_points = Rc::new(CrashPoints::new(strikes));
        // Half of the runs are as with long batches, which hold nobody up.
        let habits = Habits {
            holds: chance.chance(500),
            keeps_states: false,
            crash_points: Rc::clone(&crash_points),
        };
        let (state, library) = (Rc::new(founded.clone()), Rc::new(Library::default()));
        let clocks = plan.cast.clocks.iter().enumerate();
        let nodes = clocks
            .map(|(seat, clock)| {
                let mut store = Store::new(Rc::clone(&state), Rc::clone(&library));
                store.loses = plan.planted == Some(Planted::LoseOnDisk) && seat == 0;
                let around = Around::new(*clock, store, &founding.setting.people, habits.clone());
                Node::new(seat, around)
            })
            .collect();
        let agents = (0..plan.agents())
            .map(|machine| Agent::new(&plan, &founding, machine, &mut chance))
            .collect();
        let again_every = chance.between(3, 40);
        let mut world = Self {
            executor: Rc::new(Executor::new(
                Rc::clone(&verifier),
                again_every,
                plan.planted,
            )),
            network: Network::new(plan.nodes),
            market: Market::new(&plan, &mut chance),
            copayers: Copayers::new(&plan),
            club: Club::default(),
            visits: Vec::new(),
            checks: Checks::new(&founded, plan.nodes),
            verifier,
            founding,
            chance,
            now: 0,
            agenda: Agenda::default(),
            nodes,
            agents,
            executed: BTreeMap::new(),
            recoveries: Vec::new(),
            requests: 0,
            crash_points,
            struck: Vec::new(),
            blow: Struck::NotYet,
            marks: Marks::default(),
            seen: Seen::default(),
            trace: Trace::default(),
            violations,
            steps: 0,
            actions: 0,
            seed,
            plan,
        };
        if world.violations.is_empty() {
            world.begin();
        }
        world
    }

    /// Puts all that the plan says into the agenda, and starts everyone.
    fn begin(&mut self) {
        if self.plan.real_signatures {
            self.seen.hit("real_signatures");
        }
        for failure in self.plan.failures.crashes.clone() {
            let (seat, fate) = (failure.seat, failure.fate);
            let for_good = failure.back_at.is_none();
            let crash = Happening::Crash {
                seat,
                fate,
                for_good,
            };
            self.agenda.plan(failure.at, crash);
            if let Some(back_at) = failure.back_at {
                let at = back_at.max(failure.at + 1);
                self.agenda.plan(at, Happening::Restart { seat });
            }
        }
        for (at, machine) in self.plan.agent_kills.clone() {
            self.agenda.plan(at, Happening::KillAgent { machine });
        }
        for (at, depth, drop) in self.plan.reorgs.clone() {
            self.agenda.plan(at, Happening::Reorganise { depth, drop });
        }
        for at in &self.plan.disasters {
            self.agenda.plan(*at, Happening::LoseServers);
        }
        self.agenda.plan(self.plan.heal_at, Happening::Heal);
        for seat in 0..self.plan.nodes {
            self.start_node(seat);
        }
        for machine in 0..self.plan.agents() {
            let at = self.chance.below(200_000_000);
            let reboot = true;
            self.agenda
                .plan(at, Happening::StartAgent { machine, reboot });
        }
        self.open_market();
        if self.plan.has_visitors {
            self.agenda.plan(3 * SECOND, Happening::SetUpClub);
            self.plan_visitors();
            self.plan_outages();
        }
    }

    pub(super) fn happen(&mut self, happening: Happening) {
        self.steps += 1;
        match happening {
            Happening::Deliver { from, to, parcel } => self.deliver(from, to, &parcel),
            Happening::Wake { seat, life } => self.wake(seat, life),
            Happening::Synced { seat, life } => self.synced(seat, life),
            Happening::Crash {
                seat,
                fate,
                for_good,
            } => self.crash(seat, fate, for_good),
            Happening::Restart { seat } => self.restart(seat),
            Happening::Notify { seat, life } => self.notify(seat, life),
            Happening::Hinted { seat, life, hint } => self.hinted(seat, life, hint),
            Happening::Frames {
                machine,
                life,
                frames,
            } => self.frames_come(machine, life, &frames),
            Happening::Replay {
                machine,
                life,
                seat,
                after,
            } => self.replay(machine, life, seat, after),
            Happening::Replayed {
                machine,
                life,
                seat,
                frames,
                covered,
                more,
            } => self.replayed((machine, life), seat, &frames, covered, more),
            Happening::Handed {
                machine,
                seat,
                action,
            } => self.handed(machine, seat, &action),
            Happening::Tick { machine, life } => self.tick(machine, life),
            Happening::PulseOver { machine, life, end } => self.pulse_over(machine, life, end),
            Happening::KillAgent { machine } => self.kill_agent(machine),
            Happening::StartAgent { machine, reboot } => self.start_agent(machine, reboot),
            Happening::Mine => self.mine(),
            Happening::Reorganise { depth, drop } => self.reorganise(depth, drop),
            Happening::Buy { purchase } => self.buy(purchase),
            Happening::SetUpClub => self.set_up_club(),
            Happening::Visit {
                wish,
                machine,
                buyer,
            } => self.visit(wish, machine, buyer),
            Happening::Outage { outage } => self.turn_outage(outage),
            Happening::Rounds => self.rounds(),
            Happening::Copayers => self.poll_copayers(),
            Happening::LoseServers => self.lose_servers(),
            Happening::Recover { seat } => self.recover(seat),
            Happening::Heal => self.heal(),
        }
    }

    /// Whether faults may still strike.
    pub(super) fn stormy(&self) -> bool {
        self.plan.stormy && self.now < self.plan.heal_at
    }

    /// A process passes a crash point: whether it dies there.
    pub(super) fn passes(&mut self, point: &'static str) -> bool {
        self.check_agent_step(point);
        let dies = self.crash_points.kills(point);
        if dies {
            self.killed_at(point);
        }
        dies
    }

    pub(super) fn killed_at(&mut self, point: &'static str) {
        self.struck.push(point);
        self.trace.note(&[20, self.now], point.as_bytes());
    }

    pub(super) fn violation(&mut self, what: String) {
        self.trace.note(&[9, self.now], what.as_bytes());
        self.violations.push(what);
    }

    pub(super) fn check(&mut self, result: Result<(), String>) {
        if let Err(what) = result {
            self.violation(what);
        }
    }

    /// A number that no other request has.
    pub(super) fn next_request(&mut self) -> u128 {
        self.requests += 1;
        self.requests
    }
}
