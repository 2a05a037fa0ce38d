//! Has the node's vault sign the forms of members who signed in with a password.
//!
//! Important actions ask for the second factor again.

use std::sync::Arc;

use axum::{Extension, extract::State, http::Uri, response::Response};
use dctrl_auth::fresh_request_id;
use dctrl_host::clock::now_ms;
use dctrl_proto::consent::Pending;
use dctrl_proto::{
    action::{self, Description, REQUEST_ID_BYTES},
    v1::{Refusal, RefusalCode},
};
use dctrl_ui::components::form;
use dctrl_vault::sign_in::Unsigned;
use maud::{Markup, html};
use ring::digest::{SHA256, digest};
use serde_json::Value;

use super::{personal_data, session::Session, sign_in};
use crate::{
    AppState,
    common::{
        current_user::Visitor, error::ErrorPage, posted_form::PostedForm, response::redirect,
    },
};

/// For how long the forms of a page can be sent.
const PAGE_LIFE_MS: u64 = 60 * 60 * 1000;
const CODE: &str = "_code";

/// Makes the stamp for one rendering of a page. A form that is sent twice with the same stamp takes
/// effect only once.
pub(crate) fn stamp() -> String {
    format!(
        "{}.{}",
        now_ms() + PAGE_LIFE_MS,
        hex::encode(fresh_request_id())
    )
}

async fn unsigned(posted: &PostedForm, visitor: Visitor) -> Result<(Unsigned, Value), Refusal> {
    let old = || {
        Refusal::rule(
            RefusalCode::Invalid,
            "form.old",
            "That page was open for too long.",
        )
    };
    let stamp = posted.text(form::STAMP);
    let end = stamp.split_once('.').and_then(|(end, _)| end.parse().ok());
    let expires_at_ms = end.filter(|end| now_ms() < *end).ok_or_else(old)?;
    let body = form::payload(&posted.fields().collect::<Vec<_>>()).ok_or_else(old)?;
    let action = action::find(posted.text(form::ACTION))?;
    let signed = match &visitor {
        Visitor::Member(user) if body.get(personal_data::PLAIN).is_some() => {
            personal_data::seal(user, &body).await?
        }
        _ => body.clone(),
    };
    let payload = action.payload_from_json(&signed.to_string())?;
    let mut request_id = [0; REQUEST_ID_BYTES];
    let all = digest(
        &SHA256,
        format!("{stamp} {} {signed}", action.name).as_bytes(),
    );
    request_id.copy_from_slice(&all.as_ref()[..REQUEST_ID_BYTES]);
    let mut unsigned = Unsigned {
        action,
        payload,
        request_id,
        expires_at_ms,
    };
    if let Visitor::Member(user) = visitor {
        user.site().encrypt(user.key, &mut unsigned).await?;
    }
    Ok((unsigned, body))
}

/// Handles `POST` to any page for members.
pub(crate) async fn submit(
    State(app): State<Arc<AppState>>,
    session: Option<Extension<Session>>,
    uri: Uri,
    visitor: Visitor,
    posted: PostedForm,
) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let here = uri.path_and_query().map_or("/me", |here| here.as_str());
    let Some(Extension(Session(refresh))) = session else {
        let refusal = Refusal::rule(
            RefusalCode::Unauth,
            "session.ended",
            "You are not signed in any more.",
        );
        return Err(ErrorPage::before_payment(refusal, "/sign-in"));
    };
    let (unsigned, body) = unsigned(&posted, visitor)
        .await
        .map_err(|refusal| ErrorPage::before_payment(refusal, here))?;
    let (action, code) = (unsigned.action, posted.secret(CODE));
    let signed = match site
        .sign_in(move |it| it.sign(&refresh, unsigned, code.expose()))
        .await
    {
        Err(refusal) if refusal.rule.starts_with("factor.") => {
            let main = step_up(action, &body, &posted, &refusal, here);
            return Ok(sign_in::page(site, "Is it you?", Some(&refusal), &main));
        }
        signed => signed.map_err(|refusal| ErrorPage::before_payment(refusal, here))?,
    };
    let subject = site
        .submit(signed)
        .await
        .map_err(|refusal| ErrorPage::after_action(refusal, here))?;
    if Pending::of(&subject).is_some() {
        return Ok(redirect(&format!("{}?pending", uri.path())));
    }
    let then = Some(posted.text(form::THEN))
        .filter(|then| ["/me", "/desk"].iter().any(|own| then.starts_with(own)));
    Ok(redirect(then.unwrap_or(here)))
}

fn step_up(
    action: &Description,
    body: &Value,
    posted: &PostedForm,
    refusal: &Refusal,
    back: &str,
) -> Markup {
    html! {
        @if refusal.rule == sign_in::CODE_NEEDED { p { (refusal.message) } }
        section {
            h2 { "You sign" }
            p { (action.summary) }
            dl { (terms("", body)) }
        }
        form method="post" {
            @for (name, value) in posted.fields().filter(|(name, _)| *name != CODE) {
                (form::hidden(name, value))
            }
            (sign_in::code_field("Code, or a recovery code", CODE))
            div class="acts" {
                button class="act" id="confirm" { "Sign" }
                a class="act third" href=(back) { "Cancel" }
            }
        }
    }
}

/// Lists every value in an action.
fn terms(name: &str, value: &Value) -> Markup {
    html! {
        @match value {
            Value::Object(all) => @for (name, value) in all { (terms(name, value)) },
            Value::Array(all) => @for value in all { (terms(name, value)) },
            Value::String(text) => { dt { (name.replace('_', " ")) } dd { (text) } }
            other => { dt { (name.replace('_', " ")) } dd { (other) } }
        }
    }
}
