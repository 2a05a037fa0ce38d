//! A member gives notice for a day of their choice, and can ask to be erased afterwards.

use axum::response::Response;
use dctrl_proto::v1::{Club, ErasureRequest, Membership, MembershipEnd, Refusal};
use dctrl_ui::{components::form, format::date};
use maud::{Markup, html};
use serde_json::json;

use super::preview::{self, Draft};
use crate::{
    common::{
        current_user::CurrentUser, error::ErrorPage, posted_form::PostedForm, query::QueryParams,
    },
    forms::Form,
    identity::data_copy,
    signing::Plan,
};

pub(super) const PATH: &str = "/me/leave";

register! {
    member(PATH, ANY, get(page)).help("members/your-data").under("/me/account");
    member("/me/do/leave", ANY, composed(leave));
}

fn notice(user: &CurrentUser, last_on: &str) -> MembershipEnd {
    MembershipEnd {
        member_id: user.member.id.clone(),
        last_on: last_on.to_owned(),
        ..MembershipEnd::default()
    }
}

async fn checked(user: &CurrentUser, club: &Club, params: &QueryParams) -> Result<Markup, Refusal> {
    let draft = Draft::of(&notice(user, params.text("last_on")));
    let effect = user.effect(&draft, &user.member.id).await?;
    let after = &effect.membership;
    let content = html! {
        p { strong { (t!("membership-ends-on", day = date::day(&after.last_on))) } }
        @if !after.family.is_empty() { p { (t!("leave-household-too")) } }
        (preview::invoices(user, club, &effect).await?)
    };
    let erase = html! { @if after.erasure_asked_on.is_empty() { (form::switch(&t!("leave-erase-me"), "erase", false)) } };
    let form = draft
        .form("/me/dues")
        .to("/me/do/leave".to_owned())
        .hidden("last_on", params.text("last_on"))
        .with(&erase);
    Ok(preview::check(
        PATH,
        params,
        &content,
        &form.inline(&t!("membership-give-notice")),
    ))
}

async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let (reply, title) = (
        user.membership(&user.member.id, false).await?,
        t!("membership-give-notice"),
    );
    let result = match preview::is_asked(&params) {
        true => checked(&user, &reply.club.unwrap_or_default(), &params)
            .await
            .map_err(Some),
        false => Err(None),
    };
    let earliest = reply.earliest_last_on.as_str();
    let fields = html! {
        p { (t!("leave-earliest", day = date::day(earliest))) }
        (form::day(&t!("membership-last-day"), "last_on", params.text("last_on").max(earliest)))
    };
    let main = html! {
        h1 data-still { (title) }
        (result.unwrap_or_else(|refusal| preview::ask(refusal.as_ref(), &fields)))
        div class="acts" { (data_copy::link(&user, &user.member.id)) }
    };
    Ok(user.page(&title, &main))
}

async fn leave(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut plan = Plan::of(&notice(&user, posted.text("last_on")));
    if !posted.text("erase").is_empty() {
        plan.add(&ErasureRequest::default());
    }
    Ok(plan.saying(t!("leave-done")))
}

/// Lets a member ask their club for erasure, or take that back. It returns to the page `then`.
pub(crate) fn erasure(membership: &Membership, then: &str) -> Markup {
    let form = |withdraw| Form::new::<ErasureRequest>(then, json!({"withdraw": withdraw}));
    html! {
        @if membership.erasure_asked_on.is_empty() {
            div class="acts" { (form(false).note(t!("leave-erasure-note")).quiet().titled()) }
        } @else {
            (form(true).note(t!("leave-erasure-asked", day = date::day(&membership.erasure_asked_on))).inline(&t!("leave-erasure-withdraw")))
        }
    }
}
