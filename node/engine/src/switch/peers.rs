//! What the other nodes have reported, and which of it is proven.
//!
//! An old block cannot be executed to check it. It counts as *genuine* if it has a certificate, or if
//! f + 1 voters vouch for it, because one of them is honest.

use std::{collections::BTreeMap, time::Duration};

use dctrl_consensus::{Certificate, Digest, NodeIndex, PublicKey, RosterChain, RosterStep};

use super::{
    voters::{Statement, Voters},
    wire::{Report, Signed},
};

/// States that one report may offer. A node saves another one only when it learns of a higher block.
const OFFERS_MAX: usize = 16;

/// A peer that has been silent for this long is not asked for anything.
const SILENCE_MAX: Duration = Duration::from_secs(10);

/// A genuine block.
#[derive(Clone)]
pub(super) struct Genuine {
    /// Its certificate, or else the vouchers in that form.
    pub(super) proof: Certificate,
    pub(super) is_final: bool,
}

#[derive(Default)]
pub(super) struct Peer {
    pub(super) report: Report,
    /// The blocks whose states it offers, with the proofs that it gave.
    pub(super) offers: Vec<Certificate>,
    /// Its last final block, as far as that is proven.
    pub(super) final_height: u64,
    pub(super) heard: Duration,
    /// How many copies from it have failed.
    pub(super) failures: u32,
    pub(super) lacks_blocks: bool,
    /// It is not asked again before this time.
    pub(super) rests_until: Duration,
}

impl Peer {
    pub(super) fn is_there(&self, now: Duration) -> bool {
        now < self.heard + SILENCE_MAX
    }

    /// The height of its last final block, by its own word. A restored voter must not go on alone
    /// because it cannot check that yet.
    pub(super) fn claimed_height(&self) -> u64 {
        Certificate::decode(&self.report.last_final).map_or(0, |it| it.header.index)
    }
}

pub(super) struct Peers {
    pub(super) all: BTreeMap<PublicKey, Peer>,
    /// May be ahead of the store.
    pub(super) chain: RosterChain,
    pub(super) steps: Vec<RosterStep>,
    /// By the hashes of their headers.
    pub(super) genuine: BTreeMap<Digest, Genuine>,
    /// The highest block that is known to be final.
    pub(super) final_height: u64,
}

/// The signatures about a block that are in a list of this voter's.
pub(super) fn about<'s>(
    hash: &Digest,
    voter: Option<NodeIndex>,
    all: &'s [Signed],
) -> Option<(NodeIndex, &'s [u8])> {
    let found = all.iter().find(|it| it.header_hash == hash.0)?;
    Some((voter?, &found.signature))
}

impl Peers {
    /// Takes in the certificate of somebody's last final block, and returns its height if it holds.
    pub(super) fn note_final(&mut self, certificate: &[u8]) -> Option<u64> {
        let proof = Certificate::decode(certificate).ok()?;
        self.chain.verify(&proof).ok()?;
        let (height, is_final) = (proof.header.index, true);
        if height >= self.final_height {
            self.final_height = height;
            (self.genuine).insert(proof.header.hash(), Genuine { proof, is_final });
        }
        Some(height)
    }

    /// Takes in a report, and follows the changes of membership in it.
    pub(super) fn hear(&mut self, from: PublicKey, report: Report, now: Duration) {
        for step in report.steps.iter().flat_map(|it| RosterStep::decode(it)) {
            if (self.chain.advance(&step.certificate, step.next.clone())).is_ok() {
                self.note_final(&step.certificate.encode());
                self.steps.push(step);
            }
        }
        let final_height = self.note_final(&report.last_final);
        let peer = self.all.entry(from).or_default();
        peer.final_height = final_height.unwrap_or(0);
        let offers = report.states.iter().rev().take(OFFERS_MAX);
        peer.offers = offers.flat_map(|it| Certificate::decode(it)).collect();
        (peer.report, peer.heard) = (report, now);
    }

    /// Finds out which of the offered blocks are genuine. `own` are this node's offers and vouchers.
    pub(super) fn judge(&mut self, voters: &Voters, own: (&[Certificate], &[Signed])) {
        let theirs = self.all.values().flat_map(|peer| &peer.offers);
        for offer in theirs.chain(own.0) {
            let (header, hash) = (&offer.header, offer.header.hash());
            let known = self.genuine.get(&hash);
            if known.is_some_and(|it| it.is_final) {
                continue;
            }
            let is_final = self.chain.verify(offer).is_ok();
            let proof = if is_final {
                self.final_height = self.final_height.max(header.index);
                offer.clone()
            } else if known.is_none()
                && header.roster == voters.roster.hash()
                && header.index > self.chain.newest_after()
            {
                let lists = self.all.iter().filter_map(|(key, peer)| {
                    about(&hash, voters.roster.index_of(key), &peer.report.vouchers)
                });
                let given = offer.signatures.iter().map(|(by, it)| (*by, &it.0[..]));
                let all = lists.chain(about(&hash, voters.me, own.1)).chain(given);
                voters.collect(header, |hash| Statement::Voucher(hash), all)
            } else {
                continue;
            };
            if is_final || proof.signatures.len() > voters.roster.fault_bound() {
                self.genuine.insert(hash, Genuine { proof, is_final });
            }
        }
    }

    /// The genuine blocks whose states a peer offers.
    pub(super) fn genuine_of<'p>(&'p self, peer: &'p Peer) -> impl Iterator<Item = &'p Genuine> {
        (peer.offers.iter()).filter_map(|offer| self.genuine.get(&offer.header.hash()))
    }
}
