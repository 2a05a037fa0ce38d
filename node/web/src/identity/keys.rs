//! The part of a member's page that lists their keys and password sessions, and adds a key.

use dctrl_auth::key_code;
use dctrl_proto::v1::{KeyRevoke, MemberKey};
use dctrl_ui::{components::form, format::money};
use dctrl_vault::sign_in::Overview;
use maud::{Markup, html};
use serde_json::json;

use super::{pairing::PairingRequest, session::sign_out_button};
use crate::{
    common::{current_user::CurrentUser, time},
    forms::{self, Form},
    signing,
};

/// For how many days the key behind a password is valid.
const PASSWORD_DAYS: u64 = 365;

pub(crate) fn devices(user: &CurrentUser) -> Markup {
    let member = &user.member;
    let first = MemberKey {
        key: member.key.clone(),

        ..MemberKey::default()
    };
    let can_go = |key: &MemberKey| match user.is_limited() {
        true => key.key == user.key && user.session.is_none(),
        false => key.key != member.key || member.keys.iter().any(|one| one.limits.is_none()),
    };
    html! {
        section {
            h2 { "My keys" }
            ul class="rows" id="devices" {
                @for key in [&first].into_iter().chain(&member.keys) {
                    li {
                        span class="what" {
                            (name(key))
                            @if key.key == user.key { " (in use here)" }
                            @if let Some(limits) = &key.limits {
                                small {
                                    "Up to " (money::sats(limits.day_sats_max)) " a day"
                                    @if limits.desk { ", and the admin pages" }
                                    @if limits.expires_at_ms > 0 { ". End: " (time::relative(limits.expires_at_ms)) }
                                }
                            }
                        }
                        @if can_go(key) {
                            (revoke(user, key))
                        }
                    }
                }
            }
            @if user.session.is_none() && !user.is_limited() { div class="acts" { (key_file(user)) } }
        }
    }
}

/// A key's label. The first key has none, and which one is first can change, so a key without a
/// label goes by its code.
fn name(key: &MemberKey) -> String {
    match <[u8; 32]>::try_from(key.key.as_slice()) {
        Ok(bytes) if key.label.is_empty() => t!("keys-key", code = key_code::of(&bytes)),
        _ => key.label.clone(),
    }
}

fn revoke(user: &CurrentUser, key: &MemberKey) -> Markup {
    let consequences = match key.key == user.key {
        true => t!("keys-this-is-key-that"),
        false => t!("keys-device-or-key-file"),
    };
    let form =
        Form::new::<KeyRevoke>("/me", json!({"key": hex::encode(&key.key)})).grave(consequences);
    form.dialog(
        &t!("keys-revoke"),
        &t!("keys-revoke-question", name = name(key)),
        &t!("keys-revoke"),
    )
}

/// The page's script makes the key, fills in the hidden fields, and saves the file.
fn key_file(user: &CurrentUser) -> Markup {
    let title = t!("keys-add-key-file");
    // A label is personal, so only a data custodian takes one.
    let label = if user.caller.custodians_elsewhere.is_empty() {
        t!("keys-key-file")
    } else {
        String::new()
    };
    forms::dialog(&title, "second", &title, &title, |cancel| {
        html! {
            form method="post" action=(signing::PATH) data-key-file=(user.member.id) {
                (form::hidden(form::ACTION, "key.add"))
                (form::hidden(form::BODY, &json!({"key": {"label": label}}).to_string()))
                @for name in [form::STAMP, "key.key", "proof"] { (form::hidden(name, "")) }
                p { (t!("keys-key-file-lets-you")) }
                div class="acts" { (cancel) button class="act" { (t!("keys-create-and-download")) } }
            }
        }
    })
}

/// The section about the member's password. It is empty if the node has no vault.
pub(crate) async fn password(user: &CurrentUser) -> Markup {
    if user.site().vault.is_none() {
        return html! {};
    }
    let id = user.member.id.clone();
    let overview = user.site().sign_in(move |it| Ok(it.overview(&id))).await;
    html! {
        section {
            h2 { "My password" }
            @match overview {
                Err(refusal) => p class="quiet" { (refusal.message) },
                Ok(Some(overview)) => (account(user, &overview)),
                Ok(None) => {
                    p class="quiet" { "With one, any browser can sign in at this node." }
                    div class="acts" { a class="act second" id="set-up" href="/sign-in/new" { "Set one up" } }
                }
            }
        }
    }
}

