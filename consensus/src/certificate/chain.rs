//! The chain of rosters: from the genesis to the members of today.
//!
//! A block that seals an epoch names the roster of the next one, so a quorum
//! of each roster vouches for the one after it. Whoever starts from the
//! genesis and takes every step needs no other trust.
//!
//! A roster is valid for the blocks from the one after its own step up to the one that ends it. Its
//! certificate for any other block proves nothing, however many signed, because removed keys may
//! have been compromised.
//!
//! This module neither fetches nor stores chains. A decoded chain is trusted without verification,
//! so it must come from the reader's own disk.

use std::collections::VecDeque;

use bytes::Bytes;

use super::{Certificate, CertificateError};
use crate::codec::{DecodeError, Reader, Writer};
use crate::crypto::{Scheme, sha256};
use crate::id::{ClusterId, Digest, PublicKey};
use crate::roster::Roster;

/// The most rosters that a chain keeps. Blocks of older ones can no longer be verified. A
/// federation that changes its members every week reaches this in 19 years.
pub const ROSTERS_KEPT_MAX: usize = 1024;
/// How many changes of membership a node may have missed, and still take over.
const MISSED_MAX: u64 = 64;
/// The format of chains written here.
const CHAIN_VERSION: u16 = 1;
const CHECK_DOMAIN: &[u8] = b"dctrl/roster-chain/1\0";
const DIGEST_BYTES: usize = 32;

/// One change of membership, as a node keeps and serves it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RosterStep {
    /// The certificate of the sealing block, signed by the previous roster.
    pub certificate: Certificate,
    /// The roster that the block's header names.
    pub next: Roster,
}

impl RosterStep {
    /// The canonical encoding: the certificate, then the roster.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Writer::default();
        self.certificate.write(&mut out);
        self.next.write(&mut out);
        out.finish()
    }

    /// Reads an encoded step, without checking what it claims.
    ///
    /// # Errors
    /// If the bytes are not one encoded step.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        let mut input = Reader::new(Bytes::copy_from_slice(bytes));
        let step = Self {
            certificate: Certificate::read(&mut input)?,
            next: Roster::read(&mut input)?,
        };
        input.end()?;
        Ok(step)
    }

    /// Checks that this is the step behind roster `newest`, which answers for
    /// the blocks above `after`.
    pub(crate) fn check(
        &self,
        scheme: Scheme,
        cluster: &ClusterId,
        newest: &Roster,
        after: u64,
        pinned: &[Digest],
    ) -> Result<(), RosterChainError> {
        names_next(&self.certificate, &self.next, newest.number)?;
        let index = self.certificate.header.index;
        if index <= after {
            return Err(RosterChainError::Outside {
                index,
                first: after.saturating_add(1),
                last: u64::MAX,
            });
        }
        self.certificate
            .verify_pinned(scheme, newest, cluster, pinned)?;
        Ok(())
    }
}

/// Whether the certified block names this roster as the one behind number
/// `newest`. Returns the roster's hash.
fn names_next(
    certificate: &Certificate,
    next: &Roster,
    newest: u64,
) -> Result<Digest, RosterChainError> {
    let header = &certificate.header;
    if header.next_roster == Digest::ZERO || header.next_roster == header.roster {
        return Err(RosterChainError::Unchanged);
    }
    let hash = next.hash();
    if header.next_roster != hash {
        return Err(RosterChainError::Other);
    }
    if newest.checked_add(1) != Some(next.number) {
        return Err(RosterChainError::Number {
            found: next.number,
            newest,
        });
    }
    Ok(hash)
}

/// A roster and where its time began.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Link {
    roster: Roster,
    hash: Digest,
    /// The block that sealed the roster before; 0 for the genesis.
    after: u64,
}

/// The verified rosters of one federation, oldest first.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RosterChain {
    cluster: ClusterId,
    /// At least one, numbered without gaps.
    links: VecDeque<Link>,
    /// Not part of the encoding: they come from the genesis file at each start.
    pinned: Vec<Digest>,
}

/// Why a certificate or a step is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum RosterChainError {
    /// The certificate does not hold under the roster that it names.
    #[error(transparent)]
    Certificate(#[from] CertificateError),
    /// No known roster has this hash: it may be a later one, whose steps are
    /// to be fetched, or none at all.
    #[error("no known roster has the hash {0}")]
    Unknown(Digest),
    /// The roster was not in force at this block.
    #[error("the roster answers for blocks {first} to {last}, not for block {index}")]
    Outside {
        /// The certified block.
        index: u64,
        /// The first block for which the roster is valid.
        first: u64,
        /// The last one, `u64::MAX` while it has no successor.
        last: u64,
    },
    /// The certificate is of a roster that has a successor.
    #[error("the certificate is of roster {of}, and roster {newest} has followed it")]
    Superseded {
        /// The roster that signed.
        of: u64,
        /// The newest known one.
        newest: u64,
    },
    /// The block does not seal, or it seals and leaves the roster as it is.
    #[error("the block is no change of membership")]
    Unchanged,
    /// The roster handed over is not the one that the block names.
    #[error("this is not the roster that the block names")]
    Other,
    /// The roster's number does not follow the one before.
    #[error("roster {found} cannot follow roster {newest}")]
    Number {
        /// The number of the roster handed over.
        found: u64,
        /// The newest known one.
        newest: u64,
    },
}

