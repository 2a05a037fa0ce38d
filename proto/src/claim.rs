//! Claim codes: how a guest shows that a credit is theirs.
//!
//! The code is a secret that only its holder knows. An Ed25519 key is derived from it, and the
//! quote carries the public key. To redeem the credit, the holder signs the recipient with that
//! key, so neither a node that sees the proof nor the machine that requested the quote can redirect
//! it.

use crate::v1::{MemberId, Sats};
use ring::{
    digest::{SHA256, digest},
    signature::{Ed25519KeyPair, KeyPair},
};

/// Length of the secret in a claim code, bytes.
pub const CLAIM_SECRET_BYTES: usize = 16;

/// The signing key derived from a claim code.
pub struct ClaimKey(Ed25519KeyPair);

impl ClaimKey {
    /// Derives the key from a claim code's secret.
    #[must_use]
    pub fn new(secret: &[u8; CLAIM_SECRET_BYTES]) -> Option<Self> {
        let seed = digest(&SHA256, &[b"dctrl/claim/1\0".as_slice(), secret].concat());
        Ed25519KeyPair::from_seed_unchecked(seed.as_ref())
            .ok()
            .map(Self)
    }

    /// The public key, which goes into the quote.
    #[must_use]
    pub fn public(&self) -> Vec<u8> {
        self.0.public_key().as_ref().to_vec()
    }

    /// Signs [`redeem_bytes`], [`refund_bytes`] or [`call_bytes`].
    #[must_use]
    pub fn sign(&self, bytes: &[u8]) -> Vec<u8> {
        self.0.sign(bytes).as_ref().to_vec()
    }
}

/// What the claim key signs to put the credit of `vend_id` onto a member's tab.
#[must_use]
pub fn redeem_bytes(cluster: &[u8], vend_id: &str, member_id: &MemberId) -> Vec<u8> {
    parts(
        b"dctrl/claim-redeem/1\0",
        &[cluster, vend_id.as_bytes(), member_id.as_bytes()],
    )
}

/// What the claim key signs to have `sats` of `vend_id` paid to an address.
#[must_use]
pub fn refund_bytes(cluster: &[u8], vend_id: &str, sats: Sats, address: &str) -> Vec<u8> {
    let sats = sats.0.to_be_bytes();
    let fields = [cluster, vend_id.as_bytes(), &sats, address.as_bytes()];
    parts(b"dctrl/claim-refund/1\0", &fields)
}

/// What the claim key signs to have the product of `vend_id` come out.
#[must_use]
pub fn call_bytes(cluster: &[u8], vend_id: &str) -> Vec<u8> {
    parts(b"dctrl/claim-call/1\0", &[cluster, vend_id.as_bytes()])
}

/// Each part with its length before it, so that no two lists give equal bytes.
pub(crate) fn parts(domain: &[u8], fields: &[&[u8]]) -> Vec<u8> {
    let mut bytes = domain.to_vec();
    for field in fields {
        bytes.extend_from_slice(&(field.len() as u64).to_be_bytes());
        bytes.extend_from_slice(field);
    }
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_claims_are_signed_by_the_same_bytes() {
        assert_ne!(
            redeem_bytes(b"c", "v1", &"2alice".into()),
            redeem_bytes(b"c", "v12", &"alice".into())
        );
        assert_ne!(
            refund_bytes(b"c", "v1", Sats(1), "a"),
            refund_bytes(b"c", "v1", Sats(2), "a")
        );
    }

    #[test]
    fn one_secret_always_makes_the_same_key() {
        let key = |byte| ClaimKey::new(&[byte; CLAIM_SECRET_BYTES]).unwrap().public();
        assert_eq!(key(1), key(1));
        assert_ne!(key(1), key(2));
        assert_eq!(key(1).len(), 32);
    }
}
