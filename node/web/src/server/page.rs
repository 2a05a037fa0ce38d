//! The admin page of this server: backups, email, address, bitcoin, and the ways out of a halt.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::Path,
    http::header,
    response::{IntoResponse, Response},
};
use dctrl_proto::v1::Status;
use dctrl_ui::{components::form, text::recorded};
use maud::{Markup, html};
use tokio::io::AsyncReadExt;

use super::{
    BitcoinSettings, Change, Changed, Owner, ServerView, backups, blocking, fields, hand_over,
};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::{
        error::{ErrorPage, not_found},
        posted_form::PostedForm,
    },
    forms,
};

pub(super) const PATH: &str = "/desk/server";

/// A restart takes less, unless there are blocks to replay.
const RESTART_S: u32 = 5;

register! {
    member(PATH, ANY, get(show)).help("operators/backups")
        .menu(Group::More, 30, || t!("menu-this-server"),
            |it| it.is("operator") || it.owns_server());
    member("/desk/server/backup", OWN, get(download));
    member("/desk/server/change/{what}", OWN, post(change));
}

pub(super) fn only_owner() -> String {
    t!("page-only-person-who-runs")
}

/// The line of the overview.
pub(crate) fn backup_row(admin: &Admin, status: &Status) -> Markup {
    let last = admin.site().server.last_backup();
    let tag = match &last {
        _ if status.incidents.iter().any(|one| one.id == "backup") => {
            parts::tag(Tone::Bad, &t!("common-overdue"))
        }
        Some(_)
            if status
                .incidents
                .iter()
                .any(|one| one.id.starts_with("backup-") || one.id == "recovery-key") =>
        {
            parts::tag(Tone::Warning, &t!("backup-at-risk"))
        }
        Some(_) => parts::tag(Tone::Good, &t!("page-verified")),
        None => parts::tag(Tone::Plain, &t!("page-none-yet")),
    };
    parts::row(
        &t!("page-last-backup"),
        &last.map(|it| admin.time(it.time_ms)).unwrap_or_default(),
        &tag,
    )
}

pub(super) fn plain_form(what: &str, inside: &Markup, button: &Markup) -> Markup {
    html! { form method="post" action={(PATH) "/change/" (what)} { (inside) div class="acts" { (button) } } }
}

pub(super) fn settings(title: &str, what: &str, inside: &Markup, button: &str) -> Markup {
    parts::card(
        title,
        &html! {},
        &plain_form(
            what,
            inside,
            &html! { button class="act second" { (button) } },
        ),
    )
}

/// A button that names the consequences of a step, and asks first.
pub(super) fn grave(title: &str, what: &str, inside: &Markup) -> Markup {
    forms::dialog(title, "danger", title, what, |cancel| {
        plain_form(
            what,
            inside,
            &html! { (cancel) button class="act danger" { (title) } },
        )
    })
}

async fn show(admin: Admin) -> Result<Response, ErrorPage> {
    page(&admin, "", |_| {}).await
}

