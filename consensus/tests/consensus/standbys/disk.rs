//! What a simulated node keeps, and the small application whose state that is.
//!
//! The transaction `nodes 0:0 1:7 / 2 3` makes node 0 on its disk 0 and node 1 on its disk 7 the
//! voters, and nodes 2 and 3 the standbys. All other transactions only change the state digest.

use bytes::Bytes;
use dctrl_consensus::crypto::sha256;
use dctrl_consensus::{
    Block, BlockHeader, Certificate, Digest, Executed, FinalBlock, Outcome, PublicKey, Record,
    Roster, Signer, Timestamp, recovery,
};

use crate::common::{cluster, key, roster_on};

#[derive(Clone)]
pub struct Disk {
    pub log: Vec<Record>,
    /// The executed blocks, from the first on.
    pub blocks: Vec<(BlockHeader, Vec<Bytes>)>,
    /// Their certificates, as far as they are final.
    pub certificates: Vec<Certificate>,
    pub roster: Roster,
    pub standbys: Vec<PublicKey>,
}

impl Disk {
    /// The disk of a new federation, whose first nodes vote.
    pub fn genesis(voters: usize, standbys: usize) -> Self {
        let standbys: Vec<PublicKey> = (voters..voters + standbys).map(key).collect();
        Self {
            log: Vec::new(),
            blocks: Vec::new(),
            certificates: Vec::new(),
            roster: crate::common::roster(voters).with_standbys(&standbys),
            standbys,
        }
    }

    pub fn last_header(&self) -> Option<&BlockHeader> {
        self.blocks.last().map(|(header, _)| header)
    }

    pub fn last_record(&self) -> u64 {
        self.log.last().map_or(0, |record| record.number)
    }

    pub fn executed(&self) -> Executed {
        Executed {
            index: self.blocks.len() as u64,
            last_header: self.last_header().cloned(),
        }
    }

    /// Whether a message to all goes to this key.
    pub fn names(&self, key: &PublicKey) -> bool {
        self.roster.index_of(key).is_some() || self.standbys.contains(key)
    }

    pub fn final_blocks(&self, from: u64) -> impl Iterator<Item = FinalBlock> {
        let all = self.certificates.iter().zip(&self.blocks);
        all.filter(move |(certificate, _)| certificate.header.index >= from)
            .map(|(certificate, (_, transactions))| FinalBlock {
                certificate: certificate.clone(),
                transactions: transactions.clone(),
            })
    }

    pub fn has_final(&self, transaction: &Bytes) -> bool {
        let mut blocks = self.blocks.iter().take(self.certificates.len());
        blocks.any(|(_, transactions)| transactions.contains(transaction))
    }

    /// Keeps a certificate. After a restart the last ones may come again.
    pub fn certify(&mut self, certificate: Certificate) {
        let position = usize::try_from(certificate.header.index - 1).unwrap();
        assert_eq!(self.blocks[position].0, certificate.header);
        assert!(position <= self.certificates.len(), "a gap in certificates");
        if position == self.certificates.len() {
            self.certificates.push(certificate);
        }
    }

    pub fn execute(&mut self, block: &Block) -> (BlockHeader, Outcome) {
        assert_eq!(block.index, self.blocks.len() as u64 + 1);
        let transactions = Vec::from_iter(block.transactions.iter().map(|one| one.bytes.clone()));
        let previous = self.last_header().map_or(Digest::ZERO, BlockHeader::hash);
        let change = transactions.iter().rev().find_map(|one| self.change(one));
        let outcome = Outcome {
            state_digest: sha256(b"state", &[&previous.0, &block.payload_root.0]),
            outputs_root: Digest::ZERO,
            next_roster: change.as_ref().map(|(roster, _)| roster.clone()),
        };
        let header = block.header(&cluster(), &self.roster, previous, &outcome);
        self.blocks.push((header.clone(), transactions));
        if let Some(change) = change {
            (self.roster, self.standbys) = change;
        }
        (header, outcome)
    }

    /// The roster and the standbys that a transaction asks for.
    fn change(&self, transaction: &[u8]) -> Option<(Roster, Vec<PublicKey>)> {
        let text = std::str::from_utf8(transaction).ok()?;
        let (voters, standbys) = text.strip_prefix("nodes ")?.split_once('/')?;
        let voter = |text: &str| {
            let (node, instance) = text.split_once(':').unwrap();
            (node.parse().unwrap(), instance.parse().unwrap())
        };
        let voters = Vec::from_iter(voters.split_whitespace().map(voter));
        let standby = |node: &str| key(node.parse().unwrap());
        let standbys = Vec::from_iter(standbys.split_whitespace().map(standby));
        let roster = roster_on(self.roster.number + 1, &voters).with_standbys(&standbys);
        Some((roster, standbys))
    }

    /// Writes a recovery block as `node/engine/src/recovery.rs` does, but without asking whether
    /// the signer is entitled. Returns the certificates that it has made; the last is that block's.
    pub fn recover(&mut self, signer: &dyn Signer, nodes: &str, now: Timestamp) -> &[Certificate] {
        let (before, standbys) = (self.roster.clone(), self.standbys.clone());
        let block = recovery::block(self.last_header(), vec![nodes.to_owned().into()], now);
        self.execute(&block);
        let first = self.certificates.len();
        for (header, _) in &self.blocks[first..] {
            let certificate = recovery::certify(header.clone(), signer, &before, &standbys);
            self.certificates.push(certificate);
        }
        let certificate = self.certificates.last().unwrap();
        let (header, next) = (&certificate.header, self.roster.clone());
        let certificate = certificate.clone();
        let steps = [dctrl_consensus::RosterStep { certificate, next }];
        self.log = recovery::records(self.last_record(), header, header.index, &before, &steps);
        &self.certificates[first..]
    }
}
