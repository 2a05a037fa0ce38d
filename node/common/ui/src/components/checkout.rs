//! The payment request for a vend: QR code, amount, address and time left.

use dctrl_proto::v1::{Product, Sats, Vend};
use maud::{Markup, html};

use crate::{components::qr, format::money};

/// Below this, wallets are offered Lightning alone. Given the choice, several of them suggest the
/// chain, where the miners' fee can be more than the price.
const SMALL_SATS: Sats = Sats(100_000);

/// What a wallet is asked to pay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PaymentRequest {
    /// An address of the federation's wallet.
    pub address: String,
    /// The amount that remains to be paid.
    pub sats: Sats,
    /// The Lightning invoice, if there is one.
    pub invoice: Option<String>,
    /// The payer has asked for the address.
    pub on_chain: bool,
}

impl PaymentRequest {
    fn is_small(&self) -> bool {
        self.invoice.is_some() && self.sats < SMALL_SATS
    }

    /// Whether the address is left out.
    #[must_use]
    pub fn is_lightning_only(&self) -> bool {
        self.is_small() && !self.on_chain
    }

    /// Whether there is an invoice that is left out.
    #[must_use]
    pub fn hides_invoice(&self) -> bool {
        self.is_small() && self.on_chain
    }

    /// The words of a button that switches between the two, if only one is shown.
    #[must_use]
    pub fn other_way(&self) -> Option<String> {
        self.is_small().then(|| {
            if self.on_chain {
                t!("checkout-pay-by-lightning-instead")
            } else {
                t!("checkout-pay-on-chain-instead")
            }
        })
    }

    /// The link that opens a wallet.
    #[must_use]
    pub fn uri(&self) -> String {
        match self.invoice.as_deref().filter(|_| !self.hides_invoice()) {
            Some(invoice) if self.is_small() => format!("lightning:{invoice}"),
            invoice => money::unified(&self.address, self.sats, invoice),
        }
    }

    /// The link as a QR code.
    #[must_use]
    pub fn code(&self) -> Markup {
        qr::code(
            &money::scanned(&self.uri()),
            &t!("checkout-payment-as-qr-code"),
        )
    }

    /// The invoice to copy, for a wallet that opens no links or takes nothing else.
    #[must_use]
    pub fn invoice_text(&self) -> Markup {
        html! {
            @if let Some(bolt11) = self.invoice.as_ref().filter(|_| !self.hides_invoice()) {
                details {
                    summary { (t!("checkout-lightning-invoice-alone")) }
                    @if !self.is_small() { p { a class="act second" href={"lightning:" (bolt11)} { (t!("checkout-open-lightning-wallet")) } } }
                    code class="code" id="invoice" { (bolt11) }
                }
            }
        }
    }
}

/// The payment that a vend is waiting for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Checkout {
    /// What to pay. Its address is used for this vend only.
    pub request: PaymentRequest,
    /// The price in a currency, unless it is set in sats.
    pub price: Option<String>,
    /// The seconds that are left to pay.
    pub left_s: u64,
}

impl Checkout {
    /// Describes the payment at the time `now_ms`. `on_chain` is true if the buyer has asked for the
    /// address.
    #[must_use]
    pub fn new(vend: &Vend, product: &Product, now_ms: u64, on_chain: bool) -> Self {
        let in_currency = vend.rate.is_some() && money::is_fiat(product);
        Self {
            request: PaymentRequest {
                address: vend.address.clone(),
                sats: vend.price_sats.saturating_sub(vend.received_sats),
                invoice: vend.bolt11().map(str::to_owned),
                on_chain,
            },
            price: in_currency.then(|| money::price(product)),
            left_s: vend.expires_at_ms.saturating_sub(now_ms) / 1000,
        }
    }

    /// The time that is left, such as `14:59`.
    #[must_use]
    pub fn left(&self) -> String {
        format!("{}:{:02}", self.left_s / 60, self.left_s % 60)
    }

    /// Renders the payment request, with `actions` next to the QR code.
    #[must_use]
    pub fn render(&self, actions: &Markup) -> Markup {
        let request = &self.request;
        html! {
            div class="till" {
                (request.code())
                div {
                    p class="sum" { (money::sats(request.sats)) }
                    @if let Some(price) = &self.price { p class="quiet" { (price) } }
                    @if request.is_lightning_only() { p { strong { (t!("checkout-by-lightning")) } } }
                    p { (t!("checkout-time-left")) " " span data-left=(self.left_s) { (self.left()) } }
                    (actions)
                    @if !request.is_lightning_only() {
                        p class="quiet" { (t!("checkout-bitcoin-address")) }
                        code class="code" id="address" { (request.address) }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_amount_shows_lightning_alone_and_the_chain_on_request() {
        let shown = |sats, invoice: Option<&str>, on_chain| {
            let request = PaymentRequest {
                address: "bc1qx".to_owned(),
                sats: Sats(sats),
                invoice: invoice.map(str::to_owned),
                on_chain,
            };
            (request.uri(), request.other_way().is_some())
        };
        let on_chain = "bitcoin:bc1qx?amount=0.00001500".to_owned();
        assert_eq!(
            shown(1_500, Some("lnbc1x"), false),
            ("lightning:lnbc1x".to_owned(), true)
        );
        assert_eq!(shown(1_500, Some("lnbc1x"), true), (on_chain.clone(), true));
        assert_eq!(shown(1_500, None, false), (on_chain, false));
        assert_eq!(
            shown(100_000, Some("lnbc1x"), false),
            (
                "bitcoin:bc1qx?amount=0.00100000&lightning=lnbc1x".to_owned(),
                false
            )
        );
    }

    #[test]
    fn what_came_is_not_asked_for_again() {
        let vend = Vend {
            address: "bcrt1qx".to_owned(),
            price_sats: Sats(1_500),
            received_sats: Sats(400),
            expires_at_ms: 100_000,
            ..Vend::default()
        };
        let checkout = Checkout::new(&vend, &Product::default(), 35_000, false);
        assert_eq!(checkout.request.uri(), "bitcoin:bcrt1qx?amount=0.00001100");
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
            Checkout::new(&vend, &Product::default(), 200_000, false).left(),
            "0:00"
        );
    }
}
