//! Lines that are listened to.
//!
//! The kernel notes each edge with its time, however short the pulse and however busy
//! the agent. Only a chip without interrupts, such as some port expanders, is polled.

use std::os::fd::{AsFd, BorrowedFd};
use std::time::Duration;

use gpio_cdev::EventType;
use gpiocdev::line::EdgeKind;

use super::line::{Chip, Line, Purpose};
use crate::actuator::{ActuatorError, Level, POLL_INTERVAL};
use crate::{clock, waiting};

/// Most edges of a line that the kernel keeps, and that are taken at once: two long
/// Wiegand frames. With version 1 the kernel keeps 16.
pub(super) const EDGES_MAX: u32 = 128;

/// A change of a line.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Edge {
    pub(crate) to: Level,
    /// By [`clock::monotonic`].
    pub(crate) at: Duration,
}

/// A requested input.
pub(crate) struct Input {
    line: Line,
    has_edges: bool,
}

impl Input {
    /// Requests a line with its edges towards one level, or with all.
    pub(crate) fn open(
        chip: &Chip,
        offset: u32,
        towards: Option<Level>,
    ) -> Result<Self, ActuatorError> {
        // Drivers differ in how they say that they have no interrupt. Any other fault
        // comes again without edges.
        Self::with_edges(chip, offset, towards).or_else(|refusal| {
            let line = chip.request(offset, Purpose::Input)?;
            tracing::warn!(%refusal, "a line reports no edges: it is polled each millisecond");
            Ok(Self {
                line,
                has_edges: false,
            })
        })
    }

    /// As [`Input::open`], for pulses that polling would miss.
    pub(crate) fn with_edges(
        chip: &Chip,
        offset: u32,
        towards: Option<Level>,
    ) -> Result<Self, ActuatorError> {
        let line = chip.request(offset, Purpose::Edges(towards))?;
        Ok(Self {
            line,
            has_edges: true,
        })
    }

    /// Sleeps until one of `inputs` may have changed, for `patience` at most.
    pub(crate) fn wait(inputs: &[Self], timeout: Duration) -> Result<(), String> {
        let timeout = inputs
            .iter()
            .fold(timeout, |most, input| input.unwatched(most));
        let waited = waiting::readable(inputs.iter().filter_map(Self::file), timeout);
        waited.map(|_| ()).map_err(|error| error.to_string())
    }

    /// How much of `length` may pass without polling the line.
    pub(crate) fn unwatched(&self, length: Duration) -> Duration {
        if self.has_edges {
            length
        } else {
            length.min(POLL_INTERVAL)
        }
    }

    pub(crate) fn level(&self) -> Result<Level, String> {
        self.line.level()
    }

    /// The edges since the last time, oldest first. Does not wait.
    pub(crate) fn edges(&mut self) -> Result<Vec<Edge>, String> {
        let edges = std::iter::from_fn(|| self.edge().transpose());
        edges.take(EDGES_MAX as usize).collect()
    }

    fn edge(&mut self) -> Result<Option<Edge>, String> {
        if !waiting::readable(self.file(), Duration::ZERO).map_err(|error| error.to_string())? {
            return Ok(None);
        }
        let (rises, stamp_ns) = match &mut self.line {
            Line::V1Edges(handle) => {
                let event = handle.get_event().map_err(|error| error.to_string())?;
                (
                    event.event_type() == EventType::RisingEdge,
                    event.timestamp(),
                )
            }
            Line::V2(request) => {
                // `read_edge_event` of gpiocdev 0.8 takes up to eight events, and drops all but one.
                let mut one = vec![0; request.edge_event_u64_size()];
                let event = request
                    .read_edge_events_into_slice(&mut one)
                    .and_then(|length| request.edge_event_from_slice(&one[..length]))
                    .map_err(|error| error.to_string())?;
                (event.kind == EdgeKind::Rising, event.timestamp_ns)
            }
            _ => return Ok(None),
        };
        Ok(Some(Edge {
            to: if rises { Level::High } else { Level::Low },
            at: monotonic(Duration::from_nanos(stamp_ns)),
        }))
    }

    fn file(&self) -> Option<BorrowedFd<'_>> {
        match &self.line {
            Line::V1Edges(handle) => Some(handle.as_fd()),
            Line::V2(request) if self.has_edges => Some(request.as_fd()),
            _ => None,
        }
    }
}

/// Before Linux 5.7 edges are stamped by the wall clock, which is far ahead.
fn monotonic(stamp: Duration) -> Duration {
    let now = clock::monotonic();
    if stamp <= now {
        return stamp;
    }
    let age = (std::time::UNIX_EPOCH + stamp).elapsed();
    now.saturating_sub(age.unwrap_or_default())
}
