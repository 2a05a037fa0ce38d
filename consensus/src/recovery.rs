//! Recovery from lost voters: a standby takes over, or a sole voter restores a backup.
//!
//! An operator makes one *recovery block* by hand, after the last block that their node has. No
//! graph orders it. It ends the epoch and names a roster in which that node votes alone. Blocks
//! that the old roster made after that point are abandoned.
//!
//! Others accept the block on one of three grounds:
//! - The sole voter has signed it, which is a quorum like any other.
//! - A standby has signed it, and the roster commits to that standby ([`StandbyProof`]).
//! - Their own operator has pinned the header. That is the only way for one voter of several, who
//!   must not be able to overrule the rest.

use bytes::Bytes;

use crate::block::{Block, Transaction};
use crate::certificate::{BlockHeader, Certificate, RosterStep, signing_bytes};
use crate::codec::{DecodeError, Reader, Writer};
use crate::crypto::{Scheme, Signer};
use crate::id::{PublicKey, Signature, Timestamp};
use crate::interface::Record;
use crate::merkle;
use crate::record::Entry;
use crate::roster::{ROSTER_MEMBERS_MAX, Roster};

/// The round of a recovery block. No graph reaches it.
pub(crate) const ROUND: u64 = u64::MAX;

/// A standby's signature over a recovery block, in place of the voter's.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StandbyProof {
    /// All standbys, as the roster commits to them.
    pub standbys: Vec<PublicKey>,
    /// The one that takes over.
    pub signer: PublicKey,
    /// The signature over the header's hash.
    pub signature: Signature,
}

impl StandbyProof {
    pub(crate) fn holds(&self, scheme: Scheme, roster: &Roster, header: &BlockHeader) -> bool {
        header.is_recovery()
            && roster.commits_to(&self.standbys)
            && self.standbys.contains(&self.signer)
            && scheme.verify(
                &self.signer,
                &signing_bytes(&header.hash()),
                &self.signature,
            )
    }

    pub(crate) fn write(&self, out: &mut Writer) {
        write_keys(out, &self.standbys);
        out.raw(&self.signer.0);
        out.signature(&self.signature);
    }

    pub(crate) fn read(input: &mut Reader) -> Result<Self, DecodeError> {
        Ok(Self {
            standbys: read_keys(input)?,
            signer: PublicKey(input.digest()?.0),
            signature: input.signature()?,
        })
    }
}

pub(crate) fn write_keys(out: &mut Writer, keys: &[PublicKey]) {
    out.count(keys.len());
    keys.iter().for_each(|key| out.raw(&key.0));
}

pub(crate) fn read_keys(input: &mut Reader) -> Result<Vec<PublicKey>, DecodeError> {
    let count = input.count("node keys", ROSTER_MEMBERS_MAX)?;
    (0..count)
        .map(|_| Ok(PublicKey(input.digest()?.0)))
        .collect()
}

/// The recovery block that follows the block with the header `last`.
#[must_use]
pub fn block(last: Option<&BlockHeader>, transactions: Vec<Bytes>, now: Timestamp) -> Block {
    let payload_root = merkle::root(&transactions);
    let transaction = |bytes| Transaction {
        bytes,
        origin: None,
    };
    Block {
        epoch: last.map_or(0, |last| last.epoch + u64::from(last.seals())),
        index: last.map_or(0, |last| last.index) + 1,
        round: ROUND,
        time: last.map_or(now, |last| now.max(last.time.after(1))),
        transactions: transactions.into_iter().map(transaction).collect(),
        pieces: Vec::new(),
        payload_root,
        seals: true,
    }
}

/// Signs a header alone, as a member of `roster` or else as one of its `standbys`.
#[must_use]
pub fn certify(
    header: BlockHeader,
    signer: &dyn Signer,
    roster: &Roster,
    standbys: &[PublicKey],
) -> Certificate {
    let (key, signature) = (
        signer.public_key(),
        signer.sign(&signing_bytes(&header.hash())),
    );
    let index = roster.index_of(&key);
    Certificate {
        header,
        signatures: Vec::from_iter(index.map(|index| (index, signature))),
        standby: index.is_none().then(|| StandbyProof {
            standbys: standbys.to_vec(),
            signer: key,
            signature,
        }),
    }
}

/// The records from which a core goes on after blocks that it has not made itself. They follow record
/// number `last`, and make all earlier ones superfluous. `seal` ends the last epoch, and `steps` lead
/// from the roster of the genesis, `first`, to the one after it.
#[must_use]
pub fn records(
    last: u64,
    seal: &BlockHeader,
    final_index: u64,
    first: &Roster,
    steps: &[RosterStep],
) -> Vec<Record> {
    let epoch = Entry::Epoch {
        epoch: seal.epoch + 1,
        header: seal.clone(),
        roster: steps.last().map_or(first, |step| &step.next).clone(),
        forkers: Vec::new(),
    };
    let recovery = Announcement::latest(first, steps).map(Entry::Recovery);
    let entries = [epoch, Entry::Final(final_index)]
        .into_iter()
        .chain(recovery);
    let record = |(number, entry): (u64, Entry)| Record {
        number,
        bytes: entry.encode(),
    };
    (last + 1..).zip(entries).map(record).collect()
}

/// What a node repeats about the latest recovery, for those who missed it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Announcement {
    pub(crate) certificate: Certificate,
    /// The voters that it has shut out.
    pub(crate) replaced: Vec<PublicKey>,
}

impl Announcement {
    /// The last recovery among the steps that follow the roster `first`.
    pub(crate) fn latest(first: &Roster, steps: &[RosterStep]) -> Option<Self> {
        let rosters = [first].into_iter().chain(steps.iter().map(|it| &it.next));
        let recoveries = rosters
            .zip(steps)
            .filter(|(_, step)| step.certificate.header.is_recovery());
        let (before, step) = recoveries.last()?;
        Some(Self::new(&step.certificate, before, &step.next))
    }

    pub(crate) fn new(certificate: &Certificate, before: &Roster, next: &Roster) -> Self {
        let keys = before.members.iter().map(|member| member.key);
        Self {
            certificate: certificate.clone(),
            replaced: keys.filter(|key| next.index_of(key).is_none()).collect(),
        }
    }
}
