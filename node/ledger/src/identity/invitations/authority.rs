//! An invitation ends with its maker's right to invite, and when the member whom it names leaves.

use dctrl_proto::v1::{Invitation, IssuedInvitation, MemberId, Refusal, Standing};

use crate::core::migration::Migration;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::grants::{self, Grant, INVITATION};
use crate::identity::invitations::{self, issue};
use crate::identity::{club_records, sites};

pub(crate) static EXISTING: Migration = Migration {
    name: "invitation-grants",
    table: super::INVITATIONS,
    visit: |scope, key, value| follow(scope, &tables::decode(key, value)),
};

/// Keeps a grant for as long as an invitation is open.
pub(super) fn follow(scope: &mut Scope<'_>, issued: &IssuedInvitation) {
    let Some(it) = issued.invitation.as_ref() else {
        return;
    };
    // A partner's guest gets such a link before their record is saved. It ends with their visit.
    let is_own = it.member_id == issued.made_by && it.site_id.is_empty();
    if issued.cancelled || issued.used >= it.uses || it.expires_at_ms <= scope.time_ms() {
        grants::forget(scope, INVITATION, &issued.id);
    } else if !is_own {
        let grant = Grant::by_member(&it.site_id, &issued.made_by, issue::permission(it))
            .about(scope, &it.member_id);
        grants::adopt(scope, INVITATION, &issued.id, &grant);
    }
}

pub(crate) fn end(scope: &mut Scope<'_>, kind: &str, id: &str) {
    if kind == INVITATION
        && let Ok(mut issued) = invitations::find(scope, id)
    {
        issued.cancelled = true;
        invitations::save(scope, issued);
    }
}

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
