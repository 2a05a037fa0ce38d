//! A member's own pages, which collect sections from several features, and their menu.

mod account;

use axum::response::Response;
use dctrl_proto::v1::{Member, MemberStatus, Refusal};
use maud::{Markup, html};

use crate::{
    club::fobs,
    common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams},
    community,
    federation::visits,
    identity::{keys, recovery},
    money::tab,
    registry::{MyPage, REGISTRY},
    vending::purchases,
};

pub(crate) use account::PATH as ACCOUNT;

register! {
    member("/me", ANY, get(home).post(submit)).tab(10, || t!("my-pages-home"));
    member("/me/club", ANY, get(club)).tab(40, || t!("application-club"));
}

/// The menu, with the tab marked that the page at `path` belongs to.
pub(crate) fn tabs(path: &str) -> Markup {
    let page = format!("/me/{}", path.split('/').nth(2).unwrap_or_default());
    let tabs = REGISTRY.tabs.values().map(|(path, _)| (*path, *path));
    let current = tabs
        .chain(REGISTRY.parents.iter().copied())
        .find(|(path, _)| *path == page.trim_end_matches('/'))
        .map_or("/me/club", |(_, tab)| tab);
    html! {
        nav class="tabs" aria-label=(t!("menu-my-page")) {
            @for (path, name) in REGISTRY.tabs.values() { a href=(path) aria-current=[(*path == current).then_some("true")] { (name()) } }
        }
    }
}

/// Renders the sections that features have registered for `page`.
async fn sections(page: MyPage, user: &CurrentUser) -> Result<Markup, Refusal> {
    Ok(
        html! { @for (own, render) in REGISTRY.sections.values() { @if *own == page { (render(user).await?) } } },
    )
}

async fn home(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    user.app.pairings.forget(&user.key);
    let (guest, zone) = (visits::of_guest(&user).await?, user.zone().await?);
    let main = html! {
        h1 { @if user.name() == user.member.id.as_str() { (t!("my-pages-hello")) } @else { (t!("my-pages-hello-2", name = user.name())) } }
        @if let Some(notice) = &guest { (notice) }
        (status_notice(&user.member))
        @if user.has_admin_access() { div class="acts" { a class="act second" href="/desk" { (t!("menu-admin-pages")) } } }
        @for open in recovery::of(&user).await? { (recovery::objection(&open, &zone, user.everyday_key.is_some())) }
        (sections(MyPage::Home, &user).await?)
        @if user.site().has_wallet() { (tab::section(&user, guest.is_some(), &params).await?) }
        (purchases::section(&user, &zone).await?)
        (fobs::summary(&user).await?)
        @if guest.is_none() { (keys::second_key_advice(&user, "/me")) }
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

async fn club(user: CurrentUser) -> Result<Response, ErrorPage> {
    let title = t!("application-club");
    let main = html! {
        h1 { (title) }
        @if let Some(notice) = visits::of_guest(&user).await? { (notice) } @else {
            (community::navigation(""))
            (sections(MyPage::Club, &user).await?)
        }
    };
    Ok(user.page(&title, &main))
}
