//! The page of one purchase, from the payment request to the product or the claim code.

use std::sync::Arc;

use axum::{
    extract::{Path, RawQuery, State},
    response::Response,
};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    claim::{CLAIM_SECRET_BYTES, ClaimKey},
    v1::{Sats, Vend},
};
use dctrl_ui::{
    components::{checkout::Checkout, page::Page, stage::Step},
    features::{quote::quoted, vend},
    format::money,
};
use maud::{Markup, html};

use super::{buy::purchase, live};
use crate::{
    AppState, Site,
    cards::guest,
    common::{
        error::ErrorPage,
        query::{QueryParams, field},
        response,
    },
    money::top_up,
};

/// The seconds after which a browser without scripts reloads: during a purchase, and afterwards,
/// when only a late payment could change anything.
const AGAIN_S: u32 = 3;
const AGAIN_LATE_S: u32 = 60;

register! { public("/pay/{vend}", NONE, get(page)).help("members/buy"); }

/// The claim code in the query string with its key, if it belongs to this vend.
pub(super) fn claim_of(query: Option<&str>, vend: &Vend) -> Option<(String, ClaimKey)> {
    let code = field(query.unwrap_or_default().as_bytes(), "code")?;
    let secret: [u8; CLAIM_SECRET_BYTES] = hex::decode(&code).ok()?.try_into().ok()?;
    let key = ClaimKey::new(&secret)?;
    (key.public() == vend.claim_key).then_some((code, key))
}

fn code_of(query: Option<&str>, vend: &Vend) -> Option<String> {
    claim_of(query, vend).map(|(code, _)| code)
}

/// Why its machine could not deliver now, if the buyer is about to pay or is waiting for it.
pub(super) async fn outage(site: &Site, vend: &Vend) -> Option<String> {
    if !vend.awaits_call && !matches!(vend::stage(vend).step, Step::Pay | Step::Coming) {
        return None;
    }
    let view = site.machines(&vend.machine_id).await.ok()?.pop()?;
    Some(view.not_sellable).filter(|why| !why.is_empty())
}

async fn page(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let back = purchase(&id, query.as_deref());
    let error = |refusal| ErrorPage::after_purchase(refusal, back.clone());
    let vend = site
        .with_invoice(|| site.vend(&id), Vend::awaits_invoice)
        .await
        .map_err(error)?;
    let products = site
        .products([vend.product_id.clone()].into())
        .await
        .map_err(error)?;
    let outage = outage(site, &vend).await;
    let policy = site.current_policy().await.map_err(error)?;
    let product = products.get(&vend.product_id).cloned().unwrap_or_default();
    let product = quoted(&product, &vend);
    let stage = policy.stage(&vend);
    let code = code_of(query.as_deref(), &vend);
    let params = QueryParams::parse(query.as_deref().unwrap_or_default());
    let checkout = Checkout::new(&vend, &product, now_ms(), top_up::wants_chain(&params));
    let query = query.map(|query| format!("?{query}")).unwrap_or_default();
    let others = site.others.iter();
    let others = others.map(|other| format!("{}/pay/{id}{query}", other.trim_end_matches('/')));
    let others: Vec<String> = others.collect();
    let live = live::path(&vend, outage.is_some());
    let ended = stage.step.is_end();
    let frame = Page {
        title: &stage.word,
        site: site.name(),
        live: &live,
        others: &others,
        again_s: if ended { AGAIN_LATE_S } else { AGAIN_S },
        ..Page::default()
    };
    let main = html! {
        @if outage.is_none() { (stage.mark()) }
        h1 { (product.name) }
        @if vend.can_take_card() && !vend.has_late_card_payment && !params.text(guest::PAID).is_empty() {
            p role="status" { (t!("cards-guest-waiting")) }
        } @else if let Some(why) = &outage {
            p role="status" {
                @if stage.step == Step::Pay { (t!("vend-do-not-pay-now")) } @else { (t!("vend-paid-but-stuck")) }
                " " (dctrl_ui::text::recorded(why))
            }
        } @else if stage.step == Step::Pay && !vend.takes_bitcoin() {
            p { (t!("cards-guest-pay")) }
            div class="acts" { (guest::button(site, &vend, &query)) (cancel(&vend, &query)) }
        } @else {
            p { @if checkout.request.hides_invoice() { (t!("vend-scan-code-with-bitcoin")) } @else { (stage.sentence) } }
            @if stage.step == Step::Pay {
                (checkout.render(&actions(site, &checkout, &vend, &query, &params)))
                (checkout.request.invoice_text())
            }
        }
        @if vend.awaits_call && code.is_some() && outage.is_none() { (collect(&vend, &query)) }
        @if vend.has_late_card_payment && stage.step != Step::Over { p { (t!("cards-guest-extra")) } }
        @if !vend.redeemed_by.is_empty() && !stage.sentence.ends_with(&t!("vend-redeemed")) { p { (t!("vend-redeemed")) } }
        @if let Some((code, worth)) = code.as_ref().zip(vend::claim_code_note(&vend)) { (claim(code, &worth)) }
        @if ended {
            div class="acts" {
                a class="act" href={"/m/" (vend.machine_id)} { (t!("checkout-buy-something-else")) }
            }
        }
        (details(&vend))
        @if !ended && !others.is_empty() { (elsewhere(&others)) }
    };
    Ok(response::page(&frame, &main))
}

