//! When a TLS link is tried again. If something on the way lets TLS links begin and then spoils
//! them, CURVE must carry the messages nearly all the time.
//!
//! All times are in parts or multiples of the silence after which a connection is lost: 15 s.

use std::time::{Duration, Instant};

/// Tries in one silence at most.
const TRIES_MAX: u32 = 15;

/// The least pause behind a TLS link that fell silent, the longest pause, and after how long a TLS
/// link has proved sound.
const AFTER_SILENCE: u32 = 4;
const PAUSE_MAX: u32 = 40;
const SOUND_AFTER: u32 = 8;

pub(super) struct Retry {
    tried: Instant,
    not_before: Instant,
    pause: Duration,
    silence: Duration,
}

impl Retry {
    pub(super) fn new(now: Instant, silence: Duration) -> Self {
        Self {
            tried: now,
            not_before: now,
            pause: Duration::ZERO,
            silence,
        }
    }

    /// Whether one is tried now.
    pub(super) fn tries(&mut self, now: Instant) -> bool {
        let is_due = now >= self.not_before;
        if is_due {
            (self.tried, self.not_before) = (now, now + self.silence / TRIES_MAX);
        }
        is_due
    }

    pub(super) fn ended(&mut self, now: Instant, in_silence: bool) {
        if now.saturating_duration_since(self.tried) >= self.silence * SOUND_AFTER {
            self.pause = Duration::ZERO;
        }
        let least = if in_silence {
            self.silence * AFTER_SILENCE
        } else {
            self.silence / TRIES_MAX
        };
        self.pause = (2 * self.pause).clamp(least, self.silence * PAUSE_MAX);
        self.not_before = now + self.pause;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tls_links_that_fail_are_tried_ever_more_seldom_until_one_lasts() {
        let (mut now, second) = (Instant::now(), Duration::from_secs(1));
        let mut retry = Retry::new(now, 15 * second);
        assert!(retry.tries(now) && !retry.tries(now));
        let mut pause_after = |life, in_silence| {
            now += life * second;
            retry.ended(now, in_silence);
            (1..)
                .find(|_| {
                    now += second;
                    retry.tries(now)
                })
                .unwrap()
        };
        assert_eq!([(); 3].map(|()| pause_after(1, false)), [1, 2, 4]);
        assert_eq!(
            [(); 6].map(|()| pause_after(20, true)),
            [60, 120, 240, 480, 600, 600]
        );
        assert_eq!(pause_after(120, false), 1);
    }
}
