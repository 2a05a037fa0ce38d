//! The sandboxs as a node uses them: without any, with a real Docker Engine, and with a real QEMU.
//!
//! The tests with real programs are skipped, and say so, if `DCTRL_DOCKER` or
//! `DCTRL_MICROVM` is not set: not every machine lets an engine run.

mod bare;
mod docker;
mod qemu;
mod registry;

use crate::fixtures;

use std::time::{Duration, Instant};

use dctrl_hosting::runtimes::{Condition, Health, Runtimes, Sandbox, Spec};

const TIMEOUT: Duration = Duration::from_secs(120);

/// Asks until there is an answer; an error is what was seen instead.
async fn eventually<T>(mut ask: impl AsyncFnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        match ask().await {
            Ok(answer) => return answer,
            Err(seen) => assert!(began.elapsed() < TIMEOUT, "still {seen}"),
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

async fn until(runtimes: &Runtimes, name: &str, holds: impl Fn(&Condition) -> bool) -> Condition {
    eventually(async || {
        let condition = runtimes.conditions().remove(name).unwrap();
        let seen = format!("{name}: {condition:?}");
        Some(condition).filter(&holds).ok_or(seen)
    })
    .await
}

async fn becomes(runtimes: &Runtimes, name: &str, health: Health) -> Condition {
    until(runtimes, name, |it| it.health == health).await
}

/// A container that runs `script`; `pages` are its port and the path of its health check.
fn container(name: &str, image: &str, script: &str, pages: (u16, &str), network: bool) -> Spec {
    Spec {
        name: name.to_owned(),
        revision: 1,
        memory_mib: 32,
        cpu_percent: 20,
        sandbox: Sandbox::Container {
            image: image.to_owned(),
            command: ["sh", "-c", script].map(String::from).into(),
            environment: vec!["GREETING=good day".to_owned()],
            port: pages.0,
            health_path: pages.1.to_owned(),
            network,
        },
    }
}

fn plain(name: &str, image: &str, script: &str) -> Spec {
    container(name, image, script, (0, ""), false)
}
