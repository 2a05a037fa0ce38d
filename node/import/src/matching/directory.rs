//! Finds the person that a row refers to, among the members and the earlier rows.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{
    Club, MemberId, Membership, MembershipTerms, MembershipView, PersonalDetails, SiteId, Standing,
};

use super::{Effect, details, members::Skipped, name_key};
use crate::{members::Row, words::shown};

/// How many people with the same name are compared.
const NAMESAKES_MAX: usize = 50;
/// As in the ledger.
const FAMILY_MAX: usize = 20;

#[derive(Clone, Default)]
pub(super) struct Entry {
    pub(super) membership: Membership,
    pub(super) details: PersonalDetails,
    /// The line of the row that refers to this person, if one does.
    pub(super) line: Option<usize>,
}

impl Entry {
    /// The same member on other terms, or gone if there are none.
    pub(super) fn of(one: &Membership, terms: Option<MembershipTerms>) -> Self {
        let standing = terms.as_ref().map_or(Standing::Left, |_| Standing::Active);
        Self {
            membership: Membership {
                standing: standing.into(),
                terms,
                ..one.clone()
            },
            ..Self::default()
        }
    }

    /// Whether the import that added them was undone. An applicant who was turned down never joined
    /// either, but has details that no import wrote.
    pub(super) fn is_struck(&self) -> bool {
        self.membership.is_merged()
            || self.membership.standing() == Standing::Left
                && self.membership.joined_on.is_empty()
                && (self.details.name.is_empty() || !self.details.before_import.is_empty())
    }
}

#[derive(Default)]
pub(super) struct Directory {
    by_id: BTreeMap<MemberId, Entry>,
    by_number: BTreeMap<String, MemberId>,
    by_name: BTreeMap<String, BTreeSet<MemberId>>,
    families: BTreeMap<MemberId, BTreeSet<MemberId>>,
    /// By email address, and by each value of the club's own fields, in lower case.
    by_alias: BTreeMap<String, BTreeSet<MemberId>>,
    /// The numbers and names of all rows. Who has a row of their own is not meant by another.
    listed: BTreeSet<(String, String)>,
    /// The highest number at the end of a member id.
    last: u64,
    /// The joining dates of former members whose personal data was erased.
    pub(super) erased: BTreeSet<String>,
}

/// How a row compares with somebody of the same name.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    Other,
    Doubtful,
    /// Only the name is the same, but nothing would be overwritten.
    Compatible,
    Same,
}

/// Normalises a member number, because spreadsheets drop leading zeros.
fn number(text: &str) -> String {
    let rest = text.trim_start_matches('0');
    if rest.is_empty() && !text.is_empty() {
        "0".into()
    } else {
        rest.to_lowercase()
    }
}

/// Compares two values. Returns `None` if either is empty.
fn agree(entry: &str, other: &str) -> Option<bool> {
    (!entry.is_empty() && !other.is_empty()).then(|| entry.eq_ignore_ascii_case(other))
}

fn doubt(entry: &Entry) -> Skipped {
    let (id, name) = (&entry.membership.member_id, &entry.details.name);
    (
        Effect::Unclear,
        t!("directory-may-be", id = id, name = name),
    )
}

