//! The page behind an invitation link. The browser's key becomes the new member's first key.

use std::sync::Arc;

use axum::{
    body::Bytes,
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::invitation;
use dctrl_host::clock::now_ms;
use dctrl_proto::member_key::opaque_member_id;
use dctrl_proto::v1::{Invitation, InvitationAccept, MemberId};
use dctrl_ui::{components::form, text};
use maud::{Markup, html};

use crate::{
    AppState,
    common::{
        current_user::Visitor,
        custodians,
        error::ErrorPage,
        json::{self, Problem},
        service::reply_or_refusal,
    },
};

register! { public("/join/{code}", ANY, get(page).post(accept)).help("members/join"); }

/// The role that an invitation grants, such as `staff`.
pub(crate) fn granted_role(invitation: &Invitation) -> String {
    match invitation.site_id.as_str() {
        "" if invitation.operator => text::name_of("role-in-sentence", "operator"),
        "" => text::name_of("role-in-sentence", "member"),
        _ => invitation
            .roles
            .iter()
            .map(|role| text::name_of("role-in-sentence", role))
            .reduce(|first, second| t!("join-and", first = first, second = second))
            .unwrap_or_default(),
    }
}

async fn page(
    State(app): State<Arc<AppState>>,
    Path(code): Path<String>,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let key = invitation::key(&code)?.public_key();
    let invitation = reply_or_refusal(site.service.invitation(key, now_ms()).await)?;
    let elsewhere = site
        .service
        .custodians_elsewhere(invitation.site_id.clone())
        .await?;
    let found = site
        .service
        .records(
            "site",
            tonic::Request::new([invitation.site_id.to_string()].into()),
        )
        .await;
    let name = match reply_or_refusal(found)?.pop() {
        Some(dctrl_proto::v1::bus_body::Event::Site(it)) => it.site.unwrap_or_default().name,
        _ => site.name().to_owned(),
    };
    let state = site
        .service
        .sign_in_state(invitation.member_id.clone())
        .await?
        .unwrap_or_default();
    let main = html! { h1 { (t!("join-you-are-invited")) }
        p { (t!("join-join-as", name = name, role = granted_role(&invitation))) }
        @match visitor {
            Visitor::Anonymous | Visitor::UnknownKey(_) if !elsewhere.is_empty() => p class="notice" id="custodians" {
                (t!("join-club-keeps-its-members")) " "
                (custodians::links(&elsewhere, &format!("/join/{code}"))) "."
            },
            Visitor::Anonymous | Visitor::UnknownKey(_) if state.had_everyday_key => {
                p { (t!("join-you-have-signed-in")) }
                div class="acts" { a class="act" href="/me" { (t!("application-go-to-my-page")) } }
            }
            Visitor::Anonymous => { div data-anonymous {} noscript {
                p {
                    (t!("join-to-join-your-browser"))
                }
                code class="code" { "dctrl invitations accept " (code) @if invitation.member_id.is_empty() { " --name NAME" } @else { " --member " (invitation.member_id) } } } }
            Visitor::Member(user) if ![&MemberId::NONE, &user.member.id].contains(&&invitation.member_id) => p {
                (t!("join-this-invitation-is-for", name = user.name()))
            },
            Visitor::Member(user) if user.is_limited() => p {
                (t!("join-this-browsers-key-has"))
            },
            Visitor::Member(user) => (accepting(&key, &html! {
                p { (t!("join-you-are-signed-in", name = user.name())) }
                p class="quiet" { (t!("join-first-site-that-you")) }
                (form::hidden("member_id", &user.member.id)) (form::hidden("name", &user.member.id))
            })),
            Visitor::UnknownKey(own) => (accepting(&key, &newcomer(site, &invitation, &own).await?)),
        }
    };
    Ok(site.page_with_key(&t!("join-you-are-invited"), &main))
}

async fn newcomer(
    site: &crate::Site,
    invitation: &Invitation,
    own_key: &[u8; 32],
) -> Result<Markup, ErrorPage> {
    let id = Some(invitation.member_id.clone())
        .filter(|id| !id.is_empty())
        .unwrap_or_else(|| opaque_member_id(own_key));
    let known = site
        .service
        .invited_name(invitation.site_id.clone(), invitation.member_id.clone())
        .await?;
    Ok(html! {
        (form::hidden("member_id", &id))
        @if let Some(name) = known {
            (form::hidden("name", &name))
            p class="quiet" { (t!("join-as-known", name = name)) }
        } @else {
            (form::text(&t!("join-what-shall-we-call"), "name"))
            p class="quiet" { (t!("join-members-and-staff-of")) }
        }
    })
}

fn accepting(key: &[u8; 32], inside: &Markup) -> Markup {
    html! {
        form data-join=(hex::encode(key)) {
            (inside) (form::hidden(form::THEN, "/me"))
            div class="acts" { button class="act" id="accept" { (t!("join-join")) } }
        }
    }
}

/// `POST /join/{code}`. Signs the browser's acceptance with the invitation's key, and submits it.
async fn accept(
    State(app): State<Arc<AppState>>,
    Path(code): Path<String>,
    body: Bytes,
) -> Result<Response, Problem> {
    let accept: InvitationAccept = json::read(&body)?;
    json::answer(app.site.submit_as(&invitation::key(&code)?, &accept).await)
}
