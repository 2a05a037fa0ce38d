//! The channels of this server's Lightning node with their fees, and the ways to take money out.

use dctrl_lightning::{Channel, ChannelState, Liquidity, manage::FEE_EXAMPLE_SATS};
use dctrl_proto::v1::Sats;
use dctrl_ui::{
    components::form,
    format::money::sats,
    table::{Cell, Table},
};
use maud::{Markup, html};

use super::dialog;
use crate::{
    admin::parts::{self, Tone},
    server::fields,
};

/// `is_built_in` is false for an LND, which is only read.
pub(super) fn card(it: &Liquidity, is_built_in: bool) -> Markup {
    let mut table = Table::new(&[
        t!("lightning-peer"),
        t!("common-status"),
        parts::right(&t!("lightning-can-receive")),
        parts::right(&t!("lightning-yours")),
        parts::right(&t!("lightning-buyers-fee", sats = sats(FEE_EXAMPLE_SATS))),
        String::new(),
    ]);
    for one in &it.channels {
        table.row([
            format!("{:.12}…", one.peer).into(),
            parts::tag_cell(match one.state {
                ChannelState::Opening => (Tone::Warning, t!("lightning-channel-opening")),
                ChannelState::Usable => (Tone::Good, t!("lightning-channel-usable")),
                ChannelState::Offline => (Tone::Bad, t!("common-offline")),
            }),
            Cell::from(sats(one.inbound_sats)).with_html(html! {
                (sats(one.inbound_sats))
                @if one.payment_sats_max < one.inbound_sats { small { (t!("lightning-at-once", sats = sats(one.payment_sats_max))) } }
            }),
            sats(one.own_sats).into(),
            one.fee_for(FEE_EXAMPLE_SATS).map(sats).unwrap_or_default().into(),
            parts::buttons_cell(&html! { @if is_built_in { (close(one, it.channels.len() == 1)) } }),
        ]);
    }
    let content = html! {
        (parts::table_or(&table, &t!("lightning-no-channel-yet")))
        p class="quiet" { (t!("lightning-where-codes-are")) }
        p class="quiet" { (t!("lightning-node-key")) " " code { (it.node_id) } }
    };
    parts::card(
        &t!("lightning-channels"),
        &html! { @if is_built_in { (take_out(it)) } },
        &content,
    )
}

fn close(channel: &Channel, is_last: bool) -> Markup {
    let inside = html! {
        p {
            (t!("lightning-close-explained", sats = sats(channel.own_sats)))
            @if channel.closing_fee_sats > Sats::ZERO { " " (t!("lightning-close-costs", fee = sats(channel.closing_fee_sats))) }
        }
        @if is_last { p class="fault" { (t!("lightning-close-last")) } }
        (form::hidden("channel", &channel.id))
        @if channel.state != ChannelState::Usable { (form::switch(&t!("lightning-close-by-force"), "force", false)) }
    };
    dialog(
        &t!("lightning-close-channel"),
        "close",
        &inside,
        &t!("lightning-close"),
    )
}

fn take_out(it: &Liquidity) -> Markup {
    let pay = html! { p { (t!("lightning-pay-explained")) } (fields::line(&t!("lightning-invoice"), "", "invoice", "")) };
    let withdraw = html! {
        (fields::line(&t!("checkout-bitcoin-address"), "", "address", ""))
        (fields::line(&t!("lightning-amount"), &t!("lightning-withdraw-hint"), "sats", ""))
    };
    html! {
        @if !it.channels.is_empty() { (dialog(&t!("lightning-pay-invoice"), "pay", &pay, &t!("cover-pay"))) }
        (dialog(&t!("lightning-withdraw"), "withdraw", &withdraw, &t!("email-send")))
    }
}
