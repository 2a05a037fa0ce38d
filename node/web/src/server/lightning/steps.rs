//! The steps from an empty Lightning node to one that receives payments.

use dctrl_lightning::{
    ldk::Provider,
    order::{Order, OrderState, RESERVE_SATS},
};
use dctrl_proto::v1::{LightningNode, Sats};
use dctrl_ui::{
    components::{form::hidden, qr},
    format::money::{self, sats},
};
use maud::{Markup, html};

use super::{Running, dialog, form};
use crate::{
    admin::parts::{self, Tone},
    server::{LightningSetup, fields},
};

fn provider_fields(now: Option<&Provider>) -> Markup {
    let (address, token) = now.map_or(("", None), |it| (it.address.as_str(), it.token.as_deref()));
    html! {
        (fields::line(&t!("lightning-provider"), &t!("lightning-provider-hint"), "provider", address))
        (fields::line(&t!("lightning-token"), &t!("lightning-token-hint"), "token", token.unwrap_or_default()))
        p class="quiet" { (t!("lightning-server-restarts")) }
    }
}

pub(super) fn switch_on() -> Markup {
    let content = html! {
        p { (t!("lightning-introduction")) }
        (form("provider", &provider_fields(None), &html! { button class="act" { (t!("lightning-switch-on")) } }))
    };
    parts::card(&t!("lightning-is-off"), &html! {}, &content)
}

fn step(title: &str, detail: &str, is_done: bool, buttons: &Markup) -> Markup {
    parts::row(
        title,
        detail,
        &html! { div class="acts" { @if is_done { (parts::tag(Tone::Good, &t!("lightning-step-done"))) } (buttons) } },
    )
}

fn button(what: &str, words: &str) -> Markup {
    form(
        what,
        &html! {},
        &html! { button class="act second" { (words) } },
    )
}

/// `propose` is the button that proposes a limit.
pub(super) fn all(
    setup: &LightningSetup,
    it: &Running,
    terms: Option<&LightningNode>,
    propose: &Markup,
) -> Markup {
    let has_channel = !it.liquidity.channels.is_empty();
    let is_allowed = terms.is_some_and(|it| it.debt_sats_max > Sats::ZERO);

    let list = html! {
        div class="list" {
            @if let LightningSetup::BuiltIn(provider) = setup {
                (step(&t!("lightning-step-words"), &t!("lightning-step-words-detail"), false, &button("words", &t!("lightning-show-words"))))
                (step(&t!("lightning-step-fund"), &t!("lightning-step-fund-detail", reserve = sats(RESERVE_SATS)), has_channel || it.liquidity.chain_sats >= RESERVE_SATS, &button("fund", &t!("lightning-add-funds"))))
                (step(&t!("lightning-step-buy"), &t!("lightning-step-buy-detail"), has_channel, &buy(provider.as_ref())))
            } @else {
                p class="quiet" { (t!("lightning-lnd-is-yours")) }
            }
            (step(&t!("lightning-step-allow"), &t!("lightning-step-allow-detail"), is_allowed, propose))
        }
    };
    let order = it
        .order
        .as_ref()
        .filter(|order| order.state != OrderState::Opened);
    html! {
        @if let Some(order) = order { (order_card(order)) }
        (parts::card(&t!("lightning-steps"), &html! {}, &list))
    }
}

fn buy(provider: Option<&Provider>) -> Markup {
    let order = html! {
        p { (t!("lightning-asking-is-free")) }
        (fields::line(&t!("lightning-capacity"), &t!("lightning-capacity-hint"), "sats", "1000000"))
        (fields::line(&t!("lightning-days"), &t!("lightning-days-hint"), "days", "90"))
    };
    html! {
        (dialog(&t!("lightning-choose-provider"), "provider", &provider_fields(provider), &t!("common-save")))
        @if provider.is_some() { (dialog(&t!("lightning-buy-capacity"), "buy", &order, &t!("lightning-ask-for-price"))) }
    }
}

fn order_card(order: &Order) -> Markup {
    let content = html! {
        p { strong { (t!("lightning-order-for", sats = sats(order.sats), days = order.days)) } }
        @match order.state {
            OrderState::Unpaid => {
                @if let Some(price) = &order.on_chain {
                    p { (t!("lightning-order-price-on-chain", sats = sats(price.sats))) }
                    (form("pay-order", &hidden("id", &order.id), &html! { button class="act" { (t!("lightning-pay-from-wallet")) } }))
                }
                @if let Some(price) = &order.by_lightning {
                    details open[order.on_chain.is_none()] {
                        summary { (t!("lightning-order-price-by-lightning", sats = sats(price.sats))) }
                        (qr::code(&money::scanned(&format!("lightning:{}", price.to)), &t!("checkout-payment-as-qr-code")))
                        code class="code" { (price.to) }
                    }
                }
            }
            OrderState::Paid | OrderState::Opened => p { (t!("lightning-order-waits")) },
            OrderState::Refunded => p class="fault" { (t!("lightning-order-refunded")) },
            OrderState::Expired => p { (t!("lightning-order-expired")) },
        }
    };
    parts::card(&t!("lightning-your-order"), &html! {}, &content)
}
