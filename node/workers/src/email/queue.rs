//! Which email about signing in goes next: two queues, and a wait for those that have failed.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// Emails that wait in one queue.
pub(super) const QUEUE_MAX: usize = 10_000;
/// After so many tries, in some 17 minutes, an email is given up.
const TRIES_MAX: u32 = 10;

pub(super) struct Waiting<M> {
    pub(super) mail: M,
    priority: usize,
    number: u64,
    tries: u32,
}

pub(super) struct Queue<M> {
    /// The urgent one first; in each by when they are due, then as they came.
    queues: [BTreeMap<(Instant, u64), Waiting<M>>; 2],
    count: u64,
}

impl<M> Queue<M> {
    pub(super) fn new() -> Self {
        Self {
            queues: Default::default(),
            count: 0,
        }
    }

    /// False if its queue is full.
    pub(super) fn add(&mut self, mail: M, is_urgent: bool, now: Instant) -> bool {
        let (priority, number) = (usize::from(!is_urgent), self.count);
        let has_room = self.queues[priority].len() < QUEUE_MAX;
        if has_room {
            self.count += 1;
            self.queues[priority].insert(
                (now, number),
                Waiting {
                    mail,
                    priority,
                    number,
                    tries: 0,
                },
            );
        }
        has_room
    }

    pub(super) fn take(&mut self, now: Instant) -> Option<Waiting<M>> {
        let mut firsts = self.queues.iter_mut().filter_map(BTreeMap::first_entry);
        firsts
            .find(|first| first.key().0 <= now)
            .map(|first| first.remove())
    }

    pub(super) fn again(&mut self, mut waiting: Waiting<M>, now: Instant) {
        waiting.tries += 1;
        if waiting.tries < TRIES_MAX {
            let due = now + Duration::from_secs(1 << waiting.tries);
            self.queues[waiting.priority].insert((due, waiting.number), waiting);
        }
    }

    /// Until the next one is due.
    pub(super) fn wait(&self, now: Instant) -> Duration {
        let first = self
            .queues
            .iter()
            .filter_map(|queue| queue.keys().next())
            .min();
        first.map_or(Duration::MAX, |(due, _)| due.saturating_duration_since(now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_overtakes_a_full_queue_and_does_not_hold_it_up_when_it_fails() {
        let (mut queue, now) = (Queue::new(), Instant::now());
        assert!((0..QUEUE_MAX).all(|_| queue.add("news", false, now)));
        assert!(!queue.add("news", false, now) && queue.add("code", true, now));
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
    fn a_mail_that_always_fails_is_given_up() {
        let (mut queue, begun) = (Queue::new(), Instant::now());
        let mut now = begun;
        queue.add((), true, now);
        for _ in 0..TRIES_MAX {
            now += queue.wait(now);
            let waiting = queue.take(now).unwrap();
            queue.again(waiting, now);
        }
        assert_eq!(
            ((now - begun).as_secs(), queue.wait(now)),
            (1022, Duration::MAX)
        );
    }
}
