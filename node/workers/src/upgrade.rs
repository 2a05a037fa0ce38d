//! Moves the federation to the newest protocol version, so that installing a release approves it.
//!
//! [`query::UpgradeReadiness`] decides when to announce that this node is ready, and when to approve.

use std::time::{Duration, Instant};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::{
    protocol_version::{NEWEST, OLDEST, approval},
    v1::{NodeUpgrade, TokenRevoke},
};
use dctrl_ui::t;

const POLL: Duration = Duration::from_secs(1);

/// The wait after a backup has failed.
const BACKUP_RETRY: Duration = Duration::from_secs(10 * 60);

const BACKUP_INCIDENT: &str = "backup-before-upgrade";

/// Writes a backup of the whole node, or says why it cannot.
pub type BackUp = Box<dyn Fn() -> Result<(), String> + Send>;

/// What this node has to do next.
enum Due {
    Announce(TokenRevoke),
    Approve { is_sole_voter: bool },
}

/// The worker.
pub struct Upgrader {
    client: NodeClient,
    back_up: BackUp,
    incidents: Health,
    has_backup: bool,
    backup_failed: Option<Instant>,
}

impl Upgrader {
    /// Creates the worker. A sole voter approves only after `back_up` has succeeded.
    #[must_use]
    pub fn new(client: NodeClient, back_up: BackUp, incidents: Health) -> Self {
        Self {
            client,
            back_up,
            incidents,
            has_backup: false,
            backup_failed: None,
        }
    }

    fn due(&self) -> Option<Due> {
        let gateway = self.client.service.gateway();
        let state = gateway.store.snapshot();
        if query::meta(&state).rules != OLDEST {
            self.incidents.clear(BACKUP_INCIDENT);
            return None;
        }
        let roster = query::roster(&state);
        let own = roster.with_key(&gateway.identity.key)?;
        let readiness = query::upgrade_readiness(&state, NEWEST);
        if let Some(announcement) = readiness.announcement(own.seat, now_ms()) {
            return Some(Due::Announce(announcement));
        }
        // An approval never expires, and the ledger counts again after a change of nodes.
        let has_approved = query::upgrades(&state)
            .iter()
            .any(|it| it.rules == NEWEST && it.approved_by.contains(&own.seat));
        let is_sole_voter = roster.nodes.len() == 1;
        (!own.is_standby && !has_approved && readiness.waits_for().is_empty())
            .then_some(Due::Approve { is_sole_voter })
    }

    /// Makes the backup unless there is one, and returns whether there is.
    fn ensure_backup(&mut self) -> bool {
        let may_try = (self.backup_failed).is_none_or(|at| at.elapsed() >= BACKUP_RETRY);
        if !self.has_backup && may_try {
            let failure = (self.back_up)().err();
            self.has_backup = failure.is_none();
            self.backup_failed = failure.is_some().then(Instant::now);
            let text = failure.map(|why| t!("recorded-incident-backup-before-upgrade", why = why));
            self.incidents.set(BACKUP_INCIDENT, text);
        }
        self.has_backup
    }
}

impl Worker for Upgrader {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let due = self.due();
        if matches!(
            due,
            Some(Due::Approve {
                is_sole_voter: true
            })
        ) && !self.ensure_backup()
        {
            return Ok(Next::Pause(POLL));
        }
        let client = &self.client;
        context.block_on(async {
            match due {
                Some(Due::Announce(announcement)) => client.act(&announcement).await?,
                Some(Due::Approve { .. }) => {
                    let (service, upgrade) = (&client.service, NodeUpgrade { rules: NEWEST });
                    service
                        .act_with_id(&client.identity, approval(NEWEST), &upgrade)
                        .await?;
                }
                None => {}
            }
            Ok(Next::Pause(POLL))
        })
    }
}
