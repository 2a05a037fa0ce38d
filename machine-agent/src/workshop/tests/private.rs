//! The same laser in a club with a data custodian. It costs 1 a minute.

use dctrl_proto::v1::{FreeHours, FreeMinutes, PhoneKey, ToolPrices, ToolStart, ToolStop};
use dctrl_proto::workshop_sums::Sums;

use super::*;
use crate::access_log::Log;
use crate::access_log::tests::club;
use crate::phone::Wish;

const MINUTE: u64 = 60_000;
const DAY: u64 = 1_440 * MINUTE;

fn private(change: impl FnOnce(&mut ToolList)) -> Input {
    let mut list = ToolList {
        log_key: Some(club("lab").1),
        site_id: "lab".into(),
        key_limit: 5,
        ..list()
    };
    let tool = &mut list.tools[0];
    (tool.ends_ms, tool.by_phone) = (u64::MAX, true);
    tool.prices = Some(ToolPrices {
        per_hour: 60,
        ..ToolPrices::default()
    });
    change(&mut list);
    Input::List(list)
}

fn rig(change: impl FnOnce(&mut ToolList)) -> Rig {
    let mut rig = Rig::default();
    rig.feed(private(change));
    rig
}

impl Rig {
    /// A little less than so many minutes of work, and the end of the session.
    fn work(&mut self, fob: u8, minutes: u64) {
        self.is_working = true;
        self.wait(minutes * 60 - 30);
        self.is_working = false;
        self.wait(10);
        assert_eq!(self.tap(fob), Answer::Ending);
        self.wait(40);
    }

    fn session(&mut self, fob: u8, minutes: u64) {
        assert_eq!(self.tap(fob), Answer::Started);
        self.work(fob, minutes);
    }

    fn skip_to(&mut self, time_ms: u64) {
        self.now_ms = time_ms;
        self.feed(Input::Tick);
    }

    fn restart(&mut self) {
        let saved = serde_json::to_vec(self.workshop.saved()).unwrap();
        let (saved, list) = (
            serde_json::from_slice(&saved).unwrap(),
            self.workshop.list().clone(),
        );
        self.workshop = Workshop::new(self.now_ms, saved, list, BTreeSet::new());
    }

    /// Returns whether the laser is on afterwards.
    fn phone(&mut self, member: u8, wish: Wish, change: impl FnOnce(&mut PhoneKey)) -> bool {
        let mut request =
            Request::for_tests(wish, format!("member-{member}").into(), vec![member; 16]);
        request.key.pays = true;
        change(&mut request.key);
        self.wait(3);
        self.feed(Input::Phone(request));
        self.wait(5);
        self.on.contains(LASER)
    }

    fn charges(&self) -> Vec<(&str, u64)> {
        let all = self.told.iter().filter_map(|(_, it)| it.charge.as_ref());
        all.map(|it| (it.member_id.as_str(), it.amount)).collect()
    }
}

fn start() -> Wish {
    Wish::Start(
        ToolStart {
            tool_id: "laser".into(),
        },
        "s1".into(),
    )
}

fn stop(id: &str) -> Wish {
    Wish::Stop(ToolStop {
        tool_id: "laser".into(),
        session_id: id.into(),
    })
}

