//! Card payments through a club's own account with a payment provider.
//!
//! That account is one more account of the club's [books](super::treasury), and a node that has its
//! secret key reports each transaction as a line. The money is the club's alone, so that node is
//! believed. Nothing here touches the federation's books in sats.

mod booking;
pub(crate) mod query;
mod saved;
mod settings;

use dctrl_proto::v1::{CardAccount, Club, Refusal, SavedCard, SiteId};
use prost::Message;

use crate::StateRead;
use crate::club::dues;
use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::personal::{PersonalTable, TextUse};
use crate::core::refuse::{denied, ensure, precond};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{club_records, nodes};
use crate::money::card_accounts::{self, ACCOUNTS, CARDS};
use crate::vending::vends::card::{REFUNDS, SALES};

pub(crate) static FEATURE: Feature = Feature {
    name: "cards",
    tables: &[&[ACCOUNTS, CARDS, SALES, REFUNDS]],
    derived: &[Derived::Index(&BY_NODE), Derived::Index(&TO_DETACH)],
    actions: actions![
        CardBook,
        CardChecked,
        CardDetached,
        CardFailed,
        CardRemove,
        CardSave,
        CardSet
    ],
    records: &[card_accounts::ACCOUNT_RECORDS, card_accounts::CARD_RECORDS],
    personal: &[PersonalTable {
        table: CARDS,
        texts: |_, key, value, visit| {
            let mut it: SavedCard = tables::decode(key, value);
            visit(
                &TextUse::for_staff(&it.site_id, &it.member_id),
                &mut it.label,
            );
            it.encode_to_vec()
        },
        erase: |scope, key, value, erased_at| {
            let it: SavedCard = tables::decode(key, value);
            if erased_at(scope, &it.member_id, &it.site_id)
                .is_some_and(|at_ms| it.checkout_ms <= at_ms)
            {
                card_accounts::remove_card(scope, &it.site_id, &it.member_id);
                dues::review(scope, &it.member_id);
            }
        },
    }],
    node_removed,
    ..Feature::NONE
};

/// Accounts by the name of their node. Those that have lost theirs are under the empty name.
static BY_NODE: Index = Index {
    name: "card-accounts-by-node",
    table: ACCOUNTS,
    groups: |key, value| {
        let it: CardAccount = tables::decode(key, value);
        Vec::from_iter((it.is_on || !it.node.is_empty()).then_some(it.node))
    },
};

/// By club and account: the members with a removed card that the provider still has.
static TO_DETACH: Index = Index {
    name: "cards-to-detach",
    table: CARDS,
    groups: |key, value| {
        let it: SavedCard = tables::decode(key, value);
        Vec::from_iter(
            (!it.removed.is_empty()).then(|| format!("{}/{}", it.site_id, it.account_id)),
        )
    },
};

/// Payments stay switched on, so that lockouts wait until another node has read the account.
fn node_removed(scope: &mut Scope<'_>, name: &str) {
    for mut it in BY_NODE.rows::<CardAccount>(scope, name) {
        it.node.clear();
        card_accounts::save(scope, it);
    }
}

/// A node that is no longer a data custodian of a club no longer handles its payments either.
pub(super) fn custodians_changed(scope: &mut Scope<'_>, club: &Club) {
    let account = card_accounts::find(scope, &club.site_id);
    if let Some(mut it) =
        account.filter(|it| !it.node.is_empty() && !club.keepers.contains(&it.node))
    {
        it.node.clear();
        card_accounts::save(scope, it);
    }
}

/// Whether the named node may take over an account that has lost its node. It also gets the club's
/// secrets only if it votes alone.
fn may_take_over(state: &dyn StateRead, account: &CardAccount, node: &str) -> bool {
    account.is_on
        && account.node.is_empty()
        && matches!(&nodes::present(state).nodes[..], [only] if only.name() == node)
        && club_records::find(state, &account.site_id)
            .is_some_and(|it| it.keepers.iter().any(|it| it == node))
}

fn not_named() -> Refusal {
    denied(reason!("card.node"))
}

/// A club and its account, if the signer is the node that handles that.
fn for_node(
    state: &dyn StateRead,
    caller: &Caller,
    site_id: &SiteId,
) -> Result<(Club, CardAccount), Refusal> {
    let account = card_accounts::find(state, site_id);
    let account = account.filter(|it| it.node == nodes::name(state, caller));
    let account = account.ok_or_else(not_named)?;
    Ok((club_records::require(state, site_id)?, account))
}

/// Refuses a report about an account that the club has replaced meanwhile.
fn require_account(account: &CardAccount, account_id: &str) -> Result<(), Refusal> {
    ensure(account.account_id == account_id, || {
        precond(reason!("card.account"))
    })
}
