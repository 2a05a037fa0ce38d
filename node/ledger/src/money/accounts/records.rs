//! The events that publish site accounts, their terms and their entries.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{AccountTerms, SiteAccount, SiteEntry};

use super::keys;
use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::identity::sites::rights;

pub(super) const TERMS: Source = Source {
    number: 44,
    topic: "account-terms",
    audience: Audience::Visitors(
        |state, member_id, event| matches!(event, Event::AccountTerms(it) if rights::is_shown(state, member_id, &it.site_id)),
    ),
    table: keys::TERMS,
    record: |_, key, value| Some(terms(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(super) const ACCOUNTS: Source = Source {
    number: 45,
    topic: "account",
    audience: Audience::Member(whose),
    table: keys::ACCOUNTS,
    record: |_, key, value| Some(account(tables::decode(key, value))),
    data_copy: DataCopy::IfNamed,
    ..Source::DEFAULT
};

pub(super) const ENTRIES: Source = Source {
    number: 46,
    topic: "site-entry",
    audience: Audience::Member(whose),
    table: keys::ENTRIES,
    record: |_, key, value| Some(entry(tables::decode(key, value))),
    data_copy: DataCopy::Indexed(|event| match event {
        Event::SiteEntry(it) => Some(keys::entry(&it.site_id, it.number)),
        _ => None,
    }),
    ..Source::DEFAULT
};

fn whose(_: &dyn StateRead, event: &Event) -> Whose {
    match event {
        Event::Account(SiteAccount {
            member_id, site_id, ..
        })
        | Event::SiteEntry(SiteEntry {
            member_id, site_id, ..
        }) => Whose::AtSite {
            member_id: member_id.clone(),
            site_id: site_id.clone(),
        },
        _ => Whose::Members(Vec::new()),
    }
}

pub(super) fn terms(terms: AccountTerms) -> RecordEvent {
    RecordEvent::new("account-terms", Event::AccountTerms(terms))
}

pub(super) fn account(account: SiteAccount) -> RecordEvent {
    RecordEvent::new("account", Event::Account(account))
}

pub(super) fn entry(entry: SiteEntry) -> RecordEvent {
    RecordEvent::new("site-entry", Event::SiteEntry(entry))
}
