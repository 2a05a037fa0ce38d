//! An operator's own LND, by its REST API: hold invoices, and the state of its channels.

mod link;

use std::path::PathBuf;

use bitcoin::base64::prelude::{BASE64_STANDARD, Engine};
use dctrl_proto::v1::Sats;
use serde_json::{Value, json};

use crate::{
    Backend, Channel, ChannelState, Hash, Hold, LightningError, Liquidity, Wanted, backend::refused,
};
use link::Link;

/// Blocks for which a payment must be good when it comes.
const CLTV_BLOCKS: u32 = 80;
/// LND returns a payment 18 blocks before it expires, unless `invoices.holdexpirydelta` says more.
const MARGIN_BLOCKS: u64 = 40;

/// Where an LND is.
#[derive(Clone, Debug)]
pub struct Settings {
    /// Such as `https://127.0.0.1:8080`.
    pub url: String,
    /// Its `tls.cert`.
    pub certificate: PathBuf,
    /// A macaroon, as LND writes it or in hexadecimal.
    pub macaroon: PathBuf,
}

/// A client for LND. Do not use it inside a tokio runtime.
pub struct Lnd(Link);

impl Lnd {
    /// Creates the client without reading files or connecting.
    #[must_use]
    pub fn new(settings: Settings) -> Self {
        Self(Link::new(settings))
    }

    fn ask(&self, path: &str, body: Option<&Value>) -> Result<Value, LightningError> {
        self.0
            .ask(path, body)?
            .ok_or_else(|| refused(format!("LND knows no such invoice: {path}")))
    }
}

/// Large numbers come as text, and 0 may be left out.
fn number(value: &Value) -> u64 {
    value
        .as_u64()
        .or_else(|| value.as_str()?.parse().ok())
        .unwrap_or_default()
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn amount(value: &Value) -> Sats {
    Sats(number(value))
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

fn channel(it: &Value) -> Channel {
    let (local, remote) = (&it["local_constraints"], &it["remote_constraints"]);
    let free = |balance, side: &Value| {
        amount(&it[balance]).saturating_sub(amount(&side["chan_reserve_sat"]))
    };
    let inbound_sats = free("remote_balance", remote);
    Channel {
        id: text(&it["channel_point"]),
        peer: text(&it["remote_pubkey"]),
        state: if it["active"] == true {
            ChannelState::Usable
        } else {
            ChannelState::Offline
        },
        inbound_sats,
        payment_sats_max: inbound_sats.min(Sats(number(&remote["max_pending_amt_msat"]) / 1000)),
        own_sats: amount(&it["local_balance"]),
        outbound_sats: free("local_balance", local),
        peer_fee: None,
        closing_fee_sats: if it["initiator"] == true {
            amount(&it["commit_fee"])
        } else {
            Sats::ZERO
        },
    }
}

impl Backend for Lnd {
    fn invoice(&self, wanted: &Wanted) -> Result<String, LightningError> {
        // Hints at private channels make the QR code finer, so only if there is no other way.
        let channels = self.ask("/v1/channels", None)?;
        let is_public = list(&channels["channels"]).any(|it| {
            it["active"] == true
                && it["private"] != true
                && channel(it).payment_sats_max >= wanted.sats
        });
        let mut body = json!({
            "hash": BASE64_STANDARD.encode(wanted.hash),
            "value": wanted.sats.to_string(),
            "memo": wanted.memo,
            "expiry": wanted.expiry_s.to_string(),
            "cltv_expiry": CLTV_BLOCKS.to_string(),
            "private": !is_public,
        });
        if let Some(hash) = wanted.description_hash {
            body["description_hash"] = BASE64_STANDARD.encode(hash).into();
        }
        Ok(text(
            &self.ask("/v2/invoices/hodl", Some(&body))?["payment_request"],
        ))
    }

    fn held(&self, hash: &Hash) -> Result<Hold, LightningError> {
        let Some(invoice) = self
            .0
            .ask(&format!("/v1/invoice/{}", hex::encode(hash)), None)?
        else {
            return Ok(Hold::Returned);
        };
        Ok(match invoice["state"].as_str() {
            Some("SETTLED") => Hold::Claimed,
            Some("CANCELED") => Hold::Returned,
            Some("ACCEPTED") => {
                let parts = list(&invoice["htlcs"]).filter(|part| part["state"] != "CANCELED");
                let expiry = parts.map(|part| number(&part["expiry_height"])).min();
                let deadline = expiry
                    .unwrap_or_default()
                    .saturating_sub(MARGIN_BLOCKS)
                    .max(1);
                Hold::Held {
                    deadline_height: u32::try_from(deadline).map_err(refused)?,
                }
            }
            _ => Hold::Unpaid,
        })
    }

    fn claim(&self, preimage: &Hash) -> Result<(), LightningError> {
        let body = json!({"preimage": BASE64_STANDARD.encode(preimage)});
        self.ask("/v2/invoices/settle", Some(&body)).map(drop)
    }

    fn fail(&self, hash: &Hash) -> Result<(), LightningError> {
        let body = json!({"payment_hash": BASE64_STANDARD.encode(hash)});
        self.0.ask("/v2/invoices/cancel", Some(&body)).map(drop)
    }

    fn liquidity(&self) -> Result<Liquidity, LightningError> {
        let (info, coins) = (
            self.ask("/v1/getinfo", None)?,
            self.ask("/v1/balance/blockchain", None)?,
        );
        let reserve_sats = amount(&coins["reserved_balance_anchor_chan"]);
        Ok(Liquidity {
            node_id: text(&info["identity_pubkey"]),
            height: u32::try_from(number(&info["block_height"])).map_err(refused)?,
            synced: info["synced_to_chain"] == true,
            awaits_confirmations: false,
            chain_sats: amount(&coins["confirmed_balance"]).saturating_sub(reserve_sats),
            reserve_sats,
            // Its closed channels are its operator's own business.
            closing_sats: Sats::ZERO,
            channels: list(&self.ask("/v1/channels", None)?["channels"])
                .map(channel)
                .collect(),
        })
    }
}

#[cfg(test)]
mod tests;
