//! Fetches the files that this node should store, and deletes those that nothing refers to.

use std::{
    collections::BTreeSet,
    sync::Arc,
    time::{Duration, Instant},
};

use dctrl_api::{Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_client::follow::{Federation, RpcClient};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::{clock::now_ms, settings::Detours};
use dctrl_ledger::{StateRead, query};
use dctrl_proto::{
    program::digest as sha256,
    v1::{SiteFile, TopicCursor},
};
use tokio::task::{JoinHandle, spawn_blocking};

use crate::{Fetch, Hosting, blobs::Shelf};

/// In addition to the node that has taken a file.
const COPIES: usize = 2;
/// For how long a node sends a file before its speed is judged.
const TRIAL: Duration = Duration::from_secs(10);
/// A node that would need longer is set aside until the others have been tried.
const FILE_TIME_GOOD: Duration = Duration::from_secs(600);
/// The slowest line that brings a file, in bytes a second.
const RATE_MIN: f64 = 2_000.0;
/// The shortest time between two rounds.
const PAUSE: Duration = Duration::from_secs(1);
/// Between two rounds, where no file changes.
const ROUND: Duration = Duration::from_secs(60);
/// Between two readings of all bytes.
const VERIFY: Duration = Duration::from_secs(86_400);
/// In which an upload must be signed.
const GRACE_MS: u64 = 3_600_000;

/// Nodes in the order in which they keep a file: the first, then by a hash of both.
fn rank(digest: &[u8], first: &str, node: &str) -> (bool, Vec<u8>) {
    (node != first, sha256(&[digest, node.as_bytes()].concat()))
}

/// A function that fetches a missing file from the other nodes.
pub fn fetcher(gateway: &Gateway, identity: Arc<Identity>, detours: Detours) -> Fetch {
    let (store, own) = (gateway.store.clone(), Arc::clone(&gateway.identity));
    Arc::new(move |digest, bytes, first| {
        let federation = Federation::from_genesis(&own.genesis)
            .ok()?
            .at_present(&query::roster(&store.snapshot()))
            .ok()?;
        let (federation, context) = (
            federation.dialled(|named| detours.lead(named)),
            zmq::Context::new(),
        );
        let mut others: Vec<_> = federation
            .nodes
            .iter()
            .enumerate()
            .filter(|(_, node)| node.curve_public != identity.curve_public())
            .collect();
        others.sort_by_cached_key(|(_, node)| rank(digest, first, &node.name));
        let length = usize::try_from(bytes).ok()?;
        let nodes = others.into_iter().map(|(at, _)| at);
        from_the_best(nodes, length, |at, rate_min| {
            let rpc =
                RpcClient::connect(context.clone(), &federation, &[at], identity.curve_secret());
            let (began, mut too_slow) = (Instant::now(), None);
            let file = rpc.file(digest, length, |left| {
                let rate = (length - left) as f64 / began.elapsed().as_secs_f64();
                too_slow = (began.elapsed() > TRIAL && rate < rate_min).then_some(rate);
                too_slow.is_none()
            });
            file.filter(|all| sha256(all) == digest).ok_or(too_slow)
        })
    })
}

/// Tries each node, and then the slow ones again, the fastest first. So no slow node keeps a file from
/// coming, and neither does a slow line. `fetch` takes the lowest rate to put up with, and fails with the
/// node's rate if that was the reason.
fn from_the_best(
    nodes: impl Iterator<Item = usize>,
    length: usize,
    mut fetch: impl FnMut(usize, f64) -> Result<Vec<u8>, Option<f64>>,
) -> Option<Vec<u8>> {
    let mut slow = Vec::new();
    for node in nodes {
        match fetch(
            node,
            RATE_MIN.max(length as f64 / FILE_TIME_GOOD.as_secs_f64()),
        ) {
            Ok(file) => return Some(file),
            Err(rate) => slow.extend(rate.map(|rate| (rate, node))),
        }
    }
    slow.sort_by(|one, other| other.0.total_cmp(&one.0));
    slow.into_iter()
        .find_map(|(rate, node)| fetch(node, RATE_MIN.max(rate / 4.0)).ok())
}

/// The worker that fetches and deletes files. New blocks wake it.
pub struct ReplicationWorker {
    client: NodeClient,
    hosting: Arc<Hosting>,
    /// The last events about files, add-ons and clubs, as of the last round.
    seen: [Option<TopicCursor>; 3],
    round_at: Instant,
    verified_at: Instant,
}

impl Worker for ReplicationWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let newest = self.client.read(|state, _| last_events(state));
            let (newest, left) = (newest.await, ROUND.saturating_sub(self.round_at.elapsed()));
            if newest == self.seen && !left.is_zero() {
                return Ok(Next::After(left));
            }
            self.round().await;
            (self.seen, self.round_at) = (newest, Instant::now());
            Ok(Next::Pause(PAUSE))
        })
    }
}

