//! The supervisor of a container: it starts it, monitors it, and starts it again.
//!
//! The engine itself restarts nothing, so that every death is counted. A container that died is
//! started again rather than made anew, which keeps its log.

mod engine;
mod jobs;
mod sandbox;
mod stock;

use std::{
    convert::Infallible,
    net::{IpAddr, SocketAddr},
    time::Instant,
};

use axum::http::StatusCode;
use bollard::models::{ContainerInspectResponse, ContainerState};
use tokio::time::sleep;

pub(crate) use self::engine::Engine;
use self::engine::Trouble;
use crate::runtimes::{
    Health, Sandbox,
    addon::Addon,
    limits::{POLL_INTERVAL, POLL_INTERVAL_SHORT, STRIKES_MAX, WARM_UP},
    proxy,
};

/// Until it is dismissed. What is unwanted then goes by the next supervisor, or by the sweep.
pub(crate) async fn keep(engine: &Engine, addon: &Addon) {
    let keeping = async {
        loop {
            engine.reached(addon).await;
            let Err(trouble) = run(engine, addon).await;
            addon.set_pages(None);
            // An engine that goes down takes its containers along, which is not their fault.
            if engine.probe().await {
                addon.fail(&trouble.to_string()).await;
            }
        }
    };
    tokio::select! {
        _ = addon.dismissed() => addon.set_pages(None),
        () = keeping => {}
    }
}

/// One run, from its start or adoption to what ended it.
async fn run(engine: &Engine, addon: &Addon) -> Result<Infallible, Trouble> {
    let Sandbox::Container {
        image,
        port,
        health_path,
        ..
    } = &addon.spec.sandbox
    else {
        return Err(Trouble::Gone);
    };
    addon.starting("It is being started.");
    engine.provide(addon, image).await?;
    let (began, mut warm, mut strikes, mut pause) = (Instant::now(), false, 0, POLL_INTERVAL_SHORT);
    loop {
        sleep(pause).await;
        let found = engine.inspect(addon).await?.ok_or(Trouble::Gone)?;
        alive(found.state.as_ref())?;
        let pages = address(&found).filter(|_| *port != 0);
        let pages = pages.map(|address| SocketAddr::new(address, *port));
        addon.set_pages(pages);
        let answer = match pages {
            _ if health_path.is_empty() => Some(StatusCode::OK),
            Some(pages) => proxy::check(pages, health_path).await,
            None => None,
        };
        let waking = answer.is_none_or(|status| status == StatusCode::SERVICE_UNAVAILABLE);
        if answer.is_some_and(|status| status.is_success() || status.is_redirection()) {
            addon.set_health(Health::Healthy, "It runs.");
            (warm, strikes, pause) = (true, 0, POLL_INTERVAL);
        } else if waking && !warm && began.elapsed() < WARM_UP {
            addon.starting("It runs, and has not yet passed its health check.");
        } else {
            strikes += 1;
            if strikes == STRIKES_MAX {
                let trouble = answer.map_or(Trouble::Deaf, Trouble::Sick);
                addon.set_health(Health::Failing, &trouble.to_string());
                engine.halt(&addon.stem).await?;
                return Err(trouble);
            }
        }
    }
}

fn alive(state: Option<&ContainerState>) -> Result<(), Trouble> {
    match state.ok_or(Trouble::Gone)? {
        state if state.running == Some(true) => Ok(()),
        state if state.oom_killed == Some(true) => Err(Trouble::Memory),
        state => Err(Trouble::Died(state.exit_code.unwrap_or(-1))),
    }
}

fn address(container: &ContainerInspectResponse) -> Option<IpAddr> {
    let networks = container.network_settings.as_ref()?.networks.as_ref()?;
    let mut addresses = networks.values().filter_map(|it| it.ip_address.as_ref());
    addresses.find_map(|address| address.parse().ok())
}
