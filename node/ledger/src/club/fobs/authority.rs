//! The site that gave a fob out can copy it, so the fob rests on its member's ties to that site.

use dctrl_proto::v1::{Fob, MemberId, SiteId};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::migration::Migration;
use crate::core::scope::{Change, Scope};
use crate::core::tables;
use crate::identity::foreign_members;
use crate::identity::sites::{self, rights};

pub(in crate::club) static EXISTING: Migration = Migration {
    name: "fobs-of-former-sites",
    table: keys::FOBS,
    visit: |scope, key, _| {
        // An earlier visit may have changed it.
        if let Some(fob) = tables::read(scope, key) {
            review(scope, fob);
        }
    },
};

/// Blocks a fob whose site has gone. If only its member has gone, it loses what they had allowed.
fn review(scope: &mut Scope<'_>, mut fob: Fob) {
    if fob.revoked {
        return;
    }
    if sites::find(scope, &fob.site_id).is_none() {
        return fobs::revoke(scope, fob);
    }
    // A partner's guest loses and regains their roles with each visit.
    if fob.origin.is_empty()
        && rights::roles(scope, &fob.member_id, &fob.site_id).is_empty()
        && !foreign_members::is_foreign(scope, &fob.member_id)
    {
        for other in fobs::elsewhere(scope, &fob) {
            fobs::revoke(scope, other);
        }
        if fob.confirmed {
            (fob.confirmed, fob.everywhere) = (false, false);
            fobs::save(scope, &fob);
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
    for fob in given {
        review(scope, fob);
    }
}

/// The next site with this id must inherit neither its fobs nor its choice of a fob key.
pub(in crate::club) fn site_removed(scope: &mut Scope<'_>, site_id: &SiteId) {
    scope.delete(keys::rekeyed(site_id));
    for fob in fobs::given_by(scope, site_id) {
        review(scope, fob);
    }
}

/// Blocks the fobs that a member has from the sites from which a decision has released them.
pub(crate) fn release(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    is_left: impl Fn(&dyn StateRead, &SiteId) -> bool,
) {
    if scope.has(Change::AuthorityEnds) {
        for fob in fobs::of(scope, member_id) {
            if !fob.revoked && is_left(scope, &fob.site_id) {
                fobs::revoke(scope, fob);
            }
        }
    }
}
