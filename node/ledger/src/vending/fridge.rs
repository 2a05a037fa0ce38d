//! Prices the goods that people take from a fridge, and updates its stock.

use dctrl_proto::account::{COUNT_MAX, LINES_MAX};
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{
    BasketLine, Cost, FiatPrice, Machine, MachineId, MemberId, Product, Refusal, SaleCharge, Sats,
};

use crate::core::ids;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::money::accounts;
use crate::money::exchange_rates::costs::{self, Unit};
use crate::vending::catalogue::{self, stock};
use crate::vending::prices::member::Own;

pub(crate) fn check(field: &str, lines: &[BasketLine]) -> Result<(), Refusal> {
    let counts_fit = lines
        .iter()
        .all(|line| (1..=COUNT_MAX).contains(&line.count));
    ensure((1..=LINES_MAX).contains(&lines.len()) && counts_fit, || {
        invalid(
            field,
            reason!("sale.lines", lines_max = LINES_MAX, count_max = COUNT_MAX),
        )
    })?;
    lines.iter().try_for_each(|line| {
        ids::slot(field, &line.slot)?;
        ids::id(field, &line.product_id)?;
        accounts::check_amount(field, line.price, 0)?;
        accounts::check_amount(field, line.deposit, 0)
    })
}

pub(crate) fn require_fridge(machine: &Machine) -> Result<(), Refusal> {
    ensure(machine.is_fridge, || precond(reason!("machine.fridge")))
}

fn changed() -> Refusal {
    precond(reason!("sale.price"))
}

/// A line's product, at the price that everybody pays.
fn offered(view: &View<'_>, machine_id: &MachineId, line: &BasketLine) -> Result<Product, Refusal> {
    let slot = catalogue::slot(view.state, machine_id, &line.slot)?;
    ensure(slot.product_id == line.product_id, changed)?;
    Ok(slot.offers(&catalogue::product_in(view.state, &slot)))
}

/// The lines at the prices that a member pays now. Promotions by a program do not apply, because
/// they count one purchase after another.
pub(crate) fn priced(
    view: &View<'_>,
    machine: &Machine,
    member_id: &MemberId,
    currency: &str,
    seen: &[BasketLine],
) -> Vec<Result<BasketLine, Refusal>> {
    let own = Own::listed(view, &machine.site, member_id);
    let price = |seen: &BasketLine| {
        let product = offered(view, &machine.id, seen)?;
        let line = BasketLine::of(&seen.slot, &product, currency, seen.count).ok_or_else(|| {
            precond(reason!(
                "account.price/named_product",
                name = product.name,
                currency
            ))
        })?;
        let (lower, _) = own.price_in(view, Unit::Currency(currency), &product, line.price);
        Ok(BasketLine {
            price: lower.map_or(line.price, |(_, price)| price),
            returned: seen.returned,
            ..line
        })
    };
    seen.iter().map(price).collect()
}

/// Like `priced`, but fails if any line costs more than the buyer was shown.
pub(crate) fn agreed(
    view: &View<'_>,
    machine: &Machine,
    member_id: &MemberId,
    currency: &str,
    seen: &[BasketLine],
) -> Result<Vec<BasketLine>, Refusal> {
    let lines = priced(view, machine, member_id, currency, seen)
        .into_iter()
        .zip(seen);
    lines
        .map(|(now, seen)| {
            now.and_then(|now| ensure(now.total() <= seen.total(), changed).map(|()| now))
        })
        .collect()
}

/// What a guest pays for a basket with its deposits, in sats and as it is posted.
pub(crate) fn in_sats(
    view: &View<'_>,
    machine: &Machine,
    lines: &[BasketLine],
) -> Result<(Sats, Cost), Refusal> {
    let (mut sats, mut parts) = (Sats::ZERO, Vec::new());
    for line in lines {
        ensure(!line.returned, || precond(reason!("sale.returned")))?;
        let product = offered(view, &machine.id, line)?;
        for price in product
            .price
            .into_iter()
            .chain(product.deposit.map(Price::PriceFiat))
        {
            sats = sats
                .saturating_add(costs::in_sats(view, &price)?.saturating_mul(line.count.into()));
            parts.push((price, i64::from(line.count)));
        }
    }
    ensure(sats <= SATS_MAX, || {
        precond(reason!("product.price/too_large"))
    })?;
    let fiat = match parts.first() {
        Some((Price::PriceFiat(FiatPrice { currency, .. }), _)) => {
            let amount = |(price, count): &(Price, i64)| {
                Some(Unit::Currency(currency).value(view, price)? * count.unsigned_abs())
            };
            parts
                .iter()
                .map(amount)
                .sum::<Option<u64>>()
                .map(|sum| FiatPrice::of(currency, sum))
        }
        _ => None,
    };
    Ok((
        sats,
        fiat.map_or(Price::PriceSats(sats.0), Price::PriceFiat)
            .into(),
    ))
}

/// Updates the stock for goods taken or put back. An item that somebody took evidently existed,
/// whatever the count said, so a fridge is never sold out.
pub(crate) fn move_stock(
    scope: &mut Scope<'_>,
    machine_id: &MachineId,
    lines: &[BasketLine],
    is_back: bool,
) {
    if !is_back {
        crate::vending::incidents::pace::count_sale(scope, machine_id);
    }
    for line in lines.iter().filter(|line| !line.returned) {
        let slot = catalogue::slot(scope, machine_id, &line.slot).ok();
        let Some(mut slot) = slot.filter(|slot| slot.product_id == line.product_id) else {
            continue;
        };
        if is_back {
            let back = line.count.min(slot.sold.try_into().unwrap_or(u32::MAX));
            let fits = back.min(slot.capacity - slot.stock - slot.held);
            slot.sold -= u64::from(back);
            slot.stock += fits;
            slot.received -= u64::from(back - fits);
        } else {
            let counted = line.count.min(slot.stock);
            slot.sold += u64::from(line.count);
            slot.stock -= counted;
            slot.received += u64::from(line.count - counted);
        }
        stock::save(scope, slot);
    }
}

/// Validates a fob purchase without reading the state.
pub(crate) fn check_charge(charge: &SaleCharge) -> Result<(), Refusal> {
    ids::id("machine_id", &charge.machine_id)?;
    ids::id("sale_id", &charge.sale_id)?;
    ids::bytes32("fob_id", &charge.fob_id)?;
    check("lines", &charge.lines)
}
