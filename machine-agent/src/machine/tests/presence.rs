//! Nothing moves late, and nothing is sold while the agent or the quorum is away.

use dctrl_proto::v1::{DoorOrder, ToolOrder};

use super::*;

#[test]
fn a_motor_does_not_turn_for_an_old_order_however_long_it_is_valid() {
    for (age_ms, outcome) in [(29_000, Outcome::Dispensed), (30_000, Outcome::Expired)] {
        let mut bench = Bench::ready();
        bench.pass(age_ms);
        bench.order(Order {
            issued_at_ms: EXPIRES - 60_000,
            expires_at_ms: u64::MAX,
            ..order(1)
        });
        assert_eq!(bench.receipt().outcome(), outcome);
    }
}

#[test]
fn a_motor_does_not_turn_for_somebody_who_was_told_that_it_did_not_work() {
    let mut bench = Bench::ready();
    bench.machine.abandon(Some("v1".to_owned()));
    bench.order(order(1));
    assert_eq!(bench.receipt().outcome(), Outcome::Expired);
}

#[test]
fn a_lock_or_relay_does_not_move_after_the_expiry_of_its_order() {
    let (time_ms, expires_at_ms) = (EXPIRES - 59_999, EXPIRES - 58_000);
    let door = DoorOrder {
        expires_at_ms,
        ..DoorOrder::default()
    };
    let tool = ToolOrder {
        expires_at_ms,
        ..ToolOrder::default()
    };
    for event in [Event::Door(door), Event::ToolOrder(tool)] {
        let order = Verified {
            position: Position::default(),
            frame: BusFrame::default(),
            body: BusBody {
                time_ms,
                event: Some(event),
                ..BusBody::default()
            },
            roster: 0,
            superseded: false,
        };
        let mut bench = Bench::ready();
        assert!(bench.machine.is_fresh(bench.now, &order));
        bench.pass(2_000);
        assert!(!bench.machine.is_fresh(bench.now, &order));
    }
}

#[test]
fn an_agent_that_stops_says_so_at_once_and_starts_nothing_more() {
    let mut bench = Bench::ready();
    bench.beacon_with_lease(EXPIRES - 60_000, 600_000);
    let [Effect::Send(goodbye)] = &bench.machine.stop(bench.now)[..] else {
        panic!("it sends one heartbeat");
    };
    assert!(goodbye.sign_of_life.is_none());
    bench.sent = vec![goodbye.clone()];
    let said: MachineHeartbeat = bench.last("machine.heartbeat").unwrap();
    assert!(!said.ready);
    bench.input(Input::Ready(Ok(())));
    bench.order(order(1));
    assert_eq!(bench.pulses, []);
}

#[test]
fn an_agent_that_hears_frames_but_has_no_time_asks_for_it_again() {
    let mut bench = Bench::new(Durable::default());
    bench.input(Input::Ready(Ok(())));
    bench.input(Input::CaughtUp(Position::end_of(1)));
    bench.pass(1_000);
    bench.sent.clear();
    bench.event("door", Event::Door(DoorOrder::default()));
    bench.pass(1_000);
    assert!(
        bench
            .last::<MachineHeartbeat>("machine.heartbeat")
            .is_some()
    );
}

#[test]
fn nodes_that_order_no_heartbeat_count_as_none() {
    let mut bench = Bench::ready();
    bench.pass(1_000);
    bench.beacon(EXPIRES - 59_000);
    bench.pass(30_000);
    bench.sent.clear();
    for _ in 0..10 {
        assert!(!bench.machine.lacks_quorum(bench.now));
        bench.pass(1_000);
    }
    assert!(bench.machine.lacks_quorum(bench.now));
    assert!(
        bench.sent.iter().any(|it| it.another),
        "one node may be stuck"
    );
    bench.beacon(EXPIRES - 20_000);
    assert!(!bench.machine.lacks_quorum(bench.now));
}
