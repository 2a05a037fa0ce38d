//! What a data custodian asks.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{DataKeeper, Person};

use super::{CHANGED, PERSONS, custodians};
use crate::StateRead;
use crate::core::keys::text;
use crate::core::tables;
use crate::identity::texts::{self, query::KeyCustody};
use crate::identity::{club_records, sites};

pub use super::{consent::sends_email_to, custodians::custodian, person};

/// The height of the last block that gave data custodians something to do.
#[must_use]
pub fn persons_changed(state: &dyn StateRead) -> u64 {
    tables::read(state, CHANGED).unwrap_or_default()
}

/// Everybody who has or had personal data, each with the custodians that still need their key.
#[must_use]
pub fn persons(state: &dyn StateRead) -> Vec<(Person, Vec<DataKeeper>)> {
    with_lacking(state, tables::rows(state, PERSONS))
}

/// Marks the state that a data custodian last processed.
#[derive(Clone, Debug)]
pub struct PersonsSeen {
    height: u64,
    changed: u64,
    text_custody_changed: u64,
    custodians: Vec<DataKeeper>,
}

/// The changes that a data custodian has yet to process.
#[derive(Clone, Debug)]
pub struct PersonChanges {
    /// As in [`persons`].
    pub persons: Vec<(Person, Vec<DataKeeper>)>,
    /// By [`TextOwner::name`](dctrl_proto::v1::TextOwner::name): all text keys of that owner.
    pub text_keys: BTreeMap<String, Vec<KeyCustody>>,
    /// Whether unchanged persons are left out.
    pub is_partial: bool,
    /// The value to pass to the next call, once these changes are processed.
    pub seen: PersonsSeen,
}

/// The part of [`persons`] that may have changed since `before`. That is everybody the first time,
/// when a custodian has changed, and when the node no longer knows which rows have.
#[must_use]
pub fn person_changes(state: &dyn StateRead, before: Option<PersonsSeen>) -> PersonChanges {
    let now = PersonsSeen {
        height: tables::meta(state).height,
        changed: persons_changed(state),
        text_custody_changed: texts::query::text_custody_changed(state),
        custodians: custodians::of_club(state, None),
    };
    let before = before.filter(|before| {
        (&before.custodians, before.text_custody_changed)
            == (&now.custodians, now.text_custody_changed)
    });
    let ids = before
        .as_ref()
        .and_then(|before| changed_owners(state, before.height));
    let (ids, seen) = match (ids, before) {
        (None, Some(before)) if before.changed == now.changed => (Some(BTreeSet::new()), before),
        (ids, _) => (ids, now),
    };
    let persons = match &ids {
        Some(ids) => with_lacking(
            state,
            ids.iter()
                .filter_map(|id| tables::read(state, &text(PERSONS, id))),
        ),
        None => persons(state),
    };
    PersonChanges {
        persons,
        text_keys: texts::query::custody(state, ids.as_ref()),
        is_partial: ids.is_some(),
        seen,
    }
}

/// The members whose personal data, text keys, club or home may have changed since a height, and
/// the sites whose text keys have.
fn changed_owners(state: &dyn StateRead, since: u64) -> Option<BTreeSet<String>> {
    let (cache, height) = state.cache()?;
    let mut ids = BTreeSet::new();
    for table in [
        PERSONS,
        texts::KEYS,
        club_records::MEMBERSHIPS,
        sites::keys::MEMBERSHIPS,
    ] {
        for key in cache.changed(table, since, height)? {
            let id = key[table.len()..].split(|byte| *byte == b'/').next()?;
            ids.insert(String::from_utf8_lossy(id).into_owned());
        }
    }
    Some(ids)
}

fn with_lacking(
    state: &dyn StateRead,
    persons: impl Iterator<Item = Person>,
) -> Vec<(Person, Vec<DataKeeper>)> {
    let mut by_site = BTreeMap::new();
    let with_lacking = |person: Person| {
        let named = by_site
            .entry(club_records::site_of(state, &person.member_id))
            .or_insert_with_key(|site_id| {
                custodians::trusted(state, club_records::find(state, site_id).as_ref())
            });
        let mut lacking = named.clone();
        let earlier = || person.earlier.iter().flat_map(|it| &it.details);
        lacking.retain(|it| {
            !custodians::holds(it, custodians::wraps(&person))
                || earlier().any(|details| !custodians::holds(it, &details.wraps))
        });
        (person, lacking)
    };
    persons.map(with_lacking).collect()
}
