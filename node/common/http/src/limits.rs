//! The bounds of the server: each named, with its reason.

use std::time::Duration;

/// Open connections of one listener at most.
pub(crate) const CONNECTIONS_MAX: usize = 12_000;
/// Open files that the process asks the system for.
pub(crate) const FILES_WANTED: nix::sys::resource::rlim_t = 65_536;
/// Of them those that no connection gets; half, if there are few.
pub(crate) const FILES_KEPT: usize = 2_000;
/// What the kernel keeps for a client that does not read. By itself it would keep megabytes, behind
/// which a slow reader looks like a dead one.
pub(crate) const SEND_BYTES: u32 = 128 << 10;
/// Connections that wait to be taken.
pub(crate) const BACKLOG: u32 = 1_024;
/// Open connections of one address. A browser opens six, and a household or a café shares
/// one address.
pub(crate) const CONNECTIONS_EACH_MAX: usize = 100;

/// Requests that wait for their answer.
pub(crate) const REQUESTS_MAX: usize = 2_000;
/// Requests of one address that wait for their answer.
pub(crate) const REQUESTS_EACH_MAX: usize = 50;

/// How long a client may take.
#[derive(Clone, Copy)]
pub(crate) struct Timeouts {
    /// For the head of a request, and before it for TLS.
    pub(crate) head: Duration,
    /// From then on, or from the last part of the body, until there is an answer.
    pub(crate) answer: Duration,
}

/// The longest wait that the API offers is two minutes.
pub(crate) const TIMEOUTS: Timeouts = Timeouts {
    head: Duration::from_secs(10),
    answer: Duration::from_secs(150),
};
/// The slowest upload that is waited for, in bytes a second: an eighth of 256 kbit/s.
pub const UPLOAD_RATE_MIN: u64 = 4_000;
/// How long open requests may take to end at shutdown.
pub(crate) const SHUTDOWN_GRACE: Duration = Duration::from_secs(5);
/// Pause after a connection that could not be taken.
pub(crate) const ACCEPT_AGAIN: Duration = Duration::from_millis(50);

/// Requests of one address that come back each second.
pub(crate) const PER_SECOND: f64 = 20.0;
/// Requests of one address at once.
pub(crate) const AT_ONCE: f64 = 200.0;
/// Addresses that are remembered; then those with a full bucket are forgotten.
pub(crate) const ADDRESSES_MAX: usize = 10_000;
