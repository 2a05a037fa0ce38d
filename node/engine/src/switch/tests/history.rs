//! Old histories of four voters, and stores that have stopped somewhere in them.

use dctrl_auth::Identity;
use dctrl_consensus::{
    Block, BlockHeader, Certificate, Digest, Ed25519Signer, Outcome, Roster, RosterStep, Signer,
    Timestamp, certificate::signing_bytes, merkle, recovery,
};
use dctrl_ledger::{ChangeSet, MemoryState, OneByOne, StateDigest, StateRead, query, replay};
use dctrl_proto::{
    protocol_version::OLDEST,
    v1::{BlockPayload, Genesis},
};
use dctrl_store::Store;
use prost::Message;

use crate::{boot, membership::Membership, testing};

/// The height of the last old block.
pub(super) const HEIGHT: u64 = 8;
/// This block only ends its epoch.
pub(super) const SEAL: u64 = 2;
/// This one changes the roster.
pub(super) const NEW_ROSTER: u64 = 5;

pub(super) fn identity(node: usize) -> Identity {
    Identity::from_seed(&[u8::try_from(node).unwrap() + 1; 32])
}

struct OldBlock {
    certificate: Certificate,
    transactions: Vec<Vec<u8>>,
    changes: ChangeSet,
    outputs: Vec<Vec<u8>>,
    next: Option<Roster>,
}

pub(super) struct History {
    pub(super) genesis: Genesis,
    blocks: Vec<OldBlock>,
}

/// Changes that no protocol version would make, so that nobody can get them by executing.
fn scribble(state: &MemoryState, key: String, value: Vec<u8>) -> (ChangeSet, Digest) {
    let (mut state, mut digest) = (state.clone(), StateDigest::default());
    let mut changes = ChangeSet::from([(key.into_bytes(), Some(value))]);
    state.apply(&changes);
    for (key, value) in state.scan(b"", None, usize::MAX) {
        digest.entry(&key, &value);
    }
    let (key, value) = digest.kept_entry();
    digest.entry(&key, &value);
    changes.insert(key, Some(value));
    (changes, Digest(digest.finish().unwrap()))
}

impl History {
    /// The blocks from `forged_from` on are not the true ones. With `is_large`, states and some blocks
    /// take several parts.
    pub(super) fn new(voters: usize, forged_from: u64, is_large: bool) -> Self {
        let genesis = Genesis {
            rules: OLDEST - 2,
            ..testing::genesis(&Vec::from_iter((0..voters).map(identity)), &identity(9))
        };
        let (mut state, mut blocks) = (MemoryState::default(), Vec::<OldBlock>::new());
        state.apply(&dctrl_ledger::genesis(&genesis).unwrap().changes);
        let cluster = replay::cluster(&query::meta(&state).cluster);
        for height in 1..=HEIGHT {
            let roster = replay::committed(&query::roster(&state)).unwrap();
            let last = blocks.last().map(|it| &it.certificate.header);
            let length = if is_large && height == 4 { 300_000 } else { 1 };
            let content = vec![u8::from(height >= forged_from); length];
            let transactions = match height {
                NEW_ROSTER => dctrl_ledger::switch::transactions(OLDEST - 1, None),
                _ => vec![content.clone()],
            };
            let all = transactions.iter().cloned().map(Into::into).collect();
            let block = Block {
                round: height,
                seals: height == SEAL,
                ..recovery::block(last, all, Timestamp::from_millis(height * 1000))
            };
            let (changes, state_digest, outputs, next) = if height == NEW_ROSTER {
                let it = dctrl_pipeline::apply(&block, &state, &OneByOne);
                let next = replay::committed(&it.next_roster.unwrap());
                (it.changes, Digest(it.state_digest), it.outputs, next)
            } else {
                let (changes, digest) = scribble(&state, format!("~{height}"), content);
                (changes, digest, vec![height.to_be_bytes().to_vec()], None)
            };
            state.apply(&changes);
            let outcome = Outcome {
                state_digest,
                outputs_root: merkle::root(&outputs),
                next_roster: next.clone(),
            };
            let previous = last.map_or(Digest::ZERO, BlockHeader::hash);
            let header = block.header(&cluster, &roster, previous, &outcome);
            let sign = |node: usize| {
                let signer = Ed25519Signer::from_seed(&identity(node).seed());
                let voter = roster.index_of(&signer.public_key()).unwrap();
                (voter, signer.sign(&signing_bytes(&header.hash())))
            };
            let certificate = Certificate {
                signatures: (0..roster.quorum()).map(sign).collect(),
                ..Certificate::unsigned(header)
            };
            blocks.push(OldBlock {
                certificate,
                transactions,
                changes,
                outputs,
                next,
            });
        }
        Self { genesis, blocks }
    }

    pub(super) fn header(&self, height: u64) -> &BlockHeader {
        let at = usize::try_from(height).unwrap() - 1;
        &self.blocks[at].certificate.header
    }

    pub(super) fn membership(&self) -> Membership {
        Membership::of_stranger(self.genesis.clone()).unwrap()
    }

    /// Fills an empty store as a node would have that stopped at these heights.
    pub(super) fn fill(&self, store: &Store, executed: u64, final_height: u64) {
        boot::prepare_store(store, &self.membership()).unwrap();
        let mut batch = store.begin();
        for (height, block) in (1..=executed).zip(&self.blocks) {
            let (transactions, certificate) = (block.transactions.clone(), &block.certificate);
            let payload = BlockPayload { transactions }.encode_to_vec();
            batch.block(height, payload, &certificate.header.encode());
            batch.state(&block.changes).outputs(height, &block.outputs);
            batch.executed(height);
            if height <= final_height {
                batch.certificate(height, &certificate.encode());
                if let Some(next) = block.next.clone() {
                    let certificate = certificate.clone();
                    batch.roster_step(next.number, &RosterStep { certificate, next }.encode());
                }
            }
        }
        store.commit(batch).unwrap();
    }
}
