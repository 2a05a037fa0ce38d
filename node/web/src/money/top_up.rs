//! The part of a member's page for topping up by Lightning.

use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{InvoiceState, LightningInvoice, Sats, TabReply};
use dctrl_ui::{
    components::{
        checkout, form, qr,
        stage::{Stage, Step},
    },
    format::{money, number},
    text::recorded,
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
                @if is_static && !stage.step.is_end() { a class="act third" href="/me" { (t!("admin-fobs-look-again")) } }
            }
        }
        @if reply.lightning_sats_max > Sats::ZERO {
            details {
                summary id="by-lightning" { (t!("top-up-top-up-at-once")) }
                (form::signed("lightning.top_up", &json!({}), &html! {
                    (form::number(&t!("top-up-how-many-sats-up", most = number::grouped(reply.lightning_sats_max.0)), "sats"))
                    div class="acts" { button class="act second" id="ask-invoice" { (t!("top-up-show-invoice")) } }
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
                t!("cover-pay"),
                t!("top-up-onto-your-tab-time", sats = sats, minutes = minutes),
            )
        }
        InvoiceState::Claimed => (
            Step::Take,
            t!("top-up-topped-up"),
            t!("top-up-have-arrived", sats = sats),
        ),
        InvoiceState::Returning | InvoiceState::Returned | InvoiceState::Closed => (
            Step::Over,
            t!("top-up-invoice-is-no-longer"),
            t!("top-up-if-your-wallet-has", why = recorded(&invoice.detail)),
        ),
        _ => (
            Step::Coming,
            t!("top-up-one-moment"),
            t!("top-up-your-top-up-of", sats = sats),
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
        (qr::code(&money::scanned(&uri), &t!("top-up-invoice-as-qr-code")))
        p { a class="act second" id="wallet" href=(uri) { (t!("my-dues-open-wallet")) } }
        (checkout::invoice(&invoice.bolt11))
    }
}
