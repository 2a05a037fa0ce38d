//! A member's balances in the currencies of their sites: the summary, and the statement with the ways
//! to top up.

use axum::{
    extract::{Path, RawQuery},
    response::Response,
};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    account::UNDO_MS,
    currency::decimals,
    v1::{
        AccountConvert, AccountDeposit, AccountTerms, FiatPrice, Product, Refusal, SaleUndo,
        SiteId, product::Price,
    },
};
use dctrl_ui::{features::account, format::money};
use maud::{Markup, html};
use serde_json::json;

use super::statement::{Statement, can_be_undone};
use crate::{
    cards::member::Offer,
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        query::QueryParams,
        time::LocalZone,
    },
    forms::{Choices, Form},
    identity::freeze,
};

/// Entries on the member's own page, and on one page of the statement.
pub(super) const SUMMARY_ROWS: u32 = 4;
const PAGE_ROWS: u32 = 50;

register! {
    member("/me/balance/{site}", ANY, get(page)).help("members/balance").under("/me");
    section(MyPage::Home, 40, |user| Box::pin(summary(user)));
}

fn path(site_id: &SiteId) -> String {
    format!("/me/balance/{site_id}")
}

async fn zone(user: &CurrentUser, site_id: &SiteId) -> Result<LocalZone, Refusal> {
    Ok(LocalZone::of(
        user.records_by_id("club", [site_id.to_string()].into())
            .await?
            .clubs
            .first(),
    ))
}

fn rows(statement: &Statement, zone: &LocalZone, then: &str) -> Markup {
    let undone = statement.undone();
    html! {
        ul class="rows entries" {
            @for entry in &statement.entries {
                li {
                    span class="what" {
                        a href={(path(&entry.site_id)) "/" (entry.number)} { (statement.text(entry)) }
                        small { (zone.time(account::time_ms(entry))) }
                    }
                    b { @if entry.change() > 0 { "+" } (money::amount(&entry.currency, entry.change())) }
                    @if can_be_undone(entry, &undone) && entry.sold_offline_ms == 0 && now_ms() < entry.time_ms + UNDO_MS {
                        (Form::new::<SaleUndo>(then, json!({"machine_id": entry.machine_id, "sale_id": entry.reference})).inline(&t!("basket-page-undo")))
                    }
                }
            }
        }
    }
}

fn balance(Statement { terms, account, .. }: &Statement) -> Markup {
    let amount = |units| money::amount(&terms.currency, units);
    html! {
        p class="sum" id={"balance-" (terms.site_id)} { (amount(account.balance)) }
        @if account.limit(terms) > 0 { p class="quiet" { (t!("my-balance-you-can-go-down", amount = amount(-account.limit(terms).cast_signed()))) } }
    }
}

/// A section for each site at which the member has an account.
async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    let all = user.accounts(&SiteId::NONE, &user.member.id).await?.terms;
    let sites = user
        .own_sites(all.iter().map(|it| it.site_id.clone()).collect())
        .await?;
    let mut sections = Vec::new();
    for AccountTerms { site_id, .. } in &all {
        let page = user
            .account_page(site_id, &user.member.id, SUMMARY_ROWS, String::new())
            .await?;
        let Some(statement) = Statement::of(user, page).await? else {
            continue;
        };
        sections.push(html! {
            section {
                h2 { (t!("my-balance-my-balance-at", site = sites.name_of(site_id))) }
                (balance(&statement))
                div class="acts" {
                    @if !freeze::is_frozen(user) { a class="act" href="/me/buy" { (t!("my-balance-buy-something")) } }
                    a class="act second" href=(path(site_id)) { (t!("my-balance-top-up-and-statement")) }
                }
                (rows(&statement, &zone(user, site_id).await?, "/me"))
            }
        });
    }
    Ok(html! { @for section in sections { (section) } })
}

