//! A link that signs one browser in, once.
//!
//! The link holds a new key, and the member's signature of the action that adds it. The page adds
//! that key, uses it to add the browser's own, and revokes it. So the member's key never leaves the
//! command that made the link, and an unused link ends when the signed action expires.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_proto::{
    action,
    member_key::key_proof_bytes,
    v1::{KeyAdd, MemberId, MemberKey, SignedAction},
};
use prost::Message;
use ring::digest::{SHA256, digest};

use crate::{Identity, random};

/// What the path of such a link begins with.
pub const PATH: &str = "/sign-in/link/";

/// The contents of a link.
#[derive(Debug)]
pub struct SignInLink {
    secret: [u8; 16],
    /// When it stops working.
    pub expires_at_ms: u64,
    signer: [u8; 32],
    signature: [u8; 64],
    /// Whom it signs in.
    pub member_id: MemberId,
}

impl SignInLink {
    /// Makes a link. `member` has to be a key without limits.
    #[must_use]
    pub fn new(
        member: &Identity,
        member_id: MemberId,
        cluster: &[u8; 32],
        expires_at_ms: u64,
    ) -> Self {
        let mut link = Self {
            secret: random(),
            expires_at_ms,
            signer: member.public_key(),
            signature: [0; 64],
            member_id,
        };
        link.signature = member.sign(&action::signing_bytes(&link.action(cluster).body));
        link
    }

    /// Reads the end of a link. It does not check the signature; the ledger does.
    #[must_use]
    pub fn parse(code: &str) -> Option<Self> {
        let bytes = URL_SAFE_NO_PAD
            .decode(code.trim_end_matches(['.', ',', '>', ')']))
            .ok()?;
        let (secret, rest) = bytes.split_first_chunk()?;
        let (expiry, rest) = rest.split_first_chunk()?;
        let (signer, rest) = rest.split_first_chunk()?;
        let (signature, member_id) = rest.split_first_chunk()?;
        Some(Self {
            secret: *secret,
            expires_at_ms: u64::from_be_bytes(*expiry),
            signer: *signer,
            signature: *signature,
            member_id: std::str::from_utf8(member_id).ok()?.into(),
        })
    }

    /// The link without the address of the pages.
    #[must_use]
    pub fn path(&self) -> String {
        let expiry = self.expires_at_ms.to_be_bytes();
        let parts = [
            &self.secret[..],
            &expiry,
            &self.signer,
            &self.signature,
            self.member_id.as_bytes(),
        ];
        format!("{PATH}{}", URL_SAFE_NO_PAD.encode(parts.concat()))
    }

    /// The key in the link.
    #[must_use]
    pub fn key(&self) -> Identity {
        let seed = digest(
            &SHA256,
            &[b"dctrl/sign-in-link/1\0".as_slice(), &self.secret].concat(),
        );
        Identity::from_seed(seed.as_ref().try_into().expect("SHA-256 has 32 bytes"))
    }

    /// The signed action that adds [`Self::key`].
    #[must_use]
    pub fn action(&self, cluster: &[u8; 32]) -> SignedAction {
        let (key, public) = (self.key(), self.key().public_key());
        let add = KeyAdd {
            key: Some(MemberKey {
                key: public.to_vec(),
                ..MemberKey::default()
            }),
            proof: key
                .sign(&key_proof_bytes(cluster, &self.member_id))
                .to_vec(),
        };
        let request_id = *public
            .first_chunk()
            .expect("a key is longer than a request id");
        SignedAction {
            body: action::body(cluster, request_id, self.expires_at_ms, &add).encode_to_vec(),
            key: self.signer.to_vec(),
            signature: self.signature.to_vec(),
            received_at_ms: 0,
        }
    }
}
