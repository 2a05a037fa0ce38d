//! What the federation owes, against what it has: with `cover_liabilities` in
//! the genesis no payout may be proposed that would leave less in the chain
//! than is owed to members, guests and sharers.
//!
//! What is owed is every credit in a liability account; what members owe on
//! their tabs does not lessen it. What other payouts have reserved is gone
//! already. A payout that pays off what is owed lessens that by as much.
//!
//! Fees that are raised later are not considered: `fee_sats_max` bounds them.

use dctrl_proto::v1::{Account, Refusal, Sats, SignedSats};

use super::rules::rules;
use super::source::Source;
use crate::StateRead;
use crate::core::index::Total;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::View;
use crate::core::{feature, tables};
use crate::money::books;

/// The credits in all liability accounts, but for those of payouts and partners.
pub(super) static OWED: Total = Total {
    name: "owed",
    table: books::keys::ACCOUNTS,
    amount: |key, value| {
        let name = books::keys::parse_account(key);
        let counts = name.starts_with(books::LIABILITIES)
            && !name.starts_with(books::RESERVED)
            && !name.starts_with(books::PARTNER_LIABILITIES);
        if counts {
            credit(&tables::decode(key, value)).0
        } else {
            0
        }
    },
};

fn credit(account: &Account) -> SignedSats {
    (-account.balance_sats).max(SignedSats::ZERO)
}

/// Credits in all liability accounts: owed to people, and reserved for payouts.
fn owed(state: &dyn StateRead) -> (SignedSats, SignedSats) {
    let reserved = books::query::balances(state, books::RESERVED);
    let to_partners: SignedSats = feature::all()
        .map(|it| (it.owed_to_partners_sats)(state))
        .sum();
    let mut sums = (
        to_partners + SignedSats(OWED.sum(state)),
        reserved.iter().map(credit).sum(),
    );
    // What Lightning only holds is still its payers' own.
    let held = books::query::balances(state, books::LIGHTNING_HELD);
    sums.0 -= held.iter().map(|one| one.balance_sats).sum::<SignedSats>();
    sums
}

/// Refuses a payout that takes what is owed to others.
pub(crate) fn require_cover(
    view: &View<'_>,
    source: &Source,
    fee_sats: Sats,
) -> Result<(), Refusal> {
    if !rules(view.genesis).cover_liabilities {
        return Ok(());
    }
    let (owed, reserved) = owed(view.state);
    let pays: Sats = source.recipients.iter().map(|one| one.amount_sats).sum();
    let settles = if source.is_typed() { Sats::ZERO } else { pays };
    let has = books::account(view.state, books::BITCOIN).balance_sats;
    let left = has - reserved - pays.signed() - fee_sats.signed();
    let needed = owed - settles.signed();
    ensure(left >= needed, || {
        let message = format!("It would leave {left} sats, and {needed} are owed to others.");
        precond("payout.liabilities", message)
    })
}
