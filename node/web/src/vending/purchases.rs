//! A member's purchases from machines: the latest ones, and the page of each, which is its result
//! at first and its receipt later.

use axum::{extract::Path, response::Response};
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{GetVendRequest, ListRequest, Refusal, Vend, VendState, dctrl_server::Dctrl};
use dctrl_ui::{
    components::stage::{Stage, Step},
    features::{cash, names, vend},
    format::money,
};
use maud::{Markup, html};

use crate::{
    admin::Admin,
    club::member::Profile,
    common::service::PAGE_ROWS,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        time::LocalZone,
    },
    money::{receipt, tab},
    registry::History,
};

/// Staff see other people's vends too, so their own are searched for among this many.
const SEARCHED_MAX: u32 = 200;
/// For so long after it has come out, a product is still to be taken.
const TAKE_MS: u64 = 2 * 60 * 1000;

register! {
    member("/me/purchase/{vend}", ANY, get(page)).help("members/buy").under("/me/buy");
    member_history(20, |admin, profile| Box::pin(member_history(admin, profile)));
}

pub(crate) fn path(vend_id: &str) -> String {
    format!("/me/purchase/{vend_id}")
}

fn time_ms(vend: &Vend) -> u64 {
    vend.history.last().map_or(0, |step| step.time_ms)
}

/// The section on the member's own page. Purchases that have ended are on their statements.
pub(crate) async fn section(user: &CurrentUser, zone: &LocalZone) -> Result<Markup, ErrorPage> {
    let limit = if user.has_admin_access() {
        SEARCHED_MAX
    } else {
        SEARCHED_MAX / 10
    };
    let request = ListRequest {
        limit,
        ..ListRequest::default()
    };
    let mut own = user
        .call(request, |api, it| api.list_vends(it))
        .await?
        .vends;
    own.retain(|one| {
        one.member_id == user.member.id
            && (!vend::stage(one).step.is_end() || one.state() == VendState::Uncertain)
    });
    let products = user
        .site()
        .products(own.iter().map(|one| one.product_id.clone()).collect())
        .await?;
    Ok(html! {
        @if !own.is_empty() {
            section {
                h2 { (t!("purchases-open-purchases")) }
                ul class="rows entries" {
                    @for one in &own {
                        li {
                            span class="what" {
                                a href=(path(&one.id)) { (products.get(&one.product_id).map_or(&one.product_id, |it| &it.name)) }
                                small { (zone.time(time_ms(one))) }
                            }
                            (vend::stage(one).mark())
                        }
                    }
                }
            }
        }
    })
}

/// Where the money for a product that has come out came from, and what is left there.
async fn paid(user: &CurrentUser, vend: &Vend) -> Result<String, Refusal> {
    if let Some(charge) = &vend.charge {
        let left = user
            .account(&charge.site_id, &user.member.id)
            .await?
            .balance;
        let [price, left] =
            [charge.amount.cast_signed(), left].map(|units| money::amount(&charge.currency, units));
        return Ok(t!(
            "purchases-from-your-balance-you",
            price = price,
            left = left
        ));
    }
    if vend.takes_bitcoin() || vend.is_paid_in_cash() {
        return Ok(vend::stage(vend).sentence);
    }
    let left = tab::balance(&tab::tab_of(user).await?);
    Ok(t!(
        "purchases-from-your-tab-you",
        left = left,
        price = money::sats(vend.price_sats)
    ))
}

async fn page(user: CurrentUser, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let found = user
        .call(GetVendRequest { id }, |api, it| api.get_vend(it))
        .await?
        .vend;
    let one = found
        .filter(|one| one.member_id == user.member.id)
        .ok_or_else(|| not_found(t!("purchases-you-have-made-no")))?;
    let products = user
        .site()
        .products([one.product_id.clone()].into())
        .await?;
    let name = products
        .get(&one.product_id)
        .map_or(&one.product_id, |it| &it.name);
    let machine = user
        .machines(&one.machine_id)
        .await
        .unwrap_or_default()
        .pop()
        .unwrap_or_default();
    let price = one.charge.as_ref().map_or_else(
        || cash::price(&one),
        |it| money::amount(&it.currency, it.amount.cast_signed()),
    );
    let mut stage = user.site().current_policy().await?.stage(&one);
    note_outage(&mut stage, &one, &machine.not_sellable);
    let is_fresh = now_ms() < time_ms(&one) + TAKE_MS;
    let facts = [
        (t!("common-product"), name.clone()),
        (t!("common-price"), price),
        (t!("machines-machine"), names::machine(&machine)),
    ];
    let site_id = machine.machine.unwrap_or_default().site;
    let (title, stage) = match stage.step {
        Step::Take if is_fresh => (
            t!("purchases-take-your", name = name),
            Stage {
                word: t!("dues-paid"),
                sentence: paid(&user, &one).await?,
                ..stage
            },
        ),
        Step::Take => (
            name.clone(),
            Stage {
                word: t!("dues-paid"),
                sentence: String::new(),
                ..stage
            },
        ),
        _ => (name.clone(), stage),
    };
    let main = html! {
        div class="result" data-waiting=[(!stage.step.is_end() && !one.awaits_call).then_some(500)] {
            (stage.mark())
            h1 { (title) }
            p { (stage.sentence) }
            div class="acts" {
                @if one.awaits_call { (collect(&one.id)) }
                @else if stage.step.is_end() { a class="act" href="/me" { (t!("basket-page-done")) } }
                @else { a class="act third" href=(path(&one.id)) { (t!("admin-fobs-look-again")) } }
            }
        }
        @if stage.step == Step::Take { (receipt::section(&user, &site_id, time_ms(&one), &one.id, &facts).await?) }
    };
    Ok(user.page(&title, &main))
}

/// Says why a paid product cannot come out now, if its machine does not work.
fn note_outage(stage: &mut Stage, vend: &Vend, why: &str) {
    if !why.is_empty() && (vend.awaits_call || stage.step == Step::Coming) {
        let why = dctrl_ui::text::recorded(why);
        stage.sentence = format!("{} {why}", t!("vend-paid-but-stuck"));
    }
}

fn collect(id: &str) -> Markup {
    let button = html! { button class="act" id="call" { (t!("vend-collect")) } };
    let body = serde_json::json!({"vend_id": id});
    dctrl_ui::components::form::signed_then("vend.call", &body, &path(id), &button)
}

/// A member's latest purchases.
async fn member_history(admin: &Admin, profile: &Profile) -> History {
    let id = &profile.person.id;
    let mut vends = admin
        .call(id.clone(), |api, it| api.vends_of(it, PAGE_ROWS as usize))
        .await?;
    vends.retain(|vend| vend.member_id == id && vend.state() == VendState::Dispensed);
    let ids = vends.iter().map(|vend| vend.product_id.clone()).collect();
    let products = admin.site().products(ids).await?;
    let entry = |vend: &Vend| {
        let product = products.get(&vend.product_id);
        let name = product.map_or(&vend.product_id, |it| &it.name);
        (time_ms(vend), t!("money-bought", product = name))
    };
    Ok(vends.iter().map(entry).collect())
}
