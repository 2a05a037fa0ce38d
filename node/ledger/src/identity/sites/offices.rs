//! Who has given a member an admin role, so that the club can take it back with the giver's own.

use dctrl_proto::credential::ROLE;
use dctrl_proto::protocol_version::Change;
use dctrl_proto::site::{Permission, is_admin_role};
use dctrl_proto::v1::{Credential, MemberId, SiteId, SiteMember};

use crate::StateRead;
use crate::core::credential::{Fate, Kind};
use crate::core::scope::Scope;
use crate::identity::credentials::{self, Maker};
use crate::identity::sites::people;

/// A club needs its board, so a role never stops by itself.
pub(crate) static KIND: Kind = Kind {
    name: ROLE,
    fate: Fate::Stays,
    end: |scope, it| people::save(scope, reduced(scope, it)),
    may_end: |view, _, it| {
        let row = reduced(view.state, it);
        people::require_fit(view, &row)?;
        people::require_keeps_responsible(view, &row)
    },
    is_gone: |state, it| {
        let row = people::find(state, &it.site_id, &it.member_id);
        !row.roles.contains(&it.label)
    },
    ..Kind::DEFAULT
};

fn reduced(state: &dyn StateRead, it: &Credential) -> SiteMember {
    let mut row = people::find(state, &it.site_id, &it.member_id);
    row.roles.retain(|role| *role != it.label);
    row
}

/// Call it before saving the row.
pub(crate) fn record(scope: &mut Scope<'_>, row: &SiteMember, maker: &Maker) {
    if !scope.has(Change::Credentials) || maker.id == row.member_id {
        return;
    }
    let before = people::find(scope, &row.site_id, &row.member_id).roles;
    for role in &row.roles {
        if is_admin_role(role) && !before.contains(role) {
            let it = Credential {
                member_id: row.member_id.clone(),
                label: role.clone(),
                ..credentials::by_role(&row.site_id, &maker.id, Permission::People)
            };
            credentials::record(scope, ROLE, &id(row, role), maker, it);
        }
    }
}

fn id(row: &SiteMember, role: &str) -> String {
    format!("{}/{}/{role}", row.site_id, row.member_id)
}

/// The records of a member's roles at this very site.
pub(crate) fn records(
    state: &dyn StateRead,
    site_id: &SiteId,
    member_id: &MemberId,
) -> impl Iterator<Item = Credential> {
    let row = people::find(state, site_id, member_id);
    let roles = row.roles.clone().into_iter();
    roles.filter_map(move |role| credentials::find(state, ROLE, &id(&row, &role)))
}
