//! Who a row is: somebody of the club, of an earlier row, or nobody so far.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{Membership, PersonalDetails};

use crate::clubs;

/// Namesakes that can be told apart by their dates of birth.
const NAMESAKES_MAX: usize = 50;

#[derive(Clone, Default)]
pub(super) struct Somebody {
    pub(super) membership: Membership,
    pub(super) details: PersonalDetails,
    /// Of the row that has named them.
    pub(super) line: Option<usize>,
}

#[derive(Default)]
pub(super) struct Known {
    by_id: BTreeMap<String, Somebody>,
    by_number: BTreeMap<String, String>,
    by_name: BTreeMap<String, BTreeSet<String>>,
    /// The highest number with which an id ends.
    last: u64,
    /// The days on which those have joined who have left no details.
    pub(super) erased: BTreeSet<String>,
}

/// Spreadsheets drop leading zeros.
fn number(text: &str) -> String {
    text.trim_start_matches('0').to_lowercase()
}

/// Whether both are given, and then whether they are equal.
fn agree(one: &str, other: &str) -> Option<bool> {
    (!one.is_empty() && !other.is_empty()).then(|| one.eq_ignore_ascii_case(other))
}

impl Known {
    pub(super) fn add(&mut self, one: Somebody) {
        let id = one.membership.member_id.clone();
        let count = id
            .rsplit('-')
            .next()
            .and_then(|end| end.parse::<u16>().ok());
        self.last = self.last.max(count.unwrap_or_default().into());
        if one.membership.standing().has_ended() && one.details == PersonalDetails::default() {
            self.erased.insert(one.membership.joined_on.clone());
        }
        if !one.details.number.is_empty() {
            self.by_number
                .insert(number(&one.details.number), id.clone());
        }
        self.by_name
            .entry(clubs::name_key(&one.details.name))
            .or_default()
            .insert(id.clone());
        self.by_id.insert(id, one);
    }

    pub(super) fn count(&self) -> usize {
        self.by_id.len()
    }

    /// It tells nothing of the person: ids stay in the books.
    pub(super) fn fresh_id(&self, site_id: &str) -> String {
        format!("{site_id:.24}-{}", self.last + 1)
    }

    fn called(&self, name: &str) -> impl Iterator<Item = &Somebody> + use<'_> {
        self.by_name
            .get(&clubs::name_key(name))
            .into_iter()
            .flatten()
            .take(NAMESAKES_MAX)
            .map(|id| &self.by_id[id])
    }

    /// By id, number, or a name that only one has.
    pub(super) fn named(&self, text: &str) -> Option<&Somebody> {
        let by_number = || self.by_number.get(&number(text)).map(|id| &self.by_id[id]);
        self.by_id.get(text).or_else(by_number).or_else(|| {
            self.called(text)
                .next()
                .filter(|_| self.called(text).count() == 1)
        })
    }

    /// Nobody is guessed: a wrong guess would bill somebody twice, or overwrite another one.
    pub(super) fn find(
        &self,
        id: &str,
        row: &PersonalDetails,
    ) -> Result<Option<&Somebody>, String> {
        if !id.is_empty() {
            return Ok(self.by_id.get(id));
        }
        if let Some(id) = self
            .by_number
            .get(&number(&row.number))
            .filter(|_| !row.number.is_empty())
        {
            let it = &self.by_id[id].details;
            let fits = clubs::name_key(&it.name) == clubs::name_key(&row.name)
                || agree(&it.born_on, &row.born_on).or(agree(&it.mail, &row.mail)) == Some(true);
            return if fits {
                Ok(self.by_id.get(id))
            } else {
                Err(format!(
                    "The number {} is that of {} ({id}).",
                    row.number, it.name
                ))
            };
        }
        let mut doubt = None;
        for one in self.called(&row.name) {
            let it = &one.details;
            match (
                agree(&it.born_on, &row.born_on),
                agree(&it.mail, &row.mail),
                agree(&it.number, &row.number),
            ) {
                (Some(false), ..) | (None, Some(false) | None, Some(false)) => {}
                (None, Some(false), _) => doubt = Some(&one.membership.member_id),
                _ => return Ok(Some(one)),
            }
        }
        doubt.map_or(Ok(None), |id| {
            Err(format!(
                "{id} has this name and another address: say in a column member_id who is meant."
            ))
        })
    }
}
