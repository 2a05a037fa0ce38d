//! Whether the coins that the books count are unspent in the chain, as the auditor sees it.
//!
//! The two calls to bitcoind are plain HTTP requests. The client of `bitcoincore-rpc` has no TLS: it
//! accepts an `https://` URL and then sends the password unencrypted.

use std::{collections::BTreeMap, path::PathBuf, time::Duration};

use anyhow::{Context as _, ensure};
use bitcoin::base64::{Engine, engine::general_purpose::STANDARD};
use dctrl_http::outgoing;
use dctrl_ledger::{MemoryState, query};
use dctrl_proto::{
    genesis::simulated_chain_genesis,
    v1::{
        GetTipRequest, Outpoint, Sats, SignedSats, SimBlockRequest,
        simulated_chain_client::SimulatedChainClient,
    },
};
use dctrl_ui::terminal::text::sats;
use serde::Serialize;
use serde_json::{Value, json};

use crate::{context::Context, failure::Failure, local, nodes::channel};

const TIMEOUT: Duration = Duration::from_secs(30);

/// Script and amount.
type Output = (Vec<u8>, u64);

#[derive(Default, Serialize)]
pub(super) struct Checked {
    pub(super) found: usize,
    pub(super) found_sats: Sats,
    /// Spent, and held by a payout that has all its signatures and is not settled yet.
    pub(super) leaving_sats: Sats,
}

enum Backend {
    Bitcoind {
        agent: ureq::Agent,
        url: String,
        login: String,
    },
    Simulated(BTreeMap<(Vec<u8>, u32), Output>),
}

impl Backend {
    fn bitcoind(url: String, cookie: &std::path::Path, genesis: &[u8]) -> Result<Self, Failure> {
        let secret = dctrl_import::text(&local::read(cookie, 4_096)?)
            .map_err(anyhow::Error::from)?
            .trim()
            .to_owned();
        let agent = outgoing::config(TIMEOUT)
            .http_status_as_error(true)
            .build()
            .into();
        let login = format!("Basic {}", STANDARD.encode(secret));
        let backend = Self::Bitcoind { agent, url, login };
        if backend.call("getblockhash", &json!([0]))? != hex::encode(genesis) {
            return Err(Failure::usage(
                "audit.bitcoind",
                "this bitcoind is on another network than the federation",
            ));
        }
        Ok(backend)
    }

    async fn simulated(url: &str) -> Result<Self, Failure> {
        let (mut chain, mut unspent) = (
            SimulatedChainClient::new(channel(url, None)?),
            BTreeMap::new(),
        );
        for height in 1..=chain.get_tip(GetTipRequest {}).await?.into_inner().height {
            for it in chain
                .get_block_by_height(SimBlockRequest { height })
                .await?
                .into_inner()
                .transactions
            {
                for input in it.inputs {
                    unspent.remove(&(input.txid, input.vout));
                }
                unspent.extend((0..).zip(it.outputs).map(|(vout, one)| {
                    (
                        (it.txid.clone(), vout),
                        (one.script_pubkey, one.amount_sats.0),
                    )
                }));
            }
        }
        Ok(Self::Simulated(unspent))
    }

    fn call(&self, method: &str, params: &Value) -> anyhow::Result<Value> {
        let Self::Bitcoind { agent, url, login } = self else {
            return Ok(Value::Null);
        };
        let asked = agent
            .post(url.trim())
            .header("authorization", login)
            .send_json(json!({"id": 1, "method": method, "params": params}));
        let mut said: Value = asked
            .and_then(|mut it| it.body_mut().read_json())
            .context("bitcoind does not answer; are URL and cookie right?")?;
        ensure!(said["error"].is_null(), "bitcoind says {}", said["error"]);
        Ok(said["result"].take())
    }

    fn unspent(&self, at: &Outpoint) -> anyhow::Result<Option<Output>> {
        if let Self::Simulated(all) = self {
            return Ok(all.get(&(at.txid.clone(), at.vout)).cloned());
        }
        let said = self.call("gettxout", &json!([hex::encode(&at.txid), at.vout, true]))?;
        if said["confirmations"].as_u64().unwrap_or_default() == 0 {
            return Ok(None);
        }
        let script = hex::decode(said["scriptPubKey"]["hex"].as_str().unwrap_or_default())?;
        Ok(Some((
            script,
            bitcoin::Amount::from_btc(said["value"].as_f64().unwrap_or_default())?.to_sat(),
        )))
    }
}

/// Nothing if there is no backend.
pub(super) async fn check(
    context: &Context,
    state: &MemoryState,
    bitcoind: Option<(String, PathBuf)>,
    findings: &mut Vec<String>,
) -> Result<Option<Checked>, Failure> {
    let genesis = &context.genesis()?.chain_genesis_hash;
    let backend = match (bitcoind, &context.config.chain_url) {
        (Some((url, cookie)), _) => Backend::bitcoind(url, &cookie, genesis)?,
        (None, Some(url)) if *genesis == simulated_chain_genesis() => {
            Backend::simulated(url).await?
        }
        _ => return Ok(None),
    };
    let (mut checked, mut all) = (Checked::default(), Sats::ZERO);
    for coin in query::coins(state) {
        all += coin.sats;
        match backend.unspent(&coin.outpoint)? {
            Some(output) if output == (coin.script, coin.sats.0) => {
                checked.found += 1;
                checked.found_sats += coin.sats;
            }
            None if coin.leaves_by.is_some() => checked.leaving_sats += coin.sats,
            other => findings.push(format!(
                "The coin {}:{} of {} is {}.",
                hex::encode(&coin.outpoint.txid),
                coin.outpoint.vout,
                sats(coin.sats),
                if other.is_some() {
                    "another one in the chain"
                } else {
                    "spent, or not in the chain"
                }
            )),
        }
    }
    let booked = query::balances(state, "asset:bitcoin")
        .iter()
        .map(|one| one.balance_sats)
        .sum::<SignedSats>();
    if booked != all.saturating_signed() {
        findings.push(format!(
            "The books have {booked} sats in the chain, and the coins {all}."
        ));
    }
    Ok(Some(checked))
}
