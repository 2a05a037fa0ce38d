//! The part of a member's page that shows their balance, with top-ups and transfers.

use dctrl_proto::v1::{
    GetTabRequest, LightningInvoice, RefundRequest, Refusal, Sats, TabReply, dctrl_server::Dctrl,
};
use dctrl_ui::{
    components::{form, qr},
    format::money,
};
use maud::{Markup, html};
use serde_json::json;

use super::{my_balance::SUMMARY_ROWS, tab_statement, top_up};
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams};
use crate::forms::{Choices, Form};
use crate::identity::freeze;

register! {
    rare_action::<v1::RefundRequest>(10);
    rare_action::<v1::RefundWithdraw>(20);
}

pub(crate) async fn tab_of(user: &CurrentUser) -> Result<TabReply, Refusal> {
    let request = GetTabRequest {
        member_id: user.member.id.clone(),
        ..GetTabRequest::default()
    };
    let call = || user.call(request.clone(), |api, it| api.get_tab(it));
    let is_awaited = |reply: &TabReply| reply.invoice.iter().any(LightningInvoice::is_awaited);
    user.site().with_invoice(call, is_awaited).await
}

pub(crate) async fn section(
    user: &CurrentUser,
    is_guest: bool,
    params: &QueryParams,
) -> Result<Markup, ErrorPage> {
    let reply = tab_of(user).await?;
    let entries = tab_statement::load(user, SUMMARY_ROWS, 0).await?.entries;
    let view = reply.tab.clone().unwrap_or_default();
    let address = view.tab.clone().unwrap_or_default();
    let can_spend = !freeze::is_frozen(user);
    Ok(html! {
        section {
            h2 { (t!("tab-my-tab")) }
            p class="sum" id="balance" { (balance(&reply)) }
            @if reply.pending_sats > Sats::ZERO {
                p class="mark seen" id="on-its-way" role="status" data-waiting="10000" {
                    (t!("tab-are-on-their-way", sats = money::sats(reply.pending_sats)))
                }
            }
            @if reply.unbacked_sats > Sats::ZERO {
                p class="quiet" {
                    (t!("tab-of-this-is-still", sats = money::sats(reply.unbacked_sats)))
                }
            }
            @if view.debt_sats > Sats::ZERO {
                p class="fault" {
                    (t!("tab-you-owe-for-payment", sats = money::sats(view.debt_sats)))
                }
            }
            div class="acts" {
                @if can_spend { a class="act" href="/me/buy" id="buy" { (t!("tab-buy-on-tab")) } }
                @if !is_guest && (address.address.is_empty() || address.address_used) {
                    (form::signed_then("tab.top_up", &json!({}), "/me?show=address", &html! {
                        button class="act second" { (t!("my-balance-top-up")) }
                    }))
                }
            }
            @if !is_guest { (top_up::section(user, &reply, params)) }
            @if !address.address.is_empty() && !address.address_used {
                details open[params.text("show") == "address"] {
                    summary { (t!("tab-top-up-on-chain")) }
                    @let uri = format!("bitcoin:{}", address.address);
                    (qr::code(&money::scanned(&uri), &t!("tab-your-address-as-qr")))
                    p { a class="act second" href=(uri) { (t!("my-dues-open-wallet")) } }
                    code class="code" id="address" { (address.address) }
                    p class="quiet" { (t!("tab-payment-to-this-address")) }
                }
            }
            @if !entries.is_empty() {
                (tab_statement::rows(user, &entries).await?)
                p { a href=(tab_statement::PATH) { (t!("tab-whole-statement")) } }
            }
            @if can_spend && !is_guest && user.everyday_key.is_none() {
                (to_somebody(&t!("tab-give-some-to-member"), "tab.transfer", "to_member_id", &t!("tab-give-sats")))
                (to_somebody(&t!("tab-ask-staff-for-cash"), "tab.request_cash", "from_member_id", &t!("tab-ask")))
                @if view.balance_sats.0 > 0 { (refund(view.balance_sats.0)) }
            }
        }
    })
}

/// Suggests the whole balance, which is what somebody who leaves wants.
fn refund(sats: i64) -> Markup {
    let form = Form::new::<RefundRequest>("/me", json!({"sats": sats}));
    html! { div class="acts" { (form.fields(&[""], &Choices::default()).titled()) } }
}

fn to_somebody(title: &str, action: &str, field: &str, word: &str) -> Markup {
    html! {
        details {
            summary { (title) }
            (form::signed_then(action, &json!({}), "/me", &html! {
                (form::id(&t!("tab-their-member-id"), field))
                (form::number(&t!("tasks-how-many-sats"), "sats"))
                div class="acts" { button class="act second" { (word) } }
            }))
        }
    }
}

pub(crate) fn balance(reply: &TabReply) -> String {
    money::local(
        "",
        0,
        reply.tab.as_ref().map_or(0, |view| view.balance_sats.0),
    )
}