impl RosterChain {
    /// A chain that knows the roster of the genesis and nothing else.
    #[must_use]
    pub fn new(cluster: ClusterId, genesis: Roster) -> Self {
        let link = Link {
            hash: genesis.hash(),
            roster: genesis,
            after: 0,
        };
        Self {
            cluster,
            links: VecDeque::from([link]),
            pinned: Vec::new(),
        }
    }

    /// Makes the chain also accept the headers with these hashes; see
    /// [`recovery`](crate::recovery).
    #[must_use]
    pub fn pinning(self, pinned: Vec<Digest>) -> Self {
        Self { pinned, ..self }
    }

    /// The federation.
    #[must_use]
    pub fn cluster(&self) -> ClusterId {
        self.cluster
    }

    /// The newest roster that is known.
    #[must_use]
    pub fn newest(&self) -> &Roster {
        &self.last().roster
    }

    /// The block that introduced the newest roster, or 0 for the genesis roster.
    #[must_use]
    pub fn newest_after(&self) -> u64 {
        self.last().after
    }

    /// A known roster by its number.
    #[must_use]
    pub fn roster(&self, number: u64) -> Option<&Roster> {
        let first = self.links.front()?.roster.number;
        let position = usize::try_from(number.checked_sub(first)?).ok()?;
        self.links.get(position).map(|link| &link.roster)
    }

    /// Whether a roster with this hash is known.
    #[must_use]
    pub fn knows(&self, roster: &Digest) -> bool {
        self.position(roster).is_some()
    }

    /// Takes the step to the next roster: `certificate`, by the newest known
    /// roster, is over a later block that seals and names `next`.
    ///
    /// # Errors
    /// If this is not the next step. The chain is then unchanged.
    pub fn advance(
        &mut self,
        certificate: &Certificate,
        next: Roster,
    ) -> Result<(), RosterChainError> {
        let hash = names_next(certificate, &next, self.newest().number)?;
        self.verify_newest(certificate)?;
        let after = certificate.header.index;
        if self.links.len() >= ROSTERS_KEPT_MAX {
            self.links.pop_front();
        }
        self.links.push_back(Link {
            roster: next,
            hash,
            after,
        });
        Ok(())
    }

    /// The roster after which to ask a node for steps. Under a sole voter that is an earlier one,
    /// because a recovery may have gone on from there.
    #[must_use]
    pub fn ask_after(&self) -> u64 {
        let may_recover = self.newest().len() == 1 || !self.pinned.is_empty();
        self.newest()
            .number
            .saturating_sub(if may_recover { MISSED_MAX } else { 0 })
    }

    /// Whether this is a recovery by a node that had missed the last steps, and replaces them.
    ///
    /// That node must also be entitled under the newest roster, whose `standbys` these are, so a
    /// removed node cannot come back this way. If two standbys have taken over from one voter, the
    /// one that had more blocks wins.
    #[must_use]
    pub fn gives_way_to(&self, certificate: &Certificate, standbys: &[PublicKey]) -> bool {
        let header = &certificate.header;
        let parted = self
            .position(&header.roster)
            .and_then(|at| Some((self.links.get(at)?, self.links.get(at + 1)?)));
        let Some((base, ours)) =
            parted.filter(|_| header.is_recovery() && !self.knows(&header.next_roster))
        else {
            return false;
        };
        let is_entitled = match (
            &self.newest().members[..],
            &base.roster.members[..],
            &certificate.standby,
        ) {
            _ if self.pinned.contains(&header.hash()) => true,
            ([voter], [signer], None) => voter.key == signer.key,
            ([voter], [former], Some(proof)) => {
                let wins = voter.key == former.key
                    || (header.index, header.next_roster.0) > (ours.after, ours.hash.0);
                proof.signer == voter.key
                    || (wins
                        && self.newest().commits_to(standbys)
                        && standbys.contains(&proof.signer))
            }
            _ => false,
        };
        is_entitled
            && header.index > base.after
            && certificate
                .verify_pinned(Scheme::Ed25519, &base.roster, &self.cluster, &self.pinned)
                .is_ok()
    }