/// The buttons next to the QR code.
fn actions(
    site: &Site,
    checkout: &Checkout,
    vend: &Vend,
    query: &str,
    params: &QueryParams,
) -> Markup {
    let at = format!("/pay/{}", vend.id);
    html! {
        div class="acts" {
            @if site.play_money.is_some() {
                form method="post" action={(at) "/play" (query)} {
                    button class="act" id="play" { (t!("checkout-pay-with-play-money")) }
                }
                a class="act second" id="wallet" href=(checkout.request.uri()) { (t!("my-dues-open-wallet")) }
            } @else {
                a class="act" id="wallet" href=(checkout.request.uri()) { (t!("my-dues-open-wallet")) }
            }
            (top_up::other_way(&checkout.request, &at, params))
            (guest::button(site, vend, query))
            @if vend.received_sats == Sats::ZERO { (cancel(vend, query)) }
        }
    }
}

fn collect(vend: &Vend, query: &str) -> Markup {
    html! {
        form class="acts" method="post" action={"/pay/" (vend.id) "/call" (query)} {
            button class="act" id="call" { (t!("vend-collect")) }
        }
    }
}

fn cancel(vend: &Vend, query: &str) -> Markup {
    html! {
        form method="post" action={"/pay/" (vend.id) "/cancel" (query)} {
            button class="act third" id="cancel" { (t!("common-cancel")) }
        }
    }
}

fn claim(code: &str, worth: &str) -> Markup {
    html! {
        h2 { (t!("checkout-your-claim-code")) }
        p {
            (worth) " " (t!("checkout-keep-it-and-show")) " " a href="/me/claim" { (t!("checkout-members-can-put-money")) }
        }
        code class="code" id="claim" { (code) }
    }
}

fn details(vend: &Vend) -> Markup {
    html! {
        dl {
            dt { (t!("machines-machine")) } dd { (t!("products-slot", machine = vend.machine_id, slot = vend.slot)) }
            dt { (t!("claim-purchase")) } dd { code { (vend.id) } }
            @if vend.received_sats > Sats::ZERO {
                dt { (t!("checkout-received")) } dd { (money::sats(vend.received_sats)) }
            }
            @if vend.returned_sats > Sats::ZERO {
                dt { (t!("checkout-returned")) } dd { (money::sats(vend.returned_sats)) }
            }
            @if vend.credited_sats > Sats::ZERO {
                dt { @if vend.redeemed_by.is_empty() { (t!("checkout-kept-for-you")) } @else { (t!("checkout-redeemed")) } }
                dd { (money::sats(vend.credited_sats)) }
            }
        }
    }
}

fn elsewhere(others: &[String]) -> Markup {
    html! {
        p class="quiet" {
            (t!("checkout-if-this-page-stops")) " "
            @for (at, other) in others.iter().enumerate() {
                @if at > 0 { ", " }
                a href=(other) rel="noopener" { (host(other)) }
            }
            "."
        }
    }
}

fn host(url: &str) -> &str {
    let rest = url.split_once("://").map_or(url, |(_, rest)| rest);
    rest.split('/').next().unwrap_or(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_code_is_shown_only_with_its_own_purchase() {
        let vend = Vend {
            claim_key: ClaimKey::new(&[7; 16]).unwrap().public(),
            ..Vend::default()
        };
        let code = hex::encode([7; 16]);
        assert_eq!(
            code_of(Some(&format!("a=b&code={code}")), &vend),
            Some(code)
        );
        let other = format!("code={}", hex::encode([8; 16]));
        for query in [Some(other.as_str()), Some("code=zz"), Some(""), None] {
            assert_eq!(code_of(query, &vend), None, "{query:?}");
        }
        assert_eq!(
            host("https://mate.example.org/pay/v1?code=2"),
            "mate.example.org"
        );
    }
}
