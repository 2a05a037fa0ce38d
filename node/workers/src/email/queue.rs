//! Which email about signing in goes next: two queues, and a wait for those that have failed.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// After so many tries an email is given up: an urgent one in some 17 minutes, because its code has
/// expired by then, and another in two days, which outlasts a provider's daily quota.
const TRIES_MAX: [u32; 2] = [10, 340];
/// The wait doubles with each try, up to 2 to this power in seconds.
const DOUBLINGS_MAX: u32 = 9;

pub(super) struct Waiting<M> {
    pub(super) mail: M,
    priority: usize,
    number: u64,
    tries: u32,
}

impl<M> Waiting<M> {
    pub(super) fn is_last_try(&self) -> bool {
        self.tries + 1 >= TRIES_MAX[self.priority]
    }
}

pub(super) struct Queue<M> {
    /// The urgent one first; in each by when they are due, then as they came.
    queues: [BTreeMap<(Instant, u64), Waiting<M>>; 2],
    count: u64,
    /// Until then only urgent emails are taken.
    held_until: Option<Instant>,
}

impl<M> Queue<M> {
    pub(super) fn new() -> Self {
        Self {
            queues: Default::default(),
            count: 0,
            held_until: None,
        }
    }

    /// The vault limits how many there are.
    pub(super) fn add(&mut self, mail: M, is_urgent: bool, now: Instant) {
        let (priority, number) = (usize::from(!is_urgent), self.count);
        self.count += 1;
        let waiting = Waiting {
            mail,
            priority,
            number,
            tries: 0,
        };
        self.queues[priority].insert((now, number), waiting);
    }

    /// Keeps back all but the urgent ones.
    pub(super) fn hold(&mut self, until: Instant) {
        self.held_until = self.held_until.max(Some(until));
    }

    pub(super) fn take(&mut self, now: Instant) -> Option<Waiting<M>> {
        self.held_until.take_if(|until| *until <= now);
        let open = if self.held_until.is_some() { 1 } else { 2 };
        let mut firsts = self
            .queues
            .iter_mut()
            .take(open)
            .filter_map(BTreeMap::first_entry);
        firsts
            .find(|first| first.key().0 <= now)
            .map(|first| first.remove())
    }

    pub(super) fn again(&mut self, mut waiting: Waiting<M>, now: Instant) {
        if !waiting.is_last_try() {
            waiting.tries += 1;
            let due = now + Duration::from_secs(1 << waiting.tries.min(DOUBLINGS_MAX));
            self.put_back(waiting, due);
        }
    }

    /// Returns an email without counting a try.
    pub(super) fn put_back(&mut self, waiting: Waiting<M>, due: Instant) {
        self.queues[waiting.priority].insert((due, waiting.number), waiting);
    }

    /// Until the next one is due.
    pub(super) fn wait(&self, now: Instant) -> Duration {
        let [urgent, other] = self
            .queues
            .each_ref()
            .map(|queue| queue.keys().next().map(|(due, _)| *due));
        let other = other.map(|due| due.max(self.held_until.unwrap_or(due)));
        urgent
            .into_iter()
            .chain(other)
            .min()
            .map_or(Duration::MAX, |due| due.saturating_duration_since(now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_overtakes_a_long_queue_and_does_not_hold_it_up_when_it_fails() {
        let (mut queue, now) = (Queue::new(), Instant::now());
        (0..100).for_each(|_| queue.add("news", false, now));
        queue.add("code", true, now);
        let first = queue.take(now).unwrap();
        assert_eq!(first.mail, "code");
        queue.again(first, now);
        assert_eq!(queue.take(now).unwrap().mail, "news");
        assert_eq!(
            queue.take(now + Duration::from_secs(2)).unwrap().mail,
            "code"
        );
    }

    #[test]
    fn a_hold_keeps_back_all_but_urgent_emails() {
        let (mut queue, now, pause) = (Queue::new(), Instant::now(), Duration::from_secs(10));
        queue.add("invitation", false, now);
        queue.hold(now + pause);
        queue.add("code", true, now);
        assert_eq!(queue.take(now).unwrap().mail, "code");
        assert_eq!((queue.take(now).is_none(), queue.wait(now)), (true, pause));
        assert_eq!(queue.take(now + pause).unwrap().mail, "invitation");
    }

    #[test]
    fn a_code_is_given_up_after_minutes_and_an_invitation_after_days() {
        let minutes = [true, false].map(|is_urgent| {
            let (mut queue, begun) = (Queue::new(), Instant::now());
            let mut now = begun;
            queue.add((), is_urgent, now);
            while queue.wait(now) != Duration::MAX {
                now += queue.wait(now);
                let waiting = queue.take(now).unwrap();
                queue.again(waiting, now);
            }
            (now - begun).as_secs() / 60
        });
        assert_eq!((minutes[0], minutes[1] / 60), (17, 47));
    }
}
