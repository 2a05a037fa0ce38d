//! The standard rules of a new federation: what holds if its founders say
//! nothing else. The `.proto` files explain each field.

use dctrl_proto::v1::{Copayer, DepthRule, MoneyPolicy, PayoutRules, PayoutTier, Policy, Sats};

/// Copayers who approve a large payout, besides the proposal.
const APPROVALS_LARGE: usize = 2;

/// How money and machines are dealt with. Unconfirmed payments do not count.
#[must_use]
pub fn policy() -> Policy {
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

/// Small amounts need one more approval than the proposal, and large ones two.
#[must_use]
pub fn payouts(copayers: Vec<Copayer>) -> PayoutRules {
    let large = copayers.len().clamp(1, APPROVALS_LARGE);
    let tier = |sats_max, approvals| PayoutTier {
        sats_max,
        approvals,
        delay_ms: 0,
    };
    PayoutRules {
        tiers: vec![
            tier(Sats(1_000_000), 1),
            tier(Sats(100_000_000), u32::try_from(large).unwrap_or(u32::MAX)),
        ],
        copayers,
        day_sats_max: Sats(200_000_000),
        allow_list: false,
        allow_delay_ms: 86_400_000,
        fee_rate_min: 1_000,
        fee_rate_max: 500_000,
        fee_sats_max: Sats(100_000),
        fee_bps_max: 2_000,
        proposal_ms: 604_800_000,
        ..PayoutRules::default()
    }
}
