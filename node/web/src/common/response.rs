//! Builds HTML responses and redirects.

use axum::{
    http::{HeaderValue, StatusCode, header},
    response::{IntoResponse, Response},
};
use dctrl_ui::components::page::Page;
use maud::{Markup, html};

use crate::Site;

pub(crate) fn page(page: &Page<'_>, main: &Markup) -> Response {
    let headers = [("content-type", "text/html; charset=utf-8")];
    let page = Page {
        help: &super::help::link(),
        ..*page
    };
    (headers, page.with(main).into_string()).into_response()
}

impl Site {
    /// Renders a page without live updates.
    pub(crate) fn page(&self, title: &str, main: &Markup) -> Response {
        page(
            &Page {
                title,
                site: self.name(),
                ..Page::default()
            },
            main,
        )
    }

    /// Sends the browser to another site after a form. The content security policy lets no form lead
    /// there, so this is a page that moves on by itself, and not a redirect.
    pub(crate) fn leave_for(&self, url: &str, title: &str) -> Response {
        let main =
            html! { h1 { (title) } div class="acts" { a class="act" href=(url) { (title) } } };
        let mut response = self.page(title, &main);
        if let Ok(value) = HeaderValue::from_str(&format!("0; url={url}")) {
            response.headers_mut().insert(header::REFRESH, value);
        }
        response
    }

    /// Renders a page whose script sends the browser's own key and signs with it.
    pub(crate) fn page_with_key(&self, title: &str, main: &Markup) -> Response {
        self.with_key(
            Page {
                title,
                ..Page::default()
            },
            main,
        )
    }

    /// The same with a menu.
    pub(crate) fn with_key(&self, frame: Page<'_>, main: &Markup) -> Response {
        let (cluster, node) = (
            &hex::encode(self.cluster()),
            &hex::encode(self.identity.public_key()),
        );
        page(
            &Page {
                site: self.name(),
                cluster,
                node,
                ..frame
            },
            main,
        )
    }
}

pub(crate) fn redirect(location: &str) -> Response {
    let location = [(header::LOCATION, location.to_owned())];
    (StatusCode::SEE_OTHER, location).into_response()
}

/// JSON that the scripts of any site may read.
pub(crate) fn public_json(body: serde_json::Value) -> Response {
    (
        [(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")],
        axum::Json(body),
    )
        .into_response()
}

/// A file to save. `name` has only letters, digits, dots and hyphens.
pub(crate) fn download(
    name: &str,
    media_type: &'static str,
    bytes: impl Into<axum::body::Body>,
) -> Response {
    let disposition = [(
        header::CONTENT_DISPOSITION,
        format!("attachment; filename=\"{name}\""),
    )];
    (
        [(header::CONTENT_TYPE, media_type)],
        disposition,
        bytes.into(),
    )
        .into_response()
}

/// The address of these pages: from the settings, or else as the browser has used it.
pub(crate) fn origin(site: &Site, headers: &axum::http::HeaderMap) -> String {
    let host = headers
        .get(header::HOST)
        .and_then(|host| host.to_str().ok())
        .unwrap_or_default();
    let is_here = ["127.", "localhost", "[::1]"]
        .iter()
        .any(|here| host.starts_with(here));
    let used = || format!("{}://{host}", if is_here { "http" } else { "https" });
    site.url.clone().unwrap_or_else(used)
}

/// Puts a file into a link.
pub(crate) fn data_url(media_type: &str, content: &str) -> String {
    let text: String = form_urlencoded::byte_serialize(content.as_bytes()).collect();
    format!(
        "data:{media_type};charset=utf-8,{}",
        text.replace('+', "%20")
    )
}
