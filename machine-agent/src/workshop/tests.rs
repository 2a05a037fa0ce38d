//! A laser with an extractor. Fob 1 is a user's, fob 2 a trainer's and maintainer's, fob 3 unknown.

mod private;

use dctrl_proto::v1::{ListedBooking, ListedTool, ListedUser};
use dctrl_proto::workshop::Refused;

use super::controller::Reading;
use super::*;

const LASER: &str = "tasmota:laser";
const FAN: &str = "tasmota:fan";
const READER: &str = "esphome:reader";

fn list() -> ToolList {
    let user = |fob: u8, offices| ListedUser {
        fobs: vec![fob; 8],
        uses: 1,
        maintains: offices,
        trains: offices,
        phones: vec![fob; 16],
        member_id: format!("member-{fob}").into(),
        ..ListedUser::default()
    };
    let wiring = ToolWiring {
        plug: LASER.into(),
        reader: READER.into(),
        extractor: FAN.into(),
        busy_watts: 10,
        idle_minutes: 10,
        run_on_seconds: 20,
        ..ToolWiring::default()
    };
    ToolList {
        issued_ms: 0,
        tools: vec![ListedTool {
            id: "laser".into(),
            wiring: Some(wiring),
            is_tested: true,
            ends_ms: 1_000_000,
            ..ListedTool::default()
        }],
        users: vec![user(1, 0), user(2, 1)],
        ..ToolList::default()
    }
}

#[derive(Default)]
struct Rig {
    workshop: Workshop,
    now_ms: u64,
    on: BTreeSet<String>,
    is_working: bool,
    is_offline: bool,
    restores_relay: bool,
    has_no_meter: bool,
    reports: Vec<ToolReport>,
    answer: Option<Answer>,
    told: Vec<(u64, WorkshopReport)>,
    logged: Vec<ToolSession>,
}

impl Rig {
    fn new(change: impl FnOnce(&mut ListedTool)) -> Self {
        let mut rig = Self::default();
        rig.list(change);
        rig
    }

    fn list(&mut self, change: impl FnOnce(&mut ListedTool)) {
        let mut list = list();
        change(&mut list.tools[0]);
        self.feed(Input::List(list));
    }

    fn feed(&mut self, input: Input) {
        let time = Time {
            now_ms: self.now_ms,
            federation_ms: Some(self.now_ms),
        };
        for effect in self.workshop.step(time, input) {
            match effect {
                Effect::Command(device, command) => self.obey(&device, command),
                Effect::Report(_, report) => self.reports.push(report),
                Effect::Answer(_, answer) => self.answer = Some(answer),
                Effect::Tell(it) => self.told.push((self.now_ms, it)),
                Effect::Log(it) => self.logged.push(it),
                Effect::Save => {}
            }
        }
    }

    fn obey(&mut self, device: &str, command: Command) {
        match command {
            Command::Switch(true) => drop(self.on.insert(device.into())),
            Command::Switch(false) => drop(self.on.remove(device)),
            Command::Configure(_) => {
                let stays_off = Signal::StaysOff(!self.restores_relay);
                for signal in [stays_off, Signal::KeepsRunning(true), Signal::Timer(0)] {
                    self.feed(Input::Device(device.into(), signal));
                }
            }
            Command::Poll => {}
        }
        let reading = Reading {
            is_on: Some(self.on.contains(device)),
            watts: (!self.has_no_meter).then_some(500 * u32::from(self.is_working)),
            meter: None,
        };
        self.feed(Input::Device(device.into(), Signal::Read(reading)));
    }

    fn wait(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now_ms += 1_000;
            self.feed(Input::Tick);
        }
    }

    fn tap_now(&mut self, fob: u8) -> Option<Answer> {
        let session_id = self.workshop.session_at(READER).map(str::to_owned);
        let fob = Fob {
            id: vec![fob; 32],
            session_id: session_id.unwrap_or(self.now_ms.to_string()),
            proof: vec![fob],
            has_room: true,
            is_offline: self.is_offline,
        };
        self.feed(Input::Fob(READER.into(), fob));
        self.answer.take()
    }

    fn tap(&mut self, fob: u8) -> Answer {
        self.wait(3);
        self.tap_now(fob).unwrap()
    }

    fn order(&mut self, command: ToolCommand, session_id: &str) {
        self.feed(Input::Order(ToolOrder {
            tool_id: "laser".into(),
            command: command.into(),
            session_id: session_id.into(),
            fobs: vec![1; 8],
            expires_at_ms: 0,
            ..ToolOrder::default()
        }));
    }

    fn count(&self, event: ToolEvent) -> usize {
        self.reports.iter().filter(|it| it.event() == event).count()
    }
}

#[test]
fn the_list_decides_who_starts_a_tool() {
    fn booked(it: &mut ListedTool) {
        it.bookings.push(ListedBooking {
            release_ms: 0,
            from_ms: 0,
            until_ms: 60_000,
            user: 1,
        });
    }
    type Change = fn(&mut ListedTool);
    let cases: [(Change, u8, Answer); 8] = [
        (|_| {}, 1, Answer::Started),
        (|_| {}, 3, Answer::Refused(Refused::NotAllowed)),
        (|it| it.ends_ms = 1, 1, Answer::Refused(Refused::ListTooOld)),
        (
            |it| it.is_tested = false,
            1,
            Answer::Refused(Refused::Untested),
        ),
        (
            |it| it.is_locked = true,
            1,
            Answer::Refused(Refused::Locked),
        ),
        (|it| it.is_locked = true, 2, Answer::Started),
        (booked, 1, Answer::Started),
        (booked, 2, Answer::Refused(Refused::Booked)),
    ];
    for (change, fob, answer) in cases {
        let mut rig = Rig::new(change);
        assert_eq!(rig.tap(fob), answer);
        assert_eq!(rig.on.contains(LASER), answer == Answer::Started);
    }
}

