use dctrl_client::follow::Rosters;
use dctrl_client::follow::testing::FakeFederation;
use dctrl_client::follow::verify::Verifier;
use dctrl_proto::v1::bus_body::Event;

use super::memory::Memory;
use super::*;

const ENDS_MS: u64 = 1_000_000;

fn list() -> DoorList {
    DoorList {
        ends_ms: ENDS_MS,
        fobs: [[1; 8], [3; 8]].concat(),
        ..DoorList::default()
    }
}

struct Bench {
    door: Doorkeeper,
    now_ms: u64,
    time_ms: Option<u64>,
}

impl Bench {
    fn new(has_exit_button: bool) -> Self {
        let door = Doorkeeper::new(
            Times {
                open_ms: 5_000,
                held_ms: 60_000,
                can_stay_unlocked: true,
            },
            has_exit_button,
        );
        let mut bench = Self {
            door,
            now_ms: 10_000,
            time_ms: Some(ENDS_MS - 1),
        };
        bench.step(Input::List(list()));
        bench
    }

    fn step(&mut self, input: Input) -> Vec<Effect> {
        self.door.step(self.now_ms, self.time_ms, input)
    }

    fn wait(&mut self, ms: u64) -> Vec<Effect> {
        self.now_ms += ms;
        self.step(Input::Tick)
    }

    fn tap(&mut self, fob: u8) -> Vec<Effect> {
        self.step(Input::Fob(vec![fob; 32]))
    }

    fn is_open(&self) -> bool {
        self.door.lines(self.now_ms)[0]
    }
}

fn passed(fob: u8, verdict: Verdict) -> [Effect; 1] {
    [Effect::Passed(Passage {
        fob_id: vec![fob; 32],
        verdict: verdict.into(),
        offline: true,
        ..Passage::default()
    })]
}

#[test]
fn the_list_decides_at_once_and_a_new_one_counts_from_its_arrival() {
    let mut bench = Bench::new(false);
    assert_eq!(bench.tap(2), passed(2, Verdict::NotListed));
    assert!(!bench.is_open());
    assert_eq!(bench.tap(1), passed(1, Verdict::Open));
    bench.wait(4_999);
    assert!(bench.is_open());
    bench.wait(1);
    bench.step(Input::List(DoorList {
        fobs: vec![3; 8],
        ..list()
    }));
    assert_eq!(bench.tap(1), passed(1, Verdict::NotListed));
    assert!(!bench.is_open());
}

#[test]
fn in_doubt_it_stays_closed_and_gives_five_signs() {
    for (list, time_ms, verdict) in [
        (Some(list()), Some(ENDS_MS), Verdict::ListTooOld),
        (Some(list()), None, Verdict::NoTime),
        (None, Some(0), Verdict::NoList),
    ] {
        let mut bench = Bench {
            time_ms,
            ..Bench::new(false)
        };
        bench.door.list = list;
        assert_eq!(bench.tap(1), passed(1, verdict));
        let mut lines: Vec<_> = (0..9_000)
            .map(|ms| bench.door.lines(bench.now_ms + ms))
            .collect();
        lines.dedup();
        assert_eq!(lines, [[false, true], [false, false]].repeat(5));
    }
}

#[test]
fn the_exit_button_needs_no_time_and_the_lock_falls_in_with_the_door() {
    let mut bench = Bench {
        time_ms: None,
        ..Bench::new(true)
    };
    bench.step(Input::Exit(true));
    assert!(!bench.is_open(), "it was stuck from the start");
    for input in [Input::Contact(false), Input::Exit(false), Input::Exit(true)] {
        bench.step(input);
    }
    assert_eq!(bench.step(Input::Contact(true)), []);
    assert!(bench.is_open());
    bench.step(Input::Contact(false));
    assert!(!bench.is_open());
}

#[test]
fn who_is_let_in_while_it_falls_shut_still_gets_in() {
    let mut bench = Bench::new(false);
    bench.step(Input::Contact(true));
    bench.step(Input::Open);
    bench.step(Input::Contact(false));
    assert!(bench.is_open());
}

#[test]
fn forced_and_held_are_reported_once_and_end_when_it_closes() {
    for (has_exit_button, verdict) in [(true, Verdict::Forced), (false, Verdict::HeldOpen)] {
        let mut bench = Bench::new(has_exit_button);
        assert_eq!(
            bench.step(Input::Contact(true)),
            [],
            "it stood open at the start"
        );
        bench.step(Input::Contact(false));
        let mut reported = bench.step(Input::Contact(true));
        assert_eq!(bench.wait(59_999), []);
        reported.extend(bench.wait(1).into_iter().chain(bench.wait(99_000)));
        assert_eq!(reported, [Effect::Stands(Some(verdict))]);
        assert_eq!(bench.step(Input::Contact(false)), [Effect::Stands(None)]);
    }
}

