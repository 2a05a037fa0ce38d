//! The site that gave a fob out can copy it, so the fob rests on its member's ties to that site.

use std::collections::BTreeSet;

use dctrl_proto::credential::{FOB, FOB_ELSEWHERE};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Credential, Fob, MemberId, SiteId};

use crate::StateRead;
use crate::club::fobs::{self, keys};
use crate::core::credential::{Fate, Kind};
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::credentials::{self, devices};
use crate::identity::foreign_members;
use crate::identity::sites::{self, rights};

/// Dismissed staff may have kept it.
pub(super) static GIVEN: Kind = Kind {
    name: FOB,
    fate: Fate::Lingers(|scope, it, is_on| {
        let mut fob = fob_of(scope, it);
        fob.revoked = !is_on;
        fobs::save(scope, &fob);
        if !is_on {
            block_all(scope, &fob.member_id, |other| other.origin == fob.id);
        }
    }),
    end: |scope, it| fobs::revoke(scope, fob_of(scope, it)),
    is_in_lists: true,
    ..Kind::DEFAULT
};

/// Nobody can check which fob was held to the reader, so it may have been a thief's own.
pub(super) static ALLOWED: Kind = Kind {
    name: FOB_ELSEWHERE,
    end: |scope, it| fobs::block(scope, fob_of(scope, it)),
    is_in_lists: true,
    ..Kind::DEFAULT
};

fn fob_of(state: &dyn StateRead, it: &Credential) -> Fob {
    let id = hex::decode(&it.id).expect("a fob's id was written in hexadecimal");
    tables::must(fobs::find(state, &id))
}

/// Deletes the record of a fob that is blocked for good, or removed.
pub(super) fn forget(scope: &mut Scope<'_>, fob: &Fob) {
    let kind = if fob.origin.is_empty() {
        FOB
    } else {
        FOB_ELSEWHERE
    };
    credentials::forget(scope, kind, &hex::encode(&fob.id));
}

/// Whether a fob is blocked, and no confirmation could bring it back.
fn is_blocked_for_good(scope: &Scope<'_>, fob: &Fob) -> bool {
    fob.revoked
        && !(scope.has(Change::Credentials)
            && credentials::find(scope, FOB, &hex::encode(&fob.id)).is_some())
}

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
    for mut fob in given {
        if is_blocked_for_good(scope, &fob) {
            continue;
        }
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
        if has_ended(&fob) && !is_blocked_for_good(scope, &fob) {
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
    given.retain(|fob| {
        !is_blocked_for_good(scope, fob) && sites::is_within(scope, &fob.site_id, site_id)
    });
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

/// Takes back a member's recent uses of `fob.allow`, because they have lost a device that they cannot name.
pub(crate) fn device_lost(scope: &mut Scope<'_>, member_id: &MemberId) {
    let now_ms = scope.time_ms();
    block_all(scope, member_id, |fob| {
        !fob.origin.is_empty() && devices::is_recent(fob.added_ms, now_ms)
    });
}
