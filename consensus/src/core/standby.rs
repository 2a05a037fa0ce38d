//! Standbys, and what follows from a recovery.
//!
//! A standby has no seat. It fetches the final blocks, says how far it has come, and forwards its
//! users' transactions to a voter. The transport decides who may speak at all, so every peer
//! outside the roster is treated as a standby.

use bytes::Bytes;

use super::{Core, Stop};
use crate::certificate::Certificate;
use crate::id::{PublicKey, Timestamp};
use crate::interface::{Contact, Output, Recipient};
use crate::message::{Known, Message};
use crate::record::Entry;
use crate::recovery::Announcement;
use crate::roster::ROSTER_MEMBERS_MAX;

/// Forwarded transactions fill at most this part of the pool, so no standby crowds out a voter's users.
const FORWARDED_SHARE: usize = 4;

/// For how many idle summaries a sole voter waits after a start, in case a standby has taken over.
const START_SUMMARIES: u64 = 2;

impl Core {
    /// Says whether this node is a standby now, and so takes transactions without a seat.
    pub fn set_standby(&mut self, is_standby: bool) {
        self.is_standby = is_standby;
    }

    /// Whether this node is alone, and nobody listens to it either.
    pub(super) fn has_no_audience(&self) -> bool {
        let has_replaced = self
            .recovery
            .as_ref()
            .is_some_and(|it| !it.replaced.is_empty());
        self.is_alone() && !self.epoch.roster().has_standbys() && !has_replaced
    }

    /// The peers outside the roster that say they have the block `index`.
    pub(super) fn helpers(&self, index: u64) -> Vec<PublicKey> {
        let able = self.contacts.iter().filter(|(key, contact)| {
            contact.final_index >= index && self.epoch.roster().index_of(key).is_none()
        });
        able.map(|(key, _)| *key).collect()
    }

    /// Notes how far a peer says it has come.
    pub(super) fn note_contact(&mut self, peer: PublicKey, known: &Known) {
        let contact = Contact {
            heard: self.now,
            final_index: known.final_index,
        };
        self.contacts.insert(peer, contact);
        if self.contacts.len() > 2 * ROSTER_MEMBERS_MAX
            && let Some((&oldest, _)) = self.contacts.iter().min_by_key(|(_, it)| it.heard)
        {
            self.contacts.remove(&oldest);
        }
        let next = self.finality.final_index() + 1;
        if self.epoch.me().is_none() && known.final_index >= next {
            self.catch_up.is_offered(peer, next, &mut self.flows);
        }
        self.note_lag();
    }

    /// A message from a peer outside the roster.
    pub(super) fn receive_from_outside(&mut self, peer: PublicKey, message: Message) {
        match message {
            Message::Known(known) => {
                // A node that was removed may not know it yet. This makes it fetch the blocks.
                if known.epoch < self.epoch.start.epoch && known.answers.is_none() {
                    let answer = self.known_here(known.asks);
                    self.send(Recipient::One(peer), &Message::Known(answer));
                }
                // A standby that has followed a takeover answers too, but from a later epoch.
                self.sure |= self.is_alone()
                    && known.epoch <= self.epoch.start.epoch
                    && self.question.is_some()
                    && known.answers == self.question;
            }
            Message::Forwarded(transactions) => self.take_forwarded(transactions),
            Message::Blocks(blocks) => self.fetched(&peer, &blocks),
            Message::BlocksGone(gone) => self.blocks_gone(&peer, gone),
            Message::State(answer) => self.state_answered(&peer, answer),
            _ => {}
        }
    }

    pub(super) fn take_forwarded(&mut self, transactions: Vec<Bytes>) {
        let limits = self.config.limits;
        for transaction in transactions {
            let has_room = self.pool.bytes() < limits.pool_bytes_max / FORWARDED_SHARE
                && self.pool.len() < limits.pool_transactions_max / FORWARDED_SHARE;
            if has_room && self.epoch.me().is_some() {
                self.submit(transaction);
            }
        }
    }

