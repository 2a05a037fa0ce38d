//! The unsubscribe link in optional emails. It works without signing in, on the node that sent the
//! email.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::{Identity, invitation};
use dctrl_proto::v1::{MailChoose, MemberId, Refusal, RefusalCode};
use dctrl_vault::Secret;
use maud::html;

use crate::{AppState, common::error::ErrorPage};

pub(crate) const ROUTE: &str = "/mail/off/{member}/{code}";

register! { public(ROUTE, NONE, get(page).post(self::submit)); }

fn code(node: &Identity, member_id: &MemberId) -> String {
    invitation::code(node, format!("/mail/off/{member_id}").as_bytes())
}

/// The path at which a member can unsubscribe from optional email.
#[must_use]
pub fn opt_out_path(node: &Identity, member_id: &MemberId) -> String {
    format!("/mail/off/{member_id}/{}", code(node, member_id))
}

fn member(app: &AppState, (id, presented): (MemberId, String)) -> Result<MemberId, Refusal> {
    let fits = Secret::from(presented) == code(&app.site.identity, &id).into();
    fits.then_some(id).ok_or_else(|| {
        Refusal::rule(
            RefusalCode::Notfound,
            "mail.link",
            t!("opt-out-this-unsubscribe-link-is"),
        )
    })
}

/// Only asks for confirmation, because email scanners follow links.
async fn page(
    State(app): State<Arc<AppState>>,
    Path(path): Path<(MemberId, String)>,
) -> Result<Response, ErrorPage> {
    member(&app, path)?;
    let main = html! {
        h1 { (t!("opt-out-less-mail")) }
        p { (t!("opt-out-you-would-get-no")) }
        form class="acts" method="post" { button class="act" id="opt-out" { (t!("opt-out-get-only-essential-mail")) } }
    };
    Ok(app.site.page(&t!("opt-out-less-mail"), &main))
}

/// Unsubscribes the member. An email program may post here directly.
async fn submit(
    State(app): State<Arc<AppState>>,
    Path(path): Path<(MemberId, String)>,
) -> Result<Response, ErrorPage> {
    app.site
        .submit_as_node(&MailChoose {
            member_id: member(&app, path)?,
            only_essential: true,
        })
        .await?;
    let main = html! {
        h1 id="done" { (t!("opt-out-you-get-only-essential")) }
        p { (t!("opt-out-to-change-that-open")) " " a href="/me/details" { (t!("personal-data-my-details")) } }
    };
    Ok(app.site.page(&t!("opt-out-less-mail-2"), &main))
}
