//! Whether the club is open: its settings, the members' button, and the SpaceAPI endpoint.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    http::HeaderMap,
    response::Response,
};
use dctrl_api::PublicSpace;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, SiteId, Space, SpaceAnnounce, SpaceSet, SpaceSettings},
};
use dctrl_ui::{components::page::APP_ICON_PATH, features::names};
use maud::{Markup, html};
use serde_json::{Value, json};

use crate::{
    AppState,
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
        json::Problem,
        posted_form::PostedForm,
        response::{origin, public_json},
        service::or_empty,
    },
    forms::{self, Choices, Form, select},
    signing::Plan,
};

register! {
    public("/spaceapi/{site}", NONE, get(endpoint));
    member("/desk/space", ANY, get(page)).help("club/status").under("/desk/settings")
        .setting(27, || t!("space"), || t!("space-purpose"), |it| it.can(Permission::Manage) && it.club().is_some());
    member("/desk/do/space", ANY, composed(save));
    section(MyPage::Home, 22, |user| Box::pin(section(user)));
}

/// Versions 14 and 15 of the SpaceAPI. It names nobody, and does not say how the club was opened.
fn document(it: &PublicSpace, origin: &str) -> Value {
    let settings = it.space.settings.clone().unwrap_or_default();
    let or = |own: String, path: &str| {
        if own.is_empty() {
            format!("{origin}{path}")
        } else {
            own
        }
    };
    let degrees = |text: &str| text.parse::<f64>().unwrap_or_default();
    let mut document = json!({
        "api_compatibility": ["14", "15"],
        "space": it.name,
        "logo": or(settings.logo_url, APP_ICON_PATH),
        "url": or(settings.website_url, &format!("/club/{}", it.space.site_id)),
        "location": {"lat": degrees(&settings.latitude), "lon": degrees(&settings.longitude), "timezone": it.zone},
        "contact": {},
        "state": {},
    });
    if !settings.address.is_empty() {
        document["location"]["address"] = json!(settings.address);
    }
    if !settings.email.is_empty() {
        document["contact"]["email"] = json!(settings.email);
    }
    if let Some(is_open) = it.is_open {
        document["state"]["open"] = json!(is_open);
        if is_open == it.space.is_open && it.space.changed_ms > 0 {
            document["state"]["lastchange"] = json!(it.space.changed_ms / 1000);
        }
    }
    document
}

async fn endpoint(
    State(app): State<Arc<AppState>>,
    Path(site_id): Path<SiteId>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let found = app.site.service.public_space(site_id).await?;
    let found = found.ok_or_else(|| not_found(t!("space-not-published")))?;
    Ok(public_json(document(&found, &origin(&app.site, &headers))))
}

fn tag(it: &PublicSpace) -> Markup {
    match it.is_open {
        Some(true) => parts::tag(Tone::Good, &t!("space-open")),
        Some(false) => parts::tag(Tone::Plain, &t!("space-closed")),
        None => parts::tag(Tone::Warning, &t!("space-unknown")),
    }
}

/// The club's state, with the buttons for those who may announce it.
async fn status(user: &CurrentUser, it: &PublicSpace, then: &str) -> Result<Markup, Refusal> {
    let (site_id, until_ms) = (&it.space.site_id, it.space.announced_until_ms);
    let is_announced = until_ms > now_ms();
    let is_for_members = it.space.settings.iter().any(|it| it.members_announce);
    let open = match is_announced {
        true => t!("space-change"),
        false => t!("space-announce"),
    };
    let close = t!("space-take-back");
    let announce = Form::new::<SpaceAnnounce>(then, json!({"site_id": site_id}))
        .fields(&[""], &Choices::default());
    let take_back = Form::new::<SpaceAnnounce>(then, json!({"site_id": site_id, "hours": 0}));
    let content = html! {
        @if is_announced { p { (t!("space-announced-until", time = user.zone().await?.time(until_ms))) } }
        @if it.is_open.is_none() { p class="quiet" { (t!("space-switch-silent")) } }
        @if is_for_members || user.has(Permission::Invite, site_id) {
            div class="acts" { (announce.dialog(&open, &open, &open)) @if is_announced { (take_back.inline(&close)) } }
        }
    };
    Ok(parts::card(&it.name, &tag(it), &content))
}

async fn section(user: &CurrentUser) -> Result<Markup, Refusal> {
    let mut all = html! {};
    for site_id in user.sites(Permission::Tab) {
        if let Some(it) = user.site().service.public_space(site_id.clone()).await? {
            all.0 += &status(user, &it, "/me").await?.0;
        }
    }
    Ok(all)
}

async fn stored(admin: &Admin) -> Result<Option<Space>, Refusal> {
    let found = admin.records_by_id("space", [admin.site_id.to_string()].into());
    Ok(or_empty(found.await)?.spaces.pop())
}

