//! Payouts: money that leaves the wallet, as consensus state.
//!
//! A proposal fixes the transaction before anybody signs: its coins, outputs,
//! fee and bytes follow from the state alone, and its coins are locked to it.
//! Copayers approve it with their member keys and sign it with the wallet's
//! keys, which no node has. What the chain shows of it comes back as votes of
//! the nodes.
//!
//! Invariants. A coin is locked to one payout at most. Any two transactions
//! ever built for one payout share an input, so that at most one of them can
//! be in a chain: a later version spends every coin of the one before. Once a
//! payout was approved its coins come free only when the chain has spent one
//! of them six blocks deep, or has undone what made it, because signatures may
//! be anywhere by then. The books count a payout from that depth on.
//!
//! Deliberately absent: keys, and broadcasting, which a worker does.

mod actions {
    pub(super) mod allow;
    pub(super) mod approve;
    pub(super) mod bump;
    pub(super) mod cancel;
    pub(super) mod lift;
    pub(super) mod observe;
    pub(super) mod observe_fee;
    pub(super) mod propose;
    pub(super) mod reject;
    pub(super) mod sign;
}
pub(crate) mod audit;
mod awaits;
mod belief;
mod build;
mod child;
mod coins;
mod conflict;
pub(crate) mod consolidations;
pub(crate) mod cover;
mod decide;
mod expiry;
mod fees;
pub(crate) mod finality;
mod keep;
pub(crate) mod keys;
pub(crate) mod late;
mod money;
pub(crate) mod query;
pub(crate) mod records;
mod rules;
mod settle;
pub(crate) mod shares;
mod sign;
mod source;
pub(crate) mod splits;
mod standing;
pub(crate) mod stops;

pub(crate) use actions::propose::Proposed;
pub(crate) use awaits::approvals_missing;
pub(crate) use belief::{check_observation, observe, tip_moved};
pub(crate) use build::{again, cancellation, consolidation, first, sweep};
pub(crate) use child::{child, liftable, order_child};
pub(crate) use coins::{lock, payment_changed};
pub(crate) use cover::require_cover;
pub(crate) use decide::{cannot_be_approved, decided, is_approved};
pub(crate) use fees::observe as observe_fee;
pub(crate) use keep::{close, find, new_version, save, wallet_changed};
pub(crate) use money::reserve;
pub(crate) use rules::{
    check_rules, counters, left, most, require_approver, require_consolidation, require_own,
    require_proposal, require_room, rules, take_day,
};
pub(crate) use sign::{complete, signers};
pub(crate) use source::{Source, of as source};
pub(crate) use standing::list_changed;

pub(crate) use dctrl_wallet::RECIPIENTS_MAX;

use dctrl_proto::action::ACTION_BYTES_MAX;
use dctrl_proto::v1::{Payout, PayoutState, PayoutVersion, Refusal, Sats};
use dctrl_wallet::SIGNED_BYTES_MAX;

use crate::core::address;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::index::Derived;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tree::Provable;
use crate::money::{payments, wallet};

pub(crate) static FEATURE: Feature = Feature {
    name: "payouts",
    tables: &[keys::TABLES],
    actions: actions![
        FeeObserve,
        PayoutAllow,
        PayoutApprove,
        PayoutBump,
        PayoutCancel,
        PayoutLift,
        PayoutObserve,
        PayoutPropose,
        PayoutReject,
        PayoutSign
    ],
    records: &[records::PAYOUTS],
    deadlines: &[&expiry::QUEUE],
    check: |genesis, problems| {
        if let Ok(wallet) = address::check(genesis) {
            problems.extend(check_rules(genesis, &wallet));
        }
    },
    realign: tip_moved,
    check_invariants: Some(audit::check_invariants),
    audit: audit::full,
    provable: &[
        Provable::for_officers(keys::PAYOUTS),
        Provable {
            table: keys::WALLETS,
            shown: |_, _, _| Ok(()),
        },
    ],
    derived: &[Derived::Total(&cover::OWED)],
    tip_moved,
    blocks_action: wallet::blocks_action,
    recovered: |scope, _| rules::skip_change_addresses(scope),
    ..Feature::NONE
};

