//! When the runner calls a worker, and how it stops one.

use std::sync::mpsc::{Receiver, channel};

use super::*;
use crate::worker::{Health, Jobs, Running, Waker};

/// Shorter than [`IDLE_MAX`], so that only a wake-up can cause a step within it.
const TIMEOUT: Duration = Duration::from_secs(20);

struct Steps<F>(F);

impl<F: FnMut(&Context) -> Result<Next, Error> + Send + 'static> Worker for Steps<F> {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        self.0(context)
    }
}

fn start(step: impl FnMut(&Context) -> Result<Next, Error> + Send + 'static) -> (Running, Waker) {
    let mut running = Running::new("test", Health::default());
    let waker = running.start(Steps(step)).unwrap();
    (running, waker)
}

fn next<T>(received: &Receiver<T>) -> T {
    received.recv_timeout(TIMEOUT).unwrap()
}

#[test]
fn a_wake_up_ends_a_wait_but_not_a_pause() {
    let (now, wait) = (Instant::now(), Duration::from_secs(3));
    for (next, planned, woken) in [
        (Next::Idle, IDLE_MAX, Duration::ZERO),
        (Next::After(wait), wait, Duration::ZERO),
        (Next::After(Duration::MAX), IDLE_MAX, Duration::ZERO),
        (Next::Pause(wait), wait, wait),
    ] {
        let mut schedule = Schedule::new(now);
        schedule.plan(&Ok(next), now);
        assert_eq!(schedule.due - now, planned);
        schedule.wake();
        assert_eq!(schedule.due - now, woken);
    }
}

#[test]
fn the_wait_after_an_alert_doubles_until_a_step_succeeds() {
    let now = Instant::now();
    let mut schedule = Schedule::new(now);
    let mut wait_s = |outcome| {
        schedule.plan(&outcome, now);
        schedule.wake();
        (schedule.due - now).as_secs()
    };
    let alert = || Err(Error::Alert(String::new()));
    assert_eq!([(); 5].map(|()| wait_s(alert())), [1, 2, 4, 5, 5]);
    assert_eq!(wait_s(Err(Error::Temporary(String::new()))), 1);
    assert_eq!([Ok(Next::Idle), alert()].map(wait_s), [0, 1]);
}

#[test]
fn an_alert_is_shown_until_a_step_succeeds() {
    let (alerts, received) = channel();
    let mut outcomes = vec![Err(Error::Alert("The disk is full.".to_owned()))];
    let (running, waker) = start(move |context| {
        alerts.send(context.health().troubles()).unwrap();
        outcomes.pop().unwrap_or(Ok(Next::Idle))
    });
    assert_eq!(next(&received), [""; 0]);
    assert_eq!(next(&received), ["The disk is full."]);
    waker.wake();
    assert_eq!(next(&received), [""; 0]);
    running.join();
}

#[test]
fn a_wake_up_during_a_step_causes_another_step() {
    let (steps, received) = channel();
    let mut count = 0;
    let (running, _) = start(move |context| {
        count += 1;
        if count == 1 {
            context.waker.wake();
        }
        steps.send(count).unwrap();
        Ok(Next::Idle)
    });
    assert_eq!([next(&received), next(&received)], [1, 2]);
    running.join();
    assert!(received.try_recv().is_err());
}

#[test]
fn the_end_of_a_job_wakes_its_worker_and_a_stop_cancels_an_async_step() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let _inside = runtime.enter();
    let (results, received) = channel();
    let (mut jobs, mut job) = (Jobs::default(), Some(async { 7 }));
    let (running, _) = start(move |context| {
        context.block_on(async {
            if let Some(job) = job.take() {
                jobs.spawn(context, job);
                return Ok(Next::Idle);
            }
            results.send(jobs.finished()).unwrap();
            std::future::pending().await
        })
    });
    assert_eq!(next(&received), [7]);
    running.join();
}

#[test]
fn work_with_a_grace_period_finishes_after_a_stop() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let _inside = runtime.enter();
    let (reports, received) = channel();
    let (running, _) = start(move |context| {
        context.block_on_with_grace(TIMEOUT, async {
            reports.send("started").unwrap();
            context.stop.stopped().await;
            tokio::task::yield_now().await;
            reports.send("finished").unwrap();
        });
        Ok(Next::Idle)
    });
    assert_eq!(next(&received), "started");
    running.join();
    assert_eq!(next(&received), "finished");
}

#[test]
fn a_worker_steps_after_the_last_of_many_blocks() {
    let runtime = tokio::runtime::Runtime::new().unwrap();
    let _inside = runtime.enter();
    let (height, blocks) = tokio::sync::watch::channel(0);
    let ((steps, received), store) = (channel(), blocks.clone());
    let worker = Steps(move |_: &Context| {
        steps.send(*store.borrow()).unwrap();
        Ok(Next::Idle)
    });
    let mut running = Running::new("test", Health::default());
    running.start_on_blocks(blocks, worker).unwrap();
    assert_eq!(next(&received), 0);
    for last in [1, 1_000] {
        (1..=last).for_each(|one| height.send(one).unwrap());
        while next(&received) != last {}
    }
    running.join();
}
