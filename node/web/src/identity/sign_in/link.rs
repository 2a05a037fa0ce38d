//! The page behind the one-time link that `dctrl-node sign-in` prints.

use std::sync::Arc;

use axum::{
    body::Bytes,
    extract::{Path, State},
    response::Response,
};
use dctrl_auth::sign_in_link::SignInLink;
use dctrl_host::clock::now_ms;
use dctrl_proto::v1::{KeyAdd, KeyRevoke, MemberKey, Refusal, RefusalCode};
use dctrl_ui::components::form;
use maud::html;
use serde::Deserialize;

use crate::{
    AppState,
    common::{
        current_user::Visitor,
        error::{ErrorPage, not_found},
        json::{self, Problem},
    },
};

/// How often the link's key tries to revoke itself while the federation does not answer.
const REVOKE_TRIES: usize = 10;

register! { public("/sign-in/link/{code}", ANY, get(page).post(accept)); }

fn read(code: &str) -> Result<SignInLink, Refusal> {
    let link = SignInLink::parse(code).ok_or_else(|| not_found(t!("link-this-is-no-sign")))?;
    if link.expires_at_ms <= now_ms() {
        return Err(not_found(t!("link-this-sign-in-link")));
    }
    Ok(link)
}

/// `GET /sign-in/link/{code}`. It only asks, because chat programs open links by themselves.
async fn page(
    State(app): State<Arc<AppState>>,
    Path(code): Path<String>,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    let (link, title) = (read(&code)?, t!("common-sign-in"));
    // The link of somebody whose server has only just asked to join.
    let signer = link
        .action(app.site.cluster())
        .key
        .try_into()
        .ok()
        .filter(|key| app.site.server.owner() == Some(*key));
    if let Some(waiting) = signer.and_then(|_| app.site.server.waiting()) {
        let mut response = app.site.page(&title, &html! { h1 { (t!("link-nearly-there")) } p id="waiting" { (waiting) } p class="quiet" { (t!("link-this-page-goes-on")) } });
        response
            .headers_mut()
            .insert(axum::http::header::REFRESH, 2.into());
        return Ok(response);
    }
    let main = html! {
        h1 data-still { (title) }
        @if let Visitor::Member(user) = visitor {
            p { (t!("link-this-browser-is-signed", name = user.name())) }
            div class="acts" { a class="act" href=(if user.has_admin_access() { "/desk" } else { "/me" }) { (t!("common-continue")) } }
        } @else {
            p { (t!("link-this-link-signs-you", site = app.site.name(), id = link.member_id)) }
            noscript { p { (t!("link-your-browser-makes-key")) } }
            form data-sign-in=(link.member_id) {
                (form::hidden(form::THEN, "/start"))
                div class="acts" { button class="act" { (title) } }
            }
        }
    };
    Ok(app.site.page_with_key(&title, &main))
}

#[derive(Deserialize)]
struct BrowserKey {
    key: String,
    proof: String,
}

/// `POST /sign-in/link/{code}`. The link's key adds the browser's, and then revokes itself.
async fn accept(
    State(app): State<Arc<AppState>>,
    Path(code): Path<String>,
    body: Bytes,
) -> Result<Response, Problem> {
    let (site, link) = (&app.site, read(&code)?);
    let BrowserKey { key, proof } = json::read(&body)?;
    let [key, proof] = [key, proof].map(|text| hex::decode(text).unwrap_or_default());
    // The browser then tries again with a new key, so the link must not be used up.
    super::options::require_unused(site, &key, &link.member_id).await?;
    let add = KeyAdd {
        key: Some(MemberKey {
            key,
            ..MemberKey::default()
        }),
        proof,
    };
    let own = link.key();
    // Two browsers must not both get in before the revocation, and a client that hangs up must not
    // keep it from happening.
    let app = Arc::clone(&app);
    let first = link.action(site.cluster());
    let steps = tokio::spawn(async move {
        let _turn = app.sign_in_turn.lock().await;
        let added = match app.site.submit(first).await {
            Ok(_) => app.site.submit_as(&own, &add).await,
            // It may still be ordered, and then its key has to go, too.
            Err(refusal) if refusal.code() == RefusalCode::Unavailable => Err(refusal),
            Err(refusal) => return Err(refusal),
        };
        if added
            .as_ref()
            .is_err_and(|refusal| refusal.rule == "action.key")
        {
            return Err(not_found(t!("link-this-sign-in-link-has")));
        }
        let revoke = KeyRevoke {
            key: own.public_key().to_vec(),
            force: false,
        };
        for _ in 0..REVOKE_TRIES {
            match app.site.submit_as(&own, &revoke).await {
                Err(refusal) if refusal.code() == RefusalCode::Unavailable => {}
                _ => break,
            }
        }
        added
    });
    json::answer(
        steps
            .await
            .unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic())),
    )
}