/// All that other nodes get to see of a week, with its time, but for ids that are random.
fn week(seed: u64) -> Vec<(u64, String)> {
    let (folder, (cipher, key)) = (tempfile::tempdir().unwrap(), club("lab"));
    let (mut rig, mut log) = (rig(|_| {}), Log::open(folder.path(), &"shop".into()));
    let (mut seen, mut read) = (Vec::new(), 0);
    log.follow(Some(&key));
    for slot in 0..=7 * 24 * 12 {
        let (time_ms, day) = (slot * 5 * MINUTE, slot / 288);
        rig.skip_to(time_ms);
        for it in log
            .batches(DAY + time_ms)
            .into_iter()
            .map(|it| it.log.unwrap())
        {
            read += cipher.open_log(&"shop".into(), &it).unwrap().sessions.len();
            seen.push((time_ms, it.sealed.len().to_string()));
        }
        // Both come every day, at times and in an order that depend on the seed.
        let first = 1 + (seed * 37 + day * seed * 11) % 280;
        for (fob, at) in [(1, first), (2, (first + 139) % 280 + 1)] {
            if slot % 288 == at {
                rig.session(fob, 1 + (day + u64::from(fob)) % 3);
                rig.restart();
            }
        }
        rig.logged.drain(..).for_each(|it| log.add_session(it));
    }
    assert_eq!(read, 14);
    assert!(
        rig.reports
            .iter()
            .all(|it| it.event() == ToolEvent::Devices)
    );
    assert_eq!(
        rig.charges()[..4],
        [
            ("member-1", 2),
            ("member-2", 3),
            ("member-1", 3),
            ("member-2", 1)
        ]
    );
    for (time_ms, mut it) in rig.told {
        it.id.clear();
        // The rig's clock and the plug's polls are out of step by some seconds.
        it.totals.iter_mut().for_each(|it| it.seconds = 0);
        seen.push((time_ms, format!("{it:?}")));
    }
    seen
}

#[test]
fn weeks_look_alike_to_other_nodes_if_the_members_paid_the_same_on_each_day() {
    let first = week(1);
    for seed in [2, 5, 12] {
        assert_eq!(week(seed), first, "{seed}");
    }
}

#[test]
fn a_day_is_charged_at_the_lower_price_less_free_hours_before_the_clubs_midnight() {
    let terms = |per_hour| {
        move |list: &mut ToolList| {
            (list.zone_rule, list.users[0].plan_id) = ("CET-1".into(), "full".into());
            let tool = &mut list.tools[0];
            tool.prices = Some(ToolPrices {
                per_hour,
                ..ToolPrices::default()
            });
            tool.free_hours = vec![FreeHours {
                plan_id: "full".into(),
                hours: 1,
            }];
            tool.free_minutes_used = vec![FreeMinutes {
                month: "1970-01".into(),
                member_id: "member-1".into(),
                minutes: 55,
            }];
        }
    };
    let mut rig = rig(terms(60));
    rig.session(1, 3);
    rig.restart();
    rig.tap(1);
    rig.feed(private(terms(600)));
    rig.work(1, 4);
    rig.is_offline = true;
    rig.session(2, 1);
    assert_eq!(
        Vec::from_iter(rig.logged.iter().map(|it| it.cost)),
        [0, 2, 10]
    );
    rig.skip_to(DAY - 66 * MINUTE);
    assert_eq!(rig.told, []);
    rig.skip_to(DAY - 65 * MINUTE);
    assert_eq!(rig.charges(), [("member-1", 2), ("member-2", 10)]);
    let told = std::mem::take(&mut rig.told);
    let fobs = [0, 1].map(|at| told[at].1.charge.clone().unwrap().offline_fob_id);
    assert_eq!(fobs, [vec![], vec![2; 32]]);
    // From the log, a custodian arrives at the same sums, but for what may be waived.
    let mut sums = Sums::new();
    rig.logged.iter().for_each(|it| it.add_to(&mut sums, None));
    assert_eq!(Vec::from_iter(sums.values()), [&told[0].1, &told[2].1]);
    rig.feed(Input::Reset);
    assert_eq!((told[0].1.day.as_str(), &rig.told), ("1970-01-01", &told));
}

