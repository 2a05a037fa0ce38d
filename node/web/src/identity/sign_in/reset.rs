//! Resets a forgotten password with an emailed link and a code that is not emailed.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{RawQuery, State},
    response::Response,
};
use dctrl_http::Client;
use dctrl_proto::v1::Refusal;
use dctrl_ui::{components::form, text::Language};
use maud::html;

use super::{address_field, code_field, new_password_field, page};
use crate::{
    AppState, Site,
    common::{posted_form::PostedForm, query::field},
};

register! {
    public("/sign-in/forgot", NONE, get(first).post(forgot));
    public("/sign-in/reset", NONE, get(linked).post(reset));
}

async fn first(State(app): State<Arc<AppState>>) -> Response {
    let main = html! {
        @if app.site.has_mail {
            form method="post" {
                (address_field(""))
                div class="acts" { button class="act" id="send" { (t!("by-email-email-me-link")) } }
            }
        }
        p { a href="/me" { (t!("sign-in-sign-in-another-way")) } }
    };
    page(&app.site, &t!("reset-forgotten-password"), None, &main)
}

/// `POST /sign-in/forgot`. It answers at once, so that its timing reveals nothing about the
/// account.
async fn forgot(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Response {
    let main = html! {
        p id="sent" {
            (t!("reset-if-this-account-has"))
        }
    };
    let response = page(&app.site, &t!("application-check-your-email"), None, &main);
    let id = posted.secret("address");
    tokio::spawn(Language::current().scope(async move {
        if let Err(refusal) = app.hashing(client, move |it| it.forgot(id.expose())).await {
            tracing::debug!(%refusal, "no link was mailed");
        }
    }));
    response
}

fn choose(site: &Site, ticket: &str, refusal: Option<&Refusal>) -> Response {
    let main = html! {
        form method="post" action="/sign-in/reset" {
            (form::hidden("ticket", ticket))
            (new_password_field())
            (code_field(&t!("reset-code-of-your-app"), "code"))
            div class="acts" { button class="act" id="confirm" { (t!("reset-change-it")) } }
        }
    };
    page(site, &t!("reset-new-password"), refusal, &main)
}

/// `GET /sign-in/reset`. It does not use up the ticket, because email programs open links by
/// themselves.
async fn linked(State(app): State<Arc<AppState>>, RawQuery(query): RawQuery) -> Response {
    let ticket = field(query.unwrap_or_default().as_bytes(), "ticket");
    choose(&app.site, &ticket.unwrap_or_default(), None)
}

async fn reset(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Response {
    let [ticket, code, password] = ["ticket", "code", "password"].map(|name| posted.secret(name));
    if let Err(refusal) = app
        .hashing(client, move |it| {
            it.reset(&ticket, code.expose(), &password)
        })
        .await
    {
        return choose(&app.site, posted.text("ticket"), Some(&refusal));
    }
    let main = html! {
        p id="changed" { (t!("reset-whoever-was-signed-in")) }
        div class="acts" { a class="act" href="/sign-in" { (t!("common-sign-in")) } }
    };
    page(
        &app.site,
        &t!("reset-your-password-is-changed"),
        None,
        &main,
    )
}