fn account(user: &CurrentUser, overview: &Overview) -> Markup {
    html! {
        @if overview.sessions.is_empty() { p { "Nobody is signed in with it." } }
        ul class="rows" id="sessions" {
            @for session in &overview.sessions {
                @let is_here = user.session.as_ref() == Some(&session.id);
                li {
                    span class="what" {
                        (session.device) @if is_here { " (this browser)" }
                        small { "Signed in " (time::relative(session.since * 1000)) }
                    }
                    @if !is_here { (form::button("token.revoke", &json!({"id": session.id}), "Sign out")) }
                }
            }
        }
        details {
            summary { "What has happened with it" }
            ul class="rows" id="accesses" {
                @for access in &overview.accesses {
                    li { span class="what" { (access.what) small { (time::relative(access.time * 1000)) } } }
                }
            }
        }
        p class="quiet" {
            "Recovery codes left: " (overview.recovery_codes) ". For new ones, or another password, "
            "app or address, " a href="/sign-in/new" { "set it up anew" } "."
        }
    }
}

/// Asks for the code that another browser shows.
pub(crate) fn ask_code(was_wrong: bool) -> Markup {
    html! {
        section {
            h2 { "Let another browser in" }
            @if was_wrong {
                p class="fault" role="status" {
                    "No browser that wants to be yours shows this code. Look again: it is good "
                    "for 15 minutes. If that browser is at another node, paste its long code."
                }
            }
            form method="get" action="/me" {
                (form::text("The code that it shows", "code"))
                div class="acts" { button class="act second" id="find" { "Go on" } }
            }
        }
    }
}

/// The form that adds the key of a pairing request, and then goes to the page `then`.
pub(crate) fn admit(user: &CurrentUser, pairing: &PairingRequest, then: &str) -> Markup {
    let mut key = json!({"key": hex::encode(pairing.key)});
    // A label is personal, so only a data custodian takes one.
    let has_label = user.caller.custodians_elsewhere.is_empty();
    if pairing.is_password && has_label {
        key["label"] = format!(
            "password at {}",
            user.site().service.gateway().identity.name
        )
        .into();
    }
    if pairing.is_password {
        key["limits"] = json!({"expires_at_ms": time::in_days(PASSWORD_DAYS)});
    }
    let fields = html! {
        @if pairing.is_password {
            (form::number("How many sats it may spend a day", "key.limits.day_sats_max"))
        } @else {
            @if has_label { (form::text("What is it? Such as “phone”", "key.label")) }
            label {
                "How many sats it may spend a day"
                small { "Without any limit it can do all that you can, and revoke your other keys." }
                input name="key.limits.day_sats_max" type="number" inputmode="numeric" min="0" value="20000";
            }
            (form::hidden(form::NUMBER, "key.limits.day_sats_max"))
        }
        @if user.has_admin_access() {
            (form::switch(&match pairing.is_password {
                true => t!("keys-it-works-on-admin"),
                false => t!("keys-it-works-on-admin-pages"),
            }, "key.limits.desk", false))
        }
        div class="acts" {
            button class="act" id="admit" { "Allow it" }
            a class="act third" href="/me" { "Cancel" }
        }
    };
    html! {
        h1 { @if pairing.is_password { "Allow a password" } @else { "Let a browser in" } }
        p {
            "It shows " strong { (key_code::of(&pairing.key)) } ", and could spend from your tab. If "
            "somebody else gave you this code or link, cancel."
        }
        @if user.is_limited() {
            p class="fault" { "This takes a key without limits, such as that with which you joined." }
            (sign_out_button(user))
        } @else {
            (form::signed_then("key.add", &json!({"key": key, "proof": hex::encode(&pairing.proof)}), then, &fields))
        }
    }
}