#[test]
fn no_fob_order_or_list_cuts_a_running_job() {
    let mut rig = Rig::new(|_| {});
    rig.tap(1);
    rig.is_working = true;
    assert_eq!([rig.tap(3), rig.tap(2)], [Answer::InUse; 2]);
    rig.order(ToolCommand::Test, "test");
    rig.list(|it| (it.is_locked, it.ends_ms) = (true, 1));
    // Its plug goes to a tool for which 500 watts are standby.
    rig.list(|it| {
        it.id = "kiln".into();
        let wiring = it.wiring.as_mut().unwrap();
        (wiring.busy_watts, wiring.idle_minutes) = (900, 1);
    });
    rig.wait(120);
    rig.feed(Input::List(ToolList::default()));
    assert_eq!(rig.tap(1), Answer::Ending);
    rig.wait(120);
    assert_eq!(rig.on.len(), 2);
    rig.is_working = false;
    rig.wait(34);
    assert_eq!(Vec::from_iter(&rig.on), [FAN]);
    rig.wait(24);
    assert!(rig.on.is_empty());
    assert_eq!(
        [ToolEvent::Started, ToolEvent::Ended].map(|it| rig.count(it)),
        [1, 1]
    );
    rig.feed(Input::Reset);
    assert_eq!(rig.count(ToolEvent::Ended), 2);
}

#[test]
fn a_fob_that_stays_on_the_reader_does_not_end_its_session() {
    let mut rig = Rig::new(|_| {});
    rig.tap(1);
    for _ in 0..10 {
        rig.wait(1);
        assert_eq!(rig.tap_now(1), None);
    }
    assert_eq!(rig.tap(1), Answer::Ending);
    assert!(!rig.on.contains(LASER));
}

#[test]
fn a_session_from_a_phone_ends_by_fob_or_by_an_order_that_names_it() {
    let mut rig = Rig::new(|_| {});
    rig.order(ToolCommand::Start, "one");
    rig.order(ToolCommand::Stop, "another");
    assert!(rig.on.contains(LASER));
    assert_eq!(
        rig.reports.last().unwrap().session_id,
        "another",
        "it is reported as ended"
    );
    rig.order(ToolCommand::Stop, "one");
    assert!(!rig.on.contains(LASER));
    rig.order(ToolCommand::Start, "two");
    assert_eq!(rig.tap(1), Answer::Ending);
}

#[test]
fn only_a_trainers_fob_just_after_the_learners_records_a_training() {
    for (fob, work, pause, answer) in [
        (2, 0, 0, Answer::Trained),
        (2, 0, 8, Answer::Ending),
        (2, 120, 0, Answer::Ending),
        (1, 0, 0, Answer::Ending),
    ] {
        let mut rig = Rig::new(|_| {});
        rig.tap(fob);
        rig.wait(work);
        rig.tap(3);
        rig.wait(pause);
        assert_eq!(rig.tap(fob), answer);
        assert_eq!(
            rig.count(ToolEvent::Trained),
            usize::from(answer == Answer::Trained)
        );
    }
}

#[test]
fn a_plug_that_would_restore_its_relay_or_lacks_its_meter_fails_the_test() {
    for (restores_relay, has_no_meter, result) in [
        (false, false, ToolTestResult::Passed),
        (true, false, ToolTestResult::Unsafe),
        (false, true, ToolTestResult::NoMeter),
    ] {
        let mut rig = Rig::new(|it| it.is_tested = false);
        (rig.restores_relay, rig.has_no_meter) = (restores_relay, has_no_meter);
        rig.order(ToolCommand::Test, "test");
        assert_eq!(rig.on.contains(LASER), result == ToolTestResult::Passed);
        rig.wait(10);
        assert!(rig.on.is_empty());
        assert_eq!(
            Vec::from_iter(rig.reports.iter().map(ToolReport::test)),
            [result]
        );
    }
}

#[test]
fn a_plug_that_has_lost_its_safe_settings_starts_nothing() {
    let mut rig = Rig::new(|_| {});
    rig.restores_relay = true;
    rig.feed(Input::Device(LASER.into(), Signal::Online(true)));
    assert_eq!(rig.tap(1), Answer::NotReady);
}

#[test]
fn a_device_of_a_door_is_neither_offered_nor_used_for_a_tool() {
    for device in [LASER, FAN, READER] {
        let mut rig = Rig::new(|_| {});
        let online = Signal::Online(true);
        let offered = [online.clone(), Signal::AtDoor, online].map(|signal| {
            rig.feed(Input::Device(device.into(), signal));
            rig.wait(2);
            rig.reports.last().unwrap().devices.len()
        });
        assert_eq!(offered, [1, 0, 0]);
        let saved = std::mem::take(&mut rig.workshop.saved);
        rig.workshop = Workshop::new(rig.now_ms, saved, list(), BTreeSet::new());
        assert_eq!(rig.tap(1), Answer::NoTool);
        rig.order(ToolCommand::Start, "one");
        rig.list(|it| it.is_tested = false);
        rig.order(ToolCommand::Test, "test");
        rig.wait(10);
        assert!(rig.on.is_empty() && rig.count(ToolEvent::Started) == 0);
        rig.feed(Input::Reset);
        rig.list(|_| {});
        assert_eq!(rig.tap(1), Answer::Started);
    }
}
