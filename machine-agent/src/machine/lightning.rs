//! The preimage of a payment by Lightning: nobody learns it before the goods are out.
//!
//! It follows from the agent's key and the vend's id, so that the journal need not keep it.

use dctrl_proto::lightning::{ANSWER_MS, payment_hash, preimage};
use dctrl_proto::v1::{LightningHash, Order, Outcome};

use super::{Effect, Machine};
use crate::clock::Now;

/// The ledger waits for seconds only.
const HASH_LIFE_MS: u64 = 60_000;
/// Questions that wait for the end of a start.
const ASKED_MAX: usize = 8;

impl Machine {
    fn preimage(&self, vend_id: &str) -> [u8; 32] {
        preimage(&self.identity.seed(), &self.settings.cluster, vend_id)
    }

    /// A price was quoted.
    pub(super) fn on_invoice(&mut self, vend_id: String, time_ms: u64) {
        if self.asked.len() >= ASKED_MAX {
            self.asked.pop_front();
        }
        self.asked.push_back((vend_id, time_ms));
    }

    /// Answers what is not over, once a start has read all. A machine that cannot vend invites
    /// no payment.
    pub(super) fn send_hashes(&mut self, now: Now, out: &mut Vec<Effect>) {
        self.asked
            .retain(|(_, since_ms)| self.floor_ms < since_ms + ANSWER_MS);
        if self.asked.is_empty() || self.caught_up.is_none() || self.not_ready().is_some() {
            return;
        }
        for (invoice_id, _) in std::mem::take(&mut self.asked) {
            let payment_hash = payment_hash(&self.preimage(&invoice_id)).to_vec();
            let (action, _) = self.sign(
                now,
                HASH_LIFE_MS,
                &LightningHash {
                    invoice_id,
                    payment_hash,
                    has_drop_sensor: self.settings.has_drop_sensor,
                },
            );
            self.send("lightning.hash", action, out);
        }
    }

    /// False if the hash was given with another key: the goods would be a gift.
    pub(super) fn can_be_paid(&self, order: &Order) -> bool {
        order.payment_hash.is_empty()
            || order.payment_hash == payment_hash(&self.preimage(&order.vend_id))
    }

    /// What a receipt reveals.
    pub(super) fn revealed(&self, order: &Order, outcome: Outcome) -> Vec<u8> {
        if outcome != Outcome::Dispensed || order.payment_hash.is_empty() {
            return Vec::new();
        }
        self.preimage(&order.vend_id).to_vec()
    }
}
