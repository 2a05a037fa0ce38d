//! The wallet covers honest balances, and the hostile side gets no more than it has paid for.
//!
//! All figures come from the accounts and from what has really happened in bitcoin, and none from
//! what the ledger itself tracks about debts or finality.

use std::collections::BTreeMap;

use dctrl_ledger::{MemoryState, StateRead, query};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Account, Payout, Refund, Sats, VendState};
use prost::Message;

use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;
use crate::insiders::federation::Federation;
use crate::insiders::partner::{self, CREDIT_SATS};

/// What an operator may owe.
pub(crate) const DEBT_SATS_MAX: Sats = Sats(100_000);
/// Olga's share of what `m-south` sells.
pub(crate) const SHARE_PER_MILLE: u32 = 500;

/// What the books say about one side.
#[derive(Clone, Copy, Default)]
struct Position {
    /// What the federation owes it, with the refunds that it has asked for.
    claims: i64,
    /// What it owes for cash, Lightning, credit and vanished payments, or as a partner.
    debts: i64,
    /// What payouts have paid to it, or have reserved for it.
    paid_out: i64,
}

#[derive(Clone, Copy, Default)]
struct Books {
    honest: Position,
    hostile: Position,
    /// What is left when all proposed payouts are paid, not counting their fees.
    wallet: i64,
    /// All that was paid in and has not vanished.
    deposits: i64,
    /// The part of the hostile side's debts that Mallory has run up by her word alone.
    operator_debts: i64,
    partner_debts: i64,
    hostile_lightning: i64,
    hostile_tabs: i64,
    /// The credit that Eve has used. Olga has granted it, and stands for it.
    lent_to_eve: i64,
    /// All that has ever been booked as shares.
    shared: i64,
    /// What the honest side's shares amount to now.
    honest_shares: i64,
}

#[derive(Clone, Default)]
pub(crate) struct Money {
    before: Books,
    /// By id: the payouts that have left the wallet.
    settled: BTreeMap<String, Payout>,
    /// What the honest side has got without doing anything. It may rest on the hostile side's debt.
    pub(super) gifts: i64,
}

/// The balance in an account's row.
pub(super) fn balance(row: Option<&[u8]>) -> i64 {
    Account::decode(row.unwrap_or_default())
        .unwrap_or_default()
        .balance_sats
        .0
}

/// What the hostile side has paid and not taken back.
#[derive(Default)]
struct Paid {
    all: i64,
    finally: i64,
    /// What the ledger has booked although it could still vanish.
    revocably: i64,
}

impl Paid {
    fn of(federation: &Federation) -> Self {
        let (mut paid, bitcoin) = (Self::default(), &federation.bitcoin);
        for payment in bitcoin.present().filter(|one| one.payer == Side::Hostile) {
            let sats = payment.seen.amount_sats.signed().0;
            let is_booked = |at| query::payment(&federation.state, at).is_some_and(|it| it.booked);
            paid.all += sats;
            if bitcoin.is_final(&payment.seen) {
                paid.finally += sats;
            } else if payment.seen.outpoint.iter().any(is_booked) {
                paid.revocably += sats;
            }
        }
        paid
    }
}

/// Whose an account is. A refund is its member's, and a guest's is taken for hostile.
fn owner(state: &MemoryState, account: &str) -> Option<Side> {
    let Some(id) = account.strip_prefix("liability:refund:") else {
        return account.split(':').skip(2).find_map(Side::of);
    };
    let refund = Refund::decode(&*state.get(format!("refund/{id}").as_bytes())?).ok()?;
    Side::of(&refund.member_id).or(Some(Side::Hostile))
}

impl Books {
    fn position(&mut self, side: Side) -> &mut Position {
        if side == Side::Hostile {
            &mut self.hostile
        } else {
            &mut self.honest
        }
    }

