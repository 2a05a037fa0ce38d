//! What a driver answers from its store.

use bytes::Bytes;
use dctrl_consensus::flow::Topic;
use dctrl_consensus::{FinalBlock, Input, PublicKey, message};

use super::{Federation, Item};

impl Federation {
    pub(super) fn serve_state(
        &mut self,
        node: usize,
        to: PublicKey,
        question: dctrl_consensus::snapshot::StateQuestion,
    ) {
        for answer in self.state_answers(node, question) {
            let (topic, message) = (Topic::State, message::Message::State(answer).encode());
            self.later(
                self.now,
                Item::Answer(node, Input::Answer { to, topic, message }),
            );
        }
    }

    pub(super) fn serve_blocks(
        &mut self,
        node: usize,
        to: PublicKey,
        (index, offset, room): (u64, u64, usize),
    ) {
        let (message, delay) = if self.trickles.contains(&node) {
            let part = message::Blocks {
                index,
                offset,
                bytes: Bytes::from_static(&[1]),
            };
            (message::Message::Blocks(part).encode(), 0)
        } else if self.floods.contains(&node) {
            let bytes = vec![7; room].into();
            let part = message::Blocks {
                index,
                offset,
                bytes,
            };
            (message::Message::Blocks(part).encode(), 0)
        } else {
            (
                self.blocks_answer(node, index, offset, room),
                self.blocks_delay,
            )
        };
        let topic = Topic::Blocks;
        self.later(
            self.now + delay,
            Item::Answer(node, Input::Answer { to, topic, message }),
        );
    }

    fn blocks_answer(&self, node: usize, index: u64, offset: u64, room: usize) -> Bytes {
        let seen = &self.seen[node];
        let first = seen.finals.first_key_value().map_or(1, |(first, _)| *first);
        let taken = seen.states.taken;
        if index < first.max(taken + 1) {
            return message::Message::BlocksGone(message::BlocksGone { index, first }).encode();
        }
        let blocks = seen.finals.range(index..).map(|(&index, certificate)| {
            let position = usize::try_from(index - 1 - taken).unwrap();
            let transactions = &seen.blocks[position].transactions;
            let mut transactions: Vec<Bytes> = transactions
                .iter()
                .map(|transaction| transaction.bytes.clone())
                .collect();
            if self.forges.contains(&node) {
                transactions[0] = Bytes::from_static(b"forged");
            }
            FinalBlock {
                certificate: certificate.clone(),
                transactions,
            }
        });
        message::blocks_answer(index, offset, blocks, room)
    }
}
