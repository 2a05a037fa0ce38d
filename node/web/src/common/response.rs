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
    /// A page that stands still.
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

    /// One whose script shows the browser's own key, and signs with it.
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

pub(crate) fn see(place: &str) -> Response {
    let place = [(header::LOCATION, place.to_owned())];
    (StatusCode::SEE_OTHER, place).into_response()
}
