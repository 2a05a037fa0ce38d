//! What machines, nodes and the ledger agree on about payments by Lightning.

use ring::{digest, hmac};

use crate::v1::{InvoiceState, LightningInvoice, LightningNode, Sats, Vend};

/// The topic of the nodes that take payments.
pub const NODES_TOPIC: &str = "lightning.node";
/// The topic of their invoices.
pub const INVOICES_TOPIC: &str = "lightning.invoice";
/// How long the machine and the node may each take to prepare an invoice while a buyer waits.
pub const ANSWER_MS: u64 = 4_000;

/// Derives an invoice's preimage from its creator's secret key, so that a crash cannot lose it.
#[must_use]
pub fn preimage(secret: &[u8; 32], cluster: &[u8; 32], invoice_id: &str) -> [u8; 32] {
    let key = hmac::Key::new(hmac::HMAC_SHA256, secret);
    let said = [
        b"dctrl/preimage/1\0".as_slice(),
        cluster,
        invoice_id.as_bytes(),
    ];
    let mut preimage = [0; 32];
    preimage.copy_from_slice(hmac::sign(&key, &said.concat()).as_ref());
    preimage
}

/// The payment hash of a preimage.
#[must_use]
pub fn payment_hash(preimage: &[u8]) -> [u8; 32] {
    let mut hash = [0; 32];
    hash.copy_from_slice(digest::digest(&digest::SHA256, preimage).as_ref());
    hash
}

impl LightningInvoice {
    /// Whether the invoice tops up a tab instead of paying for a vend.
    #[must_use]
    pub fn is_top_up(&self) -> bool {
        self.machine_id.is_empty()
    }

    /// Whether it is still being made. That ends within seconds.
    #[must_use]
    pub fn is_awaited(&self) -> bool {
        matches!(
            self.state(),
            InvoiceState::AwaitsMachine | InvoiceState::AwaitsNode
        )
    }

    /// Whether its node has nothing more to do for it.
    #[must_use]
    pub fn has_ended(&self) -> bool {
        use InvoiceState::{Claimed, Closed, Returned};
        matches!(self.state(), Claimed | Returned | Closed)
    }

    /// Whether its node has reported a payment.
    #[must_use]
    pub fn was_held(&self) -> bool {
        self.deadline_height > 0
    }

    /// Whether the invoice has a loss that no operator has dismissed yet.
    #[must_use]
    pub fn needs_operator(&self) -> bool {
        !self.loss.is_empty() && !self.dismissed
    }
}

impl LightningNode {
    /// How much more its operator may come to owe.
    #[must_use]
    pub fn room_sats(&self) -> Sats {
        self.debt_sats_max
            .saturating_sub(self.debt_sats.saturating_add(self.held_sats))
    }
}

impl Vend {
    /// Whether its Lightning invoice is still being made, so the payment screen should wait.
    #[must_use]
    pub fn awaits_invoice(&self) -> bool {
        self.lightning.iter().any(LightningInvoice::is_awaited)
    }

    /// The invoice by which it can be paid now.
    #[must_use]
    pub fn bolt11(&self) -> Option<&str> {
        let text = self.lightning.as_ref()?.bolt11.as_str();
        (!text.is_empty() && self.received_sats == Sats::ZERO).then_some(text)
    }
}
