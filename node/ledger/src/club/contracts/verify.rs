//! Whether a version is what its signers have signed: by its own bytes, without any state.

use dctrl_proto::action::{Payload, signing_bytes};
use dctrl_proto::contract::digest;
use dctrl_proto::text::Encrypted;
use dctrl_proto::v1::{
    ActionBody, ContractSign, ContractSignature, ContractTerms, ContractVersion, Refusal,
};
use prost::Message;

use crate::core::key_kinds;
use crate::core::refuse::{ensure, unauth};

/// Verifies that a version's digest and terms match its document, and that each signature is valid.
/// It does not check who owns the signing keys.
///
/// # Errors
/// UNAUTH, naming the check that failed.
pub fn verify_contract(
    cluster: &[u8],
    contract_id: &str,
    version: &ContractVersion,
) -> Result<(), Refusal> {
    ensure(
        version.digest == digest(cluster, contract_id, version.number, &version.document),
        || unauth(reason!("contract.digest/document")),
    )?;
    ensure(signed_terms(version) == version.terms, || {
        unauth(reason!("contract.document"))
    })?;
    let meant = ContractSign {
        contract_id: contract_id.to_owned(),
        version: version.number,
        digest: version.digest.clone(),
    };
    version.signatures.iter().try_for_each(|one| {
        ensure(holds(cluster, &meant, one) == Some(true), || {
            unauth(reason!("contract.signature", member_id = one.member_id))
        })
    })
}

/// The terms of the document. An encrypted text is replaced with the decrypted one in
/// `version.terms` if it commits to that.
fn signed_terms(version: &ContractVersion) -> Option<ContractTerms> {
    let (mut signed, shown) = (
        ContractTerms::decode(version.document.as_slice()).ok()?,
        version.says(),
    );
    for (signed, shown) in [
        (&mut signed.title, &shown.title),
        (&mut signed.text, &shown.text),
    ] {
        let is_same = |it: Encrypted| version.salts.iter().any(|salt| it.commits_to(salt, shown));
        if Encrypted::parse(signed).is_some_and(is_same) {
            signed.clone_from(shown);
        }
    }
    Some(signed)
}

fn holds(cluster: &[u8], meant: &ContractSign, signature: &ContractSignature) -> Option<bool> {
    let (key, action) = (signature.key.as_ref()?, signature.action.as_ref()?);
    let body = ActionBody::decode(action.body.as_slice()).ok()?;
    Some(
        body.cluster == cluster
            && body.name == ContractSign::NAME
            && ContractSign::decode(body.payload.as_slice()).ok()? == *meant
            && key.key == action.key
            && key_kinds::check(key).is_ok()
            && key_kinds::holds(key, &signing_bytes(&action.body), &action.signature),
    )
}
