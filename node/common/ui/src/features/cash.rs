//! Describes cash payments and the cash in a machine.

use crate::{
    components::stage::{Stage, Step},
    format::money,
    text::recorded,
};
use dctrl_proto::currency::decimals;
use dctrl_proto::v1::{CashBox, Condition, FiatPrice, Vend, VendState};

/// Formats an amount that is given in the currency's smallest unit.
#[must_use]
pub fn amount(currency: &str, minor_units: u64) -> String {
    money::fiat(&FiatPrice {
        currency: currency.to_owned(),
        minor_units,
        decimals: Some(decimals(currency)),
    })
}

/// What a vend costs, in what it was paid with.
#[must_use]
pub fn price(vend: &Vend) -> String {
    match &vend.cash {
        Some(cash) if cash.paid => t!(
            "cash-in-cash",
            amount = amount(&cash.currency, cash.price.into())
        ),
        _ => match (
            &vend.charge,
            vend.posted.as_ref().filter(|_| !vend.takes_bitcoin()),
        ) {
            (Some(charge), _) => amount(&charge.currency, charge.amount),
            (None, Some(posted)) => money::cost(posted),
            (None, None) => money::sats(vend.price_sats),
        },
    }
}

/// Describes the cash that should be in a machine.
#[must_use]
pub fn inside(it: &CashBox) -> String {
    let signed = |units: i64| {
        format!(
            "{}{}",
            if units < 0 { "−" } else { "" },
            amount(&it.currency, units.unsigned_abs())
        )
    };
    let mut words = t!(
        "cash-cash-inside-sold-in",
        inside = signed(it.inside),
        sold = amount(&it.currency, it.sold)
    );
    if it.difference != 0 {
        words += &format!(
            " {}",
            t!(
                "cash-all-counts-together-differed",
                difference = signed(it.difference)
            )
        );
    }
    words
}

/// What needs somebody at a machine: its alarms, and change that it owes.
#[must_use]
pub fn needs(condition: &Condition) -> Vec<String> {
    let alarms = condition
        .readings
        .iter()
        .filter(|one| one.alarm)
        .map(|one| recorded(&one.words));
    let owed = condition.cash.iter().filter(|it| it.owed > 0);
    alarms
        .chain(owed.map(|it| {
            t!(
                "cash-of-change-did-not",
                owed = amount(&it.currency, it.owed)
            )
        }))
        .collect()
}

/// What is otherwise because cash was put in.
pub(crate) fn stage(vend: &Vend, mut usual: Stage) -> Stage {
    let Some(cash) = &vend.cash else { return usual };
    let amount = |units| amount(&cash.currency, units);
    let change = amount(cash.change);
    let back = if cash.withheld {
        t!("cash-ask-whoever-runs-this")
    } else {
        t!("cash-take-your-from-coin", change = change)
    };
    usual.sentence = match vend.state() {
        _ if usual.step == Step::Pay && cash.kept > 0 => t!(
            "cash-of-are-in",
            paid = amount(cash.kept),
            price = amount(cash.price.into())
        ),
        VendState::Failed | VendState::Credited if cash.paid => {
            usual.word = t!("cash-it-did-not-come");
            back
        }
        VendState::Uncertain if cash.paid => {
            t!("cash-machine-cannot-say-if")
        }
        _ if cash.change > 0 => format!("{} {back}", usual.sentence),
        _ => usual.sentence,
    };
    usual
}
