//! Drives a controller with a simulated plug, through outages, power cuts and crashes.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::*;

#[derive(Clone, Debug)]
enum Step {
    Fob,
    End,
    Work(bool),
    /// So many polls pass, two seconds apart.
    Wait(u64),
    Network(bool),
    Meter(bool),
    PowerCut,
    Restart,
    /// The agent dies after so many more effects.
    CrashAfter(usize),
}

#[derive(Default)]
struct Rig {
    controller: Controller,
    disk: String,
    now_ms: u64,
    relay: bool,
    is_working: bool,
    is_offline: bool,
    is_meter_silent: bool,
    crash_in: Option<usize>,
    /// The user has ended the session since the relay was last switched on.
    has_ended: bool,
    worked_ms: u64,
    sessions: u32,
    switched_on: Vec<String>,
    /// As in the ledger, the first report of a session counts.
    billed: BTreeMap<String, u64>,
    reports: usize,
    crashes: usize,
}

impl Rig {
    fn new(busy_watts: u32) -> Self {
        let controller = Controller::new(ToolWiring {
            busy_watts,
            idle_minutes: 1,
            ..ToolWiring::default()
        });
        Self {
            disk: serde_json::to_string(&controller).unwrap(),
            controller,
            ..Self::default()
        }
    }

    fn feed(&mut self, input: Input) {
        let is_start = matches!(input, Input::Start(_));
        for effect in self.controller.step(self.now_ms, input) {
            self.crash_in = match self.crash_in {
                Some(0) => {
                    (self.crash_in, self.crashes) = (None, self.crashes + 1);
                    return self.step(&Step::Restart);
                }
                left => left.map(|left| left - 1),
            };
            match effect {
                Effect::Save => self.disk = serde_json::to_string(&self.controller).unwrap(),
                Effect::Switch(true) => {
                    assert!(is_start, "it has started by itself");
                    if !self.is_offline {
                        (self.relay, self.has_ended) = (true, false);
                        self.switched_on
                            .push(self.controller.session().unwrap().id.clone());
                    }
                }
                Effect::Switch(false) => {
                    let is_safe = match self.controller.is_measured() {
                        true => !self.is_working && !self.is_meter_silent,
                        false => self.has_ended,
                    };
                    assert!(is_safe, "it has cut the power of a working tool");
                    (self.relay, self.is_working) = (false, false);
                }
                Effect::Started(_) => {}
                Effect::Ended(session) => {
                    self.reports += 1;
                    self.billed.entry(session.id).or_insert(session.used_ms);
                }
            }
        }
    }

    fn poll(&mut self) {
        if !self.is_offline {
            let watts = if self.is_working { 800 } else { 3 };
            self.feed(Input::Read(Reading {
                is_on: Some(self.relay),
                watts: (!self.is_meter_silent).then_some(watts),
                meter: None,
            }));
        }
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Fob => {
                self.sessions += 1;
                self.feed(Input::Start(Box::new(Session {
                    id: self.sessions.to_string(),
                    ..Session::default()
                })));
                self.poll();
            }
            Step::End => {
                self.has_ended = true;
                self.feed(Input::Stop);
                self.poll();
            }
            Step::Work(is_working) => self.is_working = is_working && self.relay,
            Step::Wait(polls) => (0..polls).for_each(|_| {
                self.now_ms += 2_000;
                self.worked_ms += 2_000 * u64::from(self.is_working);
                self.poll();
            }),
            Step::Network(is_up) => self.is_offline = !is_up,
            Step::Meter(answers) => self.is_meter_silent = !answers,
            Step::PowerCut => (self.relay, self.is_working) = (false, false),
            Step::Restart => self.controller = serde_json::from_str(&self.disk).unwrap(),
            Step::CrashAfter(effects) => self.crash_in = Some(effects),
        }
    }

    fn run(&mut self, steps: &[Step]) -> &mut Self {
        steps.iter().for_each(|step| self.step(step));
        self
    }
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        3 => Just(Step::Fob),
        2 => Just(Step::End),
        4 => any::<bool>().prop_map(Step::Work),
        5 => (1..45_u64).prop_map(Step::Wait),
        2 => proptest::bool::weighted(0.7).prop_map(Step::Network),
        1 => proptest::bool::weighted(0.7).prop_map(Step::Meter),
        1 => Just(Step::PowerCut),
        1 => Just(Step::Restart),
        1 => (0..3_usize).prop_map(Step::CrashAfter),
    ]
}

