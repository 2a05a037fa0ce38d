//! Some of a site's members by one name: a role there, or a group of its club.

use dctrl_proto::site::ROLES;
use dctrl_proto::v1::{MemberId, SiteId, SiteMember};

use crate::StateRead;
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::{self, keys, people, rights};

pub(crate) fn is_role(group: &str) -> bool {
    ROLES.iter().any(|(role, _)| *role == group)
}

/// Those that a member is in. A club's group that is named like a role is none.
pub(crate) fn of(state: &dyn StateRead, member_id: &MemberId, site_id: &SiteId) -> Vec<String> {
    if !rights::belongs(state, member_id, site_id) {
        return Vec::new();
    }
    let mut all = rights::roles(state, member_id, site_id);
    if let Ok(own) = club_records::membership(state, member_id)
        && own.site_id == site_id
        && own.standing().runs()
    {
        all.extend(own.groups().iter().filter(|group| !is_role(group)).cloned());
    }
    all
}

/// Whether anybody is in it.
pub(crate) fn has_members(state: &dyn StateRead, site_id: &SiteId, group: &str) -> bool {
    let is_in = |row: SiteMember| {
        of(state, &row.member_id, site_id)
            .iter()
            .any(|one| one == group)
    };
    sites::lineage(state, site_id).any(|site| {
        // Most members have this role, so the walk ends at once. A club's groups have no index.
        if group == "member" || !is_role(group) {
            return tables::rows(state, &keys::roles(&site.id, &MemberId::NONE)).any(is_in);
        }
        let holders = people::in_role(state, &site.id, group, usize::MAX);
        holders.into_iter().any(is_in)
    })
}
