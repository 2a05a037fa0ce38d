//! `/metrics`, for Prometheus.

use std::sync::Arc;

use axum::{Router, routing::get};
use dctrl_host::clock::now_ms;
use dctrl_ledger::{StateRead, audience::Reader, query};
use dctrl_proto::v1::{MachineId, Reading};
use dctrl_telemetry::{Figures, Journal, METRICS_TYPE, Sink};

use crate::{Hosting, runtimes::Health};

/// For a peer that was never heard.
const DAY_MS: u64 = 86_400_000;

/// The route that Prometheus scrapes.
pub fn router(hosting: Arc<Hosting>, sink: Option<Sink>) -> Router {
    let scrape = get(move || async move {
        let figures = figures(&hosting, sink.as_ref()).await;
        (
            [("content-type", METRICS_TYPE)],
            dctrl_telemetry::metrics(&figures),
        )
    });
    Router::new().route("/metrics", scrape)
}

async fn figures(hosting: &Hosting, sink: Option<&Sink>) -> Figures {
    let service = &hosting.parts.service;
    let (live, progress) = (
        (service.gateway().live)(),
        *service.gateway().progress.borrow(),
    );
    let known = live.clone();
    let addons = hosting.parts.runtimes.conditions().into_iter();
    Figures {
        applied_height: progress.applied_height,
        final_height: progress.final_height,
        round: live.round,
        pool: live.pool.into(),
        undecided_events: live.undecided_events.into(),
        alerts: live.alerts.len() as u64,
        peers: live
            .peers
            .into_iter()
            .map(|one| {
                (
                    one.name,
                    one.forked,
                    one.last_heard_ms_ago.min(DAY_MS) / 1000,
                )
            })
            .collect(),
        actor_lag_ms: live
            .actors
            .into_iter()
            .map(|one| (one.name, one.lag_ms))
            .collect(),
        addons: addons
            .map(|(name, it)| {
                (
                    name,
                    matches!(it.health, Health::Healthy),
                    it.restarts.into(),
                )
            })
            .collect(),
        file_bytes: hosting.shelf_bytes().await.unwrap_or_default(),
        log: Journal::global().counts(),
        sink: sink.map(Sink::status),
        ..service
            .read_state(move |state| Ok(machines(state, &known)))
            .await
            .unwrap_or_default()
    }
}

fn machines(state: &dyn StateRead, live: &dctrl_api::LiveStatus) -> Figures {
    let (mut figures, mut after) = (Figures::default(), String::new());
    loop {
        let mut page = query::machines(
            state,
            &Reader::Officer,
            query::PAGE_ROWS_MAX,
            &after,
            &MachineId::NONE,
            now_ms(),
        );
        live.complete(&mut page.rows);
        for view in page.rows {
            let (sells, id) = (view.sells(), view.machine.unwrap_or_default().id);
            figures.stock.extend(
                view.slots
                    .into_iter()
                    .map(|one| (id.to_string(), one.slot, one.stock.into())),
            );
            figures.readings.extend(
                view.condition
                    .unwrap_or_default()
                    .readings
                    .into_iter()
                    .map(|one| (id.to_string(), one.sensor.clone(), in_its_unit(&one))),
            );
            if sells {
                figures
                    .machines
                    .push((id.into(), view.not_sellable.is_empty()));
            }
        }
        if page.next.is_empty() {
            return figures;
        }
        after = page.next;
    }
}

/// Such as 4.5 for 4500 with three decimal places.
fn in_its_unit(reading: &Reading) -> f64 {
    reading.value as f64 / 10_f64.powf(reading.decimals.into())
}
