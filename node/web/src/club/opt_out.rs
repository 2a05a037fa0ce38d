//! The unsubscribe link in optional emails. It works without signing in, on the node that sent the
//! email.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::{Identity, invitation};
use dctrl_proto::v1::{MailChoose, Refusal, RefusalCode};
use dctrl_vault::Secret;
use maud::html;

use crate::{Shared, common::error::Fault};

pub(crate) const ROUTE: &str = "/mail/off/{member}/{code}";

fn code(node: &Identity, member_id: &str) -> String {
    invitation::code(node, format!("/mail/off/{member_id}").as_bytes())
}

/// Where a member says that they want only essential mail.
#[must_use]
pub fn opt_out_path(node: &Identity, member_id: &str) -> String {
    format!("/mail/off/{member_id}/{}", code(node, member_id))
}

fn member(shared: &Shared, (id, shown): (String, String)) -> Result<String, Refusal> {
    let fits = Secret::from(shown) == code(&shared.site.identity, &id).into();
    fits.then_some(id).ok_or_else(|| {
        Refusal::rule(
            RefusalCode::Notfound,
            "mail.link",
            "This is the link of no mail.",
        )
    })
}

/// `GET` changes nothing: programs that scan mail follow its links.
pub(crate) async fn page(
    State(shared): State<Arc<Shared>>,
    Path(path): Path<(String, String)>,
) -> Result<Response, Fault> {
    member(&shared, path)?;
    let main = html! {
        h1 { "Less mail?" }
        p { "You would get no news, reminders or receipts any more. Invoices and warnings still come." }
        form class="acts" method="post" { button class="act" id="opt-out" { "Get only essential mail" } }
    };
    Ok(shared.site.page("Less mail?", &main))
}

/// `POST`, also by a mail program.
pub(crate) async fn sent(
    State(shared): State<Arc<Shared>>,
    Path(path): Path<(String, String)>,
) -> Result<Response, Fault> {
    shared
        .site
        .act(&MailChoose {
            member_id: member(&shared, path)?,
            only_essential: true,
        })
        .await?;
    let main = html! {
        h1 id="done" { "You get only essential mail" }
        p { "To change that, open " a href="/me/details" { "your details" } " or tell the club." }
    };
    Ok(shared.site.page("Less mail", &main))
}
