//! The admin sections about Lightning: unpaid vends and operators' debts.

use dctrl_ui::{components::form, features::lightning};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::Holder, records::Facts};

/// Of the holder's own node, and of the machines that they look after.
pub(crate) fn losses(holder: &Holder, facts: &Facts, tends: &dyn Fn(&str) -> bool) -> Markup {
    let listed = facts.invoices.iter().filter(|one| one.needs_operator());
    html! {
        @for one in listed.filter(|one| one.operator_id == holder.member.id || tends(&one.machine_id)) {
            section class="loss" {
                h2 { "It came out unpaid" }
                p { (lightning::loss(one)) }
                (form::button("lightning.dismiss", &json!({"invoice_id": one.id}), "I have seen it"))
            }
        }
    }
}

pub(crate) fn debts(holder: &Holder, facts: &Facts) -> Markup {
    let owes = facts
        .lightning
        .iter()
        .any(|node| node.operator_id == holder.member.id && node.debt_sats > 0);
    html! {
        @if !facts.lightning.is_empty() {
            section id="lightning" {
                h2 { "Lightning" }
                @for node in &facts.lightning { p { (lightning::node(node)) } }
                @if owes {
                    details {
                        summary { "Pay what you owe from your tab" }
                        (form::signed("lightning.settle", &json!({}), &html! {
                            (form::number("How many sats", "sats"))
                            div class="acts" { button class="act second" id="settle" { "Pay" } }
                        }))
                    }
                }
            }
        }
    }
}
