//! The parts of a door's card that say when it opens: its opening hours, and "open to everyone".

use std::collections::BTreeSet;

use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::ROLES,
    v1::{Door, DoorHours, DoorHoursSet, DoorUnlock},
};
use dctrl_ui::features::door;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts, people::People},
    forms,
};

/// The roles and groups that can be given opening hours, each with what people call it.
pub(super) fn groups(people: &People) -> Vec<(String, String)> {
    let mut roles = ROLES.map(|(role, _)| role);
    roles.sort_by_key(|role| *role != "member");
    let groups = people.groups().into_iter().map(String::as_str);
    let groups = BTreeSet::from_iter(groups.filter(|group| !roles.contains(group)));
    let all = roles.into_iter().chain(groups);
    all.map(|name| (name.to_owned(), door::group(name)))
        .collect()
}

/// A door's opening hours, and the form that adds some.
pub(super) fn list(admin: &Admin, door: &Door, groups: &[(String, String)]) -> Markup {
    let zone = admin
        .club()
        .map_or("UTC", |club| &club.zone)
        .replace('_', " ");
    let explained = t!("doors-hours-explained", zone = zone);
    let who = html! { label { (t!("doors-hours-for")) (forms::select("hours.group", groups, "", false, true)) } };
    let add = admin
        .form::<DoorHoursSet>(json!({"machine_id": door.machine_id}))
        .note(format!("{explained} {}", t!("doors-hours-note")))
        .with(&who)
        .fields(
            &["hours.days", "hours.from", "hours.until"],
            &admin.choices(),
        );
    let (manages, title) = (admin.may_sign::<DoorHoursSet>(), t!("doors-add-hours"));
    html! {
        @if !door.hours.is_empty() {
            div { h3 { (t!("doors-opening-hours")) } small { (explained) } }
            div class="list" { @for hours in &door.hours {
                (parts::row(&door::group(&hours.group), &door::hours_at(door, hours), &html! { @if manages { (remove(admin, door, hours)) } }))
            } }
        }
        @if manages { div class="acts" { (add.dialog(&title, &title, &t!("common-save"))) } }
    }
}

fn remove(admin: &Admin, door: &Door, hours: &DoorHours) -> Markup {
    let who = door::group(&hours.group);
    let mut note = format!("{who}: {}.", door::hours(hours));
    let is_last = door
        .hours
        .iter()
        .filter(|one| one.group == hours.group)
        .count()
        == 1;
    if is_last && door.roles.contains(&hours.group) {
        note = format!("{note} {}", t!("doors-then-at-any-time", who = who));
    }
    let body = json!({"machine_id": door.machine_id, "hours": hours, "remove": true});
    let (form, word) = (
        admin.form::<DoorHoursSet>(body).note(note),
        t!("common-remove"),
    );
    form.dialog(&word, &t!("doors-remove-hours"), &word)
}

/// The button that opens a door to everyone.
pub(super) fn unlock(admin: &Admin, door: &Door) -> Markup {
    let form = admin.form::<DoorUnlock>(json!({"machine_id": door.machine_id}));
    let form = form
        .note(t!("doors-unlock-note"))
        .fields(&["hours"], &admin.choices());
    let title = t!("doors-open-to-everyone");
    html! { @if admin.may_sign::<DoorUnlock>() { (form.dialog(&title, &title, &t!("doors-unlock"))) } }
}

/// While a door is open to everyone: until when, and the button that ends it.
pub(super) fn lock_again(admin: &Admin, door: &Door) -> Markup {
    let form = admin.form::<DoorUnlock>(json!({"machine_id": door.machine_id, "hours": 0}));
    html! { @if now_ms() < door.unlocked_until_ms {
        div class="row" {
            p class="note" { (t!("doors-unlocked-until", time = admin.time(door.unlocked_until_ms))) }
            @if admin.may_sign::<DoorUnlock>() { (form.main().inline(&t!("doors-lock-again"))) }
        }
    } }
}
