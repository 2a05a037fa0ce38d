//! The admin pages for products: the list, and one product with its photo, price and slots.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    currency::{DECIMALS, decimals},
    site::Permission,
    v1::{
        Cost, FiatPrice, FileName, MachineView, Product, ProductSet, Refusal, ShownTo, SlotRestock,
        SlotSet, dctrl_server::Dctrl, product::Price,
    },
};
use dctrl_ui::{
    csv::Field,
    features::names,
    format::money,
    parse,
    table::{Cell, Table, sort_key},
};
use maud::{Markup, html};
use serde_json::json;

use super::{barcodes, photos};
use crate::{
    admin::{Admin, fresh_id, listing::Listing, parts},
    common::{
        error::{ErrorPage, changed_meanwhile, invalid, not_found},
        posted_form::PostedForm,
        query::typed,
        service::all_pages,
    },
    forms::{self, Form},
    signing::Plan,
};

/// An uploaded photo is scaled down to so many pixels.
const PHOTO_SIDE: u32 = 1024;

register! {
    member("/desk/products", ANY, get(page)).help("club/products")
        .menu(Group::Shop, 10, || t!("menu-products"), Admin::may_sign::<ProductSet>);
    member("/desk/products/{product}", ANY, get(one));
    member("/desk/do/product", ANY, with_file(composed(save)));
    search_link("product", |user, hit| Some(match user.sites(Permission::Prices).next() {
        Some(_) => format!("/desk/products/{}", hit.id),
        None => "/me/buy".to_owned(),
    }));
}

pub(super) async fn all(admin: &Admin) -> Result<Vec<Product>, Refusal> {
    let mut all = all_pages!(admin, list_products, products);
    all.sort_by_cached_key(|product| sort_key(&product.name));
    Ok(all)
}

pub(super) fn price_cell(price: Option<&Price>) -> Cell {
    let (currency, decimals, units) = match price {
        Some(Price::PriceFiat(it)) => (
            it.currency.as_str(),
            dctrl_proto::currency::decimals_of(it),
            it.minor_units,
        ),
        Some(Price::PriceSats(sats)) => ("", 0, *sats),
        None => return Cell::from(""),
    };
    let units = units.try_into().unwrap_or(i64::MAX);
    Cell::new(
        Field::Decimal(units, decimals),
        money::local(currency, decimals, units),
    )
}

/// Where a product is sold: each machine, with the slot.
fn slots_of<'m>(
    machines: &'m [MachineView],
    id: &'m str,
) -> impl Iterator<Item = (&'m MachineView, &'m dctrl_proto::v1::Slot)> {
    let all = machines
        .iter()
        .flat_map(|view| view.slots.iter().map(move |slot| (view, slot)));
    all.filter(move |(_, slot)| slot.product_id == id)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (products, machines) = (all(&admin).await?, admin.site_machines().await?);
    let ids = products.iter().map(|product| product.id.clone()).collect();
    let photos = admin.site().photos(&admin.site_id, ids).await?;
    let mut table = Table::new(&[
        String::new(),
        t!("common-name"),
        t!("products-sold-in"),
        parts::right(&t!("common-in-stock")),
        parts::right(&t!("common-price")),
    ]);
    for product in &products {
        let places = slots_of(&machines, &product.id)
            .map(|(view, slot)| format!("{} {}", names::machine(view), slot.slot));
        let stock: u32 = slots_of(&machines, &product.id)
            .map(|(_, slot)| slot.stock)
            .sum();
        let photo = html! { @if let Some(path) = photos.get(&product.id) { img class="photo" src=(path) alt="" loading="lazy"; } };
        table.row([
            Cell::from("").with_html(photo),
            parts::link_cell(&product.name, &format!("/desk/products/{}", product.id)),
            places.collect::<Vec<_>>().join(", ").into(),
            slots_of(&machines, &product.id)
                .next()
                .map_or(Cell::from(""), |_| {
                    Cell::new(Field::number(stock), stock.to_string())
                }),
            price_cell(product.price.as_ref()),
        ]);
    }
    let listing = Listing::new(&admin, table, (1, false));
    if let Some(file) = listing.export("products") {
        return Ok(file);
    }
    let add = editor(&admin, &Product::default(), &machines)
        .with(&slot_fields(&admin, &machines))
        .dialog(
            &t!("products-add-product"),
            &t!("products-add-product"),
            &t!("common-save"),
        );
    let buttons = html! {
        @if admin.can(Permission::Prices) { (parts::link(&t!("common-price-lists"), "/desk/prices")) a class="act third" href=(super::import::PATH) { (t!("members-import")) } }
        @if !products.is_empty() { (listing.export_button()) (add) }
    };
    let content = html! {
        @if products.is_empty() { (parts::empty(&t!("products-there-are-no-products"), &add)) } @else { (listing.bar(&html! {}, &t!("products-product-or-machine"))) (listing.render()) }
    };
    Ok(admin.show(&t!("menu-products"), &buttons, &content))
}

