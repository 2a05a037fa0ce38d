//! The page that somebody sees who is not signed in, with all ways to sign in.

use std::sync::Arc;

use axum::{body::Bytes, extract::State, http::Uri, response::Response};
use dctrl_proto::v1::PasskeySignIn;
use dctrl_ui::components::form;
use maud::{Markup, html};

use super::by_email;
use crate::{
    AppState,
    common::{
        json::{self, Problem},
        language,
    },
    identity::pairing,
};

register! {
    public("/sign-in/passkey", post(with_passkey));
    public("/sign-in/lost", get(lost)).help("members/lost-phone");
}

/// Stands in for the page at `uri`. `key` is the browser's own, once its script has shown that.
pub(crate) fn page(app: &AppState, uri: &Uri, key: Option<&[u8; 32]>) -> Response {
    let (site, title) = (&app.site, t!("common-sign-in"));
    let here = uri.path_and_query().map_or("/me", |it| it.as_str());
    let main = html! {
        div class="narrow" data-anonymous[key.is_none()] {
            h1 { (title) }
            @if let Some(code) = key.and_then(|key| pairing::code_section(app, key)) { (code) } @else { span data-still {} }
            (passkey_button(here, "act"))
            (by_email::form(site, here))
            div class="acts" {
                @if site.vault.is_some() { a class="act third" id="password" href="/sign-in" { (t!("options-use-password")) } }
                a class="act third" href="/sign-in/lost" { (t!("options-i-have-lost-my")) }
            }
            (pairing::ask_for_code())
            @if site.vault.is_none() { noscript { p { (t!("pairing-this-node-has-no")) } } }
            p { a href="/" { (t!("options-not-member-yet")) } }
            (language::links(here))
        }
    };
    site.page_with_key(&title, &main)
}

/// The script has a passkey admit the browser's key, and goes to the page `then`.
pub(super) fn passkey_button(then: &str, class: &str) -> Markup {
    html! {
        form class="acts needs-script" {
            (form::hidden("_passkey", "")) (form::hidden(form::THEN, super::own_page(then)))
            button class=(class) { (t!("options-use-passkey")) }
        }
    }
}

async fn with_passkey(State(app): State<Arc<AppState>>, body: Bytes) -> Result<Response, Problem> {
    json::answer(
        app.site
            .submit_as_node(&json::read::<PasskeySignIn>(&body)?)
            .await,
    )
}

async fn lost(State(app): State<Arc<AppState>>) -> Response {
    let (site, title) = (&app.site, t!("options-lost-your-phone"));
    let main = html! {
        div class="narrow" {
            h1 data-still { (title) }
            section {
                h2 { (t!("options-if-you-have-passkey")) }
                p { (t!("options-it-gives-this-device")) }
                (passkey_button("/me/account", "act second"))
            }
            @if site.has_mail {
                section {
                    h2 { (t!("options-if-club-has-your")) }
                    p { (t!("options-link-lets-you-buy")) }
                    (by_email::form(site, super::full_rights::PATH))
                }
            }
            section {
                h2 { (t!("options-if-you-have-neither")) }
                p { (t!("options-ask-your-clubs-staff")) }
            }
            (language::links("/sign-in/lost"))
        }
    };
    site.page_with_key(&title, &main)
}
