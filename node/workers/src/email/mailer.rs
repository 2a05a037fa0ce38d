//! The subscriber that talks to the mail server, inside the node or in a process of its own.
//!
//! The bus only tells it that there is work. It then asks its node, so no address or code is on the bus.

use dctrl_client::follow::Hints;
use dctrl_client::worker::{Health, Running, StartError};

use super::{Job, Reply, Server};

/// Starts the mailer. `take` gets the next email from its node.
///
/// # Errors
/// If a thread cannot be spawned.
pub fn start(
    hints: Hints,
    server: Server,
    take: impl Fn() -> Option<(Job, Reply)> + Send + 'static,
) -> Result<Running, StartError> {
    let mut running = Running::new("mailer", Health::default());
    let (stop, waker) = (running.stop_flag(), hints.waker());
    stop.wakes(move || waker.wake());
    running.spawn(move || {
        while !stop.is_set() {
            if hints.wait()
                && let Some((job, reply)) = take()
            {
                // No code waits behind a newsletter, and no slow server delays a stop.
                let server = server.clone();
                let _ = std::thread::Builder::new().spawn(move || reply(server.deliver(&job)));
            }
        }
    })?;
    Ok(running)
}
