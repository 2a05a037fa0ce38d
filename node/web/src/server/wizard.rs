//! The pages of a server that has no settings yet. They start a club, or join a federation.

use std::sync::Arc;

use axum::{
    Router,
    extract::{Path, Request, State},
    http::{HeaderMap, HeaderValue, StatusCode, header},
    middleware::{Next, from_fn, map_response_with_state},
    response::{IntoResponse, Response},
    routing::get,
};
use dctrl_ui::{
    components::page::{self, Page},
    parse,
    text::Language,
};
use dctrl_vault::Secret;
use maud::{Markup, html};

use super::{
    Address, EmailSettings, StorageSettings, blocking, fields,
    restore::{self, BackupSource, Restored, Situation},
};
use crate::{
    common::{assets, memory, posted_form::PostedForm, query::QueryParams, response},
    forms,
};

/// What the path of the one-time link begins with.
pub const PATH: &str = "/setup/";

register! { path("/setup").help("operators/set-up"); }

/// What the wizard asks for.
#[derive(Clone, Debug, Default)]
pub struct Answers {
    /// The club's name. It also names the server.
    pub club: String,
    /// The currency, if a new club is started.
    pub currency: String,
    /// The time zone, if a new club is started.
    pub zone: String,
    /// The name of the person who runs the server.
    pub admin: String,
    /// Where the server is reached.
    pub address: Address,
    /// How it sends email.
    pub email: EmailSettings,
    /// The invitation of a federation to join, in place of starting a club.
    pub invitation: Option<String>,
}

/// A server that is ready to start.
#[derive(Debug)]
pub struct Installed {
    /// The address of its pages.
    pub url: String,
    /// The path that signs the administrator in, once.
    pub sign_in: String,
    /// The key that decrypts its backups.
    pub recovery_key: Secret,
    /// The code to compare with the operator who sent the invitation.
    pub join_code: Option<String>,
}

/// What the wizard needs of the program that serves it.
pub trait Installer: Send + Sync {
    /// The secret at the end of the one-time link. `None` once it is used.
    fn code(&self) -> Option<Secret>;
    /// Why the server shows these pages.
    fn situation(&self) -> Situation;
    /// Whether this is the recovery key that the server has.
    fn is_recovery_key(&self, typed: &Secret) -> bool;
    /// The time of the server's own newest backup, and its off-site storage.
    fn own_backups(&self) -> (Option<String>, StorageSettings);
    /// A folder for an upload.
    ///
    /// # Errors
    /// If the disk fails.
    fn scratch_folder(&self) -> std::io::Result<tempfile::TempDir>;
    /// Restores the newest usable backup. An empty key stands for the server's own. It blocks.
    ///
    /// # Errors
    /// What to correct.
    fn restore(&self, source: BackupSource, key: Secret) -> Result<Restored, String>;
    /// The default answers for a browser that has reached the server at `host`.
    fn suggestions(&self, host: &str) -> Answers;
    /// Checks the answers, and writes all files. It blocks.
    ///
    /// # Errors
    /// What to correct. Nothing is set up then.
    fn install(&self, answers: &Answers) -> Result<Installed, String>;
}

pub(super) type Shared = State<Arc<dyn Installer>>;

/// Builds the router of the wizard.
pub fn router(installer: Arc<dyn Installer>, manual: Router) -> Router {
    let policy = HeaderValue::from_str(&page::policy(&[]))
        .unwrap_or(HeaderValue::from_static("default-src 'self'"));
    Router::new()
        .route(&format!("{PATH}{{code}}"), get(ask).post(install))
        .route(
            &format!("{PATH}{{code}}/restore"),
            get(restore::ask)
                .post(restore::restore)
                .layer(axum::extract::DefaultBodyLimit::disable()),
        )
        .route(restore::KEY_PATH, axum::routing::post(restore::with_key))
        .route(
            page::STYLE_PATH,
            get(|| assets::file("text/css", page::STYLE)),
        )
        .route(
            page::SCRIPT_PATH,
            get(|| assets::file("text/javascript", page::SCRIPT)),
        )
        .route(
            page::ICON_PATH,
            get(|| assets::file("image/svg+xml", page::ICON)),
        )
        .fallback(async |State(it): Shared| restore::without_link(&*it, ""))
        .with_state(installer)
        .layer(from_fn(in_browsers_language))
        .layer(from_fn(crate::common::help::choose))
        .merge(manual)
        .layer(map_response_with_state(policy, crate::security_headers))
}

async fn in_browsers_language(request: Request, next: Next) -> Response {
    let accepted = request
        .headers()
        .get(header::ACCEPT_LANGUAGE)
        .and_then(|all| Language::accepted(all.to_str().ok()?));
    accepted.unwrap_or_default().scope(next.run(request)).await
}

pub(super) fn show(title: &str, content: &Markup) -> Response {
    // A side bar's styles are not wanted, and neither is the link to a member's page.
    let page = Page {
        title,
        site: "DCTRL",
        tabs: Some(&html! {}),
        ..Page::default()
    };
    response::page(&page, &html! { h1 { (title) } (content) })
}

