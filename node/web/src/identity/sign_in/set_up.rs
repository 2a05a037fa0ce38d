//! Sets up a password: choose it, approve it with a key, enter the first code, and save the
//! recovery codes.

use std::sync::Arc;

use axum::{Extension, extract::State, http::HeaderMap, response::Response};
use dctrl_auth::key_code;
use dctrl_http::Client;
use dctrl_proto::v1::{MemberId, Refusal};
use dctrl_ui::components::{form, qr};
use dctrl_vault::{
    Secret,
    sign_in::{Application, Step},
};
use maud::{Markup, html};

use super::{code_field, id_field, new_password_field, page};
use crate::{
    AppState, Site,
    common::{error::ErrorPage, posted_form::PostedForm, response::redirect},
    identity::session::CookieJar,
};

const TICKET: &str = "dctrl-set-up";
const PATH: &str = "/sign-in/set-up";

fn choose(site: &Site, posted: Option<&PostedForm>, refusal: Option<&Refusal>) -> Response {
    let typed = |name| posted.map_or("", |posted| posted.text(name));
    let mut factors = [("app", "an authenticator app"), ("mail", "a mail")];
    factors.sort_by_key(|(value, _)| *value != typed("factor"));
    let main = html! {
        p {
            "For members. With a password, any browser can sign in at this node, also without "
            "scripts. The node then signs for you, up to a sum that you choose."
        }
        form method="post" action="/sign-in/new" {
            (id_field(typed("member_id")))
            (new_password_field())
            @if site.has_mail {
                label {
                    "Mail address, if you like: for codes, warnings and a forgotten password"
                    input name="address" type="email" autocomplete="email" value=(typed("address"));
                }
                (form::choice("At each sign-in, a code comes from", "factor", &factors))
            }
            div class="acts" { button class="act" id="begin" { "Go on" } }
        }
    };
    page(site, "Set up a password", refusal, &main)
}

/// `GET /sign-in/new`
pub(super) async fn first(State(app): State<Arc<AppState>>) -> Result<Response, ErrorPage> {
    app.site.sign_in(|_| Ok(())).await?;
    Ok(choose(&app.site, None, None))
}

/// `POST /sign-in/new`
pub(super) async fn begin(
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
        Err(refusal) => choose(&app.site, Some(&posted), Some(&refusal)),
    }
}

/// `GET /sign-in/set-up`
pub(super) async fn step(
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
        Err(refusal) => return choose(site, None, Some(&refusal)),
        Ok(Step::Admit {
            member_id,
            key,
            proof,
        }) => {
            let member_id = MemberId::from(member_id);
            let main = admit(&member_id, &key, &proof);
            app.pairings.add_password(member_id, key, proof);
            ("Allow the password", main)
        }
        Ok(Step::App { member_id, secret }) => (
            "Connect your app",
            authenticator(site.name(), &member_id.into(), &secret),
        ),
        Ok(Step::Mail) => (
            "Look into your mail",
            first_code("The code that was mailed to you"),
        ),
    };
    page(site, title, refusal, &main)
}

fn admit(member_id: &MemberId, key: &[u8; 32], proof: &[u8]) -> Markup {
    let code = key_code::of(key);
    html! {
        p {
            "It is not allowed yet. Type this code on " (member_id) "'s page, under "
            em { "Let another browser in" } ", in the browser with which you joined."
        }
        p class="sum" id="code" { (code) }
        div class="acts" {
            a class="act" id="allowed" href=(PATH) { "I have done that" }
            a class="act second" id="here" href={"/me?here=yes&code=" (code)} { "That is this browser" }
        }
        details {
            summary { "By command line" }
            code class="code" {
                "dctrl key add --label password --valid 365 --day 20000 " (hex::encode(key)) (hex::encode(proof))
            }
            p class="quiet" {
                "With " code { "--desk" } " it works at the desk, too. Whoever runs this node could then "
                "approve in your name, so do that at your own node only."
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
        p { "Scan this with an authenticator app, " a href=(uri) { "open the app" } ", or type the key below." }
        (qr::code(&uri, "The key as a QR code for an authenticator app"))
        code class="code" id="secret" { (secret.expose()) }
        (first_code("The code that it shows"))
    }
}

fn first_code(label: &str) -> Markup {
    html! {
        form method="post" action=(PATH) {
            (code_field(label, "code"))
            div class="acts" { button class="act" id="confirm" { "Finish" } }
        }
    }
}

/// `POST /sign-in/set-up`
pub(super) async fn confirm(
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
            "Write these recovery codes down: they are shown only now. Each can take the place of "
            "a code, once."
        }
        section { ul class="rows" id="recovery" { @for code in &codes { li { code { (code.expose()) } } } } }
        div class="acts" { a class="act" href="/me" { "I have them" } }
    };
    let mut response = page(&app.site, "Your password is ready", None, &main);
    jar.set(&mut response, TICKET, None);
    response
}
