//! Let people buy with a browser: a node's pages.
//!
//! A sticker on a machine leads to its page; there somebody chooses, pays with a wallet
//! and watches until it comes out. Every page is whole without scripts. A link holds all
//! that it needs, so that another node's page takes over under the same path.
//!
//! - [`shop`]: machines and what they sell,
//! - [`buy`]: what a visitor does: choose, give up, pay with play money,
//! - [`checkout`]: one purchase, from the price to the can or the claim code,
//! - [`tray`]: prices that this node has asked for and nobody has paid,
//! - [`me`]: a member's own page, for whoever shows a key ([`holder`]), and how a browser gets
//!   one that counts ([`knock`]),
//! - [`club`], [`details`] and [`opt_out`]: a membership, personal data, and less mail,
//! - [`together`]: lists, contracts, messages, things to borrow, and search,
//! - [`join`]: where an invitation leads,
//! - [`sign_in`]: passwords, with a [`session`] for whose forms the node's vault will [`sign`],
//! - [`desk`]: what needs an operator, copayer or staff now; [`chain`]: how the nodes are,
//! - [`passed`]: the bytes of files, and the pages of add-ons,
//! - [`leases`]: the vault for programs,
//! - [`reference`]: the operations of REST for people.
//!
//! Deliberately absent: a copy of anything that the ledger has. That is read from the node's
//! one service, as the visitor sees it.

mod ask;
mod asked;
mod buy;
mod chain;
mod checkout;
mod club;
mod desk;
mod details;
mod fault;
mod holder;
mod join;
mod json;
mod knock;
mod leases;
mod live;
mod me;
mod opt_out;
mod passed;
mod reference;
mod sent;
mod session;
mod shop;
mod sign;
mod sign_in;
mod together;
mod tray;
mod when;

use std::{future::Future, pin::Pin, sync::Arc};

use axum::{
    Router,
    extract::{Path, State},
    http::{HeaderName, HeaderValue, Uri, header},
    middleware::{from_fn_with_state, map_response_with_state},
    response::{IntoResponse, Response},
    routing::{any, get, post},
};
use dctrl_api::{Service, rest};
use dctrl_auth::Identity;
use dctrl_hosting::Hosting;
use dctrl_http::Room;
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::{
    accent::Accent,
    page::{
        self, ICON, ICON_PATH, KEY, KEY_PATH, LATER, LATER_PATH, OFFLINE, OFFLINE_PATH, SCRIPT,
        SCRIPT_PATH, STYLE, STYLE_PATH,
    },
    pictures::{self, Pictures},
};
use dctrl_vault::Keeper;
use tokio::sync::watch;

pub use chain::read_only;
use fault::Fault;
use knock::Knocks;
pub use opt_out::opt_out_path;
use tray::Tray;

/// Pages that are told of changes at one time, in all and of one address.
const LIVE_MAX: usize = 1_000;
const LIVE_EACH_MAX: usize = 50;

/// How long a browser keeps style, script and pictures.
const KEPT: &str = "max-age=300";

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
    let for_members =
        for_members().route_layer(from_fn_with_state(Arc::clone(&shared), session::carry));
    Router::new()
        .route("/", get(shop::home))
        .route("/m/{machine}", get(shop::machine))
        .route("/m/{machine}/buy", post(buy::choose))
        .route("/pay/{vend}", get(checkout::page))
        .route("/pay/{vend}/live", get(live::changes))
        .route("/pay/{vend}/cancel", post(buy::cancel))
        .route("/pay/{vend}/play", post(buy::play))
        .route("/me/knock", post(knock::knock))
        .route("/me/seal", post(details::seal_for_script))
        .route(opt_out::ROUTE, get(opt_out::page).post(opt_out::sent))
        .route("/join/{code}", get(join::page).post(join::accept))
        .route("/files/{site}/{name}", get(passed::file))
        .route("/addons/{*rest}", any(passed::addon))
        .merge(for_members)
        .merge(sign_in::routes())
        .merge(leases::routes())
        .route("/api", get(reference::page))
        .route(STYLE_PATH, get(style_file))
        .route(SCRIPT_PATH, get(script))
        .route(KEY_PATH, get(|| file("text/javascript", KEY)))
        .route(LATER_PATH, get(|| file("text/javascript", LATER)))
        .route(OFFLINE_PATH, get(|| file("text/javascript", OFFLINE)))
        .route(ICON_PATH, get(|| file("image/svg+xml", ICON)))
        .route(&format!("{}{{product}}", pictures::PATH), get(picture))
        .fallback(missing)
        .with_state(Arc::clone(&shared))
        .merge(rest)
        .layer(map_response_with_state(shared, guarded))
}

