//! The admin section in which copayers approve or reject a payout, and see that it waits for signatures.

use dctrl_proto::v1::{Payout, PayoutState};
use dctrl_ui::features::cover;
use dctrl_ui::{components::form, format::money};
use maud::{Markup, html};
use serde_json::json;

use crate::common::current_user::CurrentUser;

pub(crate) fn payout_to_approve(payout: &Payout, user: &CurrentUser) -> Markup {
    let txid = payout
        .versions
        .last()
        .map(|version| hex::encode(&version.txid));
    let decided = payout.approvals.iter().chain(&payout.rejections);
    let is_approved = payout.state() == PayoutState::Approved;
    let fee = payout.versions.last().map(|version| version.fee_sats);
    let decides = !is_approved
        && user.is("copayer")
        && !decided.clone().any(|one| one.member_id == user.member.id);
    html! {
        section {
            h2 { "Pay out " (money::sats(payout.amount_sats)) "?" }
            p { (payout.creator) " proposes: " (payout.purpose) }
            ul class="rows" {
                @for (position, one) in payout.recipients.iter().enumerate() {
                    li {
                        span class="what" {
                            code { (one.address) }
                            @if let Some(origin) = cover::origin(payout, position) { small { (origin) } }
                        }
                        span { (money::sats(one.amount_sats)) }
                    }
                }
            }
            p { "The network fee is " (money::sats(fee.unwrap_or_default())) ". Cover: " (cover::change(payout)) "." }
            @for warning in cover::warnings(payout) { p class="fault" { (warning) } }
            p class="quiet" { "It waits for " (payout.awaits) "." }
            @if decides {
                div class="acts" {
                    (form::button("payout.approve", &json!({"payout_id": payout.id, "txid": txid}), "Approve"))
                    (form::signed("payout.reject", &json!({"payout_id": payout.id}), &html! {
                        (form::text("Or say why not", "reason"))
                        button class="act third" { "Reject" }
                    }))
                }
                p class="quiet" { "Then sign it: " code { "dctrl payout sign " (payout.id) } }
            } @else if is_approved && user.is("copayer") {
                p { "It is approved. Sign it: " code { "dctrl payout sign " (payout.id) } }
            }
        }
    }
}
