//! When to stop: SIGTERM from a service manager, Ctrl-C from a person.

use tokio::signal::unix::{SignalKind, signal};

/// Exit code of a process that was signalled twice, as a shell shows SIGINT.
const SIGNALLED_TWICE: u8 = 130;

/// Completes at the first SIGTERM or Ctrl-C. A second signal ends the process at once.
pub async fn shutdown() {
    first_signal().await;
    tokio::spawn(async {
        first_signal().await;
        tracing::warn!("told twice: ends at once; all that was acknowledged is on disk");
        crate::exit::now(SIGNALLED_TWICE);
    });
}

async fn first_signal() {
    match signal(SignalKind::terminate()) {
        Ok(mut terminate) => {
            tokio::select! {
                _ = terminate.recv() => {}
                _ = tokio::signal::ctrl_c() => {}
            }
        }
        Err(error) => {
            tracing::warn!(%error, "SIGTERM cannot be caught; only Ctrl-C stops orderly");
            // An error here leaves only SIGKILL, which the store survives.
            let _ = tokio::signal::ctrl_c().await;
        }
    }
}
