//! Handles a guest's forms: choosing a product, cancelling, and paying with play money.

use std::{sync::Arc, time::Instant};

use axum::{
    body::Body,
    extract::{Path, RawQuery, State},
    http::HeaderMap,
    response::Response,
};
use dctrl_http::is_from_here;
use dctrl_proto::{
    claim::{CLAIM_SECRET_BYTES, ClaimKey},
    v1::{Refusal, RefusalCode, VendCancel, VendQuote},
};
use dctrl_ui::{components::stage::Step, features::vend};

use crate::{
    Shared,
    common::{error::Fault, query, response},
};

/// The rule by which the ledger keeps one key from holding all units of a machine.
const FULL: &str = "vend.open_quotes";
/// Longest form, bytes.
const FORM_BYTES_MAX: usize = 4 * 1024;

/// Another site's page cannot buy for its visitors.
fn from_here(headers: &HeaderMap) -> Result<(), Refusal> {
    if is_from_here(headers) {
        return Ok(());
    }
    let message = "This form was sent from another site.";
    Err(Refusal::rule(RefusalCode::Denied, "http.origin", message))
}

/// Somebody has chosen: asks for a price, with a claim code that is theirs alone.
pub(crate) async fn choose(
    State(shared): State<Arc<Shared>>,
    Path(machine_id): Path<String>,
    headers: HeaderMap,
    body: Body,
) -> Result<Response, Fault> {
    let back = format!("/m/{machine_id}");
    let fault = |refusal| Fault::unpaid(refusal, back.clone());
    from_here(&headers).map_err(fault)?;
    let form = axum::body::to_bytes(body, FORM_BYTES_MAX).await;
    let slot = form.ok().and_then(|form| query::field(&form, "slot"));
    let slot = slot.ok_or_else(|| {
        let message = "Nothing was chosen.";
        fault(Refusal::rule(RefusalCode::Invalid, "form.slot", message))
    })?;
    let mut secret = [0; CLAIM_SECRET_BYTES];
    let filled = getrandom::fill(&mut secret);
    let key = filled.ok().and_then(|()| ClaimKey::new(&secret));
    let key = key.ok_or_else(|| {
        let (code, rule) = (RefusalCode::Unavailable, "node.random");
        fault(Refusal::rule(code, rule, "No claim code can be made now."))
    })?;
    let quote = VendQuote {
        machine_id: machine_id.clone(),
        slot,
        claim_key: key.public(),
        ..VendQuote::default()
    };
    let mut asked = shared.site.act(&quote).await;
    if asked.as_ref().is_err_and(|refusal| refusal.rule == FULL)
        && let Some(vend_id) = shared.tray.forsaken(&machine_id, Instant::now())
    {
        // Whoever asked for it pays late, if at all, and then has the claim code.
        let _ = shared.site.act(&VendCancel { vend_id }).await;
        asked = shared.site.act(&quote).await;
    }
    let vend = asked.map_err(fault)?;
    shared.tray.add(&vend, &machine_id);
    Ok(response::see(&format!(
        "/pay/{vend}?code={}",
        hex::encode(secret)
    )))
}

/// Somebody does not want it any more: others can have it at once. The page goes on, for
/// whoever has paid a moment ago.
pub(crate) async fn cancel(
    State(shared): State<Arc<Shared>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, Fault> {
    let back = purchase(&id, query.as_deref());
    from_here(&headers).map_err(|refusal| Fault::of_purchase(refusal, back.clone()))?;
    let cancel = VendCancel { vend_id: id };
    match shared.site.act(&cancel).await {
        Err(refusal) if refusal.code() == RefusalCode::Unavailable => {
            Err(Fault::of_purchase(refusal, back))
        }
        // Money is on its way, it is over, or another node has asked for the price: the page
        // tells how it is.
        _ => Ok(response::see(&back)),
    }
}

/// The page of a purchase, with what its address says.
pub(crate) fn purchase(id: &str, query: Option<&str>) -> String {
    let query = query.map(|query| format!("?{query}")).unwrap_or_default();
    format!("/pay/{id}{query}")
}

/// Pays where the chain is simulated.
pub(crate) async fn play(
    State(shared): State<Arc<Shared>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    headers: HeaderMap,
) -> Result<Response, Fault> {
    let back = purchase(&id, query.as_deref());
    let fault = |refusal| Fault::of_purchase(refusal, back.clone());
    from_here(&headers).map_err(fault)?;
    let Some(pay) = &shared.site.play_money else {
        let message = "This federation takes real money only.";
        return Err(fault(Refusal::rule(
            RefusalCode::Denied,
            "chain.real",
            message,
        )));
    };
    let vend = shared.site.vend(&id).await.map_err(fault)?;
    let left = vend.price_sats.saturating_sub(vend.received_sats);
    if vend::stage(&vend).step == Step::Pay && left > 0 {
        pay(vend.address, left).await.map_err(|why| {
            let code = RefusalCode::Unavailable;
            fault(Refusal::rule(code, "chain.simulated", why))
        })?;
    }
    Ok(response::see(&back))
}
