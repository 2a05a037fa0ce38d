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
use dctrl_ui::components::form;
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

/// The role that an invitation grants, such as `staff`.
pub(crate) fn granted_role(invitation: &Invitation) -> String {
    match invitation.site_id.as_str() {
        "" if invitation.operator => "operator".to_owned(),
        "" => "member".to_owned(),
        _ => invitation.roles.join(" and "),
    }
}

/// `GET /join/{code}`
pub(crate) async fn page(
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
    let main = html! {
        h1 { "You are invited" }
        p { "Join " (name) " as " strong { (granted_role(&invitation)) } "." }
        @match visitor {
            Visitor::Anonymous | Visitor::UnknownKey(_) if !elsewhere.is_empty() => p class="notice" id="custodians" {
                "The club keeps its members' data at another node. Open this invitation at "
                (custodians::links(&elsewhere, &format!("/join/{code}"))) "."
            },
            Visitor::Anonymous => { div data-anonymous {} noscript {
                p {
                    "To join, your browser makes a key, and that takes scripts, this once. Or run this "
                    "on a computer:"
                }
                code class="code" { "dctrl invitations accept " (code) @if invitation.member_id.is_empty() { " --name NAME" } @else { " --member " (invitation.member_id) } } } }
            Visitor::Member(user) if ![&MemberId::NONE, &user.member.id].contains(&&invitation.member_id) => p {
                (t!("join-this-invitation-is-for", name = user.name()))
            },
            Visitor::Member(user) if user.is_limited() => p {
                "This browser's key has limits. Open the link in the one with which you joined."
            },
            Visitor::Member(user) => (accepting(&key, &html! {
                p { "You are signed in as " (user.member.id) "." }
                p class="quiet" { "The first site that you join looks after you: its staff sees your tab." }
                (form::hidden("member_id", &user.member.id)) (form::hidden("name", &user.member.id))
            })),
            Visitor::UnknownKey(own) => (accepting(&key, &newcomer(&invitation, &own))),
        }
    };
    Ok(site.page_with_key("You are invited", None, &main))
}

fn newcomer(invitation: &Invitation, own_key: &[u8; 32]) -> Markup {
    let id = Some(invitation.member_id.clone())
        .filter(|id| !id.is_empty())
        .unwrap_or_else(|| opaque_member_id(own_key));
    html! {
        (form::text("What shall we call you?", "name"))
        (form::hidden("member_id", &id))
        p { "Your member id is " strong id="member-id" { (id) } ". You need it to sign in on another device." }
        p class="quiet" {
            "The members and staff of your site can read your name, and so can whoever runs this node. "
            "A nickname will do. This browser becomes your key, so use your own, and no private window."
        }
    }
}

fn accepting(key: &[u8; 32], inside: &Markup) -> Markup {
    html! {
        form data-join=(hex::encode(key)) {
            (inside) (form::hidden(form::THEN, "/me"))
            div class="acts" { button class="act" id="accept" { "Join" } }
        }
    }
}

/// `POST /join/{code}`. Signs the browser's acceptance with the invitation's key, and submits it.
pub(crate) async fn accept(
    State(app): State<Arc<AppState>>,
    Path(code): Path<String>,
    body: Bytes,
) -> Result<Response, Problem> {
    let accept: InvitationAccept = json::read(&body)?;
    json::answer(app.site.submit_as(&invitation::key(&code)?, &accept).await)
}
