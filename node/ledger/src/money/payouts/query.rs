//! Payouts, and the addresses that may be paid.

use dctrl_proto::v1::{
    AllowedAddress, ChangeCoin, MailKind, Outpoint, Payout, PayoutState, Refusal, Sats,
};
use dctrl_wallet::Chain;
use prost::Message;

use crate::StateRead;
use crate::core::page::{Page, bad_cursor, filtered, page_rows};
use crate::core::{founded::Founded, tables};
use crate::identity::persons;
use crate::money::payments;
use crate::money::payouts::{self, keys};

/// Bytes of a page, but for one with a single payout: many clients of gRPC take
/// 4 MiB of a message, and no more.
const PAGE_BYTES_MAX: usize = 3 << 20;
/// Payouts read together.
const STEP_ROWS: usize = 16;

/// Looks up a payout by id.
///
/// # Errors
/// NOTFOUND.
pub fn payout(state: &dyn StateRead, id: &str) -> Result<Payout, Refusal> {
    payouts::find(state, id)
}

/// A page of payouts, newest first, cut short to fit in a message. The cursor is a payout's id.
///
/// # Errors
/// INVALID if the cursor is not a payout's id.
pub fn payouts(state: &dyn StateRead, limit: usize, after: &str) -> Result<Page<Payout>, Refusal> {
    let sort_key = |payout: &Payout| keys::payout_newest(payout.proposed_at_ms, &payout.id);
    let mut after = match after {
        "" => None,
        id => Some(sort_key(
            &payouts::find(state, id).map_err(|_| bad_cursor())?,
        )),
    };
    let row = |_: &[u8], id: &[u8]| {
        let id = String::from_utf8_lossy(id);
        tables::must(payouts::find(state, &id))
    };
    let cursor = |payout: &Payout| payout.id.clone();
    let limit = page_rows(limit);
    let (mut rows, mut bytes): (Vec<Payout>, usize) = (Vec::new(), 0);
    loop {
        let step = STEP_ROWS.min(limit - rows.len());
        let table = keys::PAYOUTS_NEWEST;
        let found = filtered(state, table, after, step, row, |_| true, cursor);
        for payout in found.rows {
            bytes += payout.encoded_len();
            if let Some(last) = rows.last().filter(|_| bytes > PAGE_BYTES_MAX) {
                let next = cursor(last);
                return Ok(Page { rows, next });
            }
            rows.push(payout);
        }
        if found.next.is_empty() || rows.len() == limit {
            let next = found.next;
            return Ok(Page { rows, next });
        }
        after = rows.last().map(sort_key);
    }
}

/// The allowed payout addresses in sorted order, including those that are not active yet.
#[must_use]
pub fn allowed(state: &dyn StateRead) -> Vec<AllowedAddress> {
    tables::rows(state, keys::PAYOUT_ALLOWED).collect()
}

/// An output that the books count as the wallet's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WalletCoin {
    /// The transaction id and output index.
    pub outpoint: Outpoint,
    /// The output's value.
    pub sats: Sats,
    /// Its script, derived from the genesis.
    pub script: Vec<u8>,
    /// The id of the fully signed payout that spends it, if any.
    pub leaves_by: Option<String>,
}

/// All outputs that the books count as the wallet's.
#[must_use]
pub fn coins(state: &dyn StateRead) -> Vec<WalletCoin> {
    coins_unless(state, |_| false)
}

/// The coins that must not be spent, because no approved payout has them.
#[must_use]
pub fn resting_coins(state: &dyn StateRead) -> Vec<WalletCoin> {
    coins_unless(state, |payout| payout.state() != PayoutState::Proposed)
}

/// The wallet's coins, except for those of the payouts that are `left_out`.
fn coins_unless(state: &dyn StateRead, left_out: fn(&Payout) -> bool) -> Vec<WalletCoin> {
    let founded = Founded::of(state);
    let coin = |(outpoint, sats, chain, index): (Option<Outpoint>, _, _, _)| {
        let outpoint = outpoint.expect("a coin has its outpoint");
        let locked_by = state
            .get(&keys::coin_locked(&outpoint))
            .and_then(|id| payouts::find(state, &String::from_utf8_lossy(&id)).ok());
        if locked_by.as_ref().is_some_and(left_out) {
            return None;
        }
        let wallet = founded
            .wallets()
            .of(chain, index)
            .expect("a coin belongs to a wallet");
        Some(WalletCoin {
            leaves_by: locked_by.filter(payouts::is_signed).map(|it| it.id),
            script: wallet.script(chain, index).into_bytes(),
            outpoint,
            sats,
        })
    };
    all_coins(state).filter_map(coin).collect()
}

