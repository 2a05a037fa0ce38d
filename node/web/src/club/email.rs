//! Sends news to the members after a preview, and changes the wording of the club's other emails.

use axum::response::Response;
use dctrl_email_templates as templates;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{ClubReply, MailKind, MailNews, MailTemplate, MailTemplateSet, MembershipView, Refusal},
};
use dctrl_ui::{components::form, features::dues, text};
use dctrl_vault::sign_in::{AccountEmail, EmailReason};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts, people::People},
    common::{
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
    },
    forms::{self, Form},
};

const PATH: &str = "/desk/email";
const KINDS: [MailKind; 6] = [
    MailKind::Invoice,
    MailKind::Reminder,
    MailKind::Warning,
    MailKind::Locked,
    MailKind::Receipt,
    MailKind::Reopened,
];

register! {
    member(PATH, OWN, get(page).post(preview)).help("club/email")
        .menu(Group::People, 20, || t!("menu-email"),
            |it| it.club().is_some() && it.can(Permission::People));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::People)?;
    let (reply, people) = (
        admin.club_reply(&admin.site_id).await?,
        admin.unnamed_people().await?,
    );
    let state = html! {
        @for trouble in dues::troubles(&reply) { p class="fault" { (trouble) } }
        @if reply.mails_waiting > 0 { p class="note" { (t!("email-emails-wait-to-be", count = reply.mails_waiting)) " " (quiet_hours(&admin)) } }
    };
    let content = html! {
        (state)
        div class="columns" { (editor(&admin, &MailNews::default(), &people)) (wording(&admin, &reply)) }
    };
    Ok(admin.show(
        &t!("menu-email"),
        &parts::link(&t!("outbox-title"), super::outbox::PATH),
        &content,
    ))
}

/// Says when email goes out, if the club has its quiet hours now.
pub(super) fn quiet_hours(admin: &Admin) -> String {
    let (club, hour) = (
        admin.club().cloned().unwrap_or_default(),
        admin.zone().local(now_ms()).hour(),
    );
    let since_start = |hour: u32| (hour + 24 - club.quiet_from) % 24;
    if since_start(hour.unsigned_abs().into()) >= since_start(club.quiet_until) {
        return String::new();
    }
    t!("email-club-has-quiet-hours", hour = club.quiet_until)
}

fn own_placeholders(admin: &Admin) -> Markup {
    let fields = admin
        .club()
        .into_iter()
        .flat_map(|club| club.shown_fields());
    let all = Vec::from_iter(fields.map(|it| it.placeholder())).join(", ");
    html! { @if !all.is_empty() { p class="quiet" { (t!("own-fields-placeholders", all = all)) } } }
}

fn editor(admin: &Admin, news: &MailNews, people: &People) -> Markup {
    let groups = people
        .groups()
        .into_iter()
        .map(|group| (group.clone(), t!("email-group", group = group)));
    let groups: Vec<_> = [(String::new(), t!("common-all-members"))]
        .into_iter()
        .chain(groups)
        .collect();
    let content = html! {
        form method="post" action={(PATH) "?site=" (admin.site_id)} {
            label { (t!("email-to")) (forms::select("group", &groups, &news.group, false, false)) }
            (forms::inputs("MailNews", &[""], &json!(news), &admin.choices()))
            (own_placeholders(admin))
            div class="acts" { button class=(if news.text.is_empty() { "act" } else { "act second" }) { (t!("email-preview")) } }
        }
    };
    parts::card(&t!("email-write-news"), &html! {}, &content)
}

/// `POST /desk/email`. It sends a test email if the form has `test_to`.
async fn preview(admin: Admin, posted: PostedForm) -> Result<Response, ErrorPage> {
    admin.require(Permission::People)?;
    let (reply, people) = (
        admin.club_reply(&admin.site_id).await?,
        admin.unnamed_people().await?,
    );
    let empty = MailNews {
        site_id: admin.site_id.clone(),
        group: posted.text("group").to_owned(),
        ..MailNews::default()
    };
    let news = forms::read("MailNews", &posted, &empty)?;
    let template = MailTemplate {
        kind: MailKind::News.into(),
        subject: news.subject.clone(),
        text: news.text.clone(),
    };
    let right = match template
        .without_fields(admin.require_club()?)
        .check_placeholders()
    {
        Err(refusal) => html! { p class="fault" role="alert" { (text::refusal(&refusal)) } },
        Ok(()) => {
            let mut email = templates::example(&reply, &template, now_ms());
            email.text = email
                .text
                .replace("https://example.org/me", &format!("{}/me", admin.origin));
            let tested = match posted.text("test_to").trim() {
                "" => None,
                address => Some(send_test(&admin, address, &email).await),
            };
            shown(&admin, &news, &email, &people, tested).await?
        }
    };
    let content = html! { div class="columns" { (right) (editor(&admin, &news, &people)) } };
    Ok(admin.show(
        &t!("email-check-news"),
        &parts::link(&t!("common-cancel"), PATH),
        &content,
    ))
}

