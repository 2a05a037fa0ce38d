//! Asks the other nodes to accept this node's new disk.
//!
//! A node whose disk is not the one that the roster names makes no events (`disk` says why), so it
//! entrusts a signed `node.renew` to the others, one after the other, until the roster names its
//! disk. If a later disk has replaced this one, the node reports that and only follows. If the
//! roster names this disk but it turns out to have been rolled back, it first gets a new instance
//! number.

use std::{
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use bytes::Bytes;
use dctrl_api::{Ousted, Progress};
use dctrl_auth::Identity;
use dctrl_host::clock;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{NodeRenew, NodeRoster, RosterNode};
use dctrl_store::Store;
use prost::Message;
use tokio::{sync::watch, time::sleep};

use crate::{
    disk::{Disk, DiskError},
    pipeline::PipelineHandle,
};

/// Between two requests: each reaches another node, and takes effect within a
/// second if the federation works.
const ASK_EVERY: Duration = Duration::from_secs(3);
/// How long a request can be ordered, milliseconds.
const EXPIRY_MS: u64 = 60_000;
/// Rosters read from the state at once.
const ROSTERS_PER_PAGE: usize = 100;

/// Waits for the next check of the roster. Returns true if there is none, because the
/// pipeline has ended.
async fn next_check(waits: bool, progress: &mut watch::Receiver<Progress>) -> bool {
    if !waits && progress.changed().await.is_err() {
        return true;
    }
    sleep(ASK_EVERY).await;
    false
}

/// How this node's disk stands to the roster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DiskStatus {
    /// The node is in no roster.
    Stranger,
    /// It was in an earlier one.
    Retired,
    /// The roster names this disk.
    Seated,
    /// The roster names the one before, at this incarnation.
    Waits(u32),
    /// The roster names one that came after it.
    Superseded,
}

/// The task that requests the renewal.
#[derive(Clone)]
pub struct Renewal {
    /// The store.
    pub store: Store,
    /// Where the request is submitted.
    pub pipeline: PipelineHandle,
    /// The node's key.
    pub identity: Arc<Identity>,
    /// The federation's id.
    pub cluster: [u8; 32],
    /// The files that identify this disk.
    pub disk: Disk,
    /// The number of the disk.
    pub instance: u64,
    /// Where the status learns that the node has lost its place.
    pub ousted: Arc<Mutex<Option<Ousted>>>,
}

impl Renewal {
    /// Checks the roster after every block, and asks while that is needed.
    pub async fn run(mut self, mut progress: watch::Receiver<Progress>) {
        let set_back = self.pipeline.set_back();
        let mut before = None;
        loop {
            let disk_status = disk_status(
                &self.store.snapshot(),
                &self.identity.public_key(),
                self.instance,
            );
            if before.replace(disk_status) != Some(disk_status) {
                self.log_status(disk_status);
                *self.ousted.lock().unwrap_or_else(PoisonError::into_inner) = match disk_status {
                    DiskStatus::Superseded => Some(Ousted::ByCopy),
                    DiskStatus::Retired => Some(Ousted::Retired),
                    _ => None,
                };
            }
            let waits = matches!(disk_status, DiskStatus::Waits(_));
            if let DiskStatus::Waits(incarnation) = disk_status {
                self.ask(incarnation.saturating_add(1));
            }
            let ended = tokio::select! {
                () = set_back.notified() => self.become_another().await,
                ended = next_check(waits, &mut progress) => ended,
            };
            if ended {
                return;
            }
        }
    }

    /// The disk is noted as another one before anything is said from it; whether
    /// that failed.
    async fn become_another(&mut self) -> bool {
        let (disk, pipeline) = (self.disk.clone(), self.pipeline.clone());
        let became = tokio::task::spawn_blocking(move || {
            let instance = disk.become_another()?;
            pipeline.speak_from(instance);
            Ok::<_, DiskError>(instance)
        });
        match became.await {
            Ok(Ok(instance)) => {
                self.instance = instance;
                false
            }
            Ok(Err(error)) => {
                tracing::error!(%error, "the node stays silent");
                true
            }
            // The process ends.
            Err(_) => true,
        }
    }

    fn ask(&self, incarnation: u32) {
        let renew = NodeRenew {
            incarnation,
            instance: self.instance,
        };
        let action = self.identity.sign_action(
            &self.cluster,
            dctrl_auth::fresh_request_id(),
            clock::now_ms() + EXPIRY_MS,
            &renew,
        );
        let action = Bytes::from(action.encode_to_vec());
        let roster = query::roster(&self.store.snapshot());
        if roster
            .with_key(&self.identity.public_key())
            .is_none_or(|own| !own.is_standby)
        {
            self.pipeline.entrust(action);
        } else if let Err(refusal) = self.pipeline.submit(action) {
            // A standby forwards it like any other action.
            tracing::debug!(%refusal, "the request to speak from this disk is repeated later");
        }
    }

    fn log_status(&self, disk_status: DiskStatus) {
        let instance = self.instance;
        match disk_status {
            DiskStatus::Stranger => tracing::info!("the node is in no roster and follows"),
            DiskStatus::Seated => tracing::info!(instance, "the roster names this node's disk"),
            DiskStatus::Waits(_) => tracing::warn!(
                instance,
                "the roster names another disk of this node; the others are asked to let this \
                 one speak"
            ),
            // These are incidents.
            DiskStatus::Superseded | DiskStatus::Retired => {}
        }
    }
}

fn disk_status(state: &dyn StateRead, key: &[u8], instance: u64) -> DiskStatus {
    let present = query::roster(state);
    let Some(own) = present.with_key(key) else {
        let was_in = has_been_named(state, |node| node.key() == key);
        return if was_in {
            DiskStatus::Retired
        } else {
            DiskStatus::Stranger
        };
    };
    if own.instance == instance {
        return DiskStatus::Seated;
    }
    if has_been_named(state, |node| {
        node.seat == own.seat && node.instance == instance
    }) {
        DiskStatus::Superseded
    } else {
        DiskStatus::Waits(own.incarnation)
    }
}

/// Whether an earlier roster names such a node.
fn has_been_named(state: &dyn StateRead, fits: impl Fn(&RosterNode) -> bool) -> bool {
    let mut after = String::new();
    loop {
        let Ok(page) = query::rosters(state, ROSTERS_PER_PAGE, &after) else {
            return false;
        };
        let mut nodes = page.rows.iter().flat_map(NodeRoster::all);
        if nodes.any(&fits) {
            return true;
        }
        if page.next.is_empty() {
            return false;
        }
        after = page.next;
    }
}
