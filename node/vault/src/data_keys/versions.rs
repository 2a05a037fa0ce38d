//! The member's version of their details, and the club's.

use dctrl_auth::sealed::{self, Key};
use dctrl_proto::v1::{Person, PersonalDetails};

use super::{DataKeys, from_hex};
use crate::Unsealed;

/// Details exactly as they were sealed.
#[derive(Debug)]
pub struct Versions {
    /// The last one.
    pub present: PersonalDetails,
    /// If the member has written that: the club's last one, if there is any.
    pub club: Option<PersonalDetails>,
}

impl DataKeys {
    /// The version that the club wrote before the member changed their details to `own`.
    pub(super) fn club_version(
        &self,
        person: &Person,
        own: &PersonalDetails,
    ) -> Option<(Key, PersonalDetails)> {
        let id = &person.member_id;
        let carried = own.club_key.as_slice().try_into().ok().map(Key::new);
        let kept = [
            self.club_keys.get(id),
            self.members.get(id).map(|(_, key)| key),
        ];
        let mut keys = kept
            .into_iter()
            .flatten()
            .filter_map(from_hex)
            .chain(carried);
        keys.find_map(|key| sealed::open(id, &person.club_sealed, &key).map(|opened| (key, opened)))
    }

    /// The details as they count: only the club's word makes a mandate or a member number.
    pub(super) fn confirmed(&self, person: &Person, reader: &str) -> Option<PersonalDetails> {
        let (_, key, own) = self.open(person)?;
        let (key, club) = match person.is_unconfirmed {
            true => self.club_version(person, &own).unwrap_or_default(),
            false => (key, own.clone()),
        };
        let mut details = own.confirmed_by(&club);
        let needs_key = reader.strip_prefix("member/") == Some(person.member_id.as_str())
            && details != details.clone().confirmed_by(&PersonalDetails::default());
        details.club_key = if needs_key { key.to_vec() } else { Vec::new() };
        details.earlier = self.earlier(person).map(|(.., it)| it).collect();
        Some(details)
    }
}

impl Unsealed {
    /// Opens details so that the node can seal them anew. This is not audited, because nobody reads
    /// them. `None` unless this vault opens every version.
    #[must_use]
    pub fn versions(&self, person: &Person) -> Option<Versions> {
        let keys = &self.contents().data_keys;
        let (_, key, _) = keys.open(person)?;
        let present = sealed::open(&person.member_id, &person.details.as_ref()?.sealed, &key)?;
        let club = match person.club_sealed.is_empty() {
            true => None,
            false => Some(keys.club_version(person, &present)?.1),
        };
        Some(Versions { present, club })
    }
}
