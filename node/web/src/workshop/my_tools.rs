//! A member's list of tools, with their own bookings, trainings and sessions.

use std::collections::BTreeMap;

use axum::response::Response;
use dctrl_proto::{
    calendar::Zone,
    site::Permission,
    v1::{Booking, Qualification, Refusal, SiteId, Tool, ToolSession, Training},
};
use dctrl_ui::{features::workshop, format::date};
use maud::{Markup, html};

use super::{
    Skills, all, amount, calendar, club, held, load, own_status, tool, training, validity,
};
use crate::{
    admin::parts::{self, Tone},
    common::{current_user::CurrentUser, error::ErrorPage},
};

pub(super) const PATH: &str = "/me/tools";
const SESSIONS_MAX: usize = 10;

register! {
    member(PATH, ANY, get(page)).help("members/tools").under("/me");
    section(MyPage::Home, 25, |user| Box::pin(summary(user)));
}

/// An officer of the federation sees all tools, but wants only those of their own clubs.
async fn own_tools(user: &CurrentUser) -> Result<(Vec<Tool>, Vec<Training>), Refusal> {
    let mut tools = super::tools(user, |_| true).await?;
    let mut trainings: Vec<Training> = if tools.is_empty() {
        Vec::new()
    } else {
        all(user).await?
    };
    trainings.retain(|it| user.has(Permission::Buy, &it.site_id));
    let is_accepted = |tool: &Tool| {
        trainings
            .iter()
            .any(|it| tool.training_ids.contains(&it.id))
    };
    tools.retain(|it| user.has(Permission::Buy, &it.site_id) || is_accepted(it));
    Ok((tools, trainings))
}

async fn summary(user: &CurrentUser) -> Result<Markup, Refusal> {
    Ok(html! { @if !own_tools(user).await?.0.is_empty() {
        section {
            h2 { (t!("workshop")) }
            div class="acts" { (parts::link(&t!("workshop-tools-and-bookings"), PATH)) }
        }
    } })
}

/// The user's sessions that have ended at these tools, the newest first.
pub(super) fn sessions(mut all: Vec<ToolSession>, zone: impl Fn(&SiteId) -> Zone) -> Markup {
    all.retain(|it| it.ended_ms > 0);
    all.sort_by_key(|it| std::cmp::Reverse(it.ended_ms));
    html! { @if !all.is_empty() {
        section id="sessions" {
            h2 { (t!("workshop-my-sessions")) }
            ul class="rows" { @for it in all.iter().take(SESSIONS_MAX) { li {
                span class="what" {
                    (workshop::used(&it.used.clone().unwrap_or_default()))
                    small {
                        (date::local(it.started_ms, &zone(&it.site_id)))
                        @if let Some(prices) = it.used.as_ref().and_then(|used| workshop::charged_at(used, &it.currency)) { " · " (prices) }
                        @if it.entry_number > 0 { " · " a href={"/me/balance/" (it.site_id) "/" (it.entry_number)} { (t!("membership-receipt")) } }
                    }
                }
                b { @if it.cost > 0 { (amount(&it.currency, it.cost)) } @else { (t!("workshop-no-charge")) } }
            } } }
            @if all.iter().any(|it| it.cost > 0 && it.entry_number == 0) { p class="quiet" { (t!("workshop-charged-daily")) } }
            @if all.len() > SESSIONS_MAX { small { (t!("workshop-older-sessions")) } }
        }
    } }
}

fn trainings(
    user: &CurrentUser,
    all: &[Training],
    held: &[Qualification],
    zone: impl Fn(&SiteId) -> Zone,
) -> Markup {
    let rows = all.iter().filter_map(|it| {
        let own = held.iter().find(|own| own.training_id == it.id);
        let is_member = user.has(Permission::Tab, &it.site_id);
        let teaches = own.is_some_and(|it| is_member && it.is_trainer && !it.has_lapsed)
            || user.has(Permission::Invite, &it.site_id);
        (own.is_some() || teaches).then_some((it, own, teaches))
    });
    let rows = Vec::from_iter(rows);
    html! { @if !rows.is_empty() {
        section id="trainings" {
            h2 { (t!("workshop-trainings")) }
            ul class="rows" { @for (it, own, teaches) in rows { li {
                span class="what" { (it.name) @if let Some(own) = own { small {
                    @if user.has(Permission::Tab, &it.site_id) { (validity(own, &zone(&it.site_id))) } @else { (t!("workshop-counts-for-members")) }
                } } }
                @if teaches { a class="act second" href=(training::path(&it.id)) { (t!("workshop-record")) } }
            } } }
        }
    } }
}

fn own_bookings(bookings: &[Booking], tools: &[Tool], zone: impl Fn(&SiteId) -> Zone) -> Markup {
    html! {
        @if !bookings.is_empty() { section id="bookings" {
            h2 { (t!("workshop-my-bookings")) }
            ul class="rows" { @for it in bookings { li {
                span class="what" {
                    (tools.iter().find(|tool| tool.id == it.tool_id).map_or("", Tool::name))
                    small { (calendar::span(&zone(&it.site_id), it.from_ms, it.until_ms)) }
                }
                (tool::cancel(PATH, it, &zone(&it.site_id)))
            } } }
        } }
    }
}

async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let live = super::changes(&user).await?;
    let ((tools, own_trainings), own) = (own_tools(&user).await?, &user.member.id);
    let held = held(&user, own_trainings.iter().map(|it| &it.id).collect()).await?;
    let (mut zones, mut rooms) = (BTreeMap::new(), BTreeMap::new());
    for site_id in Vec::from_iter(
        tools
            .iter()
            .map(|it| &it.site_id)
            .chain(held.iter().map(|it| &it.site_id)),
    ) {
        if !zones.contains_key(site_id) {
            zones.insert(site_id.clone(), club(&user, site_id).await?.clocks());
            rooms.insert(site_id, super::room(&user, site_id).await?);
        }
    }
    let zone = |site_id: &SiteId| zones.get(site_id).cloned().unwrap_or_default();
    let sites = user.own_sites(zones.keys().cloned().collect()).await?;
    let mut bookings: Vec<Booking> = load(
        &user,
        tools.iter().map(|it| format!("{}/", it.id)).collect(),
    )
    .await?;
    bookings.retain(|it| it.member_id == own);
    bookings.sort_by_key(|it| it.from_ms);
    let used = load(
        &user,
        zones.keys().map(|id| format!("{id}/{own}/")).collect(),
    )
    .await?;
    let title = t!("workshop-tools");
    let main = html! {
        h1 data-still data-poll data-follow=(live) { (title) }
        @if tools.is_empty() { p { (t!("workshop-your-club-has-no-tools")) } }
        ul class="rows" { @for it in &tools { li {
            @let skills = Skills::of(&user, it, &held);
            span class="what" {
                a href=(tool::path(&it.id)) { (it.name()) }
                small {
                    @if skills.is_visitor { (sites.name_of(&it.site_id)) " · " }
                    @if !skills.is_trained { (t!("workshop-needs-training")) }
                    @else if rooms[&it.site_id] < 0 && !it.prices.unwrap_or_default().is_free() { (t!("workshop-top-up-first")) }
                    @else { (t!("workshop-you-may-use")) }
                    @if skills.is_maintainer && it.is_service_due() { " " (parts::tag(Tone::Warning, &t!("workshop-service-due"))) }
                }
            }
            (own_status(&user, it, &zone(&it.site_id), &bookings))
        } } }
        (own_bookings(&bookings, &tools, zone))
        (trainings(&user, &own_trainings, &held, zone))
        (sessions(used, zone))
    };
    Ok(user.page(&title, &main))
}
