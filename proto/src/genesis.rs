//! The identity of a federation.

use prost::Message;
use ring::digest::{SHA256, digest};

use crate::v1::{DepthRule, Genesis, MoneyPolicy, Policy, Sats};

impl Genesis {
    /// This genesis without the headers that were pinned later.
    #[must_use]
    pub fn as_founded(&self) -> Self {
        Self {
            pinned_headers: Vec::new(),
            ..self.clone()
        }
    }
}

impl Policy {
    /// The confirmations that a payment of this amount needs.
    #[must_use]
    pub fn confirmations_for(&self, sats: Sats) -> u32 {
        let rule = self.depths.iter().find(|rule| sats <= rule.sats_max);
        rule.or(self.depths.last())
            .map_or(self.final_depth, |rule| rule.confirmations)
    }
}

/// The federation's identity: SHA-256 of its domain and encoded genesis.
/// Every signature in the federation covers it.
#[must_use]
pub fn cluster_id(genesis: &Genesis) -> [u8; 32] {
    let mut bytes = b"dctrl/genesis/1\0".to_vec();
    genesis.as_founded().encode_raw(&mut bytes);
    let mut id = [0; 32];
    id.copy_from_slice(digest(&SHA256, &bytes).as_ref());
    id
}

/// Hash of block 0 of the simulated chain, in display order: SHA-256 of its name. It appears in
/// [`Genesis::chain_genesis_hash`] of a federation that runs on that chain, and in the answers of
/// the chain itself.
#[must_use]
pub fn simulated_chain_genesis() -> [u8; 32] {
    let mut hash = [0; 32];
    hash.copy_from_slice(digest(&SHA256, b"dctrl simulated chain genesis").as_ref());
    hash
}

/// How a new federation deals with money and machines, unless its founders say otherwise.
/// Unconfirmed payments do not count.
#[must_use]
pub fn standard_policy() -> Policy {
    let depth = |sats_max, confirmations| DepthRule {
        sats_max,
        confirmations,
    };
    Policy {
        quote_ms: 900_000,
        order_ms: 60_000,
        heartbeat_ms_max: 120_000,
        price_age_ms_max: 3_600_000,
        price_spread_bps: 0,
        zero_conf_sats_max: Sats::ZERO,
        depths: vec![
            depth(Sats(50_000), 1),
            depth(Sats(500_000), 3),
            depth(Sats::MAX, 6),
        ],
        final_depth: 6,
        money: Some(MoneyPolicy::default()),
    }
}

/// A short digest of a genesis with its pinned headers, for whoever fetches it from an unknown server.
#[must_use]
pub fn fingerprint(genesis: &Genesis) -> String {
    hex::encode(&digest(&SHA256, &genesis.encode_to_vec()).as_ref()[..16])
}
