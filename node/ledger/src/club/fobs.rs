//! Fobs: whose each is, and what it may spend.

mod actions {
    pub(super) mod add;
    pub(super) mod allow;
    pub(super) mod pay;
    pub(super) mod rekey;
    pub(super) mod revoke;
    pub(super) mod set;
}
mod account;
pub(crate) mod authority;
pub(crate) mod keys;
pub(crate) mod lost_blocks;
pub(crate) mod merge;
pub(crate) mod query;

pub(crate) use account::{charged, for_machine, pays_from_account};

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{Fob, MemberId, Refusal, SiteId};
use prost::Message;

use crate::StateRead;
use crate::core::feature::{Feature, Reaches};
use crate::core::personal::{PersonalTable, TextUse};
use crate::core::refuse::{ensure, exhausted, not_found, precond};
use crate::core::scope::{Scope, View};
use crate::core::{recovery, tables};
use crate::identity::responsibility::quota::Quota;
use crate::identity::{responsibility, sites};

pub(crate) static FEATURE: Feature = Feature {
    name: "fobs",
    tables: &[keys::TABLES],
    actions: actions![FobAdd, FobAllow, FobPay, FobRekey, FobRevoke, FobSet],
    personal: &[PersonalTable::of_texts(
        keys::FOBS,
        |_, key, value, visit| {
            let mut fob: Fob = tables::decode(key, value);
            visit(
                &TextUse::for_staff(&fob.site_id, &fob.member_id),
                &mut fob.label,
            );
            fob.encode_to_vec()
        },
    )],
    credentials: &[&authority::GIVEN, &authority::ALLOWED],
    member_erased,
    ..Feature::NONE
};

/// A door's list of so many fits into one frame.
pub(crate) const FOBS_MAX: u64 = 15_000;

/// From one site, with those that are revoked, of which the oldest makes room.
const PER_MEMBER_MAX: usize = 8;

/// The same from all sites of one operator, because much that a member does reads all their fobs.
const PER_MEMBER_AND_OPERATOR_MAX: usize = 32;

/// Only those that are not blocked count.
pub(crate) static QUOTA: Quota = Quota {
    things: "fobs",
    reason: |max| reason!("fob.count/operator", max),
    max: FOBS_MAX,
    binds_sole_operator: true,
};

pub(crate) fn find(state: &dyn StateRead, id: &[u8]) -> Result<Fob, Refusal> {
    tables::read(state, &keys::fob(id)).ok_or_else(unknown)
}

/// The fobs that a list cannot tell from this one, because it has only the start of each id.
pub(crate) fn listed_like(state: &dyn StateRead, id: &[u8]) -> Vec<Fob> {
    let start = id.get(..dctrl_proto::door::LISTED_BYTES);
    start.map_or_else(Vec::new, |it| tables::rows(state, &keys::fob(it)).collect())
}

/// What is said of a fob that is not there, or somebody else's.
fn unknown() -> Refusal {
    not_found(reason!("fob"))
}

fn require_valid(fob: &Fob) -> Result<(), Refusal> {
    ensure(!fob.revoked, || precond(reason!("fob.revoked")))
}

/// Whether a site is the one that gave it out, or below that.
pub(crate) fn is_at_home(state: &dyn StateRead, fob: &Fob, site_id: &SiteId) -> bool {
    sites::lineage(state, site_id).any(|site| site.id == fob.site_id)
}

/// A member's, also those that are revoked.
pub(crate) fn of(state: &dyn StateRead, member_id: &MemberId) -> Vec<Fob> {
    tables::walk(state, &keys::of_member(member_id, &[]))
        .map(|(_, id)| tables::must(find(state, &id)))
        .collect()
}

/// Those that a site gave out, also those that are revoked.
pub(crate) fn given_by(state: &dyn StateRead, site_id: &SiteId) -> Vec<Fob> {
    tables::walk(state, &keys::of_site(site_id, &[]))
        .map(|(_, id)| tables::must(find(state, &id)))
        .collect()
}

pub(crate) fn save(scope: &mut Scope<'_>, fob: &Fob) {
    scope.put(keys::fob(&fob.id), fob);
}