impl Directory {
    pub(super) fn of<'v>(present: impl IntoIterator<Item = &'v MembershipView>) -> Self {
        let mut directory = Self::default();
        for view in present {
            directory.add(Entry {
                membership: view.membership.clone().unwrap_or_default(),
                details: view.details.clone().unwrap_or_default(),
                line: None,
            });
        }
        directory
    }

    /// Takes note of all rows before the first is planned.
    pub(super) fn expect(&mut self, rows: &[Row]) {
        for row in rows {
            self.reserve(&row.id);
            self.listed
                .insert((number(&row.number), name_key(&row.name)));
        }
    }

    fn reserve(&mut self, id: &str) {
        let count = id
            .rsplit_once('-')
            .and_then(|(_, end)| end.parse::<u16>().ok());
        self.last = self.last.max(count.unwrap_or_default().into());
    }

    pub(super) fn add(&mut self, entry: Entry) {
        let (one, id) = (&entry.membership, entry.membership.member_id.clone());
        self.reserve(&id);
        if let Some(old) = self.by_id.get(&id) {
            if let Some(family) = self.families.get_mut(old.membership.payer_id()) {
                family.remove(&id);
            }
            if self.by_number.get(&number(&old.details.number)) == Some(&id) {
                self.by_number.remove(&number(&old.details.number));
            }
        }
        if one.standing().runs() && !one.payer_id().is_empty() {
            self.families
                .entry(one.payer_id().clone())
                .or_default()
                .insert(id.clone());
        }
        if !entry.is_struck() {
            if one.standing().has_ended() && entry.details == PersonalDetails::default() {
                self.erased.insert(one.joined_on.clone());
            }
            let values = entry.details.values.iter().map(|it| &it.value);
            for alias in values
                .chain([&entry.details.mail])
                .filter(|it| !it.is_empty())
            {
                self.by_alias
                    .entry(alias.to_lowercase())
                    .or_default()
                    .insert(id.clone());
            }
            if !entry.details.number.is_empty() {
                self.by_number
                    .insert(number(&entry.details.number), id.clone());
            }
            if !entry.details.name.is_empty() {
                self.by_name
                    .entry(name_key(&entry.details.name))
                    .or_default()
                    .insert(id.clone());
            }
        }
        self.by_id.insert(id, entry);
    }

    pub(super) fn count(&self) -> usize {
        self.by_id.len()
    }

    pub(super) fn has(&self, id: &str) -> bool {
        self.by_id.contains_key(id)
    }

    /// Makes the next free id. It reveals nothing about the person, because ids are never erased.
    pub(super) fn fresh_id(&self, site_id: &SiteId) -> MemberId {
        format!("{site_id:.24}-{}", self.last + 1).into()
    }

    fn with_name(&self, name: &str) -> impl Iterator<Item = &Entry> + use<'_> {
        let ids = self.by_name.get(&name_key(name)).into_iter().flatten();
        ids.take(NAMESAKES_MAX).map(|id| &self.by_id[id])
    }

    fn with_number(&self, text: &str) -> Option<&Entry> {
        self.by_number.get(&number(text)).map(|id| &self.by_id[id])
    }

    /// Finds a person by id, by member number, or by a name that nobody else has.
    pub(super) fn named(&self, text: &str) -> Option<&Entry> {
        let by_name = || {
            self.with_name(text)
                .next()
                .filter(|_| self.with_name(text).count() == 1)
        };
        self.by_id
            .get(text)
            .or_else(|| self.with_number(text))
            .or_else(by_name)
    }

    /// The one person who has the name, the email address or the nickname of an account at a bar.
    pub(super) fn holder(&self, row: &Row) -> Result<Option<&Entry>, Skipped> {
        let found = [
            self.by_name.get(&name_key(&row.name)),
            self.by_alias.get(&row.mail.to_lowercase()),
            self.by_alias.get(&row.name.to_lowercase()),
        ];
        let ids = BTreeSet::from_iter(
            found
                .into_iter()
                .flatten()
                .filter(|ids| ids.len() == 1)
                .flatten(),
        );
        match Vec::from_iter(ids.into_iter().map(|id| &self.by_id[id]))[..] {
            [] => Ok(None),
            [only] => Ok(Some(only)),
            [one, other, ..] => Err((
                Effect::Unclear,
                t!(
                    "move-in-account-doubtful",
                    one = one.details.name,
                    other = other.details.name
                ),
            )),
        }
    }

    pub(super) fn pays_for_others(&self, id: &MemberId) -> bool {
        self.families
            .get(id)
            .is_some_and(|family| !family.is_empty())
    }

    /// Refuses the terms that the ledger would refuse.
    pub(super) fn require_terms(
        &self,
        club: &Club,
        id: &MemberId,
        terms: &MembershipTerms,
    ) -> Result<(), String> {
        let payer_id = &terms.payer_id;
        let payer = self.by_id.get(payer_id).map(|payer| &payer.membership);
        let can_pay = payer.is_some_and(|it| it.standing().runs() && it.payer_id().is_empty());
        let family = self.families.get(payer_id);
        Err(if payer_id.is_empty() {
            if club.plan(&terms.plan_id).is_some() {
                return Ok(());
            }
            t!("members-club-has-no-plan", name = shown(&terms.plan_id))
        } else if !can_pay || payer_id == id {
            t!("members-is-not-one-member", payer = shown(payer_id))
        } else if self.pays_for_others(id) {
            t!("directory-pays-for-others")
        } else if family.is_some_and(|all| all.len() >= FAMILY_MAX && !all.contains(id)) {
            t!("directory-family-is-full", most = FAMILY_MAX)
        } else {
            return Ok(());
        })
    }

    /// Finds the person in a row. A doubtful match is an error, because a wrong guess would bill
    /// somebody twice or overwrite another member.
    pub(super) fn find(&self, id: &str, row: &PersonalDetails) -> Result<Option<&Entry>, Skipped> {
        let numbered = self.with_number(&row.number);
        let taken = |entry: &Entry| {
            let (id, name) = (&entry.membership.member_id, &entry.details.name);
            let why = t!(
                "directory-number-is-that-of",
                id = id,
                number = row.number,
                name = name
            );
            (entry.line.map_or(Effect::Unclear, |_| Effect::Cannot), why)
        };
        if let Some(entry) = self.by_id.get(id) {
            // The export of another federation can have the same ids for other people.
            let it = &entry.details;
            let (old, new) = (name_key(&it.name), name_key(&row.name));
            let old_words = BTreeSet::from_iter(old.split(' '));
            let is_akin = new.split(' ').any(|word| old_words.contains(word));
            let born = agree(&it.born_on, &row.born_on);
            let fits = agree(&old, &new) != Some(false)
                || born.unwrap_or(is_akin || agree(&it.mail, &row.mail) == Some(true));
            let why = || t!("directory-id-is-that-of", id = id, name = it.name);
            return (fits || entry.is_struck())
                .then_some(Some(entry))
                .ok_or_else(|| (Effect::Unclear, why()));
        }
        if !id.is_empty() {
            let is_twin = |it: &&Entry| it.line.is_none() && self.like(it, row) == Likeness::Same;
            return self
                .with_name(&row.name)
                .find(is_twin)
                .map_or(Ok(None), |it| Err(doubt(it)));
        }
        if let Some(entry) = numbered {
            // Numbers shift, and a family shares its surname, its mail and even a birthday.
            let it = &entry.details;
            let has_mail = |it: &Entry| agree(&it.details.mail, &row.mail) == Some(true);
            let is_named = agree(&name_key(&it.name), &name_key(&row.name));
            let fits = is_named.unwrap_or_else(|| agree(&it.mail, &row.mail) != Some(false))
                && agree(&it.born_on, &row.born_on) != Some(false)
                && (agree(&it.mail, &row.mail) != Some(false)
                    || !self.with_name(&row.name).any(has_mail));
            return if fits {
                Ok(Some(entry))
            } else {
                Err(taken(entry))
            };
        }
        let mut all = Vec::from_iter(self.with_name(&row.name).map(|it| (self.like(it, row), it)));
        all.sort_by(|one, other| other.0.cmp(&one.0));
        match all[..] {
            [] | [(Likeness::Other, _), ..] => Ok(None),
            [(Likeness::Same, it), (Likeness::Same, _), ..] => Err(doubt(it)),
            [(Likeness::Same, it), ..]
            | [(Likeness::Compatible, it)]
            | [(Likeness::Compatible, it), (Likeness::Other, _), ..] => Ok(Some(it)),
            [(_, it), ..] => Err(doubt(it)),
        }
    }

    fn like(&self, entry: &Entry, row: &PersonalDetails) -> Likeness {
        let it = &entry.details;
        let (born, mail) = (agree(&it.born_on, &row.born_on), agree(&it.mail, &row.mail));
        let numbers = agree(&number(&it.number), &number(&row.number));
        let is_listed = || {
            self.listed
                .contains(&(number(&it.number), name_key(&it.name)))
        };
        let shares = [
            (&it.iban, &row.iban),
            (&it.phone, &row.phone),
            (&it.address, &row.address),
        ]
        .iter()
        .any(|(old, new)| agree(old, new) == Some(true));
        let overwrites = || {
            let merged = details::merged(row, it, &mut Vec::new());
            details::replaced(&merged, it).any(|(name, old)| name != "name" && !old.is_empty())
        };
        match (born, mail, numbers) {
            (Some(true), ..) => Likeness::Same,
            // Father and son, or a corrected birthday.
            (Some(false), Some(true), None) if entry.line.is_none() => Likeness::Doubtful,
            (Some(false), ..) | (_, Some(false), Some(false)) => Likeness::Other,
            (_, _, Some(false)) if is_listed() => Likeness::Other,
            (_, _, Some(false)) | (_, Some(false), _) => Likeness::Doubtful,
            (_, Some(true), _) | (_, _, Some(true)) => Likeness::Same,
            _ if shares || !overwrites() => Likeness::Compatible,
            _ => Likeness::Doubtful,
        }
    }
}
