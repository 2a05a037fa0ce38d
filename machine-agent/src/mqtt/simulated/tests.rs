//! Runs one tool on a simulated plug, through the real messages, while mishaps happen to the plug.

use std::collections::VecDeque;

use dctrl_proto::v1::ToolWiring;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};

use super::*;
use crate::mqtt::devices;
use crate::workshop::controller::{Controller, Effect, Input};
use crate::workshop::plug::{Command, Plug, Signal};

const PLUGS: [&str; 3] = ["tasmota:saw", "shelly1:saw", "shelly2:saw"];
/// One watt-hour in each step of two seconds.
const WATTS: u32 = 1_800;

#[derive(Clone, Debug)]
enum Step {
    Fob,
    End,
    Work(bool),
    Wait(u64),
    Suffer(Mishap),
    LearnDate,
    Erase,
    /// The plug ignores every message that has this text, as an old firmware would.
    Ignore(&'static str),
}

struct Rig {
    firmware: SimulatedPlug,
    plug: Plug,
    controller: Controller,
    now_ms: u64,
    ignored: &'static str,
    starts: u32,
    drawn_milliwatt_hours: u64,
    billed_milliwatt_hours: u64,
}

impl Rig {
    fn new(device: &str, second_watts: Option<u32>, ignored: &'static str) -> Self {
        let mut firmware = SimulatedPlug::new(Device::parse(device).unwrap());
        firmware.second_watts = second_watts;
        let mut rig = Self {
            firmware,
            plug: Plug::default(),
            controller: Controller::new(ToolWiring {
                busy_watts: 10,
                ..ToolWiring::default()
            }),
            now_ms: 0,
            ignored,
            starts: 0,
            drawn_milliwatt_hours: 0,
            billed_milliwatt_hours: 0,
        };
        rig.ask();
        rig
    }

    fn ask(&mut self) {
        let due = self.plug.due(self.now_ms, self.controller.is_active());
        due.for_each(|command| self.tell(command));
    }

    fn tell(&mut self, command: Command) {
        let mut signals = VecDeque::new();
        for message in devices::say(&self.firmware.device, command) {
            if !format!("{} {}", message.topic, message.payload).contains(self.ignored) {
                let answers = self.firmware.hear(&message);
                signals.extend(answers.iter().flat_map(|it| devices::hear(it).unwrap().1));
            }
        }
        while let Some(signal) = signals.pop_front() {
            self.plug.hear(self.now_ms, &signal);
            match signal {
                Signal::Read(reading) => self.control(Input::Read(reading)),
                Signal::Address(_) => {
                    let query = devices::shelly1_query(0);
                    let obeyed = query.split('&').filter(|it| !it.contains(self.ignored));
                    let answer = self.firmware.set_by_http(&Vec::from_iter(obeyed).join("&"));
                    signals.extend(devices::shelly1_settings(&answer));
                }
                _ => {}
            }
        }
    }

    fn control(&mut self, input: Input) {
        for effect in self.controller.step(self.now_ms, input) {
            match effect {
                Effect::Switch(is_on) => self.tell(Command::Switch(is_on)),
                Effect::Ended(it) => self.billed_milliwatt_hours += it.milliwatt_hours,
                Effect::Save | Effect::Started(_) => {}
            }
        }
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Fob if self.plug.is_ready(self.now_ms) && !self.controller.is_active() => {
                assert!(self.firmware.withstands(&Mishap::ALL), "it is not safe");
                self.starts += 1;
                self.control(Input::Start(Box::default()));
                self.plug.poll_soon();
            }
            Step::Fob => {}
            Step::End => self.control(Input::Stop),
            Step::Work(works) => self.firmware.watts = WATTS * u32::from(works),
            Step::Wait(polls) => (0..polls).for_each(|_| {
                let drawn = u64::from(self.firmware.flowing_watts() / WATTS) * 1_000;
                self.firmware.count(drawn, 1_000);
                self.drawn_milliwatt_hours += drawn;
                self.now_ms += 2_000;
                self.ask();
            }),
            // Nobody can help a plug that has refused its settings.
            Step::Suffer(_) if !self.plug.is_ready(self.now_ms) => {}
            Step::Suffer(mishap) => {
                let was_on = self.firmware.is_on;
                let has_restarted = self.firmware.suffer(mishap);
                let may_be_on = was_on && !has_restarted;
                assert!(may_be_on || !self.firmware.is_on, "started by {mishap:?}");
                if has_restarted {
                    self.plug.hear(self.now_ms, &Signal::Online(true));
                }
            }
            Step::LearnDate => self.firmware.learn_date(),
            Step::Erase => {
                self.firmware.erase();
                self.plug.hear(self.now_ms, &Signal::Online(true));
            }
            Step::Ignore(text) => self.ignored = text,
        }
        self.ask();
    }

