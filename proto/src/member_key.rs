//! Members' keys: proofs of possession, ids for non-Ed25519 keys, and the limits of everyday keys.

use ring::digest::{SHA256, digest};

use crate::v1::{
    AccountTerms, KeyKind, KeyOrigin, MemberId, MemberKey, Sats, SignInState, SpendingFreeze,
};

/// The bytes to sign for `KeyAdd.proof`.
#[must_use]
pub fn key_proof_bytes(cluster: &[u8], member_id: &MemberId) -> Vec<u8> {
    [b"dctrl/key/1\0", cluster, member_id.as_bytes()].concat()
}

/// The bytes to sign for `InvitationAccept.proof`.
#[must_use]
pub fn invitation_proof_bytes(
    cluster: &[u8],
    invitation_key: &[u8],
    member_id: &MemberId,
) -> Vec<u8> {
    [
        b"dctrl/invitation/1\0",
        cluster,
        invitation_key,
        member_id.as_bytes(),
    ]
    .concat()
}

/// An id for a new member that says nothing about them, such as `m-48271935`. `seed` is anything
/// random, and the same seed gives the same id.
#[must_use]
pub fn opaque_member_id(seed: &[u8]) -> MemberId {
    let hash = digest(&SHA256, &[b"dctrl/member-id/1\0", seed].concat());
    let number = hash.as_ref()[..8]
        .iter()
        .fold(0, |number, byte| number << 8 | u64::from(*byte));
    format!("m-{:08}", number % 100_000_000).into()
}

/// The id of the invitation with this key.
#[must_use]
pub fn invitation_id(key: &[u8]) -> String {
    format!("i{}", hex::encode(key.get(..8).unwrap_or_default()))
}

/// The 32 bytes that stand for a key which is not Ed25519, wherever a key is named.
#[must_use]
pub fn fingerprint(kind: KeyKind, public: &[u8]) -> Vec<u8> {
    let bytes = [b"dctrl/key-id/1\0".as_slice(), &[kind as u8], public].concat();
    digest(&SHA256, &bytes).as_ref().to_vec()
}

/// The text that a bitcoin wallet signs in the place of `bytes`.
#[must_use]
pub fn wallet_message(bytes: &[u8]) -> String {
    format!("dctrl {}", hex::encode(digest(&SHA256, bytes)))
}

/// The challenge with which a passkey admits the device that has `key`.
#[must_use]
pub fn passkey_challenge(cluster: &[u8], key: &[u8], requested_ms: u64) -> Vec<u8> {
    [
        b"dctrl/passkey/1\0",
        cluster,
        key,
        &requested_ms.to_be_bytes(),
    ]
    .concat()
}

/// For how long a sign-in link works.
pub const LINK_MS: u64 = 30 * 60 * 1000;
/// For how long an everyday key works.
pub const EVERYDAY_KEY_MS: u64 = 90 * 24 * 60 * 60 * 1000;

impl MemberKey {
    /// Whether the key was added through an email link or by staff.
    #[must_use]
    pub fn is_everyday(&self) -> bool {
        matches!(self.origin(), KeyOrigin::Email | KeyOrigin::Staff)
    }
}

impl SpendingFreeze {
    /// Whether it stops this key of the member.
    #[must_use]
    pub fn stops(&self, key: &[u8]) -> bool {
        key != self.passkey_device && self.keys.iter().any(|other| other != key)
    }
}

impl SignInState {
    /// The freeze that is in force at this time.
    #[must_use]
    pub fn freeze_at(&self, time_ms: u64) -> Option<&SpendingFreeze> {
        self.freeze
            .as_ref()
            .filter(|it| it.ends_ms == 0 || time_ms < it.ends_ms)
    }

    /// The total that a member's everyday keys may spend from the tab in 24 hours.
    #[must_use]
    pub fn day_limit(&self) -> Sats {
        self.day_sats_max.unwrap_or(Sats(50_000))
    }
}

impl AccountTerms {
    /// The total that a member's limited keys may spend from their site account in 24 hours.
    #[must_use]
    pub fn key_limit(&self) -> u64 {
        match self.everyday_limit {
            0 => self.standard(50),
            limit => limit,
        }
    }

    /// What a member may spend from their site account in a day, or `None` if there is no limit.
    #[must_use]
    pub fn spending_limit(&self) -> Option<u64> {
        match self.day_limit {
            _ if self.no_day_limit => None,
            0 => Some(self.standard(100)),
            limit => Some(limit),
        }
    }

    /// So many units of the currency, or a hundred times as many if it has no decimals.
    fn standard(&self, units: u64) -> u64 {
        units * 10_u64.pow(crate::currency::decimals(&self.currency).max(2))
    }
}