fn for_members() -> Router<Arc<Shared>> {
    Router::new()
        .route("/me", get(me::page).post(sign::sent))
        .route("/me/buy", get(me::buy).post(sign::sent))
        .route("/me/buy/{machine}", get(me::buy).post(sign::sent))
        .route("/desk", get(desk::page).post(sign::sent))
        .route("/desk/people", get(desk::people::page).post(sign::sent))
        .route("/desk/invite", get(desk::people::invite).post(sign::sent))
        .route("/me/dues", get(me::membership::page).post(sign::sent))
        .route("/me/details", get(details::page).post(sign::sent))
        .route("/desk/members", get(desk::members::page))
        .route(
            "/desk/members/{member}",
            get(desk::member::page).post(sign::sent),
        )
        .route("/desk/reports", get(desk::reports::page))
        .route("/me/fobs", get(me::fobs::page).post(sign::sent))
        .route("/desk/doors", get(desk::doors::page).post(sign::sent))
        .route("/desk/stock", get(desk::pick_list::page).post(sign::sent))
        .route(
            "/desk/stock/{machine}",
            get(desk::visit::page).post(sign::sent),
        )
        .route(desk::prices::HERE, get(desk::prices::page).post(sign::sent))
        .route(
            desk::webhooks::HERE,
            get(desk::webhooks::page).post(sign::sent),
        )
        .route(
            desk::programs::HERE,
            get(desk::programs::page).post(sign::sent),
        )
        .route(desk::addons::HERE, get(desk::addons::page).post(sign::sent))
        .route("/desk/addons/{site}/{id}", get(desk::addons::log))
        .route(
            "/desk/releases/{publisher}/{addon}/{number}",
            get(desk::addons::build_log),
        )
        .route(desk::log::HERE, get(desk::log::page))
        .route(
            desk::partners::HERE,
            get(desk::partners::page).post(sign::sent),
        )
        .route(me::visits::HERE, get(me::visits::page).post(sign::sent))
        .merge(chain::routes())
        .merge(together::routes())
}

async fn file(kind: &'static str, text: &'static str) -> Response {
    ([("content-type", kind), ("cache-control", KEPT)], text).into_response()
}

/// Pages of other nodes ask for it to see whether this one is there.
async fn script() -> Response {
    let open = [("access-control-allow-origin", "*")];
    (open, file("text/javascript", SCRIPT).await).into_response()
}

async fn style_file(State(shared): State<Arc<Shared>>) -> Response {
    let headers = [("content-type", "text/css"), ("cache-control", KEPT)];
    (headers, shared.style.clone()).into_response()
}

async fn picture(
    State(shared): State<Arc<Shared>>,
    Path(product): Path<String>,
) -> Result<Response, Fault> {
    let (kind, bytes) = shared.site.pictures.get(&product).ok_or_else(|| {
        let message = "There is no such picture.";
        Refusal::rule(RefusalCode::Notfound, "picture", message)
    })?;
    let headers = [("content-type", kind), ("cache-control", KEPT)];
    Ok((headers, bytes.to_vec()).into_response())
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
