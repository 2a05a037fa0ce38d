//! Keys whose secret another program has: RSA, and the address of a bitcoin wallet.

use bitcoin::{
    Address,
    address::NetworkUnchecked,
    base64::{Engine, prelude::BASE64_STANDARD},
};
use dctrl_proto::{
    member_key::{fingerprint, wallet_message},
    v1::{KeyKind, MemberKey},
};
use spki::SubjectPublicKeyInfoRef;

use crate::failure::Failure;

/// What the object identifiers of PKCS #1 begin with.
const PKCS_1: &str = "1.2.840.113549.1.1.";

fn key(kind: KeyKind, public: Vec<u8>) -> MemberKey {
    MemberKey {
        key: fingerprint(kind, &public),
        kind: kind.into(),
        public,
        ..MemberKey::default()
    }
}

/// The key that an address or a PEM file is; nothing for anything else.
pub(super) fn named(text: &str) -> Result<Option<MemberKey>, String> {
    if let Ok(address) = text.trim().parse::<Address<NetworkUnchecked>>() {
        return Ok(Some(key(
            KeyKind::Secp256k1,
            address.assume_checked().to_string().into(),
        )));
    }
    let Some(pem) = std::fs::read(text)
        .ok()
        .and_then(|bytes| pem::parse(bytes).ok())
    else {
        return Ok(None);
    };
    let info = SubjectPublicKeyInfoRef::try_from(pem.contents()).ok();
    let public = match info.filter(|info| info.algorithm.oid.to_string().starts_with(PKCS_1)) {
        Some(info) => info.subject_public_key.raw_bytes(),
        None if pem.tag() == "RSA PUBLIC KEY" => pem.contents(),
        None => {
            return Err(
                "this is no public RSA key, as `openssl rsa -pubout` writes one".to_owned(),
            );
        }
    };
    Ok(Some(key(KeyKind::RsaPss, public.to_vec())))
}

/// The key's signature over `bytes`, in base 64 or hexadecimal; without one, how to make it.
pub(super) fn proof(
    key: &MemberKey,
    bytes: &[u8],
    typed: Option<&str>,
) -> Result<Vec<u8>, Failure> {
    let Some(typed) = typed else {
        let how = match key.kind() {
            KeyKind::Secp256k1 => format!(
                "your wallet's signature of this message:\n{}",
                wallet_message(bytes)
            ),
            _ => format!(
                "what this prints:\necho {} | base64 -d | openssl dgst -sha256 -sigopt rsa_padding_mode:pss \
                 -sigopt rsa_pss_saltlen:32 -sign PRIVATE.pem | base64 -w0",
                BASE64_STANDARD.encode(bytes)
            ),
        };
        return Err(Failure::usage(
            "key.proof",
            format!("repeat this with --proof and {how}"),
        ));
    };
    let typed: String = typed.split_whitespace().collect();
    hex::decode(&typed)
        .or_else(|_| BASE64_STANDARD.decode(&typed))
        .map_err(|_| Failure::usage("key.proof", "the proof is neither base 64 nor hexadecimal"))
}
