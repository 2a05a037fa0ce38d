//! The parts of the server's page that prepare for its loss.

use dctrl_proto::v1::Status;
use dctrl_ui::components::form;
use maud::{Markup, html};

use super::{
    ServerView, backup_row, fields,
    page::{grave, plain_form, settings},
};
use crate::admin::{
    Admin,
    parts::{self, Tone},
};

pub(super) fn card(admin: &Admin, status: &Status, view: &ServerView) -> Markup {
    let download = html! { @if admin.site().server.last_backup().is_some() { a class="act second" href="/desk/server/backup" download { (t!("page-download")) } } };
    let folder = fields::line(
        &t!("page-folder"),
        &t!("page-second-disk-or-network"),
        "folder",
        &view.backup_folder.display().to_string(),
    );
    let content = html! {
        div class="list" { (backup_row(admin, status)) }
        (plain_form("backup", &folder, &html! { button class="act second" { (t!("page-back-up-now")) } }))
    };
    parts::card(&t!("page-backups"), &download, &content)
}

pub(super) fn storage(admin: &Admin, view: &ServerView) -> Markup {
    let is_set = !view.storage.url.is_empty();
    let (time, tag) = match view.last_copy_ms {
        Some(ms) => (
            admin.time(ms),
            parts::tag(Tone::Good, &t!("storage-read-back")),
        ),
        None => (String::new(), parts::tag(Tone::Plain, &t!("page-none-yet"))),
    };
    let inside = html! {
        @if view.is_same_disk { p class="note" { @if is_set { (t!("recorded-incident-backup-copies-same-disk")) } @else { (t!("page-backups-are-on-same")) } } }
        @if is_set { div class="list" { (parts::row(&t!("storage-last-copy"), &time, &tag)) } }
        (fields::storage(&view.storage, &if is_set { t!("page-leave-it-empty-to") } else { String::new() }))
    };
    settings(
        &t!("storage-title"),
        "storage",
        &inside,
        &t!("storage-test"),
    )
}

pub(super) fn recovery_key(view: &ServerView) -> Markup {
    let content = html! {
        p class=[(!view.is_key_on_paper).then_some("note")] { (t!("page-only-this-key-opens")) }
        details open[!view.is_key_on_paper] {
            summary { (t!("page-show-recovery-key")) }
            code class="code" id="recovery-key" { (view.recovery_key.expose()) }
        }
        (plain_form("check-key", &fields::line(&t!("recovery-key-on-paper"), "", "key", ""), &html! { button class="act second" { (t!("recovery-key-check")) } }))
    };
    let change = grave(
        &t!("recovery-key-change"),
        "new-key",
        &html! { p { (t!("recovery-key-change-effect")) } },
    );
    parts::card(&t!("recovery-key-title"), &change, &content)
}

pub(super) fn heartbeat(view: &ServerView) -> Markup {
    let inside = fields::line(
        &t!("heartbeat-address"),
        &t!("heartbeat-hint"),
        "url",
        &view.heartbeat_url,
    );
    settings(
        &t!("heartbeat-title"),
        "heartbeat",
        &inside,
        &t!("heartbeat-test"),
    )
}

pub(super) fn sharing(view: &ServerView) -> Markup {
    let inside = html! { p { (t!("sharing-effect")) } (form::switch(&t!("sharing-switch"), "share", view.shares_secrets)) };
    settings(&t!("sharing-title"), "sharing", &inside, &t!("common-save"))
}