    fn run(&mut self, steps: &[Step]) -> &mut Self {
        steps.iter().for_each(|step| self.step(step));
        self
    }
}

use Step::{End, Erase, Fob, Ignore, LearnDate, Suffer, Wait, Work};

const NOTHING: &str = "no message has this";
/// Each is needed, so a plug that ignores one must never be switched on.
const SAFEGUARDS: [(&str, &str); 11] = [
    ("tasmota:saw", "PowerOnState"),
    ("tasmota:saw", "SetOption0 "),
    ("tasmota:saw", "SetOption1 "),
    ("tasmota:saw", "SetOption65"),
    ("tasmota:saw", "SetOption73"),
    ("tasmota:saw", "SetOption114"),
    ("tasmota:saw", "Timers"),
    ("shelly1:saw", "schedule"),
    ("shelly1:saw", "btn_type"),
    ("shelly2:saw", "Schedule.DeleteAll"),
    ("shelly2:saw", "in_mode"),
];

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        5 => Just(Fob),
        2 => Just(End),
        4 => proptest::bool::weighted(0.7).prop_map(Work),
        6 => (1..20_u64).prop_map(Wait),
        5 => proptest::sample::select(&Mishap::ALL[..]).prop_map(Suffer),
        3 => Just(LearnDate),
        1 => Just(Erase),
        1 => (0..SAFEGUARDS.len()).prop_map(|at| Ignore(SAFEGUARDS[at].1)),
        2 => Just(Ignore(NOTHING)),
    ]
}

proptest! {
    #![proptest_config(Config { cases: 120, rng_seed: RngSeed::Fixed(110), failure_persistence: None, ..Config::default() })]

    /// The rig asserts the first claim at each start and each mishap.
    #[test]
    fn a_tool_never_starts_by_itself_and_pays_for_no_energy_that_it_could_not_have_drawn(
        steps in proptest::collection::vec(step(), 1..40),
        device in proptest::sample::select(&PLUGS[..]),
        second_watts in proptest::option::of(Just(WATTS)),
    ) {
        let mut rig = Rig::new(device, second_watts, NOTHING);
        rig.run(&steps).run(&[Work(false), End, Wait(20)]);
        prop_assert!(!rig.firmware.is_on && rig.controller.session().is_none());
        // A total that was low before the session, by less than one step, looks like real use.
        let returns = steps.iter().filter(|it| matches!(it, LearnDate)).count() as u64;
        prop_assert!(rig.billed_milliwatt_hours <= rig.drawn_milliwatt_hours + 4_000 * returns);
    }
}

#[test]
fn a_plug_is_ready_only_once_it_has_confirmed_each_safeguard() {
    for (device, ignored) in SAFEGUARDS {
        let mut rig = Rig::new(device, None, ignored);
        assert_eq!(rig.run(&[Wait(10), Fob]).starts, 0, "{ignored}");
        assert_eq!(rig.run(&[Ignore(NOTHING), Wait(5), Fob]).starts, 1);
        rig.run(&[Ignore(ignored), Erase, Wait(10), Fob]);
        assert_eq!(rig.starts, 1, "{ignored} was erased");
    }
}

#[test]
fn a_schedule_that_is_added_later_is_deleted_too() {
    let mut rig = Rig::new("shelly2:saw", None, NOTHING);
    rig.firmware.add_schedule();
    assert!(rig.run(&[Wait(6)]).firmware.withstands(&Mishap::ALL));
}

#[test]
fn a_plug_that_was_silent_has_to_confirm_its_settings_again() {
    let mut rig = Rig::new("tasmota:saw", None, NOTHING);
    rig.run(&[Ignore("cmnd"), Wait(20)]).firmware.erase();
    assert_eq!(rig.run(&[Ignore(NOTHING), Wait(5), Fob]).starts, 1);
}

#[test]
fn a_session_pays_for_its_own_channel_and_not_for_a_total_that_returns() {
    for device in PLUGS {
        for second_watts in [None, Some(WATTS)] {
            let mut rig = Rig::new(device, second_watts, NOTHING);
            rig.run(&[Suffer(Mishap::PowerCut), Fob, Work(true), Wait(10)]);
            rig.run(&[Work(false), LearnDate, Wait(1), Work(true), Wait(10)]);
            rig.run(&[Work(false), End, Wait(20)]);
            assert_eq!(rig.billed_milliwatt_hours, 20_000, "{device}");
        }
    }
}
