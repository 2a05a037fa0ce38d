//! Waits for other processes by polling, always with a deadline.

use std::{
    fmt::Display,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, anyhow};

use crate::process::Ended;

/// How often a condition is asked again.
pub const POLL: Duration = Duration::from_millis(40);

/// The longest pause after an attempt that was slow.
const PAUSE_MAX: Duration = Duration::from_millis(750);

/// The result of one poll.
pub(crate) type Attempt<T> = Result<Option<T>>;

/// Asks `attempt` until it gives something or `deadline` has passed. An attempt that
/// fails counts as nothing yet: a process that starts refuses connections.
///
/// # Errors
/// After the deadline, naming `what` was awaited and the last failure; and at once
/// if an attempt finds that a process which must live has ended.
pub async fn until<T>(
    deadline: Duration,
    what: impl Display,
    mut attempt: impl AsyncFnMut() -> Attempt<T>,
) -> Result<T> {
    let (start, mut why) = (Instant::now(), String::new());
    loop {
        // An attempt must not outlive the deadline either.
        let left = deadline.saturating_sub(start.elapsed());
        let began = Instant::now();
        why = match tokio::time::timeout(left.max(POLL), attempt()).await {
            Ok(Ok(Some(found))) => return Ok(found),
            Ok(Ok(None)) => String::new(),
            Ok(Err(error)) if error.is::<Ended>() => {
                return Err(error).with_context(|| format!("waited for {what}"));
            }
            Ok(Err(error)) => format!(" (last: {error:#})"),
            // The deadline has cut this attempt short, so the one before it says more.
            Err(_) if !why.is_empty() => why,
            Err(_) => " (last: no answer)".to_owned(),
        };
        if start.elapsed() >= deadline {
            return Err(anyhow!(
                "waited {} s for {what}, in vain{why}",
                deadline.as_secs()
            ));
        }
        // An attempt may start a program or load a page. Repeating that without a rest would take
        // the processor from the very work that we are waiting for.
        let pause = (4 * began.elapsed()).min(start.elapsed() / 2);
        tokio::time::sleep(pause.clamp(POLL, PAUSE_MAX)).await;
    }
}

/// Runs one operation with a timeout.
///
/// # Errors
/// If the operation fails or takes longer than `limit`.
pub async fn within<T>(
    limit: Duration,
    what: impl Display,
    work: impl Future<Output = Result<T>>,
) -> Result<T> {
    match tokio::time::timeout(limit, work).await {
        Ok(result) => result,
        Err(_) => Err(anyhow!("{what} took longer than {} s", limit.as_secs())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::process::Process;

    #[tokio::test]
    async fn a_failing_poll_is_repeated_until_it_succeeds() {
        let mut attempts = 0;
        let found = until(Duration::from_secs(5), "it", async || {
            attempts += 1;
            match attempts {
                1 => Err(anyhow!("refused")),
                2 => Ok(None),
                _ => Ok(Some(attempts)),
            }
        })
        .await;
        assert_eq!(found.expect("third look"), 3);
    }

    #[tokio::test]
    async fn nobody_waits_for_a_process_that_has_ended() {
        let folder = tempfile::tempdir().expect("folder");
        let log = folder.path().join("log");
        let command = std::process::Command::new("false");
        let mut process = Process::start("a node", &command, &log).expect("starts");
        let error = until::<()>(Duration::from_secs(60), "a block", async || {
            process.must_live()?;
            Ok(None)
        })
        .await
        .expect_err("it never comes");
        let text = format!("{error:#}");
        assert!(
            text.contains("a block") && text.contains("exit status: 1"),
            "{text}"
        );
    }

    #[tokio::test]
    async fn the_deadline_names_what_was_awaited_and_the_last_failure() {
        let error = until::<()>(Duration::from_millis(1), "a node", async || {
            Err(anyhow!("connection refused"))
        })
        .await
        .expect_err("never");
        let text = error.to_string();
        assert!(
            text.contains("a node") && text.contains("connection refused"),
            "{text}"
        );
    }
}
