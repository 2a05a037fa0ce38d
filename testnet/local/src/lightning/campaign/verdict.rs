//! How each payment has ended: by the machine's line, the wallet, and the operators' list.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::{Context, Result, bail, ensure};
use dctrl_proto::v1::{InvoiceState, Vend, VendState};

use super::{
    Campaign,
    round::{Step, step_of},
};

/// Blocks at a time, and how often: more than any payment can be held.
const BLOCKS: u32 = 6;
const TIMES_MAX: u32 = 100;

/// The name of an end that may be.
fn assess(vend: &Vend, has_can: bool, has_paid: bool) -> Result<&'static str> {
    let invoice = vend.lightning.clone().unwrap_or_default();
    let is_claimed = invoice.state() == InvoiceState::Claimed;
    Ok(match (has_can, has_paid) {
        (false, true) => bail!("paid without a can"),
        (false, _) if vend.state() == VendState::Dispensed => bail!("sold without a can"),
        _ if is_claimed != has_paid && !invoice.needs_operator() => {
            bail!("the ledger and the wallet differ")
        }
        (true, true) => "claimed_with_can",
        (false, false) => "returned_without_can",
        (true, false) if vend.state() == VendState::Uncertain => "can_unpaid_listed_as_uncertain",
        (true, false) if invoice.needs_operator() => "can_unpaid_listed_as_loss",
        (true, false) => bail!("a can is unpaid, and on nobody's list"),
    })
}

impl Campaign<'_> {
    /// How many have ended in which way.
    pub(super) async fn verdict(&self) -> Result<BTreeMap<&'static str, usize>> {
        let (client, pulses) = (self.federation.client()?, self.federation.trace().pulses()?);
        let pulsed: BTreeSet<u64> = pulses.iter().map(|pulse| pulse.sequence).collect();
        ensure!(
            pulsed.len() == pulses.len(),
            "an order has moved the machine twice"
        );
        let (mut ends, mut owed, mut times) = (BTreeMap::new(), 0, 0);
        for one in &self.sent {
            let (vend, has_paid) = loop {
                let vend = client.vend(&one.vend_id).await?;
                match self.lightning.wallet.has_paid(&one.invoice).await? {
                    Some(has_paid) if step_of(&vend) == Step::Ended => break (vend, has_paid),
                    _ => ensure!(times < TIMES_MAX, "a payment never ends: {vend:?}"),
                }
                times += 1;
                self.lightning.mine(self.federation, BLOCKS).await?;
            };
            let has_can = pulsed.contains(&vend.sequence) && !one.jams;
            let end = assess(&vend, has_can, has_paid).with_context(|| format!("{vend:?}"))?;
            *ends.entry(end).or_default() += 1;
            if vend.state() == VendState::Dispensed {
                owed += vend.price_sats.signed().0;
            }
        }
        let (mut accounts, sum) = client.balances().await?;
        let mut expected = vec![
            ("asset:lightning:operator".to_owned(), owed),
            ("income:sales".to_owned(), -owed),
        ];
        expected.retain(|(_, sats)| *sats != 0);
        accounts.sort();
        ensure!(
            sum == 0 && accounts == expected,
            "the books are {accounts:?}, not {expected:?}"
        );
        let (_, digests) = self.federation.digests().await?;
        ensure!(
            digests.values().collect::<BTreeSet<_>>().len() == 1,
            "the nodes differ"
        );
        Ok(ends)
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::LightningInvoice;

    use super::*;

    #[test]
    fn the_ledgers_word_excuses_nothing() {
        let vend = |state: VendState, invoice: InvoiceState| Vend {
            state: state.into(),
            lightning: Some(LightningInvoice {
                state: invoice.into(),
                ..LightningInvoice::default()
            }),
            ..Vend::default()
        };
        let sold = vend(VendState::Dispensed, InvoiceState::Claimed);
        let failed = vend(VendState::Credited, InvoiceState::Returned);
        for (has_can, has_paid) in [(true, true), (true, false), (false, true), (false, false)] {
            assert_eq!(
                assess(&sold, has_can, has_paid).is_ok(),
                has_can && has_paid
            );
            assert_eq!(
                assess(&failed, has_can, has_paid).is_ok(),
                !has_can && !has_paid
            );
        }
    }
}
