//! A member's own pages, which collect sections from several features, and their menu.

mod account;

use std::sync::Arc;

use axum::{Router, response::Response, routing::get};
use dctrl_proto::v1::{Member, MemberStatus};
use maud::{Markup, html};

use crate::{
    AppState,
    club::{fobs, my_dues},
    common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, response::redirect},
    community::{self, contracts},
    federation::visits,
    identity::{keys, offers, recovery},
    money::{my_balance, tab},
    signing::{self, composed},
    vending::purchases,
};

pub(crate) use account::PATH as ACCOUNT;

pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me", get(home).post(signing::submit))
        .route("/me/club", get(club))
        .route(account::PATH, get(account::page).post(signing::submit))
        .route("/me/do/language", composed(account::save_language))
}

/// The menu, with the tab marked that the page at `path` belongs to.
pub(crate) fn tabs(path: &str) -> Markup {
    let current = match path.split('/').nth(2).unwrap_or_default() {
        "" | "balance" | "tab" | "sign" => "/me",
        "buy" | "fridge" | "purchase" => "/me/buy",
        "fobs" => "/me/fobs",
        "account" | "details" | "data" | "actions" | "claim" => ACCOUNT,
        _ => "/me/club",
    };
    let all = [
        ("/me", t!("my-pages-home")),
        ("/me/buy", t!("tabs-buy")),
        ("/me/fobs", t!("menu-doors")),
        ("/me/club", t!("application-club")),
        (ACCOUNT, t!("account-account")),
    ];
    html! {
        nav class="tabs" aria-label=(t!("menu-my-page")) {
            @for (path, name) in all { a href=(path) aria-current=[(path == current).then_some("true")] { (name) } }
        }
    }
}

/// `GET /me`
async fn home(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    user.app.pairings.forget(&user.key);
    // Released versions take a new device's code here.
    if !params.text("code").is_empty() {
        return Ok(redirect(&format!("{ACCOUNT}?{}", params.with(&[]))));
    }
    let (guest, zone) = (visits::of_guest(&user).await?, user.zone().await?);
    let main = html! {
        h1 { @if user.name() == user.member.id.as_str() { (t!("my-pages-hello")) } @else { (t!("my-pages-hello-2", name = user.name())) } }
        @if let Some(notice) = &guest { (notice) }
        (status_notice(&user.member))
        @if user.has_admin_access() { div class="acts" { a class="act second" href="/desk" { (t!("menu-admin-pages")) } } }
        @for open in recovery::of(&user).await? { (recovery::objection(&open, &zone, user.everyday_key.is_some())) }
        (offers::to_answer(&user).await?)
        (contracts::to_sign(&user).await?)
        (my_dues::summary(&user).await?)
        (my_balance::summary(&user).await?)
        @if user.site().has_wallet() { (tab::section(&user, guest.is_some(), &params).await?) }
        (purchases::section(&user, &zone).await?)
        (fobs::summary(&user).await?)
        @if guest.is_none() { (keys::passkey_advice(&user)) }
    };
    Ok(user.page(&t!("menu-my-page"), &main))
}

fn status_notice(member: &Member) -> Markup {
    let sentence = match member.status() {
        MemberStatus::Active => return html! {},
        MemberStatus::Suspended => t!("my-pages-your-membership-is-suspended"),
        _ => t!("my-pages-you-have-left-your"),
    };
    html! { p class="fault" role="status" { (sentence) } }
}

/// `GET /me/club`
async fn club(user: CurrentUser) -> Result<Response, ErrorPage> {
    let title = t!("application-club");
    let main = html! {
        h1 { (title) }
        @if let Some(notice) = visits::of_guest(&user).await? { (notice) } @else {
            (community::navigation(""))
            (my_dues::summary(&user).await?)
            (visits::summary(&user).await?)
        }
    };
    Ok(user.page(&title, &main))
}
