//! Renders a node's web pages.
//!
//! Each page or part of a page has one file, which holds its handler and its HTML, and declares its
//! routes and menu entries with `register!` (see `registry`). The folders group the files by subject:
//!
//! - `identity`: signing in, keys, invitations, sites and personal data.
//! - `money`: balances, top-ups and payouts.
//! - `vending`: the shop, the checkout, price lists and restocking.
//! - `club`: memberships, dues, doors, fobs and reports.
//! - `cards`: card payments.
//! - `sso`: single sign-on for a club's applications.
//! - `community`: tasks, contracts, messages, equipment and search.
//! - `hosting`: files, add-ons, pricing scripts, webhooks and the log.
//! - `federation`: decisions, servers, partners, visits and the block explorer.
//! - `server`: the set-up wizard, and this server's own settings and backups.
//!
//! `my_pages` collects sections from several features for members. `admin` has the overview and what
//! the admin pages share, `forms` derives forms from the `.proto` files, and `signing` turns a posted
//! form into signed actions. `common` has what all handlers share.
//!
//! Every page works without scripts, and a link holds everything that it needs, so another node can
//! serve the same path. This crate keeps no copy of the ledger's state: it reads from the node's
//! API with the visitor's own permissions.

#[macro_use]
extern crate dctrl_ui;

// First, so that all other modules can use its macro.
#[macro_use]
mod registry;

mod admin;
mod api_reference;
mod cards;
mod club;
mod common;
mod community;
mod federation;
mod forms;
mod handlers;
mod hosting;
mod identity;
mod money;
mod my_pages;
mod origins;
pub mod server;
mod signing;
mod sso;
mod vending;
mod workshop;

use std::{future::Future, pin::Pin, sync::Arc};

use axum::{
    Extension, Router,
    extract::{Request, State},
    http::{HeaderName, HeaderValue, Uri, header},
    middleware::{from_fn, from_fn_with_state, map_request_with_state, map_response_with_state},
    response::{IntoResponse, Response},
};
use dctrl_api::{Service, rest};
use dctrl_auth::Identity;
use dctrl_hosting::Hosting;
use dctrl_http::Capacity;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::{
    accent::Accent,
    page::{self, STYLE},
    pictures::Pictures,
};
use dctrl_vault::VaultHandle;
use tokio::sync::watch;

use common::{email_limits::EmailLimits, error::ErrorPage, memory::Memory, posted_form::File};
use identity::{pairing::PairingRequests, session, sign_in};
use registry::REGISTRY;
use vending::open_quotes::OpenQuotes;

pub use admin::fresh_id;
pub use club::opt_out::opt_out_path;
pub use federation::explorer::read_only;

/// How many pages may receive live updates at once, in total and from one address.
const LIVE_MAX: usize = 1_000;
const LIVE_PER_ADDRESS_MAX: usize = 50;

/// Pays satoshi to an address on the simulated bitcoin network, or says why it cannot.
pub type PlayMoney = Arc<
    dyn Fn(String, u64) -> Pin<Box<dyn Future<Output = Result<(), String>> + Send>> + Send + Sync,
>;

/// The services and settings that the pages need.
pub struct Site {
    /// The node's API.
    pub service: Arc<Service>,
    /// Signs the quotes for guests.
    pub identity: Arc<Identity>,
    /// Files, add-ons and the log.
    pub hosting: Arc<Hosting>,
    /// Present if the bitcoin network is simulated.
    pub play_money: Option<PlayMoney>,
    /// The public URL of these pages, for links.
    pub url: Option<String>,
    /// The node's vault. Signing in with a password needs one.
    pub vault: Option<VaultHandle>,
    /// Card payments, which also need the vault.
    pub cards: Option<Arc<dctrl_workers::cards::Cards>>,
    /// Single sign-on, which also needs the vault.
    pub sso: Option<Arc<dctrl_workers::sso::Provider>>,
    /// Notices to chats, whose addresses are in the vault.
    pub chats: Option<dctrl_workers::webhook::Chats>,
    /// Whether the node sends email.
    pub has_mail: bool,
    /// The URLs of other nodes' pages, for when this node is down.
    pub others: Vec<String>,
    /// The accent colour.
    pub accent: Option<Accent>,
    /// The product pictures.
    pub pictures: Pictures,
    /// This server's own settings, backups and key.
    pub server: Arc<dyn server::Server>,
    /// Becomes true when the server is stopping.
    pub stopped: watch::Receiver<bool>,
}