pub(super) fn for_strangers() -> Response {
    let content = html! {
        p { (t!("wizard-setting-it-up-takes")) }
        code class="code" { "sudo dctrl-node sign-in" }
    };
    (
        StatusCode::NOT_FOUND,
        show(&t!("wizard-this-server-is-not"), &content),
    )
        .into_response()
}

/// It compares digests, so the time that it takes says nothing about the code.
pub(super) fn is_known(installer: &dyn Installer, code: &str) -> bool {
    installer.code().is_some_and(|own| {
        memory::owner(own.expose()) == memory::owner(code.trim_end_matches(['.', ',']))
    })
}

async fn ask(State(installer): Shared, Path(code): Path<String>, request: Request) -> Response {
    if !is_known(&*installer, &code) {
        return restore::without_link(&*installer, "");
    }
    if installer.situation() != Situation::New {
        return response::redirect(&restore::path(&*installer));
    }
    let joins = !QueryParams::parse(request.uri().query().unwrap_or_default())
        .text("join")
        .is_empty();
    form(
        &Answers {
            invitation: joins.then(String::new),
            ..installer.suggestions(host(request.headers()))
        },
        "",
        &restore::path(&*installer),
    )
}

fn host(headers: &HeaderMap) -> &str {
    headers
        .get(header::HOST)
        .and_then(|host| host.to_str().ok())
        .unwrap_or_default()
}

fn form(answers: &Answers, fault: &str, restore: &str) -> Response {
    let name = |label: String, name: &str, value: &str| html! { label { (label) input name=(name) value=(value) autocomplete="off" required; } };
    let zones: Vec<_> = parse::zones()
        .map(|zone| (zone.to_owned(), zone.replace('_', " ")))
        .collect();
    let content = html! {
        @if answers.invitation.is_some() {
            p { (t!("wizard-your-server-becomes-standby")) " " a href="?" { (t!("wizard-start-club-of-your")) } }
        } @else {
            p { (t!("wizard-your-club-starts-alone")) " " a href="?join=1" { (t!("wizard-i-have-invitation-to")) } }
        }
        p { (t!("wizard-to-bring-back-server")) " " a href=(restore) { (t!("restore-title")) } }
        @if !fault.is_empty() { p class="fault" role="alert" { (fault) } }
        form method="post" {
            @if let Some(link) = &answers.invitation { (name(t!("page-invitation-link"), "invitation", link)) }
            (name(t!("wizard-name-of-your-club"), "club", &answers.club))
            @if answers.invitation.is_none() {
                (fields::line(&t!("page-currency"), &t!("wizard-three-letters-such-as"), "currency", &answers.currency))
                label { (t!("wizard-time-zone")) (forms::select("zone", &zones, &answers.zone, false, true)) }
            }
            (name(t!("wizard-your-name"), "admin", &answers.admin))
            (fields::address(&answers.address))
            details open[!answers.email.host.is_empty()] {
                summary { (t!("wizard-email-you-can-add")) }
                div class="stack" { (fields::email(&answers.email, "")) }
            }
            div class="acts" { button class="act" { (t!("wizard-set-up")) } }
        }
    };
    show(&t!("wizard-set-up-this-server"), &content)
}

async fn install(
    State(installer): Shared,
    Path(code): Path<String>,
    headers: HeaderMap,
    posted: PostedForm,
) -> Response {
    if !is_known(&*installer, &code) {
        return restore::without_link(&*installer, "");
    }
    let text = |name| posted.text(name).trim().to_owned();
    let answers = Answers {
        club: text("club"),
        currency: text("currency"),
        zone: text("zone"),
        admin: text("admin"),
        address: fields::read_address(&posted),
        email: fields::read_email(&posted),
        invitation: posted
            .all("invitation")
            .first()
            .map(|link| link.trim().to_owned()),
    };
    let (asked, restore) = (answers.clone(), restore::path(&*installer));
    match blocking(move || installer.install(&asked)).await {
        Ok(installed) => done(&answers, &installed, host(&headers)),
        Err(fault) => (StatusCode::BAD_REQUEST, form(&answers, &fault, &restore)).into_response(),
    }
}

fn done(answers: &Answers, installed: &Installed, host: &str) -> Response {
    let is_elsewhere = installed
        .url
        .split_once("://")
        .is_some_and(|(_, named)| named != host);
    let content = html! {
        @if !answers.email.host.is_empty() { p class="mark take" { (t!("operations-test-message-is-on", address = answers.email.operator)) } }
        @if let Some(code) = &installed.join_code {
            section {
                h2 { (t!("wizard-tell-this-code-to")) }
                p { (t!("wizard-they-see-same-code")) }
                code class="code" id="join-code" { (code) }
            }
        }
        section {
            h2 { (t!("wizard-write-down-your-recovery")) }
            p { (t!("wizard-this-server-makes-encrypted")) }
            code class="code" id="recovery-key" { (installed.recovery_key.expose()) }
        }
        div class="acts" { a class="act" href={(installed.url) (installed.sign_in)} { (t!("wizard-i-have-key-continue")) } }
        @if is_elsewhere { p class="quiet" { a href=(installed.sign_in) { (t!("wizard-if-cannot-be-reached", url = installed.url)) } } }
    };
    show(&t!("wizard-your-server-is-ready"), &content)
}
