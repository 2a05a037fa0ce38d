//! A member's own page: what they have, what they bought, and with which devices they sign.

pub(crate) mod fobs;
mod keys;
mod lightning;
pub(crate) mod membership;
pub(crate) mod visits;

use axum::{
    extract::{Path, RawQuery},
    response::Response,
};
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    GetPricesRequest, GetTabRequest, LightningInvoice, ListRequest, MachineView, Member,
    MemberStatus, OpenDecision, Refusal, TabReply, TabView, Vend, dctrl_server::Dctrl,
    decision::Kind,
};
use dctrl_ui::{
    components::{form, qr},
    features::vend,
    format::money,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{ask::product_ids, buy::field, fault::Fault, holder::Holder, shop, together};

/// Purchases that are shown.
const BOUGHT_MAX: usize = 6;
/// Who sees the vends of others finds the own ones among so many.
const LOOKED_AT: u32 = 200;

/// `GET /me`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    let (member, knocks, query) = (
        &holder.member,
        &holder.shared.knocks,
        query.unwrap_or_default(),
    );
    knocks.forget(&holder.key);
    let code = field(query.as_bytes(), "code");
    let knock = code.as_ref().and_then(|code| knocks.find(code));
    if let Some(knock) = knock.filter(|knock| knock.member_id == member.id) {
        let then = field(query.as_bytes(), "here").map_or("/me", |_| "/sign-in/set-up");
        return Ok(holder.page("One more key", &keys::admit(&holder, &knock, then)));
    }
    let guest = visits::of_guest(&holder).await?;
    let main = html! {
        h1 { @if member.name.is_empty() { (member.id) } @else { (member.name) } }
        p class="quiet" id="who" {
            (member.id)
            @for row in &holder.caller.sites { " · " (row.roles.join(", ")) " at " (row.site_id) }
        }
                @if let Some(words) = &guest { (words) } @else { (together::navigation("")) }
        (standing(member))
        @if holder.has_desk() { div class="acts" { a class="act second" href="/desk" { "The desk" } } }
        @for open in recoveries(&holder, &member.id).await? { (objection(&open)) }
        (together::contracts::to_sign(&holder).await?)
        (membership::summary(&holder).await?)
                (tab(&holder, guest.is_some()).await?)
        @if guest.is_none() { (visits::summary(&holder).await?) }
        (fobs::summary(&holder).await?)
        (bought(&holder, member).await?)
        (keys::devices(&holder))
        (keys::password(&holder).await)
        @if !holder.is_limited() { (keys::ask_code(code.is_some())) }
        (sign_out(&holder))
    };
    Ok(holder.page("My page", &main))
}

fn sign_out(holder: &Holder) -> Markup {
    html! {
        @if holder.session.is_some() {
            form class="acts" method="post" action="/sign-out" {
                button class="act second" id="sign-out" { "Sign out" }
            }
        }
    }
}

fn standing(member: &Member) -> Markup {
    let word = match member.status() {
        MemberStatus::Active => return html! {},
        MemberStatus::Suspended => "Your membership is suspended. What is on your tab stays yours.",
        _ => "You have left. What is on your tab stays yours.",
    };
    html! { p class="fault" role="status" { (word) " Ask an operator." } }
}

/// Keys that are about to take the member's place.
async fn recoveries(holder: &Holder, member_id: &str) -> Result<Vec<OpenDecision>, Fault> {
    let open = holder.facts(&["decision"]).await?.open;
    let of = |one: &OpenDecision| match one.decision.as_ref().and_then(|it| it.kind.as_ref()) {
        Some(Kind::Recovery(it)) => it.member_id == member_id,
        _ => false,
    };
    Ok(open.into_iter().filter(of).collect())
}

fn objection(open: &OpenDecision) -> Markup {
    html! {
        section {
            h2 { "Is somebody taking your place?" }
            p {
                "Operators have been told that you have lost your keys, and want to give your "
                "tab to another one. If that is not so, object. Until it is settled, nothing "
                "leaves your tab."
            }
            (form::button("decision.withdraw", &json!({"decision_id": open.id}), "I object"))
        }
    }
}

