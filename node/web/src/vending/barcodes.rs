//! The admin forms for a product's barcodes and deposit, and for barcodes that a fridge did not know.

use dctrl_proto::v1::{
    BarcodeDismiss, FiatPrice, MachineView, Product, ProductPackaging, Refusal, Sats, SlotSet,
    product::Price,
};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use super::products;
use crate::{
    admin::{Admin, parts},
    common::{error::invalid, posted_form::PostedForm, query::typed},
    forms,
    signing::Plan,
};

/// What a shelf of a fridge holds, unless somebody says otherwise.
const CAPACITY: u32 = 100;

register! { member("/desk/do/barcode", ANY, composed(assign)); }

/// The fields that a product's form has if the site has a fridge.
pub(super) fn fields(admin: &Admin, product: &Product) -> Markup {
    let deposit = product.deposit.clone().map(|it| {
        typed(&dctrl_proto::v1::Cost {
            sats: Sats::ZERO,
            fiat: Some(it),
        })
        .0
    });
    html! {
        (forms::inputs("ProductPackaging", &["barcodes"], &json!({"barcodes": product.barcodes}), &admin.choices()))
        (form::amount(&t!("barcodes-bottle-deposit"), "deposit", &deposit.unwrap_or_default()))
    }
}

/// The action that saves those fields, if the form has them and they have changed.
pub(super) fn read(
    posted: &PostedForm,
    product: &Product,
) -> Result<Option<ProductPackaging>, Refusal> {
    let before = ProductPackaging {
        product_id: product.id.clone(),
        barcodes: product.barcodes.clone(),
        deposit: product.deposit.clone(),
    };
    if posted.all("deposit").is_empty() {
        return Ok(None);
    }
    let deposit = match (posted.text("deposit"), &product.price) {
        ("", _) => None,
        (text, Some(Price::PriceFiat(FiatPrice { currency, .. }))) => {
            let amount =
                dctrl_ui::parse::amount(currency, dctrl_proto::currency::decimals(currency), text);
            let amount =
                amount.map_err(|why| invalid(t!("barcodes-bottle-deposit-2", why = why)))?;
            (amount > 0).then(|| FiatPrice::of(currency, amount))
        }
        _ => return Err(invalid(t!("barcodes-only-product-with-price"))),
    };
    let now = ProductPackaging {
        deposit,
        ..forms::read("ProductPackaging", posted, &before)?
    };
    Ok((now != before).then_some(now))
}

/// Refuses a barcode that another product has in any spelling. The ledger checks only the very
/// spelling, and only in the same machine.
pub(super) fn require_unique(
    packaging: &ProductPackaging,
    products: &[Product],
) -> Result<(), Refusal> {
    let others = || products.iter().filter(|it| it.id != packaging.product_id);
    for barcode in packaging
        .barcodes
        .iter()
        .filter_map(|it| dctrl_proto::account::barcode(it))
    {
        let is_same = |known: &String| dctrl_proto::barcode::same(known, &barcode);
        if let Some(other) = others().find(|it| it.barcodes.iter().any(is_same)) {
            return Err(invalid(t!(
                "barcodes-barcode-barcode-belongs-to",
                barcode = barcode,
                name = other.name
            )));
        }
    }
    Ok(())
}

/// The name for a fridge's next slot. Its slots are only numbers, since nothing is wired to them.
pub(super) fn free_slot(view: &MachineView) -> String {
    let mut names = (1..).map(|number: u32| number.to_string());
    names
        .find(|name| view.slots.iter().all(|slot| slot.slot != *name))
        .unwrap_or_default()
}

/// The card for the barcodes that people have scanned in vain.
pub(super) fn unknown(admin: &Admin, view: &MachineView, products: &[Product]) -> Markup {
    let condition = view.condition.clone().unwrap_or_default();
    let options: Vec<_> = products
        .iter()
        .map(|it| (it.id.clone(), it.name.clone()))
        .collect();
    let rows = html! {
        @for barcode in &condition.unknown_barcodes {
            @let product = html! { label { (t!("common-product")) small { (t!("barcodes-if-it-is-new")) } (forms::select("product", &options, "", true, true)) } };
            @let assign = admin.composed::<ProductPackaging>("barcode", json!({})).hidden("machine", &condition.machine_id).hidden("barcode", barcode).with(&product);
            @let dismiss = admin.form::<BarcodeDismiss>(json!({"machine_id": condition.machine_id, "barcode": barcode}));
            (parts::row(barcode, "", &html! { div class="acts" {
                (assign.main().dialog(&t!("barcodes-choose-product"), &t!("barcodes-which-product-is", barcode = barcode), &t!("common-save")))
                (dismiss.inline(&t!("barcodes-dismiss")))
            } }))
        }
    };
    html! { @if !rows.0.is_empty() { (parts::card(&t!("barcodes-unknown-barcodes"), &html! {}, &rows)) } }
}

/// `POST /desk/do/barcode`. It gives a product the barcode, and puts it into the fridge if it is not
/// there yet.
async fn assign(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let product = products::all(&admin)
        .await?
        .into_iter()
        .find(|it| it.id == posted.text("product"));
    let Product {
        id,
        name,
        mut barcodes,
        deposit,
        ..
    } = product.ok_or_else(|| invalid(t!("products-there-is-no-such")))?;
    barcodes.push(posted.text("barcode").to_owned());
    let mut plan = Plan::of(&ProductPackaging {
        product_id: id.clone(),
        barcodes,
        deposit,
    });
    let view = admin
        .machines(posted.text("machine"))
        .await?
        .pop()
        .unwrap_or_default();
    if view.slots.iter().all(|slot| slot.product_id != id) {
        plan.add(&SlotSet {
            machine_id: posted.text("machine").into(),
            slot: free_slot(&view),
            product_id: id,
            capacity: CAPACITY,
            expected_version: Some(0),
        });
    }
    Ok(plan.saying(t!("barcodes-fridge-now-knows-this", name = name)))
}
