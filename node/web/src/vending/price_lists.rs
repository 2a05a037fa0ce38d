//! The admin page for a site's price lists. A list is typed, reviewed and then signed.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{
        Cost, GetPricesRequest, ListedPrice, MemberId, PriceList, Product, Refusal,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::inventory, format::money};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{
        confirm::button_with_warning,
        current_user::CurrentUser,
        error::ErrorPage,
        query::{QueryParams, typed},
        service::product_ids,
    },
};

pub(crate) const PATH: &str = "/desk/prices";

type Products = BTreeMap<String, Product>;

/// `GET /desk/prices`. The query names a `site`, and either has a typed list to review (`id` and
/// its fields) or names a list to `edit`.
pub(crate) async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let (records, sites) = (
        user.own_sites([].into()).await?,
        user.sites(Permission::Prices).collect::<Vec<_>>(),
    );
    let site_id = sites
        .iter()
        .find(|id| **id == params.text("site"))
        .or(sites.first())
        .copied()
        .unwrap_or_default();
    let request = GetPricesRequest {
        site_id: site_id.clone(),
        member_id: MemberId::NONE,
    };
    let prices = user.call(request, |api, it| api.get_prices(it)).await?;
    let products = offered(&user, &prices.lists).await?;
    let edited = prices
        .lists
        .iter()
        .find(|list| list.id == params.text("edit"));
    let mut list = edited.cloned().unwrap_or_else(|| PriceList {
        site_id: site_id.clone(),
        ..PriceList::default()
    });
    let is_typed = !params.text("id").is_empty();
    if is_typed {
        read(&params, &products, &mut list)
            .map_err(|refusal| ErrorPage::before_payment(refusal, PATH))?;
    }
    let here = format!("{PATH}?site={site_id}");
    let main = html! {
        h1 data-still { "Prices" }
        (navigation(&user, PATH))
        @if sites.len() > 1 {
            nav aria-label="Sites" {
                @for id in &sites { a href={(PATH) "?site=" (id)} aria-current=[(*id == site_id).then_some("page")] { (records.name_of(id)) } }
            }
        }
        @if site_id.is_empty() { p { "You set prices at no site." } } @else if is_typed {
            section id="review" {
                (summary(&list, &products))
                @let body = json!({"list": list, "expected_version": list.version});
                (form::signed_then("prices.set", &body, &here, &html! { div class="acts" { button class="act" id="set" { "Set these prices" } } }))
                details { summary { "Change them" } (fields(&list, &products)) }
            }
        } @else {
            @for one in prices.lists.iter().filter(|_| edited.is_none()) {
                section id={"list-" (one.id)} {
                    (summary(one, &products))
                    a class="act third" href={(here) "&edit=" (one.id)} { "Change" }
                    @let body = json!({"list": {"site_id": site_id, "id": one.id, "removed": true}, "expected_version": one.version});
                    (button_with_warning("Remove it", "Quotes that are open keep their price.", "prices.set", &body))
                }
            }
            section { h2 { @if edited.is_some() { (list.id) } @else { "A new price list" } } (fields(&list, &products)) }
        }
    };
    Ok(user.page("Prices", &main))
}

/// Loads the products that the user's machines sell or that a list names.
async fn offered(user: &CurrentUser, lists: &[PriceList]) -> Result<Products, ErrorPage> {
    let mut ids = product_ids(&user.own_machines(&[Permission::Prices], false).await?);
    for list in lists {
        ids.extend(list.prices.iter().map(|one| one.product_id.clone()));
    }
    Ok(user.site().products(ids).await?)
}

/// A product's amount and currency in the form. The currency is the list's, or else the
/// catalogue's.
fn typed_for(list: &PriceList, product: &Product) -> (String, String) {
    let listed = list
        .prices
        .iter()
        .find(|one| one.product_id == product.id)
        .and_then(|one| one.price.clone());
    let cost = listed
        .clone()
        .or_else(|| product.price.clone().map(Cost::from))
        .unwrap_or_default();
    let (amount, currency) = typed(&cost);
    (
        listed.map(|_| amount).unwrap_or_default(),
        currency.to_owned(),
    )
}

fn read(params: &QueryParams, products: &Products, list: &mut PriceList) -> Result<(), Refusal> {
    let mut prices = Vec::new();
    for (id, product) in products {
        let price = params.cost(&format!("of-{id}"), &typed_for(list, product).1)?;
        prices.extend(price.map(|price| ListedPrice {
            product_id: id.clone(),
            price: Some(price),
        }));
    }
    list.prices = prices;
    [list.id, list.class, list.from_on, list.until_on] =
        ["id", "class", "from_on", "until_on"].map(|name| params.id(name));
    (list.percent_off, list.version) = (
        params.number("percent_off", 0)?,
        params.number("version", 0)?,
    );
    Ok(())
}

fn summary(list: &PriceList, products: &Products) -> Markup {
    html! {
        h2 { (list.id) }
        p class="quiet" { (inventory::price_list(list)) "." }
        ul class="rows" {
            @for one in &list.prices {
                li { span { (products.get(&one.product_id).map_or(&one.product_id, |it| &it.name)) } span { @if let Some(price) = &one.price { (money::cost(price)) } } }
            }
        }
    }
}

fn fields(list: &PriceList, products: &Products) -> Markup {
    html! {
        form method="get" action=(PATH) {
            (form::hidden("site", &list.site_id)) (form::hidden("version", &list.version.to_string()))
            @if list.version > 0 { (form::hidden("edit", &list.id)) (form::hidden("id", &list.id)) }
            @else { label { "Its name, such as summer" input name="id" value=(list.id) autocomplete="off" autocapitalize="none" required; } }
            (form::line("For whom: empty for everybody, “member”, or a group of the club", "class", &list.class))
            div class="choices" {
                (form::day("From, if not today", "from_on", &list.from_on))
                (form::day("Until, if it ends", "until_on", &list.until_on))
                @for product in products.values() {
                    @let (amount, currency) = typed_for(list, product);
                    @let label = format!("{} in {}, if not {}", product.name, if currency.is_empty() { "sats" } else { &currency }, money::price(product));
                    (form::amount(&label, &format!("of-{}", product.id), &amount))
                }
            }
            (form::amount("For members or a group: percent off all the rest", "percent_off", &list.percent_off.to_string()))
            div class="acts" { button class="act second" id="next" { "Go on" } }
        }
    }
}
