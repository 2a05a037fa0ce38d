//! The payment request for a vend: QR code, amount, address and time left.

use dctrl_proto::v1::{Product, Sats, Vend};
use maud::{Markup, html};

use crate::{components::qr, format::money};

/// The payment that a vend is waiting for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkout {
    /// Of the federation's wallet, for this vend alone.
    pub address: String,
    /// What is still missing.
    pub sats: Sats,
    /// The price in a currency, if it is one.
    pub price: Option<String>,
    /// Until nobody should pay any more.
    pub left_s: u64,
    /// The Lightning invoice, if there is one.
    pub invoice: Option<String>,
}

impl Checkout {
    /// Describes the payment at the time `now_ms`.
    #[must_use]
    pub fn new(vend: &Vend, product: &Product, now_ms: u64) -> Self {
        let in_currency = vend.rate.is_some() && money::is_fiat(product);
        Self {
            address: vend.address.clone(),
            sats: vend.price_sats.saturating_sub(vend.received_sats),
            price: in_currency.then(|| money::price(product)),
            left_s: vend.expires_at_ms.saturating_sub(now_ms) / 1000,
            invoice: vend.bolt11().map(str::to_owned),
        }
    }

    /// The link that opens a wallet.
    #[must_use]
    pub fn uri(&self) -> String {
        money::unified(&self.address, self.sats, self.invoice.as_deref())
    }

    /// The time that is left, such as `14:59`.
    #[must_use]
    pub fn left(&self) -> String {
        format!("{}:{:02}", self.left_s / 60, self.left_s % 60)
    }

    /// Renders the payment request, with `actions` next to the QR code.
    #[must_use]
    pub fn render(&self, actions: &Markup) -> Markup {
        let scanned = money::scanned(&self.uri());
        html! {
            div class="till" {
                (qr::code(&scanned, &t!("checkout-payment-as-qr-code")))
                div {
                    p class="sum" { (money::sats(self.sats)) }
                    @if let Some(price) = &self.price { p class="quiet" { (price) } }
                    p { (t!("checkout-time-left")) " " span data-left=(self.left_s) { (self.left()) } }
                    (actions)
                    p class="quiet" { (t!("checkout-bitcoin-address")) }
                    code class="code" id="address" { (self.address) }
                }
            }
        }
    }
}

/// An invoice for a wallet that takes nothing else: as a link, and to be copied.
#[must_use]
pub fn invoice(bolt11: &str) -> Markup {
    html! {
        details {
            summary { (t!("checkout-lightning-invoice-alone")) }
            p { a class="act second" href={"lightning:" (bolt11)} { (t!("checkout-open-lightning-wallet")) } }
            code class="code" id="invoice" { (bolt11) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_came_is_not_asked_for_again() {
        let vend = Vend {
            address: "bcrt1qx".to_owned(),
            price_sats: Sats(1_500),
            received_sats: Sats(400),
            expires_at_ms: 100_000,
            ..Vend::default()
        };
        let checkout = Checkout::new(&vend, &Product::default(), 35_000);
        assert_eq!(checkout.uri(), "bitcoin:bcrt1qx?amount=0.00001100");
        assert_eq!(
            (checkout.left().as_str(), checkout.price.as_ref()),
            ("1:05", None)
        );
        let shown = checkout.render(&html! {}).into_string();
        assert!(
            shown.contains("data-left=\"65\"") && shown.contains("<svg"),
            "{shown}"
        );
        assert_eq!(
            Checkout::new(&vend, &Product::default(), 200_000).left(),
            "0:00"
        );
    }
}
