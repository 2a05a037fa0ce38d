//! The roster that decides on a switch, and the statements that its members sign.

use std::sync::Arc;

use dctrl_consensus::{
    BlockHeader, Certificate, Digest, Ed25519Signer, NodeIndex, Roster, Signature, Signer,
    certificate::signing_bytes, crypto,
};
use prost::Message;

use super::wire::{Choice, Signed};

/// What a signature says.
#[derive(Clone, Copy)]
pub(super) enum Statement<'a> {
    /// The signer has the block with this header hash. Unlike a signature, that makes nothing final.
    Voucher(&'a Digest),
    /// An ordinary signature for a block's certificate.
    Block(&'a Digest),
    Prepare(u64, &'a Choice),
    Commit(u64, &'a Choice),
}

pub(super) struct Voters {
    pub(super) roster: Roster,
    /// `None` for a standby, and on a disk that may not know what its key has signed.
    pub(super) me: Option<NodeIndex>,
    /// Keeps the statements of other federations and rosters out.
    domain: Vec<u8>,
    cluster: Digest,
    signer: Arc<Ed25519Signer>,
    instance: u64,
}

impl Voters {
    pub(super) fn new(cluster: &Digest, roster: Roster, seed: &[u8; 32], instance: u64) -> Self {
        Self::seated(
            *cluster,
            roster,
            Ed25519Signer::from_seed(seed).into(),
            instance,
        )
    }

    /// The same node's view of another roster.
    pub(super) fn of(&self, roster: Roster) -> Self {
        Self::seated(self.cluster, roster, self.signer.clone(), self.instance)
    }

    fn seated(cluster: Digest, roster: Roster, signer: Arc<Ed25519Signer>, instance: u64) -> Self {
        Self {
            me: roster.seat_of(&signer.public_key(), instance),
            domain: [&b"dctrl/switch/1\0"[..], &cluster.0, &roster.hash().0].concat(),
            roster,
            cluster,
            signer,
            instance,
        }
    }

    fn bytes(&self, statement: Statement<'_>) -> Vec<u8> {
        let vote =
            |round: u64, it: &Choice| [&round.to_be_bytes()[..], &it.encode_to_vec()].concat();
        let (kind, content) = match statement {
            Statement::Block(hash) => return signing_bytes(hash),
            Statement::Voucher(hash) => (0, hash.0.to_vec()),
            Statement::Prepare(round, choice) => (1, vote(round, choice)),
            Statement::Commit(round, choice) => (2, vote(round, choice)),
        };
        [&self.domain[..], &[kind], &content].concat()
    }

    /// This node's signature, if it has a vote.
    pub(super) fn sign(&self, statement: Statement<'_>) -> Option<(NodeIndex, Signature)> {
        Some((self.me?, self.signer.sign(&self.bytes(statement))))
    }

    /// This node's signatures about these blocks, if it has a vote.
    pub(super) fn sign_all(
        &self,
        headers: &[BlockHeader],
        statement: fn(&Digest) -> Statement<'_>,
    ) -> Vec<Signed> {
        let sign = |hash: Digest| {
            Some(Signed {
                header_hash: hash.0.to_vec(),
                signature: self.sign(statement(&hash))?.1.0.to_vec(),
            })
        };
        let hashes = headers.iter().map(BlockHeader::hash);
        hashes.filter_map(sign).collect()
    }

    /// The signature, if it is that voter's.
    pub(super) fn check(
        &self,
        statement: Statement<'_>,
        voter: NodeIndex,
        signature: &[u8],
    ) -> Option<Signature> {
        let signature = Signature(signature.try_into().ok()?);
        crypto::verify(self.roster.key(voter)?, &self.bytes(statement), &signature)
            .then_some(signature)
    }

    /// Collects each voter's first valid signature about this block.
    pub(super) fn collect<'s>(
        &self,
        header: &BlockHeader,
        statement: fn(&Digest) -> Statement<'_>,
        offered: impl Iterator<Item = (NodeIndex, &'s [u8])>,
    ) -> Certificate {
        let (hash, mut found) = (header.hash(), Certificate::unsigned(header.clone()));
        for (voter, signature) in offered {
            if let Err(at) = found.signatures.binary_search_by_key(&voter, |it| it.0)
                && let Some(signature) = self.check(statement(&hash), voter, signature)
            {
                found.signatures.insert(at, (voter, signature));
            }
        }
        found
    }
}
