//! The site that gave a fob out can copy it, so the fob rests on its member's ties to that site.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Fob, MemberId, SiteId};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::migration::Migration;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::foreign_members;
use crate::identity::sites::{self, rights};

/// How long a device may have been in the wrong hands before its member acts.
const LOSS_NOTICED_MS: u64 = 30 * DAY_MS;

pub(in crate::club) static EXISTING: Migration = Migration {
    name: "fobs-of-former-sites",
    table: keys::FOBS,
    visit: |scope, key, _| {
        // An earlier visit may have changed it.
        if let Some(fob) = tables::read(scope, key) {
            review_one(scope, fob);
        }
    },
};

/// Blocks those of a member's fobs whose site has gone. If only the member has gone, they lose what
/// the member had allowed.
fn review(scope: &mut Scope<'_>, member_id: &MemberId, given: Vec<Fob>) {
    let mut ended = BTreeSet::new();
    for mut fob in given.into_iter().filter(|fob| !fob.revoked) {
        if sites::find(scope, &fob.site_id).is_none() {
            ended.insert(fob.id.clone());
            fobs::block(scope, fob);
        } else if fob.origin.is_empty()
            && rights::roles(scope, member_id, &fob.site_id).is_empty()
            // A partner's guest loses and regains their roles with each visit.
            && !foreign_members::is_foreign(scope, member_id)
        {
            ended.insert(fob.id.clone());
            if fob.confirmed {
                (fob.confirmed, fob.everywhere) = (false, false);
                fobs::save(scope, &fob);
            }
        }
    }
    if !ended.is_empty() {
        block_all(scope, member_id, |fob| ended.contains(&fob.origin));
    }
}

fn review_one(scope: &mut Scope<'_>, fob: Fob) {
    review(scope, &fob.member_id.clone(), vec![fob]);
}

fn block_all(scope: &mut Scope<'_>, member_id: &MemberId, has_ended: impl Fn(&Fob) -> bool) {
    for fob in fobs::of(scope, member_id) {
        if !fob.revoked && has_ended(&fob) {
            fobs::block(scope, fob);
        }
    }
}

pub(in crate::club) fn member_left_site(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    site_id: &SiteId,
) {
    let mut given = fobs::of(scope, member_id);
    given.retain(|fob| !fob.revoked && sites::is_within(scope, &fob.site_id, site_id));
    review(scope, member_id, given);
}

/// The next site with this id must inherit neither its fobs nor its choice of a fob key.
pub(in crate::club) fn site_removed(scope: &mut Scope<'_>, site_id: &SiteId) {
    scope.delete(keys::rekeyed(site_id));
    for fob in fobs::given_by(scope, site_id) {
        review_one(scope, fob);
    }
}

/// Blocks the fobs that a member has from the sites from which a decision has released them.
pub(crate) fn release(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    is_left: impl Fn(&dyn StateRead, &SiteId) -> bool,
) {
    let mut given = fobs::of(scope, member_id);
    given.retain(|fob| is_left(scope, &fob.site_id));
    let ids = BTreeSet::from_iter(given.into_iter().map(|fob| fob.id));
    block_all(scope, member_id, |fob| {
        ids.contains(&fob.id) || ids.contains(&fob.origin)
    });
}

/// Takes back a member's recent uses of `fob.allow`, because they have lost a device. Nobody can
/// check which fob was held to the reader, so it may have been the thief's own.
pub(crate) fn device_lost(scope: &mut Scope<'_>, member_id: &MemberId) {
    let since_ms = scope.time_ms().saturating_sub(LOSS_NOTICED_MS);
    block_all(scope, member_id, |fob| {
        !fob.origin.is_empty() && fob.added_ms >= since_ms
    });
}
