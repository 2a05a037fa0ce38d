//! Bytes of a known length, requested piece by piece from one peer.

use std::collections::VecDeque;
use std::ops::Range;

use super::speed::{Flight, Speed};
use crate::id::Timestamp;
use crate::limits::SECOND;

/// How often a late piece is requested again, each time after twice the wait.
const REPEATS_MAX: u32 = 7;
/// The longest of those waits, so that a transfer goes on soon after an outage.
const WAIT_MAX: u64 = 8 * SECOND;

#[derive(Debug)]
struct Requested {
    range: Range<usize>,
    /// `None` once it has been requested again, since it is then unknown which request was answered.
    flight: Option<Flight>,
}

/// One transfer. Call [`Download::request`] until it returns nothing, after each piece and when
/// [`Download::due`] says so.
#[derive(Debug)]
pub struct Download {
    bytes: Vec<u8>,
    /// Everything before this offset has been requested.
    offset: usize,
    /// Oldest first.
    requested: VecDeque<Requested>,
    /// Since when the next piece has been awaited.
    awaited_since: Timestamp,
    paced_until: Timestamp,
    repeats: u32,
}

impl Download {
    /// A transfer of `length` bytes, of which `first` are already here.
    #[must_use]
    pub fn new(length: usize, first: &[u8]) -> Self {
        let offset = first.len().min(length);
        let mut bytes = vec![0; length];
        bytes[..offset].copy_from_slice(&first[..offset]);
        Self {
            bytes,
            offset,
            requested: VecDeque::new(),
            awaited_since: Timestamp(0),
            paced_until: Timestamp(0),
            repeats: 0,
        }
    }

    /// How many bytes have yet to arrive.
    #[must_use]
    pub fn left(&self) -> usize {
        self.bytes.len() - self.offset + self.in_flight()
    }

    pub(super) fn arrived(&self) -> usize {
        self.bytes.len() - self.left()
    }

    /// Whether the peer has been silent for so long that the transfer should be given up.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.repeats > REPEATS_MAX
    }

    /// The bytes, which are complete when nothing is [left](Download::left).
    #[must_use]
    pub fn into_bytes(self) -> Vec<u8> {
        self.bytes
    }

    fn in_flight(&self) -> usize {
        self.requested.iter().map(|it| it.range.len()).sum()
    }

    fn may_go_on(&self, speed: &Speed, now: Timestamp) -> bool {
        self.offset < self.bytes.len() && speed.allows(self.in_flight() as u64, now)
    }

    fn late_at(&self, speed: &Speed) -> Timestamp {
        self.awaited_since
            .after(WAIT_MAX.min(speed.timeout() << self.repeats))
    }

    /// When there is something to request, unless a piece arrives before.
    #[must_use]
    pub fn due(&self, speed: &Speed, now: Timestamp) -> Timestamp {
        if !self.may_go_on(speed, now) {
            self.late_at(speed)
        } else if self.requested.is_empty() {
            // Time stands still while a clock that was set back catches up.
            self.paced_until.min(now)
        } else {
            self.paced_until
        }
    }

    /// The piece to request now.
    pub fn request(&mut self, speed: &mut Speed, now: Timestamp) -> Option<Range<usize>> {
        if self.is_lost() || now < self.due(speed, now) {
            return None;
        }
        if !self.may_go_on(speed, now) {
            let oldest = self.requested.front_mut()?;
            oldest.flight = None;
            (self.awaited_since, self.repeats) = (now, self.repeats + 1);
            speed.missed();
            return Some(oldest.range.clone());
        }
        if self.requested.is_empty() {
            self.awaited_since = now;
        }
        let piece = usize::try_from(speed.piece()).unwrap_or(usize::MAX);
        let range = self.offset..self.bytes.len().min(self.offset.saturating_add(piece));
        let flight = Flight {
            since: now,
            bytes: range.len() as u64,
            in_flight: (self.in_flight() + range.len()) as u64,
        };
        // A timer that was a little late does not slow the transfer down.
        let spacing = speed.spacing(flight.bytes);
        self.paced_until = self.paced_until.after(spacing).max(now);
        self.offset = range.end;
        self.requested.push_back(Requested {
            range: range.clone(),
            flight: Some(flight),
        });
        Some(range)
    }

    /// Takes a piece, however late it is. One that was not requested like this is ignored.
    pub fn take(&mut self, speed: &mut Speed, offset: usize, bytes: &[u8], now: Timestamp) {
        let range = offset..offset.saturating_add(bytes.len());
        let position = self.requested.iter().position(|it| it.range == range);
        let Some(requested) = position.and_then(|at| self.requested.remove(at)) else {
            return;
        };
        self.bytes[range].copy_from_slice(bytes);
        (self.awaited_since, self.repeats) = (now, 0);
        if let Some(flight) = requested.flight {
            speed.arrived(flight, now);
        }
    }
}
