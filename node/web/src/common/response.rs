//! Builds HTML responses and redirects.

use axum::{
    http::{StatusCode, header},
    response::{IntoResponse, Response},
};
use dctrl_ui::components::page::Page;
use maud::Markup;

use crate::Site;

pub(crate) fn page(page: &Page<'_>, main: &Markup) -> Response {
    let headers = [("content-type", "text/html; charset=utf-8")];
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

    /// Renders a page whose script sends the browser's own key and signs with it.
    pub(crate) fn page_with_key(&self, title: &str, main: &Markup) -> Response {
        let cluster = &hex::encode(self.cluster());
        page(
            &Page {
                title,
                site: self.name(),
                cluster,
                ..Page::default()
            },
            main,
        )
    }
}

pub(crate) fn redirect(location: &str) -> Response {
    let location = [(header::LOCATION, location.to_owned())];
    (StatusCode::SEE_OTHER, location).into_response()
}

/// Puts a file into a link, because a browser does not send its key when it follows a link.
pub(crate) fn data_url(media_type: &str, content: &str) -> String {
    let text: String = form_urlencoded::byte_serialize(content.as_bytes()).collect();
    format!(
        "data:{media_type};charset=utf-8,{}",
        text.replace('+', "%20")
    )
}
