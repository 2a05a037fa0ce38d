//! Finds the person that a row refers to, among the members and the earlier rows.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{MemberId, Membership, PersonalDetails, SiteId};

use super::name_key;

/// How many people with the same name are compared by date of birth.
const NAMESAKES_MAX: usize = 50;

#[derive(Clone, Default)]
pub(super) struct Entry {
    pub(super) membership: Membership,
    pub(super) details: PersonalDetails,
    /// The line of the row that refers to this person, if one does.
    pub(super) line: Option<usize>,
}

#[derive(Default)]
pub(super) struct Directory {
    by_id: BTreeMap<MemberId, Entry>,
    by_number: BTreeMap<String, MemberId>,
    by_name: BTreeMap<String, BTreeSet<MemberId>>,
    /// The highest number at the end of a member id.
    last: u64,
    /// The joining dates of former members whose personal data was erased.
    pub(super) erased: BTreeSet<String>,
}

/// Normalises a member number, because spreadsheets drop leading zeros.
fn number(text: &str) -> String {
    text.trim_start_matches('0').to_lowercase()
}

/// Compares two values. Returns `None` if either is empty.
fn agree(entry: &str, other: &str) -> Option<bool> {
    (!entry.is_empty() && !other.is_empty()).then(|| entry.eq_ignore_ascii_case(other))
}

impl Directory {
    pub(super) fn add(&mut self, entry: Entry) {
        let id = entry.membership.member_id.clone();
        let count = id
            .rsplit('-')
            .next()
            .and_then(|end| end.parse::<u16>().ok());
        self.last = self.last.max(count.unwrap_or_default().into());
        if entry.membership.standing().has_ended() && entry.details == PersonalDetails::default() {
            self.erased.insert(entry.membership.joined_on.clone());
        }
        if !entry.details.number.is_empty() {
            self.by_number
                .insert(number(&entry.details.number), id.clone());
        }
        self.by_name
            .entry(name_key(&entry.details.name))
            .or_default()
            .insert(id.clone());
        self.by_id.insert(id, entry);
    }

    pub(super) fn count(&self) -> usize {
        self.by_id.len()
    }

    /// Makes the next free id. It reveals nothing about the person, because ids are never erased.
    pub(super) fn fresh_id(&self, site_id: &SiteId) -> MemberId {
        format!("{site_id:.24}-{}", self.last + 1).into()
    }

    fn with_name(&self, name: &str) -> impl Iterator<Item = &Entry> + use<'_> {
        self.by_name
            .get(&name_key(name))
            .into_iter()
            .flatten()
            .take(NAMESAKES_MAX)
            .map(|id| &self.by_id[id])
    }

    /// Finds a person by id, by member number, or by a name that nobody else has.
    pub(super) fn named(&self, text: &str) -> Option<&Entry> {
        let by_number = || self.by_number.get(&number(text)).map(|id| &self.by_id[id]);
        self.by_id.get(text).or_else(by_number).or_else(|| {
            self.with_name(text)
                .next()
                .filter(|_| self.with_name(text).count() == 1)
        })
    }

    /// Finds the person in a row. A doubtful match is an error, because a wrong guess would bill
    /// somebody twice or overwrite another member.
    pub(super) fn find(&self, id: &str, row: &PersonalDetails) -> Result<Option<&Entry>, String> {
        if !id.is_empty() {
            return Ok(self.by_id.get(id));
        }
        if let Some(id) = self
            .by_number
            .get(&number(&row.number))
            .filter(|_| !row.number.is_empty())
        {
            let it = &self.by_id[id].details;
            let fits = name_key(&it.name) == name_key(&row.name)
                || agree(&it.born_on, &row.born_on).or(agree(&it.mail, &row.mail)) == Some(true);
            return if fits {
                Ok(self.by_id.get(id))
            } else {
                Err(t!(
                    "directory-number-is-that-of",
                    id = id,
                    number = row.number,
                    name = it.name
                ))
            };
        }
        let mut doubt = None;
        for entry in self.with_name(&row.name) {
            let it = &entry.details;
            match (
                agree(&it.born_on, &row.born_on),
                agree(&it.mail, &row.mail),
                agree(&it.number, &row.number),
            ) {
                (Some(false), ..) | (None, Some(false) | None, Some(false)) => {}
                (None, Some(false), _) => doubt = Some(&entry.membership.member_id),
                _ => return Ok(Some(entry)),
            }
        }
        doubt.map_or(Ok(None), |id| {
            Err(t!("directory-has-this-name-and", id = id))
        })
    }
}
