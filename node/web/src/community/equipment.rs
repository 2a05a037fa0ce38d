//! The page for lending equipment, and for goods in transit between sites.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{
        Asset, GetInventoryRequest, MachineView, Shipment, SiteId, bus_body::Event,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::form,
    features::{equipment, names::Names},
    text::recorded,
};
use maud::{Markup, html};
use serde_json::{Value, json};

use super::navigation;
use crate::common::{
    confirm::button_with_warning,
    current_user::CurrentUser,
    error::{ErrorPage, not_found},
    query::QueryParams,
    records::Records,
    time,
};
use crate::workshop::calendar::{self, Entry};

pub(crate) const PATH: &str = "/me/things";
const PAGE_SIZE: u32 = 50;
/// Of more machines than this, one is chosen before goods are sent from it.
const MACHINES_MAX: usize = 5;

register! {
    member(PATH, ANY, get(page).post(submit)).help("members/equipment")
        .community(30, "things", || t!("equipment-things"));
    member("/me/things/{asset}", ANY, get(calendar_page).post(submit));
    search_link("asset", |_, hit| Some(format!("{PATH}#asset-{}", hit.id)));
}

/// Pairs of site id and name.
type Sites<'s> = [(&'s str, &'s str)];

async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let request = GetInventoryRequest {
        limit: PAGE_SIZE,
        after: params.text("after").to_owned(),
        ..GetInventoryRequest::default()
    };
    let mut all = user.call(request, |api, it| api.get_inventory(it)).await?;
    all.assets.retain(|one| !one.retired);
    // Only those who manage equipment need the list of all sites, to send it there.
    let manages = user.sites(Permission::Stock).next().is_some();
    let records = if manages {
        user.records(&["site"]).await?
    } else {
        Records::default()
    };
    let sites: Vec<(&str, &str)> = records
        .sites
        .iter()
        .map(|site| (site.id.as_str(), site.name.as_str()))
        .collect();
    let managed_sites: Vec<(&str, &str)> = sites
        .iter()
        .copied()
        .filter(|(id, _)| user.has(Permission::Stock, &(*id).into()))
        .collect();
    let machines = user.own_machines(&[Permission::Stock], false).await?;
    let members = user.suggested_members(Permission::Stock, &params).await?;
    let borrowers: Vec<_> = all
        .assets
        .iter()
        .flat_map(|it| {
            let reserving = it.reservations.iter().map(|one| &one.member_id);
            let earlier = it.history.iter().map(|one| &one.member_id);
            reserving.chain(earlier).chain([&it.holder_id])
        })
        .collect();
    let names = user.names(borrowers).await?;
    let main = html! {
        h1 data-still { (t!("equipment-things")) }
        @if manages { (members) }
        (navigation(PATH))
        section {
            h2 { (t!("equipment-to-borrow")) }
            @if all.assets.is_empty() { p { (t!("equipment-your-sites-lend-nothing")) } }
            ul class="rows" { @for one in &all.assets { (asset(&user, &sites, &names, one)) } }
            @if !all.next.is_empty() { a class="act third" href={(PATH) "?after=" (all.next)} { (t!("menu-more")) } }
            @if !managed_sites.is_empty() {
                (action_form(&t!("equipment-list-key-or-tool"), "asset.set", &json!({}), &html! {
                    (form::id(&t!("equipment-its-label-such-as"), "asset_id")) (form::text(&t!("equipment-its-name"), "name"))
                    (form::note(&t!("equipment-where-it-is-kept"), "notes")) (form::choice(&t!("common-site"), "site_id", &managed_sites))
                }))
            }
        }
        @if !machines.is_empty() {
            section id="shipments" {
                h2 { (t!("equipment-goods-on-their-way")) }
                ul class="rows" { @for one in &all.shipments { (shipment(&machines, one)) } }
                (senders(&sites, &machines, params.text("machine")))
            }
        }
    };
    Ok(user.page(&t!("equipment-things"), &main))
}

/// A form that is folded away behind its title.
fn action_form(title: &str, action: &str, body: &Value, fields: &Markup) -> Markup {
    html! {
        details class=(action.replace('.', "-")) {
            summary { (title) }
            (form::signed(action, body, &html! { (fields) div class="acts" { button class="act second" { (title) } } }))
        }
    }
}

