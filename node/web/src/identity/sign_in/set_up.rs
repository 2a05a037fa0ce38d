//! Sets up a password: choose it, approve it with a key, enter the first code, and save the
//! recovery codes.

use std::sync::Arc;

use axum::{Extension, extract::State, http::HeaderMap, response::Response};
use dctrl_auth::key_code;
use dctrl_http::Client;
use dctrl_proto::v1::{MemberId, Refusal};
use dctrl_ui::components::qr;
use dctrl_vault::{
    Secret,
    sign_in::{Application, Step},
};
use maud::{Markup, html};

use super::{code_field, new_password_field, page};
use crate::{
    AppState, Site,
    common::{error::ErrorPage, posted_form::PostedForm, query::QueryParams, response::redirect},
    forms,
    identity::session::CookieJar,
};

const TICKET: &str = "dctrl-set-up";
const PATH: &str = "/sign-in/set-up";

register! {
    public("/sign-in/new", NONE, get(first).post(begin));
    public(PATH, NONE, get(step).post(confirm));
}

/// `typed` gives what a field is to show.
fn choose<'t>(site: &Site, typed: impl Fn(&str) -> &'t str, refusal: Option<&Refusal>) -> Response {
    let factors = [
        ("app".to_owned(), t!("set-up-authenticator-app")),
        ("mail".to_owned(), t!("set-up-email")),
    ];
    let main = html! {
        p { (t!("set-up-with-password-any-browser")) }
        form method="post" action="/sign-in/new" {
            label {
                (t!("set-up-member-id"))
                input name="member_id" value=(typed("member_id")) autocomplete="username" autocapitalize="none" spellcheck="false" required;
            }
            (new_password_field())
            @if site.has_mail {
                label {
                    (t!("set-up-email-address-for-codes"))
                    input name="address" type="email" autocomplete="email" value=(typed("address"));
                }
                label { (t!("set-up-at-each-sign-in")) (forms::select("factor", &factors, typed("factor"), false, false)) }
            }
            div class="acts" { button class="act" id="begin" { (t!("common-continue")) } }
        }
    };
    page(site, &t!("sessions-set-up-password"), refusal, &main)
}

async fn first(
    State(app): State<Arc<AppState>>,
    params: QueryParams,
) -> Result<Response, ErrorPage> {
    app.site.sign_in(|_| Ok(())).await?;
    Ok(choose(&app.site, |name| params.text(name), None))
}

async fn begin(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    posted: PostedForm,
) -> Response {
    let application = Application {
        member_id: posted.text("member_id").to_owned(),
        password: posted.secret("password"),
        address: posted.text("address").to_owned(),
        by_mail: posted.text("factor") == "mail",
        from: client.0,
    };
    match app.hashing(client, move |it| it.enrol(&application)).await {
        Ok(ticket) => {
            let mut response = redirect(PATH);
            CookieJar::of(&app.site, client).set(&mut response, TICKET, Some(&ticket));
            response
        }
        Err(refusal) => choose(&app.site, |name| posted.text(name), Some(&refusal)),
    }
}

async fn step(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
) -> Response {
    let ticket = CookieJar::of(&app.site, client).get(&headers, TICKET);
    next(&app, ticket.unwrap_or_default(), None).await
}

async fn next(app: &AppState, ticket: Secret, refusal: Option<&Refusal>) -> Response {
    let site = &app.site;
    let (title, main) = match site.sign_in(move |it| it.step(&ticket)).await {
        Err(refusal) => return choose(site, |_| "", Some(&refusal)),
        Ok(Step::Admit {
            member_id,
            key,
            proof,
        }) => {
            let member_id = MemberId::from(member_id);
            let main = admit(site, &key, &proof);
            app.pairings.add_password(member_id, key, proof);
            (t!("set-up-allow-password"), main)
        }
        Ok(Step::App { member_id, secret }) => (
            t!("set-up-connect-your-app"),
            authenticator(site.name(), &member_id.into(), &secret),
        ),
        Ok(Step::Mail) => (
            t!("application-check-your-email"),
            first_code(&t!("sign-in-code-that-was-mailed")),
        ),
    };
    page(site, &title, refusal, &main)
}

fn admit(site: &Site, key: &[u8; 32], proof: &[u8]) -> Markup {
    let code = key_code::of(key);
    html! {
        p { (t!("set-up-allow-it-on-device")) }
        p class="sum" id="code" { (code) }
        div class="acts" {
            a class="act" id="here" href={"/me/account?here=yes&code=" (code)} { (t!("set-up-that-is-this-browser")) }
            a class="act second" id="allowed" href=(PATH) { (t!("set-up-i-have-done-that")) }
        }
        details {
            summary { (t!("pairing-by-command-line")) }
            code class="code" {
                "dctrl key add --label password --kept-by " (hex::encode(site.identity.public_key()))
                " --valid 365 --day 20000 " (hex::encode(key)) (hex::encode(proof))
            }
            p class="quiet" {
                (t!("set-up-with-it-works-on", option = "--admin"))
            }
        }
    }
}

fn authenticator(federation: &str, member_id: &MemberId, secret: &Secret) -> Markup {
    let issuer = form_urlencoded::byte_serialize(federation.as_bytes())
        .collect::<String>()
        .replace('+', "%20");
    let uri = format!(
        "otpauth://totp/{issuer}:{member_id}?secret={}&issuer={issuer}",
        secret.expose()
    );
    html! {
        p { (t!("set-up-scan-this-with-authenticator")) " " a href=(uri) { (t!("set-up-open-app")) } }
        (qr::code(&uri, &t!("set-up-key-as-qr-code")))
        code class="code" id="secret" { (secret.expose()) }
        (first_code(&t!("pairing-code-that-it-shows")))
    }
}

fn first_code(label: &str) -> Markup {
    html! {
        form method="post" action=(PATH) {
            (code_field(label, "code"))
            div class="acts" { button class="act" id="confirm" { (t!("set-up-finish")) } }
        }
    }
}

async fn confirm(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    headers: HeaderMap,
    posted: PostedForm,
) -> Response {
    let jar = CookieJar::of(&app.site, client);
    let ticket = jar.get(&headers, TICKET).unwrap_or_default();
    let (presented, code) = (ticket.clone(), posted.secret("code"));
    let codes = match app
        .site
        .sign_in(move |it| it.confirm(&presented, code.expose()))
        .await
    {
        Ok(codes) => codes,
        Err(refusal) => return next(&app, ticket, Some(&refusal)).await,
    };
    let main = html! {
        p {
            (t!("set-up-write-these-recovery-codes"))
        }
        section { ul class="rows" id="recovery" { @for code in &codes { li { code { (code.expose()) } } } } }
        div class="acts" { a class="act" href="/me" { (t!("set-up-i-have-them")) } }
    };
    let mut response = page(&app.site, &t!("set-up-your-password-is-ready"), None, &main);
    jar.set(&mut response, TICKET, None);
    response
}
