//! The report of coins and notes.

use dctrl_proto::currency::decimals;
use std::collections::{BTreeMap, BTreeSet};

use super::{Period, Table};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Condition, Report};

pub(super) fn of_machines(period: &Period<'_>) -> Report {
    let (mut table, mut boxes) = (Table::new(), BTreeMap::new());
    for row in period.log() {
        let Some(Event::Condition(Condition {
            machine_id, cash, ..
        })) = row.event
        else {
            continue;
        };
        for it in cash {
            let is = [it.sold.cast_signed(), it.taken_out, it.difference];
            let was = boxes
                .insert((machine_id.clone(), it.currency.clone()), is)
                .unwrap_or_default();
            if period.span_ms.contains(&row.time_ms) && period.has_machine(&machine_id, row.height)
            {
                let sums: &mut [i64; 3] = table.row(&[
                    &period.zone.day(row.time_ms).month(),
                    &machine_id,
                    &it.currency,
                ]);
                *sums = std::array::from_fn(|at| sums[at] + is[at] - was[at]);
            }
        }
    }
    let note = "Coins and notes in machines. They are the site's, and are not in the report of its income.";
    let mut report = table.without_zeros().report(
        &["month", "machine", "currency"],
        ["sold", "taken_out", "difference"],
        note,
    );
    let currencies: BTreeSet<String> = report
        .rows
        .iter()
        .map(|row| row.labels[2].clone())
        .collect();
    let most = currencies
        .iter()
        .map(|one| decimals(one))
        .max()
        .unwrap_or_default();
    for row in &mut report.rows {
        let scale = 10_i64.pow(most - decimals(&row.labels[2]));
        row.numbers
            .iter_mut()
            .for_each(|number| *number = number.saturating_mul(scale));
    }
    if currencies.len() > 1 {
        report.totals.clear();
    }
    Report {
        decimals: vec![most; 3],
        ..report
    }
}
