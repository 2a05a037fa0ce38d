//! Ends a membership against the club's will, and the offices of members who were banned before
//! a ban ended those.

use dctrl_proto::v1::{MemberId, Membership, SiteId, Standing};

use crate::StateRead;
use crate::club::contracts;
use crate::club::dues::{File, money, status};
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::people;

pub(super) static BANNED_OFFICERS: Migration = Migration {
    name: "banned-officers",
    table: club_records::MEMBERSHIPS,
    visit: |scope, key, value| {
        let one: Membership = tables::decode(key, value);
        if one.standing() == Standing::Banned {
            people::end_offices(scope, &one.site_id, &one.member_id);
        }
    },
};

/// If the member's club is at a site that they leave, the membership ends today and owes nothing.
pub(crate) fn release(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    is_left: impl Fn(&dyn StateRead, &SiteId) -> bool,
) {
    let found = club_records::membership(scope, member_id).ok();
    let Some(membership) = found.filter(|one| is_left(scope, &one.site_id)) else {
        return;
    };
    let (mut file, cause) = (
        File::open(scope, membership),
        "The operators have decided so.",
    );
    for mut invoice in std::mem::take(&mut file.open) {
        money::waive(scope, &mut invoice, cause);
    }
    if !file.membership.standing().has_ended() {
        status::enter(scope, &mut file.membership, Standing::Left, cause);
        file.membership.last_on = file.today.to_string();
    }
    file.membership.released = true;
    contracts::membership::ban(scope, member_id, &file.club.site_id, file.today);
    file.close(scope);
}
