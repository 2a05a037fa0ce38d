//! Who is up, and how far this node is behind: what [`Standing`](crate::Standing) is judged by.

use super::Core;
use crate::flow::Topic;
use crate::id::{PublicKey, Timestamp};
use crate::interface::{Contact, Recipient};
use crate::limits::{MILLISECOND, SECOND};
use crate::message::{HEARD_MAX, Heard, Message};
use crate::standing::{Behind, Lag, Pulse, SILENCE_MAX};

const ASK_HEARD_PAUSE_MAX: u64 = 60 * SECOND;

impl Core {
    fn is_recent(&self, heard: Timestamp) -> bool {
        self.now.since(heard) <= SILENCE_MAX
    }

    fn is_missed(&self, peer: &PublicKey) -> bool {
        let direct = self.contacts.get(peer);
        direct.is_none_or(|it| self.now.since(it.heard) > SILENCE_MAX / 2)
    }

    /// Asks the peers whom they hear: at the pace of idle summaries while somebody is missed here, and
    /// otherwise ever more rarely, to learn of standbys that only others hear.
    pub(super) fn ask_heard(&mut self) {
        let members = self.epoch.roster().members.iter().map(|it| &it.key);
        let mut peers = members
            .chain(self.contacts.keys())
            .chain(self.heard_of.keys());
        let misses = peers.any(|it| *it != self.key && self.is_missed(it));
        let (asked_at, pause) = &mut self.asked_heard;
        if misses {
            *pause = self.config.pace.idle_summary_interval / 2;
        }
        if self.now.since(*asked_at) >= *pause {
            (*asked_at, *pause) = (self.now, ASK_HEARD_PAUSE_MAX.min(2 * *pause));
            self.send(Recipient::All, &Message::Heard(Vec::new()));
        }
    }

    /// Tells a peer whom this node hears. Only a voter is believed.
    pub(super) fn tell_heard(&mut self, to: PublicKey) {
        let recent = self
            .contacts
            .iter()
            .filter(|(_, it)| self.is_recent(it.heard));
        let heard = recent.take(HEARD_MAX).map(|(peer, contact)| Heard {
            peer: *peer,
            ms_ago: u32::try_from(self.now.since(contact.heard) / MILLISECOND).unwrap_or(u32::MAX),
            final_index: contact.final_index,
        });
        let heard: Vec<Heard> = heard.collect();
        // A single peer would only learn of itself.
        if heard.len() > 1 && self.epoch.me().is_some() {
            self.send(Recipient::One(to), &Message::Heard(heard));
        }
    }

    /// Notes the peers that a voter hears, and this node does not.
    pub(super) fn note_heard(&mut self, all: &[Heard]) {
        let mut heard_of = std::mem::take(&mut self.heard_of);
        heard_of.retain(|_, it| self.is_recent(it.heard));
        for one in all.iter().filter(|one| one.peer != self.key) {
            let heard = Timestamp(
                self.now
                    .0
                    .saturating_sub(u64::from(one.ms_ago) * MILLISECOND),
            );
            let is_news = heard_of.get(&one.peer).is_none_or(|it| it.heard < heard);
            let has_room =
                heard_of.len() < HEARD_MAX || self.epoch.roster().index_of(&one.peer).is_some();
            if self.is_missed(&one.peer) && is_news && has_room {
                let final_index = one.final_index;
                heard_of.insert(one.peer, Contact { heard, final_index });
            }
        }
        self.heard_of = heard_of;
    }

    /// When each member was last heard, directly or through others.
    pub(super) fn last_heard(&self) -> Vec<Option<Timestamp>> {
        let members = self.epoch.roster().members.iter();
        let heard_of = members.map(|it| self.heard_of.get(&it.key).map(|it| it.heard));
        heard_of
            .zip(&self.epoch.last_heard)
            .map(|(of, direct)| of.max(*direct))
            .collect()
    }

    /// Whether a certificate needs the signature of a member that only others hear.
    pub(super) fn lacks_signers(&self) -> bool {
        let heard = self.epoch.last_heard.iter().flatten();
        let signers = 1 + heard.filter(|at| self.is_recent(**at)).count();
        !self.heard_of.is_empty() && signers < self.epoch.roster().quorum()
    }

    /// The last block that is final elsewhere. Where enough voters are heard, no liar can raise it.
    fn final_elsewhere(&self) -> u64 {
        let roster = self.epoch.roster();
        let recent = || {
            self.contacts
                .iter()
                .filter(|(_, it)| self.is_recent(it.heard))
        };
        let is_voter = |peer: &PublicKey| roster.index_of(peer).is_some();
        let has_voters = recent().any(|(peer, _)| is_voter(peer));
        let asked = recent().filter(|(peer, _)| is_voter(peer) || !has_voters);
        let mut claims: Vec<u64> = asked.map(|(_, it)| it.final_index).collect();
        claims.sort_unstable();
        let vouched = claims.len().saturating_sub(roster.fault_bound() + 1);
        claims.get(vouched).copied().unwrap_or(0)
    }

    /// Call it when a block has become final, or a peer has said how far it is.
    pub(super) fn note_lag(&mut self) {
        let (own, theirs) = (self.finality.final_index(), self.final_elsewhere());
        self.lag = Lag::follow(self.lag, own, theirs, self.now);
    }

    /// Notes whether work waits for a block.
    pub(super) fn note_waiting(&mut self) {
        self.waiting_since = self
            .has_work()
            .then(|| self.waiting_since.unwrap_or(self.now));
    }

    fn behind(&self) -> Option<Behind> {
        let is_heard = self.contacts.values().any(|it| self.is_recent(it.heard));
        let lag = self.lag.filter(|_| is_heard)?;
        let behind = lag.behind(self.finality.final_index(), self.now)?;
        let Some(bytes) = self.take_over.bytes_left(&self.flows) else {
            return Some(behind);
        };
        let senders = self.contacts.keys();
        let senders = senders.filter(|peer| self.flows.arriving(peer, Topic::State).is_some());
        let seconds = bytes.checked_div(senders.map(|peer| self.flows.rate(peer)).sum());
        Some(Behind { seconds, ..behind })
    }

    pub(super) fn pulse(&self) -> Pulse {
        Pulse {
            own: self.epoch.roster().index_of(&self.key),
            moved_at: self.moved_at.unwrap_or(self.now),
            waiting_since: self
                .waiting_since
                .max(self.waiting_since.and(self.moved_at)),
            behind: self.behind(),
        }
    }
}
