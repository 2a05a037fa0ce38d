//! Keeps the files that are this node's to keep, and forgets those that nothing names.

use std::{
    collections::BTreeSet,
    sync::Arc,
    time::{Duration, Instant},
};

use dctrl_access::Identity;
use dctrl_api::Gateway;
use dctrl_blobs::{Digest, Shelf};
use dctrl_follow::{Door, Federation};
use dctrl_ledger::{StateRead, query};
use dctrl_local::{Fetch, PIECE_BYTES, Premises};
use dctrl_proto::{
    program::digest as sha256,
    v1::{GetPiece, SiteFile, manifest::Cage},
};
use dctrl_settings::Detours;
use tokio::time::{sleep, timeout};

use crate::{admission::wall_clock_ms, clerk::Clerk};

/// Beside the node that has taken a file.
const KEEPERS: usize = 2;
const PIECE_PATIENCE: Duration = Duration::from_secs(10);
/// For all pieces from one node.
const FILE_PATIENCE: Duration = Duration::from_secs(600);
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

pub(super) fn fetcher(gateway: &Gateway, identity: Arc<Identity>, detours: Detours) -> Fetch {
    let (store, facts) = (gateway.store.clone(), Arc::clone(&gateway.facts));
    Arc::new(move |digest, bytes, first| {
        let federation = Federation::from_genesis(&facts.genesis)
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
        others.into_iter().find_map(|(at, _)| {
            whole(
                &Door::connect(context.clone(), &federation, &[at], identity.curve_secret()),
                digest,
                bytes,
            )
        })
    })
}

fn whole(door: &Door, digest: &Digest, bytes: u64) -> Option<Vec<u8>> {
    let (mut all, begun) = (Vec::new(), Instant::now());
    for offset in (0..bytes).step_by(PIECE_BYTES) {
        all.extend(
            door.piece(
                GetPiece {
                    digest: digest.to_vec(),
                    offset,
                },
                PIECE_PATIENCE,
            )
            .ok()?,
        );
        if all.len() as u64 != bytes.min(offset + PIECE_BYTES as u64)
            || begun.elapsed() > FILE_PATIENCE
        {
            return None;
        }
    }
    (sha256(&all) == digest).then_some(all)
}

pub(super) async fn keep(clerk: Arc<Clerk>, premises: Arc<Premises>) {
    let mut progress = clerk.service.gateway().progress.clone();
    let (mut told, mut round, mut verified) = (None, Instant::now(), Instant::now());
    loop {
        let now = clerk.read(|state, _| query::last_told(state, "file")).await;
        if now != told || round.elapsed() >= ROUND {
            let (shelf, verifies) = (premises.parts.shelf.clone(), verified.elapsed() >= VERIFY);
            if verifies {
                verified = Instant::now();
                let shelf = shelf.clone();
                drop(tokio::task::spawn_blocking(move || {
                    shelf
                        .list()
                        .unwrap_or_default()
                        .iter()
                        .for_each(|one| drop(shelf.verify(&one.digest)))
                }));
            }
            for file in clerk
                .read(move |state, node| sweep(state, node, &shelf))
                .await
            {
                if let Err(refusal) = premises.have(&file).await {
                    tracing::warn!(%refusal, site = file.site_id, "a file that this node is to keep is not here");
                }
            }
            (told, round) = (now, Instant::now());
        }
        sleep(PAUSE).await;
        if matches!(timeout(ROUND, progress.changed()).await, Ok(Err(_))) {
            return;
        }
    }
}

/// Deletes what nothing names, and returns what this node is to keep.
fn sweep(state: &dyn StateRead, node: &str, shelf: &Shelf) -> Vec<SiteFile> {
    let mut files: Vec<SiteFile> = query::files(state).collect();
    let named: BTreeSet<_> = files
        .iter()
        .map(|one| (one.digest.as_slice(), one.bytes))
        .collect();
    let mut booted = BTreeSet::new();
    for (_, release) in query::addons_of(state, node) {
        if let Some(Cage::MicroVm(it)) = release.manifest.and_then(|it| it.cage) {
            booted.extend([it.kernel, it.initrd]);
        }
    }
    for kept in shelf.list().unwrap_or_default() {
        // By the state's own time: a node that catches up does not know the record yet.
        let put_ms = u128::from(wall_clock_ms()).saturating_sub(kept.age.as_millis());
        let is_due = put_ms + u128::from(GRACE_MS) < query::meta(state).time_ms.into();
        if is_due
            && !named.contains(&(kept.digest.as_slice(), kept.bytes))
            && !booted.contains(kept.digest.as_slice())
            && let Err(error) = shelf.remove(&kept.digest)
        {
            tracing::warn!(%error, "a file that is gone cannot be deleted");
        }
    }
    let names: Vec<String> = query::roster(state)
        .nodes
        .into_iter()
        .filter_map(|one| Some(one.node?.name))
        .collect();
    files.retain(|file| {
        let own = rank(&file.digest, &file.node, node);
        names
            .iter()
            .filter(|other| rank(&file.digest, &file.node, other) < own)
            .count()
            <= KEEPERS
    });
    files
}
