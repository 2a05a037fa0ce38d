//! Fobs: whose each is, and what it may spend.

mod actions {
    pub(super) mod add;
    pub(super) mod pay;
    pub(super) mod revoke;
    pub(super) mod set;
}
pub(crate) mod keys;
pub(crate) mod query;

use dctrl_proto::v1::{Fob, FobAdd, FobPay, FobRevoke, FobSet, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::registry::action;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility::quota::Quota;
use crate::identity::sites;

pub(crate) static FEATURE: Feature = Feature {
    name: "fobs",
    tables: &[keys::TABLES],
    actions: &[
        action::<FobAdd>(),
        action::<FobPay>(),
        action::<FobRevoke>(),
        action::<FobSet>(),
    ],
    ..Feature::NONE
};

/// A door's list of so many fits into one frame.
pub(crate) const FOBS_MAX: u64 = 15_000;

/// Only those that are not blocked count.
static QUOTA: Quota = Quota {
    things: "fobs",
    rule: "fob.count",
    max: FOBS_MAX,
    binds_sole_operator: true,
};

pub(crate) fn find(state: &dyn StateRead, id: &[u8]) -> Result<Fob, Refusal> {
    tables::read(state, &keys::fob(id)).ok_or_else(unknown)
}

/// What is said of a fob that is not there, or somebody else's.
fn unknown() -> Refusal {
    not_found("fob", "There is no such fob.")
}

fn require_valid(fob: &Fob) -> Result<(), Refusal> {
    ensure(!fob.revoked, || {
        precond("fob.revoked", "This fob is blocked.")
    })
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

pub(crate) fn save(scope: &mut Scope<'_>, fob: &Fob) {
    scope.put(keys::fob(&fob.id), fob);
}
