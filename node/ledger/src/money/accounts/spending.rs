//! Who may spend how much from a site account.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{AccountTerms, CredentialOrigin, KeyLimits, MemberId, Refusal, Sats, SiteId};

use super::journal::spent_today;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exhausted, precond};
use crate::core::scope::{Scope, View};
use crate::core::spent::Cap;
use crate::identity::sites::rights;
use crate::identity::{club_records, members};
use crate::money::accounts;

/// What a member could spend at a site now, with their credit. It refuses those who may not buy.
pub(crate) fn available(
    view: &View<'_>,
    terms: &AccountTerms,
    site_id: &SiteId,
    member_id: &MemberId,
) -> Result<i64, Refusal> {
    let state = view.state;
    let is_active = members::find(state, member_id)
        .is_some_and(|one| members::suspension::is_active_at(state, &one, site_id));
    ensure(
        is_active && rights::is_shown(state, Some(member_id), site_id),
        || denied(reason!("account.member/cannot_pay")),
    )?;
    club_records::require_unlocked(state, member_id, site_id)
        .map_err(|_| denied(reason!("member.locked/purchases")))?;
    members::limits::require_undisputed(view, member_id)?;
    let account = accounts::account(state, terms, member_id);
    // Guests and former members can spend what they have, but get no credit.
    let has_credit = rights::has(state, member_id, site_id, Permission::Tab);
    let credit = if has_credit { account.limit(terms) } else { 0 };
    Ok(account.balance.saturating_add(credit.cast_signed()))
}

/// Refuses a purchase that the balance or the daily limit does not allow.
pub(crate) fn require(
    view: &View<'_>,
    terms: &AccountTerms,
    site_id: &SiteId,
    member_id: &MemberId,
    amount: i64,
) -> Result<(), Refusal> {
    let available = available(view, terms, site_id, member_id)?;
    ensure(amount <= available.max(0), || {
        precond(reason!("account.balance/too_low"))
    })?;
    ensure(is_within_day(view, terms, member_id, amount, 0), || {
        exhausted(reason!("account.day"))
    })
}

/// Whether an amount stays within the daily limit, raised by `extra`.
pub(crate) fn is_within_day(
    view: &View<'_>,
    terms: &AccountTerms,
    member_id: &MemberId,
    amount: i64,
    extra: u64,
) -> bool {
    let spent = spent_today(
        &accounts::account(view.state, terms, member_id),
        view.time_ms,
    );
    let limit = (terms.spending_limit())
        .filter(|_| terms.day_limit > 0 || view.has(Change::StandardDayLimit));
    amount <= 0 || limit.is_none_or(|most| spent.saturating_add_signed(amount) <= most + extra)
}

/// The sum that all of a member's keys with limits share in these books, and where it is counted.
fn limited_cap(member_id: &MemberId, terms: &AccountTerms) -> (Cap, Vec<u8>) {
    let what = format!("account/{}", terms.site_id);
    (
        members::limits::cap(Sats(terms.key_limit())),
        members::keys::counted(member_id, &what),
    )
}

fn key_cap(caller: &Caller, terms: &AccountTerms) -> Option<(Cap, Vec<u8>)> {
    caller.limits.as_ref()?;
    Some(limited_cap(&caller.signing_member().id, terms))
}

/// Whether a key with limits may spend anything.
pub(crate) fn may_spend(origin: CredentialOrigin, limits: &KeyLimits) -> bool {
    origin.is_everyday() || limits.day_sats_max > Sats::ZERO
}

/// Refuses what the signer's key may not spend from their own account.
pub(crate) fn require_key(
    view: &View<'_>,
    caller: &Caller,
    terms: &AccountTerms,
    amount: u64,
) -> Result<(), Refusal> {
    members::limits::require_unfrozen(view, caller)?;
    ensure(
        caller.limits.iter().all(|it| may_spend(caller.origin, it)),
        || exhausted(reason!("key.day/no_spending")),
    )?;
    let is_within = key_cap(caller, terms).is_none_or(|(cap, key)| {
        amount == 0 || cap.allows(view.state, &key, view.time_ms, Sats(amount))
    });
    ensure(is_within, || {
        exhausted(reason!("key.everyday_limit/setting"))
    })
}

/// Counts what [`require_key`] has let pass.
pub(crate) fn count_key(scope: &mut Scope<'_>, caller: &Caller, site_id: &SiteId, amount: u64) {
    if let Some((cap, key)) =
        accounts::terms_at(scope, site_id).and_then(|terms| key_cap(caller, &terms))
    {
        cap.add(scope, key, Sats(amount));
    }
}

/// Counts a cost that was still unknown when a key with limits agreed to it.
pub(crate) fn count_limited(scope: &mut Scope<'_>, id: &MemberId, site_id: &SiteId, amount: u64) {
    if let Some(terms) = accounts::terms_at(scope, site_id) {
        let (cap, key) = limited_cap(id, &terms);
        cap.add(scope, key, Sats(amount));
    }
}
