//! Extracts the signatures from a PSBT, as real signers and their programs write it.
//!
//! Only signatures are kept, and each is checked against what was ordered. So nothing else in it
//! can do harm: an output may say whose it is, a program may leave notes of its own, an extended
//! key may be written in another way, and an input may be finished already. Any change to the
//! signed data is refused.

use bitcoin::Psbt;
use bitcoin::sighash::EcdsaSighashType;

use crate::deviation::{Deviation, PSBT_BYTES_MAX};
use crate::finish::PartialSignature;
use crate::returned::{read, same_transaction};
use crate::signatures::{finished, signatures};
use crate::version::{VersionError, essence};

/// The signatures in `returned`, which is a PSBT of version 0 or 2, by input and
/// key, each of them valid for `ordered`, and each key with one for every input.
///
/// # Errors
/// If it is not a PSBT, is for another transaction, or has no usable signature.
pub fn take_signatures(
    ordered: &Psbt,
    returned: &[u8],
) -> Result<Vec<PartialSignature>, Deviation> {
    if returned.len() > PSBT_BYTES_MAX {
        return Err(Deviation::TooLong(returned.len()));
    }
    let essence = essence(returned).map_err(|error| match error {
        VersionError::Unknown(version) => Deviation::Version(version),
        other => Deviation::Malformed(other.to_string()),
    })?;
    let returned = read(&essence)?;
    same_transaction(ordered, &returned)?;
    // The default of taproot stands where a signer leaves the field at zero.
    let other = |kind: bitcoin::psbt::PsbtSighashType| {
        kind.to_u32() != 0 && kind.ecdsa_hash_ty() != Ok(EcdsaSighashType::All)
    };
    let mut inputs = returned.inputs.iter();
    if let Some(input) = inputs.position(|input| input.sighash_type.is_some_and(other)) {
        return Err(Deviation::Sighash(input));
    }
    let is_finished = |input: &bitcoin::psbt::Input| input.final_script_witness.is_some();
    if returned.inputs.iter().any(is_finished) {
        finished(ordered, &returned.inputs)
    } else {
        signatures(ordered, &returned.inputs)
    }
}
