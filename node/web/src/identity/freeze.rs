//! Lets a member freeze spending on their other devices, and says how a freeze ends.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{MemberFreeze, MemberUnfreeze, Refusal, SpendingFreeze};
use maud::{Markup, html};
use serde_json::json;

use super::{
    keys::has_passkey,
    sign_in::{full_rights, options::passkey_button},
};
use crate::{
    common::{current_user::CurrentUser, posted_form::PostedForm},
    forms::Form,
    signing::Plan,
};

const UNFREEZE: &str = "/me/do/unfreeze";

register! {
    member(UNFREEZE, ANY, composed(unfreeze));
    section(MyPage::Home, 5, |user| Box::pin(notice(user)));
    section(MyPage::Account, 5, |user| Box::pin(offer(user)));
}

fn present(user: &CurrentUser) -> Option<&SpendingFreeze> {
    user.caller.sign_in.as_ref()?.freeze_at(now_ms())
}

/// Whether this device may not spend.
pub(crate) fn is_frozen(user: &CurrentUser) -> bool {
    present(user).is_some_and(|freeze| freeze.stops(&user.key))
}

/// What a frozen device gets in place of a page for buying.
pub(crate) async fn cannot_buy(user: &CurrentUser) -> Result<Response, Refusal> {
    let title = t!("my-balance-buy-something");
    Ok(user.page(&title, &html! { h1 { (title) } (notice(user).await?) }))
}

async fn unfreeze(user: CurrentUser, _: PostedForm) -> Result<Plan, Refusal> {
    let plan = Plan::of(&MemberUnfreeze {});
    Ok(match present(&user) {
        Some(freeze) if !freeze.stops(&user.key) => plan.saying(t!("freeze-ended")),
        Some(freeze) if freeze.keys.iter().any(|key| *key == user.key) => {
            plan.saying(t!("freeze-taken-back"))
        }
        _ => plan,
    })
}

fn freeze_button(label: &str) -> Markup {
    Form::new::<MemberFreeze>("/me", json!({})).inline(label)
}

async fn offer(user: &CurrentUser) -> Result<Markup, Refusal> {
    if present(user).is_some() {
        return notice(user).await;
    }
    Ok(html! {
        section id="freeze" {
            h2 { (t!("options-lost-your-phone")) }
            p { (t!("freeze-offer")) }
            (freeze_button(&t!("action-member-freeze")))
        }
    })
}

async fn notice(user: &CurrentUser) -> Result<Markup, Refusal> {
    let Some(freeze) = present(user) else {
        return Ok(html! {});
    };
    let zone = user.zone().await?;
    let (since, is_stopped) = (zone.time(freeze.since_ms), freeze.stops(&user.key));
    let has_frozen = freeze.keys.iter().any(|key| *key == user.key);
    let mut own_keys = user
        .member
        .keys
        .iter()
        .map(|one| &one.key)
        .chain([&user.member.key]);
    let is_by_present_device = own_keys.any(|key| !key.is_empty() && freeze.keys.contains(key));
    let can_wait = freeze.ends_ms == 0 && (!user.is_limited() || user.member.key.is_empty());
    let unfreeze = Form::new::<MemberUnfreeze>("/me", json!({}))
        .to(UNFREEZE.to_owned())
        .grave(t!("freeze-only-if-found"));
    let (in_two_weeks, release) = (t!("freeze-end-in-14-days"), t!("freeze-release-other"));
    Ok(html! {
        section id="freeze" {
            @if is_stopped && has_frozen {
                h2 { (t!("freeze-all-devices")) }
                p { (t!("freeze-each-other")) }
            } @else if is_stopped && !is_by_present_device {
                h2 { (t!("freeze-this-device")) }
                p { (t!("freeze-by-former-device", time = since)) }
            } @else if is_stopped {
                h2 { (t!("freeze-this-device")) }
                p { (t!("freeze-this-device-since", time = since)) }
                p { (t!("freeze-if-not-you")) }
            } @else {
                h2 { (t!("freeze-other-devices")) }
                p { (t!("freeze-other-devices-since", time = since)) }
                @if !user.is_limited() { p { (t!("freeze-revoke-first")) } }
            }
            @if user.everyday_key.is_some() { p { a href=(full_rights::PATH) { (t!("freeze-replace-keys")) } } }
            @if freeze.ends_ms > 0 { p class="fault" { (t!("freeze-ends-on", time = zone.time(freeze.ends_ms))) } }
            @if is_stopped && has_passkey(&user.member) { (passkey_button("/me", "act")) }
            div class="acts" {
                @if freeze.ends_ms > 0 { (freeze_button(&t!("freeze-keep"))) }
                @else if is_stopped && !has_frozen { (freeze_button(&t!("action-member-freeze"))) }
                @if !is_stopped { (unfreeze.titled()) }
                @else if has_frozen { (unfreeze.grave(t!("freeze-stays-frozen")).dialog(&release, &release, &release)) }
                @else if can_wait { (unfreeze.dialog(&in_two_weeks, &in_two_weeks, &in_two_weeks)) }
            }
        }
    })
}
