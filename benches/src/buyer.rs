//! The member `alice`, who buys at the first node that runs.

use std::{
    fs,
    time::{Duration, Instant},
};

use anyhow::{Context, Result};
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{Stage, SubmitRequest, VendQuote};
use dctrl_testnet::{Federation, MACHINE, SLOT_SATS, now_ms};

pub(crate) struct Buyer {
    pub(crate) key: Identity,
    pub(crate) cluster: [u8; 32],
}

impl Buyer {
    pub(crate) fn of(federation: &Federation) -> Result<Self> {
        let genesis = serde_json::from_slice(&fs::read(federation.dir().join("genesis.json"))?)?;
        Ok(Self {
            key: Identity::load(&federation.dir().join("keys/alice.key"))?,
            cluster: cluster_id(&genesis),
        })
    }

    /// Buys from her tab. Returns the vend's id, and how long it took until the order was final.
    pub(crate) async fn order(&self, federation: &Federation) -> Result<(String, Duration)> {
        let quote = VendQuote {
            machine_id: MACHINE.into(),
            slot: SLOT_SATS.into(),
            member_id: "alice".into(),
            from_tab: true,
            ..VendQuote::default()
        };
        let request = SubmitRequest {
            action: Some(self.key.sign_action(
                &self.cluster,
                fresh_request_id(),
                now_ms() + 60_000,
                &quote,
            )),
            wait_for: Stage::Final.into(),
            ..SubmitRequest::default()
        };
        let begun = Instant::now();
        let reply = federation.client()?.grpc().submit(request).await?;
        let (took, receipt) = (
            begun.elapsed(),
            reply.into_inner().receipt.context("no receipt")?,
        );
        receipt
            .refusal
            .map_or(Ok((receipt.subject, took)), |refusal| Err(refusal.into()))
    }
}
