//! The bounds of add-ons: each named, with its reason.

use std::time::Duration;

/// Add-ons of one node. An engine has addresses for about thirty networks.
pub(crate) const ADDONS_MAX: usize = 24;
/// The sentence of a condition.
pub(crate) const WORDS_BYTES_MAX: usize = 200;
/// Less does not start a container.
pub(crate) const CONTAINER_MIB_MIN: u32 = 8;
/// Less does not start a kernel.
pub(crate) const MACHINE_MIB_MIN: u32 = 32;

/// Between two polls of something that is about to change.
pub(crate) const POLL_INTERVAL_SHORT: Duration = Duration::from_millis(400);
/// Between two polls of a healthy container, and of the engine.
pub(crate) const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// The pause before the first restart; each further one is twice as long.
pub(crate) const BACK_OFF_FIRST: Duration = Duration::from_millis(500);
/// The longest pause. Who was healthy for so long begins with the first again.
pub(crate) const BACK_OFF_MAX: Duration = Duration::from_secs(60);
/// How long a container may be deaf, or answer 503, after its start.
pub(crate) const WARM_UP: Duration = Duration::from_secs(60);
/// For the answer to a health check.
pub(crate) const CHECK_TIMEOUT: Duration = Duration::from_secs(5);
/// Failed checks in a row that make a container failing.
pub(crate) const STRIKES_MAX: u32 = 3;

/// For an answer of the engine.
pub(crate) const ENGINE_TIMEOUT: Duration = Duration::from_secs(30);
/// For a whole image.
pub(crate) const PULL_TIMEOUT: Duration = Duration::from_secs(30 * 60);
/// From SIGTERM to SIGKILL. A container has nothing to save.
pub(crate) const STOP_GRACE_S: i32 = 1;
/// Processes and threads of a container.
pub(crate) const PIDS_MAX: i64 = 256;
/// Of `/tmp`, `/dev/shm`, and each folder that the image calls a volume. It counts as memory.
pub(crate) const SCRATCH_BYTES: i64 = 16 << 20;
/// The engine keeps two log files of this size for a container.
pub(crate) const LOG_FILE_SIZE: &str = "1m";

/// Of a log that is asked for.
pub(crate) const LOG_LINES_MAX: u32 = 10_000;
/// Of a log that is asked for, and of what is kept of a console.
pub(crate) const LOG_BYTES_MAX: usize = 256 << 10;
/// Commands and logs that the engine is asked for at one time.
pub(crate) const JOBS_MAX: usize = 16;
/// How long a command is listened to.
pub(crate) const EXEC_TIMEOUT: Duration = Duration::from_secs(30);
/// Of its output.
pub(crate) const EXEC_BYTES_MAX: usize = 256 << 10;

/// Between two searches for a hypervisor.
pub(crate) const SEARCH_AGAIN: Duration = Duration::from_secs(30);
/// For a hypervisor to report its version, or to take its orders.
pub(crate) const HYPERVISOR_TIMEOUT: Duration = Duration::from_secs(20);
/// Of an answer of Firecracker.
pub(crate) const FAULT_BYTES_MAX: usize = 4 << 10;
/// Processors of a micro-VM; Firecracker has no more.
pub(crate) const CORES_MAX: u32 = 32;
/// Open consoles of one micro-VM.
pub(crate) const CONSOLES_MAX: usize = 8;
/// Pieces that wait, in each direction of a console.
pub(crate) const PIECES_MAX: usize = 16;
/// What is read at once, of a console or a tunnel.
pub(crate) const PIECE_BYTES: usize = 8 << 10;

/// Open connections to all add-ons.
pub(crate) const CONNECTIONS_MAX: usize = 256;
/// Open connections to one, so that it cannot take those of the others.
pub(crate) const CONNECTIONS_EACH_MAX: usize = 64;
/// From a request, with its body, to the head of the answer.
pub(crate) const HEAD_TIMEOUT: Duration = Duration::from_secs(60);
/// Of the head of an answer.
pub(crate) const HEAD_BYTES_MAX: usize = 64 << 10;
/// Silence that ends a tunnel or a streamed answer.
pub(crate) const IDLE_MAX: Duration = Duration::from_secs(10 * 60);
/// The age that ends it.
pub(crate) const TUNNEL_LIFE: Duration = Duration::from_secs(60 * 60);

const _: () = assert!(CONNECTIONS_EACH_MAX < CONNECTIONS_MAX);
const _: () = assert!(HEAD_TIMEOUT.as_secs() < IDLE_MAX.as_secs());
