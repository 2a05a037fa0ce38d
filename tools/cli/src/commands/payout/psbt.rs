//! PSBTs in files and on the terminal, and what is taken of those that signers
//! gave back.

use std::{
    fs,
    io::{self, Read, Write},
    path::Path,
};

use bitcoin::{
    Psbt,
    base64::{Engine, engine::general_purpose::STANDARD},
};
use dctrl_wallet::{PSBT_BYTES_MAX, PartialSignature, take_signatures};

use crate::failure::Failure;

/// Hexadecimal takes twice the bytes, and text may take two bytes for a sign.
const INPUT_BYTES_MAX: usize = 4 * PSBT_BYTES_MAX;

/// Reads one from a file, or from standard input if it is `-`.
///
/// # Errors
/// It cannot be read or is too long.
pub(super) fn read(file: &Path) -> Result<Vec<u8>, Failure> {
    let wrong =
        |rule, message: String| Failure::usage(rule, format!("{}: {message}", file.display()));
    let limit = INPUT_BYTES_MAX as u64 + 1;
    let mut bytes = Vec::new();
    let read = if file == Path::new("-") {
        io::stdin().lock().take(limit).read_to_end(&mut bytes)
    } else {
        fs::File::open(file).and_then(|open| open.take(limit).read_to_end(&mut bytes))
    };
    read.map_err(|error| wrong("payout.psbt", error.to_string()))?;
    if bytes.len() > INPUT_BYTES_MAX {
        return Err(wrong(
            "psbt.size",
            format!("more than {INPUT_BYTES_MAX} bytes"),
        ));
    }
    Ok(dctrl_import::psbt::decoded(bytes)?)
}

/// Writes one: bytes into a file, base64 to standard output if it is `-`.
///
/// # Errors
/// It cannot be written; a file that is there is not overwritten.
pub(super) fn write(file: &Path, psbt: &[u8]) -> Result<(), Failure> {
    if file == Path::new("-") {
        return Ok(writeln!(
            crate::console::Stdout,
            "{}",
            STANDARD.encode(psbt)
        )?);
    }
    write_new(file, psbt)
}

/// Writes a new file.
///
/// # Errors
/// It is there already, or the disk refuses.
pub(crate) fn write_new(file: &Path, bytes: &[u8]) -> Result<(), Failure> {
    let mut open = fs::OpenOptions::new();
    let open = open.write(true).create_new(true).open(file);
    open.and_then(|mut open| open.write_all(bytes))
        .map_err(|error| Failure::usage("payout.out", format!("{}: {error}", file.display())))
}

/// The signatures of a returned PSBT, and the ordered one with nothing but them,
/// which is what nodes take.
///
/// # Errors
/// The first deviation from what was ordered.
pub(super) fn taken(
    ordered: &Psbt,
    returned: &[u8],
) -> Result<(Vec<PartialSignature>, Psbt), Failure> {
    let taken = take_signatures(ordered, returned);
    let signatures = taken.map_err(|deviation| Failure::Unverified {
        rule: deviation.rule(),
        message: deviation.to_string(),
    })?;
    let mut reduced = ordered.clone();
    for one in &signatures {
        let input = &mut reduced.inputs[one.input];
        input.partial_sigs.insert(one.key, one.signature);
    }
    Ok((signatures, reduced))
}

#[cfg(test)]
mod spelling_tests;
#[cfg(test)]
mod tests;
