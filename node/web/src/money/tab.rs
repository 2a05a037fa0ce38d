//! The part of a member's page that shows their balance, with top-ups and transfers.

use dctrl_proto::v1::{
    GetTabRequest, LightningInvoice, Refusal, Sats, SignedSats, TabReply, TabView,
    dctrl_server::Dctrl,
};
use dctrl_ui::{
    components::{form, qr},
    format::money,
};
use maud::{Markup, html};
use serde_json::json;

use super::top_up;
use crate::common::{current_user::CurrentUser, error::ErrorPage};

pub(crate) async fn tab_of(user: &CurrentUser) -> Result<TabReply, Refusal> {
    let request = GetTabRequest {
        member_id: user.member.id.clone(), ..Default::default() };
    let call = || user.call(request.clone(), |api, it| api.get_tab(it));
    let is_awaited = |reply: &TabReply| reply.invoice.iter().any(LightningInvoice::is_awaited);
    user.site().with_invoice(call, is_awaited).await
}

pub(crate) async fn section(user: &CurrentUser, is_guest: bool) -> Result<Markup, ErrorPage> {
    let reply = tab_of(user).await?;
    let view = reply.tab.clone().unwrap_or_default();
    let address = view.tab.clone().unwrap_or_default();
    Ok(html! {
        section {
            h2 { "My tab" }
            p class="sum" id="balance" { (balance(&view)) }
            @if reply.unbacked_sats > Sats::ZERO {
                p class="quiet" {
                    (money::sats(reply.unbacked_sats)) " of this is still with an operator. You can "
                    "spend it, but a refund in bitcoin may have to wait."
                }
            }
            @if view.debt_sats > Sats::ZERO {
                p class="fault" {
                    "You owe " (money::sats(view.debt_sats)) " for a payment that vanished. Until "
                    "it is paid, you cannot buy on the tab."
                }
            }
            div class="acts" {
                a class="act" href="/me/buy" id="buy" { "Buy on the tab" }
                @if !is_guest && (address.address.is_empty() || address.address_used) {
                    (form::button("tab.top_up", &json!({}), "Top up"))
                }
            }
            @if !is_guest { (top_up::section(&reply, user.session.is_some())) }
            @if !address.address.is_empty() && !address.address_used {
                details {
                    summary { "Top up on the chain" }
                    @let uri = format!("bitcoin:{}", address.address);
                    (qr::code(&uri.to_uppercase(), "Your address as a QR code for a wallet"))
                    p { a class="act second" href=(uri) { "Open wallet" } }
                    code class="code" id="address" { (address.address) }
                    p class="quiet" { "What is paid there is yours when it is deep enough in the chain." }
                }
            }
            @if !is_guest {
                (to_somebody("Give some to a member", "tab.transfer", "to_member_id", "Give"))
                (to_somebody("Ask staff for cash", "tab.request_cash", "from_member_id", "Ask"))
            }
        }
    })
}

fn to_somebody(title: &str, action: &str, field: &str, word: &str) -> Markup {
    html! {
        details {
            summary { (title) }
            (form::signed_then(action, &json!({}), "/me", &html! {
                (form::id("Their member id", field))
                (form::number("How many sats", "sats"))
                div class="acts" { button class="act second" { (word) } }
            }))
        }
    }
}

fn balance(view: &TabView) -> String {
    let sats = money::sats(view.balance_sats.unsigned_abs());
    match view.balance_sats {
        SignedSats(..0) => format!("−{sats}"),
        _ => sats,
    }
}
