//! The page on which a member pays for what they take from a fridge. The QR code on the fridge's
//! screen leads here with its basket filled in.

use axum::{
    extract::{Path, RawQuery},
    response::Response,
};
use dctrl_proto::{
    account::{COUNT_MAX, total},
    v1::{AccountTerms, BasketLine, MachineView, Refusal, SaleTake, SiteAccount},
};
use dctrl_ui::{
    components::form,
    features::{account, names},
    format::money,
};
use maud::html;
use serde_json::json;

use super::buy_on_tab::own_prices;
use crate::{
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        query::QueryParams,
        service::product_ids,
    },
    forms::Form,
    identity::freeze,
};

register! { member("/me/fridge/{machine}", ANY, get(page)).help("members/buy").under("/me/buy"); }

/// A fridge with one unit of each product, at the member's prices.
struct Fridge {
    view: MachineView,
    terms: AccountTerms,
    account: SiteAccount,
    /// Each with its product's name.
    goods: Vec<(String, BasketLine)>,
}

async fn load(user: &CurrentUser, id: &str) -> Result<Fridge, Refusal> {
    let mut machines = user.machines(id).await?;
    own_prices(user, &mut machines).await?;
    let products = user.site().products(product_ids(&machines)).await?;
    let view = machines
        .pop()
        .filter(|view| view.machine.iter().any(|it| it.is_fridge));
    let view = view.ok_or_else(|| not_found(t!("fridge-there-is-no-such")))?;
    let own = user
        .own_account(&view.machine.clone().unwrap_or_default().site)
        .await?;
    let (terms, account) = own.ok_or_else(|| not_found(t!("accounts-this-site-keeps-no")))?;
    let mut goods: Vec<_> = view
        .slots
        .iter()
        .filter_map(|slot| {
            let product = slot.offers(products.get(&slot.product_id)?);
            Some((
                product.name.clone(),
                BasketLine::of(&slot.slot, &product, &terms.currency, 1)?,
            ))
        })
        .collect();
    goods.sort_by_cached_key(|(name, _)| dctrl_ui::table::sort_key(name));
    Ok(Fridge {
        view,
        terms,
        account,
        goods,
    })
}

/// The basket that the query names: `take=3.2~_3.1` from a fridge's screen, where `_` marks empty
/// bottles, or `n-3=2` from the form.
fn basket<'f>(fridge: &'f Fridge, params: &QueryParams) -> Vec<(&'f str, BasketLine)> {
    let scanned = params
        .text("take")
        .split('~')
        .filter_map(|part| part.split_once('.'));
    let typed = params
        .pairs()
        .filter_map(|(name, count)| Some((name.strip_prefix("n-")?, count.trim())));
    scanned
        .chain(typed)
        .filter_map(|(slot, count)| {
            let (name, line) = fridge
                .goods
                .iter()
                .find(|(_, line)| line.slot == slot.trim_start_matches('_'))?;
            let count = count
                .parse()
                .ok()
                .filter(|count| (1..=COUNT_MAX).contains(count))?;
            Some((
                name.as_str(),
                BasketLine {
                    count,
                    returned: slot.starts_with('_'),
                    ..line.clone()
                },
            ))
        })
        .collect()
}

async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    if freeze::is_frozen(&user) {
        return Ok(freeze::cannot_buy(&user).await?);
    }
    let (fridge, params) = (
        load(&user, &id).await?,
        QueryParams::parse(&query.unwrap_or_default()),
    );
    let (basket, title) = (basket(&fridge, &params), names::machine(&fridge.view));
    let amount = |units| money::amount(&fridge.terms.currency, units);
    let lines: Vec<BasketLine> = basket.iter().map(|(_, line)| line.clone()).collect();
    let pay = Form::new::<SaleTake>(
        "/me",
        json!({"machine_id": id, "sale_id": params.text("sale"), "lines": lines}),
    );
    let main = html! {
        h1 { (title) }
        p class="quiet" { (t!("buy-on-tab-your-balance-is", balance = amount(fridge.account.balance))) " " a href={"/me/balance/" (fridge.terms.site_id)} { (t!("my-balance-top-up")) } }
        @if basket.is_empty() {
            form method="get" {
                (form::hidden("sale", &hex::encode(&dctrl_auth::fresh_request_id()[..8])))
                ul class="rows" {
                    @for (name, line) in &fridge.goods {
                        li { label class="counted" {
                            span class="what" { (name) small { (amount(line.goods())) @if line.deposit > 0 { ", " (t!("catalogue-plus-deposit", deposit = amount(line.deposits()))) } } }
                            input type="number" name={"n-" (line.slot)} min="0" max=(COUNT_MAX) placeholder="0" inputmode="numeric";
                        } }
                    }
                }
                @if fridge.goods.is_empty() { p { (t!("basket-page-there-is-nothing-in")) } } @else { div class="acts" { button class="act" { (t!("fridge-show-total")) } } }
            }
        } @else {
            ul class="rows" {
                @for (name, line) in &basket {
                    li {
                        span class="what" { (account::line(line, name)) @if line.deposits() > 0 { small { (t!("basket-page-includes-deposit", deposit = amount(line.deposits()))) } } }
                        b { (amount(line.total())) }
                    }
                }
            }
            @if lines.iter().any(|line| line.returned) { p class="quiet" { (t!("fridge-you-get-back-at", amount = amount(fridge.account.deposits))) } }
            (pay.main().inline(&match total(&lines) { ..0 => t!("fridge-get-deposit-back"), total => t!("fridge-pay", amount = amount(total)) }))
            p { a href={"/me/fridge/" (id)} { (t!("fridge-choose-something-else")) } }
        }
    };
    Ok(user.page(&title, &main))
}