    fn of(state: &MemoryState, settled: &BTreeMap<String, Payout>) -> Self {
        let mut books = Self::default();
        for payout in settled.values() {
            let sent = payout
                .versions
                .iter()
                .find(|one| one.txid == payout.settled_txid);
            let fee = sent.map_or(0, |one| one.fee_sats.signed().0);
            books.deposits += books.pay_out(state, payout) + fee;
            books.wallet += fee;
        }
        for Account { name, balance_sats } in query::balances(state, "") {
            let (sats, whose) = (balance_sats.0, owner(state, &name));
            match (name.as_str(), whose) {
                ("asset:bitcoin" | "asset:unconfirmed", _) => {
                    books.wallet += sats;
                    books.deposits += sats;
                }
                ("expense:shares", _) => books.shared = sats,
                (_, None) => books.reserve(state, &name, sats),
                (_, Some(side)) if name.starts_with("liability:") && sats < 0 => {
                    books.position(side).claims -= sats
                }
                // Unpaid dues were never anybody's money.
                _ if name.starts_with("asset:dues") || name.starts_with("income:") => {}
                (_, Some(side)) => books.position(side).debts += sats.max(0),
            }
            if whose == Some(Side::Honest) && name.starts_with("liability:share:") {
                books.honest_shares -= sats;
            }
            if whose == Some(Side::Hostile) {
                if name.starts_with("asset:partner") {
                    books.partner_debts += sats;
                } else if ["asset:cash:", "asset:lightning", "liability:"]
                    .iter()
                    .any(|it| name.starts_with(it))
                {
                    books.operator_debts += sats.max(0);
                }
                books.lent_to_eve += sats.max(0) * i64::from(name == "liability:tab:eve");
                books.hostile_lightning += sats * i64::from(name.starts_with("asset:lightning:"));
                books.hostile_tabs -= sats * i64::from(name.starts_with("liability:tab:"));
            }
        }
        books
    }

    fn reserve(&mut self, state: &MemoryState, account: &str, sats: i64) {
        let id = account
            .strip_prefix("liability:payout:")
            .filter(|_| sats != 0);
        let Some(payout) = id.and_then(|id| query::payout(state, id).ok()) else {
            return;
        };
        // One that is being cancelled reserves only its fee.
        if payout.reserved_sats > Sats::ZERO {
            self.wallet -= self.pay_out(state, &payout);
        }
    }

    /// Counts a payout for its recipients, and returns its sum.
    fn pay_out(&mut self, state: &MemoryState, payout: &Payout) -> i64 {
        let mut sum = 0;
        for (position, recipient) in payout.recipients.iter().enumerate() {
            let sats = recipient.amount_sats.signed().0;
            sum += sats;
            if let Some(side) = payout
                .accounts
                .get(position)
                .and_then(|from| owner(state, from))
            {
                self.position(side).paid_out += sats;
            }
        }
        sum
    }
}

impl Money {
    pub(super) fn check(&mut self, block: &Block<'_>, federation: &Federation) -> Vec<Violation> {
        let mut found = Vec::new();
        for event in block.events() {
            if let Event::Payout(changed) = event
                && let Some(payout) = &changed.payout
            {
                if is_signed_alone(payout) {
                    found.push(violation("one copayer completes a payout", &payout.id));
                }
                if payout.settled {
                    self.settled.insert(payout.id.clone(), payout.clone());
                }
            }
        }
        let is_booked = block
            .applied
            .changes
            .keys()
            .any(|key| key.starts_with(b"account/"));
        if !is_booked && !block.has("payment.") && owed_shares(block) == 0 {
            return found;
        }
        let now = Books::of(&federation.state, &self.settled);
        let before = std::mem::replace(&mut self.before, now);
        if block.side != Side::Honest {
            // A share is a gift even if the same block charges the honest side its dues.
            let shares = (now.honest_shares - before.honest_shares).min(now.shared - before.shared);
            self.gifts += (got(now.honest) - got(before.honest)).max(shares).max(0);
        }
        let paid = Paid::of(federation);
        let faults = self
            .check_cover(federation, &paid)
            .into_iter()
            .chain(check_change(block, before, now, &paid));
        let faults = faults.filter(|(is_fault, ..)| *is_fault);
        found.extend(faults.map(|(_, kind, sats)| violation(kind, format!("{sats} sats"))));
        found
    }

