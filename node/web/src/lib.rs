//! Renders a node's web pages.
//!
//! The folders are features. Each lists its routes in `mod.rs`, and has one file for each page or
//! part of a page, which holds both the handler and the HTML.
//!
//! - `identity`: signing in, keys, invitations, sites and personal data.
//! - `money`: balances, top-ups and payouts.
//! - `vending`: the shop, the checkout, price lists and restocking.
//! - `club`: memberships, dues, doors, fobs and reports.
//! - `community`: tasks, contracts, messages, equipment and search.
//! - `hosting`: files, add-ons, pricing scripts, webhooks and the log.
//! - `federation`: decisions, partners, visits and the block explorer.
//!
//! Two pages collect sections from several features: `my_page` for members and `admin` for staff.
//! `common` has what all handlers share.
//!
//! Every page works without scripts, and a link holds everything that it needs, so another node can
//! serve the same path. This crate keeps no copy of the ledger's state: it reads from the node's
//! API with the visitor's own permissions.

mod admin;
mod api_reference;
mod club;
mod common;
mod community;
mod federation;
mod hosting;
mod identity;
mod money;
mod my_page;
mod vending;

use std::{future::Future, pin::Pin, sync::Arc};

use axum::{
    Router,
    extract::State,
    http::{HeaderName, HeaderValue, Uri, header},
    middleware::{from_fn_with_state, map_response_with_state},
    response::{IntoResponse, Response},
    routing::get,
};
use dctrl_api::{Service, rest};
use dctrl_auth::Identity;
use dctrl_hosting::Hosting;
use dctrl_http::Room;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::{
    accent::Accent,
    page::{self, STYLE},
    pictures::Pictures,
};
use dctrl_vault::Keeper;
use tokio::sync::watch;

use common::{assets, error::Fault};
use identity::{pairing::Knocks, session, sign_form, sign_in};
use vending::open_quotes::Tray;

pub use club::opt_out::opt_out_path;
pub use federation::explorer::read_only;

/// Pages that are told of changes at one time, in all and of one address.
const LIVE_MAX: usize = 1_000;
const LIVE_EACH_MAX: usize = 50;

/// Pays satoshi to an address of a simulated chain, and says why it cannot.
pub type PlayMoney = Arc<
    dyn Fn(String, u64) -> Pin<Box<dyn Future<Output = Result<(), String>> + Send>> + Send + Sync,
>;

/// What the pages are made of.
pub struct Site {
    /// The node's one service, as strangers see it.
    pub service: Arc<Service>,
    /// Signs the quotes for guests.
    pub identity: Arc<Identity>,
    /// Files, add-ons and the log.
    pub premises: Arc<Hosting>,
    /// Where the chain is simulated.
    pub play_money: Option<PlayMoney>,
    /// Where people find these pages, for links.
    pub url: Option<String>,
    /// The node's vault, without which there are no passwords.
    pub keeper: Option<Keeper>,
    /// Whether the node sends mail.
    pub has_mail: bool,
    /// The same pages of other nodes, for when this one is away.
    pub others: Vec<String>,
    /// The site's own colour.
    pub accent: Option<Accent>,
    /// Of products.
    pub pictures: Pictures,
    /// Becomes true when the pages stop.
    pub stopped: watch::Receiver<bool>,
}

/// What all handlers share.
struct Shared {
    site: Site,
    style: String,
    policy: HeaderValue,
    live: Room,
    hashed: Room,
    tray: Tray,
    knocks: Knocks,
}

/// All pages, and REST beside them.
pub fn router(site: Site) -> Router {
    let style = site.accent.map(Accent::style).unwrap_or_default();
    let policy = HeaderValue::from_str(&page::policy(&site.others));
    let rest = rest::router(Arc::clone(&site.service));
    let shared = Arc::new(Shared {
        style: format!("{STYLE}{style}"),
        // Without the others, if one of them cannot stand in a header.
        policy: policy.unwrap_or_else(|_| HeaderValue::from_static("default-src 'self'")),
        live: Room::new(LIVE_MAX, LIVE_EACH_MAX),
        hashed: Room::new(sign_in::HASHED_MAX, sign_in::HASHED_EACH_MAX),
        tray: Tray::default(),
        knocks: Knocks::default(),
        site,
    });
    let member_routes = Router::new()
        .route("/me", get(my_page::page).post(sign_form::sent))
        .route("/desk", get(admin::page).post(sign_form::sent))
        .merge(identity::member_routes())
        .merge(vending::member_routes())
        .merge(club::member_routes())
        .merge(community::member_routes())
        .merge(hosting::member_routes())
        .merge(federation::member_routes())
        .route_layer(from_fn_with_state(Arc::clone(&shared), session::carry));
    Router::new()
        .route("/api", get(api_reference::page))
        .merge(identity::public_routes())
        .merge(vending::public_routes())
        .merge(club::public_routes())
        .merge(hosting::public_routes())
        .merge(assets::routes())
        .merge(member_routes)
        .fallback(missing)
        .with_state(Arc::clone(&shared))
        .merge(rest)
        .layer(map_response_with_state(shared, guarded))
}

/// Programs are told in their own way.
async fn missing(uri: Uri) -> Response {
    if uri.path().starts_with("/api/") {
        return rest::unknown(&uri);
    }
    let message = format!("There is no page at {}.", uri.path());
    Fault::from(Refusal::rule(RefusalCode::Notfound, "http.path", message)).into_response()
}

/// A page runs nothing of others, and tells others nothing: its address may hold a claim
/// code.
async fn guarded(State(shared): State<Arc<Shared>>, mut response: Response) -> Response {
    let headers = response.headers_mut();
    // Files and add-ons come with a sandbox.
    headers
        .entry(header::CONTENT_SECURITY_POLICY)
        .or_insert_with(|| shared.policy.clone());
    let fixed = [
        (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
        (header::REFERRER_POLICY, "no-referrer"),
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