/// The currency in which a product's price is typed; empty for sats.
fn currency(admin: &Admin, product: &Product) -> String {
    match &product.price {
        Some(Price::PriceFiat(price)) => price.currency.clone(),
        Some(Price::PriceSats(_)) => String::new(),
        None => admin.choices().currency,
    }
}

fn editor(admin: &Admin, product: &Product, machines: &[MachineView]) -> Form {
    let amount = product
        .price
        .clone()
        .map(|price| typed(&Cost::from(price)).0)
        .unwrap_or_default();
    let unit = Some(currency(admin, product))
        .filter(|it| !it.is_empty())
        .unwrap_or_else(|| {
            if admin.site().has_wallet() {
                t!("inputs-sats")
            } else {
                t!("products-with-its-currency")
            }
        });
    let price = html! {
        label { (t!("products-price", unit = unit)) input name="price" value=(amount) inputmode="decimal" autocomplete="off" required; }
    };
    let form = admin.composed::<ProductSet>("product", json!({"product": {"name": product.name}}));
    let form = form
        .hidden("product", &product.id)
        .hidden("seen", product.version)
        .fields(&["product.name"], &admin.choices())
        .with(&price)
        .main();
    let has_fridge = machines
        .iter()
        .flat_map(|view| &view.machine)
        .any(|machine| machine.is_fridge);
    let form = if has_fridge {
        form.with(&barcodes::fields(admin, product))
    } else {
        form
    };
    // Naming the formats makes an iPhone convert its HEIC photos.
    if admin.can(Permission::Prices) {
        form.file(&t!("products-photo"), "image/jpeg,image/png,image/webp")
    } else {
        form
    }
}

/// Offers each slot that its machine can serve and that has nothing in it.
fn slot_fields(admin: &Admin, machines: &[MachineView]) -> Markup {
    let mut free = Vec::new();
    for (view, machine) in machines
        .iter()
        .filter_map(|view| Some((view, view.machine.as_ref()?)))
    {
        if machine.is_fridge {
            free.push((
                format!("{}/{}", machine.id, barcodes::free_slot(view)),
                names::machine(view),
            ));
            continue;
        }
        let known = || view.slots.iter().map(|slot| slot.slot.clone()).collect();
        let mut served = machine
            .served
            .clone()
            .map_or_else(known, |served| served.slots);
        served.retain(|name| {
            view.slots
                .iter()
                .all(|slot| slot.slot != *name || slot.stock + slot.held == 0)
        });
        served.sort_by_key(|name| sort_key(name));
        free.extend(served.iter().map(|slot| {
            (
                format!("{}/{slot}", machine.id),
                t!("products-slot", slot = slot, machine = names::machine(view)),
            )
        }));
    }
    html! {
        @if !free.is_empty() {
            label { (t!("products-put-it-in-slot")) small { (t!("products-only-empty-slots-are")) } (forms::select("slot_id", &free, "", true, false)) }
            div class="choices" {
                (forms::inputs("SlotSet", &["capacity"], &json!({}), &admin.choices()))
                (forms::inputs("SlotRestock", &["added"], &json!({}), &admin.choices()))
            }
        }
    }
}

async fn one(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let product = admin
        .site()
        .products([id.clone()].into())
        .await?
        .remove(&id);
    let product = product.ok_or_else(|| not_found(t!("products-there-is-no-such")))?;
    let machines = admin.site_machines().await?;
    let photo = admin
        .site()
        .photos(&admin.site_id, [id.clone()].into())
        .await?
        .remove(&id);
    let form = html! {
        @if let Some(path) = photo { img class="photo large" src=(path) alt=(t!("products-photo-of", name = product.name)); }
        (editor(&admin, &product, &machines).inline(&t!("common-save")))
    };
    let (fields, title) = (
        slot_fields(&admin, &machines),
        t!("products-put-it-in-slot"),
    );
    let place = admin
        .composed::<SlotSet>("product", json!({}))
        .hidden("product", &id)
        .hidden("seen", product.version)
        .with(&fields);
    let slots = html! {
        @if slots_of(&machines, &id).next().is_none() { p class="quiet" { (t!("products-it-is-in-no")) } }
        div class="list" { @for (view, slot) in slots_of(&machines, &id) {
            (parts::row(
                &t!("products-slot", machine = names::machine(view), slot = slot.slot),
                &t!("products-of-left", left = slot.stock, capacity = slot.capacity),
                &parts::link(&t!("common-open"), &format!("/desk/machines/{}", slot.machine_id)),
            ))
        } }
    };
    let content = html! { div class="columns" {
        section { (form) }
        (parts::card(&t!("products-sold-in"), &html! { @if !fields.0.is_empty() { (place.dialog(&title, &title, &t!("common-save"))) } }, &slots))
    } };
    Ok(admin.show(
        &product.name,
        &parts::link(&t!("products-all-products"), "/desk/products"),
        &content,
    ))
}

