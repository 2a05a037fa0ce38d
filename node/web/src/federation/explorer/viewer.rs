//! Identifies the explorer's visitor, and answers with HTML or JSON.

use std::{convert::Infallible, future::Future, sync::Arc};

use axum::{
    Json,
    extract::FromRequestParts,
    http::{HeaderMap, header, request::Parts},
    response::{Html, IntoResponse, Response},
};
use dctrl_http::problem;
use dctrl_proto::v1::{GetStatusRequest, Refusal, Status as NodeStatus, dctrl_server::Dctrl};
use dctrl_ui::components::page::Page;
use maud::{Markup, html};
use serde::Serialize;
use tonic::{Request, Status, metadata::MetadataMap};

use crate::{
    AppState, Service,
    admin::Admin,
    common::{
        error::ErrorPage,
        service::{reply_or_refusal, with_credentials},
    },
};

fn pages() -> [(&'static str, String); 5] {
    [
        ("/chain", t!("menu-overview")),
        ("/chain/blocks", t!("blocks-blocks")),
        ("/chain/peers", t!("peers-peers")),
        ("/chain/forks", t!("peers-forks")),
        ("/chain/rosters", t!("viewer-rosters")),
    ]
}

/// The layout around a page.
enum Frame {
    Admin(Box<Admin>),
    Site(Arc<AppState>),
    ReadOnly,
}

/// Any visitor. The API decides what they may see.
pub(crate) struct Viewer {
    service: Arc<Service>,
    credentials: MetadataMap,
    path: String,
    wants_json: bool,
    frame: Frame,
}

/// A viewer of the pages for operators. A browser has to sign in first.
pub(crate) struct Officer(pub(super) Viewer);

impl FromRequestParts<Arc<Service>> for Viewer {
    type Rejection = Infallible;

    async fn from_request_parts(
        parts: &mut Parts,
        service: &Arc<Service>,
    ) -> Result<Self, Infallible> {
        let accept = parts
            .headers
            .get(header::ACCEPT)
            .and_then(|it| it.to_str().ok());
        let token = parts
            .headers
            .get(header::AUTHORIZATION)
            .map(|it| (header::AUTHORIZATION, it.clone()));
        Ok(Self {
            service: Arc::clone(service),
            credentials: MetadataMap::from_headers(HeaderMap::from_iter(token)),
            path: parts.uri.path().to_owned(),
            wants_json: accept
                .is_some_and(|it| it.to_ascii_lowercase().contains("application/json")),
            frame: Frame::ReadOnly,
        })
    }
}

impl FromRequestParts<Arc<AppState>> for Viewer {
    type Rejection = Infallible;

    async fn from_request_parts(
        parts: &mut Parts,
        app: &Arc<AppState>,
    ) -> Result<Self, Infallible> {
        Ok(Self {
            frame: Frame::Site(Arc::clone(app)),
            ..Self::from_request_parts(parts, &app.site.service).await?
        })
    }
}

impl FromRequestParts<Arc<Service>> for Officer {
    type Rejection = Infallible;

    async fn from_request_parts(
        parts: &mut Parts,
        service: &Arc<Service>,
    ) -> Result<Self, Infallible> {
        Viewer::from_request_parts(parts, service).await.map(Self)
    }
}

impl FromRequestParts<Arc<AppState>> for Officer {
    type Rejection = Response;

    async fn from_request_parts(parts: &mut Parts, app: &Arc<AppState>) -> Result<Self, Response> {
        let Ok(mut viewer) = Viewer::from_request_parts(parts, app).await;
        if !viewer.wants_json {
            let admin = Admin::from_request_parts(parts, app).await?;
            viewer.credentials = admin.credentials.clone();
            viewer.frame = Frame::Admin(Box::new(admin));
        }
        Ok(Self(viewer))
    }
}

impl Viewer {
    pub(super) fn is_read_only(&self) -> bool {
        matches!(self.frame, Frame::ReadOnly)
    }

    pub(super) async fn call<'a, Q, A, F>(
        &'a self,
        request: Q,
        method: impl FnOnce(&'a Service, Request<Q>) -> F,
    ) -> Result<A, Refusal>
    where
        F: Future<Output = Result<tonic::Response<A>, Status>>,
    {
        reply_or_refusal(method(&self.service, with_credentials(request, &self.credentials)).await)
    }

    pub(super) async fn status(&self) -> Result<NodeStatus, Refusal> {
        self.call(GetStatusRequest {}, |api, it| api.get_status(it))
            .await
    }

    pub(super) fn show(&self, title: &str, value: &impl Serialize, main: &Markup) -> Response {
        if self.wants_json {
            return Json(value).into_response();
        }
        let main = html! {
            @if !matches!(self.frame, Frame::Admin(_)) { h1 data-still { (title) } }
            nav aria-label=(t!("overview-explorer")) {
                @for (path, name) in pages() { a href=(path) aria-current=[(path == self.path).then_some("page")] { (name) } }
            }
            (main)
        };
        match &self.frame {
            Frame::Admin(admin) => admin.show(title, &html! {}, &main),
            Frame::Site(app) => app.site.page(title, &main),
            Frame::ReadOnly => {
                let site = &self.service.gateway().identity.genesis.name;
                Html(
                    Page {
                        title,
                        site,
                        ..Page::default()
                    }
                    .with(&main)
                    .into_string(),
                )
                .into_response()
            }
        }
    }

    pub(super) fn end(&self, result: super::PageResult) -> Response {
        result.unwrap_or_else(|refusal| {
            if self.wants_json {
                problem::refused(&refusal)
            } else {
                ErrorPage::from(refusal).into_response()
            }
        })
    }
}