#[test]
fn a_kept_list_counts_only_as_it_was_signed_for_this_door_and_no_older_one_replaces_it() {
    let (nodes, folder) = (
        FakeFederation::start(4, |_| {}),
        tempfile::tempdir().unwrap(),
    );
    let rosters = Rosters::of(&nodes.federation);
    let [older, newer] = [DoorList::default(), list()].map(|list| {
        let frames = nodes.commit(
            1,
            vec![("machine.front.list".into(), Event::DoorList(list))],
        );
        Verifier::new(rosters.clone())
            .verify(frames[0].clone())
            .unwrap()
    });
    let open =
        |id: &str| Memory::open(folder.path(), folder.path(), &id.into(), rosters.clone()).unwrap();
    assert!(open("front").0.keep(&newer).unwrap());
    assert!(!open("front").0.keep(&older).unwrap());
    assert_eq!((open("front").1, open("back").1), (Some(list()), None));

    let unlocking = |unlock_by_ms| DoorList {
        unlock_by_ms,
        ..list()
    };
    open("front").0.note_unlocking(&unlocking(5)).unwrap();
    let may_unlock = |by_ms| open("front").0.may_unlock(&unlocking(by_ms));
    assert_eq!([5, 6].map(may_unlock), [true, false]);

    let file = folder.path().join("door-list");
    let mut bytes = std::fs::read(&file).unwrap();
    let at = bytes.windows(8).position(|some| some == [3; 8]).unwrap();
    bytes[at] = 2;
    std::fs::write(file, bytes).unwrap();
    assert_eq!(open("front").1, None);
}

#[test]
fn opening_hours_hold_without_a_network() {
    let mut bench = Bench::new(false);
    let hours = dctrl_proto::v1::DoorHours {
        days: vec!["thu".to_owned()],
        from: "00:10".to_owned(),
        until: "00:15".to_owned(),
        ..Default::default()
    };
    bench.step(Input::List(DoorList {
        timed_fobs: [&[2; 8][..], &[0, 1]].concat(),
        hours: vec![hours],
        ..list()
    }));
    // The first of January 1970 was a Thursday.
    for (minute, verdict) in [
        (9, Verdict::OutsideHours),
        (10, Verdict::Open),
        (15, Verdict::OutsideHours),
        (17, Verdict::ListTooOld),
    ] {
        bench.time_ms = Some(minute * 60_000);
        assert_eq!(bench.tap(2), passed(2, verdict), "{minute}");
    }
}

#[test]
fn a_door_that_is_open_to_everyone_raises_no_alarm_and_locks_by_itself() {
    let unlocked = || {
        Input::List(DoorList {
            unlocked_until_ms: 2 * ENDS_MS,
            ..list()
        })
    };
    let mut bench = Bench::new(true);
    bench.step(Input::Contact(false));
    assert_eq!(bench.step(unlocked()), [Effect::Unlocked(true)]);
    assert_eq!(bench.step(Input::Contact(true)), []);
    bench.time_ms = Some(2 * ENDS_MS - 1);
    assert_eq!(bench.wait(600_000), []);
    assert!(bench.is_open());
    bench.time_ms = Some(2 * ENDS_MS);
    assert_eq!(bench.wait(1), [Effect::Unlocked(false)]);
    assert!(!bench.is_open());
    assert_eq!(
        bench.wait(60_000),
        [Effect::Stands(Some(Verdict::HeldOpen))]
    );

    let mut without_time = Bench::new(true);
    without_time.time_ms = None;
    let mut with_plain_strike = Bench::new(true);
    with_plain_strike.door.times.can_stay_unlocked = false;
    let mut too_late = Bench::new(true);
    too_late.door.set_late(true);
    for mut bench in [without_time, with_plain_strike, too_late] {
        bench.step(unlocked());
        assert!(!bench.is_open());
    }
}

#[test]
fn a_restarted_door_says_that_it_is_not_open_to_everyone_so_that_an_old_alarm_ends() {
    let mut door = Doorkeeper::new(Bench::new(false).door.times, false);
    assert_eq!(door.step(1, None, Input::List(list())), []);
    assert_eq!(
        door.step(2, Some(0), Input::Tick),
        [Effect::Unlocked(false)]
    );
    assert_eq!(door.step(3, Some(1), Input::Tick), []);
}