pub(super) fn read_price(text: &str, currency: &str) -> Result<Price, Refusal> {
    let names_a_unit = text
        .to_uppercase()
        .replace(currency, "")
        .contains(|letter: char| letter.is_ascii_alphabetic());
    let price = if currency.is_empty() || names_a_unit {
        parse::price(text)
    } else {
        let places = decimals(currency);
        let price = |minor_units| FiatPrice {
            currency: currency.to_owned(),
            minor_units,
            decimals: (places != DECIMALS).then_some(places),
        };
        parse::amount(currency, places, text)
            .map(price)
            .map(Price::PriceFiat)
    };
    price.map_err(|why| invalid(t!("products-price-named", why = why)))
}

/// `POST /desk/do/product`. It saves whichever of product, photo and slot the form has.
async fn save(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let (known, mut plan) = (all(&admin).await?, Plan::default());
    let before = known
        .iter()
        .find(|one| one.id == posted.text("product"))
        .cloned()
        .unwrap_or_default();
    if before.version.to_string() != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let unchanged = ProductSet {
        expected_version: before.version,
        product: Some(before.clone()),
    };
    let mut product = forms::read("ProductSet", &posted, &unchanged)?
        .product
        .unwrap_or_default();
    if !posted.text("price").is_empty() {
        product.price = Some(read_price(
            posted.text("price"),
            &currency(&admin, &before),
        )?);
    }
    if product.id.is_empty() {
        product.id = fresh_id(&product.name, |id| known.iter().any(|one| one.id == id));
    }
    if product != before {
        plan.add(&ProductSet {
            product: Some(product.clone()),
            ..unchanged
        });
    }
    if let Some(packaging) = barcodes::read(&posted, &product)? {
        barcodes::require_unique(&packaging, &all(&admin).await?)?;
        plan.add(&packaging);
    }
    if let Some(file) = posted.file.take() {
        let put = photo(&admin, &product, file.bytes).await?;
        plan.add(&put).label = t!("products-photo");
    }
    if let Some((machine_id, slot)) = posted.text("slot_id").split_once('/') {
        let (machine_id, slot) = (
            dctrl_proto::v1::MachineId::from(machine_id),
            slot.to_owned(),
        );
        let set = SlotSet {
            machine_id: machine_id.clone(),
            slot: slot.clone(),
            product_id: product.id.clone(),
            ..SlotSet::default()
        };
        plan.add(&forms::read("SlotSet", &posted, &set)?);
        let restock = forms::read(
            "SlotRestock",
            &posted,
            &SlotRestock {
                machine_id,
                slot,
                ..SlotRestock::default()
            },
        )?;
        if restock.added > 0 {
            plan.add(&restock);
        }
    }

    Ok(plan.saying(t!("products-saved", name = product.name)))
}

/// Scales a photo down, stores it, and returns the action that publishes it.
async fn photo(
    admin: &Admin,
    product: &Product,
    bytes: Vec<u8>,
) -> Result<dctrl_proto::v1::FilePut, Refusal> {
    let who = admin
        .site()
        .service
        .who(&admin.credentials, "", "file")
        .await?;
    let name = FileName {
        site_id: admin.site_id.clone(),
        name: photos::file_name(&product.id),
    };
    let put = admin
        .site()
        .hosting
        .take_bytes(
            &who,
            name,
            bytes,
            dctrl_hosting::Treatment::Shrink(PHOTO_SIDE),
        )
        .await;
    let mut put = put.map_err(|refusal| Refusal {
        message: t!(
            "products-photo-named",
            why = dctrl_ui::text::refusal(&refusal)
        ),
        ..refusal
    })?;
    put.set_shown_to(ShownTo::Everybody);
    Ok(put)
}
