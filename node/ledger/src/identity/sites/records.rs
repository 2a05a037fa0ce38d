//! The events that publish the current records of sites and roles.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Site, SiteChanged, SiteMember, SiteMemberChanged};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::identity::sites::{self, keys, rights};

pub(super) const SITES: Source = Source {
    number: 16,
    topic: "site",
    audience: Audience::Visitors(|state, member_id, event| match event {
        // Once a site is removed, we cannot tell whether it was below a private one.
        Event::Site(SiteChanged {
            site: Some(site), ..
        }) => match sites::find(state, &site.id) {
            Some(_) => rights::is_shown(state, member_id, &site.id),
            None => !site.private && site.parent.is_empty(),
        },
        _ => false,
    }),
    table: keys::SITES,
    record: |_, key, value| Some(site(tables::decode(key, value), false)),
    ..Source::DEFAULT
};

pub(super) const ROLES: Source = Source {
    number: 17,
    topic: "role",
    audience: Audience::Member(|_, event| match event {
        Event::Role(SiteMemberChanged { member: Some(row) }) => Whose::AtSite {
            member_id: row.member_id.clone(),
            site_id: row.site_id.clone(),
        },
        _ => Whose::Members(Vec::new()),
    }),
    table: keys::ROLES,
    record: |_, key, value| Some(roles(tables::decode(key, value))),
    data_copy: DataCopy::IfNamed,
    ..Source::DEFAULT
};

pub(super) fn site(site: Site, removed: bool) -> RecordEvent {
    let site = Some(site);
    RecordEvent::new("site", Event::Site(SiteChanged { site, removed }))
}

pub(crate) fn roles(member: SiteMember) -> RecordEvent {
    let member = Some(member);
    RecordEvent::new("role", Event::Role(SiteMemberChanged { member }))
}
