//! Checks the PSBT that a copayer submits, which must be the ordered one with only signatures
//! added. These rules can never change, because all nodes store what is ordered, and their refusals
//! are part of the state. [`crate::take_signatures`] extracts the signatures from what real signers
//! return.

use bitcoin::bip32::Fingerprint;
use bitcoin::psbt::{Input, Output};
use bitcoin::sighash::EcdsaSighashType;
use bitcoin::{Psbt, TxOut};

use crate::deviation::{Deviation, PSBT_BYTES_MAX, PsbtPart};
use crate::finish::PartialSignature;
use crate::signatures::signatures;
use crate::version::version_of;
use crate::wording;

/// The signatures in `returned`, by input and key, each of them valid for
/// `ordered`, and each key with one for every input.
///
/// # Errors
/// The first deviation; nothing may be kept then.
pub fn check_returned(ordered: &Psbt, returned: &[u8]) -> Result<Vec<PartialSignature>, Deviation> {
    if returned.len() > PSBT_BYTES_MAX {
        return Err(Deviation::TooLong(returned.len()));
    }
    let returned = read(returned)?;
    same_transaction(ordered, &returned)?;
    same_globals(ordered, &returned)?;
    for (position, (before, after)) in ordered.inputs.iter().zip(&returned.inputs).enumerate() {
        same_input(ordered, position, before, after)?;
    }
    for (position, (before, after)) in ordered.outputs.iter().zip(&returned.outputs).enumerate() {
        same_output(position, before, after)?;
    }
    signatures(ordered, &returned.inputs)
}

/// Reads all of the bytes: the library would leave what comes after the end.
pub(crate) fn read(mut bytes: &[u8]) -> Result<Psbt, Deviation> {
    // Version 2 has no unsigned transaction, and would be called malformed.
    match version_of(bytes) {
        None | Some(0) => {}
        Some(version) => return Err(Deviation::Version(version)),
    }
    let psbt = Psbt::deserialize_from_reader(&mut bytes).map_err(wording::psbt)?;
    if bytes.is_empty() {
        Ok(psbt)
    } else {
        let left = bytes.len();
        Err(Deviation::Malformed(format!(
            "{left} bytes come after its end"
        )))
    }
}

pub(crate) fn same_transaction(ordered: &Psbt, returned: &Psbt) -> Result<(), Deviation> {
    let (expected, found) = (&ordered.unsigned_tx, &returned.unsigned_tx);
    if expected == found {
        return Ok(());
    }
    // A changed output is reported as such if all else is the same.
    let inputs = |psbt: &Psbt| psbt.unsigned_tx.input.clone();
    if inputs(ordered) == inputs(returned) {
        let longest = expected.output.len().max(found.output.len());
        let differs = |at: &usize| expected.output.get(*at) != found.output.get(*at);
        if let Some(at) = (0..longest).find(differs) {
            return Err(Deviation::Output(at));
        }
    }
    Err(Deviation::Transaction {
        expected: expected.compute_txid().to_string(),
        found: found.compute_txid().to_string(),
    })
}

fn refused(part: PsbtPart, field: &'static str) -> Deviation {
    Deviation::Field { part, field }
}

/// Extended keys may be named if they are the wallet's own: every key of
/// an input is derived from one of them.
fn same_globals(ordered: &Psbt, returned: &Psbt) -> Result<(), Deviation> {
    let known = |fingerprint: &Fingerprint| {
        ordered.inputs.iter().all(|input| {
            let mut sources = input.bip32_derivation.values();
            sources.any(|(known, _)| known == fingerprint)
        })
    };
    let stranger = returned.xpub.values().any(|(print, _)| !known(print));
    for (found, field) in [
        (stranger, "an extended key of a stranger"),
        (!returned.proprietary.is_empty(), "proprietary"),
        (!returned.unknown.is_empty(), "unknown"),
        (returned.version != ordered.version, "version"),
    ] {
        if found {
            return Err(refused(PsbtPart::Head, field));
        }
    }
    Ok(())
}

fn same_input(
    ordered: &Psbt,
    position: usize,
    before: &Input,
    after: &Input,
) -> Result<(), Deviation> {
    if after.final_script_sig.is_some() || after.final_script_witness.is_some() {
        return Err(Deviation::Final(position));
    }
    let all =
        |kind: bitcoin::psbt::PsbtSighashType| kind.ecdsa_hash_ty() == Ok(EcdsaSighashType::All);
    if after.sighash_type.is_some_and(|kind| !all(kind)) {
        return Err(Deviation::Sighash(position));
    }
    let outpoint = ordered.unsigned_tx.input[position].previous_output;
    let another_parent = after.non_witness_utxo.as_ref().is_some_and(|parent| {
        let spent: Option<&TxOut> = usize::try_from(outpoint.vout)
            .ok()
            .and_then(|vout| parent.output.get(vout));
        parent.compute_txid() != outpoint.txid || spent != before.witness_utxo.as_ref()
    });
    let derivations = after
        .bip32_derivation
        .iter()
        .any(|(key, source)| before.bip32_derivation.get(key) != Some(source));
    let preimages = !after.ripemd160_preimages.is_empty()
        || !after.sha256_preimages.is_empty()
        || !after.hash160_preimages.is_empty()
        || !after.hash256_preimages.is_empty();
    let taproot = after.tap_key_sig.is_some()
        || !after.tap_script_sigs.is_empty()
        || !after.tap_scripts.is_empty()
        || !after.tap_key_origins.is_empty()
        || after.tap_internal_key.is_some()
        || after.tap_merkle_root.is_some();
    let changed = |after: bool, same: bool| after && !same;
    for (found, field) in [
        (another_parent, "non_witness_utxo"),
        (
            changed(
                after.witness_utxo.is_some(),
                after.witness_utxo == before.witness_utxo,
            ),
            "witness_utxo",
        ),
        (
            changed(
                after.witness_script.is_some(),
                after.witness_script == before.witness_script,
            ),
            "witness_script",
        ),
        (after.redeem_script.is_some(), "redeem_script"),
        (derivations, "bip32_derivation"),
        (preimages, "preimage"),
        (taproot, "taproot"),
        (!after.proprietary.is_empty(), "proprietary"),
        (!after.unknown.is_empty(), "unknown"),
    ] {
        if found {
            return Err(refused(PsbtPart::Input(position), field));
        }
    }
    Ok(())
}

fn same_output(position: usize, before: &Output, after: &Output) -> Result<(), Deviation> {
    let derivations = after
        .bip32_derivation
        .iter()
        .any(|(key, source)| before.bip32_derivation.get(key) != Some(source));
    let script = after.witness_script.is_some() && after.witness_script != before.witness_script;
    let taproot = after.tap_internal_key.is_some()
        || after.tap_tree.is_some()
        || !after.tap_key_origins.is_empty();
    for (found, field) in [
        (after.redeem_script.is_some(), "redeem_script"),
        (script, "witness_script"),
        (derivations, "bip32_derivation"),
        (taproot, "taproot"),
        (!after.proprietary.is_empty(), "proprietary"),
        (!after.unknown.is_empty(), "unknown"),
    ] {
        if found {
            return Err(refused(PsbtPart::Output(position), field));
        }
    }
    Ok(())
}
