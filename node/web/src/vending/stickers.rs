//! A sheet to print, with a code for each slot of a machine that buys its product by Lightning.

use axum::{extract::Path, response::Response};
use dctrl_ui::{components::qr, features::names, format::money, table::sort_key};
use maud::html;

use super::lnurl;
use crate::{
    admin::Admin,
    common::{
        error::{ErrorPage, not_found},
        service::product_ids,
    },
};

register! { member("/desk/machines/{machine}/codes", ANY, get(page)); }

async fn page(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let mut view = admin
        .machines(&id)
        .await?
        .pop()
        .ok_or_else(|| not_found(t!("machine-there-is-no-such")))?;
    view.slots.sort_by_cached_key(|slot| sort_key(&slot.slot));
    let products = admin
        .site()
        .products(product_ids(std::slice::from_ref(&view)))
        .await?;
    let content = html! {
        div class="unprinted" {
            p { (t!("stickers-explained", address = admin.origin)) }
            @if !admin.site().is_public() { p class="fault" { (t!("stickers-need-public-address")) } }
        }
        div class="stickers" {
            @for slot in &view.slots {
                section id={"code-" (slot.slot)} {
                    h2 { (slot.slot) " " (products.get(&slot.product_id).map_or("", |it| &it.name)) }
                    (qr::code(&money::scanned(&lnurl::of_slot(&admin.origin, &id, &slot.slot)), &t!("stickers-code-of", slot = slot.slot)))
                    small { (t!("stickers-scan")) }
                }
            }
        }
    };
    Ok(admin.show_below(
        &t!("stickers-title"),
        &html! { (names::machine(&view)) },
        &html! {},
        &content,
    ))
}
