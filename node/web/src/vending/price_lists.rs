//! The admin page for a site's price lists, which stand in front of the products' own prices.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_proto::v1::{
    Cost, GetPricesRequest, ListedPrice, MemberId, PriceList, PriceListSet, Product, Refusal,
    dctrl_server::Dctrl,
};
use dctrl_ui::{
    components::form,
    features::{names, prices},
    format::money,
    table::Table,
};
use maud::{Markup, html};
use serde_json::json;

use super::products;
use crate::{
    admin::{Admin, fresh_id, parts},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        query::typed,
        service::product_ids,
    },
    forms::Form,
    signing::Plan,
};

register! {
    member("/desk/prices", ANY, get(page)).help("club/products").under("/desk/products");
    member("/desk/do/prices", ANY, composed(save));
}

type Products = BTreeMap<String, Product>;

/// The site's lists, and the products that its machines sell or that a list names.
async fn load(admin: &Admin) -> Result<(Vec<PriceList>, Products), Refusal> {
    let request = GetPricesRequest {
        site_id: admin.site_id.clone(),
        member_id: MemberId::NONE,
    };
    let lists = admin
        .call(request, |api, it| api.get_prices(it))
        .await?
        .lists;
    let mut ids = product_ids(&admin.site_machines().await?);
    ids.extend(
        lists
            .iter()
            .flat_map(|list| &list.prices)
            .map(|one| one.product_id.clone()),
    );
    Ok((lists, admin.site().products(ids).await?))
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let title = t!("common-price-lists");
    if admin.site_id.is_empty() {
        return Ok(admin.show(
            &title,
            &html! {},
            &html! { p { (t!("price-lists-you-set-prices-at")) } },
        ));
    }
    let (lists, products) = load(&admin).await?;
    let add = editor(&admin, &PriceList::default(), &products)
        .main()
        .dialog(
            &t!("price-lists-add-price-list"),
            &t!("price-lists-add-price-list"),
            &t!("common-save"),
        );
    let content = html! {
        @if lists.is_empty() { (parts::empty(&t!("price-lists-price-list-gives-members"), &add)) }
        @for list in &lists { (card(&admin, list, &products)) }
    };
    Ok(admin.show(&title, &html! { @if !lists.is_empty() { (add) } }, &content))
}

fn card(admin: &Admin, list: &PriceList, products: &Products) -> Markup {
    let (name, mut table) = (
        names::from_id(&list.id),
        Table::new(&[t!("common-product"), parts::right(&t!("common-price"))]),
    );
    for one in &list.prices {
        let product = products
            .get(&one.product_id)
            .cloned()
            .unwrap_or_default()
            .at(one.price.as_ref());
        table.row([
            product.name.clone().into(),
            products::price_cell(product.price.as_ref()),
        ]);
    }
    let removed = json!({"list": {"site_id": list.site_id, "id": list.id, "removed": true}, "expected_version": list.version});
    let buttons = html! {
        (editor(admin, list, products).dialog(&t!("common-change"), &name, &t!("common-save")))
        (admin.form::<PriceListSet>(removed).grave(t!("price-lists-purchases-that-are-under")).dialog(&t!("common-remove"), &t!("common-remove-name-question", name = name), &t!("common-remove")))
    };
    parts::card(
        &name,
        &buttons,
        &html! { p class="quiet" { (prices::price_list(list)) "." } (parts::table_or(&table, "")) },
    )
}

/// A product's amount and currency in the form. The currency is the list's, or else the product's.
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

fn editor(admin: &Admin, list: &PriceList, products: &Products) -> Form {
    let fields = html! {
        @if list.id.is_empty() { (form::text(&t!("price-lists-name-such-as-summer"), "name")) }
        (form::line(&t!("price-lists-for-whom-empty-for"), "class", &list.class))
        div class="choices" {
            (form::day(&t!("price-lists-first-day-if-not"), "from_on", &list.from_on))
            (form::day(&t!("price-lists-last-day-if-it"), "until_on", &list.until_on))
            @for product in products.values() {
                @let label = t!("price-lists-instead-of", name = product.name, price = money::price(product));
                (form::line(&label, &format!("of-{}", product.id), &typed_for(list, product).0))
            }
        }
        (form::count(&t!("price-lists-for-members-or-group"), "percent_off", list.percent_off.into()))
    };
    admin
        .composed::<PriceListSet>("prices", json!({}))
        .hidden("list", &list.id)
        .hidden("seen", list.version)
        .with(&fields)
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (lists, products) = load(&admin).await?;
    let before = lists
        .iter()
        .find(|list| list.id == posted.text("list"))
        .cloned()
        .unwrap_or_default();
    let mut prices = Vec::new();
    for (id, product) in &products {
        let text = posted.text(&format!("of-{id}")).trim();
        if !text.is_empty() {
            let price = products::read_price(text, &typed_for(&before, product).1)?;
            prices.push(ListedPrice {
                product_id: id.clone(),
                price: Some(price.into()),
            });
        }
    }
    let percent = Some(posted.text("percent_off").trim())
        .filter(|text| !text.is_empty())
        .map_or(Ok(0), str::parse);
    let list = PriceList {
        site_id: admin.site_id.clone(),
        id: Some(before.id)
            .filter(|id| !id.is_empty())
            .unwrap_or_else(|| {
                fresh_id(posted.text("name"), |id| lists.iter().any(|it| it.id == id))
            }),
        class: posted.text("class").trim().to_lowercase(),
        from_on: posted.text("from_on").to_owned(),
        until_on: posted.text("until_on").to_owned(),
        percent_off: percent.map_err(|_| invalid(t!("price-lists-write-percent-as-whole")))?,
        prices,
        ..PriceList::default()
    };
    Ok(Plan::of(&PriceListSet {
        list: Some(list),
        expected_version: posted.text("seen").parse().unwrap_or_default(),
    }))
}