fn all_coins(state: &dyn StateRead) -> impl Iterator<Item = (Option<Outpoint>, Sats, Chain, u32)> {
    let paid = tables::rows(state, keys::COINS)
        .filter_map(|outpoint: Outpoint| payments::find(state, &outpoint));
    let paid = paid.map(|it| {
        (
            it.outpoint,
            it.amount_sats,
            Chain::Payments,
            it.address_index,
        )
    });
    paid.chain(
        tables::rows(state, keys::CHANGE_COINS)
            .map(|it: ChangeCoin| (it.outpoint, it.amount_sats, Chain::Change, it.address_index)),
    )
}

/// The amount left in replaced wallets that no payout has reserved.
#[must_use]
pub fn unswept_sats(state: &dyn StateRead) -> Sats {
    let Some(wallets) = crate::core::decided::present(state).wallets else {
        return Sats::ZERO;
    };
    let is_left = |(outpoint, _, chain, index): &(Option<Outpoint>, Sats, Chain, u32)| {
        wallets.position(*chain == Chain::Change, *index) < wallets.retired.len()
            && outpoint
                .iter()
                .all(|it| state.get(&keys::coin_locked(it)).is_none())
    };
    all_coins(state)
        .filter(is_left)
        .map(|(_, sats, ..)| sats)
        .sum()
}

/// The payouts that wait for copayers, none of whom has an email address.
#[must_use]
pub fn unheard_payouts(state: &dyn StateRead) -> Vec<String> {
    let is_unheard = |payout: &Payout| {
        let awaited = (payout.awaited.iter()).filter_map(|who| who.strip_prefix("member/"));
        let gets = |id: &str| persons::person(state, &id.into()).gets(MailKind::Payout);
        awaited.map(gets).max() == Some(false)
    };
    let open = tables::walk(state, keys::PAYOUTS_OPEN).map(|(key, _)| {
        let id = String::from_utf8_lossy(&key[keys::PAYOUTS_OPEN.len()..]);
        tables::must(payouts::find(state, &id))
    });
    open.filter(is_unheard).map(|payout| payout.id).collect()
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::{ChangeSet, MemoryState};

    /// So many payouts, each with so many bytes of purpose.
    fn state(count: u64, bytes: usize) -> MemoryState {
        let mut rows = ChangeSet::new();
        for number in 0..count {
            let payout = Payout {
                id: format!("p{number:03}"),
                proposed_at_ms: number,
                purpose: "x".repeat(bytes),
                ..Payout::default()
            };
            let newest = keys::payout_newest(number, &payout.id);
            rows.insert(newest, Some(payout.id.as_bytes().to_vec()));
            rows.insert(keys::payout(&payout.id), Some(payout.encode_to_vec()));
        }
        let mut state = MemoryState::default();
        state.apply(&rows);
        state
    }

    /// Rows of each page until the last.
    fn pages(state: &MemoryState, limit: usize) -> Vec<usize> {
        let (mut pages, mut after, mut seen) = (Vec::new(), String::new(), Vec::new());
        loop {
            let page = payouts(state, limit, &after).unwrap();
            pages.push(page.rows.len());
            seen.extend(page.rows.into_iter().map(|payout| payout.id));
            after = page.next;
            if after.is_empty() {
                break;
            }
        }
        assert!(seen.windows(2).all(|pair| pair[0] > pair[1]), "{seen:?}");
        pages
    }

    #[test]
    fn a_page_ends_with_its_rows_or_before_it_is_too_long() {
        assert_eq!(pages(&state(40, 10), 0), [40]);
        assert_eq!(pages(&state(40, 10), 16), [16, 16, 8]);
        assert_eq!(pages(&state(40, 10), 17), [17, 17, 6]);
        assert_eq!(pages(&state(14, 500 << 10), 0), [6, 6, 2]);
        assert_eq!(pages(&state(2, 4 << 20), 0), [1, 1]);
        assert_eq!(pages(&state(0, 0), 0), [0]);
    }
}
