//! The page behind an invitation link. The browser's key becomes the new member's first key.

use std::sync::Arc;

use axum::{
    body::Bytes,
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::invitation;
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{Invitation, InvitationAccept};
use dctrl_ui::components::form;
use maud::{Markup, html};

use crate::{
    AppState,
    common::{
        current_user::Visitor,
        error::ErrorPage,
        json::{self, Problem},
        service::reply_or_refusal,
    },
};

/// The role that an invitation grants, such as `staff at lab`.
pub(crate) fn granted_role(invitation: &Invitation) -> String {
    match invitation.site_id.as_str() {
        "" if invitation.operator => "operator".to_owned(),
        "" => "member".to_owned(),
        site => format!("{} at {site}", invitation.roles.join(" and ")),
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
    let main = html! {
        h1 { "You are invited" }
        p { "Join " (site.name()) " as " strong { (granted_role(&invitation)) } "." }
        @match visitor {
            Visitor::Anonymous => noscript {
                p {
                    "To join, your browser makes a key, and that takes scripts, this once. Or run this "
                    "on a computer:"
                }
                code class="code" { "dctrl invitations accept " (code) " --member YOUR-ID" }
            },
            Visitor::Member(user) if user.is_limited() => p {
                "This browser's key has limits. Open the link in the one with which you joined."
            },
            Visitor::Member(user) => (accepting(&key, &html! {
                p { "You are signed in as " (user.member.id) "." }
                p class="quiet" { "The first site that you join looks after you: its staff sees your tab." }
                (form::hidden("member_id", &user.member.id)) (form::hidden("name", &user.member.id))
            })),
            Visitor::UnknownKey(_) => (accepting(&key, &newcomer(&invitation))),
        }
    };
    Ok(site.page_with_key("You are invited", &main))
}

fn newcomer(invitation: &Invitation) -> Markup {
    html! {
        @if invitation.member_id.is_empty() {
            (form::id("Choose an id, such as bob: a-z, 0-9 and -", "member_id"))
        } @else {
            p { "Your id is " strong { (invitation.member_id) } "." }
            (form::hidden("member_id", &invitation.member_id))
        }
        (form::text("What shall we call you?", "name"))
        p class="quiet" {
            "All operators see both, for good: a nickname will do. This browser becomes your key, so "
            "use your own, and no private window."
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
