//! Tells the ledger what only this node knows: that it is ready for a vote, and whether it sees bitcoin.

use std::time::{Duration, Instant};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query;
use dctrl_proto::{
    roster::VOTERS_MIN,
    v1::{ChainSight, NodeReady, node_change::Kind},
};

use crate::incidents::is_about_bitcoin;

const POLL: Duration = Duration::from_secs(2);

/// A standby that may get a vote repeats its report this often.
const REPEAT: Duration = Duration::from_secs(60);

/// A backend that fails for a moment stops no sales.
const BLIND_AFTER: Duration = Duration::from_secs(15);

/// The worker.
pub struct Readiness {
    client: NodeClient,
    /// The disk from which the node speaks.
    instance: u64,
    started: Instant,
    /// The last report, and when it was ordered.
    reported: Option<(NodeReady, Instant)>,
    blind_since: Option<Instant>,
}

impl Readiness {
    /// Creates the worker for a node that runs on the disk `instance`.
    #[must_use]
    pub fn new(client: NodeClient, instance: u64) -> Self {
        Self {
            client,
            instance,
            started: Instant::now(),
            reported: None,
            blind_since: None,
        }
    }

    /// The report that is due from a standby.
    fn ready(&self, sees_bitcoin: bool) -> Option<NodeReady> {
        let gateway = self.client.service.gateway();
        let (state, live) = (gateway.store.snapshot(), (gateway.live)());
        let roster = query::roster(&state);
        roster
            .with_key(&gateway.identity.key)
            .filter(|own| own.is_standby && own.instance == self.instance)?;
        let heard = roster.all().filter(|one| {
            live.contacts
                .get(one.key())
                .is_some_and(|peer| peer.reachable)
        });
        let ready = NodeReady {
            roster_number: roster.number,
            instance: self.instance,
            hears: heard.map(|one| one.seat).collect(),
            sees_bitcoin,
        };
        let proposals = query::proposals(&state)
            .into_iter()
            .filter_map(|view| view.proposal?.change?.kind);
        let may_get_vote = roster.all().count() >= VOTERS_MIN
            || proposals
                .into_iter()
                .any(|kind| matches!(kind, Kind::SoleVoter(_)));
        let is_known = self
            .reported
            .as_ref()
            .is_some_and(|(last, at)| *last == ready && (!may_get_vote || at.elapsed() < REPEAT));
        (!is_known && !ready.hears.is_empty()).then_some(ready)
    }

    /// The report that is due from a voter whose access to bitcoin differs from the ledger's record.
    fn sight(&mut self, sees_bitcoin: bool) -> Option<ChainSight> {
        self.blind_since = (!sees_bitcoin).then(|| self.blind_since.unwrap_or_else(Instant::now));
        let gateway = self.client.service.gateway();
        let state = gateway.store.snapshot();
        let seat = query::seat_of(&state, &gateway.identity.key)
            .filter(|_| query::decided_genesis(&state).has_wallet())?;
        let is_blind = self
            .blind_since
            .is_some_and(|since| since.elapsed() >= BLIND_AFTER);
        // Just after a start, a backend has had no time to fail.
        let is_sure = is_blind || (sees_bitcoin && self.started.elapsed() >= 2 * POLL);
        (is_sure && query::is_blind(&state, seat) != is_blind).then_some(ChainSight { is_blind })
    }
}

impl Worker for Readiness {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let gateway = self.client.service.gateway();
        let live = (gateway.live)();
        let sees_bitcoin = !live.chain_backends.is_empty()
            && !live.alerts.iter().any(|alert| is_about_bitcoin(alert));
        context.block_on(async {
            if let Some(sight) = self.sight(sees_bitcoin) {
                self.client.act(&sight).await?;
            }
            if let Some(ready) = self.ready(sees_bitcoin) {
                self.client.act(&ready).await?;
                self.reported = Some((ready, Instant::now()));
            }
            Ok(Next::Pause(POLL))
        })
    }
}
