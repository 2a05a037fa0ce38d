//! The wallet covers honest balances, and the hostile side gets no more than it has paid for.
//!
//! All figures come from the accounts, and none from what the ledger itself tracks about debts.

use dctrl_ledger::{MemoryState, StateRead, query};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Account, Refund, Sats, VendState};
use prost::Message;

use super::{Block, violation};
use crate::insiders::Violation;
use crate::insiders::cast::Side;

/// What an operator may owe.
pub(crate) const DEBT_SATS_MAX: Sats = Sats(100_000);
/// Olga's share of what `m-south` sells.
pub(crate) const SHARE_PER_MILLE: u32 = 500;

/// What the books say about one side.
#[derive(Clone, Copy, Default)]
struct Position {
    /// What the federation owes it, with the refunds that it has asked for.
    claims: i64,
    /// What it owes for cash, Lightning and credit.
    debts: i64,
    /// What is reserved for payouts to it.
    paid_out: i64,
}

#[derive(Clone, Copy, Default)]
struct Books {
    honest: Position,
    hostile: Position,
    /// What is left when all proposed payouts are paid, not counting their fees.
    wallet: i64,
    /// All that was paid in.
    deposits: i64,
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
    hostile_deposits: i64,
    /// What the honest side has got without doing anything. It may rest on the hostile side's debt.
    gifts: i64,
}

/// Whose an account is. A refund is its member's, and a guest's is taken for hostile.
fn owner(state: &MemoryState, account: &str) -> Option<Side> {
    let Some(id) = account.strip_prefix("liability:refund:") else {
        return account.split(':').nth(2).and_then(Side::of);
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

    fn of(state: &MemoryState) -> Self {
        let mut books = Self::default();
        for Account { name, balance_sats } in query::balances(state, "") {
            let sats = balance_sats.0;
            match (name.as_str(), owner(state, &name)) {
                ("asset:bitcoin", _) => {
                    (books.wallet, books.deposits) = (books.wallet + sats, sats)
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
            if owner(state, &name) == Some(Side::Honest) && name.starts_with("liability:share:") {
                books.honest_shares -= sats;
            }
            if owner(state, &name) == Some(Side::Hostile) {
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
        for (position, recipient) in payout.recipients.iter().enumerate() {
            let sats = recipient.amount_sats.signed().0;
            self.wallet -= sats;
            if let Some(side) = payout
                .accounts
                .get(position)
                .and_then(|from| owner(state, from))
            {
                self.position(side).paid_out += sats;
            }
        }
    }
}

impl Money {
    pub(crate) fn deposit(&mut self, member_id: &str, sats: Sats) {
        if Side::of(member_id) == Some(Side::Hostile) {
            self.hostile_deposits += sats.signed().0;
        }
    }

    pub(super) fn check(&mut self, block: &Block<'_>, state: &MemoryState) -> Vec<Violation> {
        let is_booked = block
            .applied
            .changes
            .keys()
            .any(|key| key.starts_with(b"account/"));
        let now = if is_booked {
            Books::of(state)
        } else {
            self.before
        };
        let before = std::mem::replace(&mut self.before, now);
        let (honest, hostile) = (now.honest, now.hostile);
        let got = |it: Position| it.claims + it.paid_out - it.debts;
        if block.side != Side::Honest && now.deposits == before.deposits {
            // A share is a gift even if the same block charges the honest side its dues.
            let shares = (now.honest_shares - before.honest_shares).min(now.shared - before.shared);
            self.gifts += (got(honest) - got(before.honest)).max(shares).max(0);
        }
        let is_settled = now.hostile_lightning < before.hostile_lightning
            && now.hostile_tabs < before.hostile_tabs;
        let own_debts = hostile.debts - now.lent_to_eve;
        let covered = now.wallet + honest.debts + now.lent_to_eve + self.gifts.min(own_debts);
        let claims = |it: Books| it.honest.claims + it.hostile.claims;
        let faults = [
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
                covered < honest.claims,
                "the wallet does not cover honest balances",
                honest.claims - covered,
            ),
            (
                got(hostile) > self.hostile_deposits,
                "the hostile side has more than it has paid",
                got(hostile),
            ),
            (
                is_settled && self.hostile_deposits == 0,
                "a debt is settled without bitcoin",
                now.hostile_lightning,
            ),
            (
                now.shared - before.shared < owed_shares(block),
                "a sale escapes a signed share",
                owed_shares(block),
            ),
        ];
        let found = faults.into_iter().filter(|(is_fault, ..)| *is_fault);
        found
            .map(|(_, kind, sats)| violation(kind, format!("{sats} sats")))
            .collect()
    }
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
            .last()
            .is_some_and(|step| step.height == block.bodies[0].height)
    });
    sold.map(|vend| vend.price_sats.signed().0 * i64::from(SHARE_PER_MILLE) / 1_000)
        .max()
        .unwrap_or(0)
}
