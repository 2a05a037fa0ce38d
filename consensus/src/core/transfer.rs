//! Questions that may have long answers, and the pieces in which those travel.

use bytes::Bytes;

use super::Core;
use crate::flow::{Topic, Transfer};
use crate::id::{PublicKey, Timestamp};
use crate::interface::{Output, Recipient};
use crate::message::{self, Message};

impl Core {
    /// Puts a question to a peer. Answers with the same topic and subject are rivals.
    pub(super) fn ask(&mut self, peer: PublicKey, about: (Topic, Option<u32>), question: &Message) {
        let wish = self.flows.ask(peer, about, self.now, &self.config.limits);
        self.send(
            Recipient::One(peer),
            &Message::Transfer(about.0, Transfer::Wish(wish)),
        );
        self.send(Recipient::One(peer), question);
    }

    /// Begins to send an encoded answer.
    pub(super) fn reply(&mut self, peer: PublicKey, topic: Topic, answer: Bytes) {
        let to = Recipient::One(peer);
        match self.answers.open(peer, topic, &answer, &self.config.limits) {
            Some(opening) => self.send(to, &Message::Transfer(topic, opening)),
            None => self.out.push(Output::Send {
                to,
                message: answer,
            }),
        }
    }

    pub(super) fn transfer(&mut self, peer: PublicKey, topic: Topic, transfer: Transfer) {
        let limits = &self.config.limits;
        match transfer {
            Transfer::Wish(wish) => self.answers.wish(peer, topic, wish, self.now),
            Transfer::Pull {
                answer,
                offset,
                length,
            } => {
                let wanted = (answer, offset, length);
                let piece = self.answers.pull((peer, topic), wanted, self.now, limits);
                self.send(Recipient::One(peer), &Message::Transfer(topic, piece));
            }
            Transfer::Opening { .. } | Transfer::Piece { .. } => {
                let answer = self.flows.take(&peer, (topic, transfer), self.now, limits);
                match (topic, answer.map(|it| message::decode_shared(it, limits))) {
                    (Topic::Events | Topic::Parents, Some(Ok(Message::Events(events)))) => {
                        self.repaired(peer, topic, events);
                    }
                    (Topic::Blocks, Some(Ok(Message::Blocks(part)))) => self.fetched(&peer, &part),
                    (Topic::Blocks, Some(Ok(Message::BlocksGone(gone)))) => {
                        self.blocks_gone(&peer, gone);
                    }
                    (Topic::State, Some(Ok(Message::State(answer)))) => {
                        self.state_answered(&peer, answer);
                    }
                    _ => {}
                }
            }
        }
    }

    /// Pulls the pieces that are due, and says when the next one is.
    pub(super) fn pull_due(&mut self) -> Option<Timestamp> {
        self.answers.forget_old(self.now);
        self.flows.pull(self.now, |peer, topic, pull| {
            self.out.push(Output::Send {
                to: Recipient::One(peer),
                message: Message::Transfer(topic, pull).encode(),
            });
        })
    }
}
