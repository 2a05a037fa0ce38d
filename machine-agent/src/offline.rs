//! Decides what the machine may sell while it cannot reach the federation. It is pure.
//!
//! A quorum signs an allowance in advance. Each fob on it may spend that much until its sales have
//! been booked. The sales that wait are those in the journal, so a restart forgets none.

use dctrl_proto::account::total;
use dctrl_proto::v1::{BasketLine, OfflineAllowance};
use dctrl_ui::format::money;
use dctrl_ui::t;

use crate::machine::{REPORTS_MAX, Report};

/// The sales among `reports` that were not undone, each with its fob.
pub(crate) fn waiting<'r>(
    reports: impl Iterator<Item = &'r Report> + Clone,
) -> Vec<(&'r [u8], &'r [BasketLine])> {
    let undone: Vec<&String> = reports
        .clone()
        .map(|it| &it.undone_sale_id)
        .filter(|id| !id.is_empty())
        .collect();
    let sales = reports
        .filter_map(|it| it.sale.as_ref())
        .filter(|sale| !undone.contains(&&sale.sale_id));
    sales
        .map(|sale| (sale.fob_id.as_slice(), sale.lines.as_slice()))
        .collect()
}

/// The lines at the prices that the quorum has signed, or a sentence for the buyer that says why
/// they cannot be sold. `time_ms` is the latest that it can be now.
pub(crate) fn allow<'r>(
    allowance: Option<&OfflineAllowance>,
    time_ms: Option<u64>,
    reports: impl ExactSizeIterator<Item = &'r Report> + Clone,
    fob_id: &[u8],
    lines: &[BasketLine],
) -> Result<Vec<BasketLine>, String> {
    // Half of the journal's room stays free, so that a sale can always be undone.
    let has_room = reports.len() < REPORTS_MAX / 2;
    let is_valid =
        |it: &&OfflineAllowance| it.amount > 0 && time_ms.is_some_and(|now| now < it.ends_ms);
    let Some(allowance) = allowance.filter(is_valid).filter(|_| has_room) else {
        return Err(t!("offline-there-is-no-connection"));
    };
    if !allowance.has(fob_id) {
        return Err(t!("offline-there-is-no-connection-and"));
    }
    let signed = |line: &BasketLine| {
        let slot = allowance
            .slots
            .iter()
            .find(|it| it.slot == line.slot && it.product_id == line.product_id)?;
        let product = allowance
            .products
            .iter()
            .find(|it| it.id == slot.product_id)?;
        let signed = BasketLine::of(
            &line.slot,
            &slot.offers(product),
            &allowance.currency,
            line.count,
        )?;
        // Only a fridge takes deposits.
        let deposit = if line.deposit > 0 { signed.deposit } else { 0 };
        Some(BasketLine {
            returned: line.returned,
            deposit,
            ..signed
        })
    };
    let lines: Vec<BasketLine> = lines
        .iter()
        .map(signed)
        .collect::<Option<_>>()
        .ok_or_else(|| t!("offline-there-is-no-connection-and-this"))?;
    // Empty bottles make no room: only the ledger knows whether their deposit was ever paid.
    let taken = |lines: &[BasketLine]| {
        total(lines)
            - lines
                .iter()
                .filter(|it| it.returned)
                .map(BasketLine::total)
                .sum::<i64>()
    };
    let theirs = waiting(reports).into_iter().filter(|(id, _)| *id == fob_id);
    let left = allowance.amount.cast_signed() - theirs.map(|(_, lines)| taken(lines)).sum::<i64>();
    if taken(&lines) > left {
        let left = money::amount(&allowance.currency, left.max(0));
        return Err(t!("offline-there-is-no-connection-until", left = left));
    }
    Ok(lines)
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{FiatPrice, Product, SaleCharge, Slot, product::Price};

    use super::*;

    const FOB: [u8; 32] = [7; 32];

    fn allowance() -> OfflineAllowance {
        let price = Some(Price::PriceFiat(FiatPrice::of("EUR", 150)));
        OfflineAllowance {
            currency: "EUR".into(),
            ends_ms: 1_000,
            amount: 400,
            fobs: FOB[..8].to_vec(),
            slots: vec![Slot {
                slot: "1".into(),
                product_id: "mate".into(),
                ..Slot::default()
            }],
            products: vec![Product {
                id: "mate".into(),
                price,
                deposit: Some(FiatPrice::of("EUR", 15)),
                ..Product::default()
            }],
        }
    }

    fn mate(count: u32) -> BasketLine {
        BasketLine {
            slot: "1".into(),
            product_id: "mate".into(),
            count,
            price: 1,
            deposit: 1,
            ..BasketLine::default()
        }
    }

    fn sold(id: &str, count: u32) -> Report {
        let lines = allow(Some(&allowance()), Some(0), [].iter(), &FOB, &[mate(count)]).unwrap();
        let sale = SaleCharge {
            sale_id: id.into(),
            fob_id: FOB.into(),
            lines,
            ..SaleCharge::default()
        };
        Report {
            sale: Some(Box::new(sale)),
            ..Report::default()
        }
    }

    #[test]
    fn a_fob_spends_its_allowance_once_at_the_signed_prices() {
        let ask = |reports: &[Report], lines: &[BasketLine]| {
            allow(Some(&allowance()), Some(0), reports.iter(), &FOB, lines)
        };
        assert_eq!(total(&ask(&[], &[mate(2)]).unwrap()), 330);
        assert!(ask(&[], &[mate(3)]).is_err());
        assert!(
            ask(
                &[],
                &[
                    mate(3),
                    BasketLine {
                        returned: true,
                        ..mate(20)
                    }
                ]
            )
            .is_err()
        );
        assert!(
            ask(&[sold("a", 2)], &[mate(1)])
                .unwrap_err()
                .contains("€0.70")
        );
        let undone = Report {
            undone_sale_id: "a".into(),
            ..Report::default()
        };
        assert!(ask(&[sold("a", 2), undone], &[mate(2)]).is_ok());
    }

    #[test]
    fn nothing_is_sold_to_other_fobs_after_the_end_or_without_knowing_the_time() {
        let ask = |time_ms, fob: &[u8]| {
            allow(Some(&allowance()), time_ms, [].iter(), fob, &[mate(1)]).is_ok()
        };
        assert!(ask(Some(999), &FOB));
        assert!(!ask(Some(1_000), &FOB) && !ask(None, &FOB) && !ask(Some(0), &[8; 32]));
        assert!(allow(None, Some(0), [].iter(), &FOB, &[mate(1)]).is_err());
    }
}
