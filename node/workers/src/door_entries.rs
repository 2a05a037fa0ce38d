//! Saves what agents have shown to this node, encrypted for their clubs. Otherwise a restart would lose
//! the last entries of an agent that was destroyed or stolen before its next batch.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use dctrl_api::NodeClient;
use dctrl_auth::door_log;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{DoorEntries, LogBatch, MachineId, SiteId};
use prost::Message;

/// Showing an entry makes no block, so nothing wakes the worker.
const POLL: Duration = Duration::from_secs(2);

type Shown = BTreeMap<(MachineId, SiteId), DoorEntries>;

/// Replaces the file.
pub type Save = Box<dyn Fn(&[u8]) -> io::Result<()> + Send>;

/// The worker of a data custodian.
pub struct DoorEntryWorker {
    client: NodeClient,
    save: Save,
    /// From before this start.
    earlier: Vec<LogBatch>,
    /// What was saved last, once the earlier ones are taken back.
    saved: Option<Shown>,
}

impl DoorEntryWorker {
    /// `file` is what was last given to `save`.
    #[must_use]
    pub fn new(client: NodeClient, mut file: &[u8], save: Save) -> Self {
        let next =
            || (!file.is_empty()).then(|| LogBatch::decode_length_delimited(&mut file).ok())?;
        Self {
            earlier: std::iter::from_fn(next).collect(),
            client,
            save,
            saved: None,
        }
    }
}

/// What this node has been shown, by machine and site. A session that is running will be shown again.
fn shown(state: &dyn StateRead) -> Shown {
    let mut all = Shown::new();
    for (site_id, it) in query::shown_entries(state, None) {
        all.entry((it.machine_id.clone(), site_id))
            .or_default()
            .passages
            .push(it);
    }
    for (id, it) in query::shown_sessions(state, now_ms(), None) {
        if it.ended_ms > 0 {
            all.entry((id, it.site_id.clone()))
                .or_default()
                .sessions
                .push(it);
        }
    }
    all
}

fn sealed(state: &dyn StateRead, shown: Shown) -> Vec<LogBatch> {
    let mut all = Vec::new();
    for ((machine_id, site_id), mut entries) in shown {
        entries.machine_id = machine_id.clone();
        let key = query::log_key(state, &site_id).unwrap_or_default();
        let logs = door_log::seal(&key, &entries).unwrap_or_default();
        all.extend(logs.into_iter().map(|log| LogBatch {
            machine_id: machine_id.clone(),
            site_id: site_id.clone(),
            time_ms: now_ms(),
            log: Some(log),
            is_unbillable: false,
        }));
    }
    all
}

impl Worker for DoorEntryWorker {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let state = self.client.service.gateway().store.snapshot();
        let shown = shown(&state);
        if self.saved.as_ref() != Some(&shown) {
            self.earlier = query::restore_batches(&state, std::mem::take(&mut self.earlier));
            if !shown.is_empty() {
                let now = sealed(&state, shown.clone());
                let all = now.iter().chain(&self.earlier);
                (self.save)(&Vec::from_iter(
                    all.flat_map(Message::encode_length_delimited_to_vec),
                ))
                .map_err(|error| {
                    Error::Alert(format!("Doors' entries cannot be saved: {error}"))
                })?;
            }
            self.saved = Some(shown);
        }
        Ok(Next::Pause(POLL))
    }
}
