//! Members' tabs: what can be spent, addresses for top-ups, and their events.

mod actions {
    pub(super) mod cash;
    pub(crate) mod limit;
    pub(super) mod request_cash;
    pub(super) mod request_refund;
    pub(super) mod top_up;
    pub(super) mod transfer;
    pub(super) mod withdraw_refund;
}
pub(crate) mod claims;
pub(crate) mod keys;
mod payable;
pub(crate) mod prepaid_balance;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod refunds;
pub(crate) mod requests;
pub(crate) mod statement;
pub(crate) mod texts;
pub(crate) mod unclaimed;

pub(crate) use actions::limit;

use dctrl_proto::v1::{MemberId, Refusal, Sats, Tab, TabView, TopUp};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{denied, ensure, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::core::tree::Provable;
use crate::money::tabs::prepaid_balance::PrepaidBalance;
use crate::money::{provisional, wallet};

pub(crate) static FEATURE: Feature = Feature {
    name: "tabs",
    tables: &[keys::TABLES],
    actions: actions![
        RefundRequest,
        RefundWithdraw,
        TabCash,
        TabLimit,
        TabRequestCash,
        TabTopUp,
        TabTransfer
    ],
    records: &[records::TABS, records::TOP_UPS, records::REFUNDS],
    personal: &[texts::JOURNAL],
    audit: refunds::audit,
    provable: &[Provable {
        table: keys::TABS,
        shown: |state, reader, id| query::require_tab(state, reader, &id.into()),
    }],
    member_tab: Some(view),
    recovered: unclaimed::recovered,
    ..Feature::NONE
};

/// A member's tab; one that nobody has touched yet is empty.
pub(crate) fn tab(state: &dyn StateRead, member_id: &MemberId) -> Tab {
    tables::read(state, &keys::tab(member_id)).unwrap_or_else(|| Tab {
        member_id: member_id.to_owned(),
        ..Tab::default()
    })
}

/// A tab as people see it.
pub(crate) fn view(state: &dyn StateRead, member_id: &MemberId) -> TabView {
    let mut tab = tab(state, member_id);
    tab.address_used |= !tab.address.is_empty() && wallet::is_retired(state, tab.address_index);
    let prepaid_balance = PrepaidBalance::tab(member_id);
    let balance_sats = prepaid_balance::balance_sats(state, &prepaid_balance);
    let debt_sats = prepaid_balance::debt_sats(state, &prepaid_balance);
    let limit = tab.credit_limit_sats.saturating_signed();
    let available = balance_sats.saturating_add(limit);
    TabView {
        balance_sats,
        debt_sats,
        available_sats: if debt_sats > Sats::ZERO {
            Sats::ZERO
        } else {
            available.positive_part()
        },
        tab: Some(tab),
    }
}

/// Emits the current state of a member's tab.
pub(crate) fn emit_record(scope: &mut Scope<'_>, prepaid_balance: &PrepaidBalance) {
    if let PrepaidBalance::Tab(member_id) = prepaid_balance {
        let tab = view(scope, member_id);
        scope.emit_record(records::tab(tab));
    }
}

/// Saves and emits a tab.
pub(crate) fn save(scope: &mut Scope<'_>, tab: &Tab) {
    scope.put(keys::tab(&tab.member_id), tab);
    emit_record(scope, &PrepaidBalance::tab(&tab.member_id));
}

/// Refuses an amount that is none.
pub(crate) fn amount(sats: Sats) -> Result<(), Refusal> {
    ensure((Sats(1)..=SATS_MAX).contains(&sats), || {
        invalid("sats", reason!("tab.amount"))
    })
}

/// Refuses who owes for a payment that vanished.
pub(crate) fn not_frozen(
    state: &dyn StateRead,
    prepaid_balance: &PrepaidBalance,
) -> Result<(), Refusal> {
    let debt = prepaid_balance::debt_sats(state, prepaid_balance);
    ensure(debt == Sats::ZERO, || denied(reason!("tab.frozen", debt)))
}

/// Refuses to give away more than there is; a credit limit is for buying.
pub(crate) fn owns(
    state: &dyn StateRead,
    prepaid_balance: &PrepaidBalance,
    sats: Sats,
) -> Result<(), Refusal> {
    not_frozen(state, prepaid_balance)?;
    let own = prepaid_balance::own_sats(state, prepaid_balance);
    ensure(sats <= own, || {
        precond(reason!("tab.balance/own", own, sats))
    })
}

/// Refuses to buy for more than balance and credit limit give.
pub(crate) fn can_spend(view: &View<'_>, member_id: &MemberId, sats: Sats) -> Result<(), Refusal> {
    let tab = PrepaidBalance::tab(member_id);
    not_frozen(view.state, &tab)?;
    provisional::require_few(view, &tab.credit(), sats)?;
    let available = self::view(view.state, member_id).available_sats;
    ensure(sats <= available, || {
        precond(reason!("tab.balance/available", available, sats))
    })
}

/// Refuses more on one tab than there will ever be.
pub(crate) fn has_room(
    state: &dyn StateRead,
    member_id: &MemberId,
    sats: Sats,
) -> Result<(), Refusal> {
    let balance = prepaid_balance::balance_sats(state, &PrepaidBalance::tab(member_id));
    let after = balance.saturating_add(sats.saturating_signed());
    ensure(after.positive_part() <= SATS_MAX, || {
        precond(reason!("tab.overflow"))
    })
}

/// Whose tab the payments to an address go to.
pub(crate) fn top_up(state: &dyn StateRead, address_index: u32) -> Option<TopUp> {
    tables::read(state, &keys::top_up(address_index))
}

/// A fresh address, whose payments go to a member's tab or dues. The caller has to emit it.
pub(crate) fn address(scope: &mut Scope<'_>, member_id: &MemberId, for_dues: bool) -> TopUp {
    let address_index = scope.take_address_index();
    let address = scope.address(address_index);
    let top_up = TopUp {
        address_index,
        address,
        for_dues,
        member_id: member_id.to_owned(),
        height: scope.height(),
        time_ms: scope.time_ms(),
    };
    scope.put(keys::top_up(address_index), &top_up);
    top_up
}

/// Gives a member's tab a fresh address.
pub(crate) fn issue(scope: &mut Scope<'_>, member_id: &MemberId) {
    let top_up = address(scope, member_id, false);
    let tab = Tab {
        address: top_up.address.clone(),
        address_index: top_up.address_index,
        address_used: false,
        ..tab(scope, member_id)
    };
    save(scope, &tab);
    scope.emit_record(records::top_up(top_up));
}

/// Emits the newest address once more.
pub(crate) fn issued(scope: &mut Scope<'_>, member_id: &MemberId) {
    let newest = tab(scope, member_id).address_index;
    if let Some(top_up) = top_up(scope, newest) {
        scope.emit_record(records::top_up(top_up));
    }
}

/// A payment to a member's address is believed: the next top-up takes a new one.
pub(crate) fn used(scope: &mut Scope<'_>, member_id: &MemberId, address_index: u32) {
    let mut tab = tab(scope, member_id);
    if tab.address_index == address_index && !tab.address.is_empty() && !tab.address_used {
        tab.address_used = true;
        save(scope, &tab);
    }
}

/// A payment that was trusted has vanished: none of the member's is trusted
/// any more.
pub(crate) fn withdraw_zero_conf(scope: &mut Scope<'_>, prepaid_balance: &PrepaidBalance) {
    if let PrepaidBalance::Tab(member_id) = prepaid_balance {
        let mut tab = tab(scope, member_id);
        tab.zero_conf_withdrawn = true;
        save(scope, &tab);
    }
}
