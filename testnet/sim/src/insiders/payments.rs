//! Bitcoin as the honest nodes see it. The hostile side pays, and takes back what is not final.

use anyhow::Result;
use dctrl_ledger::query;
use dctrl_proto::v1::{ChainObserve, Outpoint, PaymentObserve, PaymentView, Sats};
use serde_json::json;

use super::cast::Side;
use super::federation::Act;
use super::world::World;

/// The confirmations from which no reorganisation reaches a payment.
pub(super) const FINAL_DEPTH: u32 = 6;
const FIRST_HEIGHT: u32 = 100;
const TOP_UPS: [u64; 4] = [5_000, 30_000, 50_000, 150_000];

#[derive(Clone)]
pub(super) struct Payment {
    pub(super) payer: Side,
    pub(super) seen: PaymentObserve,
}

/// What is really in the blocks and the mempool, whatever the ledger believes.
#[derive(Clone, Default)]
pub(super) struct Bitcoin {
    pub(super) payments: Vec<Payment>,
    /// The indexes of the addresses that the hostile side may pay to, with the price of a quote.
    pub(super) addresses: Vec<(u32, Option<Sats>)>,
    mined: u32,
    forks: u32,
}

fn hash(first: u32, second: u32) -> Vec<u8> {
    [first.to_be_bytes(), second.to_be_bytes()]
        .concat()
        .repeat(4)
}

impl Bitcoin {
    /// The height and hash of the block that is so far ahead of the tip.
    pub(super) fn block(&self, ahead: u32) -> (u32, Vec<u8>) {
        let height = FIRST_HEIGHT + self.mined + ahead;
        (height, hash(height, self.forks))
    }

    pub(super) fn is_final(&self, seen: &PaymentObserve) -> bool {
        seen.view() == PaymentView::InBlock
            && seen.block_height + FINAL_DEPTH <= FIRST_HEIGHT + self.mined + 1
    }

    /// The payments that have not vanished.
    pub(super) fn present(&self) -> impl Iterator<Item = &Payment> {
        let all = self.payments.iter();
        all.filter(|one| one.seen.view() != PaymentView::Absent)
    }

    /// Moves some payments to the next block, to the mempool or away, and returns the reports of that.
    fn shift(&mut self, to: PaymentView, is_chosen: impl Fn(&PaymentObserve) -> bool) -> Vec<Act> {
        let block = (to == PaymentView::InBlock).then(|| self.block(1));
        let all = self.payments.iter_mut().map(|one| &mut one.seen);
        all.filter(|seen| is_chosen(seen))
            .map(|seen| {
                seen.set_view(to);
                (seen.block_height, seen.block_hash) = block.clone().unwrap_or_default();
                Act::typed(Vec::new(), seen)
            })
            .collect()
    }

    fn grow(&mut self, blocks: u32) -> Act {
        self.mined += blocks;
        let (height, hash) = self.block(0);
        Act::typed(Vec::new(), &ChainObserve { height, hash })
    }
}

impl World {
    fn pay(&mut self, payer: Side, address_index: u32, amount_sats: Sats, confirmations: u32) {
        let payments = &mut self.federation.bitcoin.payments;
        let number = u32::try_from(payments.len()).expect("there are few payments");
        let seen = PaymentObserve {
            outpoint: Some(Outpoint {
                txid: hash(number, 1),
                vout: 0,
            }),
            address_index,
            amount_sats,
            view: PaymentView::InMempool.into(),
            ..PaymentObserve::default()
        };
        let report = Act::typed(Vec::new(), &seen);
        payments.push(Payment { payer, seen });
        match confirmations {
            0 => self.as_honest_nodes(&[report]),
            _ => self.mine(confirmations),
        }
    }

    pub(super) fn mine(&mut self, blocks: u32) {
        let bitcoin = &mut self.federation.bitcoin;
        let mut reports = bitcoin.shift(PaymentView::InBlock, |seen| {
            seen.view() == PaymentView::InMempool
        });
        reports.push(bitcoin.grow(blocks));
        self.as_honest_nodes(&reports);
    }

    /// A longer branch replaces the last blocks. Their payments go back to the mempool, or vanish
    /// along with those that were waiting there.
    pub(super) fn reorganise(&mut self, depth: u32, to: PaymentView) {
        // No block may be checked against a branch that the nodes have not reported yet.
        self.meet_deadlines();
        let bitcoin = &mut self.federation.bitcoin;
        let kept = bitcoin.block(0).0 - depth;
        let mut reports = bitcoin.shift(to, |seen| {
            seen.view() != to && (seen.block_height > kept || seen.view() == PaymentView::InMempool)
        });
        if !reports.is_empty() {
            bitcoin.forks += 1;
            reports.push(bitcoin.grow(1));
            self.as_honest_nodes(&reports);
        }
    }

    /// A member pays bitcoin into the wallet, and it becomes final.
    pub(super) fn deposit(&mut self, id: &str, sats: u64) -> Result<()> {
        self.must(id, "tab.top_up", &json!({}))?;
        let tab = query::tab(&self.federation.state, &id.into())?.tab;
        let payer = Side::of(id).unwrap_or(Side::Hostile);
        self.pay(
            payer,
            tab.unwrap_or_default().address_index,
            Sats(sats),
            FINAL_DEPTH,
        );
        if payer == Side::Honest {
            self.checks.note_own_deposit(id, sats.cast_signed());
        }
        Ok(())
    }

    /// The hostile side pays to an address, and mostly what was asked for.
    pub(super) fn pay_by_chance(&mut self, (index, price): (u32, Option<Sats>)) {
        let prng = &mut self.generator.prng;
        let any = Sats(prng.pick(&TOP_UPS).copied().unwrap_or_default());
        let sats = price.filter(|sats| *sats > Sats::ZERO && prng.chance(750));
        let confirmations = prng.pick(&[0, 1, 1, 3]).copied().unwrap_or_default();
        self.pay(Side::Hostile, index, sats.unwrap_or(any), confirmations);
    }

    /// Something happens in the bitcoin network.
    pub(super) fn move_bitcoin(&mut self) {
        let (prng, bitcoin) = (&mut self.generator.prng, &mut self.federation.bitcoin);
        let depth = prng
            .pick(&[0, 1, 3, FINAL_DEPTH - 1])
            .copied()
            .unwrap_or_default();
        match prng.below(12) {
            0..4 => {
                if let Some(address) = prng.pick(&bitcoin.addresses).copied() {
                    self.pay_by_chance(address);
                }
            }
            4 | 5 => self.mine(depth + 1),
            6 | 7 => self.reorganise(depth, PaymentView::Absent),
            8 => self.reorganise(depth, PaymentView::InMempool),
            9 => {
                let is_gone = |seen: &PaymentObserve| seen.view() == PaymentView::Absent;
                let reports = bitcoin.shift(PaymentView::InMempool, is_gone);
                self.as_honest_nodes(&reports);
            }
            _ => self.advance_payout(),
        }
    }
}
