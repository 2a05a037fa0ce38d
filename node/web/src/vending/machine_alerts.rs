//! The admin sections about machines: uncertain vends, alarms and empty slots.

use dctrl_proto::{
    action::Payload,
    v1::{Refusal, Sats, Slot, SlotRestock, Vend, VendResolve, dctrl_server::Dctrl},
};
use dctrl_ui::{components::form, features::cash};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{current_user::CurrentUser, records::Records, service},
    money::lightning_debts,
};

/// Renders what needs attention at the machines that the user manages.
pub(crate) async fn sections(user: &CurrentUser, records: &Records) -> Result<Markup, Refusal> {
    let uncertain = user
        .call(service::list_request(), |api, it| api.list_uncertain(it))
        .await?
        .vends;
    let permissions = [SlotRestock::ACTION, VendResolve::ACTION].map(|action| action.permission);
    let views = user
        .own_machines(&permissions, user.caller.is_officer())
        .await?;
    let own = |action| {
        let all = views
            .iter()
            .filter_map(|view| Some((view.machine.as_ref()?, view)));
        all.filter(move |(machine, _)| user.may(action, &machine.site, records))
    };
    let slots = own(SlotRestock::ACTION).flat_map(|(_, view)| &view.slots);
    let empty: Vec<&Slot> = slots.filter(|slot| slot.stock + slot.held == 0).collect();
    Ok(html! {
        @for (machine, _) in own(VendResolve::ACTION) {
            @for vend in uncertain.iter().filter(|vend| vend.machine_id == machine.id) { (uncertain_vend(vend)) }
        }
        (lightning_debts::losses(user, records, &|id| own(VendResolve::ACTION).any(|(machine, _)| machine.id == id)))
        @for (machine, view) in own(SlotRestock::ACTION) {
            @if !view.not_sellable.is_empty() {
                section {
                    h2 { @if let Some(door) = &view.door { (door.name) " takes no orders" } @else { "Machine " (machine.id) " does not sell" } }
                    p { (view.not_sellable) }
                }
            }
            @for alarm in view.condition.iter().flat_map(cash::needs) { p class="fault alert" { (machine.id) ": " (alarm) } }
        }
        @if !empty.is_empty() { (to_fill(&empty)) }
    })
}

fn uncertain_vend(vend: &Vend) -> Markup {
    let resolve = |outcome: &str, reason: &str, word: &str| {
        let body = json!({"vend_id": vend.id, "outcome": outcome, "reason": reason});
        form::button("vend.resolve", &body, word)
    };
    html! {
        section {
            h2 { "Did it come out?" }
            p {
                "Machine " (vend.machine_id) ", slot " (vend.slot) ", "
                (cash::price(vend)) ". " (vend.reason) " Look into the machine."
                @if vend.is_paid_in_cash() { " If it did not, the cash is handed back by you." }
                @if vend.returned_sats > Sats::ZERO { " The buyer has the money back: this is for the stock." }
            }
            div class="acts" {
                (resolve("Dispensed", "seen at the machine", "It came out"))
                (resolve("Credited", "it is still in the machine", "It did not"))
            }
        }
    }
}

fn to_fill(slots: &[&Slot]) -> Markup {
    html! {
        section {
            h2 { "To fill" }
            ul class="rows" {
                @for slot in slots {
                    li {
                        span class="what" {
                            "Machine " (slot.machine_id) ", slot " (slot.slot) ": " (slot.product_id)
                        }
                        (form::signed(
                            "slot.restock",
                            &json!({"machine_id": slot.machine_id, "slot": slot.slot}),
                            &html! {
                                (form::number("Put in", "added"))
                                button class="act second" { "Filled" }
                            },
                        ))
                    }
                }
            }
        }
    }
}
