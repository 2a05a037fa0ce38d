//! Staff sign in a member who stands before them, with a QR code.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::Identity;
use dctrl_http::Client;
use dctrl_proto::v1::{KeyIssue, MemberId, Refusal};
use dctrl_ui::components::qr;
use maud::{Markup, html};
use serde_json::json;

use super::by_email::confirmation;
use crate::{
    AppState,
    admin::{Admin, parts},
    common::{
        current_user::Visitor,
        error::{ErrorPage, not_found},
        memory::owner,
        posted_form::PostedForm,
    },
    identity::{everyday, session::CookieJar},
    signing::Plan,
};

register! {
    member("/desk/sign-in/{id}", ANY, get(code)).under("/desk/members");
    member("/desk/do/sign-in", ANY, composed(issue));
    public("/sign-in/staff/{id}", ANY, get(open).post(accept));
}

/// An everyday key that waits for the member's browser.
pub(crate) struct Handover {
    member_id: MemberId,
    name: String,
    key: Identity,
}

pub(crate) fn button(admin: &Admin, member_id: &MemberId, name: &str) -> Markup {
    let form = admin
        .composed::<KeyIssue>("sign-in", json!({}))
        .hidden("member", member_id);
    form.note(t!("by-staff-do-this-only-in", name = name))
        .dialog(
            &t!("by-staff-sign-them-in"),
            &t!("by-staff-sign-in-on-new", name = name),
            &t!("by-staff-show-code"),
        )
}

pub(in crate::identity) async fn issue(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (member_id, key): (MemberId, _) = (posted.text("member").into(), everyday::fresh_key());
    let name = admin
        .full_names([member_id.clone()].into())
        .await?
        .of(&member_id)
        .to_owned();
    let plan = Plan::of(&KeyIssue {
        member_id: member_id.clone(),
        key: key.public_key().to_vec(),
        ..KeyIssue::default()
    });
    let id = hex::encode(dctrl_auth::fresh_request_id());
    admin.app.handovers.put(
        owner(&member_id),
        &id,
        0,
        Handover {
            member_id,
            name,
            key,
        },
    );
    Ok(plan.then(format!("/desk/sign-in/{id}")))
}

fn find(app: &AppState, id: &str) -> Result<Arc<Handover>, Refusal> {
    app.handovers.get_of_anybody(id).ok_or_else(gone)
}

fn gone() -> Refusal {
    not_found(t!("by-staff-this-code-has-been"))
}

pub(in crate::identity) async fn code(
    admin: Admin,
    Path(id): Path<String>,
) -> Result<Response, ErrorPage> {
    let (handover, link) = (
        find(&admin.app, &id)?,
        format!("{}/sign-in/staff/{id}", admin.origin),
    );
    let content = html! {
        section {
            p { (t!("by-staff-let-scan-this-code", name = handover.name)) }
            (qr::code(&link, &t!("by-staff-link-as-qr-code")))
            code class="code" id="link" { (link) }
        }
    };
    let back = parts::link(
        &t!("common-back"),
        &format!("/desk/members/{}", handover.member_id),
    );
    Ok(admin.show(
        &t!("by-staff-sign-in-on-new", name = handover.name),
        &back,
        &content,
    ))
}

async fn open(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    Ok(confirmation(
        &app.site,
        &visitor,
        &find(&app, &id)?.name,
        "/me",
    ))
}

async fn accept(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    Path(id): Path<String>,
    _: PostedForm,
) -> Result<Response, ErrorPage> {
    let found = find(&app, &id)?;
    let taken = app
        .handovers
        .take(owner(&found.member_id))
        .filter(|taken| Arc::ptr_eq(taken, &found));
    Ok(everyday::sign_in(
        CookieJar::of(&app.site, client),
        &taken.ok_or_else(gone)?.key,
        "/me",
    ))
}
