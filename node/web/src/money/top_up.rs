//! The part of a member's page for topping up by Lightning.

use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{InvoiceState, LightningInvoice, Sats, TabReply};
use dctrl_ui::{
    components::{
        checkout, form, qr,
        stage::{Stage, Step},
    },
    format::{money, number},
};
use maud::{Markup, html};
use serde_json::json;

/// Shows the latest top-up and a form for a new one. `is_static` is true if no script updates the
/// page.
pub(crate) fn section(reply: &TabReply, is_static: bool) -> Markup {
    let tab = reply.tab.as_ref().and_then(|view| view.tab.as_ref());
    html! {
        @if let Some(invoice) = reply.invoice.as_ref().filter(|it| !it.for_dues) {
            @let stage = stage(invoice);
            div id="top-up" {
                (stage.mark())
                p { (stage.sentence) }
                @if stage.step == Step::Pay { (bill(invoice, tab.map_or("", |tab| &tab.address))) }
                @if is_static && !stage.step.is_end() { a class="act third" href="/me" { "Look again" } }
            }
        }
        @if reply.lightning_sats_max > Sats::ZERO {
            details {
                summary id="by-lightning" { "Top up at once, by Lightning" }
                (form::signed("lightning.top_up", &json!({}), &html! {
                    (form::number(&format!("How many sats, up to {}", number::grouped(reply.lightning_sats_max.0)), "sats"))
                    div class="acts" { button class="act second" id="ask-invoice" { "Show the invoice" } }
                }))
            }
        }
    }
}

fn stage(invoice: &LightningInvoice) -> Stage {
    let sats = money::sats(invoice.sats);
    let (step, word, sentence) = match invoice.state() {
        InvoiceState::Open => {
            let minutes = invoice
                .expires_at_ms
                .saturating_sub(now_ms())
                .div_ceil(60_000);
            (
                Step::Pay,
                "Pay",
                format!("{sats} onto your tab. Time left: {minutes} min."),
            )
        }
        InvoiceState::Claimed => (Step::Take, "Topped up", format!("{sats} have come.")),
        InvoiceState::Returning | InvoiceState::Returned | InvoiceState::Closed => (
            Step::Over,
            "The invoice is over",
            format!(
                "{} If your wallet has paid it all the same, keep its proof of payment and ask an operator.",
                invoice.detail
            ),
        ),
        _ => (
            Step::Coming,
            "One moment",
            format!("Your top-up of {sats} is being prepared."),
        ),
    };
    Stage {
        step,
        word,
        sentence,
    }
}

/// Shows an invoice together with the member's address, for wallets without Lightning.
pub(crate) fn bill(invoice: &LightningInvoice, address: &str) -> Markup {
    let uri = money::unified(address, invoice.sats, Some(&invoice.bolt11));
    html! {
        (qr::code(&money::scanned(&uri), "The invoice as a QR code for a bitcoin wallet"))
        p { a class="act second" id="wallet" href=(uri) { "Open wallet" } }
        (checkout::invoice(&invoice.bolt11))
    }
}
