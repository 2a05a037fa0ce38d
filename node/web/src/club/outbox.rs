//! Shows which of a club's emails were sent, which wait or have failed and why, and sends those again.

use std::collections::BTreeSet;

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{GetClubRequest, MailResend, MailState, MemberId, MemberMail, dctrl_server::Dctrl},
};
use dctrl_ui::{
    features::{dues, names::Names},
    table::{Cell, Table},
    text,
};
use dctrl_vault::outbox::{Kind, Summary};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
    server::EmailUsage,
};

pub(super) const PATH: &str = "/desk/email/outbox";
const SHOWN_MAX: usize = 100;

register! {
    member(PATH, ANY, get(page));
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
    let people = admin.people().await?;
    let of_vault = of_vault(&admin, people.all().map(|it| it.id.as_str()).collect()).await;
    let is_all_sent = failed.is_empty()
        && reply.mails_waiting == 0
        && of_vault.iter().all(|it| it.was_sent == Some(true));
    let names = &people.names;
    let more = (reply.mails_waiting as usize).saturating_sub(waiting.len());
    let waits = html! {
        @if !waiting.is_empty() { p class="quiet" { (t!("outbox-tried-by-themselves")) " " (super::email::quiet_hours(&admin)) } }
        (parts::table_or(&table(&admin, waiting, names), &t!("outbox-nothing-waits")))
        @if more > 0 { p class="quiet" { (t!("outbox-and-more", count = more)) } }
    };
    let content = html! {
        @for trouble in dues::troubles(&reply) { p class="fault" { (trouble) } }
        @if is_all_sent { p { (t!("outbox-all-sent")) } }
        @if let Some(it) = admin.site().server.email_usage() { (usage(it)) }
        (parts::card(&t!("outbox-failed"), &html! {}, &parts::table_or(&table(&admin, failed, names), &t!("outbox-nothing-failed"))))
        (parts::card(&t!("outbox-waiting"), &html! {}, &waits))
        @if !of_vault.is_empty() { (parts::card(&t!("outbox-sign-in"), &html! {}, &vault_table(&admin, &of_vault, names))) }
        (parts::card(&t!("outbox-sent"), &html! {}, &sent_table(&admin, &reply.mails_sent, names)))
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
            member_cell(names, &one.member_id),
            text::name_of("mail-kind", &one.kind().word()).into(),
            admin.time_cell(one.time_ms),
            why.into(),
            parts::buttons_cell(&html! { @if can_resend(one) { (resend(admin, one.id, &t!("outbox-send-again"))) } }),
        ]);
    }
    table
}

fn member_cell(names: &Names, id: &MemberId) -> Cell {
    parts::link_cell(names.of(id), &format!("/desk/members/{id}"))
}

fn sent_table(admin: &Admin, all: &[MemberMail], names: &Names) -> Markup {
    let mut table = Table::new(&[t!("email-to"), t!("outbox-kind"), t!("outbox-since")]);
    for one in all {
        let kind = text::name_of("mail-kind", &one.kind().word());
        table.row([
            member_cell(names, &one.member_id),
            kind.into(),
            admin.time_cell(one.time_ms),
        ]);
    }
    parts::table_or(&table, &t!("outbox-nothing-sent"))
}

/// This node's invitations and sign-in emails to these members. A sealed vault shows none.
async fn of_vault(admin: &Admin, member_ids: BTreeSet<&str>) -> Vec<Summary> {
    let Ok(vault) = admin.site().vault() else {
        return Vec::new();
    };
    let all = vault.ask(|kept, now| Ok(kept.vault.unsealed()?.outbox.summaries(now)));
    let mut all = all.await.unwrap_or_default();
    all.retain(|it| member_ids.contains(it.member_id.as_str()));
    all
}

fn vault_table(admin: &Admin, all: &[Summary], names: &Names) -> Markup {
    let mut table = Table::new(&[
        t!("email-to"),
        t!("outbox-kind"),
        t!("outbox-since"),
        t!("outbox-status"),
    ]);
    for one in all.iter().take(SHOWN_MAX) {
        let kind = match one.kind {
            Kind::Invitation => t!("outbox-invitation"),
            Kind::SignIn => t!("outbox-about-signing-in"),
        };
        let status = match one.was_sent {
            Some(true) => t!("outbox-sent"),
            Some(false) => t!("outbox-failed"),
            None => t!("outbox-waiting"),
        };
        table.row([
            member_cell(names, &one.member_id.as_str().into()),
            kind.into(),
            admin.time_cell(one.time * 1000),
            status.into(),
        ]);
    }
    html! {
        (parts::table_or(&table, ""))
        @if all.len() > SHOWN_MAX { p class="quiet" { (t!("outbox-and-more", count = all.len() - SHOWN_MAX)) } }
    }
}
