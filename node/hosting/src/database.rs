//! Exports machines' events from the node's blocks to the operator's database.

use std::{io, path::Path, sync::Arc};

use dctrl_api::Gateway;
use dctrl_proto::v1::{BusBody, bus_body::Event as BusEvent};
use dctrl_store::{Store, StoreError};
use dctrl_telemetry::{Database, Event, Events, Journal, Sink, SinkError};
use prost::Message;
use serde_json::json;

const BATCH: usize = 256;

/// Starts writing to the database, if the settings name one. The gateway's status then shows
/// its problems.
///
/// # Errors
/// If the settings are wrong.
pub fn start(
    settings: &Database,
    log: &Path,
    gateway: &mut Gateway,
) -> Result<Option<Sink>, SinkError> {
    if settings.url.is_none() {
        return Ok(None);
    }
    let (store, live) = (gateway.store.clone(), Arc::clone(&gateway.live));
    let events = Arc::new(move |after| events(&store, after));
    let sink = Sink::start(
        settings.clone(),
        gateway.identity.name.clone(),
        Journal::global().clone(),
        events,
        log.to_owned(),
    )?;
    let asked = sink.clone();
    gateway.live = Arc::new(move || {
        let mut status = live();
        // Why is in the log: strangers read alerts.
        status.alerts.extend(asked.status().trouble.map(|_| {
            "The database takes no events and lines; they wait. `dctrl logs database` says why."
                .to_owned()
        }));
        status
    });
    Ok(Some(sink))
}

fn events(store: &Store, after: (u64, u32)) -> io::Result<Events> {
    let read = match store.snapshot().frames(after, &[], BATCH) {
        Err(StoreError::Pruned { first }) => {
            return Ok(Events {
                events: Vec::new(),
                through: (first - 1, u32::MAX),
                lost_blocks: (first - 1).saturating_sub(after.0).max(1),
            });
        }
        read => read.map_err(io::Error::other)?,
    };
    let (mut events, mut through) = (Vec::new(), after.max((read.covered_height, u32::MAX)));
    for frame in &read.frames {
        let body = BusBody::decode(frame.body.as_slice())?;
        through = through.max((body.height, body.sub_index));
        events.extend(event(body));
    }
    Ok(Events {
        events,
        through,
        lost_blocks: 0,
    })
}

/// Without who has bought or entered: a database forgets nobody.
fn event(body: BusBody) -> Option<Event> {
    let (machine, kind, value, said) = match body.event? {
        BusEvent::Report(it) => {
            let it = it.report?;
            (
                it.machine_id,
                it.sensor,
                Some(it.value),
                json!({"alarm": it.alarm, "words": it.words, "observed_at_ms": it.observed_at_ms}),
            )
        }
        BusEvent::Vend(it) => {
            let it = it.vend?;
            let said = json!({"state": it.state().as_str_name(), "slot": it.slot, "product": it.product_id});
            (
                it.machine_id,
                "vend".to_owned(),
                it.price_sats.0.try_into().ok(),
                said,
            )
        }
        BusEvent::Slot(it) => {
            let it = it.slot?;
            (
                it.machine_id,
                "stock".to_owned(),
                Some(it.stock.into()),
                json!({"slot": it.slot, "product": it.product_id, "capacity": it.capacity}),
            )
        }
        BusEvent::Machine(it) => {
            let it = it.machine?;
            (
                it.id,
                "ready".to_owned(),
                Some(it.ready.into()),
                json!({"detail": it.detail}),
            )
        }
        _ => return None,
    };
    Some(Event {
        height: body.height,
        sub_index: body.sub_index,
        time_ms: body.time_ms,
        topic: body.topic,
        machine: machine.into(),
        kind,
        value,
        body: said.to_string(),
    })
}