proptest! {
    #![proptest_config(Config { cases: 400, rng_seed: RngSeed::Fixed(85), failure_persistence: None, ..Config::default() })]

    /// The first two claims are asserted wherever the rig switches its relay.
    #[test]
    fn it_never_cuts_a_busy_tool_never_starts_one_and_bills_each_session_once(
        steps in proptest::collection::vec(step(), 1..60),
        is_measured in proptest::bool::weighted(0.7),
    ) {
        let mut rig = Rig::new(10 * u32::from(is_measured));
        rig.run(&steps).crash_in = None;
        rig.run(&[Step::Network(true), Step::Meter(true), Step::Work(false), Step::End, Step::Wait(40)]);
        prop_assert!(!rig.relay && rig.controller.session().is_none());
        prop_assert!(rig.switched_on.iter().all(|id| rig.billed.contains_key(id)));
        prop_assert!(rig.reports <= rig.billed.len() + rig.crashes);
        prop_assert!(rig.billed.values().sum::<u64>() <= rig.now_ms);
    }
}

use Step::{End, Fob, Meter, Network, Restart, Wait, Work};

#[test]
fn an_idle_tool_goes_off_after_the_set_time_and_its_idle_time_is_free() {
    let mut rig = Rig::new(10);
    assert!(
        rig.run(&[Fob, Work(true), Wait(60), Work(false), Wait(30)])
            .relay
    );
    assert!(!rig.run(&[Wait(2)]).relay);
    assert_eq!(rig.billed["1"], rig.worked_ms);
}

#[test]
fn the_idle_time_begins_anew_after_an_outage_a_silent_meter_or_a_restart() {
    for outage in [
        &[Network(false), Wait(20), Network(true)][..],
        &[Meter(false), Wait(20), Meter(true)],
        &[Restart],
    ] {
        let mut rig = Rig::new(10);
        assert!(
            rig.run(&[Fob, Wait(25)]).run(outage).run(&[Wait(29)]).relay,
            "{outage:?}"
        );
        assert!(!rig.run(&[Wait(3)]).relay, "{outage:?}");
    }
}

#[test]
fn a_job_that_outlasts_its_session_is_not_cut_in_a_pause() {
    let mut rig = Rig::new(10);
    rig.run(&[
        Fob,
        Work(true),
        Wait(5),
        End,
        Restart,
        Work(false),
        Wait(10),
    ]);
    assert!(rig.run(&[Work(true), Wait(5), Work(false), Wait(15)]).relay);
    assert!(!rig.run(&[Wait(1)]).relay);
}

#[test]
fn an_outage_is_billed_only_if_the_tool_worked_before_and_after_it() {
    for (goes_on, seconds) in [(true, 212), (false, 8)] {
        let mut rig = Rig::new(10);
        rig.run(&[
            Fob,
            Work(true),
            Wait(5),
            Network(false),
            Wait(100),
            Work(goes_on),
        ]);
        rig.run(&[Network(true), Wait(1), Work(false), Wait(1), End, Wait(1)]);
        assert_eq!(rig.billed["1"], seconds * 1_000);
    }
}

#[test]
fn a_meter_that_starts_again_from_zero_takes_nothing_back() {
    let mut rig = Rig::new(10);
    rig.run(&[Fob]);
    for meter in [5_000, 7_000, 100, 400] {
        rig.feed(Input::Read(Reading {
            meter: Some(meter),
            ..Reading::default()
        }));
    }
    assert_eq!(rig.controller.session().unwrap().milliwatt_hours, 2_300);
}

#[test]
fn ending_a_session_in_a_pause_or_twice_does_not_shorten_the_wait() {
    let mut rig = Rig::new(10);
    rig.run(&[
        Fob,
        Work(true),
        Wait(5),
        Work(false),
        End,
        Wait(5),
        End,
        Wait(5),
    ]);
    assert!(rig.relay);
    assert!(!rig.run(&[Wait(6)]).relay);
}

#[test]
fn an_old_answer_of_a_stalled_plug_does_not_leave_it_on_without_a_session() {
    let mut rig = Rig::new(10);
    rig.run(&[Network(false), Fob, Wait(5), Network(true), Wait(1)]);
    rig.relay = true;
    assert!(rig.run(&[Wait(1)]).controller.session().unwrap().was_on);
}