    /// Hands what waits in a standby's pool to a voter. The voters that were heard lately take
    /// turns, so a dishonest one cannot swallow a transaction that is submitted again.
    pub(super) fn forward(&mut self) {
        if !self.is_standby || self.epoch.me().is_some() || self.pool.is_empty() {
            return;
        }
        let lately = 3 * self.config.pace.idle_summary_interval;
        let all: Vec<PublicKey> = self
            .epoch
            .roster()
            .members
            .iter()
            .map(|it| it.key)
            .collect();
        let is_heard = |key: &&PublicKey| {
            self.contacts
                .get(key)
                .is_some_and(|it| self.now.since(it.heard) <= lately)
        };
        let heard: Vec<PublicKey> = all.iter().filter(is_heard).copied().collect();
        let voters = if heard.is_empty() { all } else { heard };
        // One voter keeps its turn for a while, so that a batch stays in order.
        let turn = self.now.0 / lately % voters.len() as u64;
        let to = voters[usize::try_from(turn).unwrap_or(0)];
        while !self.pool.is_empty() {
            let transactions = self.pool.take_for_event(&self.config.limits);
            self.send(Recipient::One(to), &Message::Forwarded(transactions));
        }
    }

    /// Lets a sole voter go on without an answer from its standbys, which may all be down.
    pub(super) fn start_wait_due(&mut self) -> Option<Timestamp> {
        if self.sure || !self.is_alone() {
            return None;
        }
        let wait = START_SUMMARIES * self.config.pace.idle_summary_interval;
        let until = *self.start_wait.get_or_insert(self.now.after(wait));
        self.sure = self.now >= until;
        (!self.sure).then_some(until)
    }

    /// Keeps the latest recovery in the log of the present epoch.
    pub(super) fn record_recovery(&mut self, newer: Option<Announcement>) {
        self.recovery = newer.or(self.recovery.take());
        if let Some(recovery) = self.recovery.clone() {
            self.record(&Entry::Recovery(recovery));
        }
    }

    /// Repeats the latest recovery at the pace of idle summaries.
    pub(super) fn announce_recovery(&mut self) {
        let Some(recovery) = self
            .recovery
            .as_ref()
            .filter(|_| self.now >= self.announce_at)
        else {
            return;
        };
        let message = Message::Recovery(Box::new(recovery.certificate.clone()));
        let replaced = recovery.replaced.iter().copied().map(Recipient::One);
        for to in Vec::from_iter(replaced.chain([Recipient::All])) {
            self.send(to, &message);
        }
        self.announce_at = self.now.after(self.config.pace.idle_summary_interval);
    }

    /// A peer shows a recovery. A standby that is not ahead of it simply fetches its block.
    ///
    /// The core knows only the present roster. Its driver judges a recovery from an earlier one, with
    /// [`RosterChain::gives_way_to`](crate::RosterChain::gives_way_to).
    pub(super) fn recovery_announced(&mut self, certificate: Certificate) {
        let header = &certificate.header;
        // A voter on another disk has no seat either, but only its own recovery keeps it in the roster.
        let position = self.epoch.roster().index_of(&self.key);
        let is_kept =
            position.is_none_or(|own| certificate.signatures.iter().any(|(by, _)| *by == own));
        let can_follow =
            self.epoch.me().is_none() && is_kept && header.index > self.finality.executed();
        if can_follow || self.stop == Some(Stop::Diverged) || !header.is_recovery() {
            return;
        }
        if self.is_proven(&certificate) {
            self.supersede(certificate);
        }
    }

    /// Stops for good, because of a recovery whose certificate holds.
    pub(super) fn supersede(&mut self, certificate: Certificate) {
        if self.stop != Some(Stop::Diverged) {
            self.stop = Some(Stop::Diverged);
            self.out.push(Output::Superseded(certificate));
        }
    }

    /// Whether a certificate holds under the present roster.
    pub(super) fn is_proven(&self, certificate: &Certificate) -> bool {
        let config = &self.config;
        let verified = certificate.verify_pinned(
            config.scheme,
            self.epoch.roster(),
            &config.cluster,
            &config.pinned,
        );
        verified.is_ok()
    }
}
