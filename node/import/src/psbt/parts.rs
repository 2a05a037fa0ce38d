//! A PSBT as a row of QR codes: how it is cut into parts and put together
//! again from what a scanner read, in any order and with repetitions.

mod bbqr;
mod uniform;

use crate::psbt::PsbtError;

/// Most parts that are taken; the longest PSBT has fewer.
const PARTS_MAX: usize = 1296;

/// Longest PSBT that they make, bytes: as much as so many parts hold.
const PSBT_BYTES_MAX: usize = 256 * 1024;

/// How the parts are written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartFormat {
    /// Uniform resources of Blockchain Commons, as `crypto-psbt`
    Ur,
    /// Coldcard's BBQr
    Bbqr,
}

/// The parts of a PSBT, each for a QR code that fits into 80 columns.
///
/// # Errors
/// It is too long for this format.
pub fn split(format: PartFormat, psbt: &[u8]) -> Result<Vec<String>, PsbtError> {
    if psbt.len() > PSBT_BYTES_MAX {
        let length = psbt.len();
        let message = t!("parts-bytes-are-too-many", length = length);
        return Err(PsbtError {
            rule: "psbt.size",
            message,
        });
    }
    match format {
        PartFormat::Ur => uniform::split(psbt),
        PartFormat::Bbqr => bbqr::split(psbt),
    }
}

/// Whether a text is made of parts.
pub(super) fn are_parts(text: &str) -> bool {
    let first = text
        .trim_start()
        .get(..bbqr::PREFIX.len().max(uniform::PREFIX.len()));
    first.is_some_and(|first| {
        first.to_ascii_lowercase() == uniform::PREFIX || first.starts_with(bbqr::PREFIX)
    })
}

/// The PSBT of these parts, a line each.
///
/// # Errors
/// Parts are missing, damaged or of more than one PSBT.
pub fn join(text: &str) -> Result<Vec<u8>, PsbtError> {
    let lines = text.lines().map(str::trim);
    let lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    match lines.first() {
        Some(first) if first.starts_with(bbqr::PREFIX) => bbqr::join(&lines),
        _ => uniform::join(&lines),
    }
}

/// Parts from which no PSBT follows.
fn wrong(message: impl ToString) -> PsbtError {
    PsbtError {
        rule: "psbt.parts",
        message: t!("parts-parts-make-no-psbt", why = message),
    }
}

#[cfg(test)]
mod tests;
