//! Saves what doors have shown to this node, encrypted for their clubs. Otherwise a restart would lose
//! the last entries of a door that was destroyed or stolen before its next batch.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use dctrl_api::NodeClient;
use dctrl_auth::door_log;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{LogBatch, Passage, SiteId};
use prost::Message;

/// Showing an entry makes no block, so nothing wakes the worker.
const POLL: Duration = Duration::from_secs(2);

/// Replaces the file.
pub type Save = Box<dyn Fn(&[u8]) -> io::Result<()> + Send>;

/// The worker of a data custodian.
pub struct DoorEntryWorker {
    client: NodeClient,
    save: Save,
    /// From before this start.
    earlier: Vec<LogBatch>,
    /// What was saved last, once the earlier ones are taken back.
    saved: Option<Vec<(SiteId, Passage)>>,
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

fn sealed(state: &dyn StateRead, shown: &[(SiteId, Passage)]) -> Vec<LogBatch> {
    let mut by_door = BTreeMap::<_, Vec<Passage>>::new();
    for (site_id, it) in shown {
        by_door
            .entry((&it.machine_id, site_id))
            .or_default()
            .push(it.clone());
    }
    let mut all = Vec::new();
    for ((machine_id, site_id), entries) in by_door {
        let key = query::log_key(state, site_id).unwrap_or_default();
        let logs = door_log::seal(&key, machine_id, &entries).unwrap_or_default();
        all.extend(logs.into_iter().map(|log| LogBatch {
            machine_id: machine_id.clone(),
            site_id: site_id.clone(),
            time_ms: now_ms(),
            log: Some(log),
        }));
    }
    all
}

impl Worker for DoorEntryWorker {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let state = self.client.service.gateway().store.snapshot();
        let shown = query::shown_entries(&state, None);
        if self.saved.as_ref() != Some(&shown) {
            self.earlier = query::restore_batches(&state, std::mem::take(&mut self.earlier));
            if !shown.is_empty() {
                let now = sealed(&state, &shown);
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
