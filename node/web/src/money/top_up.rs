//! The part of a member's page for topping up by Lightning.

use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{InvoiceState, LightningInvoice, Sats, TabReply};
use dctrl_ui::{
    components::{
        checkout::PaymentRequest,
        form, qr,
        stage::{Stage, Step},
    },
    format::{money, number},
    text::recorded,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{current_user::CurrentUser, query::QueryParams},
    vending::lnurl,
};

register! { rare_action::<v1::LightningProve>(30); }

/// Shows the latest top-up, a form for a new one, and the member's Lightning address.
pub(crate) fn section(user: &CurrentUser, reply: &TabReply, params: &QueryParams) -> Markup {
    // No script updates the page then.
    let is_static = !user.has_own_key();
    let tab = reply.tab.as_ref().and_then(|view| view.tab.as_ref());
    html! {
        @if let Some(invoice) = reply.invoice.as_ref().filter(|it| !it.for_dues) {
            @let stage = stage(invoice);
            div id="top-up" {
                (stage.mark())
                p { (stage.sentence) }
                @if stage.step == Step::Pay { (bill(invoice, tab.map_or("", |tab| &tab.address), "/me", params)) }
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
        @let has_address = tab.is_some_and(|tab| tab.has_lightning_address);
        @if has_address || reply.lightning_sats_max > Sats::ZERO { (address(user, has_address, params)) }
    }
}

fn address(user: &CurrentUser, is_on: bool, params: &QueryParams) -> Markup {
    let switch = |words: String| {
        form::signed_then(
            "lightning.address",
            &json!({"enabled": !is_on}),
            "/me?show=lightning",
            &html! {
                div class="acts" { button class="act second" { (words) } }
            },
        )
    };
    let (name, link) = lnurl::of_member(user.site(), &user.member.id);
    html! {
        details open[params.text("show") == "lightning"] {
            summary { (t!("top-up-my-lightning-address")) }
            @if is_on {
                p { (t!("top-up-address-explained")) }
                @if let Some(name) = name { code class="code" id="lightning-address" { (name) } }
                (qr::code(&money::scanned(&link), &t!("tab-your-address-as-qr")))
                p { a class="act second" id="lnurl" href=(link) { (t!("my-dues-open-wallet")) } }
                (switch(t!("top-up-switch-address-off")))
            } @else if !user.site().is_public() {
                p { (t!("top-up-address-needs-domain")) }
            } @else {
                p { (t!("top-up-address-offered", id = user.member.id)) }
                (switch(t!("top-up-switch-address-on")))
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

/// Whether the payer has asked for the address instead of the invoice.
pub(crate) fn wants_chain(params: &QueryParams) -> bool {
    params.text("way") == "chain"
}

/// The link on the page `path` that switches between the two.
pub(crate) fn other_way(request: &PaymentRequest, path: &str, params: &QueryParams) -> Markup {
    let query = params.with(&[("way", if request.on_chain { "" } else { "chain" })]);
    html! { @if let Some(words) = request.other_way() { a class="act second" id="way" href={(path) "?" (query)} { (words) } } }
}

/// Shows an invoice on the page `path`. `address` is for wallets without Lightning.
pub(crate) fn bill(
    invoice: &LightningInvoice,
    address: &str,
    path: &str,
    params: &QueryParams,
) -> Markup {
    let request = PaymentRequest {
        address: address.to_owned(),
        sats: invoice.sats,
        invoice: Some(invoice.bolt11.clone()),
        on_chain: wants_chain(params),
    };
    html! {
        (request.code())
        div class="acts" {
            a class="act" id="wallet" href=(request.uri()) { (t!("my-dues-open-wallet")) }
            (other_way(&request, path, params))
        }
        (request.invoice_text())
    }
}
