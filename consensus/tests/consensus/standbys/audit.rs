//! What must hold in every run, checked while it runs.

use std::collections::BTreeMap;
use std::sync::mpsc::Sender;

use dctrl_consensus::certificate::signing_bytes;
use dctrl_consensus::{BlockHeader, Digest, Ed25519Signer, PublicKey, Signature, Signer};

/// A signer that reports all that it signs.
pub struct WatchedSigner(pub Ed25519Signer, pub Sender<Vec<u8>>);

impl Signer for WatchedSigner {
    fn public_key(&self) -> PublicKey {
        self.0.public_key()
    }

    fn sign(&self, bytes: &[u8]) -> Signature {
        self.1.send(bytes.to_vec()).unwrap();
        self.0.sign(bytes)
    }
}

#[derive(Default)]
pub struct Audit {
    /// Every header that any node has computed, by the bytes that are signed for it.
    headers: BTreeMap<Vec<u8>, BlockHeader>,
    /// By node, disk, roster and height.
    signed: BTreeMap<(usize, u64, Digest, u64), Digest>,
    /// By roster, height, and whether it is a recovery block.
    finals: BTreeMap<(Digest, u64, bool), Digest>,
}

impl Audit {
    pub fn computed(&mut self, header: &BlockHeader) {
        let bytes = signing_bytes(&header.hash()).to_vec();
        self.headers.insert(bytes, header.clone());
    }

    /// A signature has reached the disk or left the node. One that a crash wipes out before
    /// either does not count, since nobody can ever show it.
    pub fn signed(&mut self, node: usize, instance: u64, bytes: &[u8]) {
        // Events are signed with the same key.
        let Some(header) = self.headers.get(bytes) else {
            return;
        };
        let position = (node, instance, header.roster, header.index);
        let first = *self.signed.entry(position).or_insert(header.hash());
        let index = header.index;
        assert_eq!(first, header.hash(), "{node} signs block {index} twice");
    }

    /// Only a recovery block may compete with another final block of its roster and height.
    pub fn finalized(&mut self, header: &BlockHeader) {
        let position = (header.roster, header.index, header.is_recovery());
        let first = *self.finals.entry(position).or_insert(header.hash());
        assert_eq!(first, header.hash(), "two final blocks {}", header.index);
    }

    /// How many signatures over headers were checked.
    pub fn signatures(&self) -> usize {
        self.signed.len()
    }
}
