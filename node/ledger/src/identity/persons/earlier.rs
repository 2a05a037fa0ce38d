//! Keeps a version of a member's details for as long as something needs it, and announces the changes
//! that an impostor would make.

use dctrl_proto::v1::{EarlierDetails, MemberId, Person, SealedDetails};

use crate::core::credential::{Announcement, Recipients};
use crate::core::scope::Scope;
use crate::identity::{club_records, persons};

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

/// Tells the old address and the board if the next details replace the email address or the IBAN.
/// Older programs have written no digests, and for those only the signer's list says what has `changed`.
/// An enrolment has no such list.
pub(super) fn announce(
    scope: &mut Scope<'_>,
    before: &Person,
    next: &SealedDetails,
    changed: Option<&[String]>,
) {
    let Some(old) = &before.details else {
        return;
    };
    let differs = |field: &str, old: &[u8], new: &[u8]| match old.is_empty() {
        true => changed.into_iter().flatten().any(|it| it == field),
        false => old != new,
    };
    let has_new_address = old.has_mail && differs("mail", &old.mail_digest, &next.mail_digest);
    // An import may add the first IBAN of a whole club.
    let is_imported = changed.is_none() && old.iban_digest == SealedDetails::NO_IBAN;
    let has_new_iban = !is_imported && differs("iban", &old.iban_digest, &next.iban_digest);
    let topic = match (has_new_address, has_new_iban) {
        (false, false) => return,
        (true, false) => "address",
        (false, true) => "iban",
        (true, true) => "address-and-iban",
    };
    let (id, site_id) = (
        &before.member_id,
        &club_records::site_of(scope, &before.member_id),
    );
    for (to, per_day) in [
        (Recipients::FormerAddress(id), EMAILS_TO_MEMBER_MAX),
        (Recipients::Board, EMAILS_TO_BOARD_MAX),
    ] {
        let announcement = Announcement {
            topic,
            id,
            site_id,
            to,
            per_day,
        };
        announcement.send(scope);
    }
}
