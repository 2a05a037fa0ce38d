//! An everyday key lasts only while whoever issued it has a say over the member.

use dctrl_proto::credential::{ADDRESS, EVERYDAY_KEY};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Credential, CredentialOrigin, Doubt, KeyIssue, KeyOrigin, Member, MemberId, MemberKey, Refusal,
    SiteId,
};

use crate::core::caller::{Caller, Principal};
use crate::core::credential::Kind;
use crate::core::migration::Migration;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::credentials::{self, Maker, devices};
use crate::identity::persons::{self, addresses};
use crate::identity::{club_records, members, nodes};

/// What a new key rests on.
fn conditions(view: &View<'_>, caller: &Caller, site_id: &SiteId, issue: &KeyIssue) -> Credential {
    let address = credentials::find(view.state, ADDRESS, &issue.member_id);
    let mut it = match (&caller.member, address.filter(addresses::is_from_staff)) {
        (Some(helper), _) => credentials::by_role(site_id, &helper.id, Permission::Invite),
        // The link has gone to an address for which only staff vouch.
        (None, Some(address)) => Credential {
            site_id: address.site_id,
            issuer_id: address.issuer_id,
            permission: address.permission,
            ..Credential::default()
        },
        (None, None) => Credential {
            site_id: site_id.clone(),
            origin: CredentialOrigin::Email.into(),
            ..Credential::default()
        },
    };
    if caller.member.is_none() {
        it.seats = vec![caller.node()];
    }
    if it.origin() != CredentialOrigin::Email {
        it.set_origin(CredentialOrigin::Staff);
    }
    (it.kind, it.until_ms) = (EVERYDAY_KEY.to_owned(), issue.until_ms);
    credentials::about(view.state, it, &issue.member_id)
}

/// The origin of a key that an email link gives, unless nobody stands behind the address.
pub(super) fn of_link(
    view: &View<'_>,
    caller: &Caller,
    issue: &KeyIssue,
) -> Result<KeyOrigin, Refusal> {
    if !view.has(Change::Credentials) {
        return Ok(KeyOrigin::Email);
    }
    let (state, id) = (view.state, &issue.member_id);
    let it = conditions(view, caller, &club_records::site_of(state, id), issue);
    let is_from_staff = it.origin() == CredentialOrigin::Staff;
    let is_backed = || {
        let doubt = credentials::find(state, ADDRESS, id)
            .unwrap_or_default()
            .doubt();
        matches!(doubt, Doubt::None | Doubt::Changed) && credentials::would_count(state, &it)
    };
    ensure(
        !persons::person(state, id).is_mail_stopped && (!is_from_staff || is_backed()),
        || precond(reason!("sign_in.unconfirmed")),
    )?;
    Ok(if is_from_staff {
        KeyOrigin::Staff
    } else {
        KeyOrigin::Email
    })
}

/// Records who vouches for a new key.
pub(super) fn record(scope: &mut Scope<'_>, caller: &Caller, site_id: &SiteId, issue: &KeyIssue) {
    let it = conditions(&scope.view(), caller, site_id, issue);
    credentials::record(
        scope,
        EVERYDAY_KEY,
        &hex::encode(&issue.key),
        &Maker::of(caller),
        it,
    );
}

pub(super) static KIND: Kind = Kind {
    name: EVERYDAY_KEY,
    end: |scope, it| {
        let key = hex::decode(&it.id).expect("a key was written in hexadecimal");
        revoke(scope, &key, it.doubt() == Doubt::Device);
    },
    ..Kind::DEFAULT
};

fn revoke(scope: &mut Scope<'_>, key: &[u8], is_lost: bool) {
    if let Some(Principal::Member(id)) = Principal::find(scope, key) {
        let mut member = tables::must(members::require(scope, &id));
        member
            .keys
            .retain(|one| one.key != key || !one.is_everyday());
        match is_lost {
            true => devices::save_after_loss(scope, member, &[]),
            false => members::save(scope, member),
        }
    }
}

pub(in crate::club) static EXISTING: Migration = Migration {
    name: "everyday-key-grants",
    table: members::keys::MEMBERS,
    visit: |scope, key, value| {
        let member: Member = tables::decode(key, value);
        for key in member.keys.iter().filter(|one| one.is_everyday()) {
            let id = hex::encode(&key.key);
            if credentials::find(scope, EVERYDAY_KEY, &id).is_none() {
                match presumed(scope, &member.id, key) {
                    Some(it) => credentials::adopt(scope, EVERYDAY_KEY, &id, it),
                    None => revoke(scope, &key.key, false),
                }
            }
        }
    },
};

/// Older versions did not record a key's issuer. A key from an email link is taken to rest on all
/// present custodians, unless a node has been removed since or the member's club may have changed.
fn presumed(scope: &Scope<'_>, member_id: &MemberId, key: &MemberKey) -> Option<Credential> {
    let club = club_records::find(scope, &club_records::site_of(scope, member_id))?;
    let issued_on = club.clocks().day(key.since_ms).to_string();
    let has_moved = club_records::membership(scope, member_id)
        .is_ok_and(|one| one.standing().has_ended() || one.joined_on > issued_on);
    let removal_ms = tables::read(scope, nodes::former::LAST_REMOVAL).unwrap_or(0);
    let mut named = nodes::names(scope);
    named.retain(|_, name| club.keepers.contains(name));
    let it = Credential {
        site_id: club.site_id.clone(),
        seats: named.into_keys().collect(),
        ..Credential::default()
    };
    (key.origin() == KeyOrigin::Email && !has_moved && key.since_ms > removal_ms)
        .then(|| credentials::about(scope, it, member_id))
}
