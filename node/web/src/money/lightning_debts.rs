//! The admin sections about Lightning: unpaid vends and operators' debts.

use dctrl_proto::v1::Sats;
use dctrl_ui::{components::form, features::lightning};
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, records::Records};

/// Lists the unpaid vends of the user's own node and of the machines that they manage.
pub(crate) fn losses(
    user: &CurrentUser,
    records: &Records,
    manages: &dyn Fn(&str) -> bool,
) -> Markup {
    let listed = records.invoices.iter().filter(|one| one.needs_operator());
    html! {
        @for one in listed.filter(|one| one.operator_id == user.member.id || manages(&one.machine_id)) {
            section class="loss" {
                h2 { "It came out unpaid" }
                p { (lightning::loss(one)) }
                (form::button("lightning.dismiss", &json!({"invoice_id": one.id}), "I have seen it"))
            }
        }
    }
}

/// `with_form` is for a page without the section about all debts.
pub(crate) fn debts(user: &CurrentUser, records: &Records, with_form: bool) -> Markup {
    let owes = records
        .lightning
        .iter()
        .any(|node| node.operator_id == user.member.id && node.debt_sats > Sats::ZERO);
    html! {
        @if !records.lightning.is_empty() {
            section id="lightning" {
                h2 { "Lightning" }
                @for node in &records.lightning { p { (lightning::node(node)) } }
                @if owes && with_form {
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
