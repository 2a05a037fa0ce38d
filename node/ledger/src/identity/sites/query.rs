//! Where a member has roles, and which machines stand there, without a walk over all sites.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::{Machine, MachineId, MemberId, Site, SiteId};

use crate::StateRead;
use crate::core::cache::{Cached, Grouped, Groups};
use crate::identity::machine_records;
use crate::identity::sites::{keys, people};

/// A member's roles at each site where they have any, including those inherited from above.
pub(crate) fn roles_by_site(
    state: &dyn StateRead,
    member_id: &MemberId,
) -> BTreeMap<SiteId, Vec<String>> {
    let tree = SitesByParent::of(state);
    let mut all: BTreeMap<SiteId, Vec<String>> = BTreeMap::new();
    for row in people::usable(state, member_id) {
        let mut open = vec![row.site_id.as_str()];
        while let Some(site_id) = open.pop() {
            open.extend(tree.ids(site_id).map(String::as_str));
            let roles = all.entry(site_id.into()).or_default();
            roles.extend_from_slice(&row.roles);
            roles.sort();
            roles.dedup();
        }
    }
    all
}

/// The sites at which a member's roles give a permission, by id.
pub(crate) fn permitting(
    state: &dyn StateRead,
    member_id: &MemberId,
    permission: Permission,
) -> Vec<SiteId> {
    let all = roles_by_site(state, member_id).into_iter();
    let permitting = all.filter(|(_, roles)| permits(roles, permission));
    permitting.map(|(site_id, _)| site_id).collect()
}

/// The ids of the machines at these very sites.
pub(crate) fn machine_ids(state: &dyn StateRead, site_ids: &[SiteId]) -> BTreeSet<MachineId> {
    let index = MachinesBySite::of(state);
    site_ids
        .iter()
        .flat_map(|id| index.ids(id))
        .map(|id| id.as_str().into())
        .collect()
}

/// The locations that machines name and that are not sites.
pub(crate) fn unowned_places(state: &dyn StateRead) -> Vec<SiteId> {
    let (sites, machines) = (SitesByParent::of(state), MachinesBySite::of(state));
    machines
        .groups()
        .filter(|location| !sites.contains(location))
        .map(|id| id.as_str().into())
        .collect()
}

type SitesByParent = Groups<Site>;

impl Grouped for Site {
    const TABLE: &'static [u8] = keys::SITES;

    fn group(self) -> String {
        self.parent.into()
    }
}

type MachinesBySite = Groups<Machine>;

impl Grouped for Machine {
    const TABLE: &'static [u8] = machine_records::MACHINES;

    fn group(self) -> String {
        self.site.into()
    }
}
