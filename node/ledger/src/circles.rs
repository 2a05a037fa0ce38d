//! Audiences as names that an index can look up. A record is filed under its circles, and a reader
//! [`sees`](crate::audience::sees) it exactly if they are in one of them. The exception is a machine that
//! has moved: the staff of all its sites are in its circle, but each sees only their own sales.

use dctrl_proto::site::Permission;
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, SiteId};

use crate::StateRead;
use crate::community::tasks;
use crate::core::audience::{Audience, Reader, Whose, audience_of};
use crate::identity::sites::{self, groups, rights};
use crate::identity::{machine_places, visibility};

const EVERYBODY: &str = "all";
const OFFICERS: &str = "officers";

/// The circles of some groups and members at a site.
fn among(site_id: &SiteId, groups: Vec<String>, member_ids: Vec<MemberId>) -> Vec<String> {
    // A circle's name has only the characters of an id.
    let plain =
        |group: String| Encrypted::parse(&group).map_or(group, |it| hex::encode(it.commitment));
    let all = named('g', groups.into_iter().map(plain)).chain(named('n', member_ids));
    all.map(|circle| format!("{circle}_{site_id}")).collect()
}

fn named(kind: char, ids: impl IntoIterator<Item: AsRef<str>>) -> impl Iterator<Item = String> {
    ids.into_iter()
        .filter(|id| !id.as_ref().is_empty())
        .map(move |id| {
            let id = id.as_ref();
            format!("{kind}-{id}")
        })
}

/// The circles that may see an event. For a `Visitors` audience, only the officers' is returned.
#[must_use]
pub fn of_record(state: &dyn StateRead, topic: &str, event: &Event) -> Vec<String> {
    // A list is a circle itself, so that sharing it files nothing anew.
    if let Event::Promise(it) = event {
        return named('l', [it.list_id.clone()])
            .chain([OFFICERS.to_owned()])
            .collect();
    }
    let machine = topic.split('.').nth(1).map(str::to_owned);
    let (whose, machine) = match audience_of(topic) {
        Audience::Everybody => return vec![EVERYBODY.to_owned()],
        Audience::Member(whose) => (whose(state, event), None),
        Audience::Sale(whose) => (whose(state, event), machine),
        Audience::Machine => (Whose::Guests, machine),
        Audience::Visitors(_) | Audience::Officers => (Whose::Guests, None),
    };
    let mut circle = visibility::circle(state, whose, machine.is_none());
    circle
        .staff_of
        .retain(|id| sites::find(state, id).is_some());
    let mut all: Vec<String> = named('m', circle.members)
        .chain(named('s', circle.staff_of))
        .chain(named('p', circle.people_of))
        .chain(
            circle
                .among
                .into_iter()
                .flat_map(|it| among(&it.site_id, vec![it.group], it.member_ids)),
        )
        .chain(named('v', machine))
        .chain([OFFICERS.to_owned()])
        .collect();
    all.sort();
    all.dedup();
    all
}

/// The circles that a reader currently belongs to.
#[must_use]
pub fn of_reader(state: &dyn StateRead, reader: &Reader) -> Vec<String> {
    let mut all = vec![EVERYBODY.to_owned()];
    match reader {
        Reader::Anybody | Reader::Program(_) => {}
        Reader::Officer => all.push(OFFICERS.to_owned()),
        Reader::Machine(id) => all.extend(named('v', [id.clone()])),
        Reader::Member(id) | Reader::Staff(id) => {
            let with = |permission| -> Vec<SiteId> {
                let mut all = sites::query::permitting(state, id, permission);
                all.retain(|site| rights::has_while_active(state, id, site, permission));
                all
            };
            let mut own = with(Permission::Tab);
            own.retain(|site| rights::belongs(state, id, site));
            all.extend(named('m', [id.clone()]).chain(named('p', own.clone())));
            for site in own {
                all.extend(among(&site, groups::of(state, id, &site), vec![id.clone()]));
            }
            all.extend(named('l', tasks::query::ids_of(state, id)));
            if matches!(reader, Reader::Staff(_)) {
                let read = with(Permission::Read);
                all.extend(named('v', machine_places::machines_ever_at(state, &read)));
                all.extend(named('s', read));
            }
        }
    }
    all
}
