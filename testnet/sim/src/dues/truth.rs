//! What members were billed and have really paid, whatever the ledger has heard of it.

use dctrl_ledger::audience::Reader;
use std::collections::BTreeMap;

use super::ledger::{Ledger, PLANS, club};
use super::{Counts, GRACE_DAYS, LOCK_DAYS, NOTICE_DAYS};
use anyhow::{Result, ensure};
use dctrl_ledger::query;
use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{DuesInvoice, DuesState, MemberId, Sats, Standing};

/// One who pays, always in the same way: amounts are cents at the bank, and else satoshi.
#[derive(Default)]
pub(super) struct Payer {
    pub(super) at_bank: bool,
    /// In [`PLANS`].
    pub(super) plan: usize,
    pub(super) reduction: u32,
    /// Who has joined with them.
    pub(super) partner: Option<MemberId>,
    /// The first day that no invoice is for.
    pub(super) next: Day,
    pub(super) joined: Day,
    pub(super) address_index: u32,
    pub(super) billed: u64,
    /// By number: day and amount of what has not gone back.
    pub(super) paid: BTreeMap<usize, (Day, u64)>,
}

struct Bill {
    /// With all earlier ones of its payer.
    sum: u64,
    issued: Day,
    warned: Option<Day>,
    state: DuesState,
}

#[derive(Default)]
pub(super) struct Truth {
    pub(super) payers: BTreeMap<MemberId, Payer>,
    bills: BTreeMap<String, Bill>,
    counts: Counts,
}

impl Payer {
    pub(super) fn paid_before(&self, day: Day) -> u64 {
        self.paid
            .values()
            .filter(|(on, _)| *on < day)
            .map(|(_, amount)| amount)
            .sum()
    }

    /// Each day is billed once, at its price, and with its notice.
    fn bill(&mut self, invoice: &DuesInvoice, today: Day) -> Result<u64> {
        let (months, own, family) = PLANS[self.plan];
        let period = |day: Day| {
            (
                day.0.year(),
                u32::from(day.0.month().unsigned_abs() - 1) / months,
            )
        };
        let days = |step: i64| {
            (1..)
                .take_while(|count| period(self.next.plus(count * step)) == period(self.next))
                .count() as u64
        };
        let (left, whole) = (days(1) + 1, days(1) + 1 + days(-1));
        // The partner comes after what is issued on joining.
        let has_partner =
            self.partner.is_some() && self.joined.until(self.next) > NOTICE_DAYS.into();
        let price = own * u64::from(100 - self.reduction) + u64::from(has_partner) * family * 100;
        let after = self.next.plus(left.cast_signed());
        ensure!(
            [&invoice.from_on, &invoice.to_on]
                == [&self.next.to_string(), &after.plus(-1).to_string()],
            "a day is billed twice or never"
        );
        ensure!(
            (invoice.amount * 100 * whole).abs_diff(price * left) <= 50 * whole,
            "the amount is wrong"
        );
        ensure!(
            invoice.pay_by >= today.plus(NOTICE_DAYS).max(self.next).to_string(),
            "it is due too soon"
        );
        self.next = after;
        self.billed += if self.at_bank {
            invoice.amount
        } else {
            invoice.sats.0
        };
        Ok(self.billed)
    }
}

impl Truth {
    pub(super) fn count(&mut self, what: &'static str) {
        *self.counts.entry(what).or_default() += 1;
    }

    pub(super) fn payer(&mut self, id: &MemberId) -> &mut Payer {
        self.payers.get_mut(id).expect("only payers are billed")
    }

    /// Checks an invoice's event, and says whether it is new. `is_blind` if a price or
    /// the chain has not been heard of for over an hour.
    pub(super) fn hear(
        &mut self,
        invoice: &DuesInvoice,
        today: Day,
        is_blind: bool,
    ) -> Result<bool> {
        let state = invoice.state();
        let Some(bill) = self.bills.get_mut(&invoice.id) else {
            let sum = self.payer(&invoice.member_id).bill(invoice, today)?;
            self.bills.insert(
                invoice.id.clone(),
                Bill {
                    sum,
                    issued: today,
                    warned: None,
                    state,
                },
            );
            self.count("invoices");
            return Ok(true);
        };
        let what = match (std::mem::replace(&mut bill.state, state), state) {
            (before, now) if before == now => return Ok(false),
            (DuesState::Paid, _) => {
                (bill.issued, bill.warned) = (today, None);
                "reopened"
            }
            (DuesState::Locked, _) => "unlocks",
            (_, DuesState::Overdue) if bill.warned.is_none() => {
                ensure!(
                    bill.issued.until(today) > (NOTICE_DAYS + GRACE_DAYS).into(),
                    "warned too soon"
                );
                bill.warned = Some(today);
                "warnings"
            }
            (_, DuesState::Locked) => {
                let (payer, lock_on) = (
                    &self.payers[&invoice.member_id],
                    bill.warned.unwrap_or(today).plus(LOCK_DAYS),
                );
                ensure!(today >= lock_on, "locked without a week's warning");
                ensure!(!is_blind, "locked without prices or the chain");
                ensure!(
                    payer.paid_before(if payer.at_bank {
                        lock_on
                    } else {
                        today.plus(-1).max(lock_on)
                    }) < bill.sum,
                    "locked although it was paid"
                );
                "locks"
            }
            (_, DuesState::Paused) if is_blind && invoice.stage() == DuesState::Overdue => {
                "locks_held_back"
            }
            (_, DuesState::PartPaid) => "part_payments",
            _ => return Ok(false),
        };
        self.count(what);
        Ok(false)
    }

