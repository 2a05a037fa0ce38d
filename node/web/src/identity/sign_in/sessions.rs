//! The part of the account page about a member's password, and the sessions that it has opened.

use dctrl_ui::{components::form, text};
use dctrl_vault::sign_in::Overview;
use maud::{Markup, html};
use serde_json::json;

use crate::common::{current_user::CurrentUser, time::LocalZone};

register! { section(MyPage::Account, 20, |user| Box::pin(async { Ok(section(user).await) })); }

/// The account page's section on password sessions. It is empty if the node has no vault.
async fn section(user: &CurrentUser) -> Markup {
    if user.site().vault.is_none() {
        return html! {};
    }
    let (id, zone) = (
        user.member.id.clone(),
        user.zone().await.unwrap_or_default(),
    );
    let overview = user.site().sign_in(move |it| Ok(it.overview(&id))).await;
    let set_up = format!("/sign-in/new?member_id={}", user.member.id);
    html! {
        section {
            h2 { (t!("sign-in-password")) }
            @match overview {
                Err(refusal) => p class="quiet" { (text::refusal(&refusal)) },
                Ok(Some(overview)) => {
                    (sessions(user, &overview, &zone))
                    p class="quiet" { (t!("sessions-you-have-recovery-codes", count = overview.recovery_codes)) }
                    div class="acts" { a class="act second" href=(set_up) { (t!("sessions-set-up-new-password")) } }
                }
                Ok(None) if user.is_limited() => p class="quiet" { (t!("sessions-you-have-none-setting")) },
                Ok(None) => {
                    p class="quiet" { (t!("sessions-with-password-and-one")) }
                    div class="acts" { a class="act second" id="set-up" href=(set_up) { (t!("sessions-set-up-password")) } }
                }
            }
        }
    }
}

fn sessions(user: &CurrentUser, overview: &Overview, zone: &LocalZone) -> Markup {
    html! {
        @if overview.sessions.is_empty() { p { (t!("sessions-nobody-is-signed-in")) } }
        ul class="rows" id="sessions" {
            @for session in &overview.sessions {
                @let (is_here, name) = (user.session.as_ref() == Some(&session.id), text::recorded(&session.device));
                li {
                    span class="what" {
                        @if is_here { (t!("keys-in-use-here", name = name)) } @else { (name) }
                        small { (t!("sessions-signed-in-on", time = zone.time(session.since * 1000))) }
                    }
                    @if !is_here && user.everyday_key.is_none() { (form::button("token.revoke", &json!({"id": session.id}), &t!("sessions-end-this-session"))) }
                }
            }
        }
        details {
            summary { (t!("sessions-recent-activity")) }
            ul class="rows" id="accesses" {
                @for access in &overview.accesses {
                    li { span class="what" { (text::recorded(&access.what)) small { (zone.time(access.time * 1000)) } } }
                }
            }
        }
    }
}
