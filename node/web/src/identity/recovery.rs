//! Warns a member that their keys are to be replaced, and lets them object.

use dctrl_auth::key_code;
use dctrl_proto::v1::{KeyRecovery, OpenDecision, Refusal, decision::Kind};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use super::sign_in::full_rights;
use crate::common::{current_user::CurrentUser, time::LocalZone};

pub(crate) fn recovery(open: &OpenDecision) -> Option<&KeyRecovery> {
    match open.decision.as_ref()?.kind.as_ref()? {
        Kind::Recovery(it) => Some(it),
        _ => None,
    }
}

/// The key that would take the place of all others.
pub(crate) fn new_key(open: &OpenDecision) -> &[u8] {
    recovery(open).map_or(&[], |it| &it.key)
}

/// The code that the device with that key shows.
pub(crate) fn code(open: &OpenDecision) -> String {
    new_key(open)
        .try_into()
        .map(key_code::long)
        .unwrap_or_default()
}

/// Loads the open decisions that would replace the user's keys.
pub(crate) async fn of(user: &CurrentUser) -> Result<Vec<OpenDecision>, Refusal> {
    let mut open = user.records(&["decision"]).await?.open;
    open.retain(|one| recovery(one).is_some_and(|it| it.member_id == user.member.id));
    Ok(open)
}

pub(crate) fn objection(open: &OpenDecision, zone: &LocalZone, is_everyday: bool) -> Markup {
    html! {
        section {
            h2 { (t!("recovery-is-this-you")) }
            p { (t!("recovery-on-full-rights-to", time = zone.time(open.time_ms), code = code(open))) }
            p {
                @if open.is_disputed && open.effective_at_ms > 0 {
                    (t!("recovery-overruled", time = zone.time(open.effective_at_ms)))
                } @else if open.is_disputed {
                    (t!("recovery-disputed"))
                } @else if open.effective_at_ms > 0 {
                    (t!("recovery-operators-have-approved-unless", time = zone.time(open.effective_at_ms)))
                } @else {
                    (t!("recovery-if-that-was-you"))
                }
            }
            @if is_everyday { p { a href=(full_rights::PATH) { (t!("recovery-see-whether-this-device")) } } }
            @if !open.is_disputed { (form::button("decision.withdraw", &json!({"decision_id": open.id}), &t!("recovery-i-object"))) }
        }
    }
}
