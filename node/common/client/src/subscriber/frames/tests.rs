//! Claims about a feed, over real sockets on loopback.

use std::sync::{
    atomic::{AtomicBool, Ordering},
    mpsc::{Sender, channel},
};

use crate::follow::{Rosters, testing::FakeFederation, testing::Vice};
use dctrl_proto::v1::{BlockApplied, Evidence, bus_body::Event};

use super::*;
use crate::subscriber::{Common, testing::common};
use crate::worker::{Context, Error, Next, Running, Worker};

const DEADLINE: Duration = Duration::from_secs(20);
const SALE: &str = "a finished sale";

fn says(detail: &str) -> Event {
    Event::Evidence(Evidence {
        subject: String::new(),
        detail: detail.to_owned(),
    })
}

fn block(fake: &FakeFederation) {
    let detail = format!("frame {}", fake.height() + 1);
    let end = Event::Block(BlockApplied::default());
    let outputs = vec![("a".to_owned(), says(&detail)), ("block".to_owned(), end)];
    fake.commit(1_000 + fake.height(), outputs);
}

/// What the node reports of its state at this height.
fn state(fake: &FakeFederation, height: u64, details: &[&str]) {
    let record = |detail: &&str| BusBody {
        topic: if *detail == SALE { "vend." } else { "a" }.to_owned(),
        height,
        event: Some(says(detail)),
        ..BusBody::default()
    };
    fake.set_records(height, details.iter().map(record).collect());
}

fn connect(fake: &FakeFederation) -> Common {
    Common {
        rosters: Rosters::of(&fake.federation),
        federation: fake.federation.clone(),
        ..common(Arc::new(|| 0))
    }
}

fn feed(fake: &FakeFederation) -> Feed {
    connect(fake)
        .feed(&["a"], &Health::default(), &Arc::default())
        .unwrap()
}

/// At each step it reports how many updates it has had.
struct Counter(usize, Sender<usize>);

impl Worker for Counter {
    fn update(&mut self, _: Update) {
        self.0 += 1;
    }

    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        self.1.send(self.0).unwrap();
        Ok(Next::Idle)
    }
}

/// What is delivered until the feed has caught up and said so much.
fn read_updates(feed: &mut Feed, count: usize) -> Vec<String> {
    let end = Instant::now() + DEADLINE;
    let mut all = Vec::new();
    while all.len() < count || !feed.is_caught_up() {
        assert!(Instant::now() < end, "only {all:?}");
        let next = feed.next(Duration::from_millis(50)).unwrap();
        if let Some(Event::Evidence(evidence)) = next.and_then(|update| update.into_body().event) {
            all.push(evidence.detail);
        }
    }
    all
}

#[test]
fn an_effect_begins_with_records_and_needs_no_frame_from_before_them() {
    let fake = FakeFederation::start(4, |_| {});
    (0..30).for_each(|_| block(&fake));
    fake.forget_before(25);
    state(&fake, 28, &["one", "two", "three"]);
    let mut feed = feed(&fake);
    assert_eq!(
        read_updates(&mut feed, 5),
        ["one", "two", "three", "frame 29", "frame 30"]
    );
}

#[test]
fn an_effect_whose_node_jumps_ahead_reads_the_records_again_and_goes_on() {
    let fake = FakeFederation::start(4, |_| {});
    state(&fake, 0, &[SALE, "at first"]);
    let mut feed = feed(&fake);
    assert_eq!(read_updates(&mut feed, 1), ["at first"]);
    // It takes over the state of block 12, and never has the blocks before.
    let vice = |lost_permille| Vice {
        lost_permille,
        first_height: 13,
        ..Vice::default()
    };
    fake.corrupt(0, vice(1000));
    (0..12).for_each(|_| block(&fake));
    // Its state is of an earlier block for a moment: of no use.
    state(&fake, 11, &["too early"]);
    let early = Instant::now() + Duration::from_secs(1);
    while Instant::now() < early {
        assert!(feed.next(Duration::from_millis(50)).unwrap().is_none());
    }
    // A sale may have finished in the blocks that it has missed.
    state(&fake, 12, &[SALE, "after the jump"]);
    block(&fake);
    assert_eq!(
        read_updates(&mut feed, 3),
        [SALE, "after the jump", "frame 13"]
    );
}

#[test]
fn a_bus_that_is_never_still_does_not_keep_an_effect_from_beginning() {
    let fake = Arc::new(FakeFederation::start(4, |_| {}));
    state(&fake, 0, &["at first"]);
    let over = Arc::new(AtomicBool::new(false));
    let busy = std::thread::spawn({
        let (fake, over) = (fake.clone(), over.clone());
        move || {
            while !over.load(Ordering::Relaxed) {
                block(&fake);
            }
        }
    });
    let (steps, received) = channel();
    let mut running = Running::new("test", Health::default());
    running
        .start_on_bus(&connect(&fake), &["a"], Counter(0, steps))
        .unwrap();
    let first_step = received.recv_timeout(DEADLINE);
    over.store(true, Ordering::Relaxed);
    busy.join().unwrap();
    running.join();
    assert!(first_step.unwrap() >= 1);
}

#[test]
fn a_worker_steps_once_it_knows_the_state_and_again_after_a_frame_or_a_wake_up() {
    let fake = FakeFederation::start(4, |_| {});
    state(&fake, 0, &["one", "two", "three"]);
    let (steps, received) = channel();
    let mut running = Running::new("test", Health::default());
    let waker = running
        .start_on_bus(&connect(&fake), &["a"], Counter(0, steps))
        .unwrap();
    assert_eq!(received.recv_timeout(DEADLINE), Ok(3));
    block(&fake);
    assert_eq!(received.recv_timeout(DEADLINE), Ok(4));
    waker.wake();
    assert_eq!(received.recv_timeout(DEADLINE), Ok(4));
    running.join();
}