async fn page(
    user: CurrentUser,
    Path(site_id): Path<SiteId>,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    let params = QueryParams::parse(&query.unwrap_or_default());
    let page = user
        .account_page(
            &site_id,
            &user.member.id,
            PAGE_ROWS,
            params.text("before").to_owned(),
        )
        .await?;
    let statement = Statement::of(&user, page)
        .await?
        .ok_or_else(|| not_found(t!("accounts-this-site-keeps-no")))?;
    let (site_id, title) = (&statement.terms.site_id, t!("my-balance-my-balance"));
    let main = html! {
        h1 { (title) }
        (balance(&statement))
        section { h2 { (t!("my-balance-top-up")) } (top_up(&user, &statement.terms).await?) (with_bitcoin(&user, &statement.terms, params.text("amount")).await?) }
        section {
            h2 { (t!("accounts-statement")) }
            @if statement.entries.is_empty() { p class="quiet" { (t!("accounts-nothing-has-been-booked")) } }
            (rows(&statement, &zone(&user, site_id).await?, &path(site_id)))
            @if !statement.next.is_empty() { a class="act second" href={(path(site_id)) "?before=" (statement.next)} { (t!("my-balance-earlier-entries")) } }
        }

    };
    Ok(user.page(&title, &main))
}

async fn top_up(user: &CurrentUser, terms: &AccountTerms) -> Result<Markup, Refusal> {
    let reply = user.membership(&user.member.id, false).await?;
    let cards = Offer::of(user, &reply).await?;
    let by_card = cards
        .map(|it| it.top_up(&terms.site_id))
        .unwrap_or_default();
    let membership = reply
        .view
        .and_then(|view| view.membership)
        .filter(|it| it.site_id == terms.site_id);
    let by_bank = membership.zip(reply.club.filter(|club| !club.bank_account.is_empty()));
    let choices = Choices {
        currency: terms.currency.clone(),
        decimals: decimals(&terms.currency),
        ..Choices::default()
    };
    let cash = Form::new::<AccountDeposit>(
        &path(&terms.site_id),
        json!({"site_id": terms.site_id, "member_id": user.member.id}),
    );
    Ok(html! {
        (by_card)
        @if terms.self_service { (cash.note(t!("my-balance-put-money-into-cash")).fields(&["amount"], &choices).inline(&t!("my-balance-i-have-paid-this"))) }
        @else { p { (t!("my-balance-give-cash-to-treasurer")) } }
        @if let Some((membership, club)) = by_bank {
            p { (t!("my-balance-bank-transfer-counts-when")) }
            dl { dt { (t!("email-to")) } dd { (club.bank_account) } dt { (t!("my-balance-reference")) } dd id="reference" { (membership.top_up_reference()) } }
        }
    })
}

/// Asks for an amount, and then shows what that costs before anything is converted.
async fn with_bitcoin(
    user: &CurrentUser,
    terms: &AccountTerms,
    typed: &str,
) -> Result<Markup, Refusal> {
    let (rates, currency) = (user.site().status().await?.rates, &terms.currency);
    if !user.site().has_wallet() || rates.iter().all(|rate| rate.currency != *currency) {
        return Ok(html! {});
    }
    let amount = dctrl_ui::parse::amount(currency, decimals(currency), typed);
    let priced = |amount| Product {
        price: Some(Price::PriceFiat(FiatPrice::of(currency, amount))),
        ..Product::default()
    };
    let sats = amount
        .as_ref()
        .ok()
        .and_then(|amount| money::about(&priced(*amount), &rates));
    Ok(html! {
        details open[!typed.is_empty()] {
            summary { (t!("my-balance-with-bitcoin-from-my")) }
            @if let (Ok(amount), Some(sats)) = (&amount, sats) {
                // The rate may move a little while the page is open.
                @let body = json!({"site_id": terms.site_id, "amount": amount, "price_sats_max": sats.saturating_add(sats / 10)});
                @let note = t!("my-balance-costs-about-it-cannot", amount = money::amount(currency, amount.cast_signed()), sats = money::sats(sats));
                (Form::new::<AccountConvert>(&path(&terms.site_id), body).note(note).main().inline(&t!("my-balance-top-up")))
            } @else {
                @if let (Err(why), false) = (&amount, typed.is_empty()) { p class="fault" role="alert" { (why) } }
                form method="get" {
                    (dctrl_ui::components::form::amount(&t!("my-balance-amount-in", currency = currency), "amount", typed))
                    div class="acts" { button class="act second" { (t!("my-balance-show-price")) } }
                }
            }
        }
    })
}
