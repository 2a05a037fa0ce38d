//! Finds out who holds a key, and in which role they read.

use dctrl_proto::site::{Permission, is_admin_role};
use dctrl_proto::v1::{CallerReply, Member, Refusal, SiteId, SiteMember};

use crate::StateRead;
use crate::core::audience::{Reader, require_known};
use crate::core::caller::{Principal, is_over, limits};
use crate::core::tables;
use crate::identity::members::suspension;
use crate::identity::sites::{self, rights};
use crate::identity::{credentials, machine_records, members};

/// Whether the member can use their offices with this key.
pub(crate) fn holds_office(state: &dyn StateRead, member: &Member, key: &[u8]) -> bool {
    suspension::may_act(state, member) && limits(member, key).is_none_or(|limits| limits.desk)
}

/// Identifies the reader who owns `key`. Members who lose their rights still see their own records.
#[must_use]
pub fn reader(state: &dyn StateRead, key: &[u8]) -> Reader {
    reader_at(state, key, 0)
}

/// Like [`reader`], but also checks expiry at `now_ms`, which may be well after the last block.
#[must_use]
pub fn reader_at(state: &dyn StateRead, key: &[u8], now_ms: u64) -> Reader {
    match Principal::find(state, key) {
        Some(Principal::Node(_)) => Reader::Officer,
        Some(Principal::Machine(id)) => match machine_records::find(state, &id) {
            Ok(machine) if machine.enabled => Reader::Machine(id),
            _ => Reader::Anybody,
        },
        Some(Principal::Member(id)) => {
            let member = tables::must(members::require(state, &id));
            if limits(&member, key)
                .is_some_and(|limits| is_over(&limits, tables::meta(state).time_ms.max(now_ms)))
                || credentials::has_key_ended(state, &member, key)
            {
                Reader::Anybody
            } else if !holds_office(state, &member, key) {
                Reader::Member(id)
            } else if member.roles.iter().any(|role| is_admin_role(role)) {
                Reader::Officer
            } else if rights::has_somewhere(state, &id, Permission::Read) {
                Reader::Staff(id)
            } else {
                Reader::Member(id)
            }
        }
        Some(Principal::Invitation(_)) | None => Reader::Anybody,
    }
}

/// Identifies the owner of `key`, and the roles that they can use with it.
///
/// # Errors
/// UNAUTH if the key is unknown or no longer valid.
pub fn caller(state: &dyn StateRead, key: &[u8]) -> Result<CallerReply, Refusal> {
    require_known(&reader(state, key))?;
    let principal = Principal::find(state, key);
    let mut caller = CallerReply {
        height: tables::meta(state).height,
        principal: principal
            .as_ref()
            .map(Principal::encode)
            .unwrap_or_default(),
        ..CallerReply::default()
    };
    let Some(Principal::Member(id)) = principal else {
        return Ok(caller);
    };
    let member = members::require(state, &id)?;
    caller.sign_in = Some(members::sign_in_state(state, &id));
    let usable = |mut roles: Vec<String>| {
        // Every role includes membership, and so does a record without any role.
        if roles != ["guest"] && !roles.iter().any(|role| role == "member") {
            roles.push("member".to_owned());
        }
        roles.retain(|role| holds_office(state, &member, key) || !is_admin_role(role));
        roles
    };
    if suspension::may_act(state, &member) {
        caller.roles = usable(member.roles.clone());
        let home = sites::people::home(state, &id);
        let rows = sites::query::roles_by_site(state, &id).into_iter();
        let row = |(site_id, roles): (SiteId, Vec<String>)| SiteMember {
            roles: usable(roles),
            home: site_id == home,
            site_id,
            member_id: id.clone(),
        };
        caller.sites = rows.map(row).collect();
    }
    caller.member = Some(member);
    Ok(caller)
}
