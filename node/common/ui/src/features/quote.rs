//! What a buyer is told that depends on the federation's policy: the price that they were quoted,
//! and when their payment counts.

use dctrl_proto::{
    currency::decimals,
    v1::{Cost, FiatPrice, Policy, Product, Sats, Vend, VendState},
};

use crate::{components::stage::Stage, features::vend};

const BASIS_POINTS: u128 = 10_000;
/// Sats times a rate, which is in hundredths per bitcoin, is an amount with so many decimals.
const WORTH_DECIMALS: u32 = 10;
/// The average time between two bitcoin blocks.
const BLOCK_MINUTES: u64 = 10;

/// The policy that is in force.
#[derive(Clone, Debug, Default)]
pub struct CurrentPolicy {
    /// Its settings.
    pub policy: Policy,
    /// The height at which it took effect; 0 for that of the genesis.
    pub since_height: u64,
}

impl CurrentPolicy {
    /// The product at the price that `vend` was quoted, whatever it costs now. The price is in sats
    /// if it is no longer known what it was in a currency.
    #[must_use]
    pub fn quoted(&self, product: &Product, vend: &Vend) -> Product {
        let cost = vend.posted.clone().unwrap_or_else(|| Cost {
            sats: vend.price_sats,
            fiat: self.converted_back(vend),
        });
        product.at(Some(&cost))
    }

    /// Undoes the ledger's conversion, for a vend that stores only the sats and the rate. The ledger
    /// has rounded up to a whole sat, so this is the roundest price that gives these sats.
    fn converted_back(&self, vend: &Vend) -> Option<FiatPrice> {
        let rate = vend.rate.as_ref()?;
        // An earlier policy may have had another spread.
        if vend.history.first()?.height < self.since_height {
            return None;
        }
        let factor = BASIS_POINTS + u128::from(self.policy.price_spread_bps);
        let sats = u128::from(vend.price_sats.0) * BASIS_POINTS / factor;
        let per_sat = u128::from(rate.minor_per_bitcoin);
        let most = sats * per_sat;
        let too_little = most.checked_sub(per_sat)?;
        let rounded = |zeros: u32| most - most % 10_u128.pow(zeros);
        let zeros = (0..=most.checked_ilog10()?).rfind(|zeros| rounded(*zeros) > too_little)?;
        let decimals = decimals(&rate.currency).max(WORTH_DECIMALS.saturating_sub(zeros));
        let minor_units = rounded(zeros) / 10_u128.pow(WORTH_DECIMALS - decimals);
        Some(FiatPrice {
            currency: rate.currency.clone(),
            minor_units: u64::try_from(minor_units).ok()?,
            decimals: Some(decimals),
        })
    }

    /// Like [`vend::stage`], but also says when a payment that is on its way counts.
    #[must_use]
    pub fn stage(&self, vend: &Vend) -> Stage {
        let mut stage = vend::stage(vend);
        if vend.state() == VendState::PaymentSeen {
            stage.sentence = [stage.sentence, self.wait(on_its_way(vend))].join(" ");
        }
        stage
    }

    fn wait(&self, sats: Sats) -> String {
        let count = self.policy.confirmations_for(sats);
        let minutes = u64::from(count) * BLOCK_MINUTES;
        if count <= 1 {
            t!("vend-that-counts-in-moment")
        } else if sats <= self.policy.zero_conf_sats_max {
            t!("vend-may-count-in-moment", count = count, minutes = minutes)
        } else {
            t!("vend-counts-after", count = count, minutes = minutes)
        }
    }
}

/// The amount that was sent, which decides the wait and may differ from the price. A vend has it
/// only in the words of a step.
fn on_its_way(vend: &Vend) -> Sats {
    let sent = vend.history.iter().rev().find_map(|step| {
        let number = step.detail.strip_suffix(" sats are on their way.")?;
        number.parse::<u64>().ok()
    });
    sent.map_or(vend.price_sats.saturating_sub(vend.received_sats), Sats)
}

#[cfg(test)]
mod tests {
    use dctrl_proto::{
        genesis::standard_policy,
        v1::{Rate, VendStep},
    };

    use super::*;
    use crate::format::money;

    fn shown(currency: &str, minor_per_bitcoin: u64, sats: u64, policy: &CurrentPolicy) -> String {
        let vend = Vend {
            price_sats: Sats(sats),
            rate: Some(Rate {
                currency: currency.to_owned(),
                minor_per_bitcoin,
                ..Rate::default()
            }),
            history: vec![VendStep::default()],
            ..Vend::default()
        };
        money::price(&policy.quoted(&Product::default(), &vend))
    }

    #[test]
    fn the_quoted_price_is_found_from_its_sats_and_rate() {
        let mut current = CurrentPolicy::default();
        assert_eq!(shown("EUR", 5_000_000, 4_400, &current), "€2.20");
        assert_eq!(shown("EUR", 6_000_000, 3_667, &current), "€2.20");
        assert_eq!(shown("EUR", 6_000_000, 2_999, &current), "€1.799");
        assert_eq!(shown("JPY", 1_300_000_000, 3_847, &current), "JPY\u{a0}500");
        assert_eq!(
            shown("IDR", 170_000_000_000, 883, &current),
            "IDR\u{a0}15,000.00"
        );
        current.policy.price_spread_bps = 250;
        assert_eq!(shown("EUR", 6_000_000, 3_759, &current), "€2.20");
        current.since_height = 1;
        assert_eq!(
            shown("EUR", 6_000_000, 900, &current),
            money::sats(Sats(900))
        );
    }

    #[test]
    fn the_wait_depends_on_what_was_sent() {
        let mut current = CurrentPolicy {
            policy: standard_policy(),
            since_height: 0,
        };
        let sentence = |current: &CurrentPolicy, sats: u64| {
            let step = VendStep {
                detail: format!("{sats} sats are on their way."),
                ..VendStep::default()
            };
            let vend = Vend {
                state: VendState::PaymentSeen.into(),
                price_sats: Sats(1_500),
                history: vec![step],
                ..Vend::default()
            };
            current.stage(&vend).sentence
        };
        assert!(sentence(&current, 50_000).contains("the next block"));
        assert!(sentence(&current, 50_001).contains("after 3 confirmations"));
        assert!(sentence(&current, 2_000_000).contains("after 6 confirmations"));
        current.policy.zero_conf_sats_max = Sats(60_000);
        assert!(sentence(&current, 50_001).contains("may count in a moment"));
    }
}
