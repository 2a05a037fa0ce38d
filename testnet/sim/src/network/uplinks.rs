//! Home connections: all that a node sends waits in one queue for its uplink, and a node behind a router
//! can only dial out.

use crate::engine::Seat;
use crate::prng::Prng;
use crate::scenario::SECOND;

/// What TLS and a frame's length add to each message.
pub(crate) const FRAMING_BYTES: u64 = 26;

/// The uplinks of all seats.
#[derive(Debug, Clone)]
pub(crate) struct Uplinks {
    /// Bytes a second.
    pub(crate) rate: u64,
    /// The longest wait in a queue. What would wait longer is dropped.
    pub(crate) queue: u64,
    /// The seats behind routers, one bit each. Two of them cannot reach each other.
    pub(crate) routers: u32,
    free_at: Vec<u64>,
}

impl Uplinks {
    /// From 256 kbit/s to 10 Mbit/s. At least two seats can be dialled, unless there are fewer.
    pub(crate) fn of(chance: &mut Prng, seats: usize) -> Self {
        let routers = chance.below(1 << seats) & chance.below(1 << seats) & !0b11;
        Self {
            rate: *chance
                .pick(&[32_000, 125_000, 1_250_000])
                .unwrap_or(&32_000),
            queue: 10 * SECOND,
            routers: u32::try_from(routers).unwrap_or(0),
            free_at: vec![0; seats],
        }
    }

    pub(crate) fn connects(&self, from: Seat, to: Seat) -> bool {
        (self.routers >> from) & (self.routers >> to) & 1 == 0
    }

    /// When so many bytes have left their sender, unless they are dropped.
    pub(crate) fn send(&mut self, now: u64, from: Seat, to: Seat, bytes: usize) -> Option<u64> {
        let begins = self.free_at[from].max(now);
        if !self.connects(from, to) || begins > now + self.queue {
            return None;
        }
        let bytes = bytes as u64 + FRAMING_BYTES;
        self.free_at[from] = begins + bytes * SECOND / self.rate;
        Some(self.free_at[from])
    }
}