#[test]
fn a_phone_starts_what_its_key_may_pay_for_and_ends_only_its_own_session() {
    assert!(!rig(|it| it.tools[0].by_phone = false).phone(1, start(), |_| {}));
    let mut rig = rig(|_| {});
    assert!(!rig.phone(3, start(), |_| {}));
    assert!(!rig.phone(1, start(), |key| key.pays = false));
    assert!(!rig.phone(1, start(), |key| key.frozen_until_ms = DAY));
    assert!(rig.phone(1, start(), |key| key.is_limited = true));
    rig.work(1, 5);
    assert!(!rig.phone(1, start(), |key| key.is_limited = true));

    assert!(rig.phone(2, start(), |_| {}));
    assert!(rig.phone(1, stop("s1"), |_| {}));
    assert!(rig.phone(2, stop("s0"), |_| {}));
    rig.feed(private(|it| it.users.clear()));
    assert!(rig.workshop.has_pass(&[2; 16]) && !rig.workshop.has_pass(&[1; 16]));
    assert!(!rig.phone(2, stop("s1"), |_| {}));

    rig.feed(private(|_| {}));
    assert!(rig.phone(1, start(), |_| {}));
    assert!(rig.phone(2, stop("s1"), |_| {}), "an office needs its key");
    assert!(rig.phone(2, stop("own"), |key| key.is_admin = true));
    assert!(!rig.phone(2, stop("s1"), |key| key.is_admin = true));
    assert!(rig.phone(1, start(), |_| {}));
    assert!(!rig.phone(1, stop("own"), |_| {}));
}

#[test]
fn a_test_during_a_session_does_not_put_the_tool_out_of_use() {
    let mut rig = rig(|_| {});
    rig.tap(1);
    rig.wait(3);
    rig.feed(private(|it| it.tools[0].is_tested = false));
    rig.order(ToolCommand::Test, "t1");
    rig.wait(20);
    assert_eq!(rig.reports.last().unwrap().test(), ToolTestResult::Passed);
    assert!(rig.on.contains(LASER));
}

#[test]
fn a_fob_that_is_on_a_later_list_pays_for_what_it_started_offline() {
    let mut rig = rig(|_| {});
    rig.is_offline = true;
    rig.session(1, 2);
    rig.tap(1);
    let issued_ms = rig.now_ms + 1;
    rig.feed(private(|it| it.issued_ms = issued_ms));
    rig.work(1, 1);
    rig.skip_to(DAY);
    assert_eq!(rig.charges(), [("member-1", 3)]);
    assert!(
        rig.told[0]
            .1
            .charge
            .iter()
            .all(|it| it.offline_fob_id.is_empty())
    );
}

#[test]
fn a_booking_is_reported_as_kept_at_a_fixed_time_if_its_owner_has_come() {
    let kept_ms = |comes_ms: Option<u64>| {
        let booking = ListedBooking {
            from_ms: 10 * MINUTE,
            until_ms: 70 * MINUTE,
            user: 1,
            release_ms: 30 * MINUTE,
        };
        let mut rig = rig(|it| it.tools[0].bookings = vec![booking]);
        if let Some(time_ms) = comes_ms {
            rig.skip_to(time_ms);
            rig.session(1, 1);
            rig.restart();
        }
        rig.skip_to(28 * MINUTE);
        rig.wait(600);
        Vec::from_iter(
            rig.told
                .iter()
                .map(|(time_ms, it)| (*time_ms, it.kept.clone().unwrap().from_ms)),
        )
    };
    for minute in [11, 20] {
        assert_eq!(kept_ms(Some(minute * MINUTE)), [(29 * MINUTE, 10 * MINUTE)]);
    }
    assert_eq!([kept_ms(None), kept_ms(Some(MINUTE))], [[], []]);
}

#[test]
fn a_session_that_the_ledger_bills_says_how_many_free_minutes_are_gone() {
    let mut rig = rig(|list| {
        list.tools[0].free_hours = vec![FreeHours {
            plan_id: String::new(),
            hours: 1,
        }];
    });
    rig.session(1, 3);
    rig.feed(Input::Order(ToolOrder {
        tool_id: "laser".into(),
        command: ToolCommand::Start.into(),
        session_id: "s1".into(),
        member_id: "member-1".into(),
        ..ToolOrder::default()
    }));
    rig.wait(20);
    rig.order(ToolCommand::Stop, "s1");
    rig.wait(40);
    assert_eq!(rig.reports.last().unwrap().other_free_minutes, 3);
}
