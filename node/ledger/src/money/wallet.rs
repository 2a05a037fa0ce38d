//! Whether the federation takes bitcoin, and which addresses are its own.

use dctrl_proto::action::Description;
use dctrl_proto::v1::{MemberId, Refusal};

use crate::StateRead;
use crate::core::refuse::{ensure, unavailable};
use crate::core::scope::View;
use crate::core::{address, decided, tables};
use crate::money::payments;

pub(super) fn blocks_action(
    state: &dyn StateRead,
    _: &MemberId,
    action: &Description,
) -> Result<(), Refusal> {
    address::require_wallet(!action.needs_wallet() || address::has_wallet(state))
}

/// Whether the federation was founded without bitcoin. Even if it has a wallet by now, it goes on
/// billing and selling in its currencies when there is no exchange rate.
pub(crate) fn is_optional(state: &dyn StateRead) -> bool {
    !tables::genesis(state).has_wallet()
}

/// Refuses to give out an address unless there is a wallet that the nodes watch.
pub(crate) fn require_address(view: &View<'_>) -> Result<(), Refusal> {
    require_watched(view)?;
    address::require_unused(view)
}

pub(crate) fn require_watched(view: &View<'_>) -> Result<(), Refusal> {
    address::require_wallet(view.genesis.has_wallet())?;
    let is_watched = view.decided.wallets.is_none() || !payments::tip(view.state).hash.is_empty();
    ensure(is_watched, || {
        unavailable(reason!("wallet.unwatched/not_yet"))
    })
}

/// Refuses to ask a buyer for bitcoin while too few voters would notice the payment.
pub(crate) fn require_seen(view: &View<'_>) -> Result<(), Refusal> {
    let seeing = view
        .federation
        .seats()
        .iter()
        .filter(|seat| !payments::query::is_blind(view.state, **seat));
    ensure(seeing.count() >= view.federation.quorum(), || {
        unavailable(reason!("wallet.unwatched/now"))
    })
}

/// Whether an address index belongs to any wallet. Purchases take indexes even while there is none.
pub(crate) fn has_index(view: &View<'_>, index: u32) -> bool {
    let history = view.wallet_history();
    let found = history.descriptors().nth(history.position(false, index));
    found.is_some_and(|(descriptor, _)| !descriptor.is_empty())
}

/// Whether an address belongs to a wallet that was replaced. It is watched, but not offered again.
pub(crate) fn is_retired(state: &dyn StateRead, index: u32) -> bool {
    let wallets = decided::present(state).wallets;
    wallets.is_some_and(|it| it.position(false, index) < it.retired.len())
}
