//! Decides whether a reader may see a record, from the record's audience and the reader's roles.

pub(crate) mod reader;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ApiKey, BusBody, MemberId, SiteId, VendChanged};

use crate::StateRead;
use crate::core::audience::{Among, Audience, Circle, Reader, Whose, audience_of};
use crate::core::records::RecordEvent;
use crate::identity::sites::{self, groups, people, rights};
use crate::identity::{machine_places, machine_records, responsibility};

/// Whether a reader may see a current record, given as the event that publishes it.
#[must_use]
pub fn sees(state: &dyn StateRead, reader: &Reader, topic: &str, event: &Event) -> bool {
    sees_at(state, reader, topic, event, u64::MAX)
}

/// Whether a reader may see an event of a block. That of a machine stays with the site at which it stood.
#[must_use]
pub fn sees_event(state: &dyn StateRead, reader: &Reader, body: &BusBody) -> bool {
    let sees = |event| sees_at(state, reader, &body.topic, event, body.time_ms);
    body.event.as_ref().is_some_and(sees)
}

/// The site to which an event about a machine belongs. A sale keeps the site at which it began.
fn site_of(state: &dyn StateRead, machine_id: &str, event: &Event, time_ms: u64) -> SiteId {
    let time_ms = match event {
        Event::Vend(VendChanged { vend: Some(vend) }) => machine_places::time_of(vend),
        _ => time_ms,
    };
    machine_places::site_at(state, &machine_id.into(), time_ms)
}

/// Whether an event is a sale that its machine made at another club. Whoever has the machine now has
/// its key too, so that key must not read it.
fn is_former_sale(state: &dyn StateRead, machine_id: &str, event: &Event, time_ms: u64) -> bool {
    let top = |site_id: SiteId| responsibility::top(state, &site_id).unwrap_or(site_id);
    matches!(event, Event::Vend(_) | Event::Sale(_)) && {
        let now = machine_records::find(state, &machine_id.into())
            .unwrap_or_default()
            .site;
        let then = site_of(state, machine_id, event, time_ms);
        then != now && top(then) != top(now)
    }
}

/// Whether an event is hidden even from the machine that its topic names.
#[must_use]
pub fn is_hidden_from_machine(state: &dyn StateRead, body: &BusBody) -> bool {
    let machine_id = body.topic.split('.').nth(1).unwrap_or_default();
    let is_hidden = |event| is_former_sale(state, machine_id, event, body.time_ms);
    body.event.as_ref().is_some_and(is_hidden)
}

fn sees_at(
    state: &dyn StateRead,
    reader: &Reader,
    topic: &str,
    event: &Event,
    time_ms: u64,
) -> bool {
    let machine_id = topic.split('.').nth(1).unwrap_or_default();
    let reads = |id: &MemberId, site: &SiteId| rights::has(state, id, site, Permission::Read);
    let tends = |id| reads(id, &site_of(state, machine_id, event, time_ms));
    match (reader, audience_of(topic)) {
        (Reader::Officer, _) | (_, Audience::Everybody) => true,
        (Reader::Machine(id), Audience::Machine | Audience::Sale(_) | Audience::Visitors(_))
            if id == machine_id =>
        {
            !is_former_sale(state, machine_id, event, time_ms)
        }
        (Reader::Program(key), _) => {
            key.reads(topic)
                && locations(state, topic, event, time_ms)
                    .iter()
                    .any(|at| reaches(state, key, at))
        }
        (_, Audience::Visitors(is_shown)) => is_shown(state, reader.member_id(), event),
        (Reader::Member(id), Audience::Member(whose) | Audience::Sale(whose)) => {
            includes(state, &whose(state, event), id)
        }
        (Reader::Staff(id), Audience::Machine) => tends(id),
        (Reader::Staff(id), Audience::Sale(whose)) => {
            includes(state, &whose(state, event), id) || tends(id)
        }
        (Reader::Staff(id), Audience::Member(whose)) => {
            let whose = whose(state, event);
            includes(state, &whose, id)
                || circle(state, whose, true)
                    .staff_of
                    .iter()
                    .any(|site| reads(id, site))
        }
        _ => false,
    }
}

/// Whether a site is one of an API key's, or lies below one.
pub(crate) fn reaches(state: &dyn StateRead, key: &ApiKey, site_id: &SiteId) -> bool {
    sites::lineage(state, site_id).any(|site| key.site_ids().any(|id| *id == site.id))
}

/// The id of the machine that a topic is about.
pub(crate) fn machine_in(topic: &str) -> Option<&str> {
    match audience_of(topic) {
        Audience::Machine | Audience::Sale(_) | Audience::Visitors(_) => topic.split('.').nth(1),
        _ => None,
    }
}

