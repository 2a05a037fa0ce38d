//! Shows which of a club's emails wait or have failed and why, and sends them again.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{GetClubRequest, MailResend, MailState, MemberMail, dctrl_server::Dctrl},
};
use dctrl_ui::{
    features::{dues, names::Names},
    table::Table,
    text,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
    server::EmailUsage,
};

pub(super) const PATH: &str = "/desk/email/outbox";

register! {
    member(PATH, get(page));
    rare_action::<v1::MailBounce>(90);
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Read)?;
    let request = GetClubRequest {
        site_id: admin.site_id.clone(),
        with_outbox: true,
        ..GetClubRequest::default()
    };
    let reply = admin.call(request, |api, it| api.get_club(it)).await?;
    let (failed, waiting) = (&reply.mails_failed, &reply.mails_next);
    let people = match failed.is_empty() && waiting.is_empty() {
        true => Default::default(),
        false => admin.people().await?,
    };
    let names = &people.names;
    let more = (reply.mails_waiting as usize).saturating_sub(waiting.len());
    let waits = html! {
        @if !waiting.is_empty() { p class="quiet" { (t!("outbox-tried-by-themselves")) " " (super::email::quiet_hours(&admin)) } }
        (parts::table_or(&table(&admin, waiting, names), &t!("outbox-nothing-waits")))
        @if more > 0 { p class="quiet" { (t!("outbox-and-more", count = more)) } }
    };
    let content = html! {
        @for trouble in dues::troubles(&reply) { p class="fault" { (trouble) } }
        @if failed.is_empty() && reply.mails_waiting == 0 { p { (t!("outbox-all-sent")) } }
        @if let Some(it) = admin.site().server.email_usage() { (usage(it)) }
        (parts::card(&t!("outbox-failed"), &html! {}, &parts::table_or(&table(&admin, failed, names), &t!("outbox-nothing-failed"))))
        (parts::card(&t!("outbox-waiting"), &html! {}, &waits))
    };
    let buttons = html! {
        @if failed.iter().chain(waiting).any(can_resend) { (resend(&admin, 0, &t!("outbox-send-all-again"))) }
    };
    Ok(admin.show(&t!("outbox-title"), &buttons, &content))
}

fn usage(it: EmailUsage) -> Markup {
    html! {
        p class="note" {
            (t!("outbox-usage", used = it.used, limit = it.limit)) " "
            @if it.used >= it.news_limit { (t!("outbox-news-is-held-back")) } @else { (t!("outbox-news-stops-at", count = it.news_limit)) }
        }
    }
}

fn can_resend(mail: &MemberMail) -> bool {
    mail.state() == MailState::Failed || (mail.tries > 0 && !mail.taken)
}

fn resend(admin: &Admin, mail_id: u64, button: &str) -> Markup {
    let form = admin.form::<MailResend>(json!({"site_id": admin.site_id, "mail_id": mail_id}));
    html! { @if admin.may_sign::<MailResend>() { (form.inline(button)) } }
}

fn table(admin: &Admin, all: &[MemberMail], names: &Names) -> Table {
    let mut table = Table::new(&[
        t!("email-to"),
        t!("outbox-kind"),
        t!("outbox-since"),
        t!("outbox-why"),
        String::new(),
    ]);
    for one in all {
        let why = match one.state() {
            MailState::Waiting if one.taken => t!("outbox-being-sent"),
            MailState::Waiting if one.tries == 0 && one.due_ms > now_ms() => {
                t!("outbox-goes-out-at", time = admin.time(one.due_ms))
            }
            MailState::Waiting if one.tries == 0 => t!("outbox-waits-for-turn"),
            _ => dues::mail_cause(one),
        };
        table.row([
            parts::link_cell(names.of(&one.member_id), &format!("/desk/members/{}", one.member_id)),
            text::name_of("mail-kind", &one.kind().word()).into(),
            admin.time_cell(one.time_ms),
            why.into(),
            parts::buttons_cell(&html! { @if can_resend(one) { (resend(admin, one.id, &t!("outbox-send-again"))) } }),
        ]);
    }
    table
}
