//! The admin page that creates an invitation link, and shows it.

use axum::response::Response;
use dctrl_auth::{fresh_request_id, invitation};
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{Invitation, InvitationMake};
use dctrl_ui::components::qr;
use maud::html;
use serde_json::json;

use super::join::granted_role;
use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, response::redirect, service::reply_or_refusal, time},
};

register! { member("/desk/invite", ANY, get(page)).help("club/roles").under("/desk/settings"); }

/// `GET /desk/invite`. It shows the invitation to sign, and afterwards its link. The code is
/// derived from the node's key and the user, so that nobody can plant their own code in the URL.
async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let (site, params) = (admin.site(), &admin.params);
    if params.text("occasion").is_empty() {
        return Ok(redirect(
            &admin.link(&[("occasion", &hex::encode(fresh_request_id()))]),
        ));
    }
    let code = invitation::code(
        &site.identity,
        format!("{} {}", admin.member.id, params.text("occasion")).as_bytes(),
    );
    let key = invitation::key(&code)?.public_key();
    let number = |name| params.text(name).parse::<u32>().unwrap_or(1);
    let wanted = Invitation {
        key: key.to_vec(),
        site_id: params.id("site"),
        roles: Vec::from_iter(Some(params.id("role")).filter(|role: &String| !role.is_empty())),
        member_id: params.id("member"),
        uses: number("uses"),
        expires_at_ms: time::in_days(number("days").into()),
        ..Invitation::default()
    };
    let names = admin.full_names([wanted.member_id.clone()].into()).await?;
    let terms = |it: &Invitation| {
        let who = match it.member_id.is_empty() {
            true => t!("invite-people", count = it.uses),
            false => names.of(&it.member_id).to_owned(),
        };
        html! { p { (t!("invite-can-join-with-this", who = who, role = granted_role(it), time = admin.time(it.expires_at_ms))) } }
    };
    let content = match reply_or_refusal(site.service.invitation(key, now_ms()).await) {
        Ok(made) => {
            let link = format!("{}/join/{code}", admin.origin);
            html! { (terms(&made)) (qr::code(&link, &t!("invite-invitation-as-qr-code"))) code class="code" id="link" { (link) } }
        }
        Err(refusal) if refusal.rule == "invitation" => html! {
            (terms(&wanted))
            (admin.form::<InvitationMake>(json!({"invitation": wanted})).main().inline(&t!("invite-create-link")))
        },
        Err(refusal) => html! { p role="status" { (dctrl_ui::text::refusal(&refusal)) } },
    };
    let back = if wanted.member_id.is_empty() {
        "/desk/people".to_owned()
    } else {
        format!("/desk/members/{}", wanted.member_id)
    };
    Ok(admin.show(
        &t!("invite-invitation"),
        &parts::link(&t!("common-back"), &back),
        &html! { section { (content) } },
    ))
}
