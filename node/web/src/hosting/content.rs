//! Serves what sites provide themselves: the contents of files and the pages of add-ons.

use std::sync::Arc;

use axum::{
    extract::{Path, Request, State},
    http::{HeaderMap, Method, StatusCode, Uri},
    response::{IntoResponse, Response},
};
use dctrl_proto::v1::{FileName, Refusal, RefusalCode, SiteId};
use tonic::metadata::MetadataMap;

use crate::{
    AppState,
    common::{error::ErrorPage, query::field},
};

register! {
    public("/files/{site}/{name}", NONE, get(file));
    public("/addons/{*rest}", NONE, any(addon));
}

/// `GET /files/SITE/NAME`, with a ticket or a token, and `?side=` for a thumbnail.
async fn file(
    State(app): State<Arc<AppState>>,
    Path((site_id, name)): Path<(SiteId, String)>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    let (hosting, file) = (&app.site.hosting, FileName { site_id, name });
    let param =
        |name| field(uri.query().unwrap_or_default().as_bytes(), name).filter(|it| !it.is_empty());
    let side = param("side").map(|side| side.parse()).transpose();
    let side = side.map_err(|_| {
        Refusal::field(
            RefusalCode::Invalid,
            "file.side",
            "side",
            t!("content-side-is-number-of"),
        )
    })?;
    let who = match param("ticket") {
        Some(ticket) => hosting.file_link_owner(&file, &ticket).await?,
        None => {
            app.site
                .service
                .who(&MetadataMap::from_headers(headers.clone()), "", "file")
                .await?
        }
    };
    Ok(hosting
        .serve_file(who, file, side, &method, &headers)
        .await?)
}

/// `/addons/SITE/ID/TICKET/…`
async fn addon(State(app): State<Arc<AppState>>, request: Request) -> Response {
    match app.site.hosting.forward(request).await {
        Ok(response) => response,
        Err(mut refusal) if refusal.rule == "addon.runtime" => {
            let id = hex::encode(&dctrl_auth::fresh_request_id()[..6]);
            tracing::warn!(
                request_id = id,
                why = refusal.message,
                "an add-on does not answer"
            );
            refusal.message = t!("content-add-on-does-not", id = id);
            (StatusCode::BAD_GATEWAY, ErrorPage::from(refusal)).into_response()
        }
        Err(refusal) => ErrorPage::from(refusal).into_response(),
    }
}
