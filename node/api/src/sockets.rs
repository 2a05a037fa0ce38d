//! The service over a connection that stays open: `socket.proto`.
//!
//! A [`Wire`] turns bytes into calls and answers into bytes; there is one for [`web`] sockets and
//! one for [`frames`]. All the rest is the same for both: a [`session`] for each connection, and a
//! task for each [`call`].

mod call;
pub(crate) mod coding;
mod frames;
mod session;
mod web;

use std::{future::Future, io, sync::Arc};

use dctrl_http::{Capacity, Client, Rates, Stream};
use dctrl_proto::v1::{Refusal, RefusalCode};

use crate::{Service, refusal::wrong_field, watched::Watched};
use coding::{Answer, Call};
pub use frames::serve_frames;
pub use web::{BINARY, JSON, PATH, router};

/// Longest call, bytes: an action has at most 64 KiB, twice that in hexadecimal digits.
pub const CALL_BYTES_MAX: usize = 256 << 10;

/// What the connections of one listener share.
struct Shared {
    service: Arc<Service>,
    /// Behind a proxy, the listener cannot tell the addresses apart.
    connections: Capacity,
    /// For those that have sent a long call.
    heavy: Capacity,
    /// For calls that have no answer yet, but for streams.
    calls: Capacity,
    /// For those that wait for an action: the service has only so many of them.
    waits: Capacity,
    rates: Rates,
}

impl Shared {
    fn new(service: Arc<Service>) -> Arc<Self> {
        Arc::new(Self {
            service,
            connections: Capacity::new(usize::MAX, 100),
            heavy: Capacity::new(512, 16),
            calls: Capacity::new(2_048, 256),
            waits: Capacity::new(1_024, 50),
            rates: Rates::default(),
        })
    }

    fn watch(&self, stream: Box<dyn Stream>, client: Client) -> Watched<Box<dyn Stream>> {
        Watched::weighed(stream, self.heavy.clone(), client.0)
    }
}

/// Why a connection ends.
enum End {
    /// The client has left.
    Gone,
    Silent,
    TooLong,
    /// Text on a binary connection, or the other way round.
    OtherKind,
    /// With what is wrong.
    Malformed(String),
    NoCapacity,
    Stopping,
}

impl End {
    fn of(error: &io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::TimedOut => Self::Silent,
            io::ErrorKind::OutOfMemory => Self::NoCapacity,
            _ => Self::Gone,
        }
    }

    /// The error for the client, and the close code of RFC 6455.
    fn close_reason(&self) -> Option<(Refusal, u16)> {
        let rule = Refusal::rule;
        Some(match self {
            Self::Gone => return None,
            Self::Silent => (
                rule(
                    RefusalCode::Unavailable,
                    "socket.silent",
                    "Nothing has come for a minute: send `Ping`.",
                ),
                1001,
            ),
            Self::TooLong => (
                wrong_field(
                    "socket.length",
                    "",
                    format!("A call has 1 to {CALL_BYTES_MAX} bytes."),
                ),
                1009,
            ),
            Self::OtherKind => (
                wrong_field(
                    "socket.kind",
                    "",
                    format!("{JSON} takes text, and {BINARY} bytes."),
                ),
                1003,
            ),
            Self::Malformed(what) => (
                wrong_field("socket.call", "", format!("This is no call: {what:.200}.")),
                1007,
            ),
            Self::NoCapacity => (
                rule(
                    RefusalCode::Exhausted,
                    "socket.room",
                    "Too many connections send long calls; ask another node.",
                ),
                1013,
            ),
            Self::Stopping => (crate::refusal::stopping(), 1001),
        })
    }
}

/// One connection.
trait Wire: Send {
    /// The next call. Nothing is lost if this is given up halfway.
    fn receive(&mut self) -> impl Future<Output = Result<Call, End>> + Send;
    fn send(&mut self, answer: Answer) -> impl Future<Output = io::Result<()>> + Send;
    /// Asks for a sign of life, if the protocol can.
    fn ping(&mut self) -> impl Future<Output = io::Result<()>> + Send;
    /// Says goodbye, if there is a code, and gives the bare connection back.
    fn close(
        &mut self,
        code: Option<u16>,
        rule: &str,
    ) -> impl Future<Output = &mut Watched<Box<dyn Stream>>> + Send;
}
