//! Keeps a version of a member's details for as long as something needs it, and announces the changes
//! that an impostor would make.

use dctrl_proto::v1::{EarlierDetails, MemberId, Person, SealedDetails, SiteId};

use crate::core::credential::{Announcement, Recipients};
use crate::core::scope::Scope;
use crate::identity::persons::{self, Writer};

/// The oldest ones stay, so that nobody can push out the one that counts.
const VERSIONS_MAX: usize = 24;
const EMAILS_TO_MEMBER_MAX: u64 = 5;
/// For a whole club, because an import can change hundreds.
const EMAILS_TO_BOARD_MAX: u64 = 10;

/// Keeps the present version for the claim or email with this id. Returns its number, if there is room.
pub(crate) fn keep(scope: &mut Scope<'_>, member_id: &MemberId, id: &str) -> Option<u64> {
    let mut person = persons::person(scope, member_id);
    let (version, details) = (person.version, Some(person.details.clone()?));
    if person.earlier.last().is_none_or(|it| it.version != version) {
        if person.earlier.len() >= VERSIONS_MAX {
            return None;
        }
        person.earlier.push(EarlierDetails {
            version,
            details,
            needed_by: Vec::new(),
        });
    }
    person.earlier.last_mut()?.needed_by.push(id.to_owned());
    persons::save(scope, &person);
    Some(version)
}

/// Undoes [`keep`]. The data custodians then destroy the key of a version that nothing needs.
pub(crate) fn release(scope: &mut Scope<'_>, member_id: &MemberId, id: &str) {
    let before = persons::person(scope, member_id);
    let mut person = before.clone();
    person.earlier.retain_mut(|it| {
        it.needed_by.retain(|other| other != id);
        !it.needed_by.is_empty()
    });
    if person != before {
        persons::save(scope, &person);
    }
}

/// What the next details replace, of those things that an impostor would change.
#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub(super) struct Changes {
    address: bool,
    iban: bool,
    pub(super) guardian: bool,
    /// Somebody else may have changed the last two, but there are no digests to compare.
    is_unknown: bool,
    is_own: bool,
}

impl Changes {
    /// Older programs have written fewer digests, and for those only the writer's list says what has changed.
    pub(super) fn of(before: &Person, next: &SealedDetails, writer: &Writer<'_>) -> Self {
        let Some(old) = &before.details else {
            return Self::default();
        };
        let differs = |field: &str, old: &[u8], new: &[u8]| match old.is_empty() {
            true => writer.changed.into_iter().flatten().any(|it| it == field),
            false => old != new,
        };
        // An import may add the first IBAN of a whole club.
        let is_imported = writer.changed.is_none() && old.iban_digest == SealedDetails::ABSENT;
        let is_own = writer.maker.id == before.member_id;
        Self {
            address: old.has_mail
                && (!next.has_mail || differs("mail", &old.mail_digest, &next.mail_digest)),
            iban: !is_imported && differs("iban", &old.iban_digest, &next.iban_digest),
            guardian: differs("guardian_mail", &old.guardian_digest, &next.guardian_digest),
            is_unknown: !is_own
                && !old.mail_digest.is_empty()
                && old.iban_digest.is_empty()
                && [&next.iban_digest, &next.guardian_digest] != [SealedDetails::ABSENT; 2],
            is_own,
        }
    }

    /// Tells the old address and the board.
    pub(super) fn announce(&self, scope: &mut Scope<'_>, id: &MemberId, site_id: &SiteId) {
        let topic = match (self.address, self.iban) {
            (true, true) => Some("address-and-iban"),
            (true, false) => Some("address"),
            (false, true) => Some("iban"),
            (false, false) => None,
        };
        let guardian = (self.guardian && !self.address).then_some("guardian");
        // Members cannot use up the emails about what staff have done.
        let board_max = if self.is_own { 1 } else { EMAILS_TO_BOARD_MAX };
        let mut send = |topic, to, per_day| {
            let announcement = Announcement {
                topic,
                id,
                site_id,
                to,
                per_day,
            };
            announcement.send(scope);
        };
        for topic in topic.into_iter().chain(guardian) {
            send(topic, Recipients::FormerAddress(id), EMAILS_TO_MEMBER_MAX);
            send(topic, Recipients::Board, board_max);
        }
        if self.is_unknown && topic.or(guardian).is_none() {
            send("saved", Recipients::FormerAddress(id), 1);
        }
    }
}
