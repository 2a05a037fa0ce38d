//! Asks a member before an application learns about them, and lets them withdraw their consent.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Path, State},
    http::Uri,
    response::Response,
};
use dctrl_http::Client;
use dctrl_proto::v1::{Refusal, RefusalCode, SiteId, SsoWithdraw};
use dctrl_ui::text;
use dctrl_workers::sso::{Authorization, Device, Profile, Rejection};
use maud::{Markup, html};
use serde_json::json;

use super::{
    address,
    again::{self, SignedInAgain},
    parameters,
};
use crate::{
    AppState,
    admin::parts,
    common::{
        current_user::{CurrentUser, Visitor},
        error::{ErrorPage, not_found},
        memory::owner,
        posted_form::PostedForm,
        query::QueryParams,
        response::redirect,
    },
    forms::Form,
    identity::keys,
    my_pages::ACCOUNT,
};

/// The id of a waiting request follows it.
pub(super) const WAITING: &str = "/me/sso/";
const ANSWER: &str = "answer";

register! {
    member("/sso/{site}/authorize", DEVICE, get(authorize)).help("members/applications");
    member("/me/sso/{request}", DEVICE, get(page).post(answer)).help("members/applications").under(ACCOUNT);
    section(MyPage::Account, 30, |user| Box::pin(consents(user)));
}

async fn device(user: &CurrentUser, again: &SignedInAgain) -> Result<Device, Refusal> {
    let key = user.member.keys.iter().find(|it| it.key == user.key);
    let mut signed_in_ms = key.map_or(0, |it| it.since_ms).max(again.time_ms(user));
    if let Some(id) = &user.session {
        let member_id = user.member.id.clone();
        let overview = user
            .site()
            .sign_in(move |it| Ok(it.overview(&member_id)))
            .await?;
        let mut sessions = overview.iter().flat_map(|it| &it.sessions);
        signed_in_ms = sessions
            .find(|it| it.id == *id)
            .map_or(0, |it| it.since * 1000);
    }
    Ok(Device {
        member_id: user.member.id.clone(),
        key: user.key,
        password_session_id: user.session.clone().unwrap_or_default(),
        signed_in_ms,
    })
}

/// The authorization endpoint. A member who has agreed before passes through without a page.
async fn authorize(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Path(site_id): Path<SiteId>,
    params: QueryParams,
    visitor: Visitor,
    again: SignedInAgain,
) -> Result<Response, ErrorPage> {
    let provider = app.site.provider(&site_id)?;
    let request = match provider.authorization(&site_id, &parameters(&params)).await {
        Ok(request) => request,
        Err(Rejection::Page(refusal)) => return Err(refusal.into()),
        Err(Rejection::Redirect(url)) => return Ok(redirect(&url)),
    };
    let mut obstacle = "login_required";
    if let Visitor::Member(user) = visitor {
        let device = device(&user, &again).await?;
        let has_consent = provider.has_consent(&request, &device.member_id) && !request.asks_again;
        let is_recent = !request.needs_new_sign_in(&device);
        if request.expects_another(&device) || (is_recent && has_consent) {
            match provider.grant(&request, &device, false) {
                Ok(url) => return Ok(redirect(&url)),
                Err(_) => obstacle = "interaction_required",
            }
        } else if is_recent {
            obstacle = "consent_required";
        }
    }
    if request.is_silent {
        return Ok(redirect(&request.refuse(obstacle, "")));
    }
    // An email's link has to lead back here, and the request itself would be too long for that.
    let id = hex::encode(dctrl_auth::fresh_request_id());
    let bytes =
        size_of_val(&request) + json!(request.app).to_string().len() + params.with(&[]).len();
    (app.sign_on_requests).put(owner(&format!("{:?}", client.0)), &id, bytes, request);
    Ok(redirect(&format!("{WAITING}{id}")))
}

pub(super) fn waiting(app: &AppState, id: &str) -> Result<Arc<Authorization>, Refusal> {
    let request = app.sign_on_requests.get_of_anybody(id);
    request.ok_or_else(|| not_found(t!("sso-request-too-old")))
}

/// Says on the sign-in page which application has sent the visitor there.
pub(crate) fn hint(app: &AppState, uri: &Uri) -> Markup {
    let request = (uri.path().strip_prefix(WAITING)).and_then(|id| waiting(app, id).ok());
    html! { @if let Some(it) = request { p { (t!("sso-sign-in-to-continue", name = it.app.name())) } } }
}