    /// Takes a step that a node shows: the next one, or one that the chain [gives way
    /// to](Self::gives_way_to). Returns false for any other earlier step.
    ///
    /// # Errors
    /// As [`RosterChain::advance`].
    pub fn follow(
        &mut self,
        step: &RosterStep,
        standbys: &[PublicKey],
    ) -> Result<bool, RosterChainError> {
        if step.next.number > self.newest().number {
            return self
                .advance(&step.certificate, step.next.clone())
                .map(|()| true);
        }
        if !self.gives_way_to(&step.certificate, standbys) {
            return Ok(false);
        }
        let mut shorter = self.clone();
        shorter
            .links
            .truncate(self.position(&step.certificate.header.roster).unwrap_or(0) + 1);
        shorter.advance(&step.certificate, step.next.clone())?;
        *self = shorter;
        Ok(true)
    }

    /// Checks a certificate against the roster that it names, which must have been in force at its
    /// block. Use this for history, because it also accepts superseded rosters.
    ///
    /// # Errors
    /// If verification fails. On [`RosterChainError::Unknown`], fetch more steps.
    pub fn verify(&self, certificate: &Certificate) -> Result<&Roster, RosterChainError> {
        let header = &certificate.header;
        if header.cluster != self.cluster {
            return Err(CertificateError::Cluster.into());
        }
        let position = self
            .position(&header.roster)
            .ok_or(RosterChainError::Unknown(header.roster))?;
        let link = &self.links[position];
        let last = self
            .links
            .get(position + 1)
            .map_or(u64::MAX, |next| next.after);
        if header.index <= link.after || header.index > last {
            return Err(RosterChainError::Outside {
                index: header.index,
                first: link.after.saturating_add(1),
                last,
            });
        }
        certificate.verify_pinned(Scheme::Ed25519, &link.roster, &self.cluster, &self.pinned)?;
        Ok(&link.roster)
    }

    /// Checks a certificate that the caller is going to act on. Only the newest known roster is
    /// accepted.
    ///
    /// # Errors
    /// As [`RosterChain::verify`], and where the roster has a successor.
    pub fn verify_newest(&self, certificate: &Certificate) -> Result<&Roster, RosterChainError> {
        let newest = self.last();
        if let Some(position) = self.position(&certificate.header.roster)
            && position + 1 < self.links.len()
        {
            return Err(RosterChainError::Superseded {
                of: self.links[position].roster.number,
                newest: newest.roster.number,
            });
        }
        self.verify(certificate)
    }

    /// The canonical encoding, followed by a checksum that detects damage on disk.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let mut out = Writer::default();
        out.u16(CHAIN_VERSION);
        out.digest(&self.cluster.0);
        out.count(self.links.len());
        for link in &self.links {
            out.u64(link.after);
            link.roster.write(&mut out);
        }
        let mut bytes = out.finish();
        let check = sha256(CHECK_DOMAIN, &[&bytes]);
        bytes.extend_from_slice(&check.0);
        bytes
    }

    /// Reads a chain that this program has written itself.
    ///
    /// # Errors
    /// If the bytes are damaged or not a chain.
    pub fn decode(bytes: &[u8]) -> Result<Self, DecodeError> {
        let cut = bytes
            .len()
            .checked_sub(DIGEST_BYTES)
            .ok_or(DecodeError::Short)?;
        let (content, check) = bytes.split_at(cut);
        if sha256(CHECK_DOMAIN, &[content]).0 != *check {
            return Err(DecodeError::NotCanonical("the check digest"));
        }
        let mut input = Reader::new(Bytes::copy_from_slice(content));
        let version = input.u16()?;
        if version != CHAIN_VERSION {
            return Err(DecodeError::Version(version));
        }
        let cluster = ClusterId(input.digest()?);
        let count = input.count("rosters of a chain", ROSTERS_KEPT_MAX)?;
        let mut links: VecDeque<Link> = VecDeque::with_capacity(count);
        for _ in 0..count {
            let after = input.u64()?;
            let roster = Roster::read(&mut input)?;
            let follows = links.back().is_none_or(|last| {
                last.after < after && last.roster.number.checked_add(1) == Some(roster.number)
            });
            if !follows {
                return Err(DecodeError::NotCanonical("the order of the rosters"));
            }
            links.push_back(Link {
                hash: roster.hash(),
                roster,
                after,
            });
        }
        input.end()?;
        if links.is_empty() {
            return Err(DecodeError::NotCanonical("a chain without a roster"));
        }
        Ok(Self {
            cluster,
            links,
            pinned: Vec::new(),
        })
    }

    fn last(&self) -> &Link {
        let Some(last) = self.links.back() else {
            unreachable!("a chain begins with a roster and never loses its last one")
        };
        last
    }

    /// The newest roster with this hash: hashes cover the number, so there is one.
    fn position(&self, roster: &Digest) -> Option<usize> {
        self.links.iter().rposition(|link| link.hash == *roster)
    }
}
