//! A stranger applies to a club. Nothing is stored until they have confirmed their email address.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{FromRequestParts, Path, State},
    http::{header, request::Parts},
    response::{IntoResponse, Response},
};
use dctrl_auth::{fresh_request_id, sealed};
use dctrl_host::clock::now_ms;
use dctrl_http::{Client, problem};
use dctrl_proto::{
    member_key::opaque_member_id,
    v1::{
        Acceptance, Club, ClubDocument, ClubReply, MemberId, MembershipRequest, PersonalDetails,
        Refusal, SiteId,
    },
};
use dctrl_ui::{
    components::form,
    features::dues,
    text::{self, Language},
};
use dctrl_vault::sign_in::{AccountEmail, EmailReason};
use maud::{Markup, html};
use serde::{Deserialize, Serialize};

use super::public_page::{path, show};
use super::{documents, own_fields};
use crate::{
    AppState, Site,
    common::{
        current_user::Visitor,
        custodians,
        error::{ErrorPage, invalid},
        json::{self, Problem},
        posted_form::{PostedForm, require_same_origin},
    },
    forms::{self, Choices},
    identity::{everyday, personal_data, session::CookieJar, sign_in::by_email, ticket},
};

const PURPOSE: &str = "application";
/// For how long the link in the email works.
const LINK_MS: u64 = 48 * 60 * 60 * 1000;
/// Longer first names are cut, where other members see them.
const FIRST_NAME_CHARS_MAX: usize = 32;

/// The details that the form asks for besides the name and the email address.
const OPTIONAL: [&str; 6] = [
    "phone",
    "address",
    "born_on",
    "guardian_name",
    "guardian_mail",
    "guardian_phone",
];

register! {
    public("/club/{site}/apply", ANY, get(page).post(send));
    public("/apply/{ticket}", ANY, get(ask).post(confirm)).help("members/join");
}

/// What the link in the email stands for. The id makes it work only once.
#[derive(Serialize, Deserialize)]
struct Application {
    member_id: MemberId,
    site_id: SiteId,
    plan_id: String,
    details: PersonalDetails,
    sent_ms: u64,
    #[serde(default)]
    chosen_amount: u64,
    #[serde(default)]
    documents: Vec<Acceptance>,
}

/// Why nobody can apply at this node, if that is so.
fn obstacle(site: &Site, reply: &ClubReply) -> Option<Markup> {
    let club = reply.club.clone().unwrap_or_default();
    let mut others = reply.keepers.clone();
    others.retain(|one| one.sends_mail);
    if reply.page.iter().any(|page| page.closed) || club.plans.is_empty() {
        Some(html! { p { (t!("application-this-club-takes-no")) } })
    } else if site.is_custodian(reply) && site.has_mail {
        None
    } else if others.is_empty() {
        Some(html! { p { (t!("application-this-club-takes-no-applications")) } })
    } else {
        Some(
            html! { p { (t!("application-this-club-takes-applications")) " " (custodians::links(&others, &format!("{}/apply", path(&club.site_id)))) } },
        )
    }
}

fn form_page(
    site: &Site,
    reply: &ClubReply,
    posted: Option<&PostedForm>,
    refusal: Option<&Refusal>,
) -> Response {
    let (club, title) = (
        reply.club.clone().unwrap_or_default(),
        t!("application-become-member"),
    );
    let typed = |name| posted.map_or("", |posted| posted.text(name));
    let optional = serde_json::Value::from_iter(OPTIONAL.map(|name| (name, typed(name))));
    let plans = Vec::from_iter(
        club.plans
            .iter()
            .map(|plan| (plan.id.clone(), dues::plan(&club, plan))),
    );
    let main = html! {
        h1 { (title) }
        @if let Some(obstacle) = obstacle(site, reply) { (obstacle) } @else {
            @if let Some(refusal) = refusal { p class="fault" role="alert" { (text::refusal(refusal)) } }
            form method="post" {
                label { (t!("application-full-name")) input name="name" value=(typed("name")) autocomplete="name" required; }
                label { (t!("members-email-address")) input name="mail" type="email" value=(typed("mail")) autocomplete="email" required; }
                label { (t!("common-plan")) (forms::select("plan", &plans, typed("plan"), false, true)) }
                @if club.plans.iter().any(|it| it.is_minimum) { (form::amount(&t!("price-your-amount"), "amount", typed("amount"))) }
                (forms::inputs("PersonalDetails", &OPTIONAL[..3], &optional, &Choices::default()))
                (personal_data::guardian_inputs(&optional))
                @for it in &club.fields {
                    (own_fields::input(it, posted.and_then(|posted| own_fields::typed(it, posted)).unwrap_or_default(), it.is_required))
                }
                @for it in club.agreements() { (documents::checkbox(&club, it, posted.is_some_and(|posted| accepts(posted, it)))) }
                @if reply.page.iter().any(|it| it.is_full) { p { (t!("waiting-club-is-full")) } }
                p class="quiet" { (t!("application-clubs-staff-can-read")) }
                div class="acts" { button class="act" { (t!("my-dues-apply")) } }
            }
            p { a href="/me/dues" { (t!("application-i-have-account-already")) } }
        }
    };
    let mut response = show(reply, &title, &main);
    if let Some(refusal) = refusal {
        *response.status_mut() = problem::status(refusal);
    }
    response
}

