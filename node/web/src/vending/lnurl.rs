//! Answers wallets that have scanned the printed code of a slot, or pay a member's Lightning address
//! (LNURL-pay: LUD-06 and LUD-16).
//!
//! A wallet asks twice: for the amounts that it may pay, and for an invoice of one of them. The
//! price of a slot can follow an exchange rate, so the first request already gets a quote.
//!
//! No answer has a `successAction`, because Electrum refuses to pay when there is one.

use std::{sync::Arc, time::Duration};

use axum::{
    Extension, Json,
    extract::{Path, State},
    http::{HeaderMap, header},
    response::{IntoResponse, Response},
};
use bitcoin::bech32::{self, Bech32, Hrp};
use dctrl_http::Client;
use dctrl_proto::v1::{
    LightningInvoice, LightningReceive, MachineId, MemberId, Refusal, Sats, Vend, VendCancel,
    VendQuote,
};
use dctrl_ui::{format::money, text};
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};

use crate::{
    AppState, Site,
    common::{
        error::{invalid, not_found},
        memory::{Memory, owner},
        query::QueryParams,
        response::origin,
    },
};

/// How long a scanned code keeps its product reserved, unless the wallet asks for the invoice.
const SCAN_LIFE: Duration = Duration::from_secs(90);

register! {
    public("/m/{machine}/{slot}/lnurl", NONE, get(slot));
    public("/.well-known/lnurlp/{member}", NONE, get(address));
}

/// The link that makes a wallet ask this URL.
fn link(url: &str) -> String {
    let encoded = bech32::encode::<Bech32>(Hrp::parse_unchecked("lnurl"), url.as_bytes());
    format!("lightning:{}", encoded.unwrap_or_default())
}

/// The link that buys what is in a slot. It is printed, so its path must never change.
pub(super) fn of_slot(origin: &str, machine_id: &str, slot: &str) -> String {
    link(&slot_url(origin, machine_id, slot))
}

fn slot_url(origin: &str, machine_id: &str, slot: &str) -> String {
    format!("{origin}/m/{machine_id}/{slot}/lnurl")
}

fn member_url(origin: &str, member_id: &MemberId) -> String {
    format!("{origin}/.well-known/lnurlp/{member_id}")
}

/// A member's Lightning address, if the pages have a domain without a port, and a link to the same.
pub(crate) fn of_member(site: &Site, member_id: &MemberId) -> (Option<String>, String) {
    let url = site.url.as_deref().unwrap_or_default();
    let is_domain = |host: &&str| !host.contains(':') && host.ends_with(char::is_alphabetic);
    let name = url
        .strip_prefix("https://")
        .filter(is_domain)
        .map(|host| format!("{member_id}@{host}"));
    (name, link(&member_url(url, member_id)))
}

impl Site {
    /// Whether wallets accept the address of these pages: they need a public certificate.
    pub(crate) fn is_public(&self) -> bool {
        self.url.iter().any(|url| url.starts_with("https://")) && !self.server.is_self_signed()
    }
}

