//! Writes a recovery block into the store of a node that is not running.
//!
//! [`dctrl_consensus::recovery`] says why others accept such a block, and the ledger's `recovery`
//! what it does. Everything is one synced write, so a crash leaves all of it or nothing.

use bytes::Bytes;
use dctrl_auth::Identity;
use dctrl_consensus::{
    BlockHeader, Certificate, Digest, Ed25519Signer, Outcome, PublicKey, Roster, RosterChain,
    RosterStep, Timestamp, merkle, recovery,
};
use dctrl_ledger::{OneByOne, query, replay};
use dctrl_pipeline::{apply, roster_of};
use dctrl_proto::v1::{BlockPayload, Recovery};
use dctrl_store::{Batch, Snapshot, Store, StoreError};
use prost::Message;
use thiserror::Error;

/// Why a node cannot go on alone.
#[derive(Debug, Error)]
pub enum RecoveryError {
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// A stored header or roster is damaged.
    #[error("block {0} is damaged; `dctrl db check` says more")]
    Damaged(u64),
    /// This node is not entitled to take over.
    #[error("only a voter, or the standby of a sole voter, can take over")]
    NotEntitled,
}

fn header(snapshot: &Snapshot<'_>, height: u64) -> Result<BlockHeader, RecoveryError> {
    let header = snapshot
        .header(height)?
        .and_then(|bytes| BlockHeader::decode(&bytes).ok());
    header.ok_or(RecoveryError::Damaged(height))
}

/// Signs alone the blocks that were carried out and never got a certificate. Returns the hashes of
/// those for which that is no quorum.
fn certify_waiting(
    snapshot: &Snapshot<'_>,
    signer: &Ed25519Signer,
    present: &Roster,
    batch: &mut Batch,
) -> Result<Vec<Digest>, RecoveryError> {
    let before = present
        .number
        .checked_sub(2)
        .map(|it| it.to_string())
        .unwrap_or_default();
    let page = query::rosters(snapshot, 1, &before)
        .map(|page| page.rows)
        .unwrap_or_default();
    let rosters: Vec<Roster> = page
        .iter()
        .filter_map(roster_of)
        .chain([present.clone()])
        .collect();
    let mut pinned = Vec::new();
    for height in snapshot.final_height()? + 1..=snapshot.height()? {
        let header = header(snapshot, height)?;
        let roster = rosters.iter().find(|roster| roster.hash() == header.roster);
        let roster = roster.ok_or(RecoveryError::Damaged(height))?;
        pinned.extend((roster.quorum() > 1).then(|| header.hash()));
        let certificate = recovery::certify(header, signer, roster, &[]);
        if certificate.signatures.is_empty() {
            return Err(RecoveryError::NotEntitled);
        }
        batch.certificate(height, &certificate.encode());
        if roster != present && certificate.header.next_roster == present.hash() {
            let next = present.clone();
            batch.roster_step(next.number, &RosterStep { certificate, next }.encode());
        }
    }
    Ok(pinned)
}

/// Makes this node the only voter from now on. Returns the headers that everybody has to pin, which
/// are none unless it was one of several voters.
///
/// # Errors
/// See [`RecoveryError`].
pub fn recover(
    store: &Store,
    identity: &Identity,
    asked: &Recovery,
    now_ms: u64,
) -> Result<Vec<Digest>, RecoveryError> {
    let (snapshot, mut batch) = (store.snapshot(), store.begin());
    let (height, nodes) = (snapshot.height()?, query::roster(&snapshot));
    let own = nodes
        .with_key(&asked.key)
        .filter(|own| !own.is_standby || nodes.nodes.len() == 1);
    own.ok_or(RecoveryError::NotEntitled)?;
    let roster = roster_of(&nodes).ok_or(RecoveryError::Damaged(height))?;
    let signer = Ed25519Signer::from_seed(&identity.seed());
    let mut pinned = certify_waiting(&snapshot, &signer, &roster, &mut batch)?;

    let last = (height > 0)
        .then(|| header(&snapshot, height))
        .transpose()?;
    let transactions = dctrl_ledger::recovery::transactions(asked).to_vec();
    let bytes = transactions.iter().cloned().map(Bytes::from).collect();
    let block = recovery::block(last.as_ref(), bytes, Timestamp::from_millis(now_ms));
    let applied = apply(&block, &snapshot, &OneByOne);
    let next = applied
        .next_roster
        .as_ref()
        .and_then(roster_of)
        .ok_or(RecoveryError::NotEntitled)?;
    let outcome = Outcome {
        state_digest: Digest(applied.state_digest),
        outputs_root: merkle::root(&applied.outputs),
        next_roster: Some(next.clone()),
    };
    let cluster = replay::cluster(&query::meta(&snapshot).cluster);
    let header = block.header(
        &cluster,
        &roster,
        last.map_or(Digest::ZERO, |last| last.hash()),
        &outcome,
    );
    pinned.extend((roster.quorum() > 1).then(|| header.hash()));
    let certificate = recovery::certify(header, &signer, &roster, &replay::standby_keys(&nodes));

    let last_record = store
        .records()?
        .last()
        .transpose()?
        .map_or(0, |(number, _)| number);
    for record in recovery::records(last_record, &certificate, &roster, &next) {
        batch.record(record.number, record.bytes);
    }
    batch
        .prune(last_record)
        .block(
            block.index,
            BlockPayload { transactions }.encode_to_vec(),
            &certificate.header.encode(),
        )
        .state(&applied.changes)
        .outputs(block.index, &applied.outputs)
        .executed(block.index)
        .certificate(block.index, &certificate.encode())
        .pinned(&[snapshot.pinned()?, pinned.clone()].concat())
        .roster_step(next.number, &RosterStep { certificate, next }.encode());
    store.commit(batch)?;
    Ok(pinned)
}

/// Whether the peer `from` has gone on alone from an earlier roster, and this node has to give way.
/// Only its own word counts, so that nobody can bring back a recovery that was abandoned.
pub(crate) fn gives_way(
    snapshot: &Snapshot<'_>,
    from: PublicKey,
    certificate: &Certificate,
) -> bool {
    let judge = || {
        let nodes = query::has_genesis(snapshot).then(|| query::roster(snapshot))?;
        let present = roster_of(&nodes)?;
        let signer = certificate
            .standby
            .as_ref()
            .map_or(present.members.first()?.key, |it| it.signer);
        if present.len() > 1 || signer != from || certificate.header.next_roster == present.hash() {
            return None;
        }
        let first = crate::membership::roster_of(&query::genesis(snapshot)).ok()?;
        let cluster = replay::cluster(&query::meta(snapshot).cluster);
        let mut chain = RosterChain::new(cluster, first).pinning(snapshot.pinned().ok()?);
        while chain.newest().number < present.number {
            let steps = snapshot.roster_steps(chain.newest().number).ok()?.steps;
            steps.first()?;
            for step in &steps {
                let step = RosterStep::decode(step).ok()?;
                chain.advance(&step.certificate, step.next).ok()?;
            }
        }
        Some(chain.gives_way_to(certificate, &replay::standby_keys(&nodes)))
    };
    judge().unwrap_or(false)
}
