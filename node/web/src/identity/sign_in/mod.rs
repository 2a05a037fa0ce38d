//! Signing in with a password and a one-time code. These pages need no scripts.

mod api;
mod link;
mod reset;
mod set_up;

use std::sync::Arc;

use axum::{
    Extension, Router,
    extract::State,
    http::HeaderMap,
    response::Response,
    routing::{get, post},
};
use dctrl_http::{Client, problem};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::form;
use dctrl_vault::{VaultHandle, sign_in::SignIn};
use maud::{Markup, html};

use super::session::{self, CookieJar};
use crate::{
    AppState, Site,
    common::{error::ErrorPage, posted_form::PostedForm, response::redirect},
};

/// How many passwords may wait to be hashed, in total and from one address. The limit is low
/// because signed-in members need the same thread.
pub(crate) const HASHING_MAX: usize = 16;
pub(crate) const HASHING_PER_ADDRESS_MAX: usize = 3;
/// The error code that asks for a one-time code. It is not shown as an error.
pub(crate) const CODE_NEEDED: &str = "factor.needed";

pub(crate) fn routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/sign-in", get(first).post(password))
        .route("/sign-in/code", post(code).get(first))
        .route("/sign-in/new", get(set_up::first).post(set_up::begin))
        .route("/sign-in/set-up", get(set_up::step).post(set_up::confirm))
        .route("/sign-in/forgot", get(reset::first).post(reset::forgot))
        .route("/sign-in/reset", get(reset::linked).post(reset::reset))
        .route("/sign-in/link/{code}", get(link::page).post(link::accept))
        .route("/sign-out", post(session::sign_out))
        .route("/auth/{step}", post(api::step))
}

impl Site {
    pub(crate) fn vault(&self) -> Result<&VaultHandle, Refusal> {
        let message = "This node has no vault, and so no passwords.";
        self.vault
            .as_ref()
            .ok_or_else(|| Refusal::rule(RefusalCode::Notfound, "vault.none", message))
    }

    /// Queues an email at this node's own mail server.
    pub(crate) async fn send_email(
        &self,
        email: dctrl_vault::sign_in::AccountEmail,
    ) -> Result<(), Refusal> {
        self.require_mail()?;
        self.sign_in(move |it| {
            it.send(email);
            Ok(())
        })
        .await
    }

    pub(crate) fn require_mail(&self) -> Result<(), Refusal> {
        let message = t!("sign-in-this-node-has-no");
        self.has_mail
            .then_some(())
            .ok_or_else(|| Refusal::rule(RefusalCode::Precond, "mail.none", message))
    }

    /// Runs `work` on the vault's accounts.
    pub(crate) async fn sign_in<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut SignIn<'_>) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        self.vault()?
            .ask(move |kept, now| work(&mut kept.sign_in(now)?))
            .await
    }
}

impl AppState {
    /// Like [`Site::sign_in`], but rate-limited, for anonymous requests that hash a password.
    async fn hashing<T: Send + 'static>(
        &self,
        client: Client,
        work: impl FnOnce(&mut SignIn<'_>) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        let ticket = self.hashing_slots.enter(client.0).ok_or_else(|| {
            Refusal::rule(
                RefusalCode::Unavailable,
                "vault.busy",
                "Many sign in at this moment: try again.",
            )
        })?;
        // The slot is held until the work is done, even if the client disconnects.
        self.site.sign_in(move |it| (work(it), ticket).0).await
    }
}

/// Renders one step of signing in, with the error from the previous attempt.
pub(crate) fn page(site: &Site, title: &str, refusal: Option<&Refusal>, main: &Markup) -> Response {
    let error = refusal.filter(|refusal| refusal.rule != CODE_NEEDED);
    let main = html! {
        h1 { (title) }
        @if let Some(error) = error { p class="fault" role="alert" { (error.message) } }
        (main)
    };
    let mut response = site.page(title, &main);
    if let Some(refusal) = refusal {
        *response.status_mut() = problem::status(refusal);
    }
    response
}

pub(crate) fn code_field(label: &str, name: &str) -> Markup {
    html! { label { (label) input name=(name) autocomplete="one-time-code" spellcheck="false" required; } }
}

fn id_field(typed: &str) -> Markup {
    html! {
        label {
            "Member id"
            input name="member_id" value=(typed) autocomplete="username" autocapitalize="none"
                spellcheck="false" required;
        }
    }
}

fn new_password_field() -> Markup {
    html! {
        label {
            "New password, of 10 characters or more"
            input name="password" type="password" autocomplete="new-password" minlength="10" required;
        }
    }
}

fn password_page(site: &Site, typed: &str, refusal: Option<&Refusal>) -> Response {
    let main = html! {
        form method="post" action="/sign-in" {
            (id_field(typed))
            label { "Password" input name="password" type="password" autocomplete="current-password" required; }
            div class="acts" { button class="act" id="sign-in" { "Go on" } }
        }
        div class="acts" {
            a class="act third" href="/sign-in/new" { "Set up a password" }
            a class="act third" href="/sign-in/forgot" id="forgot" { "I forgot it" }
        }
    };
    page(site, "Sign in", refusal, &main)
}

fn code_page(site: &Site, ticket: &str, by_mail: bool, refusal: Option<&Refusal>) -> Response {
    let label = if by_mail {
        "The code that was mailed to you"
    } else {
        "The code of your app"
    };
    let main = html! {
        form method="post" action="/sign-in/code" {
            (form::hidden("ticket", ticket))
            @if by_mail { (form::hidden("by_mail", "yes")) }
            (code_field(label, "code"))
            p class="quiet" { "One of your recovery codes will do, too." }
            div class="acts" { button class="act" id="confirm" { "Sign in" } }
        }
    };
    page(site, "One more step", refusal, &main)
}

/// `GET /sign-in`
async fn first(State(app): State<Arc<AppState>>) -> Result<Response, ErrorPage> {
    app.site.sign_in(|_| Ok(())).await?;
    Ok(password_page(&app.site, "", None))
}

/// `POST /sign-in`
async fn password(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Response {
    let (id, password) = (posted.secret("member_id"), posted.secret("password"));
    match app
        .hashing(client, move |it| {
            it.password(id.expose(), &password, client.0)
        })
        .await
    {
        Ok(challenge) => code_page(
            &app.site,
            challenge.ticket.expose(),
            challenge.by_mail,
            None,
        ),
        Err(refusal) => password_page(&app.site, posted.text("member_id"), Some(&refusal)),
    }
}

/// `POST /sign-in/code`
async fn code(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    posted: PostedForm,
) -> Response {
    let site = &app.site;
    let (ticket, code, device) = (
        posted.secret("ticket"),
        posted.secret("code"),
        session::device(&headers),
    );
    match site
        .sign_in(move |it| it.open(&ticket, code.expose(), &device))
        .await
    {
        Ok(tokens) => CookieJar::of(site, client).set_session(redirect("/me"), Some(&tokens)),
        Err(refusal) if refusal.rule == "factor.wrong" => code_page(
            site,
            posted.text("ticket"),
            !posted.text("by_mail").is_empty(),
            Some(&refusal),
        ),
        Err(refusal) => password_page(site, "", Some(&refusal)),
    }
}
