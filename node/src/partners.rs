//! Carries letters between this federation and its partners.
//!
//! A call and its answer each bring all that one ledger has to say to the other, with the proof. TLS
//! keeps it from third parties; nothing is believed because of it. No sale waits for any of this.

mod exchange;

use std::{collections::BTreeMap, net::SocketAddr, sync::Arc, time::Duration};

use dctrl_api::NodeClient;
use dctrl_engine::admission::wall_clock_ms;
use dctrl_http::{HttpError, mutual::Mutual};
use dctrl_ledger::query;
use dctrl_proto::v1::Partner;
use serde::Deserialize;
use tokio::{
    sync::watch,
    task::JoinSet,
    time::{sleep, timeout},
};

use crate::pages::Open;
use exchange::Carrier;

/// Between two looks at the state.
const PAUSE: Duration = Duration::from_millis(100);
/// After the first call that has led nowhere. It doubles with each, up to 8 s.
const REST_MS: u64 = 250;
const DOUBLED_MAX: u32 = 5;

/// The keys of `[partners]`.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Partners {
    /// Address and port; without it this node carries no letters.
    pub listen: Option<SocketAddr>,
}

/// How calls to one partner have gone.
#[derive(Default)]
struct Line {
    /// Counts on until an endpoint does its work.
    endpoint: usize,
    failures: u32,
    rest_until_ms: u64,
    /// Our newest roster that it knows, by its own word.
    roster_known: u64,
}

pub(crate) fn open(listen: SocketAddr, client: NodeClient) -> Result<Open, HttpError> {
    let tls = Mutual::new(&client.identity.seed(), &client.identity.public_key())?;
    let carrier = Arc::new(Carrier::new(client, tls.clone()));
    let (stop, mut stopped) = watch::channel(false);
    let calling = Arc::clone(&carrier);
    let calls = async move {
        tokio::select! {
            () = call(calling) => {}
            _ = stopped.changed() => {}
        }
    };
    let http = tls.serve(listen, move |met| Arc::clone(&carrier).answer(met), calls)?;
    tracing::info!(address = %http.address(), "partners are listened to");
    Ok(Open {
        name: "partners",
        http,
        stop,
    })
}

async fn call(carrier: Arc<Carrier>) {
    let mut progress = carrier.client.service.gateway().progress.clone();
    // A line is missing while a call is on it.
    let (mut lines, mut calls) = (BTreeMap::<String, Option<Line>>::new(), JoinSet::new());
    loop {
        while let Some(Ok((id, line))) = calls.try_join_next() {
            lines.insert(id, Some(line));
        }
        progress.mark_unchanged();
        let all = carrier.client.read(query::partners_of).await;
        if all.iter().all(|(_, turn_ms)| turn_ms.is_none()) && progress.changed().await.is_err() {
            return;
        }
        for (partner, turn_ms) in all {
            let line = lines.entry(partner.id.clone()).or_insert_with(|| {
                let endpoint = carrier.client.service.gateway().facts.index.into();
                Some(Line {
                    endpoint,
                    ..Line::default()
                })
            });
            let is_due = |line: &mut Line| {
                turn_ms.is_some_and(|turn_ms| turn_ms.max(line.rest_until_ms) <= wall_clock_ms())
            };
            if let Some(line) = line.take_if(is_due) {
                calls.spawn(once(Arc::clone(&carrier), partner, line));
            }
        }
        sleep(PAUSE).await;
    }
}

/// A call has done its work when the ledger knows more letters to have arrived.
async fn once(carrier: Arc<Carrier>, partner: Partner, mut line: Line) -> (String, Line) {
    let endpoints = partner.card.clone().unwrap_or_default().endpoints;
    let endpoint = &endpoints[line.endpoint % endpoints.len()];
    let called = timeout(
        exchange::PATIENCE,
        carrier.call(&partner, endpoint, &mut line.roster_known),
    )
    .await;
    let cluster = partner.cluster().to_vec();
    let acknowledged = carrier.client.read(move |state, _| {
        query::origin(state, &cluster, &[]).map_or(0, |(now, _)| now.acknowledged)
    });
    if acknowledged.await > partner.acknowledged {
        line.failures = 0;
        return (partner.id, line);
    }
    line.rest_until_ms = wall_clock_ms() + (REST_MS << line.failures.min(DOUBLED_MAX));
    (line.endpoint, line.failures) = (line.endpoint + 1, line.failures.saturating_add(1));
    if line.failures > DOUBLED_MAX && line.failures.is_power_of_two() {
        let why = match called {
            Ok(Ok(())) => "it acknowledges nothing".to_owned(),
            Ok(Err(refusal)) => refusal.to_string(),
            Err(_) => "no answer in time".to_owned(),
        };
        tracing::warn!(
            partner = partner.id,
            endpoint,
            why,
            line.failures,
            "letters do not arrive"
        );
    }
    (partner.id, line)
}
