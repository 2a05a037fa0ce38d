//! What a buyer is told that depends on the federation's policy: the price that they were quoted,
//! and when their payment counts.

use dctrl_proto::v1::{Cost, Policy, Product, Sats, Vend, VendState};

use crate::{components::stage::Stage, features::vend};

/// The average time between two bitcoin blocks.
const BLOCK_MINUTES: u64 = 10;

/// The policy that is in force.
#[derive(Clone, Debug, Default)]
pub struct CurrentPolicy {
    /// Its settings.
    pub policy: Policy,
}

/// The product at the price that `vend` was quoted, whatever it costs now. The price is in sats if the
/// vend does not say what it was in a currency.
#[must_use]
pub fn quoted(product: &Product, vend: &Vend) -> Product {
    let in_sats = Cost {
        sats: vend.price_sats,
        fiat: None,
    };
    product.at(Some(vend.posted.as_ref().unwrap_or(&in_sats)))
}

impl CurrentPolicy {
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
    use dctrl_proto::{genesis::standard_policy, v1::VendStep};

    use super::*;

    #[test]
    fn the_wait_depends_on_what_was_sent() {
        let mut current = CurrentPolicy {
            policy: standard_policy(),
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
