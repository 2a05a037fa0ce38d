//! The operator replaces the wallet at any moment of the storm, and copayers sweep the old coins.

use std::rc::Rc;

use dctrl_ledger::query;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Decision, DecisionPropose, Payout, PayoutPropose, WalletChange, WalletHistory,
};

use super::checks::is_over;
use super::copayers::{Intent, newest};
use super::founding::{PROPOSAL_MS, Party, rules};
use super::world::{Sent, World};
use crate::copayer_keys::Keys;

/// Whether a payout moves coins from one wallet to another.
pub(super) fn is_sweep(payout: &Payout) -> bool {
    let version = newest(payout);
    payout
        .wallets
        .iter()
        .zip(&version.inputs)
        .any(|(history, input)| {
            history.position(input.change, input.address_index)
                < history.position(true, version.change_index)
        })
}

impl World {
    /// Every other wallet needs one more signature, if enough copayers would give it.
    fn next_wallet(&self) -> Keys {
        let generation = self.people.wallet_changes + 1;
        let can_sign = self
            .plan
            .copayers
            .saturating_sub(self.plan.absent + self.plan.malicious);
        let more = usize::from(generation % 2 == 1 && can_sign > self.plan.threshold);
        Keys::of_generation(self.plan.threshold + more, self.plan.copayers, generation)
    }

    fn is_payment_waiting(&self) -> bool {
        self.people
            .deposits
            .iter()
            .any(|txid| self.net.height_of(txid).is_none())
    }

    pub(super) fn change_wallet(&mut self) {
        if !self.storm
            || self.people.wallet_changes == self.plan.wallet_changes
            || !self
                .chance
                .chance(if self.is_payment_waiting() { 40 } else { 5 })
        {
            return;
        }
        let keys = self.next_wallet();
        let change = WalletChange {
            payouts: Some(rules(&self.plan, &keys)),
            descriptor: keys.descriptor,
            network: self.founding.genesis.network.clone(),
        };
        let decision = Some(Decision {
            kind: Some(Kind::Wallet(change)),
            reason: String::new(),
            expires_at_ms: self.now_ms + PROPOSAL_MS,
            rules_since_height: query::policy_since(self.replicas.state()).1,
        });
        self.say(Party::Operator, &DecisionPropose { decision });
    }

    /// Only the indexes at which the wallet has changed are taken from the ledger.
    pub(super) fn follow_wallets(&mut self, history: &WalletHistory) {
        let Some(retired) = history.retired.get(self.people.wallet_changes) else {
            return;
        };
        let ends = [retired.address_index_end, retired.change_index_end];
        self.keys = Rc::new(self.next_wallet().after(Rc::clone(&self.keys), ends));
        self.net.forget_from(ends);
        self.people.wallet_changes += 1;
        if self.is_payment_waiting() {
            self.hit("wallet_changed_during_payment");
        }
        if !self.known.values().all(is_over) {
            self.hit("wallet_changed_during_payout");
        }
    }

    pub(super) fn sweep(&mut self) {
        if self.people.wallet_changes > 0 && self.wants_more() && self.chance.chance(30) {
            let (creator, intent) = (
                self.someone_present(),
                Intent {
                    wanted: true,
                    ..Intent::default()
                },
            );
            self.send(
                creator,
                &PayoutPropose {
                    sweep: true,
                    ..PayoutPropose::default()
                },
                Sent::Proposal(intent),
            );
        }
    }
}