async fn tab_of(holder: &Holder) -> Result<TabReply, Refusal> {
    let question = GetTabRequest {
        member_id: holder.member.id.clone(),
    };
    let ask = || holder.ask(question.clone(), |to, it| to.get_tab(it));
    let is_awaited = |reply: &TabReply| reply.invoice.iter().any(LightningInvoice::is_awaited);
    holder.site().with_invoice(ask, is_awaited).await
}

async fn tab(holder: &Holder, is_guest: bool) -> Result<Markup, Fault> {
    let reply = tab_of(holder).await?;
    let view = reply.tab.clone().unwrap_or_default();
    let address = view.tab.clone().unwrap_or_default();
    Ok(html! {
        section {
            h2 { "My tab" }
            p class="sum" id="balance" { (balance(&view)) }
            @if view.debt_sats > 0 {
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
                        @if !is_guest { (lightning::top_up(&reply, holder.session.is_some())) }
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
            (form::signed_then(action, &json!({}), "/me?done", &html! {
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
        ..0 => format!("−{sats}"),
        _ => sats,
    }
}

async fn bought(holder: &Holder, member: &Member) -> Result<Markup, Fault> {
    let own_alone = u32::try_from(BOUGHT_MAX).unwrap_or(LOOKED_AT);
    let question = ListRequest {
        limit: if holder.has_desk() {
            LOOKED_AT
        } else {
            own_alone
        },
        ..ListRequest::default()
    };
    let vends = holder
        .ask(question, |to, it| to.list_vends(it))
        .await?
        .vends;
    let own = vends.into_iter().filter(|vend| vend.member_id == member.id);
    let own: Vec<Vend> = own.take(BOUGHT_MAX).collect();
    if own.is_empty() {
        return Ok(html! {});
    }
    let ids = own.iter().map(|vend| vend.product_id.clone()).collect();
    let products = holder.site().products(ids).await?;
    let name = |vend: &Vend| {
        let product = products.get(&vend.product_id);
        product.map_or_else(|| vend.product_id.clone(), |one| one.name.clone())
    };
    Ok(html! {
        section {
            h2 { "Bought" }
            ul class="rows" {
                @for vend in &own {
                    li {
                        span class="what" { (name(vend)) " for " (money::sats(vend.price_sats)) }
                        (vend::stage(vend).mark())
                    }
                }
            }
            // No script renews the page of a session.
            @if holder.session.is_some() { a class="act third" href="/me" { "Look again" } }
        }
    })
}

/// Puts what the member pays in the place of what everybody does.
async fn own_prices(holder: &Holder, machines: &mut [MachineView]) -> Result<(), Refusal> {
    for site_id in holder.sites(Permission::Buy) {
        let is_there = |view: &MachineView| view.machine.iter().any(|one| one.site == site_id);
        if !machines.iter().any(is_there) {
            continue;
        }
        let question = GetPricesRequest {
            site_id: site_id.to_owned(),
            member_id: holder.member.id.clone(),
        };
        let own = holder
            .ask(question, |to, it| to.get_prices(it))
            .await?
            .slots;
        let there = machines.iter_mut().filter(|view| is_there(view));
        for slot in there.flat_map(|view| &mut view.slots) {
            if let Some(one) = own
                .iter()
                .find(|one| one.machine_id == slot.machine_id && one.slot == slot.slot)
            {
                slot.price.clone_from(&one.price);
            }
        }
    }
    Ok(())
}

/// `GET /me/buy`, and of one machine.
pub(crate) async fn buy(holder: Holder, machine: Option<Path<String>>) -> Result<Response, Fault> {
    let (site, member) = (holder.site(), &holder.member);
    let id = machine.map(|Path(id)| id).unwrap_or_default();
    let mut machines = holder.machines(&id).await?;
    let ids = product_ids(&machines);
    let (status, products) = (site.status().await?, site.products(ids).await?);
    own_prices(&holder, &mut machines).await?;
    let main = html! {
        h1 { "Buy on the tab" }
        @for view in machines.iter().filter(|view| view.door.is_none()) {
            h2 { "Machine " (view.machine.as_ref().map_or("", |one| one.id.as_str())) }
            @if !view.not_sellable.is_empty() { p role="status" { (view.not_sellable) } }
            ul class="goods" {
                @for (slot, good) in shop::goods(site, view, &products, &status) {
                    li { (shop::on_tab(&slot, &good, &member.id)) }
                }
            }
        }
    };
    Ok(holder.page("Buy on the tab", &main))
}
