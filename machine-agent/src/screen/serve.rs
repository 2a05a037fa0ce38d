//! The page for a browser on the machine itself.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{Path, RawQuery, State};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::middleware::map_response;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use dctrl_client::worker::Running;
use dctrl_http::{Endpoint, is_from_here, live};
use dctrl_ui::components::{
    accent::Accent,
    page::{ICON, ICON_PATH, SCRIPT, SCRIPT_PATH, STYLE, STYLE_PATH, policy},
    pictures,
};
use dctrl_ui::text::Language;
use tokio::runtime::Builder;
use tokio::sync::watch;

use super::scene::Scene;
use super::screen_state::ScreenState;
use super::{Appearance, Key, ScreenError, page};

/// Longest form, bytes.
const FORM_BYTES_MAX: usize = 1024;
/// Whoever has chosen sees the price with the next page, if it comes within this.
const PRICE_WAIT: Duration = Duration::from_secs(2);

pub(super) struct Shared {
    pub(super) screen_state: Arc<ScreenState>,
    pub(super) appearance: Appearance,
    stopped: watch::Receiver<bool>,
}

/// Serves the page from a thread of its own.
pub(super) fn start(
    running: &mut Running,
    listen: SocketAddr,
    screen_state: Arc<ScreenState>,
    appearance: Appearance,
) -> Result<(), ScreenError> {
    let (stop, stopped) = watch::channel(false);
    let shared = Arc::new(Shared {
        screen_state,
        appearance,
        stopped: stopped.clone(),
    });
    if let Some(url) = shared.appearance.pages.clone() {
        let shared = Arc::downgrade(&shared);
        // It ends by itself, and the agent need not wait for that.
        std::thread::spawn(move || super::photos::follow(&url, &shared));
    }
    let endpoint = Endpoint { listen, tls: None };
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let mut ends = stopped;
    let shutdown = async move {
        // A dropped sender asks for the same.
        let _ = ends.wait_for(|stopped| *stopped).await;
    };
    let http = runtime.block_on(dctrl_http::serve(endpoint, routes(shared), shutdown))?;
    running.stop_flag().wakes(move || {
        let _ = stop.send(true);
    });
    running.spawn(move || {
        if let Err(error) = runtime.block_on(http.join()) {
            tracing::error!(%error, "the page of the screen is gone");
        }
    })?;
    Ok(())
}

fn routes(shared: Arc<Shared>) -> Router {
    Router::new()
        .route("/", get(show))
        .route("/live", get(changes))
        .route("/choose", post(choose))
        .route("/key", post(key))
        .route(
            "/back",
            post(|state, headers| press(state, headers, ScreenState::back)),
        )
        .route(
            "/call",
            post(|state, headers| press(state, headers, ScreenState::call)),
        )
        .route(
            "/wake",
            post(|state, headers| press(state, headers, ScreenState::wake)),
        )
        .route(
            "/undo",
            post(|state, headers| press(state, headers, ScreenState::undo)),
        )
        .route(
            "/empties",
            post(|state, headers| press(state, headers, ScreenState::switch_returning)),
        )
        .route(
            "/bitcoin",
            post(|state, headers| press(state, headers, ScreenState::pay_with_bitcoin)),
        )
        .route(
            "/way",
            post(|state, headers| press(state, headers, ScreenState::switch_way)),
        )
        .route("/language", post(switch_language))
        .route("/less", post(less))
        .route("/scan", post(scan))
        .route(STYLE_PATH, get(style))
        .route(SCRIPT_PATH, get(|| file("text/javascript", SCRIPT)))
        .route(ICON_PATH, get(|| file("image/svg+xml", ICON)))
        .route(&format!("{}{{product}}", pictures::PATH), get(picture))
        .fallback(|| async { see() })
        .with_state(shared)
        .layer(map_response(guarded))
}

async fn guarded(mut response: Response) -> Response {
    let headers = response.headers_mut();
    if let Ok(policy) = HeaderValue::from_str(&policy(&[])) {
        headers.insert(header::CONTENT_SECURITY_POLICY, policy);
    }
    let kept = HeaderValue::from_static("no-store");
    headers.entry(header::CACHE_CONTROL).or_insert(kept);
    response
}

