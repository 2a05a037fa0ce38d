//! Notifies the checkout page when its vend changes.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Path, RawQuery, State},
    response::Response,
};
use dctrl_http::{Client, live};
use dctrl_proto::v1::{Refusal, RefusalCode, Vend};

use crate::{AppState, common::error::ErrorPage};

register! { public("/pay/{vend}/live", NONE, get(changes)); }

/// A string that changes whenever the vend's page would.
fn version(vend: &Vend, is_down: bool) -> String {
    let (received, credited) = (vend.received_sats, vend.credited_sats);
    let has_invoice = vend.bolt11().is_some();
    let is_redeemed = !vend.redeemed_by.is_empty();
    format!(
        "{}-{received}-{credited}-{has_invoice}-{is_redeemed}-{is_down}-{}",
        vend.state, vend.awaits_call
    )
}

/// The URL at which the page of this version of a vend listens for changes.
pub(crate) fn path(vend: &Vend, is_down: bool) -> String {
    format!("/pay/{}/live?{}", vend.id, version(vend, is_down))
}

/// Sends an event whenever the page would change. The query is the version that the page shows.
pub(crate) async fn changes(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(seen): RawQuery,
    client: Option<Extension<Client>>,
) -> Result<Response, ErrorPage> {
    app.site.vend(&id).await?;
    let client = client.map(|Extension(client)| client).unwrap_or_default();
    let ticket = app.live.enter(client.0).ok_or_else(|| {
        let message = t!("live-too-many-pages-are");
        Refusal::rule(RefusalCode::Exhausted, "web.live", message)
    })?;
    let progress = app.site.service.gateway().progress.clone();
    let stopped = app.site.stopped.clone();
    let poll = move || {
        // Held for as long as the page is open.
        let _held = &ticket;
        let (app, id) = (Arc::clone(&app), id.clone());
        async move {
            let vend = app.site.vend(&id).await.ok()?;
            let outage = super::checkout::outage(&app.site, &vend).await;
            Some(version(&vend, outage.is_some()))
        }
    };
    Ok(live::changes(
        progress,
        stopped,
        seen.unwrap_or_default(),
        poll,
    ))
}