async fn form(admin: &Admin, it: &SpaceSettings) -> Result<Form, Refusal> {
    let (mut doors, mut sensors) = (Vec::new(), Vec::new());
    for view in admin.site_machines().await? {
        let (id, name) = (
            view.machine.clone().unwrap_or_default().id,
            names::machine(&view),
        );
        for reading in view.condition.iter().flat_map(|it| &it.readings) {
            sensors.push((
                format!("{id}/{}", reading.sensor),
                format!("{name}: {}", reading.sensor),
            ));
        }
        doors.extend(view.door.map(|_| (id.to_string(), name)));
    }
    let switch = format!("{}/{}", it.switch_machine_id, it.switch_sensor);
    // A sensor that has not reported lately must not get lost by saving the form.
    if !it.switch_machine_id.is_empty() && sensors.iter().all(|one| one.0 != switch) {
        sensors.push((switch.clone(), switch.clone()));
    }
    let (choices, body) = (admin.choices(), json!({"settings": it}));
    let about = [
        "latitude",
        "longitude",
        "address",
        "email",
        "website_url",
        "logo_url",
    ]
    .map(|it| format!("settings.{it}"));
    let sources = html! {
        h3 { (t!("space-sources")) }
        p class="quiet" { (t!("space-sources-help")) }
        (forms::inputs("SpaceSet", &["settings.members_announce"], &body, &choices))
        @if !doors.is_empty() { label { (t!("space-door")) (select("_door", &doors, &it.door_machine_id, true, false)) } }
        @if sensors.is_empty() { p class="quiet" { (t!("space-no-sensors")) } } @else {
            label { (t!("space-switch")) (select("_switch", &sensors, &switch, true, false)) }
            (forms::inputs("SpaceSet", &["settings.is_switch_inverted"], &body, &choices))
        }
    };
    let form = admin.composed::<SpaceSet>("space", body);
    Ok(form
        .fields(&about.each_ref().map(String::as_str), &choices)
        .with(&sources)
        .main())
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let site_id = &admin.require_club()?.site_id;
    let settings = stored(&admin)
        .await?
        .and_then(|it| it.settings)
        .unwrap_or_default();
    let (form, published) = (
        form(&admin, &settings).await?,
        admin.site().service.public_space(site_id.clone()).await?,
    );
    let content = match published {
        None => html! { section { p { (t!("space-intro")) } (form.inline(&t!("space-publish"))) } },
        Some(it) => {
            let off = SpaceSettings {
                is_on: false,
                ..settings
            };
            let (off, word) = (
                admin.form::<SpaceSet>(json!({"site_id": site_id, "settings": off})),
                t!("space-stop"),
            );
            let address = html! {
                p { (t!("space-address-help")) }
                label { (t!("space-address")) input id="spaceapi" readonly value={(admin.origin) "/spaceapi/" (site_id)}; }
            };
            html! {
                div class="stack" {
                    (status(&admin, &it, &admin.here()).await?)
                    (parts::card(&t!("space-for-programs"), &off.grave(t!("space-stop-warning")).dialog(&word, &word, &word), &address))
                    (parts::card(&t!("sso-settings"), &html! {}, &form.inline(&t!("common-save"))))
                }
            }
        }
    };
    Ok(admin.show(&t!("space"), &html! {}, &content))
}

/// Degrees as people copy them, such as `52,52° N`.
fn degrees(typed: &str) -> String {
    let typed = typed
        .replace(',', ".")
        .replace('\u{2212}', "-")
        .replace(['°', '+'], "")
        .to_uppercase();
    let number = typed.trim().trim_matches(['N', 'S', 'E', 'O', 'W']).trim();
    match typed.contains(['S', 'W']) {
        true => format!("-{number}"),
        false => number.to_owned(),
    }
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let typed = forms::read("SpaceSet", &posted, &SpaceSet::default())?
        .settings
        .unwrap_or_default();
    let (machine_id, sensor) = posted.text("_switch").split_once('/').unwrap_or_default();
    let in_full = |url: &str| match url.is_empty() || url.contains("://") {
        true => url.to_owned(),
        false => format!("https://{url}"),
    };
    let settings = SpaceSettings {
        is_on: true,
        latitude: degrees(&typed.latitude),
        longitude: degrees(&typed.longitude),
        website_url: in_full(&typed.website_url),
        logo_url: in_full(&typed.logo_url),
        door_machine_id: posted.text("_door").into(),
        switch_machine_id: machine_id.into(),
        switch_sensor: sensor.to_owned(),
        ..typed
    };
    Ok(Plan::of(&SpaceSet {
        site_id: admin.site_id.clone(),
        settings: Some(settings),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn degrees_are_read_as_people_copy_them() {
        for (typed, expected) in [
            ("52,52", "52.52"),
            (" 52.52° N", "52.52"),
            ("13,405° O", "13.405"),
            ("33.87°s", "-33.87"),
            ("W 70.6", "-70.6"),
            ("\u{2212}70.6", "-70.6"),
        ] {
            assert_eq!(degrees(typed), expected);
        }
    }
}
