//! Writes a recovery block into the store of a node that is not running.
//!
//! [`dctrl_consensus::recovery`] says why others accept such a block, and the ledger's `recovery`
//! what it does. Everything is one synced write, so a crash leaves all of it or nothing.

use bytes::Bytes;
use dctrl_auth::Identity;
use dctrl_consensus::{
    Block, BlockHeader, Certificate, Digest, Ed25519Signer, Outcome, PublicKey, Roster, RosterStep,
    Timestamp, merkle, recovery,
};
use dctrl_ledger::{Applied, OneByOne, query, replay};
use dctrl_pipeline::{apply, roster_of};
use dctrl_proto::{
    protocol_version::{NEWEST, OLDEST},
    v1::{BlockPayload, Recovery},
};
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

pub(crate) fn damaged(height: u64) -> StoreError {
    StoreError::Damaged {
        what: "block",
        number: height,
    }
}

/// A block that no graph has ordered, with its results: a recovery or a switch.
pub(crate) struct MadeBlock {
    pub(crate) header: BlockHeader,
    block: Block,
    applied: Applied,
    next: Roster,
}

impl MadeBlock {
    /// Executes the block after the store's last, which `roster` is to sign. `None` if it names no new
    /// roster.
    pub(crate) fn execute(
        snapshot: &Snapshot<'_>,
        roster: &Roster,
        transactions: Vec<Vec<u8>>,
        made: impl FnOnce(Option<&BlockHeader>, Vec<Bytes>) -> Block,
    ) -> Result<Option<Self>, StoreError> {
        let last = snapshot.decoded_header(snapshot.height()?)?;
        let block = made(
            last.as_ref(),
            transactions.into_iter().map(Bytes::from).collect(),
        );
        let applied = apply(&block, snapshot, &OneByOne);
        let Some(next) = applied.next_roster.as_ref().and_then(roster_of) else {
            return Ok(None);
        };
        let outcome = Outcome {
            state_digest: Digest(applied.state_digest),
            outputs_root: merkle::root(&applied.outputs),
            next_roster: Some(next.clone()),
        };
        let cluster = replay::cluster(&query::meta(snapshot).cluster);
        let previous = last.map_or(Digest::ZERO, |last| last.hash());
        Ok(Some(Self {
            header: block.header(&cluster, roster, previous, &outcome),
            block,
            applied,
            next,
        }))
    }

    /// Adds the block to the batch. `steps` are the changes of membership before it.
    pub(crate) fn write(
        self,
        batch: &mut Batch,
        certificate: Certificate,
        steps: Vec<RosterStep>,
    ) -> Result<(), StoreError> {
        let (height, all) = (self.header.index, self.block.transactions.iter());
        let transactions = all.map(|it| it.bytes.to_vec()).collect();
        let payload = BlockPayload { transactions }.encode_to_vec();
        batch
            .block(height, payload, &self.header.encode())
            .state(&self.applied.changes)
            .outputs(height, &self.applied.outputs)
            .executed(height);
        begin_epoch(batch, certificate, self.next, steps)
    }
}

/// Makes the last block final, and lets consensus go on after it with the roster `next`.
pub(crate) fn begin_epoch(
    batch: &mut Batch,
    certificate: Certificate,
    next: Roster,
    mut steps: Vec<RosterStep>,
) -> Result<(), StoreError> {
    let (header, step) = (certificate.header.clone(), RosterStep { certificate, next });
    batch
        .certificate(header.index, &step.certificate.encode())
        .roster_step(step.next.number, &step.encode());
    steps.push(step);
    batch.restart_log(&header, header.index, &steps)
}

/// Signs alone the blocks that were carried out and never got a certificate. Returns the hashes of
/// those for which that is no quorum.
fn certify_waiting(
    snapshot: &Snapshot<'_>,
    signer: &Ed25519Signer,
    present: &Roster,
    batch: &mut Batch,
    steps: &mut Vec<RosterStep>,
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
        let header = snapshot.decoded_header(height)?;
        let header = header.ok_or(RecoveryError::Damaged(height))?;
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
            let step = RosterStep { certificate, next };
            batch.roster_step(step.next.number, &step.encode());
            steps.push(step);
        }
    }
    Ok(pinned)
}

/// Makes this node the only voter from now on. Returns the headers that everybody has to pin, which
/// are none unless it was one of several voters. On data of a retired protocol version, the same block
/// is also the switch: machines accept nothing but a recovery in place of blocks that they have seen.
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
    let mut steps = snapshot.all_roster_steps()?;
    let mut pinned = certify_waiting(&snapshot, &signer, &roster, &mut batch, &mut steps)?;

    let transactions = match query::meta(&snapshot).rules < OLDEST {
        true => dctrl_ledger::switch::transactions(NEWEST, Some(asked)),
        false => dctrl_ledger::recovery::transactions(asked).to_vec(),
    };
    let made = MadeBlock::execute(&snapshot, &roster, transactions, |last, all| {
        recovery::block(last, all, Timestamp::from_millis(now_ms))
    })?;
    let made = made.ok_or(RecoveryError::NotEntitled)?;
    pinned.extend((roster.quorum() > 1).then(|| made.header.hash()));
    let standbys = replay::standby_keys(&nodes);
    let certificate = recovery::certify(made.header.clone(), &signer, &roster, &standbys);
    made.write(&mut batch, certificate, steps)?;
    batch.pinned(&[snapshot.pinned()?, pinned.clone()].concat());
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
        let chain = snapshot.roster_chain().ok()?;
        Some(chain.gives_way_to(certificate, &replay::standby_keys(&nodes)))
    };
    judge().unwrap_or(false)
}
