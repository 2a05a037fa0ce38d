//! An everyday key lasts only while whoever issued it has a say over the member.

use dctrl_proto::site::Permission;
use dctrl_proto::v1::{KeyIssue, KeyOrigin, Member, MemberId, MemberKey, SiteId};

use crate::core::caller::{Caller, Principal};
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::grants::{self, ADDRESS, Grant, KEY};
use crate::identity::{club_records, members, nodes, persons};

/// Records who vouches for a new key.
pub(super) fn record(scope: &mut Scope<'_>, caller: &Caller, site_id: &SiteId, issue: &KeyIssue) {
    let grant = match (
        &caller.member,
        grants::find(scope, ADDRESS, &issue.member_id),
    ) {
        (Some(helper), _) => Grant::by_member(site_id, &helper.id, Permission::Invite),
        // The link has gone to an address for which only staff vouch.
        (None, Some(address)) => address.and_custodians(vec![caller.node()]),
        (None, None) => Grant::at(site_id).and_custodians(vec![caller.node()]),
    };
    let grant = grant.about(scope, &issue.member_id);
    grants::save(scope, KEY, &hex::encode(&issue.key), &grant);
}

pub(in crate::club) fn end(scope: &mut Scope<'_>, kind: &str, id: &str) {
    if kind == KEY {
        revoke(
            scope,
            &hex::decode(id).expect("a key was written in hexadecimal"),
        );
    } else if kind == ADDRESS {
        persons::addresses::distrust(scope, &id.into());
    }
}

fn revoke(scope: &mut Scope<'_>, key: &[u8]) {
    if let Some(Principal::Member(id)) = Principal::find(scope, key) {
        let mut member = tables::must(members::require(scope, &id));
        member
            .keys
            .retain(|one| one.key != key || !one.is_everyday());
        members::save(scope, member);
    }
}

pub(in crate::club) static EXISTING: Migration = Migration {
    name: "everyday-key-grants",
    table: members::keys::MEMBERS,
    visit: |scope, key, value| {
        let member: Member = tables::decode(key, value);
        for key in member.keys.iter().filter(|one| one.is_everyday()) {
            let id = hex::encode(&key.key);
            if grants::find(scope, KEY, &id).is_none() {
                match presumed_grant(scope, &member.id, key) {
                    Some(grant) => grants::adopt(scope, KEY, &id, &grant),
                    None => revoke(scope, &key.key),
                }
            }
        }
    },
};

/// Older versions did not record a key's issuer. A key from an email link is taken to rest on all
/// present custodians, unless a node has been removed since or the member's club may have changed.
fn presumed_grant(scope: &Scope<'_>, member_id: &MemberId, key: &MemberKey) -> Option<Grant> {
    let club = club_records::find(scope, &club_records::site_of(scope, member_id))?;
    let issued_on = club.clocks().day(key.since_ms).to_string();
    let has_moved = club_records::membership(scope, member_id)
        .is_ok_and(|one| one.standing().has_ended() || one.joined_on > issued_on);
    let removal_ms = tables::read(scope, nodes::former::LAST_REMOVAL).unwrap_or(0);
    let mut named = nodes::names(scope);
    named.retain(|_, name| club.keepers.contains(name));
    let grant = Grant::at(&club.site_id).and_custodians(named.into_keys().collect());
    (key.origin() == KeyOrigin::Email && !has_moved && key.since_ms > removal_ms)
        .then(|| grant.about(scope, member_id))
}
