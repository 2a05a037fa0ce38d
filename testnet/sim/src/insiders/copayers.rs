//! The two honest copayers sign what the ledger says is owed, and the payout gets into a block.

use bitcoin::psbt::Psbt;
use bitcoin::sighash::EcdsaSighashType;
use dctrl_ledger::query;
use dctrl_proto::v1::{
    PaymentView, Payout, PayoutApprove, PayoutKind, PayoutObserve, PayoutSign, PayoutState,
};

use super::cast::{self, Side};
use super::federation::Act;
use super::payments::FINAL_DEPTH;
use super::world::World;
use crate::copayer_keys;

/// A copayer's signatures for the newest version of a payout.
pub(super) fn signatures(payout: &Payout, copayer: usize) -> Option<PayoutSign> {
    let mut psbt = Psbt::deserialize(&payout.versions.last()?.psbt).ok()?;
    copayer_keys::wallet(2, 3).sign_psbt(&mut psbt, copayer, EcdsaSighashType::All);
    Some(PayoutSign {
        payout_id: payout.id.clone(),
        psbt: psbt.serialize(),
    })
}

impl World {
    /// Takes the newest payout of refunds, shares or a partner's money a few steps further.
    pub(super) fn advance_payout(&mut self) {
        for _ in 0..self.generator.prng.between(1, 4) {
            if let Ok(payout) = query::payout(&self.federation.state, &self.payout_id) {
                self.take_step(&payout);
            }
        }
    }

    fn take_step(&mut self, payout: &Payout) {
        let Some(version) = payout
            .versions
            .last()
            .filter(|it| it.kind() != PayoutKind::Cancel)
        else {
            return;
        };
        let (payout_id, txid) = (payout.id.clone(), version.txid.clone());
        let key = |copayer: usize| cast::key(&format!("copayer{copayer}"));
        match payout.state() {
            PayoutState::Proposed => {
                let approve = PayoutApprove { payout_id, txid };
                let acts = [0, 1].map(|copayer| Act::typed(key(copayer), &approve));
                self.carry_out(Side::Neutral, &acts);
            }
            PayoutState::Approved | PayoutState::Signing => {
                let sign = |copayer| Some(Act::typed(key(copayer), &signatures(payout, copayer)?));
                let acts: Vec<Act> = (0..2).filter_map(sign).collect();
                self.carry_out(Side::Neutral, &acts);
            }
            state @ (PayoutState::Ready | PayoutState::Broadcast) => {
                let mut seen = PayoutObserve {
                    payout_id,
                    txid,
                    ..PayoutObserve::default()
                };
                seen.set_view(PaymentView::InMempool);
                if state == PayoutState::Broadcast {
                    seen.set_view(PaymentView::InBlock);
                    (seen.block_height, seen.block_hash) = self.federation.bitcoin.block(1);
                    self.mine(FINAL_DEPTH);
                }
                self.as_honest_nodes(&[Act::typed(Vec::new(), &seen)]);
            }
            _ => {}
        }
    }
}