/// After a `fault`, `retype` puts back what the operator had entered.
async fn page(
    admin: &Admin,
    fault: &str,
    retype: impl FnOnce(&mut ServerView),
) -> Result<Response, ErrorPage> {
    let (title, status) = (t!("menu-this-server"), admin.own_status().await?);
    if !admin.owns_server() {
        if let Some((_, is_accepted)) = hand_over::offered(admin) {
            let refresh =
                is_accepted.then(|| [(header::REFRESH, format!("{}; url={PATH}", 2 * RESTART_S))]);
            return Ok((
                refresh,
                admin.show(&title, &html! {}, &hand_over::invitation(admin)),
            )
                .into_response());
        }
        let content = html! { section { div class="list" { (backup_row(admin, &status)) } p class="quiet" { (only_owner()) } } };
        return Ok(admin.show(&title, &html! {}, &content));
    }
    let server = Arc::clone(&admin.site().server);
    let mut view = blocking(move || server.view()).await;
    retype(&mut view);
    let content = html! {
        @if !fault.is_empty() { p class="fault" role="alert" data-still { (fault) } }
        (incidents(&status, &view))
        (hand_over::invitation(admin))
        div class="columns" {
            div class="stack" {
                (backups::card(admin, &status, &view))
                (backups::storage(admin, &view))
                (backups::recovery_key(&view))
                (backups::heartbeat(&view))
                // Nothing mentions bitcoin to a club without it, unless its operator looks for it.
                @if admin.site().has_wallet() || !admin.params.text("bitcoin").is_empty() { (bitcoin(admin, &view.bitcoin)) }
            }
            div class="stack" {
                (settings(&t!("menu-email"), "email", &fields::email(&view.email, &t!("page-leave-it-empty-to")), &t!("page-send-test-message-and")))
                (address(&view, &status))
                @if view.shares_secrets || !(status.standbys.is_empty() && status.peers.is_empty()) { (backups::sharing(&view)) }
                (hand_over::offer(admin).await?)
            }
        }
    };
    Ok(admin.show_below(&title, &html! { (status.node) }, &html! {}, &content))
}

fn incidents(status: &Status, view: &ServerView) -> Markup {
    let lines = |all: &[String]| html! { @for line in all { p { (line) } } };
    let rejoin = html! {
        p { (t!("page-this-servers-data-are")) }
        (fields::line(&t!("page-invitation-link"), "", "invitation", ""))
    };
    let buttons = html! {
        @if let Some(all) = &view.take_over { (grave(&t!("page-take-over"), "take-over", &lines(all))) }
        @if let Some(all) = &view.rewind { (grave(&t!("page-drop-what-is-dated"), "rewind", &lines(all))) }
        @if let Some(all) = &view.confirm_time { (grave(&t!("clock-confirm"), "confirm-time", &lines(all))) }
        @if view.may_rejoin { (grave(&t!("page-join-again"), "rejoin", &rejoin)) }
    };
    let list = html! { @for one in &status.incidents { p { (recorded(&one.text)) } } };
    html! { @if !status.incidents.is_empty() { (parts::card(&t!("overview-needs-you"), &buttons, &list)) } }
}

fn address(view: &ServerView, status: &Status) -> Markup {
    let inside = html! {
        (fields::address(&view.address))
        p class="note" { (t!("address-signs-out", count = view.signed_in)) }
        @if !view.email.host.is_empty() { (form::switch(&t!("address-tell-members"), "tell", !status.is_standby)) }
    };
    settings(&t!("page-address"), "address", &inside, &t!("common-save"))
}

fn bitcoin(admin: &Admin, now: &BitcoinSettings) -> Markup {
    let kinds = [
        ("bitcoind", t!("page-your-own-bitcoin-core")),
        ("electrum", t!("page-electrum-server")),
        ("esplora", t!("page-esplora-server")),
        ("simulated", t!("page-simulated-network-for-trying")),
    ];
    let currency = if now.currency.is_empty() {
        admin.currency().0
    } else {
        &now.currency
    };
    let inside = html! {
        label { (t!("page-where-this-server-looks")) (forms::select("kind", &kinds.map(|(id, words)| (id.to_owned(), words)), &now.kind, false, false)) }
        (fields::line(&t!("page-its-address"), &t!("page-such-as-http-127"), "url", &now.url))
        (form::line(&t!("fields-user-name"), "user", &now.user))
        (fields::password(&t!("page-leave-it-empty-to")))
        (form::line(&t!("page-currency"), "currency", currency))
        (fields::line(&t!("page-fixed-price-of-one"), &t!("page-leave-it-empty-to-follow"), "rate", &now.fixed_rate))
    };
    settings(
        &t!("menu-bitcoin"),
        "bitcoin",
        &inside,
        &t!("page-test-connection-and-save"),
    )
}

