//! Notifies the checkout page when its vend changes.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Path, RawQuery, State},
    response::Response,
};
use dctrl_http::{Client, live};
use dctrl_proto::v1::{Refusal, RefusalCode, Vend};

use crate::{Shared, common::error::Fault};

/// What of a vend is shown.
fn shown(vend: &Vend) -> String {
    let (received, credited) = (vend.received_sats, vend.credited_sats);
    let has_invoice = vend.bolt11().is_some();
    format!("{}-{received}-{credited}-{has_invoice}", vend.state)
}

/// Where the page of a vend that is shown like this hears of changes.
pub(crate) fn path(vend: &Vend) -> String {
    format!("/pay/{}/live?{}", vend.id, shown(vend))
}

/// An event each time the page would look otherwise; the query says how it looks.
pub(crate) async fn changes(
    State(shared): State<Arc<Shared>>,
    Path(id): Path<String>,
    RawQuery(seen): RawQuery,
    client: Option<Extension<Client>>,
) -> Result<Response, Fault> {
    shared.site.vend(&id).await?;
    let client = client.map(|Extension(client)| client).unwrap_or_default();
    let ticket = shared.live.enter(client.0).ok_or_else(|| {
        let message = "Too many pages are open; load this one anew.";
        Refusal::rule(RefusalCode::Exhausted, "web.live", message)
    })?;
    let held = (ticket, shared.tray.watch(&id));
    let progress = shared.site.service.gateway().progress.clone();
    let stopped = shared.site.stopped.clone();
    let look = move || {
        // Held as long as anybody looks.
        let _held = &held;
        let (shared, id) = (Arc::clone(&shared), id.clone());
        async move { shared.site.vend(&id).await.ok().as_ref().map(shown) }
    };
    Ok(live::changes(
        progress,
        stopped,
        seen.unwrap_or_default(),
        look,
    ))
}
