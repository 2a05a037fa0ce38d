//! The incidents of machines: finds them in the ledger, and has it tell people of those that last.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::{Duration, Instant},
};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{Incident, MachineAlert, MachineId};
use dctrl_ui::t;

use super::{Board, quiet_after};

/// Pause between two searches, each of which reads all machines.
const POLL: Duration = Duration::from_secs(3);

/// What is wrong with the machines.
#[derive(Clone, Debug, Default)]
pub(super) struct Found {
    /// A sentence for each trouble.
    pub(super) alerts: Vec<String>,
    /// Each trouble and waiting payout, and whether the ledger has nobody to tell of it.
    pub(super) incidents: Vec<(Incident, bool)>,
    /// The machines whose troubles this node's operator would not hear of either.
    pub(super) unheard: Vec<String>,
}

/// Since when each of some things has been the case without a break.
struct Lasting<K>(BTreeMap<K, Instant>);

impl<K: Ord> Lasting<K> {
    fn update(&mut self, present: impl Iterator<Item = K>, now: Instant) {
        let since = |key| {
            let since = self.0.get(&key).copied().unwrap_or(now);
            (key, since)
        };
        self.0 = present.map(since).collect();
    }

    fn age(&self, key: &K, now: Instant) -> Duration {
        self.0.get(key).map_or(Duration::ZERO, |since| now - *since)
    }
}

/// The worker.
pub struct MachineWatch {
    client: NodeClient,
    board: Board,
    after: Duration,
    has_mail_server: bool,
    untold: Lasting<(MachineId, String)>,
    never_heard: Lasting<MachineId>,
}

/// What one search reads.
struct Snapshot {
    troubles: Vec<query::Trouble>,
    untold: Vec<MachineAlert>,
    payouts: Vec<String>,
    /// The enabled machines for which the ledger has no email address and no chat.
    without_listener: BTreeSet<MachineId>,
    /// Those that it could only email about, while no other node could send that.
    without_sender: BTreeSet<MachineId>,
    silent_max: Duration,
}

fn read(state: &dyn StateRead) -> Snapshot {
    let troubles = query::troubles(state, dctrl_host::clock::now_ms());
    let roster = query::roster(state);
    let is_alone = roster.nodes.len() + roster.standbys.len() == 1;
    let (mut without_listener, mut without_sender) = (BTreeSet::new(), BTreeSet::new());
    let mut by_site = BTreeMap::new();
    for machine in query::listening_machines(state).filter(|it| it.enabled) {
        let ways = by_site.entry(machine.site).or_insert_with_key(|site| {
            [query::emails_incidents, query::posts_incidents].map(|has| has(state, site))
        });
        match *ways {
            [false, false] => without_listener.insert(machine.id),
            [true, false] if is_alone => without_sender.insert(machine.id),
            _ => false,
        };
    }
    let policy = query::decided_genesis(state).policy.unwrap_or_default();
    Snapshot {
        untold: query::untold(state, &troubles),
        payouts: query::unheard_payouts(state),
        silent_max: Duration::from_millis(policy.heartbeat_ms_max.into()),
        troubles,
        without_listener,
        without_sender,
    }
}

impl MachineWatch {
    /// People are told of what has lasted for `after`.
    #[must_use]
    pub fn new(client: NodeClient, board: Board, after: Duration, has_mail_server: bool) -> Self {
        Self {
            client,
            board,
            after,
            has_mail_server,
            untold: Lasting(BTreeMap::new()),
            never_heard: Lasting(BTreeMap::new()),
        }
    }

    /// Updates the board, and returns the alerts that are due.
    fn review(&mut self, mut seen: Snapshot, now: Instant) -> Vec<MachineAlert> {
        // During a halt every machine looks silent, and nobody can be told.
        if self.board.halt().is_some() {
            seen.troubles.retain(|it| it.id != "down");
            seen.untold.clear();
        }
        let key = |it: &query::Trouble| (it.machine_id.clone(), it.id.clone());
        let present = BTreeSet::from_iter(seen.troubles.iter().map(key));
        let new = seen.troubles.iter().filter(|it| it.is_new_machine);
        (self.never_heard).update(new.map(|it| it.machine_id.clone()), now);
        // A machine that has only just been registered has its time to speak.
        seen.troubles.retain(|it| {
            !it.is_new_machine || self.never_heard.age(&it.machine_id, now) >= seen.silent_max
        });
        let shown = BTreeSet::from_iter(seen.troubles.iter().map(key));
        let found = self.found(&seen);
        let before = std::mem::replace(&mut self.board.lock().machines, found.clone());
        let before = BTreeSet::from_iter(before.alerts);
        for alert in found.alerts.iter().filter(|it| !before.contains(*it)) {
            tracing::warn!("{alert}");
        }
        let key = |it: &MachineAlert| (it.machine_id.clone(), it.incident.clone());
        self.untold.update(seen.untold.iter().map(key), now);
        seen.untold.retain(|alert| {
            let (key, age) = (key(alert), self.untold.age(&key(alert), now));
            match present.contains(&key) {
                true => shown.contains(&key) && age >= self.after,
                false => age >= quiet_after(self.after),
            }
        });
        seen.untold
    }

    fn found(&self, seen: &Snapshot) -> Found {
        let incident = |id, text| Incident {
            id,
            text,
            ..Incident::default()
        };
        let troubles = seen.troubles.iter().map(|it| {
            let id = format!("machine/{}/{}", it.machine_id, it.id);
            let is_unheard = seen.without_listener.contains(&it.machine_id);
            (incident(id, it.text.clone()), is_unheard)
        });
        let payouts = seen.payouts.iter().map(|id| {
            let text = t!("recorded-incident-payout-unheard", id = id);
            (incident(format!("payout/{id}"), text), true)
        });
        let unheard = seen.without_listener.union(&seen.without_sender);
        let unheard = unheard.filter(|_| !self.has_mail_server);
        Found {
            alerts: seen.troubles.iter().map(|it| it.text.clone()).collect(),
            incidents: troubles.chain(payouts).collect(),
            unheard: unheard.map(ToString::to_string).collect(),
        }
    }
}

impl Worker for MachineWatch {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let Some(seen) = self.client.read(|state, _| Some(read(state))).await else {
                return Ok(Next::Pause(POLL));
            };
            for alert in self.review(seen, Instant::now()) {
                // Another node may have been quicker, and a standby has no say.
                match self.client.act(&alert).await {
                    Ok(()) => {}
                    Err(refusal) if refusal.rule == "machine.alert" => {}
                    Err(_) => break,
                }
            }
            Ok(Next::Pause(POLL))
        })
    }
}
