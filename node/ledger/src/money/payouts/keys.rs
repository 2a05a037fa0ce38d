//! Keys of payouts, and of the coins that they spend.

use dctrl_proto::v1::Outpoint;

use crate::core::keys::{outpoint, text};

pub(crate) const PAYOUTS: &[u8] = b"payout/";
pub(crate) const PAYOUTS_NEWEST: &[u8] = b"payout-newest/";
pub(crate) const PAYOUTS_OPEN: &[u8] = b"payout-open/";

/// Settled payouts by whom they have paid.
pub(crate) const PAYOUTS_PAID: &[u8] = b"payout-paid/";
pub(crate) const PAYOUT_DEADLINES: &[u8] = b"payout-deadline/";
pub(crate) const PAYOUT_ALLOWED: &[u8] = b"payout-allowed/";

/// `PayoutMeta`.
pub(crate) const PAYOUT_META: &[u8] = b"payout-meta";

/// `FeeVotes`.
pub(crate) const FEE_VOTES: &[u8] = b"fee-votes";
pub(crate) const COINS: &[u8] = b"coin/";
pub(crate) const CHANGE_COINS: &[u8] = b"coin-change/";
pub(crate) const COINS_LOCKED: &[u8] = b"coin-locked/";
const COINS_SPENT: &[u8] = b"coin-spent/";

/// Where all of its rows are.
/// By outpoint: the sats of a coin that was paid to a wallet after that had been replaced.
pub(super) const LATE_COINS: &[u8] = b"coin-late/";
/// One row, a copy of the decided wallets that can be proven.
pub(super) const WALLETS: &[u8] = b"wallet/";

pub(crate) const TABLES: &[&[u8]] = &[
    LATE_COINS,
    WALLETS,
    PAYOUTS,
    PAYOUTS_NEWEST,
    PAYOUTS_OPEN,
    PAYOUTS_PAID,
    PAYOUT_DEADLINES,
    PAYOUT_ALLOWED,
    PAYOUT_META,
    FEE_VOTES,
    COINS,
    CHANGE_COINS,
    COINS_LOCKED,
    COINS_SPENT,
];

pub(crate) fn payout(id: &str) -> Vec<u8> {
    text(PAYOUTS, id)
}

/// Finds a payout by when it was proposed; sorts the newest first.
pub(crate) fn payout_newest(proposed_at_ms: u64, id: &str) -> Vec<u8> {
    let newest = (u64::MAX - proposed_at_ms).to_be_bytes();
    [PAYOUTS_NEWEST, &newest, id.as_bytes()].concat()
}

/// A payout whose end is open.
pub(crate) fn payout_open(id: &str) -> Vec<u8> {
    text(PAYOUTS_OPEN, id)
}

/// An address that may be paid; addresses have only letters and digits.
pub(crate) fn payout_allowed(address: &str) -> Vec<u8> {
    text(PAYOUT_ALLOWED, address)
}

/// The settled payouts that have paid an address.
pub(crate) fn payouts_paid_to(address: &str) -> Vec<u8> {
    [PAYOUTS_PAID, address.as_bytes(), b"/"].concat()
}

/// A settled payout that has paid an address.
pub(crate) fn payout_paid(address: &str, payout_id: &str) -> Vec<u8> {
    text(&payouts_paid_to(address), payout_id)
}

/// A counted payment that the wallet has not spent.
pub(crate) fn coin(of: &Outpoint) -> Vec<u8> {
    outpoint(COINS, of)
}

/// Own change that the wallet has not spent.
pub(crate) fn change_coin(of: &Outpoint) -> Vec<u8> {
    outpoint(CHANGE_COINS, of)
}

/// The payout that holds a coin.
pub(crate) fn coin_locked(of: &Outpoint) -> Vec<u8> {
    outpoint(COINS_LOCKED, of)
}

/// The payout that spent a coin.
pub(crate) fn coin_spent(of: &Outpoint) -> Vec<u8> {
    outpoint(COINS_SPENT, of)
}

pub(super) fn late_coin(of: &Outpoint) -> Vec<u8> {
    outpoint(LATE_COINS, of)
}