async fn file(kind: &'static str, text: &'static str) -> Response {
    (
        [("content-type", kind), ("cache-control", "max-age=60")],
        text,
    )
        .into_response()
}

async fn style(State(shared): State<Arc<Shared>>) -> Response {
    let accent = shared
        .appearance
        .accent
        .map(Accent::style)
        .unwrap_or_default();
    let headers = [
        ("content-type", "text/css"),
        ("cache-control", "max-age=60"),
    ];
    (headers, format!("{STYLE}{accent}")).into_response()
}

async fn picture(State(shared): State<Arc<Shared>>, Path(product): Path<String>) -> Response {
    match shared.appearance.pictures.get(&product) {
        Some((kind, bytes)) => ([("content-type", kind)], bytes.to_vec()).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}

async fn show(State(shared): State<Arc<Shared>>) -> Response {
    let Shared {
        screen_state,
        appearance,
        ..
    } = &*shared;
    // Before the scene: what changes between the two is shown again.
    let version = *screen_state.changes().borrow();
    let shown = screen_state.language().apply(|| {
        let mut scene = screen_state.scene(&appearance.pictures);
        super::photos::link(&mut scene, &appearance.pictures);
        page::page(&scene, &screen_state.hint(), appearance, version)
    });
    let headers = [("content-type", "text/html; charset=utf-8")];
    (headers, shown.into_string()).into_response()
}

async fn changes(State(shared): State<Arc<Shared>>, RawQuery(seen): RawQuery) -> Response {
    let (progress, stopped) = (shared.screen_state.changes(), shared.stopped.clone());
    let read_version =
        move || std::future::ready(Some(shared.screen_state.changes().borrow().to_string()));
    live::changes(progress, stopped, seen.unwrap_or_default(), read_version)
}

fn see() -> Response {
    (StatusCode::SEE_OTHER, [(header::LOCATION, "/")]).into_response()
}

/// The one field of a form from this page. It has letters, digits and dashes, which are sent as they are.
async fn field(name: &str, headers: &HeaderMap, body: Body) -> Option<String> {
    let form = axum::body::to_bytes(body, FORM_BYTES_MAX).await.ok()?;
    let (field, value) = str::from_utf8(&form).ok()?.split_once('=')?;
    (field == name && is_from_here(headers)).then(|| value.to_owned())
}

async fn key(State(shared): State<Arc<Shared>>, headers: HeaderMap, body: Body) -> Response {
    if let Some(key) = field("key", &headers, body).await
        && shared.screen_state.asks_for_pin()
    {
        shared.screen_state.press(&Key::named(&key));
    }
    see()
}

async fn choose(State(shared): State<Arc<Shared>>, headers: HeaderMap, body: Body) -> Response {
    if let Some(slot) = &field("slot", &headers, body).await {
        let mut changes = shared.screen_state.changes();
        if shared.screen_state.choose(slot) {
            let asking = |_: &u64| {
                !matches!(
                    shared.screen_state.scene(&shared.appearance.pictures),
                    Scene::Asking(_)
                )
            };
            // The page says that it is on its way, and is notified when it is there.
            let _ = tokio::time::timeout(PRICE_WAIT, changes.wait_for(asking)).await;
        }
    }
    see()
}

/// A button that sends no field.
async fn press(
    State(shared): State<Arc<Shared>>,
    headers: HeaderMap,
    does: fn(&ScreenState),
) -> Response {
    if is_from_here(&headers) {
        does(&shared.screen_state);
    }
    see()
}

async fn switch_language(
    State(shared): State<Arc<Shared>>,
    headers: HeaderMap,
    body: Body,
) -> Response {
    let code = field("language", &headers, body).await;
    if let Some(language) = code.as_deref().and_then(Language::find) {
        shared.screen_state.switch_language(language);
    }
    see()
}

async fn less(State(shared): State<Arc<Shared>>, headers: HeaderMap, body: Body) -> Response {
    if let Some(number) = field("line", &headers, body)
        .await
        .and_then(|text| text.parse().ok())
    {
        shared.screen_state.remove(number);
    }
    see()
}

async fn scan(State(shared): State<Arc<Shared>>, headers: HeaderMap, body: Body) -> Response {
    if let Some(code) = field("code", &headers, body).await {
        shared.screen_state.scan(&code);
    }
    see()
}