    /// When all is reported: each account is right to the unit, and who has not paid is locked.
    pub(super) fn close(mut self, ledger: &Ledger) -> Result<Counts> {
        let today = club().clocks().day(ledger.now_ms);
        let view = |id| {
            anyhow::Ok(
                query::membership(&ledger.state, &Reader::Officer, id)?
                    .view
                    .unwrap_or_default(),
            )
        };
        let (mut coins, mut used, mut locked, mut banked) = (0, 0, 0, 0);
        for (id, payer) in &self.payers {
            let (its, paid) = (view(id)?, payer.paid_before(today.plus(1)));
            let membership = its.membership.clone().unwrap_or_default();
            let kept: (u64, u64) = if payer.at_bank {
                banked += paid;
                (
                    its.open.iter().map(DuesInvoice::open_amount).sum(),
                    membership.credit_amount,
                )
            } else {
                (coins, used) = (coins + paid, used + paid.min(payer.billed));
                (
                    its.open.iter().map(DuesInvoice::open_sats).sum::<Sats>().0,
                    its.credit_sats.0,
                )
            };
            ensure!(
                kept == (
                    payer.billed.saturating_sub(paid),
                    paid.saturating_sub(payer.billed)
                ),
                "{id} has paid {paid} of {}: {its:?}",
                payer.billed
            );
            ensure!(
                payer.next > today.plus(NOTICE_DAYS),
                "{id} lacks an invoice"
            );
            let age = its
                .open
                .iter()
                .map(|one| self.bills[&one.id].issued.until(today))
                .max()
                .unwrap_or_default();
            let is_locked = membership.standing() == Standing::Locked;
            ensure!(
                if is_locked { age > 30 } else { age < 45 },
                "{id} owes for {age} days: {membership:?}"
            );
            locked += u64::from(is_locked);
            if let Some(partner) = &payer.partner {
                ensure!(
                    view(partner)?.membership.unwrap_or_default().standing == membership.standing,
                    "{partner} stands apart"
                );
            }
        }
        check_wallet(ledger, coins, used)?;
        check_bank(ledger, banked)?;
        self.counts.extend([
            ("locked_in_the_end", locked),
            ("blocks", query::meta(&ledger.state).height),
        ]);
        Ok(self.counts)
    }
}

/// The club's own books have every cent that has reached its bank account.
fn check_bank(ledger: &Ledger, cents: u64) -> Result<()> {
    use dctrl_ledger::StateRead;
    let row = ledger.state.get(
        format!(
            "site-balance/{}/EUR/{}",
            super::SITE,
            dctrl_proto::account::books::BANK
        )
        .as_bytes(),
    );
    let booked = <i64 as prost::Message>::decode(&*row.unwrap_or_default())?;
    ensure!(
        booked == cents.cast_signed(),
        "{booked} cents are booked of {cents}"
    );
    Ok(())
}

/// The federation's books have every sat that was paid, and report those that have paid an invoice.
fn check_wallet(ledger: &Ledger, coins: u64, used: u64) -> Result<()> {
    let booked: i64 = query::balances(&ledger.state, "asset:bitcoin")
        .iter()
        .map(|one| one.balance_sats.0)
        .sum();
    let income = ledger.reports(0)?.remove(0);
    let column = income
        .numbers
        .iter()
        .position(|name| name == "dues_in_bitcoin");
    let reported = column.map_or(0, |at| income.totals[at]);
    ensure!(
        [booked, reported] == [coins, used].map(u64::cast_signed),
        "{booked} sats are booked of {coins}, {reported} reported of {used}"
    );
    Ok(())
}
