//! The decision that adds a wallet, or replaces it.

use dctrl_proto::v1::{FederationRules, Refusal, RetiredWallet, WalletChange};

use super::effect::{known, refuse_if_any, with_payouts};
use crate::club::contracts;
use crate::core::founded::overruled;
use crate::core::refuse::{ensure, exhausted, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::{address, decided, tables};
use crate::identity::foreign_members;
use crate::identity::members::{self, suspension};
use crate::money::payouts;

/// Every payout carries the whole history.
const RETIRED_MAX: usize = 32;
const COPAYER: &str = "copayer";

/// What is decided once the change has been made.
fn after(view: &View<'_>, change: &WalletChange) -> FederationRules {
    let rules = change.payouts.clone().unwrap_or_default();
    let mut decided = with_payouts(view, &rules);
    for copayer in &rules.copayers {
        let Some(mut person) = known(view.genesis, &decided, &copayer.member_id).cloned() else {
            continue;
        };
        if !person.roles.iter().any(|role| role == COPAYER) {
            person.roles.push(COPAYER.to_owned());
            decided.people.retain(|one| one.id != person.id);
            decided.people.push(person);
        }
    }
    let before = overruled(view.genesis.clone(), &decided::present(view.state));
    let mut history = view.wallet_history();
    history.retired.push(RetiredWallet {
        descriptor: std::mem::replace(&mut history.descriptor, change.descriptor.clone()),
        address_index_end: tables::meta(view.state).next_address_index,
        change_index_end: payouts::counters(view.state).next_change_index,
        copayers: payouts::rules(&before).copayers,
    });
    history.network.clone_from(&change.network);
    decided.wallets = Some(history);
    decided
}

pub(super) fn check(view: &View<'_>, change: &WalletChange) -> Result<(), Refusal> {
    let (now, at) = (view.genesis, "decision.kind.wallet");
    ensure(view.wallet_history().retired.len() < RETIRED_MAX, || {
        exhausted(reason!("wallet.changes", max = RETIRED_MAX))
    })?;
    ensure(!now.has_wallet() || change.network == now.network, || {
        invalid(
            format!("{at}.network"),
            reason!("wallet.network", network = now.network),
        )
    })?;
    ensure(change.descriptor != now.descriptor, || {
        invalid(format!("{at}.descriptor"), reason!("wallet.same"))
    })?;
    ensure(
        !now.has_wallet() || now.payouts.iter().any(|it| !it.copayers.is_empty()),
        || precond(reason!("wallet.copayers")),
    )?;
    let rules = change
        .payouts
        .as_ref()
        .ok_or_else(|| invalid(format!("{at}.payouts"), reason!("payout.rules/required")))?;
    let genesis = overruled(now.clone(), &after(view, change));
    address::network(&genesis)?;
    refuse_if_any(match address::check(&genesis) {
        Ok(wallet) => payouts::check_rules(&genesis, &wallet),
        Err(faults) => faults,
    })?;
    for copayer in &rules.copayers {
        let member = members::require(view.state, &copayer.member_id)?;
        ensure(
            !member.key.is_empty() && suspension::may_act(view.state, &member),
            || precond(reason!("wallet.copayer", id = member.id)),
        )?;
        foreign_members::require_ours(view.state, &member.id)?;
    }
    contracts::decided::require_open(view, rules)
}

/// Unlike other decisions, this one holds at once. An address that is given out later in the same
/// block has an index of the new wallet.
pub(super) fn carry_out(scope: &mut Scope<'_>, change: &WalletChange) {
    let rules = change.payouts.clone().unwrap_or_default();
    contracts::decided::follow(scope, &rules);
    let decided = FederationRules {
        payouts_since_height: scope.height() + 1,
        ..after(&scope.view(), change)
    };
    decided::keep(scope, decided);
    scope.reread_decisions();
    for copayer in &rules.copayers {
        let mut member = tables::must(members::require(scope, &copayer.member_id));
        if !member.roles.iter().any(|role| role == COPAYER) {
            member.roles.push(COPAYER.to_owned());
            members::save(scope, member);
        }
    }
    payouts::wallet_changed(scope);
}
