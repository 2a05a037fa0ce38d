//! When to stop: SIGTERM from a service manager, Ctrl-C from a person.

use tokio::signal::unix::{Signal, SignalKind, signal};

/// Exit code of a process that was signalled twice, as a shell shows SIGINT.
const SIGNALLED_TWICE: u8 = 130;

/// Completes at the first SIGTERM or Ctrl-C. A second signal ends the process at once.
pub async fn shutdown() {
    // Both signals come from the same listeners: one that arrives while nobody listens is lost.
    let kinds = [SignalKind::terminate(), SignalKind::interrupt()];
    let [Ok(mut terminate), Ok(mut interrupt)] = kinds.map(signal) else {
        tracing::warn!("signals cannot be caught; the store survives being killed");
        return std::future::pending().await;
    };
    either(&mut terminate, &mut interrupt).await;
    tokio::spawn(async move {
        either(&mut terminate, &mut interrupt).await;
        tracing::warn!("told twice: ends at once; all that was acknowledged is on disk");
        crate::exit::now(SIGNALLED_TWICE);
    });
}

async fn either(one: &mut Signal, other: &mut Signal) {
    tokio::select! {
        _ = one.recv() => {}
        _ = other.recv() => {}
    }
}

#[cfg(test)]
mod tests {
    use std::{env, process::Command, thread, time::Duration};

    use signal_hook::{consts::SIGTERM, low_level::raise};
    use tokio::runtime::Runtime;

    use super::*;

    #[tokio::test]
    async fn a_signal_straight_after_the_first_is_not_lost() {
        const IS_CHILD: &str = "DCTRL_TEST_IS_CHILD";
        if env::var_os(IS_CHILD).is_some() {
            tokio::join!(shutdown(), async { raise(SIGTERM).unwrap() });
            // Another thread sees the second signal delivered before this one runs any task.
            let second = async {
                let mut heard = signal(SignalKind::terminate()).unwrap();
                raise(SIGTERM).unwrap();
                heard.recv().await
            };
            let other = thread::spawn(|| Runtime::new().unwrap().block_on(second));
            other.join().unwrap();
            return tokio::time::sleep(Duration::from_secs(10)).await;
        }
        let ended = Command::new(env::current_exe().unwrap())
            .arg("signals::tests::a_signal_straight_after")
            .env(IS_CHILD, "1")
            .output()
            .unwrap();
        assert_eq!(ended.status.code(), Some(SIGNALLED_TWICE.into()));
    }
}
