//! Coins and notes in machines. They move no sats: nothing vouches for them but the machine, whose
//! word must not become a claim on the wallet.

mod count;

use dctrl_proto::action::Payload;
use dctrl_proto::currency::cash_price;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::VendState::{self, Credited, Dispensed, Failed, Reserved, Uncertain};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    CashBox, CashMoved, ChangeOrder, Condition, MachineId, MachineReport, Vend, VendCash,
};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::money::vend_records;
use crate::vending::{catalogue, conditions, vends};

const CURRENCIES_MAX: usize = 4;

pub(crate) static FEATURE: Feature = Feature {
    name: "cash",
    actions: actions![CashCount],
    ..Feature::NONE
};

/// Who put a coin in longer ago has gone: neither goods nor change come out for it.
fn present_ms(scope: &Scope<'_>) -> u64 {
    match scope.has(Change::NothingMovesLate) {
        true => MachineReport::ACTION.wait_ms,
        false => 120_000,
    }
}

/// Nothing if the machine has too many other currencies.
fn box_of<'c>(condition: &'c mut Condition, currency: &str) -> Option<&'c mut CashBox> {
    let all = &mut condition.cash;
    if all.len() < CURRENCIES_MAX && all.iter().all(|one| one.currency != currency) {
        all.push(CashBox {
            currency: currency.to_owned(),
            ..CashBox::default()
        });
    }
    all.iter_mut().find(|one| one.currency == currency)
}

fn change_box(
    scope: &mut Scope<'_>,
    machine_id: &MachineId,
    currency: &str,
    change: impl FnOnce(&mut CashBox),
) {
    let mut condition = conditions::of(scope, machine_id);
    if let Some(it) = box_of(&mut condition, currency) {
        change(it);
    }
    conditions::save(scope, condition);
}

fn owe(
    scope: &mut Scope<'_>,
    machine_id: &MachineId,
    currency: &str,
    amount: u64,
    is_present: bool,
) {
    change_box(scope, machine_id, currency, |it| {
        it.owed = it.owed.saturating_add(amount)
    });
    if is_present && amount > 0 {
        let order = ChangeOrder {
            currency: currency.to_owned(),
            amount,
        };
        scope.emit(
            &format!("machine.{machine_id}.change"),
            Event::Change(order),
        );
    }
}

/// The vend that this cash counts for, with what it has got so far.
fn taker(
    state: &dyn StateRead,
    machine_id: &MachineId,
    moved: &CashMoved,
) -> Option<(Vend, VendCash)> {
    let vend = vend_records::find(state, &moved.vend_id).ok()?;
    let cash = vend.cash.clone().or_else(|| {
        let price = cash_price(&catalogue::offered(state, &vend)?, &moved.currency)?;
        Some(VendCash {
            currency: moved.currency.clone(),
            price,
            ..VendCash::default()
        })
    })?;
    let fits = vends::is_on_screen(&vend, machine_id)
        && vend.state() == Reserved
        && cash.currency == moved.currency;
    fits.then_some((vend, cash))
}

/// Takes in a machine's report. What no vend takes goes back.
pub(crate) fn moved(scope: &mut Scope<'_>, machine_id: &MachineId, moved: &CashMoved, at_ms: u64) {
    change_box(scope, machine_id, &moved.currency, |it| {
        it.inside = it
            .inside
            .saturating_add(i64::from(moved.taken) - i64::from(moved.given));
        it.owed = it.owed.saturating_sub(moved.given.into());
    });
    let is_present = scope.time_ms().saturating_sub(at_ms) < present_ms(scope);
    let Some((mut vend, mut cash)) =
        taker(scope, machine_id, moved).filter(|_| is_present && moved.taken > 0)
    else {
        return owe(
            scope,
            machine_id,
            &moved.currency,
            moved.taken.into(),
            is_present,
        );
    };
    cash.seen_ms = scope.time_ms();
    cash.kept += u64::from(moved.taken);
    cash.paid = cash.kept >= cash.price.into();
    if vend.cash.insert(cash).paid {
        vend.waits_until_ms = at_ms.min(scope.time_ms()) + present_ms(scope);
        vends::pay_in_cash(scope, &mut vend);
    } else {
        vends::save(scope, &vend);
    }
}

/// The vend has come to another state: what it does not need goes back. The caller keeps it.
pub(crate) fn follow(scope: &mut Scope<'_>, vend: &mut Vend, from: VendState) {
    let state = vend.state();
    let Some(cash) = &mut vend.cash else { return };
    let keeps = cash.paid && !matches!(state, Failed | Credited);
    let kept = if keeps { cash.price.into() } else { 0 };
    let back = std::mem::replace(&mut cash.kept, kept) - kept;
    cash.change += back;
    if back > 0 {
        cash.withheld = from == Uncertain || scope.time_ms() >= cash.seen_ms + present_ms(scope);
    }
    owe(
        scope,
        &vend.machine_id,
        &cash.currency,
        back,
        !cash.withheld,
    );
    if state == Dispensed {
        change_box(scope, &vend.machine_id, &cash.currency, |it| {
            it.sold = it.sold.saturating_add(kept)
        });
    }
}
