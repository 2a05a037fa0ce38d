//! Hands the server to somebody else: its owner offers it, and the successor accepts.

use dctrl_proto::{
    site::Permission,
    v1::{KeyAdd, Refusal},
};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use super::{
    HandOver,
    page::{PATH, grave, plain_form},
};
use crate::{
    admin::{Admin, parts},
    forms::{self, Form},
    identity::sign_in::full_rights,
};

/// The owner's card.
pub(super) async fn offer(admin: &Admin) -> Result<Markup, Refusal> {
    let mut candidates = Vec::new();
    if admin.can(Permission::Read) {
        let people = admin.people().await?;
        let others = people.all().filter(|it| {
            it.id != admin.member.id && it.roles.iter().any(|role| role == "operator")
        });
        candidates.extend(others.map(|it| (it.id.to_string(), it.name.clone())));
    }
    candidates.push((admin.member.id.to_string(), t!("hand-over-myself")));
    let fields = html! {
        label { (t!("hand-over-to")) (forms::select("to", &candidates, "", false, true)) }
        (form::switch(&t!("hand-over-step-down"), "step_down", true))
        p { (t!("hand-over-effect")) }
    };
    let content = html! {
        @if let Some(offer) = admin.site().server.hand_over() {
            @let name = candidates.iter().find(|(id, _)| offer.member_id == **id).map_or(offer.member_id.as_str(), |(_, name)| name);
            (plain_form("hand-over", &html! { p { (t!("hand-over-waiting", name = name)) } }, &html! { button class="act second" { (t!("hand-over-withdraw")) } }))
        } @else {
            p { (t!("hand-over-who")) }
            div class="acts" { (grave(&t!("hand-over-button"), "hand-over", &fields)) }
        }
    };
    Ok(parts::card(&t!("hand-over-title"), &html! {}, &content))
}

/// The offer of the server to this user, and whether they have accepted it.
pub(super) fn offered(admin: &Admin) -> Option<(HandOver, bool)> {
    let offer = admin
        .site()
        .server
        .hand_over()
        .filter(|it| it.member_id == admin.member.id)?;
    let is_accepted = admin
        .member
        .keys
        .iter()
        .any(|it| hex::encode(&it.key) == offer.key);
    Some((offer, is_accepted))
}

/// The successor's card.
pub(crate) fn invitation(admin: &Admin) -> Markup {
    let Some((offer, is_accepted)) = offered(admin) else {
        return html! {};
    };
    let accept = Form::new::<KeyAdd>(
        PATH,
        json!({"key": {"key": offer.key}, "proof": offer.proof}),
    );
    let content = html! {
        @if is_accepted {
            p class="mark coming" { (t!("hand-over-under-way")) }
        } @else {
            p { (t!("hand-over-offered")) }
            @if admin.is_limited() { div class="acts" { (parts::link(&t!("keys-get-full-rights"), full_rights::PATH)) } } @else { (accept.inline(&t!("hand-over-accept"))) }
        }
    };
    parts::card(&t!("hand-over-title"), &html! {}, &content)
}