/// Confirmations from which a coin may be spent and a payout is settled.
pub(crate) const DEPTH: u32 = 6;
/// Payouts whose end is open, all together: each is checked with every block.
pub(crate) const OPEN_MAX: usize = 32;
/// And of one member, unapproved.
pub(crate) const UNAPPROVED_PER_MEMBER_MAX: usize = 4;
/// Transactions of one payout.
pub(crate) const VERSIONS_MAX: usize = 8;
/// Bytes of one payout's transactions, so that its event stays below the
/// 1 MiB of a message whatever the nodes say of its inputs.
pub(crate) const VERSIONS_BYTES_MAX: usize = 512 * 1024;
/// What one transaction can come to: its PSBT and all signatures, and in addition
/// its inputs and itself when it is complete, which take less than 3/5 of that.
pub(crate) const VERSION_BYTES_MAX: usize = SIGNED_BYTES_MAX as usize / 5 * 8;
/// Inputs that a node may name as spent otherwise; no wallet's payout has more.
pub(crate) const INPUTS_SEEN_MAX: usize = dctrl_wallet::INPUTS_MAX;
/// Steps that a payout's history keeps; the newest.
pub(crate) const STEPS_MAX: usize = 64;
/// What an action has around the PSBT that it submits, bytes: key, signature,
/// cluster, name, request id, expiry, the payout's id, and their lengths.
const ENVELOPE_BYTES_MAX: u64 = 512;

const _: () = assert!(SIGNED_BYTES_MAX + ENVELOPE_BYTES_MAX <= ACTION_BYTES_MAX as u64);

/// A payout's id, from the id of the action that proposes it.
fn id_of(caller: &Caller) -> String {
    format!("p{}", hex::encode(&caller.action_id[..8]))
}

/// Refuses an action whose payout's id is taken.
pub(crate) fn require_free_id(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let free = keep::find(view.state, &id_of(caller)).is_err();
    ensure(free, || precond(reason!("payout.id/taken")))
}

/// A payout that this caller has just ordered, empty.
pub(crate) fn new(scope: &Scope<'_>, caller: &Caller, first: &PayoutVersion) -> Payout {
    let threshold = build::spender(
        &scope.view(),
        &coins::coin(&first.inputs[0]),
        first.change_index,
    )
    .threshold();
    Payout {
        id: id_of(caller),
        creator: caller.signing_member().id.clone(),
        proposed_at_ms: scope.time_ms(),
        expires_at_ms: scope.time_ms() + rules(scope.view().genesis).proposal_ms,
        signatures_needed: u32::try_from(threshold).expect("a wallet has few keys"),
        chain_height: payments::tip(scope).height,
        ..Payout::default()
    }
}

/// The transaction that is to be made now.
pub(crate) fn current(payout: &Payout) -> &PayoutVersion {
    payout
        .versions
        .last()
        .expect("a payout begins with a transaction")
}

/// The version with this id.
pub(crate) fn version_of<'p>(payout: &'p Payout, txid: &[u8]) -> Option<&'p PayoutVersion> {
    payout.versions.iter().find(|version| version.txid == txid)
}

/// Whether one of its transactions has all signatures, so that anybody can broadcast it.
fn is_signed(payout: &Payout) -> bool {
    payout.versions.iter().any(|it| !it.transaction.is_empty())
}

/// Whether nothing can happen to it any more, but that the chain undoes it.
pub(crate) fn is_over(payout: &Payout) -> bool {
    payout.settled
        || matches!(
            payout.state(),
            PayoutState::Rejected | PayoutState::Expired | PayoutState::Cancelled
        )
}

/// What payouts that are not settled have taken from an account.
pub(crate) fn reserved_of(state: &dyn crate::StateRead, account: &str) -> Sats {
    let open =
        crate::money::books::query::balances(state, crate::money::books::RESERVED).into_iter();
    open.filter_map(|one| {
        query::payout(state, &one.name[crate::money::books::RESERVED.len()..]).ok()
    })
    .filter(|payout| payout.accounts == [account])
    .map(|payout| payout.reserved_sats)
    .sum()
}