fn reserve(it: &Asset) -> Markup {
    let days = html! {
        (form::day(&t!("reports-from"), "from_on", "")) (form::day(&t!("equipment-reserve-to"), "until_on", ""))
    };
    action_form(
        &t!("equipment-reserve-it"),
        "asset.reserve",
        &json!({"asset_id": it.id}),
        &days,
    )
}

fn reservations(user: &CurrentUser, names: &Names, it: &Asset) -> Markup {
    html! { @for one in &it.reservations {
        div class="acts" {
            span class="quiet" { (equipment::reservation(one, names)) }
            @if one.member_id == user.member.id || user.has(Permission::Stock, &it.site_id) {
                @let body = json!({"asset_id": it.id, "from_on": one.from_on, "cancel": true});
                (form::signed("asset.reserve", &body, &html! { button class="act third" { (t!("common-cancel")) } }))
            }
        }
    } }
}

/// The days on which something is lent or reserved, in the same calendar as the workshop's tools.
async fn calendar_page(
    user: CurrentUser,
    Path(id): Path<String>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    let Some(Event::Asset(it)) = user
        .call([id].into(), |api, it| api.records("asset", it))
        .await?
        .pop()
    else {
        return Err(not_found(t!("equipment-no-such-thing")).into());
    };
    let zone = user
        .membership(&user.member.id, false)
        .await?
        .club
        .unwrap_or_default()
        .clocks();
    let first = calendar::first_day(&zone, &params);
    let loan = (!it.holder_id.is_empty()).then_some((&it.holder_id, "", it.until_on.as_str()));
    let reserved = it
        .reservations
        .iter()
        .map(|one| (&one.member_id, one.from_on.as_str(), one.until_on.as_str()));
    let taken = Vec::from_iter(loan.into_iter().chain(reserved));
    let names = user
        .names(Vec::from_iter(taken.iter().map(|it| it.0)))
        .await?;
    let entries = Vec::from_iter(taken.iter().map(|(id, from_on, until_on)| Entry {
        from_ms: Day::parse(from_on).map_or(0, |day| zone.at_ms(day, 0)),
        until_ms: Day::parse(until_on).map_or(u64::MAX, |day| zone.at_ms(day.plus(1), 0)),
        who: names.of(id).to_owned(),
        is_own: **id == user.member.id,
        buttons: html! {},
    }));
    let main = html! {
        h1 data-still { (it.name) }
        section id="calendar" class="whole-days" {
            (reservations(&user, &names, &it))
            @if !it.retired && user.has(Permission::Tab, &it.site_id) { (reserve(&it)) }
            (calendar::week(&format!("{PATH}/{}", it.id), &zone, first, &entries, |_| html! {}))
        }
        div class="acts" { a class="act second" href=(PATH) { (t!("common-back")) } }
    };
    Ok(user.page(&it.name, &main))
}

fn asset(user: &CurrentUser, sites: &Sites<'_>, names: &Names, it: &Asset) -> Markup {
    let manages = |site_id: &SiteId| user.has(Permission::Stock, site_id);
    html! {
        li id={"asset-" (it.id)} {
            span class="what" { strong { (it.name) } small { (it.id) @if !it.notes.is_empty() { " · " (it.notes) } } }
            span class="where" { (equipment::whereabouts(it, names)) }
            div class="below" {
                (reservations(user, names, it))
                @if it.to_site_id.is_empty() && user.has(Permission::Tab, &it.site_id) {
                    (reserve(it))
                    div class="acts" { a class="act third" href={(PATH) "/" (it.id)} { (t!("workshop-calendar")) } }
                }
                @for site_id in [&it.to_site_id, &it.site_id].into_iter().filter(|id| !it.to_site_id.is_empty() && manages(id)) {
                    @let body = json!({"asset_id": it.id, "site_id": site_id, "arrived": true});
                    div class="acts" { (form::button("asset.move", &body, &t!("equipment-it-is-at", site = site_id))) }
                }
                @if it.to_site_id.is_empty() && manages(&it.site_id) { (staff_actions(sites, names, it)) }
            }
        }
    }
}

