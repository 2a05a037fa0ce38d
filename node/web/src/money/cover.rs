//! The admin sections about the wallet's cover and operators' debts.

use dctrl_proto::v1::{Cover, GetBalancesRequest, Refusal, Sats, dctrl_server::Dctrl};
use dctrl_ui::components::form;
use dctrl_ui::features::cover;
use dctrl_ui::format::money;
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, time};
use crate::federation::decisions::PROPOSAL_DAYS;

/// The cover, if the user may see it and there are several operators whose debts it limits.
pub(crate) async fn load(user: &CurrentUser) -> Result<Option<Cover>, Refusal> {
    if !user.caller.is_officer() {
        return Ok(None);
    }
    let request = GetBalancesRequest {
        prefix: "asset:bitcoin".to_owned(),
    };
    let balances = user.call(request, |api, it| api.get_balances(it)).await?;
    Ok(balances.cover.filter(|it| it.limited))
}

pub(crate) fn alerts(it: &Cover) -> Markup {
    html! { @for alert in cover::alerts(it) { p class="fault alert" { (alert) } } }
}

pub(crate) fn section(user: &CurrentUser, it: &Cover) -> Markup {
    let own = it
        .debts
        .iter()
        .find(|debt| debt.operator_id == user.member.id);
    html! {
        section id="cover" {
            h2 { "Wallet and debts" }
            p { (cover::summary(it)) }
            p class="quiet" {
                "The cover is what the wallet has beyond the balances that were paid into it. Sales "
                "add to it, and fees take from it. Proposed payouts count as paid."
            }
            ul class="rows" {
                @for debt in &it.debts {
                    li {
                        span class="what" {
                            "Owed by " (cover::debtor(&debt.operator_id))
                            small { (cover::parts(debt)) }
                        }
                        span {
                            (money::sats(debt.total_sats()))
                            @if let Some(limit) = debt.limit_sats { " of " (money::sats(limit)) }
                        }
                    }
                }
            }
            @if own.is_some_and(|debt| debt.due_sats() > Sats::ZERO) { (settle()) }
            @if user.is("operator") { (propose_limit(it)) }
        }
    }
}

fn settle() -> Markup {
    html! {
        details {
            summary { "Pay what you owe from your tab" }
            p class="quiet" { "Top up your tab on the chain first. Only sats that have reached the wallet count." }
            (form::signed("debt.settle", &json!({}), &html! {
                (form::number("How many sats", "sats"))
                div class="acts" { button class="act second" id="settle" { "Pay" } }
            }))
        }
    }
}

fn propose_limit(it: &Cover) -> Markup {
    let debtors = it.debts.iter().map(|debt| &debt.operator_id);
    let debtors: Vec<(&str, &str)> = debtors.map(|id| (id.as_str(), cover::debtor(id))).collect();
    let body = json!({"decision": {"expires_at_ms": time::in_days(PROPOSAL_DAYS)}});
    html! {
        details {
            summary { "Propose another limit" }
            (form::signed("decision.propose", &body, &html! {
                (form::choice("For", "decision.kind.debt_limit.operator_id", &debtors))
                (form::number("Limit in sats", "decision.kind.debt_limit.sats_max"))
                div class="acts" { button class="act second" id="propose-limit" { "Propose" } }
            }))
        }
    }
}