async fn page(
    State(app): State<Arc<AppState>>,
    Path(site_id): Path<SiteId>,
) -> Result<Response, ErrorPage> {
    Ok(form_page(
        &app.site,
        &app.site.public_club(site_id).await?,
        None,
        None,
    ))
}

fn accepts(posted: &PostedForm, document: &ClubDocument) -> bool {
    let (name, value) = documents::answer(document);
    posted.text(&name) == value
}

/// Refuses a form that lacks a guardian, a required field or a tick.
fn require_complete(
    club: &Club,
    posted: &PostedForm,
    details: &PersonalDetails,
) -> Result<(), Refusal> {
    if details.is_minor(club.clocks().day(now_ms()))
        && (details.guardian_name.is_empty() || details.guardian_mail.is_empty())
    {
        return Err(invalid(t!("guardian-fill-in")));
    }
    if let Some(field) = club
        .fields
        .iter()
        .find(|it| it.is_required && details.value(&it.id).is_empty())
    {
        return Err(invalid(t!("forms-fill-in", label = field.label)));
    }
    match club.agreements().find(|it| !accepts(posted, it)) {
        Some(it) => Err(invalid(t!("legal-accept-first", title = it.title))),
        None => Ok(()),
    }
}

fn read(reply: &ClubReply, posted: &PostedForm) -> Result<Application, Refusal> {
    let club = reply.club.clone().unwrap_or_default();
    let mut typed = PersonalDetails {
        name: posted.text("name").to_owned(),
        mail: posted.text("mail").to_owned(),
        language: Language::current().code().to_owned(),
        ..PersonalDetails::default()
    };
    for (name, value) in typed
        .fields_mut()
        .into_iter()
        .filter(|(name, _)| OPTIONAL.contains(name))
    {
        posted.text(name).clone_into(value);
    }
    own_fields::read(&club.fields, posted, &mut typed)?;
    let details = typed.tidied();
    if !details.name.contains(char::is_alphanumeric) || details.mail.is_empty() {
        return Err(invalid(t!("application-fill-in-your-name")));
    }
    details.check()?;
    details.check_change(&PersonalDetails::default(), now_ms())?;
    let plan = club
        .plan(posted.text("plan"))
        .ok_or_else(|| invalid(t!("application-choose-one-of-plans")))?;
    require_complete(&club, posted, &details)?;
    let amount = Some(posted.text("amount").trim()).filter(|it| !it.is_empty());
    let amount = amount
        .map_or(Ok(plan.amount), |it| {
            dctrl_ui::parse::amount(&club.currency, club.decimals, it)
        })
        .map_err(invalid)?;
    if amount < plan.amount || (amount > plan.amount && !plan.is_minimum) {
        return Err(invalid(t!(
            "price-does-not-fit",
            plan = dues::plan(&club, plan)
        )));
    }
    Ok(Application {
        chosen_amount: if amount > plan.amount { amount } else { 0 },
        documents: club.agreements().map(ClubDocument::acceptance).collect(),
        member_id: opaque_member_id(&fresh_request_id()),
        plan_id: plan.id.clone(),
        site_id: club.site_id,
        details,
        sent_ms: now_ms(),
    })
}

/// `POST /club/{site}/apply`. It does not look whether the address is a member's, so it cannot tell.
async fn send(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Path(site_id): Path<SiteId>,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let (site, club) = (&app.site, app.site.public_club(site_id).await?);
    let checked = read(&club, &posted).and_then(|it| {
        app.email_limits
            .take_for_applicant(app.site.server.email_usage(), client, &it.details.mail)
            .map(|()| it)
    });
    let application = match checked {
        Ok(application) if obstacle(site, &club).is_none() => application,
        other => return Ok(form_page(site, &club, Some(&posted), other.err().as_ref())),
    };
    // It has none of the stranger's words, so that nobody can send their own text to other people.
    let paragraphs = [
        t!("application-somebody-has-applied-to", club = club.name),
        format!(
            "{}/apply/{}",
            site.url.as_deref().unwrap_or_default(),
            ticket::seal(&site.identity, PURPOSE, &application)
        ),
        t!("application-open-it-on-phone"),
    ];
    let (to, title) = (application.details.mail, t!("application-check-your-email"));
    let main = html! {
        h1 { (title) }
        p id="sent" { (t!("application-we-have-sent-link", to = to)) }
        p { a href={(path(&application.site_id)) "/apply"} { (t!("application-use-another-address")) } }
    };
    let reason = EmailReason::Written {
        subject: t!("application-confirm-your-application", club = club.name),
        text: paragraphs.join("\n\n").into(),
        is_urgent: true,
    };
    site.send_email(AccountEmail {
        to,
        member_id: application.member_id.into(),
        reason,
    })
    .await?;
    Ok(show(&club, &title, &main))
}

