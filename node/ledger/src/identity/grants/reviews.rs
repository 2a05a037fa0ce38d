//! Finds the grants that a block has put in doubt, and ends those whose reason has gone.
//!
//! That happens at the end of the same block. Only a large change spills over into the next ones.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Club, Member, Membership, SiteMember};
use prost::Message;

use super::{GRANTS, Grant};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::index::Index;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};
use crate::identity::responsibility::shares;
use crate::identity::{club_records, members, responsibility, sites};

pub(super) const TABLES: &[&[u8]] = &[b"grant-review/", b"grant-review-at/"];

/// Grants by the members and the site whose changes can end them.
pub(super) static BY_SUBJECT: Index = Index {
    name: "grants-by-subject",
    table: GRANTS,
    groups: |key, value| {
        let grant: Grant = tables::decode(key, value);
        let all = [
            ("site", grant.site_id),
            ("member", grant.issuer_id),
            ("member", grant.member_id),
        ];
        let named = all.iter().filter(|(_, id)| !id.is_empty());
        named.map(|(kind, id)| format!("{kind}/{id}")).collect()
    },
};

/// By subject.
pub(super) static QUEUE: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(|state, subject| match subject.split_once('/') {
        Some(("site", id)) => shares::of_site(state, id),
        other => shares::of_member(state, other.unwrap_or_default().1),
    }),
    fire: |scope, subject| {
        let prefix = BY_SUBJECT.prefix(subject);
        let start = prefix.len();
        sweep::resume(scope, &QUEUE, subject, vec![prefix], |scope, entry, _| {
            let row = String::from_utf8_lossy(&entry[start..]);
            let (kind, id) = row.split_once('/').expect("a grant's kind comes first");
            review(scope, kind, id);
        });
    },
};

pub(super) fn review(scope: &mut Scope<'_>, kind: &str, id: &str) {
    let Some(grant) = super::find(scope, kind, id) else {
        return;
    };
    match grant.renewed(scope, kind) {
        Some(now) if now == grant => {}
        Some(now) => super::save(scope, kind, id, &now),
        None => {
            super::forget(scope, kind, id);
            for feature in scope.features() {
                (feature.grant_ended)(scope, kind, id);
            }
        }
    }
}

/// The ids at the start of the keys of those rows in which this block has changed `part`.
fn changed<M: Message + Default, T: PartialEq>(
    scope: &Scope<'_>,
    table: &[u8],
    part: fn(M) -> T,
) -> Vec<String> {
    let mut keys = scope.changed(table);
    keys.retain(|key| {
        tables::read(scope.overlay().base(), key).map(part) != tables::read(scope, key).map(part)
    });
    let id = |key: &Vec<u8>| {
        let row = String::from_utf8_lossy(&key[table.len()..]);
        row.split('/').next().unwrap_or_default().to_owned()
    };
    keys.iter().map(id).collect()
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    let member_ids = [
        changed(scope, members::keys::MEMBERS, |it: Member| {
            (it.roles, it.status)
        }),
        changed(scope, crate::core::keys::SUSPENDED_BY, |by: String| by),
        changed(scope, sites::keys::MEMBERSHIPS, |it: SiteMember| it),
        changed(scope, club_records::MEMBERSHIPS, |it: Membership| {
            (it.standing().runs(), it.released, it.site_id)
        }),
    ];
    let mut site_ids = changed(scope, club_records::CLUBS, |it: Club| it.keepers);
    for id in changed(scope, responsibility::SITES, |operator_id: String| {
        operator_id
    }) {
        site_ids.extend(
            sites::subtree(scope, &id.into())
                .into_iter()
                .map(|site| site.id.into()),
        );
    }
    let mut subjects = BTreeSet::from_iter(site_ids.iter().map(|id| format!("site/{id}")));
    subjects.extend(member_ids.iter().flatten().map(|id| format!("member/{id}")));
    for subject in subjects {
        enqueue(scope, &subject);
    }
    QUEUE.fire_due(scope);
}

fn enqueue(scope: &mut Scope<'_>, subject: &str) {
    if !scope.scan(&BY_SUBJECT.prefix(subject), None, 1).is_empty() {
        sweep::rewind(scope, &QUEUE, subject);
        QUEUE.enqueue(scope, subject);
    }
}

/// Has the grants of a removed site reviewed, because their issuers may have had their roles above it.
pub(super) fn site_removed(scope: &mut Scope<'_>, site_id: &dctrl_proto::v1::SiteId) {
    enqueue(scope, &format!("site/{site_id}"));
}