fn count(state: &dyn StateRead) -> u64 {
    tables::read(state, keys::COUNT).unwrap_or_default()
}

fn indexes(fob: &Fob) -> [Vec<u8>; 2] {
    [
        keys::of_member(&fob.member_id, &fob.id),
        keys::of_site(&fob.site_id, &fob.id),
    ]
}

/// The blocked fob that has to go so that a member can get the one with this id from a site.
fn make_room(
    view: &View<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
    id: &[u8],
) -> Result<Option<Fob>, Refusal> {
    let state = view.state;
    let mut theirs = of(state, member_id);
    theirs.retain(|one| one.id != id);
    let from_site = theirs.iter().filter(|one| one.site_id == site_id);
    let gone = oldest_blocked(from_site.collect(), PER_MEMBER_MAX, |max| {
        reason!("fob.count/member_at_site", max)
    })?;
    if gone.is_some() {
        return Ok(gone);
    }
    let operator_id = responsibility::for_site(state, site_id);
    // The fobs of removed sites are blocked, so they are in nobody's way.
    let from_operator = theirs.iter().filter(|one| {
        responsibility::for_site(state, &one.site_id) == operator_id
            || (one.revoked && sites::find(state, &one.site_id).is_none())
    });
    oldest_blocked(
        from_operator.collect(),
        PER_MEMBER_AND_OPERATOR_MAX,
        |max| reason!("fob.count/member_at_operator", max),
    )
}

/// The fob that has to go if there are `max` already.
fn oldest_blocked(
    fobs: Vec<&Fob>,
    max: usize,
    reason: fn(usize) -> Reason,
) -> Result<Option<Fob>, Refusal> {
    if fobs.len() < max {
        return Ok(None);
    }
    let blocked = fobs.into_iter().filter(|one| one.revoked);
    let oldest = blocked.min_by_key(|one| one.added_ms).cloned();
    oldest.map(Some).ok_or_else(|| exhausted(reason(max)))
}

fn insert(scope: &mut Scope<'_>, fob: &Fob) {
    scope.put(keys::COUNT.to_vec(), &(count(scope) + 1));
    for key in indexes(fob) {
        scope.put_bytes(key, &fob.id);
    }
    save(scope, fob);
}

fn remove(scope: &mut Scope<'_>, fob: &Fob) {
    scope.put(keys::COUNT.to_vec(), &(count(scope) - 1));
    let own = [keys::fob, keys::pin, keys::spent].map(|key| key(&fob.id));
    for key in own.into_iter().chain(indexes(fob)) {
        scope.delete(key);
    }
    QUOTA.release(scope, &hex::encode(&fob.id));
    authority::forget(scope, fob);
}

/// The same fob as other sites know it, after `fob.allow`.
fn elsewhere(state: &dyn StateRead, fob: &Fob) -> Vec<Fob> {
    let mut all = of(state, &fob.member_id);
    all.retain(|one| one.origin == fob.id);
    all
}

/// Blocks a fob, also under the ids by which other sites know it.
fn revoke(scope: &mut Scope<'_>, fob: Fob) {
    for fob in elsewhere(scope, &fob).into_iter().chain([fob]) {
        block(scope, fob);
    }
}

/// Blocks a fob under this one id.
fn block(scope: &mut Scope<'_>, mut fob: Fob) {
    QUOTA.release(scope, &hex::encode(&fob.id));
    authority::forget(scope, &fob);
    fob.revoked = true;
    recovery::note_revocation(scope);
    save(scope, &fob);
}

fn member_erased(scope: &mut Scope<'_>, member_id: &MemberId, reaches: &Reaches<'_>) {
    let mut gone = of(scope, member_id);
    gone.retain(|fob| reaches(scope, &fob.site_id));
    let origins: Vec<Vec<u8>> = gone.into_iter().map(|fob| fob.id).collect();
    for fob in of(scope, member_id) {
        if origins.contains(&fob.id) || origins.contains(&fob.origin) {
            remove(scope, &fob);
        }
    }
}
