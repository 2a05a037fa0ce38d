//! Serves the manual in `docs/` at `/help`. It is built into the program, so it matches the
//! version that is running and needs no internet connection.
//!
//! `docs/README.md` is the table of contents. `docs/club/fobs.md` is served at `/help/club/fobs`.

mod article;
#[cfg(test)]
mod checks;
mod layout;
mod search;

use std::{collections::BTreeMap, sync::LazyLock};

use axum::{
    Router,
    extract::{Path, RawQuery},
    http::{StatusCode, header},
    response::{Html, IntoResponse, Response},
    routing::get,
};
use include_dir::{Dir, include_dir};
use tokio::{sync::Mutex, task::spawn_blocking};

use article::Article;

static DOCS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../docs");

const ROOT: &str = "/help";
const STYLE_PATH: &str = "/help/manual.css";
/// The file with the table of contents.
const CONTENTS: &str = "README.md";

/// All articles by their path below `docs/`. They are rendered when somebody first asks for one.
static ARTICLES: LazyLock<BTreeMap<&str, Article>> = LazyLock::new(|| {
    let files = DOCS.files().chain(DOCS.dirs().flat_map(Dir::files));
    let articles = files.filter_map(|file| {
        let path = file.path().to_str().filter(|it| it.ends_with(".md"))?;
        Some((path, Article::render(path, file.contents_utf8()?)))
    });
    articles.collect()
});

/// Anybody may search, so searches run one at a time and cannot hold up other pages.
static SEARCH_TURN: Mutex<()> = Mutex::const_new(());

/// The headings of the table of contents, each with its articles.
fn groups() -> impl Iterator<Item = (&'static str, Vec<&'static Article>)> {
    ARTICLES[CONTENTS].sections.iter().skip(1).map(|group| {
        let articles = group
            .targets
            .iter()
            .filter_map(|path| ARTICLES.get(path.as_str()));
        (group.heading.as_str(), articles.collect())
    })
}

/// The routes below `/help`. The server must also serve the stylesheet and icon of `dctrl-ui`.
pub fn router() -> Router {
    let style = async || asset("text/css", include_bytes!("manual.css"));
    Router::new()
        .route(ROOT, get(contents_or_search))
        .route("/help/", get(contents_or_search))
        .route(STYLE_PATH, get(style))
        .route("/help/{*path}", get(article_or_picture))
}

async fn contents_or_search(RawQuery(query): RawQuery) -> Result<Html<String>, StatusCode> {
    let query = query.unwrap_or_default();
    let typed = form_urlencoded::parse(query.as_bytes())
        .find(|(name, value)| name == "q" && !value.trim().is_empty());
    let Some(typed) = typed.map(|(_, value)| value.into_owned()) else {
        return Ok(Html(layout::article(&ARTICLES[CONTENTS])));
    };
    let turn = SEARCH_TURN.lock().await;
    let results = spawn_blocking(move || {
        let _turn = turn;
        Html(layout::results(&typed, search::find(&typed)))
    });
    results.await.or(Err(StatusCode::INTERNAL_SERVER_ERROR))
}

async fn article_or_picture(Path(path): Path<String>) -> Response {
    let name = path.trim_end_matches('/').trim_end_matches(".md");
    if let Some(article) = ARTICLES.get(format!("{name}.md").as_str()) {
        return Html(layout::article(article)).into_response();
    }
    match (DOCS.get_file(&path), path.rsplit('.').next()) {
        (Some(file), Some("svg")) => asset("image/svg+xml", file.contents()),
        (Some(file), Some("webp")) => asset("image/webp", file.contents()),
        _ => (StatusCode::NOT_FOUND, Html(layout::not_found())).into_response(),
    }
}

fn asset(media_type: &'static str, bytes: &'static [u8]) -> Response {
    let headers = [
        (header::CONTENT_TYPE, media_type),
        (header::CACHE_CONTROL, "max-age=300"),
    ];
    (headers, bytes).into_response()
}
