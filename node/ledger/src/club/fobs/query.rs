//! Reads of fobs.

use dctrl_proto::v1::{Door, Fob, FobList, ListFobsRequest, MachineId, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::club::clubs::query::require_site_reader;
use crate::club::doors::{self, Entrance};
use crate::club::fobs::{self, keys};
use crate::core::audience::{self, Reader};
use crate::core::cache::{Cached, Grouped, Groups};
use crate::core::page::PAGE_ROWS_MAX;
use crate::core::refuse::{ensure, invalid};
use crate::core::{ids, tables};
use crate::identity::machine_records;
use crate::identity::sites::{self, people};

/// The fobs of a member or site. A fob's last use is shown only to its owner and to readers with
/// read access at that door.
///
/// # Errors
/// UNAUTH or DENIED without read access to the site or the member's home site; INVALID.
pub fn fobs(
    state: &dyn StateRead,
    reader: &Reader,
    request: &ListFobsRequest,
) -> Result<FobList, Refusal> {
    audience::require_known(reader)?;
    let ListFobsRequest {
        member_id,
        site_id,
        after,
    } = request;
    ensure(member_id.is_empty() != site_id.is_empty(), || {
        invalid("member_id", reason!("fob.whose"))
    })?;
    let is_own = reader.member_id() == Some(member_id);
    let shows = |machine_id: &MachineId| is_own || reads_at(state, reader, machine_id);
    let mut list = FobList {
        height: tables::meta(state).height,
        ..FobList::default()
    };
    if site_id.is_empty() {
        ids::id("member_id", member_id)?;
        if !is_own {
            require_site_reader(state, reader, &people::home(state, member_id))?;
        }
        list.fobs = fobs::of(state, member_id);
        list.fobs.sort_by_key(|fob| (fob.revoked, fob.added_ms));
        list.fobs.truncate(PAGE_ROWS_MAX);
        list.doors = doors_near(state, member_id)
            .into_iter()
            .filter_map(|one| {
                let own = one
                    .for_member(state, member_id)
                    .ok()?
                    .among(&one.door.hours);
                Some(Door {
                    by_phone: one.door.by_phone,
                    hours: own.cloned().map(doors::lists::without_group).collect(),
                    ..machine_records::public_door(one.door)
                })
            })
            .filter(|door| shows(&door.machine_id))
            .collect();
    } else {
        ids::id("site_id", site_id)?;
        require_site_reader(state, reader, site_id)?;
        let after = hex::decode(after).map_err(|_| invalid("after", reason!("page.after")))?;
        let rows = state.scan(
            &keys::of_site(site_id, &[]),
            Some(&keys::of_site(site_id, &after)),
            PAGE_ROWS_MAX,
        );
        list.fobs = rows
            .iter()
            .map(|(_, id)| tables::must(fobs::find(state, id)))
            .collect();
        list.next = rows
            .get(PAGE_ROWS_MAX - 1)
            .map(|(_, id)| hex::encode(id))
            .unwrap_or_default();
    }
    for fob in &mut list.fobs {
        fob.last.take_if(|last| !shows(&last.machine_id));
    }
    Ok(list)
}

fn reads_at(state: &dyn StateRead, reader: &Reader, machine_id: &MachineId) -> bool {
    machine_records::find(state, machine_id)
        .is_ok_and(|one| require_site_reader(state, reader, &one.site).is_ok())
}

/// The fobs that a site has given to a member, for somebody who may read at that site.
pub(crate) fn given_to(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
    member_id: &MemberId,
) -> Vec<Fob> {
    let mut all = fobs::of(state, member_id);
    all.retain(|fob| fob.site_id == site_id);
    for fob in &mut all {
        fob.last
            .take_if(|last| !reads_at(state, reader, &last.machine_id));
    }
    all
}

/// The doors at the sites where a member has a role: no other door opens for them.
fn doors_near(state: &dyn StateRead, member_id: &MemberId) -> Vec<Entrance> {
    let site_ids: Vec<SiteId> = sites::query::roles_by_site(state, member_id)
        .into_keys()
        .collect();
    let (ids, all) = (
        sites::query::machine_ids(state, &site_ids),
        Doors::of(state),
    );
    let own = ids.iter().filter(|id| all.contains(id));
    own.map(|id| tables::must(doors::entrance(state, id)))
        .collect()
}

/// All doors are in one group.
type Doors = Groups<Door>;

impl Grouped for Door {
    const TABLE: &'static [u8] = machine_records::DOORS;

    fn group(self) -> String {
        String::new()
    }
}