/// Wallets read the reason of an error only if the status is 200, and some of them run in a browser.
fn answer(result: Result<Value, Refusal>) -> Response {
    let body = result
        .unwrap_or_else(|refusal| json!({"status": "ERROR", "reason": text::refusal(&refusal)}));
    ([(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")], Json(body)).into_response()
}

fn pay_request(url: &str, metadata: &str, least: Sats, most: Sats) -> Value {
    let [least, most] = [least, most].map(|sats| sats.0.saturating_mul(1000));
    json!({"tag": "payRequest", "callback": url, "metadata": metadata, "minSendable": least, "maxSendable": most})
}

/// What the wallet wants to pay. Nothing in its first request.
fn amount(params: &QueryParams) -> Result<Option<Sats>, Refusal> {
    match params.text("amount") {
        "" => Ok(None),
        typed => match typed.parse::<u64>() {
            Ok(msat) if msat > 0 && msat % 1000 == 0 => Ok(Some(Sats(msat / 1000))),
            _ => Err(invalid(t!("lnurl-whole-sats"))),
        },
    }
}

/// Counts an invoice towards the hourly limit of the wallet's network address.
fn count(limit: &Memory<()>, client: Client) -> Result<(), Refusal> {
    match client.0 {
        Some(address) if !limit.count(owner(&address.to_string())) => {
            Err(invalid(t!("lnurl-too-many")))
        }
        _ => Ok(()),
    }
}

fn hash(metadata: &str) -> Vec<u8> {
    digest(&SHA256, metadata.as_bytes()).as_ref().to_vec()
}

async fn slot(
    State(app): State<Arc<AppState>>,
    Path((machine_id, slot)): Path<(MachineId, String)>,
    params: QueryParams,
    client: Option<Extension<Client>>,
    headers: HeaderMap,
) -> Response {
    let url = slot_url(&origin(&app.site, &headers), &machine_id, &slot);
    // A task of its own, so that a wallet which hangs up leaves nothing reserved.
    let sold = tokio::spawn(text::Language::current().scope(async move {
        sell(
            &app,
            machine_id,
            slot,
            &url,
            amount(&params)?,
            client.map(|it| it.0).unwrap_or_default(),
        )
        .await
    }));
    answer(
        sold.await
            .unwrap_or_else(|error| std::panic::resume_unwind(error.into_panic())),
    )
}

async fn sell(
    app: &Arc<AppState>,
    machine_id: MachineId,
    slot: String,
    url: &str,
    amount: Option<Sats>,
    client: Client,
) -> Result<Value, Refusal> {
    let metadata = slot_metadata(&app.site, &machine_id, &slot).await?;
    let quote = VendQuote {
        machine_id,
        slot,
        description_hash: hash(&metadata),
        ..VendQuote::default()
    };
    let mut vend = reserve(app, &quote, client).await?;
    let Some(amount) = amount else {
        return Ok(pay_request(
            url,
            &metadata,
            vend.price_sats,
            vend.price_sats,
        ));
    };
    // Another wallet may be quicker, and two must not get the same invoice.
    while vend.price_sats == amount && !app.open_quotes.take_scanned(&vend.id) {
        vend = reserve(app, &quote, client).await?;
    }
    if vend.price_sats != amount {
        return Err(invalid(t!(
            "lnurl-price-has-changed",
            sats = money::sats(vend.price_sats)
        )));
    }
    Ok(json!({"pr": vend.bolt11(), "routes": []}))
}

/// What the wallet shows. It must be the same in both requests, so it is in no language.
async fn slot_metadata(site: &Site, machine_id: &MachineId, slot: &str) -> Result<String, Refusal> {
    let machines = site.machines(machine_id).await?;
    let found = machines
        .iter()
        .flat_map(|view| &view.slots)
        .find(|one| one.slot == slot);
    let product_id = &found
        .ok_or_else(|| not_found(t!("lnurl-no-such-slot")))?
        .product_id;
    let product = site
        .products([product_id.clone()].into())
        .await?
        .remove(product_id)
        .unwrap_or_default();
    Ok(json!([[
        "text/plain",
        format!("{} ({slot}), {}", product.name, site.name())
    ]])
    .to_string())
}

/// A vend with an open invoice that no wallet has yet. Scanning again makes no second one.
async fn reserve(app: &Arc<AppState>, quote: &VendQuote, client: Client) -> Result<Vend, Refusal> {
    let site = &app.site;
    if let Some(id) = app.open_quotes.scanned(&quote.machine_id, &quote.slot) {
        let vend = site.vend(&id).await?;
        let is_same = |it: &LightningInvoice| {
            it.description_hash.is_empty() || it.description_hash == quote.description_hash
        };
        if vend.bolt11().is_some() && vend.lightning.iter().all(is_same) {
            return Ok(vend);
        }
        release(app, id).await;
    }
    let unable = || invalid(t!("lnurl-machine-takes-none"));
    if site.service.lightning_sats_max() == Sats::ZERO {
        return Err(unable());
    }
    count(&app.scans, client)?;
    let vend_id = super::buy::quote_for_guest(site, quote).await?;
    let vend = site
        .with_invoice(|| site.vend(&vend_id), Vend::awaits_invoice)
        .await?;
    if vend.bolt11().is_none() {
        let _ = site.submit_as_node(&VendCancel { vend_id }).await;
        return Err(unable());
    }
    app.open_quotes
        .mark_scanned(&vend_id, &quote.machine_id, &quote.slot);
    // It must not keep a stopping node's store open.
    let app = Arc::downgrade(app);
    tokio::spawn(async move {
        tokio::time::sleep(SCAN_LIFE).await;
        if let Some(app) = app.upgrade() {
            release(&app, vend_id).await;
        }
    });
    Ok(vend)
}

/// Cancels a quote, unless a wallet has its invoice.
async fn release(app: &AppState, vend_id: String) {
    if app.open_quotes.take_scanned(&vend_id) {
        let _ = app.site.submit_as_node(&VendCancel { vend_id }).await;
    }
}

async fn address(
    State(app): State<Arc<AppState>>,
    Path(name): Path<String>,
    params: QueryParams,
    client: Option<Extension<Client>>,
    headers: HeaderMap,
) -> Response {
    let (site, member_id) = (&app.site, MemberId::from(name.to_lowercase()));
    let top_up = async {
        if !site.service.has_lightning_address(&member_id) {
            return Err(not_found(t!("lnurl-no-such-address")));
        }
        let most = site.service.lightning_sats_max();
        let origin = origin(site, &headers);
        let identifier = format!(
            "{member_id}@{}",
            origin.rsplit('/').next().unwrap_or_default()
        );
        let metadata = json!([
            ["text/plain", format!("{member_id}, {}", site.name())],
            ["text/identifier", identifier]
        ])
        .to_string();
        let unable = || invalid(t!("lnurl-address-takes-none"));
        let sats = match amount(&params)? {
            _ if most == Sats::ZERO => return Err(unable()),
            None => {
                return Ok(pay_request(
                    &member_url(&origin, &member_id),
                    &metadata,
                    Sats(1),
                    most,
                ));
            }
            Some(sats) => sats,
        };
        count(
            &app.address_invoices,
            client.map(|it| it.0).unwrap_or_default(),
        )?;
        let id = site
            .submit_as_node(&LightningReceive {
                member_id: member_id.clone(),
                sats,
                description_hash: hash(&metadata),
            })
            .await?;
        let read = || async { site.service.lightning_invoice(&id).ok_or_else(unable) };
        match site
            .with_invoice(read, LightningInvoice::is_awaited)
            .await?
            .bolt11
        {
            bolt11 if bolt11.is_empty() => Err(unable()),
            bolt11 => Ok(json!({"pr": bolt11, "routes": []})),
        }
    };
    answer(top_up.await)
}
