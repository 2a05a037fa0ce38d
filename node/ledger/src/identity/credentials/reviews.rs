//! Finds the credentials that a block has put in doubt, and acts on those whose reason has gone.
//!
//! That happens at the end of the same block. Only a large change spills over into the next ones.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Club, Credential, Member, MemberId, Membership, SiteMember};
use prost::Message;

use super::{Fate, RECORDS, rule, waiting};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::index::Index;
use crate::core::scope::Scope;
use crate::core::{sweep, tables};
use crate::identity::responsibility::shares;
use crate::identity::{club_records, members, responsibility, sites};

pub(super) const TABLES: &[&[u8]] = &[b"grant-review/", b"grant-review-at/"];

pub(super) const NEXT_BLOCK_TABLES: &[&[u8]] = &[b"credential-next/", b"credential-next-at/"];

/// Credentials by the members, the site and the key whose changes can end them.
pub(super) static BY_SUBJECT: Index = Index {
    name: "grants-by-subject",
    table: RECORDS,
    groups: |key, value| {
        let it: Credential = tables::decode(key, value);
        let is_named = [&it.issuer_id, &it.member_id].contains(&&it.by_id);
        let all = [
            ("site", it.site_id.as_str()),
            ("member", it.issuer_id.as_str()),
            ("member", it.member_id.as_str()),
            ("member", if is_named { "" } else { it.by_id.as_str() }),
        ];
        let named = all.iter().filter(|(_, id)| !id.is_empty());
        let keys = it.keys().map(|key| format!("key/{}", hex::encode(key)));
        let named = named.map(|(kind, id)| format!("{kind}/{id}"));
        named.chain(keys).collect()
    },
};

/// By subject.
pub(super) static QUEUE: Queue = Queue {
    table: TABLES[0],
    times: Some(TABLES[1]),
    operator_of: Some(|state, subject| match subject.split_once('/') {
        Some(("site", id)) => shares::of_site(state, id),
        Some(("key", _)) => {
            let made: Vec<Credential> = BY_SUBJECT.first(state, subject, 1);
            shares::of_member(state, made.first().map_or("", |it| &it.by_id))
        }
        other => shares::of_member(state, other.unwrap_or_default().1),
    }),
    fire: |scope, subject| {
        let prefix = BY_SUBJECT.prefix(subject);
        let start = prefix.len();
        sweep::resume(scope, &QUEUE, subject, vec![prefix], |scope, entry, _| {
            review(scope, &String::from_utf8_lossy(&entry[start..]));
        });
    },
};

/// By credential of a kind that is in lists.
pub(super) static NEXT_BLOCK: Queue = Queue {
    table: NEXT_BLOCK_TABLES[0],
    times: Some(NEXT_BLOCK_TABLES[1]),
    operator_of: Some(operator_of),
    fire: |scope, name| settle(scope, name, true),
};

/// Who is responsible for the credential that is named `KIND/ID`.
pub(super) fn operator_of(state: &dyn StateRead, name: &str) -> MemberId {
    match super::find_named(state, name).unwrap_or_default() {
        it if it.site_id.is_empty() => shares::of_member(state, &it.by_id),
        it => shares::of_site(state, &it.site_id),
    }
}

/// Checks the credential that is named `KIND/ID`.
pub(super) fn review(scope: &mut Scope<'_>, name: &str) {
    settle(scope, name, false);
}

fn settle(scope: &mut Scope<'_>, name: &str, is_before_lists: bool) {
    let Some(mut it) = super::find_named(scope, name) else {
        return;
    };
    let (kind, has_reviews) = (super::kind(&it.kind), scope.has(Change::Credentials));
    if has_reviews && (kind.is_gone)(scope, &it) {
        return super::forget(scope, &it.kind, &it.id);
    }
    // No club is left to review it, and the next site of that name must not.
    if has_reviews && !it.site_id.is_empty() && sites::find(scope, &it.site_id).is_none() {
        match kind.fate {
            Fate::Stays => return super::forget(scope, &it.kind, &it.id),
            Fate::Stops(_) => return super::end(scope, &it),
            Fate::Ends | Fate::Lingers(_) => {}
        }
    }
    match rule::renewed(scope, &it) {
        Ok(now) if now == it => {}
        Ok(now) => super::save(scope, &now),
        Err(_) if it.is_stopped => {}
        Err(_) if kind.is_in_lists && !is_before_lists => {
            NEXT_BLOCK.set(scope, name, Some(scope.time_ms() + 1));
        }
        Err(doubt) if has_reviews && !matches!(kind.fate, Fate::Ends) => {
            waiting::begin(scope, it, doubt);
        }
        Err(doubt) => {
            it.set_doubt(doubt);
            super::end(scope, &it);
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

pub(super) fn enqueue(scope: &mut Scope<'_>, subject: &str) {
    if !scope.scan(&BY_SUBJECT.prefix(subject), None, 1).is_empty() {
        sweep::rewind(scope, &QUEUE, subject);
        QUEUE.enqueue(scope, subject);
    }
}

/// Has the credentials of a removed site reviewed, because their issuers may have had their roles above it.
pub(super) fn site_removed(scope: &mut Scope<'_>, site_id: &dctrl_proto::v1::SiteId) {
    enqueue(scope, &format!("site/{site_id}"));
}