async fn send_test(
    admin: &Admin,
    address: &str,
    email: &templates::Rendered,
) -> Result<String, Refusal> {
    admin.require_custodian()?;
    // These limits keep the node's mail server from being used to write to strangers in bulk.
    let is_member = admin
        .people()
        .await?
        .all()
        .any(|one| one.email().eq_ignore_ascii_case(address));
    if !is_member
        && !own_address(admin).await.eq_ignore_ascii_case(address)
        && !admin.is("operator")
    {
        return Err(invalid(t!("email-test-email-can-only")));
    }
    dctrl_proto::v1::PersonalDetails {
        mail: address.to_owned(),
        ..Default::default()
    }
    .check()?;
    if !admin.app.test_emails.count(admin.owner()) {
        return Err(invalid(t!("email-you-have-sent-many")));
    }
    let sender = t!(
        "email-this-is-test-that",
        name = admin.name(),
        club = admin.site_name()
    );
    let reason = EmailReason::Written {
        is_urgent: false,
        subject: t!("email-test", subject = email.subject),
        text: format!("{sender}\n\n{}", email.text).into(),
    };
    admin
        .site()
        .send_email(AccountEmail {
            to: address.to_owned(),
            // It may go to anybody, so no outbox page lists it.
            member_id: String::new(),
            reason,
        })
        .await?;
    Ok(t!("email-test-email-is-on", address = address))
}

async fn own_address(admin: &Admin) -> String {
    let reply = admin.membership(&admin.member.id, true).await.ok();
    reply
        .and_then(|reply| reply.view?.details)
        .unwrap_or_default()
        .mail
}

async fn shown(
    admin: &Admin,
    news: &MailNews,
    email: &templates::Rendered,
    people: &People,
    tested: Option<Result<String, Refusal>>,
) -> Result<Markup, Refusal> {
    let is_meant = |view: &&MembershipView| {
        view.membership.iter().any(|one| {
            one.standing().runs() && (news.group.is_empty() || one.groups().contains(&news.group))
        })
    };
    let meant = people.views().filter(is_meant);
    let count = meant
        .clone()
        .filter(|view| view.person.iter().any(|one| one.gets(MailKind::News)))
        .count();
    let left_out = meant.count() - count;
    let send = Form::new::<MailNews>(PATH, json!(news))
        .main()
        .note(format!(
            "{} {}",
            t!("email-it-cannot-be-taken"),
            quiet_hours(admin)
        ));
    let label = t!("email-send-to-members", count = count);
    let content = html! {
        p { strong { (email.subject) } }
        p class="email" { (email.text) }
        @if left_out > 0 { small { (t!("email-members-have-no-working", count = left_out)) } }
        @match &tested {
            Some(Ok(text)) => p class="note" role="status" { (text) },
            Some(Err(refusal)) => p class="fault" role="alert" { (text::refusal(refusal)) },
            None => {}
        }
        div class="bar" {
            form method="post" action={(PATH) "?site=" (admin.site_id)} {
                @for (name, value) in [("_fields", "subject text"), ("subject", &news.subject), ("text", &news.text), ("group", &news.group)] { (form::hidden(name, value)) }
                label { (t!("email-address-for-test")) input type="email" name="test_to" value=(own_address(admin).await) required; }
                button class="act second" { (t!("email-send-test")) }
            }
        }
        @if count > 0 { div class="acts" { (send.dialog(&label, &t!("email-send-news-now"), &t!("email-send"))) } }
    };
    Ok(parts::card(
        &t!("email-as-member-will-read"),
        &html! {},
        &content,
    ))
}

fn wording(admin: &Admin, reply: &ClubReply) -> Markup {
    let row = |kind: MailKind| {
        let own = reply.templates.iter().find(|one| one.kind() == kind);
        let (name, template) = (
            text::name_of("mail-kind", &kind.word()),
            own.cloned().unwrap_or_else(|| templates::standard(kind)),
        );
        let placeholders = format!("{{{}}}", kind.placeholders().join("}, {"));
        let form =
            admin.form::<MailTemplateSet>(json!({"site_id": admin.site_id, "template": template}));
        let form = form
            .note(t!("email-these-are-filled-in", placeholders = placeholders))
            .fields(&["template."], &admin.choices())
            .with(&own_placeholders(admin));
        let state = if own.is_some() {
            t!("email-your-own-wording")
        } else {
            t!("email-standard-wording")
        };
        parts::row(
            &name,
            &state,
            &form.dialog(&t!("common-change"), &name, &t!("common-save")),
        )
    };
    parts::card(
        &t!("email-automatic-emails"),
        &html! {},
        &html! { div class="list" { @for kind in KINDS { (row(kind)) } } },
    )
}
