//! The board's notes about a member, and the history of who has changed what.

use dctrl_proto::{site::Permission, v1::MembershipNote};
use dctrl_ui::{features::membership, text};
use maud::{Markup, html};
use serde_json::json;

use super::Profile;
use crate::{
    admin::{Admin, parts},
    registry::History,
};

register! { member_history(5, |admin, profile| Box::pin(changes(admin, profile))); }

pub(super) fn card(admin: &Admin, profile: &Profile) -> Markup {
    if !admin.can(Permission::Resolve) || profile.reply.club.is_none() {
        return html! {};
    }
    let add = admin
        .form::<MembershipNote>(json!({"member_id": profile.person.id}))
        .note(t!("notes-readers"))
        .fields(&["text"], &admin.choices());
    let content = html! {
        @if profile.reply.notes.is_empty() { p class="quiet" { (t!("notes-readers")) } }
        div class="list" { @for it in &profile.reply.notes {
            @let remove = admin.form::<MembershipNote>(json!({"member_id": it.member_id, "remove": it.number})).grave(text::personal(&it.text));
            div class="row" {
                div { span class="prose" { (text::personal(&it.text)) } small { (profile.names.of(&it.by_id)) ", " (admin.time(it.time_ms)) } }
                (remove.quiet().dialog(&t!("common-remove"), &t!("notes-remove"), &t!("common-remove")))
            }
        } }
    };
    parts::card(
        &t!("notes-title"),
        &add.quiet()
            .dialog(&t!("notes-add"), &t!("notes-add"), &t!("common-save")),
        &content,
    )
}

async fn changes(admin: &Admin, Profile { reply, names, .. }: &Profile) -> History {
    let club = admin.club().cloned().unwrap_or_default();
    Ok(Vec::from_iter(reply.history.iter().map(|it| {
        let what = membership::event(&club, it, names);
        (
            it.time_ms,
            match names.of(&it.by_id) {
                "" => what,
                name => t!("change-by", what = what, name = name),
            },
        )
    })))
}
