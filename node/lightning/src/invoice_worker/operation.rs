//! What one invoice needs, by how it stands in the ledger and at the Lightning node.

use dctrl_proto::{
    lightning::{payment_hash, preimage},
    v1::{InvoiceState, LightningEnd, LightningHold, LightningInvoice, LightningIssue},
};

use crate::{Backend, Hash, Hold, LightningError, Wanted, backend::refused};

/// Longest text that the ledger takes, bytes.
const TEXT_BYTES_MAX: usize = 200;
/// Of the federation's name in an invoice: each byte makes the QR code finer.
const NAME_BYTES_MAX: usize = 24;

/// What is reported to the ledger.
#[derive(Debug, PartialEq)]
pub(super) enum Report {
    Issue(LightningIssue),
    Hold(LightningHold),
    End(LightningEnd),
}

/// The Lightning node, and what invoices are made with.
pub(super) struct Issuer {
    pub(super) backend: Box<dyn Backend>,
    /// From which the preimages of top-ups follow.
    pub(super) secret: [u8; 32],
    pub(super) former_secret: Option<[u8; 32]>,
    pub(super) cluster: [u8; 32],
    pub(super) name: String,
}

impl Issuer {
    pub(super) fn serve(
        &self,
        invoice: &LightningInvoice,
        now_ms: u64,
    ) -> Result<Option<Report>, LightningError> {
        use InvoiceState::{AwaitsNode, Claiming, Held, Open, Returning};
        let invoice_id = invoice.id.clone();
        let hold = match invoice.state() {
            AwaitsNode => {
                return self
                    .issue(invoice, now_ms)
                    .map(|said| Some(Report::Issue(said)));
            }
            Open | Held | Claiming => self.backend.held(&bytes(&invoice.payment_hash)?)?,
            Returning => {
                self.backend.fail(&bytes(&invoice.payment_hash)?)?;
                Hold::Returned
            }
            _ => return Ok(None),
        };
        Ok(match (invoice.state(), hold) {
            (Open, Hold::Held { deadline_height }) => Some(Report::Hold(LightningHold {
                invoice_id,
                deadline_height,
            })),
            (Claiming, Hold::Held { .. }) => {
                self.backend.claim(&self.preimage(invoice)?)?;
                None
            }
            (Claiming, Hold::Claimed) | (_, Hold::Returned) => {
                let claimed = hold == Hold::Claimed;
                Some(Report::End(LightningEnd {
                    invoice_id,
                    claimed,
                }))
            }
            _ => None,
        })
    }

    fn preimage(&self, invoice: &LightningInvoice) -> Result<Hash, LightningError> {
        if invoice.is_top_up() {
            let under = |secret| preimage(&secret, &self.cluster, &invoice.id);
            let former = self
                .former_secret
                .map(under)
                .filter(|it| invoice.payment_hash == payment_hash(it));
            return Ok(former.unwrap_or_else(|| under(self.secret)));
        }
        bytes(&invoice.preimage)
    }

    fn issue(
        &self,
        invoice: &LightningInvoice,
        now_ms: u64,
    ) -> Result<LightningIssue, LightningError> {
        let (hash, what) = if invoice.is_top_up() {
            (payment_hash(&self.preimage(invoice)?), "top-up")
        } else {
            (bytes(&invoice.payment_hash)?, invoice.machine_id.as_str())
        };
        if self.backend.liquidity()?.payment_sats_max() < invoice.sats {
            return Ok(declined(&invoice.id, "No channel takes that much now."));
        }
        let left_s = invoice.expires_at_ms.saturating_sub(now_ms) / 1000;
        let wanted = Wanted {
            hash,
            sats: invoice.sats,
            memo: format!("{} {what}", cut(&self.name, NAME_BYTES_MAX)),
            description_hash: invoice.description_hash.as_slice().try_into().ok(),
            expiry_s: u32::try_from(left_s.max(1)).unwrap_or(u32::MAX),
        };
        match self.backend.invoice(&wanted) {
            Err(LightningError::Refused(why)) => Ok(declined(&invoice.id, &why)),
            made => Ok(LightningIssue {
                invoice_id: invoice.id.clone(),
                bolt11: made?,
                declined: String::new(),
            }),
        }
    }
}

pub(super) fn declined(id: &str, why: &str) -> LightningIssue {
    LightningIssue {
        invoice_id: id.to_owned(),
        bolt11: String::new(),
        declined: cut(why, TEXT_BYTES_MAX),
    }
}

fn cut(text: &str, bytes_max: usize) -> String {
    text[..text.floor_char_boundary(bytes_max)].replace(char::is_control, " ")
}

fn bytes(of_ledger: &[u8]) -> Result<Hash, LightningError> {
    of_ledger
        .try_into()
        .map_err(|_| refused("a hash or preimage has not 32 bytes"))
}

#[cfg(test)]
mod tests;
