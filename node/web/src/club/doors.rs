//! The admin page for doors: who may enter, and who came.

use axum::response::Response;
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{
        Door, DoorSet, ListPassagesRequest, MachineView, Passage, Refusal, Verdict,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{
    components::form,
    features::{cash, door, names},
    table::Table,
    text,
};
use maud::{Markup, html};
use serde_json::json;

use super::door_hours;
use crate::{
    admin::people::People,
    admin::{
        Admin,
        listing::{Listing, chips},
        parts::{self, Tone},
    },
    club::member::Profile,
    common::{error::ErrorPage, response::redirect},
    registry::History,
    vending::machines::status_tag,
};

register! {
    member("/desk/doors", ANY, get(page)).help("club/doors")
        .menu(Group::Access, 10, || t!("menu-doors"), |it| it.can(Permission::Read));
    member_history(30, |_, profile| Box::pin(member_history(profile)));
}

/// All entries that are kept for these machines, each with the machine's name, the newest first.
pub(super) async fn log(
    admin: &Admin,
    machines: &[MachineView],
) -> Result<Vec<(String, Passage)>, Refusal> {
    let mut all = Vec::new();
    // The API returns a machine's condition only to those who may read at its site.
    for view in machines.iter().filter(|view| view.condition.is_some()) {
        let request = ListPassagesRequest {
            machine_id: view.machine.clone().unwrap_or_default().id,
            limit: 0,
        };
        let entries = admin
            .call(request, |api, it| api.list_passages(it))
            .await?
            .passages;
        all.extend(
            entries
                .into_iter()
                .map(|entry| (names::machine(view), entry)),
        );
    }
    all.sort_by_key(|(_, entry)| std::cmp::Reverse(entry.time_ms));
    Ok(all)
}

/// `GET /desk/doors`. The parameter `show` is `today`, `yesterday` or a day.
async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    if !admin.params.text("member").is_empty() {
        return Ok(redirect(&format!("/desk/fobs?{}", admin.params.with(&[]))));
    }
    let (mut doors, people, zone, today) = (
        admin.fob_readers().await?,
        admin.people().await?,
        admin.zone(),
        admin.today(),
    );
    doors.retain(|view| view.door.is_some());
    let entries = log(&admin, &doors).await?;
    let day_of = |filter: &str| match filter {
        "today" => Some(today),
        "yesterday" => Some(today.plus(-1)),
        day => Day::parse(day),
    };
    let on = |filter: &str| {
        let day = day_of(filter);
        Vec::from_iter(
            entries
                .iter()
                .filter(|(_, entry)| day.is_none_or(|day| zone.day(entry.time_ms) == day)),
        )
    };
    let table = table(&admin, &people, &on(admin.params.text("show")));
    let listing = Listing::new(&admin, table, (0, true));
    if let Some(file) = listing.export("access-log") {
        return Ok(file);
    }
    let filters = [
        ("", t!("common-all")),
        ("today", t!("doors-today")),
        ("yesterday", t!("doors-yesterday")),
    ]
    .map(|(filter, name)| (filter, name, on(filter).len()));
    let day = day_of(admin.params.text("show"))
        .map(|day| day.to_string())
        .unwrap_or_default();
    let filters = html! { div class="bar" {
        (chips(&admin, &filters))
        form method="get" { (form::day(&t!("doors-day"), "show", &day)) button class="act second" { (t!("common-show")) } }
    } };
    let pair = html! { @if admin.can(Permission::Machines) { (parts::link(&t!("doors-pair-door"), "/desk/pair")) } };
    let buttons = html! { @if !doors.is_empty() { @if !entries.is_empty() { (listing.export_button()) } (pair) } };
    let groups = door_hours::groups(&people);
    let days = admin.club().map_or(30, |club| club.retention());
    let content = html! {
        @if doors.is_empty() {
            (parts::empty(&t!("doors-there-is-no-door"), &pair))
        } @else {
            @for view in &doors { (card(&admin, view, &groups)) }
            div { h2 { (t!("doors-access-log")) } small { (t!("doors-log-retention", days = days)) } }
            @if entries.is_empty() { p class="quiet" { (t!("doors-nobody-has-come-yet")) } } @else { (listing.bar(&filters, &t!("doors-name-or-door"))) (listing.render()) }
        }
    };
    Ok(admin.show(&t!("menu-doors"), &buttons, &content))
}

fn card(admin: &Admin, view: &MachineView, groups: &[(String, String)]) -> Markup {
    let (door, (tone, word)) = (view.door.clone().unwrap_or_default(), status_tag(view));
    let Door {
        machine_id,
        name,
        roles,
        offline_hours,
        by_phone,
        ..
    } = &door;
    let body = json!({"machine_id": machine_id, "name": name, "roles": roles, "offline_hours": offline_hours, "by_phone": by_phone});
    let buttons = html! {
        (parts::tag(tone, &word))
        (door_hours::unlock(admin, &door))
        @if admin.can(Permission::Machines) {
            (admin.form::<DoorSet>(body).fields(&[""], &admin.choices()).dialog(&t!("common-change"), name, &t!("common-save")))
            (parts::link(&t!("common-device"), &format!("/desk/machines/{machine_id}")))
        }
    };
    let roles: Vec<String> = door
        .roles_at_any_time()
        .map(|role| text::name_of("choice", role))
        .collect();
    let facts = [
        (
            if door.hours.is_empty() {
                t!("doors-who-may-enter")
            } else {
                t!("doors-at-any-time")
            },
            if roles.is_empty() {
                t!("doors-nobody")
            } else {
                roles.join(", ")
            },
        ),
        (
            t!("doors-opens-with"),
            if *by_phone {
                t!("doors-fob-or-phone")
            } else {
                t!("doors-fob")
            },
        ),
        (
            t!("doors-without-network"),
            t!(
                "doors-fobs-work-for-hours",
                offline_hours = (*offline_hours).max(1)
            ),
        ),
    ];
    let content = html! {
        @for alarm in view.condition.iter().flat_map(cash::needs) { p class="fault" { (alarm) } }
        (door_hours::lock_again(admin, &door))
        (parts::facts(&facts))
        (door_hours::list(admin, &door, groups))
    };
    parts::card(name, &buttons, &content)
}

fn table(admin: &Admin, people: &People, entries: &[&(String, Passage)]) -> Table {
    let mut table = Table::new(&[
        t!("common-time"),
        t!("common-who"),
        t!("doors-door"),
        t!("common-what-happened"),
    ]);
    for (name, entry) in entries {
        let tone = match entry.verdict() {
            Verdict::Open => Tone::Good,
            Verdict::Unlocked | Verdict::LockedAgain => Tone::Plain,
            _ => Tone::Bad,
        };
        table.row([
            admin.time_cell(entry.time_ms),
            people.cell(&entry.member_id),
            name.into(),
            parts::tag_cell((tone, door::log_entry(entry))),
        ]);
    }
    table
}

/// The last use of each of a member's fobs.
async fn member_history(profile: &Profile) -> History {
    let uses = profile.fobs.iter().filter_map(|fob| fob.last.as_ref());
    let entries = uses.map(|it| {
        let machine = names::from_id(&it.machine_id);
        (it.time_ms, format!("{machine}: {}", door::log_entry(it)))
    });
    Ok(entries.collect())
}