/// The sites whose business an event of this time is.
pub(crate) fn locations(
    state: &dyn StateRead,
    topic: &str,
    event: &Event,
    time_ms: u64,
) -> Vec<SiteId> {
    match (event, audience_of(topic), machine_in(topic)) {
        (Event::Site(it), ..) => it.site.iter().map(|site| site.id.clone()).collect(),
        (Event::Club(it), ..) => vec![it.site_id.clone()],
        (_, _, Some(id)) => vec![site_of(state, id, event, time_ms)],
        (_, Audience::Member(whose), _) => {
            let circle = circle(state, whose(state, event), true);
            [circle.staff_of, circle.people_of].concat()
        }
        _ => Vec::new(),
    }
}

/// Like [`sees`], for a lookup by id. Knowing the unguessable id gives access to a guest's record,
/// because guests have no other credential.
#[must_use]
pub fn finds(state: &dyn StateRead, reader: &Reader, topic: &str, event: &Event) -> bool {
    let guests = match audience_of(topic) {
        Audience::Member(whose) | Audience::Sale(whose) => whose(state, event) == Whose::Guests,
        _ => false,
    };
    guests || sees(state, reader, topic, event)
}

/// Whether a reader may see the row of a list that is published as this event.
pub(crate) fn shows(
    state: &dyn StateRead,
    reader: &Reader,
    to_record: impl FnOnce() -> RecordEvent,
) -> bool {
    *reader == Reader::Officer || {
        let record = to_record();
        sees(state, reader, &record.topic, &record.event)
    }
}

/// Whether a record is this member's own.
pub(crate) fn includes(state: &dyn StateRead, whose: &Whose, id: &MemberId) -> bool {
    match whose {
        Whose::Members(ids) => ids.contains(id),
        Whose::AtSite { member_id, .. } => member_id == id,
        Whose::Circle(circle) => is_in(state, circle, id),
        Whose::Guests => false,
    }
}

/// Whether a member belongs to a circle without being an officer.
pub(crate) fn is_in(state: &dyn StateRead, circle: &Circle, id: &MemberId) -> bool {
    let is_among = |among: &Among| {
        let is_named = among.member_ids.iter().any(|one| one == id);
        (is_named && rights::belongs(state, id, &among.site_id))
            || groups::of(state, id, &among.site_id).contains(&among.group)
    };
    circle.members.iter().any(|one| one == id)
        || (circle.people_of.iter()).any(|site| rights::belongs(state, id, site))
        || circle.among.as_ref().is_some_and(is_among)
}

/// Everybody who owns a record. `with_homes` adds the staff of their home sites.
pub(crate) fn circle(state: &dyn StateRead, whose: Whose, with_homes: bool) -> Circle {
    let (members, staff_of) = match whose {
        Whose::Members(ids) => {
            let homes = ids
                .iter()
                .filter(|_| with_homes)
                .map(|id| people::home(state, id))
                .collect();
            (ids, homes)
        }
        Whose::AtSite { member_id, site_id } => (vec![member_id], vec![site_id]),
        Whose::Circle(circle) => return circle,
        Whose::Guests => (Vec::new(), Vec::new()),
    };
    Circle {
        members,
        staff_of,
        ..Circle::default()
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Tab, TabChanged, TabView, Vend, VendChanged};

    use super::*;
    use crate::MemoryState;

    #[test]
    fn a_tab_is_shown_to_its_member_and_a_sale_to_buyer_and_machine() {
        let member = |id: &str| Reader::Member(id.into());
        let machine = |id: &str| Reader::Machine(id.into());
        let tab = Tab {
            member_id: "alice".into(),
            ..Tab::default()
        };
        let tab = Some(TabView {
            tab: Some(tab),
            ..TabView::default()
        });
        let tab = Event::Tab(TabChanged { tab });
        let state = MemoryState::default();
        let sees = |reader: &Reader, topic, event| sees(&state, reader, topic, event);
        assert!(sees(&member("alice"), "tab", &tab) && sees(&Reader::Officer, "tab", &tab));
        for other in [member("bob"), machine("m1"), Reader::Anybody] {
            assert!(!sees(&other, "tab", &tab), "{other:?}");
        }
        let sale = |member: &str, quoted_by: &str| {
            let vend = Some(Vend {
                member_id: member.into(),
                quoted_by: quoted_by.to_owned(),
                ..Vend::default()
            });
            Event::Vend(VendChanged { vend })
        };
        let hers = sale("alice", "node/1");
        assert!(sees(&member("alice"), "vend.m1", &hers) && sees(&machine("m1"), "vend.m1", &hers));
        assert!(!sees(&member("bob"), "vend.m1", &hers) && !sees(&machine("m"), "vend.m1", &hers));
        let by_alice = sale("", "member/alice");
        assert!(
            sees(&member("alice"), "vend.m1", &by_alice),
            "who asked for the price"
        );
        let guests = sale("", "machine/m1");
        for (reader, event) in [
            (Reader::Anybody, &by_alice),
            (Reader::Anybody, &guests),
            (member("alice"), &guests),
        ] {
            assert!(!sees(&reader, "vend.m1", event), "{reader:?}");
        }
        let found = |event| finds(&state, &Reader::Anybody, "vend.m1", event);
        assert!(found(&guests) && !found(&by_alice) && !found(&hers));
    }
}
