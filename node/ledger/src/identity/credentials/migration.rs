//! Puts the email addresses that staff have changed under protocol version 3 on their clubs' lists.

use dctrl_proto::credential::ADDRESS;
use dctrl_proto::v1::{Credential, CredentialOrigin, Doubt, KeyOrigin, MemberId};

use super::{reviews, waiting};
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::persons::addresses;
use crate::identity::{club_records, members};

const ADDRESSES: &[u8] = b"grant/address/";

fn from_staff(id: &MemberId, before: Credential) -> Credential {
    Credential {
        kind: ADDRESS.to_owned(),
        id: id.to_string(),
        member_id: id.clone(),
        by_id: before.issuer_id.clone(),
        origin: CredentialOrigin::Staff.into(),
        // The day is not known, and counts as long ago.
        made_ms: 1,
        was_in_club: false,
        had_role: false,
        ..before
    }
}

pub(super) static CHANGED_ADDRESSES: Migration = Migration {
    name: "changed-addresses",
    table: ADDRESSES,
    visit: |scope, key, _| {
        let id = String::from_utf8_lossy(&key[ADDRESSES.len()..]);
        let Some(before) = super::find(scope, ADDRESS, &id).filter(|it| it.made_ms == 0) else {
            return;
        };
        let mut it = from_staff(&id.as_ref().into(), before);
        if it.doubt() == Doubt::None {
            it.set_doubt(Doubt::Changed);
        }
        super::save(scope, &it);
        demote_keys(scope, &it.member_id);
        reviews::review(scope, &it.name());
    },
};

/// Those that the address has signed in, which rest on its maker.
fn demote_keys(scope: &mut Scope<'_>, id: &MemberId) {
    let before = tables::must(members::require(scope, id));
    let mut member = before.clone();
    for key in member.keys.iter_mut().filter(|it| it.is_everyday()) {
        let record = super::find(scope, super::EVERYDAY_KEY, &hex::encode(&key.key));
        if record.is_some_and(|it| !it.issuer_id.is_empty()) {
            key.set_origin(KeyOrigin::Staff);
        }
    }
    if member != before {
        members::save(scope, member);
    }
}

/// These no longer sign anybody in, but have still got email.
pub(super) static DISTRUSTED_ADDRESSES: Migration = Migration {
    name: "distrusted-addresses",
    table: addresses::CLUBS,
    visit: |scope, key, value| {
        let id: MemberId =
            (String::from_utf8_lossy(&key[addresses::CLUBS.len()..]).as_ref()).into();
        let runs = club_records::membership(scope, &id).is_ok_and(|it| it.standing().runs());
        if tables::decode::<String>(key, value) == addresses::NOBODY
            && runs
            && super::find(scope, ADDRESS, &id).is_none()
        {
            let at_club = Credential {
                site_id: club_records::site_of(scope, &id),
                ..Credential::default()
            };
            waiting::begin(scope, from_staff(&id, at_club), Doubt::Role);
        }
    },
};