    /// The wallet has to cover the honest side now, and also if all that is not final vanishes.
    fn check_cover(&self, federation: &Federation, paid: &Paid) -> [Finding; 4] {
        let now = self.before;
        let agreed =
            now.honest.debts + now.lent_to_eve + now.partner_debts.min(CREDIT_SATS.signed().0);
        let gap = |vanishing: i64| {
            let gifts = self
                .gifts
                .min(now.hostile.debts - now.lent_to_eve + vanishing);
            now.honest.claims - (now.wallet - vanishing + agreed + gifts)
        };
        let real: Sats = federation
            .bitcoin
            .present()
            .map(|one| one.seen.amount_sats)
            .sum();
        let partner = partner::record(federation).unwrap_or_default();
        let sent = partner.sent_sats.signed().0 - partner.received_sats.signed().0;
        [
            (
                gap(0) > 0,
                "the wallet does not cover honest balances",
                gap(0),
            ),
            (
                gap(0) <= 0 && gap(paid.revocably) > 0,
                "a payout rests on money that is not final",
                gap(paid.revocably),
            ),
            (
                sent > paid.finally,
                "money that is not final leaves for a partner",
                sent,
            ),
            (
                now.deposits > real.signed().0,
                "a vanished payment stays in the books",
                now.deposits,
            ),
        ]
    }
}

/// Whether there is a fault, its kind, and the sats that show it.
type Finding = (bool, &'static str, i64);

fn got(it: Position) -> i64 {
    it.claims + it.paid_out - it.debts
}

/// Whether a payout has a complete transaction that no honest copayer has signed or approved.
fn is_signed_alone(payout: &Payout) -> bool {
    let is_honest = |id: &str| Side::of(id) == Some(Side::Honest);
    let is_approved = payout.approvals.iter().any(|one| is_honest(&one.member_id));
    let mut complete = payout
        .versions
        .iter()
        .filter(|one| !one.transaction.is_empty());
    complete.any(|version| {
        !(is_approved && version.signers.iter().any(|one| is_honest(&one.member_id)))
    })
}

fn check_change(block: &Block<'_>, before: Books, now: Books, paid: &Paid) -> [Finding; 5] {
    let is_settled =
        now.hostile_lightning < before.hostile_lightning && now.hostile_tabs < before.hostile_tabs;
    let own_debts = now.operator_debts - now.lent_to_eve;
    let claims = |it: Books| it.honest.claims + it.hostile.claims;
    [
        (
            block.acts.len() == 1 && block.site_entries() > 0 && claims(now) > claims(before),
            "a site account has become a claim on the wallet",
            claims(now) - claims(before),
        ),
        (
            own_debts > DEBT_SATS_MAX.signed().0,
            "an operator owes more than her limit",
            own_debts,
        ),
        (
            got(now.hostile) > paid.all,
            "the hostile side has more than it has paid",
            got(now.hostile),
        ),
        (
            is_settled && paid.finally == 0 && now.partner_debts == 0,
            "a debt is settled without bitcoin",
            now.hostile_lightning,
        ),
        (
            (now.shared - before.shared).max(0) < owed_shares(block),
            "a sale escapes a signed share",
            owed_shares(block),
        ),
    ]
}

/// Olga's part of what her machine has sold in a block.
fn owed_shares(block: &Block<'_>) -> i64 {
    let sold = block.bodies.iter().filter_map(|body| match &body.event {
        Some(Event::Vend(changed)) => changed.vend.as_ref(),
        _ => None,
    });
    let sold =
        sold.filter(|vend| vend.machine_id == "m-south" && vend.state() == VendState::Dispensed);
    let sold = sold.filter(|vend| {
        vend.history
            .iter()
            .find(|step| step.state() == VendState::Dispensed)
            .is_some_and(|step| step.height == block.bodies[0].height)
    });
    sold.map(|vend| vend.price_sats.signed().0 * i64::from(SHARE_PER_MILLE) / 1_000)
        .max()
        .unwrap_or(0)
}
