//! Messages from peers, whose signatures were checked.

use super::Core;
use crate::id::{NodeIndex, PublicKey};
use crate::interface::Output;
use crate::message::{BlockSignature, Known, Message, VerifiedMessage};

/// For how many blocks beyond its last one a peer gets signatures, since it goes on meanwhile.
const SIGNATURES_AHEAD: u64 = 4;

impl Core {
    /// Blocks and states are served to whoever the transport lets in, since a node that
    /// joins is in no roster yet. Peers outside the roster are standbys.
    pub(super) fn receive(&mut self, peer: PublicKey, message: VerifiedMessage) {
        if peer == self.key {
            return;
        }
        let Some(message) = message.in_epoch(self.config.scheme, &self.epoch.start) else {
            return;
        };
        if matches!(message, Message::Transfer(..) | Message::Heard(_)) {
            self.flows.sends_pieces(peer);
        }
        match message {
            Message::BlockRequest(request) => return self.serve_blocks(peer, request),
            Message::StateRequest(question) => {
                self.out.push(Output::ServeState { to: peer, question });
                return;
            }
            Message::Recovery(certificate) => return self.recovery_announced(*certificate),
            Message::Transfer(topic, transfer) => return self.transfer(peer, topic, transfer),
            Message::Heard(ref heard) if heard.is_empty() => return self.tell_heard(peer),
            Message::Known(ref known) => self.note_contact(peer, known),
            _ => {}
        }
        let Some(from) = self.epoch.roster().index_of(&peer) else {
            return self.receive_from_outside(peer, message);
        };
        self.epoch.last_heard[from.position()] = Some(self.now);
        match message {
            Message::Events(events) => events
                .into_iter()
                .for_each(|event| self.accept(event, from)),
            Message::Known(known) => self.known(peer, from, &known),
            Message::Request(request) => self.answer(peer, &request),
            Message::Signatures(signatures) => {
                let own = signatures.iter().filter(|one| one.signer == from);
                let signed = &mut self.epoch.signed[from.position()];
                *signed = own.fold(*signed, |last, one| last.max(one.index));
                self.votes(&signatures);
            }
            Message::Evidence(proof) => self.note_fork(proof),
            Message::Blocks(blocks) => self.fetched(&peer, &blocks),
            Message::Entrusted(transaction) => self.entrusted(from, transaction),
            Message::BlocksGone(gone) => self.blocks_gone(&peer, gone),
            Message::State(answer) => self.state_answered(&peer, answer),
            Message::Forwarded(transactions) => self.take_forwarded(transactions),
            Message::Heard(heard) => self.note_heard(&heard),
            Message::BlockRequest(_)
            | Message::StateRequest(_)
            | Message::Recovery(_)
            | Message::Transfer(..) => {}
        }
    }

    /// A peer says how far it has come. What it lacks it asks for itself; only
    /// block signatures are sent unasked, since nobody else has ours.
    fn known(&mut self, peer: PublicKey, from: NodeIndex, known: &Known) {
        self.epoch.signed[from.position()] = known.signed;
        let here = self.epoch.start.epoch;
        // Whoever holds an event of the next epoch by the peer must not let it
        // believe that it has made none.
        if (known.asks.is_some() || known.epoch < here) && !self.epoch.early.holds_of(from) {
            let answer = self.known_here(known.asks);
            self.send_member(from, &Message::Known(answer));
        }
        if known.epoch > here {
            self.catch_up.is_ahead(peer, known.epoch, self.now);
            self.note_gap(known.final_index);
        }
        if known.epoch != here || known.counts.len() != self.epoch.roster().len() {
            return;
        }
        if known.final_index > self.finality.final_index() {
            self.catch_up.is_behind(peer, known.final_index, self.now);
        }
        self.epoch.repair.stated(from, &known.counts);
        self.prove_forks(from, &known.forked);
        if let Some(me) = self.epoch.me()
            && self.question.is_some()
            && known.answers == self.question
            && known.counts[me.position()] <= self.epoch.dag.chain_len(me)
        {
            self.epoch.confirmed.insert(from);
            self.sure |= self.epoch.confirmed.len() >= self.epoch.roster().quorum();
        }
        self.resend_signatures(from, known);
    }

    /// Sends own signatures over the blocks that the peer has executed and cannot certify. Those that
    /// may still be on their way are left out, because summaries come faster than a slow link answers.
    fn resend_signatures(&mut self, peer: NodeIndex, known: &Known) {
        let (sent, since) = &mut self.epoch.signatures_resent[peer.position()];
        let is_waiting = known.signed > known.final_index;
        if is_waiting && self.now.since(*since) >= self.config.pace.request_longest() / 2 {
            *sent = 0;
        }
        let through = known.signed.saturating_add(SIGNATURES_AHEAD);
        let lacking = self.finality.own_above(
            self.epoch.start.epoch,
            known.final_index.max(*sent),
            through.min(self.finality.signed()),
            self.config.limits.message_signatures_max,
        );
        let Some(last) = lacking.last() else { return };
        if *sent <= known.final_index {
            *since = self.now;
        }
        *sent = last.index;
        self.send_member(peer, &Message::Signatures(lacking));
    }

    /// Sends a peer the proof of each fork that it does not know of.
    fn prove_forks(&mut self, peer: NodeIndex, known: &[NodeIndex]) {
        let unknown = self.epoch.proofs.iter();
        let unknown = unknown.filter(|(forker, _)| **forker != peer && !known.contains(forker));
        let proofs: Vec<_> = unknown.map(|(_, proof)| proof.clone()).collect();
        for proof in proofs {
            self.send_member(peer, &Message::Evidence(proof));
        }
    }

    fn votes(&mut self, signatures: &[BlockSignature]) {
        let here = self.epoch.start.epoch;
        for signature in signatures {
            let signer = signature.signer;
            let of_epoch = signature.epoch == here || signature.epoch == here + 1;
            let member = signer.position() < self.epoch.roster().len();
            if !of_epoch || !member || self.epoch.is_me(signer) {
                continue;
            }
            if let Err(reason) = self.finality.vote(signature) {
                self.refuse_member(signer, reason);
            }
            self.check_divergence(signature.index);
        }
        self.certify();
    }
}
