//! A chain with one block an hour, and what the nodes have reported of it.

use dctrl_proto::v1::PaymentView::{Absent, InBlock, InMempool};
use dctrl_proto::v1::{ChainObserve, Outpoint, PaymentObserve, Sats};

use super::ledger::Ledger;
use crate::prng::Prng;

/// Blocks that one reorganisation undoes: more than a payment needs to count.
const DEPTH_MAX: u64 = 5;

struct Sent {
    /// Its number among all payments.
    number: usize,
    now: PaymentObserve,
    reported: Option<PaymentObserve>,
}

#[derive(Default)]
pub(super) struct Chain {
    height: u32,
    /// Those that can still change, or are not reported.
    live: Vec<Sent>,
}

fn hash(number: u64) -> Vec<u8> {
    number.to_be_bytes().repeat(4)
}

impl Chain {
    pub(super) fn send(&mut self, number: usize, address_index: u32, amount_sats: u64) {
        let outpoint = Some(Outpoint {
            txid: hash(number as u64),
            vout: 0,
        });
        let now = PaymentObserve {
            outpoint,
            address_index,
            amount_sats: Sats(amount_sats),
            view: InMempool.into(),
            ..Default::default()
        };
        self.live.push(Sent {
            number,
            now,
            reported: None,
        });
    }

    pub(super) fn mine(&mut self) {
        self.height += 1;
        for Sent { now, .. } in self
            .live
            .iter_mut()
            .filter(|one| one.now.view() == InMempool)
        {
            (now.view, now.block_height, now.block_hash) =
                (InBlock.into(), self.height, hash(self.height.into()));
        }
    }

    /// The last blocks are others. Says which payments are gone for good.
    pub(super) fn reorganise(&mut self, prng: &mut Prng) -> Vec<usize> {
        let (depth, mut gone) = (1 + prng.below(DEPTH_MAX), Vec::new());
        for Sent { number, now, .. } in &mut self.live {
            if now.view() == InBlock && u64::from(self.height - now.block_height) < depth {
                let view = if prng.chance(500) { Absent } else { InMempool };
                (now.view, now.block_height, now.block_hash) = (view.into(), 0, Vec::new());
                gone.extend((view == Absent).then_some(*number));
            }
        }
        gone
    }

    pub(super) fn report_tip(&self, ledger: &mut Ledger) {
        ledger.nodes(&ChainObserve {
            height: self.height,
            hash: hash(self.height.into()),
        });
    }

    pub(super) fn report_payments(&mut self, ledger: &mut Ledger) {
        for one in &mut self.live {
            if one
                .reported
                .as_ref()
                .map_or(one.now.view() != Absent, |said| *said != one.now)
            {
                ledger.nodes(one.reported.insert(one.now.clone()));
            }
        }
        self.live.retain(|one| match one.now.view() {
            InBlock => u64::from(self.height - one.now.block_height) < DEPTH_MAX,
            view => view == InMempool,
        });
    }
}
