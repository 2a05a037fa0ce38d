//! An invitation ends with its maker's right to invite, and when the member whom it names leaves.

use dctrl_proto::credential::INVITATION;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Invitation, IssuedInvitation, MemberId, Refusal, Standing};

use crate::core::credential::Kind;
use crate::core::migration::Migration;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::credentials::{self, Maker};
use crate::identity::invitations::{self, issue};
use crate::identity::{club_records, sites};

pub(crate) static EXISTING: Migration = Migration {
    name: "invitation-grants",
    table: super::INVITATIONS,
    visit: |scope, key, value| follow(scope, &tables::decode(key, value)),
};

/// Keeps a record for as long as an invitation is open.
pub(super) fn follow(scope: &mut Scope<'_>, issued: &IssuedInvitation) {
    let Some(it) = issued.invitation.as_ref() else {
        return;
    };
    // A partner's guest gets such a link before their record is saved. It ends with their visit.
    let is_own = it.member_id == issued.made_by && it.site_id.is_empty();
    if issued.cancelled || issued.used >= it.uses || it.expires_at_ms <= scope.time_ms() {
        credentials::forget(scope, INVITATION, &issued.id);
    } else if !is_own {
        let role = credentials::by_role(&it.site_id, &issued.made_by, issue::permission(it));
        let it = credentials::about(scope, role, &it.member_id);
        credentials::adopt(scope, INVITATION, &issued.id, it);
    }
}

/// Adds the key with which an invitation has just been made.
pub(super) fn record_maker(scope: &mut Scope<'_>, id: &str, maker: &Maker) {
    if scope.has(Change::Credentials)
        && let Some(it) = credentials::find(scope, INVITATION, id)
    {
        credentials::record(scope, INVITATION, id, maker, it);
    }
}

/// Who stands behind what an invitation gives.
pub(super) fn maker(scope: &Scope<'_>, issued: &IssuedInvitation) -> Maker {
    let record = credentials::find(scope, INVITATION, &issued.id).unwrap_or_default();
    Maker {
        id: issued.made_by.clone(),
        origin: record.origin(),
        key: record.key,
    }
}

pub(crate) static KIND: Kind = Kind {
    name: INVITATION,
    end: |scope, it| {
        if let Ok(mut issued) = invitations::find(scope, &it.id) {
            issued.cancelled = true;
            invitations::save(scope, issued);
        }
    },
    ..Kind::DEFAULT
};

/// Keeps a banned member from getting roles back with a link that is still going round.
pub(super) fn require_unbanned(
    view: &View<'_>,
    invitation: &Invitation,
    id: &MemberId,
) -> Result<(), Refusal> {
    let is_banned = invitation.roles != ["guest"]
        && sites::lineage(view.state, &invitation.site_id).any(|site| {
            club_records::present_or_former(view.state, id, &site.id)
                .is_some_and(|one| one.standing() == Standing::Banned)
        });
    ensure(!is_banned, || denied(reason!("membership.banned")))
}
