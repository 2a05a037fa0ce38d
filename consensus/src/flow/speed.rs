//! How fast one peer's bytes arrive, and how many of them may be in flight.
//!
//! The window is the highest recent rate times the shortest round trip, plus a little, as in BBR. So
//! the queue that a transfer builds in a router is that little, and live gossip passes it quickly.

use std::collections::VecDeque;

use crate::id::Timestamp;
use crate::limits::{MILLISECOND, SECOND};

/// The shortest piece takes 32 ms at 256 kbit/s, and the longest is a small part of a message.
const PIECE_BYTES_MIN: u64 = 1 << 10;
const PIECE_BYTES_MAX: u64 = 128 << 10;
/// A window is sent in so many pieces, so that other traffic waits for a small part of it. A node's RPC
/// socket takes 16 requests at once.
const WINDOW_PIECES: u64 = 12;
/// The window for a peer that has not been measured.
const WINDOW_BYTES_FIRST: u64 = 4 << 10;

/// The queue that a transfer aims at is this long, plus an eighth of the round trip.
const QUEUE: u64 = 5 * MILLISECOND;
/// The rate is the highest of so many samples: five windows, so that one stall is passed over.
const SAMPLES: usize = 64;
/// After so many pieces in a row without a queue, the link has room and the window doubles.
const CALM_PIECES: u32 = 32;
/// The shortest round trip is measured again after this time, because routes and other traffic change.
const BASE_LIFE: u64 = 5 * SECOND;
/// A peer counts as measured after this many bytes, even if they never filled its link.
const MEASURED_BYTES: u64 = 256 << 10;
/// The shortest and the longest wait for an answer, before any doubling.
const TIMEOUT_MIN: u64 = 60 * MILLISECOND;
const TIMEOUT_MAX: u64 = 4 * SECOND;

/// What is known of the link from one peer. Rates are bytes a second, and times are nanoseconds.
#[derive(Debug, Default)]
pub struct Speed {
    rates: VecDeque<u64>,
    /// A moving average of the samples.
    rate: u64,
    /// The shortest round trip, and when it was measured.
    base: Option<(u64, Timestamp)>,
    /// A moving average of the round trips, and of how far they are off it.
    trip: u64,
    deviation: u64,
    /// Pieces since the last one that met a queue, if one has.
    calm: Option<u32>,
    bytes: u64,
}

/// The circumstances under which a piece was requested.
#[derive(Debug, Clone, Copy)]
pub(super) struct Flight {
    pub(super) since: Timestamp,
    /// The piece's length, and the same together with the pieces ahead of it.
    pub(super) bytes: u64,
    pub(super) in_flight: u64,
}

impl Speed {
    /// The recent rate, or 0 if nothing has arrived yet.
    #[must_use]
    pub fn rate(&self) -> u64 {
        self.rate
    }

    pub(super) fn is_measured(&self) -> bool {
        self.calm.is_some() || self.bytes >= MEASURED_BYTES
    }

    /// How long an answer is waited for before it counts as late.
    pub(crate) fn timeout(&self) -> u64 {
        (self.trip + self.trip / 2 + 4 * self.deviation).clamp(TIMEOUT_MIN, TIMEOUT_MAX)
    }

    /// The length of the next piece.
    pub(super) fn piece(&self) -> u64 {
        (self.window() / WINDOW_PIECES).clamp(PIECE_BYTES_MIN, PIECE_BYTES_MAX)
    }

    /// Whether another piece may be requested. When the round trip is due to be measured, one flies alone.
    pub(super) fn allows(&self, in_flight: u64, now: Timestamp) -> bool {
        let is_stale = self.base.is_some() && self.is_stale(now);
        in_flight == 0 || (!is_stale && in_flight < self.window())
    }

    /// The pause after requesting so many bytes, which spreads a window over a round trip.
    pub(super) fn spacing(&self, bytes: u64) -> u64 {
        self.base
            .map_or(0, |(base, _)| base * bytes / self.window())
    }

    fn is_stale(&self, now: Timestamp) -> bool {
        self.base.is_none_or(|(_, at)| now.since(at) > BASE_LIFE)
    }

    fn window(&self) -> u64 {
        let (Some((base, _)), Some(rate)) = (self.base, self.rates.iter().max()) else {
            return WINDOW_BYTES_FIRST;
        };
        let has_room = self.calm.is_none_or(|calm| calm >= CALM_PIECES);
        let span = base + queue(base) + if has_room { base } else { 0 };
        (rate.saturating_mul(span) / SECOND).clamp(PIECE_BYTES_MIN, WINDOW_PIECES * PIECE_BYTES_MAX)
    }

    /// An answer has begun this long after its question.
    pub(super) fn answered(&mut self, trip: u64) {
        let trip = trip.clamp(1, TIMEOUT_MAX);
        if self.trip == 0 {
            (self.trip, self.deviation) = (trip, trip / 8);
        }
        self.deviation = (3 * self.deviation + trip.abs_diff(self.trip)) / 4;
        self.trip = (7 * self.trip + trip) / 8;
    }

    /// A piece has arrived.
    pub(super) fn arrived(&mut self, flight: Flight, now: Timestamp) {
        let trip = now.since(flight.since).max(1);
        self.answered(trip);
        self.bytes += flight.bytes;
        let is_renewed = flight.in_flight == flight.bytes && self.is_stale(now);
        let (base, _) = *match &mut self.base {
            Some(base) if !is_renewed && base.0 <= trip => base,
            base => base.insert((trip.min(TIMEOUT_MAX), now)),
        };
        let met_queue = trip >= base + queue(base) / 2;
        self.calm = if met_queue {
            Some(0)
        } else {
            self.calm.map(|calm| calm.saturating_add(1))
        };
        let rate = flight.in_flight * SECOND / trip;
        // A low rate without a queue only shows that little was requested.
        if met_queue || self.rates.iter().all(|known| rate > *known) {
            self.note(rate);
        }
    }

    fn note(&mut self, rate: u64) {
        if self.rates.len() == SAMPLES {
            self.rates.pop_front();
        }
        self.rates.push_back(rate);
        self.rate = self.rate - self.rate / 4 + rate / 4;
    }

    /// A piece is late. What was measured is trusted half as much.
    pub(super) fn missed(&mut self) {
        self.rates.iter_mut().for_each(|rate| *rate /= 2);
        self.rate /= 2;
    }
}

fn queue(base: u64) -> u64 {
    QUEUE + base / 8
}