fn open(site: &Site, text: &str) -> Result<Application, Refusal> {
    let application = ticket::open(&site.identity, PURPOSE, text)
        .filter(|it: &Application| now_ms() < it.sent_ms + LINK_MS);
    application.ok_or_else(|| invalid(t!("application-this-link-has-expired")))
}

/// Whether somebody has this name and this address already. A family may share the address alone.
async fn has_account(site: &Site, details: &PersonalDetails) -> Result<bool, Refusal> {
    let all = by_email::contacts(site, details.mail.clone()).await?;
    Ok(all
        .iter()
        .any(|one| one.name.to_lowercase() == details.name.to_lowercase()))
}

fn received(club: &ClubReply) -> Response {
    let title = t!("application-your-application-is-in");
    show(
        club,
        &title,
        &html! {
            h1 { (title) }
            p { (t!("application-board-will-answer-by")) }
            div class="acts" { a class="act" href="/me" { (t!("application-go-to-my-page")) } }
        },
    )
}

/// `GET /apply/{ticket}`. It only asks, because mail scanners open links by themselves.
async fn ask(
    State(app): State<Arc<AppState>>,
    Path(ticket): Path<String>,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    let (site, application) = (&app.site, open(&app.site, &ticket)?);
    let (reply, title) = (
        site.public_club(application.site_id).await?,
        t!("application-confirm-your-application-2"),
    );
    if site
        .service
        .sign_in_state(application.member_id.clone())
        .await?
        .is_some()
    {
        return Ok(received(&reply));
    }
    if has_account(site, &application.details).await? {
        let main = html! {
            h1 { (title) }
            p { (t!("application-you-have-account")) }
            div class="acts" { a class="act" href="/me/dues" { (t!("application-go-to-my-page")) } }
        };
        return Ok(show(&reply, &title, &main));
    }
    let club = reply.club.clone().unwrap_or_default();
    // A browser has one key, so one that is somebody's cannot become the applicant's.
    let other = match &visitor {
        Visitor::Member(user) if user.has_own_key() => Some(user.name()),
        _ => None,
    };
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            dl {
                dt { (t!("application-club")) } dd { (reply.name) }
                dt { (t!("application-full-name")) } dd { (application.details.name) }
                @if let Some(plan) = club.plan(&application.plan_id) { dt { (t!("common-plan")) } dd { (dues::plan(&club, plan)) } }
            }
            form method="post" data-sign-in=[other.is_none().then_some(&application.member_id)] {
                (form::hidden(form::THEN, "/me"))
                p class="quiet" {
                    @if let Some(name) = other { (t!("application-this-browser-stays-signed", name = name)) }
                    @else { (t!("application-this-also-signs-you")) }
                }
                div class="acts" { button class="act" { (t!("application-send-my-application")) } }
            }
        }
    };
    Ok(site.page_with_key(&title, &main))
}

/// Records the application, and returns the club.
async fn submit(site: &Site, application: Application, key: &[u8]) -> Result<ClubReply, Refusal> {
    let Application {
        member_id,
        site_id,
        plan_id,
        details,
        chosen_amount,
        documents,
        ..
    } = application;
    let club = site.public_club(site_id.clone()).await?;
    let is_new = site
        .service
        .sign_in_state(member_id.clone())
        .await?
        .is_none();
    if is_new && has_account(site, &details).await? {
        return Err(invalid(t!("application-you-have-account")));
    }
    // A word with a dot is a title or an initial.
    let first_name = details
        .name
        .split(' ')
        .filter(|word| word.contains(char::is_alphanumeric))
        .min_by_key(|word| word.ends_with('.'))
        .unwrap_or_default();
    let name = first_name.chars().take(FIRST_NAME_CHARS_MAX).collect();
    let details = Some(sealed::seal(&member_id, details, &club.keepers)?);
    site.submit_as_node(&MembershipRequest {
        member_id,
        site_id,
        plan_id,
        name,
        details,
        key: key.to_vec(),
        chosen_amount,
        documents,
    })
    .await?;
    Ok(club)
}

/// `POST /apply/{ticket}`. A script shows the browser's own key, which becomes the applicant's
/// first. A browser without scripts gets an everyday key.
async fn confirm(
    State(app): State<Arc<AppState>>,
    Path(ticket): Path<String>,
    mut request: Parts,
) -> Result<Response, ErrorPage> {
    require_same_origin(&request.headers)?;
    let (site, application) = (&app.site, open(&app.site, &ticket)?);
    let member_id = application.member_id.clone();
    Ok(
        match Visitor::from_request_parts(&mut request, &app).await? {
            Visitor::UnknownKey(key) if request.headers.contains_key(header::AUTHORIZATION) => {
                let answer: Result<Response, Problem> =
                    json::answer(submit(site, application, &key).await.map(|_| member_id));
                answer.into_response()
            }
            Visitor::Member(user) if user.has_own_key() => {
                received(&submit(site, application, &[]).await?)
            }
            _ => {
                submit(site, application, &[]).await?;
                let key = everyday::issue(site, member_id, now_ms(), None).await?;
                everyday::sign_in(CookieJar::of_request(site, &request), &key, "/me")
            }
        },
    )
}
