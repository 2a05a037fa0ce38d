//! Exchanges messages between this federation and its partners.
//!
//! A call and its answer each bring all that one ledger has to say to the other, with the proof. TLS
//! hides it from third parties; nothing is believed because of TLS. No sale waits for any of this.

mod exchange;

use std::{collections::BTreeMap, net::SocketAddr, sync::Arc};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Jobs, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_http::{Http, HttpError, mutual::Mutual};
use dctrl_ledger::query;
use dctrl_proto::v1::Partner;
use serde::Deserialize;
use tokio::time::timeout;

use exchange::Exchange;

/// The wait after the first call that has achieved nothing. It doubles with each, up to 8 s.
const RETRY_MS: u64 = 250;
const DOUBLED_MAX: u32 = 5;

/// The keys of `[partners]`.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Partners {
    /// Address and port; without it this node exchanges no messages with partners.
    pub listen: Option<SocketAddr>,
}

/// How calls to one partner have gone.
#[derive(Default)]
struct Attempts {
    /// Counts on until an endpoint does its work.
    endpoint: usize,
    failures: u32,
    retry_at_ms: u64,
    /// Our newest roster that it knows, by its own word.
    roster_known: u64,
}

/// The worker that calls partners for which messages are waiting. New blocks wake it.
pub struct PartnerCaller {
    exchange: Arc<Exchange>,
    /// By partner; `None` while a call is running.
    attempts: BTreeMap<String, Option<Attempts>>,
    calls: Jobs<(String, Attempts)>,
}

/// Answers partners' calls until `shutdown` ends. Also returns the worker that calls them.
///
/// # Errors
/// The address cannot be listened on.
pub fn open(
    listen: SocketAddr,
    client: NodeClient,
    shutdown: impl Future<Output = ()> + Send + 'static,
) -> Result<(Http, PartnerCaller), HttpError> {
    let tls = Mutual::new(&client.identity.seed(), &client.identity.public_key())?;
    let exchange = Arc::new(Exchange::new(client, tls.clone()));
    let caller = PartnerCaller {
        exchange: Arc::clone(&exchange),
        attempts: BTreeMap::new(),
        calls: Jobs::default(),
    };
    let http = tls.serve(
        listen,
        move |met| Arc::clone(&exchange).answer(met),
        shutdown,
    )?;
    tracing::info!(address = %http.address(), "listening for partners");
    Ok((http, caller))
}

impl Worker for PartnerCaller {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.call_due(context).await) })
    }
}

impl PartnerCaller {
    async fn call_due(&mut self, context: &Context) -> Next {
        let ended = self.calls.finished().into_iter();
        self.attempts
            .extend(ended.map(|(id, attempts)| (id, Some(attempts))));
        let client = &self.exchange.client;
        let partners = client.read(query::partners_of).await;
        let (mut later_ms, now) = (Vec::new(), now_ms());
        for (partner, turn_ms) in partners {
            let attempts = self.attempts.entry(partner.id.clone()).or_insert_with(|| {
                Some(Attempts {
                    endpoint: client.service.gateway().identity.index.into(),
                    ..Attempts::default()
                })
            });
            let due_ms = turn_ms
                .zip(attempts.as_ref())
                .map(|(at, attempts)| at.max(attempts.retry_at_ms));
            match attempts.take_if(|_| due_ms.is_some_and(|at| at <= now)) {
                Some(attempts) => self
                    .calls
                    .spawn(context, call(Arc::clone(&self.exchange), partner, attempts)),
                None => later_ms.extend(due_ms),
            }
        }
        Next::at(later_ms.into_iter().min(), now)
    }
}

/// A call has done its work when the ledger knows more messages to have arrived.
async fn call(
    exchange: Arc<Exchange>,
    partner: Partner,
    mut attempts: Attempts,
) -> (String, Attempts) {
    let endpoints = partner.card.clone().unwrap_or_default().endpoints;
    let endpoint = &endpoints[attempts.endpoint % endpoints.len()];
    let called = timeout(
        exchange::CALL_TIMEOUT,
        exchange.call(&partner, endpoint, &mut attempts.roster_known),
    )
    .await;
    let cluster = partner.cluster().to_vec();
    let acknowledged = exchange.client.read(move |state, _| {
        query::origin(state, &cluster, &[]).map_or(0, |(now, _)| now.acknowledged)
    });
    if acknowledged.await > partner.acknowledged {
        attempts.failures = 0;
        return (partner.id, attempts);
    }
    attempts.retry_at_ms = now_ms() + (RETRY_MS << attempts.failures.min(DOUBLED_MAX));
    (attempts.endpoint, attempts.failures) =
        (attempts.endpoint + 1, attempts.failures.saturating_add(1));
    if attempts.failures > DOUBLED_MAX && attempts.failures.is_power_of_two() {
        let why = match called {
            Ok(Ok(())) => "it acknowledges nothing".to_owned(),
            Ok(Err(refusal)) => refusal.to_string(),
            Err(_) => "no answer in time".to_owned(),
        };
        tracing::warn!(
            partner = partner.id,
            endpoint,
            why,
            attempts.failures,
            "partner messages do not arrive"
        );
    }
    (partner.id, attempts)
}
