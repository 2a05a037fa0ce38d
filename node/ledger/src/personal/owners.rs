//! Says whose the rows of the large tables are, so that a node can keep an index of them.
//!
//! With that index, a member's [copy of their data](super::personal_data) reads only their own rows.
//! It may list too many, because each row is checked again.

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{BusBody, JournalEntry, MemberId, PaymentChanged};

use crate::StateRead;
use crate::club::reports::log::LOG;
use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, sources};
use crate::core::tables;
use crate::money::{books, vend_records};

/// A row's key, and one of its owners: a member's id, or the key of a sale.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Owned {
    /// What it is looked up by.
    pub owner: Vec<u8>,
    /// The row's key in the state.
    pub key: Vec<u8>,
}

/// An index of all that [`of_event`] and [`of_row`] have returned for a state.
pub trait OwnerIndex {
    /// The keys of an owner's rows.
    fn keys(&self, owner: &[u8]) -> Vec<Vec<u8>>;
}

/// The indexed tables that have no events. Each new row has a higher key than all before it.
pub const APPENDED: [&[u8]; 2] = [books::keys::JOURNAL, LOG];

/// The topics of the indexed tables that have events.
#[must_use]
pub fn topics() -> Vec<String> {
    let indexed = sources().filter(|it| matches!(it.data_copy, DataCopy::Indexed(_)));
    indexed.map(|it| it.topic.to_owned()).collect()
}

fn owned(owners: impl IntoIterator<Item = MemberId>, key: &[u8]) -> Vec<Owned> {
    let owners = owners.into_iter().filter(|id| !id.is_empty());
    Vec::from_iter(owners.map(|id| Owned {
        owner: id.as_bytes().to_vec(),
        key: key.to_vec(),
    }))
}

/// The entries for the row that an event publishes.
#[must_use]
pub fn of_event(state: &dyn StateRead, event: &Event) -> Vec<Owned> {
    let found = sources().find_map(|source| match (source.data_copy, source.audience) {
        (DataCopy::Indexed(key), Audience::Member(whose) | Audience::Sale(whose)) => {
            Some((key(event)?, whose))
        }
        _ => None,
    });
    let Some((key, whose)) = found else {
        return Vec::new();
    };
    // A sale gets another owner when its claim is redeemed, and its payments do not change then.
    if let Event::Payment(PaymentChanged { payment: Some(it) }) = event
        && !it.vend_id.is_empty()
    {
        let owner = vend_records::key(&it.vend_id);
        return vec![Owned { owner, key }];
    }
    match whose(state, event) {
        Whose::Members(ids) => owned(ids, &key),
        Whose::AtSite { member_id, .. } => owned([member_id], &key),
        Whose::Circle(_) | Whose::Guests => Vec::new(),
    }
}

/// The entries for a row of one of the [`APPENDED`] tables.
#[must_use]
pub fn of_row(key: &[u8], value: &[u8]) -> Vec<Owned> {
    if key.starts_with(books::keys::JOURNAL) {
        return owned(account_holders(&tables::decode(key, value)), key);
    }
    match tables::decode::<BusBody>(key, value).event {
        Some(Event::Membership(it)) => owned([it.member_id], key),
        _ => Vec::new(),
    }
}

/// The members to whose accounts an entry posts.
pub(super) fn account_holders(entry: &JournalEntry) -> BTreeSet<MemberId> {
    const KINDS: [&str; 4] = [
        books::TABS,
        books::DUES_CREDIT,
        books::DUES_OWED,
        books::SHARES,
    ];
    let holder = |account: &str| {
        KINDS
            .iter()
            .find_map(|kind| Some(account.strip_prefix(kind)?.into()))
    };
    BTreeSet::from_iter(entry.postings.iter().filter_map(|it| holder(&it.account)))
}

/// Reads the rows of the indexed tables that may be one member's.
pub(super) struct OwnRows<'s> {
    state: &'s dyn StateRead,
    /// `None` without an index.
    keys: Option<BTreeSet<Vec<u8>>>,
}

impl<'s> OwnRows<'s> {
    pub(super) fn new(
        state: &'s dyn StateRead,
        index: Option<&dyn OwnerIndex>,
        member_id: &MemberId,
    ) -> Self {
        let keys = index.map(|index| {
            let own = index.keys(member_id.as_bytes());
            let sales = own.iter().filter(|it| it.starts_with(vend_records::VENDS));
            let payments = Vec::from_iter(sales.flat_map(|sale| index.keys(sale)));
            own.into_iter().chain(payments).collect()
        });
        Self { state, keys }
    }

    /// Those of a table, ascending. Without an index, these are all its rows.
    pub(super) fn of(&self, table: &'s [u8]) -> Box<dyn Iterator<Item = (Vec<u8>, Vec<u8>)> + '_> {
        let Some(keys) = &self.keys else {
            return Box::new(tables::walk(self.state, table));
        };
        let keys = keys.range(table.to_vec()..);
        let keys = keys.take_while(move |key| key.starts_with(table));
        Box::new(keys.filter_map(|key| Some((key.clone(), self.state.get(key)?))))
    }
}