/// The state that all handlers share.
struct AppState {
    site: Site,
    style: String,
    live: Capacity,
    hashing_slots: Capacity,
    open_quotes: OpenQuotes,
    pairings: PairingRequests,
    /// Sign-in links are used one at a time.
    sign_in_turn: tokio::sync::Mutex<()>,
    /// The actions of forms that are being signed or submitted.
    batches: Memory<signing::Batch>,
    notices: Memory<signing::Notice>,
    /// Files that wait for their review.
    uploads: Memory<File>,
    /// One entry for each test email of the last hour.
    test_emails: Memory<()>,
    email_limits: EmailLimits,
    /// One entry for each invoice that a network address has asked a Lightning address for.
    address_invoices: Memory<()>,
    /// One entry for each scan of a slot's code. A whole club may share one network address.
    scans: Memory<()>,
    /// One entry for each request of a member or a guest that has made this node call Stripe.
    card_requests: Memory<()>,
    /// One entry for each attempt to connect a chat or to replace signing keys.
    setup_steps: Memory<()>,
    /// The requests of applications whose member has yet to sign in or to agree.
    sign_on_requests: Memory<dctrl_workers::sso::Authorization>,
    /// Keys with which staff sign members in.
    handovers: Memory<sign_in::by_staff::Handover>,
    machine_pairings: vending::pairing::Pairings,
    directories: admin::directory::Directories,
}

/// Builds the router for all pages, the REST API and the routes of the `manual`.
pub fn router(site: Site, manual: Router) -> Router {
    let style = site.accent.map(Accent::style).unwrap_or_default();
    // Falls back to a plain policy if another node's URL is not valid in a header.
    let policy = HeaderValue::from_str(&page::policy(&site.others))
        .unwrap_or_else(|_| HeaderValue::from_static("default-src 'self'"));
    let rest = rest::router(Arc::clone(&site.service));
    let app = Arc::new(AppState {
        style: format!("{STYLE}{style}"),

        live: Capacity::new(LIVE_MAX, LIVE_PER_ADDRESS_MAX),
        hashing_slots: Capacity::new(sign_in::HASHING_MAX, sign_in::HASHING_PER_ADDRESS_MAX),
        open_quotes: OpenQuotes::default(),
        pairings: PairingRequests::default(),
        sign_in_turn: tokio::sync::Mutex::default(),
        batches: Memory::new(4, 64 << 20),
        notices: Memory::new(1, 16 << 20),
        uploads: Memory::new(2, 96 << 20),
        test_emails: Memory::new(10, 16 << 20),
        email_limits: EmailLimits::default(),
        address_invoices: Memory::new(15, 16 << 20),
        scans: Memory::new(120, 16 << 20),
        card_requests: Memory::new(60, 16 << 20),
        setup_steps: Memory::new(30, 16 << 20),
        sign_on_requests: Memory::new(200, 32 << 20),
        handovers: Memory::new(1, 16 << 20),
        machine_pairings: vending::pairing::Pairings::default(),
        directories: admin::directory::Directories::default(),
        site,
    });
    let authenticate = from_fn_with_state(Arc::clone(&app), session::authenticate);
    Router::new()
        .merge(REGISTRY.public_routes.clone())
        .merge(REGISTRY.member_routes.clone().route_layer(authenticate))
        .fallback(not_found)
        .layer(Extension(Arc::clone(&app)))
        .layer(from_fn(common::help::choose))
        .layer(from_fn_with_state(
            Arc::clone(&app),
            common::language::choose,
        ))
        .layer(map_request_with_state(Arc::clone(&app), name_public_host))
        .with_state(Arc::clone(&app))
        .merge(rest)
        .merge(manual)
        .layer(map_response_with_state(policy, security_headers))
}

/// The path of every route, with its parameters in braces.
#[must_use]
pub fn paths() -> &'static [String] {
    &REGISTRY.paths
}

/// Answers 404, as JSON for API paths and as a page otherwise.
async fn not_found(uri: Uri) -> Response {
    if uri.path().starts_with("/api/") {
        return rest::unknown(&uri);
    }
    let message = t!("src-there-is-no-page", path = uri.path());
    ErrorPage::from(Refusal::rule(RefusalCode::Notfound, "http.path", message)).into_response()
}

/// A proxy may hide the address that the browser has used, but the settings know it.
async fn name_public_host(State(app): State<Arc<AppState>>, mut request: Request) -> Request {
    let host = app
        .site
        .url
        .as_deref()
        .and_then(|url| url.split_once("://"));
    if let Some(host) = host.and_then(|(_, host)| HeaderValue::from_str(host).ok()) {
        request
            .headers_mut()
            .entry("x-forwarded-host")
            .or_insert(host);
    }
    request
}

/// Forbids scripts from other sites, and sends those no referrer because a URL may hold a claim code.
/// With no referrer at all, browsers would not name the origin of our own forms either.
async fn security_headers(State(policy): State<HeaderValue>, mut response: Response) -> Response {
    let headers = response.headers_mut();
    // Files and add-ons bring their own, sandboxing policy.
    headers
        .entry(header::CONTENT_SECURITY_POLICY)
        .or_insert(policy);
    let fixed = [
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "same-origin"),
        (
            HeaderName::from_static("permissions-policy"),
            "camera=(), microphone=(), geolocation=()",
        ),
    ];
    for (name, value) in fixed {
        headers.insert(name, HeaderValue::from_static(value));
    }
    headers
        .entry(header::CACHE_CONTROL)
        .or_insert(HeaderValue::from_static("no-store"));
    response
}