fn staff_actions(sites: &Sites<'_>, names: &Names, it: &Asset) -> Markup {
    let body = json!({"asset_id": it.id});
    let others: Vec<(&str, &str)> = sites
        .iter()
        .copied()
        .filter(|(id, _)| it.site_id != *id)
        .collect();
    let set = |retired: bool| json!({"asset_id": it.id, "site_id": it.site_id, "expected_version": it.version, "name": it.name, "retired": retired});
    html! {
        @if !it.holder_id.is_empty() { div class="acts back" { (form::button("asset.lend", &body, &t!("equipment-it-is-back"))) } }
        (action_form(&if it.holder_id.is_empty() { t!("equipment-lend-it") } else { t!("money-give-more-time") }, "asset.lend", &body, &html! {
            (form::member(&t!("equipment-to-this-member"), "member_id", &it.holder_id))
            (form::day(&t!("equipment-due-back-on-optional"), "until_on", &it.until_on))
        }))
        details {
            summary { (t!("equipment-history-and-more")) }
            @for one in it.history.iter().rev() { small { (names.of(&one.member_id)) " " (recorded(&one.what)) ", " (time::relative(one.time_ms)) } }
            (action_form(&t!("equipment-edit-name-and-notes"), "asset.set", &set(false), &html! {
                (form::line(&t!("equipment-its-name"), "name", &it.name)) (form::line(&t!("equipment-where-it-is-kept"), "notes", &it.notes))
            }))
            @if !others.is_empty() { (action_form(&t!("equipment-send-it-to-another"), "asset.move", &body, &form::choice(&t!("equipment-send-to"), "site_id", &others))) }
            (button_with_warning(&t!("equipment-retire-it"), &t!("equipment-it-is-lost-or"), "asset.set", &set(true)))
        }
    }
}

fn shipment(machines: &[MachineView], it: &Shipment) -> Markup {
    let slots = machines
        .iter()
        .flat_map(|view| &view.slots)
        .filter(|slot| slot.product_id == it.product_id);
    let coming: u32 = it.lots.iter().map(|lot| lot.units).sum();
    html! {
        li {
            span class="what" { (equipment::shipment(it)) small { (it.sent_by) ", " (time::relative(it.sent_at_ms)) } }
            div class="below" {
                @for slot in slots {
                    @let body = json!({"shipment_id": it.id, "machine_id": slot.machine_id, "slot": slot.slot});
                    @let fits = coming.min(slot.capacity - slot.stock - slot.held);
                    @if fits > 0 {
                        (action_form(&t!("equipment-put-into-of", slot = slot.slot, machine = slot.machine_id), "stock.receive", &body, &form::count(&t!("equipment-how-many"), "units", fits.into())))
                    }
                }
            }
        }
    }
}

fn senders(sites: &Sites<'_>, machines: &[MachineView], chosen: &str) -> Markup {
    let all = Vec::from_iter(machines.iter().filter(|view| !view.slots.is_empty()));
    let ids = Vec::from_iter(
        all.iter()
            .flat_map(|view| &view.machine)
            .map(|one| one.id.as_str()),
    );
    let has_choice = all.len() > MACHINES_MAX;
    html! {
        @for (view, id) in all.iter().zip(&ids) { @if !has_choice || *id == chosen { (send(sites, view)) } }
        @if has_choice {
            form action={(PATH) "#shipments"} {
                label { (t!("machines-machine")) select name="machine" { @for id in &ids { option selected[*id == chosen] { (id) } } } }
                div class="acts" { button class="act second" { (t!("equipment-choose-machine")) } }
            }
        }
    }
}

fn send(sites: &Sites<'_>, view: &MachineView) -> Markup {
    let id = view.machine.as_ref().map_or("", |one| &one.id);
    action_form(
        &t!("equipment-send-goods-from", machine = id),
        "stock.send",
        &json!({"machine_id": id}),
        &html! {
            label {
                (t!("common-slot"))
                select name="slot" { @for one in &view.slots { option value=(one.slot) { (one.slot) ": " (one.stock) " × " (one.product_id) } } }
            }
            (form::number(&t!("equipment-how-many"), "units")) (form::choice(&t!("equipment-send-to"), "to_site_id", sites))
        },
    )
}
