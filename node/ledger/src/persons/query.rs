//! What a keeper asks.

use std::collections::BTreeMap;

use dctrl_proto::v1::{DataKeeper, Person};

use super::{CHANGED, PERSONS, keepers};
pub use super::{keepers::keeper, person};
use crate::core::tables;
use crate::{StateRead, clubs};

/// The height of the last block that gave keepers something to do.
#[must_use]
pub fn persons_changed(state: &dyn StateRead) -> u64 {
    tables::read(state, CHANGED).unwrap_or_default()
}

/// Everybody of whom there is or was personal data, with the keepers that are to have their key
/// and have not.
#[must_use]
pub fn persons(state: &dyn StateRead) -> Vec<(Person, Vec<DataKeeper>)> {
    let mut by_site = BTreeMap::new();
    let with_lacking = |person: Person| {
        let named = by_site
            .entry(clubs::site_of(state, &person.member_id))
            .or_insert_with(|| keepers::of_member(state, &person.member_id));
        let lacking = keepers::lacking(named, &person);
        (person, lacking)
    };
    tables::rows(state, PERSONS).map(with_lacking).collect()
}