impl ReplicationWorker {
    /// A worker for the files of `hosting`.
    #[must_use]
    pub fn new(client: NodeClient, hosting: Arc<Hosting>) -> Self {
        Self {
            client,
            hosting,
            seen: Default::default(),
            round_at: Instant::now(),
            verified_at: Instant::now(),
        }
    }

    async fn round(&mut self) {
        let (client, hosting) = (&self.client, &self.hosting);
        let shelf = hosting.parts.shelf.clone();
        drop(verify_if_due(&shelf, &mut self.verified_at, Instant::now()));
        let is_pressed = hosting
            .shelf_bytes()
            .await
            .is_ok_and(|bytes| bytes > hosting.parts.shelf_bytes_max / 4 * 3);
        let (begun, mut missing) = (Instant::now(), 0);
        for file in client
            .read(move |state, node| sweep(state, node, &shelf, is_pressed))
            .await
        {
            // What has failed is passed over for a while, so the next round comes further.
            missing += usize::from(begun.elapsed() < ROUND && hosting.have(&file).await.is_err());
        }
        if let Err(refusal) = super::clear_files::encrypt(client, hosting, begun + ROUND).await {
            tracing::warn!(%refusal, "a club's file is not encrypted yet");
        }
        if missing > 0 {
            tracing::warn!(
                missing,
                "files that this node is to keep are not here: no node gives them, or there is no room"
            );
        }
    }
}

/// When one of these changes, a round is due at once. An add-on may need files to boot from,
/// and a new club has files to encrypt.
fn last_events(state: &dyn StateRead) -> [Option<TopicCursor>; 3] {
    ["file", "addon", "club"].map(|topic| query::last_event(state, topic))
}

/// Once a day, starts reading all files in the background. A damaged one is removed, so that a later
/// round fetches it again.
fn verify_if_due(shelf: &Shelf, verified_at: &mut Instant, now: Instant) -> Option<JoinHandle<()>> {
    if now.saturating_duration_since(*verified_at) < VERIFY {
        return None;
    }
    *verified_at = now;
    let shelf = shelf.clone();
    Some(spawn_blocking(move || {
        for file in shelf.list().unwrap_or_default() {
            drop(shelf.verify(&file.digest));
        }
    }))
}

/// Deletes what nothing names, and if space is short what is here only because somebody asked for
/// it. Returns what this node is to keep: first what it boots, then the newest.
fn sweep(state: &dyn StateRead, node: &str, shelf: &Shelf, is_pressed: bool) -> Vec<SiteFile> {
    let (booted, nodes) = (query::booted_at(state, node), query::roster(state));
    let names: Vec<&str> = nodes.all().map(|one| one.name()).collect();
    let (mut own, others): (Vec<_>, Vec<_>) = query::files(state).partition(|file| {
        let own = rank(&file.digest, &file.node, node);
        booted.contains(&file.digest)
            || names
                .iter()
                .filter(|other| rank(&file.digest, &file.node, other) < own)
                .count()
                <= COPIES
    });
    let spared = own.iter().chain(others.iter().filter(|_| !is_pressed));
    let named: BTreeSet<_> = spared
        .map(|one| (one.digest.as_slice(), one.bytes))
        .collect();
    // By the state's own time: a node that catches up does not know the record yet.
    let state_ms = u128::from(query::meta(state).time_ms);
    for kept in shelf.list().unwrap_or_default() {
        let put_ms = u128::from(now_ms()).saturating_sub(kept.age.as_millis());
        if put_ms + u128::from(GRACE_MS) < state_ms
            && !named.contains(&(kept.digest.as_slice(), kept.bytes))
            && !booted.contains(kept.digest.as_slice())
            && let Err(error) = shelf.remove(&kept.digest)
        {
            tracing::warn!(%error, "a file that is gone cannot be deleted");
        }
    }
    own.sort_by_key(|one| std::cmp::Reverse((booted.contains(&one.digest), one.time_ms)));
    own
}

#[cfg(test)]
mod tests;
