//! The page on which a member puts the money of a guest's purchase on their own balance.

use axum::response::Response;
use dctrl_proto::{
    claim::{ClaimKey, redeem_bytes},
    v1::{ClaimRedeem, Refusal},
};
use dctrl_ui::components::form;
use maud::html;
use serde_json::json;

use crate::{
    common::{current_user::CurrentUser, error::invalid, posted_form::PostedForm},
    forms::Form,
    signing::Plan,
};

register! {
    member("/me/claim", ANY, get(page)).help("members/buy").under("/me/account");
    member("/me/do/claim", ANY, composed(redeem));
}

async fn page(user: CurrentUser) -> Response {
    let title = t!("common-redeem-claim-code");
    let fields = html! { (form::id(&t!("claim-purchase"), "vend_id")) (form::id(&t!("claim-claim-code"), "code")) };
    let form = Form::new::<ClaimRedeem>("/me", json!({})).to("/me/do/claim".to_owned());
    let form = form.note(t!("claim-both-are-on-page")).with(&fields).main();
    user.page(
        &title,
        &html! { h1 data-still { (title) } (form.inline(&t!("claim-redeem"))) },
    )
}

async fn redeem(user: CurrentUser, posted: PostedForm) -> Result<Plan, Refusal> {
    let vend_id = posted.text("vend_id").trim().to_lowercase();
    let secret = hex::decode(
        posted
            .text("code")
            .replace(|sign: char| !sign.is_ascii_alphanumeric(), ""),
    );
    let key = secret
        .ok()
        .and_then(|secret| ClaimKey::new(&secret.try_into().ok()?));
    let key = key.ok_or_else(|| invalid(t!("claim-this-is-no-claim")))?;
    let signature = key.sign(&redeem_bytes(
        user.site().cluster(),
        &vend_id,
        &user.member.id,
    ));
    Ok(Plan::of(&ClaimRedeem { vend_id, signature }))
}