fn disclosures(request: &Authorization, user: &CurrentUser, profile: &Profile) -> Markup {
    let wants = |scope: &str, value: &str| match request.scopes.iter().any(|it| it == scope) {
        true => value.to_owned(),
        false => String::new(),
    };
    let email = if profile.shares_email {
        &*profile.email.address
    } else {
        ""
    };
    parts::facts(&[
        (
            t!("sso-your-id"),
            dctrl_proto::sso::subject(&user.member.id),
        ),
        (t!("sso-your-name"), wants("profile", &profile.name)),
        (t!("sso-your-email"), wants("email", email)),
        (
            t!("sso-your-groups"),
            wants("groups", &profile.groups.join(", ")),
        ),
    ])
}

/// It never redirects, because a page's script may have asked for it, or a form may have led here.
async fn page(
    user: CurrentUser,
    Path(id): Path<String>,
    again: SignedInAgain,
) -> Result<Response, ErrorPage> {
    let request = waiting(&user.app, &id)?;
    let (provider, name) = (
        user.site().provider(&request.app.site_id)?,
        request.app.name(),
    );
    let title = t!("sso-sign-in-to", name = name);
    let button = |class: &str, value: &str, words: String| html! { button class={"act " (class)} name=(ANSWER) value=(value) { (words) } };
    let back = html! { form method="post" class="acts" { (button("second", "no", t!("sso-back-to", name = name))) } };
    let device = device(&user, &again).await?;
    let content = match provider.preview(&request, &device).await {
        Err(refusal) if refusal.code() == RefusalCode::Unavailable => return Err(refusal.into()),
        Err(refusal) => html! {
            p class="fault" role="alert" { (text::refusal(&refusal)) }
            (back)
        },
        Ok(_) if request.needs_new_sign_in(&device) => html! {
            p { (t!("sso-sign-in-again", name = name)) }
            (again::ways(&user, &id))
            (back)
        },
        Ok(profile) => {
            let host = request.redirect_url.split('/').nth(2).unwrap_or_default();
            let lacks_email =
                request.scopes.iter().any(|it| it == "email") && !profile.shares_email;
            let (class, yes) = match (lacks_email, provider.has_consent(&request, &user.member.id))
            {
                (true, _) => ("second", t!("sso-continue-without-email")),
                (false, true) => ("", t!("common-continue")),
                (false, false) => ("", t!("sso-allow")),
            };
            html! {
                p { (t!("sso-learns", name = name, host = host)) }
                (disclosures(&request, &user, &profile))
                @if lacks_email { (address::offer(&user, &profile.email, &id)) }
                form method="post" class="acts" { (button(class, "yes", yes)) (button("second", "no", t!("common-cancel"))) }
                p class="quiet" { (t!("sso-can-withdraw")) }
            }
        }
    };
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            (content)
            details { summary { (t!("sso-not-you", name = user.name())) } div class="acts" { (keys::sign_out(&user)) } }
        }
    };
    Ok(user.page(&title, &main))
}

async fn answer(
    user: CurrentUser,
    Path(id): Path<String>,
    again: SignedInAgain,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let request = waiting(&user.app, &id)?;
    let provider = user.site().provider(&request.app.site_id)?;
    let url = match posted.text(ANSWER) {
        "yes" => provider.grant(&request, &device(&user, &again).await?, true)?,
        _ => request.refuse("access_denied", ""),
    };
    let title = t!("sso-continue-to", name = request.app.name());
    Ok(user.site().leave_for(&url, &title))
}

/// The account page's list of applications.
async fn consents(user: &CurrentUser) -> Result<Markup, Refusal> {
    let all = user
        .site()
        .sso
        .iter()
        .flat_map(|it| it.consents_of(&user.member.id));
    let all = Vec::from_iter(all);
    if all.is_empty() {
        return Ok(html! {});
    }
    let zone = user.zone().await?;
    Ok(html! {
        section id="applications" {
            h2 { (t!("sso-applications")) }
            ul class="rows" {
                @for (app, consent) in &all {
                    @let learns = Vec::from_iter(consent.scopes.iter().map(|it| text::name_of("sso-scope", it)));
                    @let withdraw = Form::new::<SsoWithdraw>(ACCOUNT, json!({"site_id": app.site_id, "app_id": app.id}));
                    @let (word, question) = (t!("sso-withdraw"), t!("sso-withdraw-question", name = app.name()));
                    li {
                        span class="what" { (app.name()) small { (t!("sso-has-learnt", time = zone.time(consent.changed_ms), what = learns.join(", "))) } }
                        (withdraw.note(t!("sso-withdraw-warning")).dialog(&word, &question, &word))
                    }
                }
            }
            (address::status(user).await)
        }
    })
}
