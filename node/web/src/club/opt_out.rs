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
            "This is the link of no mail.",
        )
    })
}

/// Only asks for confirmation, because email scanners follow links.
pub(crate) async fn page(
    State(app): State<Arc<AppState>>,
    Path(path): Path<(MemberId, String)>,
) -> Result<Response, ErrorPage> {
    member(&app, path)?;
    let main = html! {
        h1 { "Less mail?" }
        p { "You would get no news, reminders or receipts any more. Invoices and warnings still come." }
        form class="acts" method="post" { button class="act" id="opt-out" { "Get only essential mail" } }
    };
    Ok(app.site.page("Less mail?", &main))
}

/// Unsubscribes the member. An email program may post here directly.
pub(crate) async fn submit(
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
        h1 id="done" { "You get only essential mail" }
        p { "To change that, open " a href="/me/details" { "your details" } " or tell the club." }
    };
    Ok(app.site.page("Less mail", &main))
}
