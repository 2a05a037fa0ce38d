//! The kinds of credentials, and the origin of a member's key.

use crate::v1::{Credential, CredentialOrigin, KeyOrigin, Member};

/// An email address, by member.
pub const ADDRESS: &str = "address";
/// An API key's access to one site, by the key's site and id and then that site.
pub const API_KEY: &str = "api-key";
/// An application for single sign-on, by club and id.
pub const APPLICATION: &str = "application";
/// The bank account on a club's invoices, by club.
pub const BANK_ACCOUNT: &str = "bank-account";
/// The address of a calendar, by member, club and tool.
pub const CALENDAR: &str = "calendar";
/// The account to which card payments go, by club.
pub const CARD_ACCOUNT: &str = "card-account";
/// A key or passkey that a member has added, in hexadecimal.
pub const DEVICE: &str = "device";
/// An everyday key, in hexadecimal.
pub const EVERYDAY_KEY: &str = "key";
/// The key with which somebody else has registered or invited a member, by member.
pub const FIRST_KEY: &str = "first-key";
/// A fob that a site has given out, by its id in hexadecimal.
pub const FOB: &str = "fob";
/// A fob that its member has allowed at another site, by its id there.
pub const FOB_ELSEWHERE: &str = "fob-elsewhere";
/// An invitation, by its id.
pub const INVITATION: &str = "invitation";
/// An offer, by member, site and subject.
pub const OFFER: &str = "offer";
/// The right to publish an add-on's releases, by site and id.
pub const PUBLISHER: &str = "publisher";
/// A request for recovery that an everyday key has made, by the decision's id.
pub const RECOVERY: &str = "recovery";
/// A member's admin role at a site, by site, member and role.
pub const ROLE: &str = "role";
/// A webhook or chat, by site and id.
pub const WEBHOOK: &str = "webhook";

/// How many ids one `credential.review` can name.
pub const REVIEWED_MAX: usize = 200;

impl Credential {
    /// How `credential.review` names it.
    #[must_use]
    pub fn name(&self) -> String {
        format!("{}/{}", self.kind, self.id)
    }

    /// The keys that have made or changed it, as far as they are known.
    pub fn keys(&self) -> impl Iterator<Item = &[u8]> {
        let all = std::iter::once(&self.key).chain(&self.later_keys);
        all.map(Vec::as_slice).filter(|key| !key.is_empty())
    }
}

impl Member {
    /// Who could be holding one of this member's keys.
    #[must_use]
    pub fn origin_of(&self, key: &[u8]) -> CredentialOrigin {
        let Some(it) = self.keys.iter().find(|it| it.key == key) else {
            return CredentialOrigin::Own;
        };
        match (it.origin(), &it.limits) {
            (KeyOrigin::Email, _) => CredentialOrigin::Email,
            (KeyOrigin::Staff, _) => CredentialOrigin::Staff,
            (_, Some(limits)) if !limits.actions.is_empty() => CredentialOrigin::Program,
            _ => CredentialOrigin::Own,
        }
    }
}

impl CredentialOrigin {
    /// Whether a key of this origin is an everyday key.
    #[must_use]
    pub fn is_everyday(self) -> bool {
        matches!(self, Self::Email | Self::Staff)
    }
}
