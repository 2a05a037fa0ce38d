//! Calendar feeds: the club's switch, the members' addresses, and the feeds themselves.

use std::{collections::BTreeSet, sync::Arc};

use axum::{
    extract::{Path, State},
    http::header,
    response::{IntoResponse, Response},
};
use dctrl_api::Calendar;
use dctrl_documents::icalendar::{self, Event, When};
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    sso::secret_digest,
    v1::{CalendarAllow, CalendarFeed, CalendarSet, Refusal, SiteId, Tool},
};
use dctrl_ui::{
    table::sort_key,
    text::{Language, personal},
};
use dctrl_vault::Secret;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    AppState,
    admin::{Admin, parts},
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        posted_form::PostedForm,
        service::or_empty,
        time::LocalZone,
    },
    forms::Form,
    my_pages::ACCOUNT,
    signing::Plan,
};

pub(crate) const PATH: &str = "/me/calendars";

register! {
    public("/calendars/{member}/{token}", NONE, get(feed));
    member(PATH, ANY, get(page)).help("members/calendars").under(ACCOUNT);
    member("/me/do/calendar", ANY, composed(create));
    member("/desk/calendars", ANY, get(settings)).help("club/status").under("/desk/settings")
        .setting(28, || t!("calendars"), || t!("calendars-purpose"), |it| it.can(Permission::Manage) && it.club().is_some());
    section(MyPage::Account, 35, |user| Box::pin(section(user)));
}

/// A tool's feed names nobody, so that it can be shown on a wall or a website.
fn events(it: &Calendar, suffix: &str) -> Vec<Event> {
    let booking = |tool_id: &str, from_ms: u64, until_ms: u64, summary: String| Event {
        uid: format!("{tool_id}-{from_ms}{suffix}"),
        when: When::Between(from_ms, until_ms),
        summary,
        description: String::new(),
    };
    let booked = it.tool.iter().flat_map(|tool| {
        let summary = move || t!("calendars-tool-booked", tool = tool.name());
        tool.booked.iter().map(move |span| {
            booking(
                &format!("booked-{}", tool.id),
                span.from_ms,
                span.until_ms,
                summary(),
            )
        })
    });
    let own = (it.bookings.iter())
        .map(|(it, name)| booking(&it.tool_id, it.from_ms, it.until_ms, name.clone()));
    let tasks = it.tasks.iter().filter_map(|task| {
        let fields = task.fields.as_ref()?;
        Some(Event {
            uid: format!("{}-{}-{}{suffix}", task.list_id, task.id, task.round),
            when: When::On(Day::parse(&fields.due_on)?),
            summary: personal(&fields.title),
            description: personal(&fields.notes),
        })
    });
    booked.chain(own).chain(tasks).collect()
}

async fn feed(
    State(app): State<Arc<AppState>>,
    Path((member_id, token)): Path<(String, String)>,
) -> Result<Response, ErrorPage> {
    let found = app
        .site
        .service
        .calendar(
            member_id.into(),
            secret_digest(token.trim_end_matches(".ics")),
        )
        .await?;
    let (it, club, language) = found.ok_or_else(|| not_found(t!("calendars-revoked")))?;
    let name = it
        .tool
        .as_ref()
        .map_or_else(|| club.clone(), |tool| format!("{club}: {}", tool.name()));
    let suffix = format!("@{}.dctrl", hex::encode(&app.site.cluster()[..8]));
    let events = Language::find(&language)
        .unwrap_or_else(Language::current)
        .apply(|| events(&it, &suffix));
    let headers = [(header::CONTENT_TYPE, "text/calendar; charset=utf-8")];
    Ok((headers, icalendar::write(&name, &events, now_ms())).into_response())
}

/// A calendar that the user can subscribe to, or has an address for.
struct Row {
    site_id: SiteId,
    tool_id: String,
    name: String,
    feed: Option<CalendarFeed>,
    is_offered: bool,
}

async fn feeds(user: &CurrentUser) -> Result<Vec<CalendarFeed>, Refusal> {
    let found = user.records_by_id("calendar-feed", [format!("{}/", user.member.id)].into());
    Ok(or_empty(found.await)?.calendar_feeds)
}

/// The sites among these whose club has switched the feeds on.
async fn switched_on(
    user: &CurrentUser,
    ids: BTreeSet<String>,
) -> Result<BTreeSet<SiteId>, Refusal> {
    let clubs = or_empty(user.records_by_id("club", ids).await)?
        .clubs
        .into_iter();
    Ok(clubs
        .filter(|it| it.has_calendars)
        .map(|it| it.site_id)
        .collect())
}

