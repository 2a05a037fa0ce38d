//! Copayers' signatures: taken in, and made into the transaction.

use std::collections::BTreeMap;

use bitcoin::{Psbt, consensus};
use dctrl_proto::v1::{Copayer, Payout, PayoutSigner, PayoutState, PayoutVersion, Refusal};
use dctrl_wallet::{PartialSignature, check_returned, finish};

use super::rules::{rules, signing};
use super::{current, is_over};
use crate::core::refuse::{self, ensure, exists, invalid, precond};
use crate::core::scope::{Scope, View};

/// The signers whose signatures in `returned` are new, if nothing else in
/// it deviates from what was ordered.
///
/// # Errors
/// The first deviation, by name; or it is not the time to sign.
pub(crate) fn signers(
    view: &View<'_>,
    payout: &Payout,
    returned: &[u8],
) -> Result<Vec<PayoutSigner>, Refusal> {
    let version = current(payout);
    let buried = matches!(
        payout.state(),
        PayoutState::Confirmed | PayoutState::Invalidated
    );
    ensure(!is_over(payout) && !buried, || {
        let state = payout.state().as_str_name();
        precond(reason!("payout.state/sign", state))
    })?;
    ensure(payout.sign_from_ms > 0, || {
        precond(reason!("payout.approved/not_yet"))
    })?;
    ensure(payout.sign_from_ms <= view.time_ms, || {
        let wait_ms = payout.sign_from_ms - view.time_ms;
        precond(reason!("payout.delay", wait_ms))
    })?;
    ensure(version.transaction.is_empty(), || {
        exists(reason!("payout.complete"))
    })?;
    let found = check_returned(&ordered(version), returned)
        .map_err(|deviation| refuse::psbt(&deviation))?;
    let copayers = signing(&rules(view.genesis), payout);
    let mut signers: BTreeMap<usize, PayoutSigner> = BTreeMap::new();
    for one in &found {
        let (position, copayer) = copayer(&copayers, one)?;
        let signer = signers.entry(position).or_insert_with(|| PayoutSigner {
            member_id: copayer.member_id.clone(),
            fingerprint: copayer.fingerprint.clone(),
            ..PayoutSigner::default()
        });
        signer.signatures.push(one.signature.to_vec());
    }
    let has_signed = |signer: &PayoutSigner| {
        version
            .signers
            .iter()
            .any(|one| one.fingerprint == signer.fingerprint)
    };
    let fresh: Vec<PayoutSigner> = signers
        .into_values()
        .filter(|signer| !has_signed(signer))
        .collect();
    ensure(!fresh.is_empty(), || exists(reason!("payout.signed")))?;
    Ok(fresh)
}

fn copayer<'c>(
    copayers: &'c [Copayer],
    one: &PartialSignature,
) -> Result<(usize, &'c Copayer), Refusal> {
    let mut all = copayers.iter().enumerate();
    let is = |copayer: &Copayer| copayer.fingerprint == one.fingerprint.as_bytes();
    all.find(|(_, copayer)| is(copayer)).ok_or_else(|| {
        invalid(
            "psbt",
            reason!("psbt.key/copayer", fingerprint = one.fingerprint),
        )
    })
}

/// The PSBT that was ordered.
fn ordered(version: &PayoutVersion) -> Psbt {
    Psbt::deserialize(&version.psbt).expect("the ledger has written this PSBT")
}

/// Adds signatures to the newest version; with enough of them it becomes a
/// transaction, and nodes are named to broadcast it.
pub(crate) fn complete(scope: &mut Scope<'_>, payout: &mut Payout, fresh: Vec<PayoutSigner>) {
    let copayers = signing(&rules(scope.view().genesis), payout);
    let needed = usize::try_from(payout.signatures_needed).unwrap_or(usize::MAX);
    let (height, time_ms) = (scope.height(), scope.time_ms());
    let id = payout.id.clone();
    let version = payout
        .versions
        .last_mut()
        .expect("a payout begins with a transaction");
    version
        .signers
        .extend(fresh.into_iter().map(|signer| PayoutSigner {
            height,
            time_ms,
            ..signer
        }));
    let position_of = |signer: &PayoutSigner| {
        let mut all = copayers.iter();
        all.position(|one| one.fingerprint == signer.fingerprint)
    };
    version.signers.sort_by_key(position_of);
    if version.signers.len() < needed {
        return;
    }
    let psbt = ordered(version);
    let signatures = signatures(&psbt, &version.signers);
    let transaction = finish(&psbt, &signatures, needed)
        .expect("enough copayers have signed every input, and it was checked");
    version.transaction = consensus::serialize(&transaction);
    version.ready_at_ms = time_ms;
    version.executors = executors(scope, &id, version.number);
}

/// What is kept of the signers, with the keys to which it belongs.
fn signatures(psbt: &Psbt, signers: &[PayoutSigner]) -> Vec<PartialSignature> {
    let mut all = Vec::new();
    for signer in signers {
        for (input, bytes) in signer.signatures.iter().enumerate() {
            let mut keys = psbt.inputs[input].bip32_derivation.iter();
            let (key, (fingerprint, _)) = keys
                .find(|(_, (print, _))| print.as_bytes()[..] == signer.fingerprint[..])
                .expect("a signature was checked for its key");
            all.push(PartialSignature {
                input,
                fingerprint: *fingerprint,
                key: bitcoin::PublicKey::new(*key),
                signature: bitcoin::ecdsa::Signature::from_slice(bytes)
                    .expect("a signature was checked"),
            });
        }
    }
    all
}

/// The present nodes in the order in which they broadcast: drawn for each
/// transaction, so that nobody is always first, and nobody can choose.
fn executors(scope: &Scope<'_>, id: &str, version: u32) -> Vec<u32> {
    crate::jobs::executors::by_lot(scope, scope.federation().seats(), |seat| {
        let mut hasher = blake3::Hasher::new_derive_key("dctrl 2026 payout executor");
        hasher.update(id.as_bytes());
        hasher.update(&version.to_be_bytes());
        hasher.update(&scope.height().to_be_bytes());
        hasher.update(&seat.to_be_bytes());
        *hasher.finalize().as_bytes()
    })
}
