//! Finds out for whom an action's texts are, and refuses a ciphertext that was made for another place.
//!
//! Whoever has a node has every ciphertext. Pasted into a newsletter or a product's name, one would
//! be decrypted for its readers, and could reach the paster by email or webhook.

use dctrl_proto::action::{Description, Readers, Role};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::text::{self, Encrypted, Privacy, TextField};
use dctrl_proto::v1::{Refusal, TextKey, TextKeyKind};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::refuse::invalid;
use crate::core::registry;
use crate::identity::{club_records, texts};

/// How the texts of an action are encrypted. `None` if they stay in clear.
pub(crate) fn texts_of(
    state: &dyn StateRead,
    signer: &Principal,
    action: &Description,
    payload: &[u8],
) -> Option<ActionTexts> {
    let may_sign = match signer {
        Principal::Member(_) => !matches!(action.signers, [Role::Node | Role::Invited]),
        Principal::Node(_) => action.signers.contains(&Role::Node),
        Principal::Invitation(_) => action.signers.contains(&Role::Invited),
        Principal::Machine(_) => action.signers.contains(&Role::Machine),
    };
    let declared = may_sign.then_some(&action.readers)?;
    let member_id = || match declared.member {
        Some(field) => field(payload),
        None => signer.member_id().cloned(),
    };
    let site_id = || match declared.site {
        Some(field) => field(payload),
        None => Some(club_records::site_of(state, &member_id()?)),
    };
    Some(ActionTexts::new(match declared.kind {
        Readers::MemberAndStaff => TextUse::for_staff(&site_id()?, &member_id()?),
        Readers::Site => TextUse::of_site(&site_id()?),
        Readers::Computed => {
            return (registry::known(action.name, NEWEST)?.readers)(payload, state, signer);
        }
        Readers::AlreadyEncrypted | Readers::Unspecified => return None,
    }))
}

/// Whether a field that is declared private may take this ciphertext.
fn fits(state: &dyn StateRead, usage: &TextUse, field: &TextField, it: &Encrypted) -> bool {
    // A text without a key opens nowhere.
    let Some(key) = texts::text_key(state, &it.key_id) else {
        return true;
    };
    let is_of_club = |key: &TextKey| {
        let club = club_records::nearest(state, &texts::site_of_key(state, key));
        club.map(|it| it.site_id) == texts::club_of(state, &usage.owner).map(|it| it.site_id)
    };
    match field.privacy {
        Privacy::Group => key.owner().kind() == TextKeyKind::Groups,
        _ => it.split().1 == field.tag() && is_of_club(&key),
    }
}

/// Refuses an action that has an encrypted text anywhere but in its own field and club.
pub(super) fn require_in_place(
    state: &dyn StateRead,
    signer: &Principal,
    action: &Description,
    payload: &[u8],
) -> Result<(), Refusal> {
    if action.readers.kind == Readers::AlreadyEncrypted {
        return Ok(());
    }
    let (own, mut result) = (texts_of(state, signer, action, payload), Ok(()));
    action.texts(payload, &mut |field, text| {
        let is_in_place = match (Encrypted::parse(text), &own) {
            (Some(it), Some(own)) if field.is_private() => {
                own.current.iter().any(|(_, stored)| stored == text)
                    || fits(state, &own.usage, field, &it)
            }
            _ => !text::has_encrypted(text),
        };
        if !is_in_place {
            result = Err(invalid(field.name, reason!("text.misplaced")));
        }
    });
    result
}
