//! All ways to sign in. This file handles the password with its one-time code, which
//! needs no scripts.

mod api;
pub(crate) mod by_email;
pub(crate) mod by_staff;
pub(crate) mod full_rights;
mod link;
pub(crate) mod options;
mod reset;
pub(crate) mod sessions;
mod set_up;

use std::sync::Arc;

use axum::{Extension, extract::State, http::HeaderMap, response::Response};
use dctrl_http::{Client, problem};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::{
    components::form,
    text::{self, Language, Surroundings},
};
use dctrl_vault::{VaultHandle, sign_in::SignIn};
use maud::{Markup, html};

use super::session::{self, CookieJar};
use crate::{
    AppState, Site,
    common::{error::ErrorPage, posted_form::PostedForm, query::QueryParams, response::redirect},
};

/// How many passwords may wait to be hashed, in total and from one address. The limit is low
/// because signed-in members need the same thread.
pub(crate) const HASHING_MAX: usize = 16;
pub(crate) const HASHING_PER_ADDRESS_MAX: usize = 3;
/// A longer address of the page to show afterwards would make an email's link unwieldy.
const THEN_BYTES_MAX: usize = 300;
/// The error code that asks for a one-time code. It is not shown as an error.
pub(crate) const CODE_NEEDED: &str = "factor.needed";

register! {
    public("/sign-in", NONE, get(first).post(password)).help("members/sign-in");
    public("/sign-in/code", NONE, get(first).post(code));
}

/// The page to show after signing in: `wanted` if that is one for members, so that no link leads to
/// another site.
fn own_page(wanted: &str) -> &str {
    let is_own = ["/me", "/desk", "/chain", full_rights::PATH]
        .iter()
        .any(|start| wanted.starts_with(start));
    let is_plain =
        wanted.len() <= THEN_BYTES_MAX && wanted.bytes().all(|byte| byte.is_ascii_graphic());
    if is_own && is_plain { wanted } else { "/me" }
}

/// The page for passwords, which leads on to `then`.
fn password_path(then: &str) -> String {
    match own_page(then) {
        "/me" => "/sign-in".to_owned(),
        then => format!(
            "/sign-in?{}",
            QueryParams::parse("").with(&[(form::THEN, then)])
        ),
    }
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
        self.sign_in(move |it| it.send(email)).await
    }

    fn require_unsealed(&self) -> Result<(), Refusal> {
        let trouble = self.vault()?.trouble();
        trouble.map_or(Ok(()), |message| {
            Err(Refusal::rule(
                RefusalCode::Unavailable,
                "vault.sealed",
                message,
            ))
        })
    }

    pub(crate) fn require_mail(&self) -> Result<(), Refusal> {
        let message = t!("sign-in-this-node-has-no");
        self.has_mail
            .then_some(())
            .ok_or_else(|| Refusal::rule(RefusalCode::Precond, "mail.none", message))
    }

    /// Runs `work` on the vault's accounts. The emails that it causes are in the page's language.
    pub(crate) async fn sign_in<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut SignIn<'_>) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T, Refusal> {
        let (language, around) = (Language::current(), Surroundings::current());
        self.vault()?
            .ask(move |kept, now| {
                Surroundings::apply(around, || language.apply(|| work(&mut kept.sign_in(now)?)))
            })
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
        div class="narrow" {
            h1 { (title) }
            @if let Some(error) = error { p class="fault" role="alert" { (text::refusal(error)) } }
            (main)
        }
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

/// The field for an email address. It also takes a member id.
fn address_field(typed: &str) -> Markup {
    html! {
        label {
            (t!("sign-in-email-address-or-member"))
            input name="address" value=(typed) inputmode="email" autocomplete="username" autocapitalize="none"
                spellcheck="false" required;
        }
    }
}

fn new_password_field() -> Markup {
    html! {
        label {
            (t!("sign-in-new-password-of-10"))
            input name="password" type="password" autocomplete="new-password" minlength="10" required;
        }
    }
}

fn password_page(site: &Site, typed: &str, then: &str, refusal: Option<&Refusal>) -> Response {
    let main = html! {
        form method="post" action="/sign-in" {
            (form::hidden(form::THEN, then))
            (address_field(typed))
            label { (t!("sign-in-password")) input name="password" type="password" autocomplete="current-password" required; }
            div class="acts" { button class="act" id="sign-in" { (t!("common-continue")) } }
        }
        div class="acts" {
            a class="act third" href="/sign-in/forgot" id="forgot" { (t!("sign-in-i-forgot-it")) }
            a class="act third" href=(own_page(then)) { (t!("sign-in-sign-in-another-way")) }
        }
    };
    page(site, &t!("common-sign-in"), refusal, &main)
}

fn code_page(
    site: &Site,
    ticket: &str,
    by_mail: bool,
    then: &str,
    refusal: Option<&Refusal>,
) -> Response {
    let label = if by_mail {
        t!("sign-in-code-that-was-mailed")
    } else {
        t!("sign-in-code-of-your-app")
    };
    let main = html! {
        form method="post" action="/sign-in/code" {
            (form::hidden("ticket", ticket))
            (form::hidden(form::THEN, then))
            @if by_mail { (form::hidden("by_mail", "yes")) }
            (code_field(&label, "code"))
            p class="quiet" { (t!("sign-in-one-of-your-recovery")) }
            div class="acts" { button class="act" id="confirm" { (t!("common-sign-in")) } }
        }
    };
    page(site, &t!("sign-in-one-more-step"), refusal, &main)
}

async fn first(
    State(app): State<Arc<AppState>>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    app.site.sign_in(|_| Ok(())).await?;
    Ok(password_page(&app.site, "", params.text(form::THEN), None))
}

async fn password(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Response {
    let (id, password) = (posted.secret("address"), posted.secret("password"));
    let then = posted.text(form::THEN);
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
            then,
            None,
        ),
        Err(refusal) => password_page(&app.site, posted.text("address"), then, Some(&refusal)),
    }
}

async fn code(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    posted: PostedForm,
) -> Response {
    let (site, then) = (&app.site, own_page(posted.text(form::THEN)));
    let (ticket, code, device) = (
        posted.secret("ticket"),
        posted.secret("code"),
        session::device(&headers),
    );
    let jar = CookieJar::of(site, client);
    let present = jar.session(&headers);
    match site
        .sign_in(move |it| it.open(&ticket, code.expose(), &device, present.as_ref()))
        .await
    {
        Ok(tokens) => jar.set_session(redirect(then), Some(&tokens)),
        Err(refusal) if refusal.rule == "factor.wrong" => code_page(
            site,
            posted.text("ticket"),
            !posted.text("by_mail").is_empty(),
            then,
            Some(&refusal),
        ),
        Err(refusal) => password_page(site, "", then, Some(&refusal)),
    }
}
