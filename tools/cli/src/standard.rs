//! The standard rules of a new federation: what holds if its founders say
//! nothing else. The `.proto` files explain each field.

use dctrl_proto::v1::{DepthRule, MoneyPolicy, Policy, Sats};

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
