//! Site accounts: what members have at a site, in that site's currency.
//!
//! Each site has double-entry books of its own ([`journal`]). They share no account with the
//! federation's books in sats, so nothing that a site writes here can become a claim on the wallet.
//! The actions that book money are in `club::bookkeeping`, and sales are in `vending`.

mod audit;
pub(crate) mod journal;
pub(crate) mod keys;
pub(crate) mod query;
pub(crate) mod records;
pub(crate) mod spending;
mod terms;

use dctrl_proto::account::AMOUNT_MAX;
use dctrl_proto::v1::{AccountTerms, MemberId, Refusal, SiteAccount, SiteEntry, SiteId};
use prost::Message;

use crate::StateRead;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::personal::{PersonalTable, TextUse};
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::{self, rights};

pub(crate) static FEATURE: Feature = Feature {
    name: "accounts",
    tables: &[keys::TABLES],
    actions: actions![AccountTermsSet],
    records: &[records::TERMS, records::ACCOUNTS, records::ENTRIES],
    personal: &[PersonalTable::of_texts(
        keys::ENTRIES,
        |_, key, value, visit| {
            let mut entry: SiteEntry = tables::decode(key, value);
            visit(
                &TextUse::for_staff(&entry.site_id, &entry.member_id),
                &mut entry.reason,
            );
            entry.encode_to_vec()
        },
    )],
    audit: audit::full,
    blocks_site_removal: &[SiteBlocker::any(
        15,
        || reason!("part/site_members_accounts"),
        |state, id| state.get(&keys::terms(id)).is_some(),
    )],
    ..Feature::NONE
};

/// Whether any site keeps accounts.
pub(crate) fn exist(state: &dyn StateRead) -> bool {
    !state.scan(keys::TERMS, None, 1).is_empty()
}

/// The terms of the accounts that pay at a site: its own, or those of the nearest site above it.
pub(crate) fn terms_at(state: &dyn StateRead, site_id: &SiteId) -> Option<AccountTerms> {
    sites::lineage(state, site_id).find_map(|site| tables::read(state, &keys::terms(&site.id)))
}

pub(crate) fn require_terms(
    state: &dyn StateRead,
    site_id: &SiteId,
) -> Result<AccountTerms, Refusal> {
    terms_at(state, site_id).ok_or_else(|| not_found(reason!("account.terms/no_balances")))
}

/// A member's account. One that has never been used is empty.
pub(crate) fn account(
    state: &dyn StateRead,
    terms: &AccountTerms,
    member_id: &MemberId,
) -> SiteAccount {
    let stored = tables::read(state, &keys::account(&terms.site_id, member_id));
    SiteAccount {
        site_id: terms.site_id.clone(),
        member_id: member_id.clone(),
        currency: terms.currency.clone(),
        ..stored.unwrap_or_default()
    }
}

/// Refuses somebody who has neither a role nor a statement at the site, so that no site can book a
/// debt to a stranger, or to somebody who only has a share of its sales.
pub(crate) fn require_holder(
    state: &dyn StateRead,
    terms: &AccountTerms,
    site_id: &SiteId,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    let has_account = || {
        !state
            .scan(&keys::statement(&terms.site_id, member_id), None, 1)
            .is_empty()
    };
    ensure(
        has_account() || !rights::roles(state, member_id, site_id).is_empty(),
        || not_found(reason!("account.member/no_role", member_id)),
    )
}

/// Saves and emits an account.
pub(crate) fn save(scope: &mut Scope<'_>, account: SiteAccount) {
    let key = keys::account(&account.site_id, &account.member_id);
    if scope.get(&key).is_none() {
        scope.put(
            keys::of_member(&account.member_id, &account.site_id),
            &account.site_id.to_string(),
        );
    }
    scope.put(key, &account);
    scope.emit_record(records::account(account));
}

/// Refuses an amount above the limit, or below `least`.
pub(crate) fn check_amount(field: &str, amount: u64, least: u64) -> Result<(), Refusal> {
    ensure(amount >= least, || {
        invalid(field, reason!("account.amount/zero"))
    })?;
    ensure(amount <= AMOUNT_MAX, || {
        invalid(field, reason!("account.amount/too_large"))
    })
}