async fn rows(user: &CurrentUser) -> Result<Vec<Row>, Refusal> {
    let mut tools: Vec<Tool> = crate::workshop::all(user).await?;
    tools.sort_by_cached_key(|it| sort_key(it.name()));
    let own = user.site().service.club_of(user.member.id.clone()).await?;
    let mut all = vec![(own, String::new(), t!("calendars-own"))];
    all.extend(
        tools
            .iter()
            .map(|it| (it.site_id.clone(), it.id.clone(), it.name().to_owned())),
    );
    let on = switched_on(user, all.iter().map(|it| it.0.to_string()).collect()).await?;
    let (mut feeds, mut rows) = (feeds(user).await?, Vec::new());
    for (site_id, tool_id, name) in all {
        let feed = feeds
            .extract_if(.., |it| it.site_id == site_id && it.tool_id == tool_id)
            .next();
        let is_offered = on.contains(&site_id);
        if is_offered || feed.is_some() {
            rows.push(Row {
                site_id,
                tool_id,
                name,
                feed,
                is_offered,
            });
        }
    }
    rows.extend(feeds.into_iter().map(|it| Row {
        site_id: it.site_id.clone(),
        tool_id: it.tool_id.clone(),
        name: t!("calendars-gone"),
        feed: Some(it),
        is_offered: false,
    }));
    Ok(rows)
}

fn row(it: &Row, zone: &LocalZone) -> Markup {
    let form =
        || Form::new::<CalendarSet>(PATH, json!({"site_id": it.site_id, "tool_id": it.tool_id}));
    let create = form()
        .to("/me/do/calendar".to_owned())
        .hidden("_site", &it.site_id)
        .hidden("_tool", &it.tool_id);
    let (replace, revoke) = (t!("calendars-replace"), t!("calendars-revoke"));
    html! {
        li {
            span class="what" {
                (it.name)
                @if let Some(feed) = &it.feed { small { (t!("calendars-created", time = zone.time(feed.created_ms))) } }
            }
            div class="acts" {
                @if it.feed.is_none() { (create.inline(&t!("calendars-create"))) } @else {
                    @if it.is_offered { (create.note(t!("calendars-old-address-ends")).dialog(&replace, &it.name, &replace)) }
                    (form().grave(t!("calendars-old-address-ends")).dialog(&revoke, &it.name, &revoke))
                }
            }
        }
    }
}

async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    let (title, rows, zone) = (t!("calendars"), rows(&user).await?, user.zone().await?);
    let main = html! {
        h1 data-still { (title) }
        @if rows.is_empty() { p { (t!("calendars-are-off")) } } @else {
            p { (t!("calendars-intro")) }
            section { ul class="rows" { @for it in &rows { (row(it, &zone)) } } }
        }
    };
    Ok(user.page(&title, &main))
}

async fn section(user: &CurrentUser) -> Result<Markup, Refusal> {
    let ids = user.caller.sites.iter().map(|it| it.site_id.to_string());
    let is_shown =
        !switched_on(user, ids.collect()).await?.is_empty() || !feeds(user).await?.is_empty();
    Ok(html! { @if is_shown { section {
        h2 { (t!("calendars")) }
        p class="quiet" { (t!("calendars-purpose-for-members")) }
        div class="acts" { (parts::link(&t!("calendars-subscribe"), PATH)) }
    } } })
}

async fn create(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let token = Secret::fresh();
    let url = format!(
        "{}/calendars/{}/{}.ics",
        user.origin,
        user.member.id,
        token.expose()
    );
    let mut plan = Plan::of(&CalendarSet {
        site_id: posted.text("_site").into(),
        tool_id: posted.text("_tool").to_owned(),
        token_digest: secret_digest(token.expose()),
    });
    let webcal = url.split_once("://").map(|it| format!("webcal://{}", it.1));
    plan.result = html! { section {
        p { (t!("calendars-shown-once")) }
        label { (t!("calendars-address")) input id="calendar-address" readonly value=(url); }
        div class="acts" { a class="act second" href=[webcal] { (t!("calendars-open-in-app")) } }
    } };
    Ok(plan.saying(t!("calendars-address-created")))
}

async fn settings(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let is_on = admin.require_club()?.has_calendars;
    let (form, off) = (
        admin.form::<CalendarAllow>(json!({"site_id": admin.site_id, "is_on": !is_on})),
        t!("calendars-switch-off"),
    );
    let content = html! { section {
        p { (t!("calendars-about")) }
        div class="acts" {
            @if is_on {
                (parts::link(&t!("calendars-subscribe"), PATH))
                (form.grave(t!("calendars-switch-off-warning")).dialog(&off, &off, &off))
            } @else { (form.main().inline(&t!("calendars-switch-on"))) }
        }
    } };
    Ok(admin.show(&t!("calendars"), &html! {}, &content))
}