async fn change(
    owner: Owner,
    Path(what): Path<String>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let text = |name| posted.text(name).trim().to_owned();
    let change = match what.as_str() {
        "email" => Change::Email(fields::read_email(&posted)),
        "address" => Change::Address(fields::read_address(&posted), !text("tell").is_empty()),
        "storage" => Change::Storage(fields::read_storage(|name| posted.text(name))),
        "check-key" => Change::CheckKey(posted.secret("key")),
        "new-key" => Change::NewKey,
        "heartbeat" => Change::Heartbeat(text("url")),
        "sharing" => Change::ShareSecrets(!text("share").is_empty()),
        "confirm-time" => Change::ConfirmTime,
        "hand-over" => Change::HandOver(text("to").into(), !text("step_down").is_empty()),
        "backup" => Change::BackUp(
            Some(text("folder"))
                .filter(|it| !it.is_empty())
                .map(Into::into),
        ),
        "take-over" => Change::TakeOver,
        "rewind" => Change::Rewind,
        "rejoin" => Change::Rejoin(text("invitation")),
        "bitcoin" => Change::Bitcoin(BitcoinSettings {
            kind: text("kind"),
            url: text("url"),
            user: text("user"),
            password: posted.secret("password"),
            currency: text("currency"),
            fixed_rate: text("rate"),
        }),
        _ => return Err(not_found(t!("src-there-is-no-page", path = what)).into()),
    };
    let fault = match owner.try_change(change.clone(), PATH).await {
        Ok(done) => return Ok(done),
        Err(fault) => fault,
    };
    let retype = |view: &mut ServerView| match change {
        Change::Email(typed) => view.email = typed,
        Change::Address(typed, _) => view.address = typed,
        Change::Storage(typed) => view.storage = typed,
        Change::Heartbeat(typed) => view.heartbeat_url = typed,
        Change::Bitcoin(typed) => view.bitcoin = typed,
        _ => {}
    };
    Ok((
        axum::http::StatusCode::BAD_REQUEST,
        page(&owner, &fault, retype).await?,
    )
        .into_response())
}

/// Bridges the seconds in which the server starts again.
pub(super) fn restarting(owner: &Owner, changed: &Changed, back: &str) -> Response {
    let text = &changed.text;
    if let Some(link) = &changed.link {
        let content = html! { section data-still { p id="restarting" { (text) } div class="acts" { a class="act" href=(link) { (t!("address-sign-in-there")) } } } };
        return owner.show(&t!("page-server-is-restarting"), &html! {}, &content);
    }
    let content = html! { section { p id="restarting" { (text) } p class="quiet" { (t!("link-this-page-goes-on")) } div class="acts" { (parts::link(&t!("common-continue"), back)) } } };
    let page = owner.show(&t!("page-server-is-restarting"), &html! {}, &content);
    (
        [(header::REFRESH, format!("{RESTART_S}; url={back}"))],
        page,
    )
        .into_response()
}

async fn download(owner: Owner) -> Result<Response, ErrorPage> {
    let missing = || not_found(t!("page-there-is-no-backup"));
    let last = owner.site().server.last_backup().ok_or_else(missing)?;
    let file = tokio::fs::File::open(&last.path)
        .await
        .map_err(|_| missing())?;
    let pieces = futures_util::stream::try_unfold(file, async |mut file| {
        let mut piece = Vec::with_capacity(256 << 10);
        Ok::<_, std::io::Error>((file.read_buf(&mut piece).await? > 0).then_some((piece, file)))
    });
    let name = last.path.file_name().unwrap_or_default().to_string_lossy();
    let headers = [
        (header::CONTENT_TYPE, "application/octet-stream".to_owned()),
        (header::CONTENT_LENGTH, last.bytes.to_string()),
        (
            header::CONTENT_DISPOSITION,
            format!("attachment; filename=\"{name}\""),
        ),
    ];
    Ok((headers, Body::from_stream(pieces)).into_response())
}
