//! A member who has an everyday key asks the operators for full rights on this device.
//!
//! The everyday key signs the request, and names the browser's own key in it. So these handlers
//! look at both.

use std::sync::Arc;

use axum::{
    extract::{FromRequestParts, State},
    http::request::Parts,
    response::Response,
};
use dctrl_auth::key_code;
use dctrl_proto::v1::{OpenDecision, RecoveryRequest};
use dctrl_ui::components::form;
use maud::{Markup, html};

use super::options::{key_file_form, passkey_button};
use crate::{
    AppState,
    common::{
        current_user::{CurrentUser, Visitor},
        error::{ErrorPage, invalid},
        json::{self, Problem},
        posted_form::require_same_origin,
        response::redirect,
    },
    identity::recovery,
};

pub(crate) const PATH: &str = "/sign-in/full-rights";

register! { public(PATH, ANY, get(page).post(request)); }

async fn page(State(app): State<Arc<AppState>>, mut request: Parts) -> Result<Response, ErrorPage> {
    let own_key = match Visitor::from_request_parts(&mut request, &app).await? {
        Visitor::Member(user) if user.has_own_key() => return Ok(redirect("/me/account")),
        Visitor::UnknownKey(key) => Some(key),
        _ => None,
    };
    let Some(user) = CurrentUser::with_everyday_key(&app, &request).await? else {
        return Ok(redirect("/sign-in/lost"));
    };
    let title = t!("keys-get-full-rights");
    let main = html! {
        div class="narrow" {
            h1 { (title) }
            p { (t!("full-rights-you-are-signed-in")) }
            @match recovery::of(&user).await?.first() {
                Some(open) if own_key.is_none() => div data-anonymous { (status(&user, open, None).await?) },
                Some(open) => (status(&user, open, own_key).await?),
                None => (ask(&user)),
            }
            div class="acts" { a class="act third" href="/me" { (t!("application-go-to-my-page")) } }
        }
    };
    Ok(app.site.page_with_key(&title, &main))
}

fn ask(user: &CurrentUser) -> Markup {
    html! {
        @if user.site().can_use_passkeys() && super::super::keys::has_passkey(&user.member) {
            section { h2 { (t!("full-rights-with-your-passkey-at")) } (passkey_button("/me/account", "act")) }
        }
        section class="needs-script" { h2 { (t!("keys-use-key-file")) } (key_file_form("/me/account")) }
        section {
            h2 { (t!("full-rights-ask-operators")) }
            p { (t!("full-rights-they-check-that-it")) }
            p { (t!("full-rights-freezes")) " " a href="/me/account#freeze" { (t!("full-rights-only-freeze")) } }
            noscript { p { (t!("full-rights-this-needs-browser-with")) } }
            form class="acts needs-script" data-sign-in=(user.member.id) {
                (form::hidden(form::THEN, PATH))
                button class="act second" { (t!("full-rights-ask-for-full-rights")) }
            }
        }
    }
}

async fn status(
    user: &CurrentUser,
    open: &OpenDecision,
    own_key: Option<[u8; 32]>,
) -> Result<Markup, ErrorPage> {
    let zone = user.zone().await?;
    Ok(html! {
        section {
            @match own_key.filter(|key| recovery::new_key(open) == key) {
                None => p { (t!("full-rights-there-is-request-from")) },
                Some(_) if open.effective_at_ms > 0 => {
                    h2 { (t!("full-rights-approved")) }
                    p { (t!("full-rights-this-browser-gets-full", time = zone.time(open.effective_at_ms))) }
                }
                Some(key) => {
                    h2 { (t!("full-rights-waiting-for-operators")) }
                    @if open.is_disputed { p { (t!("recovery-disputed")) } }
                    p { (t!("full-rights-tell-operator-this-code")) }
                    p class="sum" id="code" { (key_code::long(&key)) }
                }
            }
        }
    })
}

/// `POST /sign-in/full-rights`, by the page's script, which shows the browser's own key.
async fn request(
    State(app): State<Arc<AppState>>,
    mut request: Parts,
) -> Result<Response, Problem> {
    require_same_origin(&request.headers)?;
    let visitor = Visitor::from_request_parts(&mut request, &app).await;
    let signer = CurrentUser::with_everyday_key(&app, &request)
        .await?
        .and_then(|user| user.everyday_key);
    let (Ok(Visitor::UnknownKey(key)), Some(signer)) = (visitor, signer) else {
        return Err(invalid(t!("signing-that-page-was-open")).into());
    };
    json::answer(
        app.site
            .submit_as(&signer, &RecoveryRequest { key: key.to_vec() })
            .await,
    )
}
