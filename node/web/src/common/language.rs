//! Chooses the language of each page: the one that the visitor has picked, or else their browser's.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Request, State},
    http::{HeaderValue, header},
    middleware::Next,
    response::Response,
};
use dctrl_http::Client;
use dctrl_ui::text::{Language, Surroundings};

use maud::{Markup, html};

use super::query::QueryParams;
use crate::{AppState, identity::session::CookieJar};

const COOKIE: &str = "dctrl-language";
/// As long as browsers allow.
const COOKIE_LIFE_S: u64 = 400 * 24 * 60 * 60;

/// The middleware of all pages. `?language=de` on any of them picks a language, and keeps it.
pub(crate) async fn choose(
    State(app): State<Arc<AppState>>,
    Extension(client): Extension<Client>,
    request: Request,
    next: Next,
) -> Response {
    let (jar, headers) = (CookieJar::of(&app.site, client), request.headers());
    let query = request.uri().query().unwrap_or_default();
    let picked =
        super::query::field(query.as_bytes(), "language").and_then(|code| Language::find(&code));
    let kept = || Language::find(jar.get(headers, COOKIE)?.expose());
    let accepted = || Language::accepted(headers.get(header::ACCEPT_LANGUAGE)?.to_str().ok()?);
    let language = picked.or_else(kept).or_else(accepted).unwrap_or_default();
    let (has_one_server, zone) = match request.uri().path().starts_with("/look/") {
        true => Default::default(),
        false => app.site.service.surroundings().await.unwrap_or_default(),
    };
    let around = Some(Surroundings {
        has_one_server,
        zone,
    });
    let mut response = Surroundings::apply(around, || language.scope(next.run(request))).await;
    if let Some(picked) = picked {
        keep(jar, &mut response, picked);
    }
    response
        .headers_mut()
        .append(header::VARY, HeaderValue::from_static("accept-language"));
    response
}

/// Has the browser use this language from now on.
pub(crate) fn keep(jar: CookieJar, response: &mut Response, language: Language) {
    jar.set_for(response, COOKIE, language.code(), COOKIE_LIFE_S);
}

/// Links to the page at `here` in each language.
pub(crate) fn links(here: &str) -> Markup {
    let (path, query) = here.split_once('?').unwrap_or((here, ""));
    let params = QueryParams::parse(query);
    html! {
        nav class="languages" aria-label=(t!("language-language")) {
            @for one in Language::all() {
                a href={(path) "?" (params.with(&[("language", one.code())]))} lang=(one.code()) aria-current=[(one == Language::current()).then_some("true")] { (one.name()) }
            }
        }
    }
}

/// All languages by their codes, for a list.
pub(crate) fn options() -> Vec<(String, String)> {
    Language::all()
        .map(|one| (one.code().to_owned(), one.name()))
        .collect()
}
