//! Finds out whose key an action's personal texts are encrypted with, and who may read them.

use dctrl_proto::action::Description;
use dctrl_proto::text::{Privacy, TextField, is_clear};
use dctrl_proto::v1::Refusal;

use crate::community::tasks;
use crate::core::admit::Unsigned;
use crate::core::caller::Principal;
use crate::core::personal::{ActionTexts, TextUse};
use crate::core::{registry, tables};
use crate::identity::sites::{groups, rights};
use crate::identity::texts::binding;
use crate::vending::prices;
use crate::{StateRead, admit_all};

impl ActionTexts {
    /// Whether the texts belong to a private site that the holder of `key` must not learn of.
    #[must_use]
    pub fn is_hidden_from(&self, state: &dyn StateRead, key: &[u8]) -> bool {
        let Some(Principal::Member(id)) = Principal::find(state, key) else {
            return false;
        };
        !rights::is_shown(state, Some(&id), &self.usage.owner.site_id)
    }

    /// How one text is encrypted, and in which spelling. `None` if it stays as it is.
    #[must_use]
    pub fn usage(&self, field: &TextField, text: &str) -> Option<(TextUse, String)> {
        if !field.is_private() || !is_clear(text) {
            return None;
        }
        let mut usage = self.usage.clone();
        match (field.privacy, field.message, field.name) {
            // Built-in group names stay unencrypted, because the ledger interprets them.
            (Privacy::Group, "DoorHours" | "MessagePost" | "SsoSettings", _)
                if groups::is_role(text) =>
            {
                return None;
            }
            (Privacy::Group, "PriceList", _) if text == prices::member::MEMBERS => return None,
            (Privacy::Group, ..) => usage = TextUse::group(&usage.owner.site_id),
            (_, "MemberKey", _) => usage.readers.members = false,
            _ => {}
        }
        Some((usage, spelling(field, text)))
    }
}

/// Normalises a text as the ledger would. This has to happen before it is encrypted.
#[must_use]
pub fn spelling(field: &TextField, text: &str) -> String {
    match (field.message, field.name) {
        ("PromiseFields", "tags") => tasks::fields::tag(text),
        _ => text.to_owned(),
    }
}

/// How the texts of an action by the holder of `key` are encrypted. Group names have to be
/// encrypted first, because a message names its group among its readers.
///
/// `None` if they stay in clear, or if the action is going to be refused.
#[must_use]
pub fn of_action(
    state: &dyn StateRead,
    key: &[u8],
    action: &Description,
    payload: &[u8],
) -> Option<ActionTexts> {
    binding::texts_of(state, &Principal::find(state, key)?, action, payload)
}

/// Whether the ledger knows this key as that of an invitation.
#[must_use]
pub fn is_invitation(state: &dyn StateRead, key: &[u8]) -> bool {
    matches!(Principal::find(state, key), Some(Principal::Invitation(_)))
}

/// Validates a payload before encryption, since the ledger cannot validate encrypted texts.
///
/// # Errors
/// The refusal that the payload would get in clear.
pub fn check(state: &dyn StateRead, action: &Description, payload: &[u8]) -> Result<(), Refusal> {
    let protocol_version = tables::meta(state).rules;
    crate::core::needs_upgrade::check(action.name, payload, protocol_version)?;
    registry::find(action.name, protocol_version)?.check(payload, protocol_version)
}

/// Whether the encoded `body` would be admitted once the holder of `key` has signed it.
///
/// # Errors
/// The refusal.
pub fn dry_run(state: &dyn StateRead, now_ms: u64, key: &[u8], body: &[u8]) -> Result<(), Refusal> {
    admit_all(state, now_ms, &[Unsigned::action(key, body)], &Unsigned)
        .into_iter()
        .try_for_each(|verdict| verdict.map(drop))
}
