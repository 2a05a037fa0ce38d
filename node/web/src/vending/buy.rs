//! Handles a guest's forms: choosing a product, calling it, cancelling, and paying with play money.

use std::sync::Arc;

use axum::{
    body::Body,
    extract::{Path, RawQuery, State},
    http::HeaderMap,
    response::Response,
};
use dctrl_http::is_from_here;
use dctrl_proto::{
    claim::{CLAIM_SECRET_BYTES, ClaimKey, call_bytes},
    v1::{MachineId, Refusal, RefusalCode, Sats, VendCall, VendCancel, VendQuote},
};
use dctrl_ui::{components::stage::Step, features::vend};

use crate::{
    AppState,
    common::{error::ErrorPage, query, response},
};

/// The size limit of a posted form.
const FORM_BYTES_MAX: usize = 4 * 1024;

register! {
    public("/m/{machine}/buy", NONE, post(choose));
    public("/pay/{vend}/call", NONE, post(call));
    public("/pay/{vend}/cancel", NONE, post(cancel));
    public("/pay/{vend}/play", NONE, post(play));
}

/// Keeps other sites from buying on behalf of their visitors.
fn require_same_origin(headers: &HeaderMap) -> Result<(), Refusal> {
    if is_from_here(headers) {
        return Ok(());
    }
    let message = t!("buy-this-form-was-sent");
    Err(Refusal::rule(RefusalCode::Denied, "http.origin", message))
}

/// Requests a quote for the chosen slot, with a new claim code, and redirects to the checkout.
async fn choose(
    State(app): State<Arc<AppState>>,
    Path(machine_id): Path<MachineId>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, ErrorPage> {
    let back = format!("/m/{machine_id}");
    let error = |refusal| ErrorPage::before_payment(refusal, back.clone());
    require_same_origin(&headers).map_err(error)?;
    let form = axum::body::to_bytes(body, FORM_BYTES_MAX).await;
    let slot = form.ok().and_then(|form| query::field(&form, "slot"));
    let slot = slot.ok_or_else(|| {
        let message = t!("buy-nothing-was-chosen");
        error(Refusal::rule(RefusalCode::Invalid, "form.slot", message))
    })?;
    let mut secret = [0; CLAIM_SECRET_BYTES];
    let filled = getrandom::fill(&mut secret);
    let key = filled.ok().and_then(|()| ClaimKey::new(&secret));
    let key = key.ok_or_else(|| {
        let (code, rule) = (RefusalCode::Unavailable, "node.random");
        error(Refusal::rule(code, rule, t!("buy-no-claim-code-can")))
    })?;
    let quote = VendQuote {
        machine_id,
        slot,
        claim_key: key.public(),
        ..VendQuote::default()
    };
    let vend = quote_for_guest(&app.site, &quote).await.map_err(error)?;
    Ok(response::redirect(&format!(
        "/pay/{vend}?code={}",
        hex::encode(secret)
    )))
}

/// Asks for a quote with the node's key. If an unpaid one of this node is in its way, that is cancelled.
pub(super) async fn quote_for_guest(
    site: &crate::Site,
    quote: &VendQuote,
) -> Result<String, Refusal> {
    let refusal = match site.submit_as_node(quote).await {
        Err(it) if ["vend.open_quotes", "slot.stock"].contains(&it.rule.as_str()) => it,
        answer => return answer,
    };
    let mut unpaid = site
        .service
        .holding_quotes(quote.machine_id.clone())
        .await?;
    unpaid.retain(|it| refusal.rule != "slot.stock" || it.slot == quote.slot);
    for vend_id in unpaid.into_iter().map(|it| it.id) {
        if site.submit_as_node(&VendCancel { vend_id }).await.is_ok() {
            return site.submit_as_node(quote).await;
        }
    }
    Err(refusal)
}

/// Calls the product of a paid vend. The claim code in the address shows that the guest is its buyer.
async fn call(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    let (site, back) = (&app.site, purchase(&id, query.as_deref()));
    let error = |refusal| ErrorPage::after_purchase(refusal, back.clone());
    require_same_origin(&headers).map_err(error)?;
    let vend = site.vend(&id).await.map_err(error)?;
    let claim = super::checkout::claim_of(query.as_deref(), &vend);
    // Otherwise it has been called already, or is somebody else's. The checkout page shows that.
    if let Some((_, key)) = claim.filter(|_| vend.awaits_call) {
        let signature = key.sign(&call_bytes(site.cluster(), &id));
        let call = VendCall {
            vend_id: id,
            signature,
        };
        match site.submit_as_node(&call).await {
            // A second press has overtaken this one.
            Err(it) if it.rule == "vend.call" => {}
            called => drop(called.map_err(error)?),
        }
    }
    Ok(response::redirect(&back))
}

/// Cancels a vend. The checkout page stays available in case the guest has just paid.
async fn cancel(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    let back = purchase(&id, query.as_deref());
    require_same_origin(&headers)
        .map_err(|refusal| ErrorPage::after_purchase(refusal, back.clone()))?;
    let cancel = VendCancel { vend_id: id };
    match app.site.submit_as_node(&cancel).await {
        Err(refusal) if refusal.code() == RefusalCode::Unavailable => {
            Err(ErrorPage::after_purchase(refusal, back))
        }
        // A payment is on its way, the vend has ended, or another node made the quote. The checkout
        // page explains which.
        _ => Ok(response::redirect(&back)),
    }
}

/// The URL of a checkout page, with its query string.
pub(crate) fn purchase(id: &str, query: Option<&str>) -> String {
    let query = query.map(|query| format!("?{query}")).unwrap_or_default();
    format!("/pay/{id}{query}")
}

/// Pays for a vend on the simulated bitcoin network.
async fn play(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    let back = purchase(&id, query.as_deref());
    let error = |refusal| ErrorPage::after_purchase(refusal, back.clone());
    require_same_origin(&headers).map_err(error)?;
    let Some(pay) = &app.site.play_money else {
        let message = t!("buy-this-federation-takes-real");
        return Err(error(Refusal::rule(
            RefusalCode::Denied,
            "chain.real",
            message,
        )));
    };
    let vend = app.site.vend(&id).await.map_err(error)?;
    let left = vend.price_sats.saturating_sub(vend.received_sats);
    if vend::stage(&vend).step == Step::Pay && left > Sats::ZERO {
        pay(vend.address, left.0).await.map_err(|why| {
            let code = RefusalCode::Unavailable;
            error(Refusal::rule(code, "chain.simulated", why))
        })?;
    }
    Ok(response::redirect(&back))
}
