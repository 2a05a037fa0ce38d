//! Imports products from a spreadsheet, from strichliste or from revbank.

use axum::{extract::Path, response::Response};
use dctrl_import::{
    folded,
    products::{self, Row},
};
use dctrl_proto::{
    barcode,
    site::Permission,
    v1::{FiatPrice, Product, ProductPackaging, ProductSet, Refusal, SlotSet, product::Price},
};
use dctrl_ui::{features::names, table::Table};
use maud::html;
use serde_json::json;

use super::barcodes;
use crate::{
    admin::{
        Admin, fresh_id,
        listing::Listing,
        parts::{self, Tone},
    },
    club::upload,
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms,
    signing::Plan,
};

pub(super) const PATH: &str = "/desk/product-import";
/// The capacity of a fridge's new slots. The old system does not know it.
const CAPACITY: u32 = 100;

register! {
    member(PATH, ANY, with_file(get(page).post(upload::receive))).help("treasurers/move-in").under("/desk/products");
    member("/desk/product-import/{upload}", ANY, get(review));
    member("/desk/do/import-products", ANY, composed(run));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Prices)?;
    let content = html! { section { p { (t!("move-in-products-note")) } (upload::form(&admin, &t!("move-in-product-list"), "")) } };
    Ok(admin.show(&t!("move-in-products"), &html! {}, &content))
}

/// Each row with the id that its product gets, unless it has a fault or exists already.
async fn rows(admin: &Admin, upload_id: &str) -> Result<Vec<(Row, String)>, Refusal> {
    admin.require(Permission::Prices)?;
    let (file, (currency, _)) = (upload::find(admin, upload_id)?, admin.currency());
    if currency.is_empty() {
        return Err(invalid(t!("move-in-needs-currency")));
    }
    let rows = products::read(
        &file.bytes,
        currency,
        &upload::options(admin, &admin.params, &[]),
    );
    let rows = rows.map_err(|error| invalid(upload::for_pages(&error.to_string())))?;
    let known = super::products::all(admin).await?.into_iter();
    let mut known = Vec::from_iter(known.map(|it| (it.id, folded(&it.name), it.barcodes)));
    Ok(Vec::from_iter(rows.into_iter().map(|mut row| {
        let (name, id) = (
            folded(&row.name),
            fresh_id(&row.name, |id| known.iter().any(|it| it.0 == id)),
        );
        let is_taken = |code: &String| row.barcodes.iter().any(|own| barcode::same(own, code));
        if known
            .iter()
            .any(|it| it.1 == name || it.2.iter().any(is_taken))
        {
            row.fault = Some(t!("move-in-product-exists"));
        }
        known.extend(
            row.fault
                .is_none()
                .then(|| (id.clone(), name, row.barcodes.clone())),
        );
        (row, id)
    })))
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let rows = rows(&admin, &id)
        .await
        .map_err(|it| ErrorPage::before_payment(it, PATH))?;
    let mut table = Table::new(&[
        t!("common-name"),
        parts::right(&t!("common-price")),
        parts::right(&t!("move-in-deposit")),
        t!("import-result"),
        t!("common-details"),
    ]);
    for (row, _) in &rows {
        let (tag, details) = match &row.fault {
            Some(fault) => (
                (Tone::Bad, t!("common-not-imported")),
                format!("{} {}: {fault}", t!("import-line"), row.line),
            ),
            None => ((Tone::Good, t!("import-new")), row.barcodes.join(", ")),
        };
        table.row([
            row.name.as_str().into(),
            admin.money_cell(row.price),
            admin.money_cell(row.deposit),
            parts::tag_cell(tag),
            details.into(),
        ]);
    }
    let machines = admin.site_machines().await?;
    let fridges = machines.iter().filter_map(|view| {
        Some((
            view.machine
                .as_ref()
                .filter(|it| it.is_fridge)?
                .id
                .to_string(),
            names::machine(view),
        ))
    });
    let fridges = Vec::from_iter(fridges);
    let place = html! { @if let Some((first, _)) = fridges.first() { label { (t!("products-sold-in")) (forms::select("fridge", &fridges, first, true, false)) } } };
    let count = rows.iter().filter(|(row, _)| row.fault.is_none()).count();
    let form = admin
        .composed::<ProductSet>("import-products", json!({}))
        .hidden("upload", &id)
        .with(&place)
        .main();
    let content = html! {
        (Listing::new(&admin, table, (0, false)).render())
        @if count > 0 { (form.inline(&t!("move-in-import-products", count = count))) }
    };
    Ok(admin.show(
        &t!("import-check-this-list"),
        &parts::link(&t!("common-cancel"), "/desk/products"),
        &content,
    ))
}

async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (mut plan, mut rows) = (Plan::default(), rows(&admin, posted.text("upload")).await?);
    rows.retain(|(row, _)| row.fault.is_none());
    let (machine_id, price) = (posted.text("fridge"), |units| {
        FiatPrice::of(admin.currency().0, units)
    });
    let mut fridge = admin
        .site_machines()
        .await?
        .into_iter()
        .find(|view| view.machine.iter().any(|it| it.id == *machine_id));
    for (row, id) in &rows {
        let product = Product {
            id: id.clone(),
            name: row.name.clone(),
            price: Some(Price::PriceFiat(price(row.price))),
            ..Product::default()
        };
        plan.add(&ProductSet {
            product: Some(product),
            expected_version: 0,
        })
        .label
        .clone_from(&row.name);
    }
    for (row, id) in &rows {
        if row.deposit > 0 || !row.barcodes.is_empty() {
            let packaging = ProductPackaging {
                product_id: id.clone(),
                barcodes: row.barcodes.clone(),
                deposit: (row.deposit > 0).then(|| price(row.deposit)),
            };
            plan.add(&packaging).label.clone_from(&row.name);
        }
        if let Some(view) = &mut fridge {
            let slot = barcodes::free_slot(view);
            view.slots.push(dctrl_proto::v1::Slot {
                slot: slot.clone(),
                ..Default::default()
            });
            let set = SlotSet {
                machine_id: machine_id.into(),
                slot,
                product_id: id.clone(),
                capacity: CAPACITY,
                ..SlotSet::default()
            };
            plan.add(&set).label.clone_from(&row.name);
        }
    }
    plan.progress = Some(t!("move-in-products"));
    Ok(plan
        .saying(t!("move-in-imported-products", count = rows.len()))
        .then("/desk/products".to_owned()))
}
