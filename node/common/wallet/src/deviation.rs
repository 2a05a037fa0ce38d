//! Why a returned PSBT is not taken.

use bitcoin::bip32::Fingerprint;

/// The largest PSBT that is read, in bytes. PSBTs to and from signers carry whole previous
/// transactions. Coldcards have the same limit.
pub const PSBT_BYTES_MAX: usize = 2 * 1024 * 1024;

/// Why a returned PSBT is not taken.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Deviation {
    /// The PSBT is too long to be read.
    #[error("A PSBT has at most {PSBT_BYTES_MAX} bytes, not {0}.")]
    TooLong(usize),
    /// Not a PSBT, or cut off.
    #[error("This is no PSBT: {0}.")]
    Malformed(String),
    /// A newer version (BIP-370); [`crate::read_psbt`] makes it into this one.
    #[error("This is a PSBT of version {0}; hand it in as version 0.")]
    Version(u32),
    /// A signature has an unknown type.
    #[error("A signature cannot be read: {0}.")]
    Signature(String),
    /// Other or changed outputs.
    #[error("Output {0} is not what was ordered.")]
    Output(usize),
    /// Another transaction.
    #[error("This is transaction {found}, not {expected}.")]
    Transaction {
        /// What was ordered.
        expected: String,
        /// What came back.
        found: String,
    },
    /// Already finalised by the signer.
    #[error("Input {0} is already final; hand in the signatures, not the finished transaction.")]
    Final(usize),
    /// Anything but SIGHASH_ALL.
    #[error("Input {0} is signed with another sighash type than ALL.")]
    Sighash(usize),
    /// A field that was not there, or says something else now.
    #[error("{part} has a field that was not ordered: {field}.")]
    Field {
        /// Where it is.
        part: PsbtPart,
        /// Its name.
        field: &'static str,
    },
    /// The key does not belong to the wallet.
    #[error("Input {input} is signed by {key}, which is no key of the wallet.")]
    UnknownKey {
        /// The input's index.
        input: usize,
        /// In hexadecimal.
        key: String,
    },
    /// The signature is invalid.
    #[error("The signature of {fingerprint} on input {input} is not valid.")]
    Invalid {
        /// The input's index.
        input: usize,
        /// The fingerprint of the key that supposedly signed.
        fingerprint: Fingerprint,
    },
    /// Some inputs are signed by a key and others are not.
    #[error("{0} has signed some inputs only.")]
    Incomplete(Fingerprint),
    /// Nothing was signed.
    #[error("There is no signature in it.")]
    Unsigned,
}

/// One of the maps of a PSBT.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PsbtPart {
    /// The global map.
    #[error("The head")]
    Head,
    /// The input with this index.
    #[error("Input {0}")]
    Input(usize),
    /// The output with this index.
    #[error("Output {0}")]
    Output(usize),
}

impl Deviation {
    /// The error code, such as `payout.sighash`.
    #[must_use]
    pub fn rule(&self) -> &'static str {
        match self {
            Self::TooLong(_) => "psbt.size",
            Self::Malformed(_) => "psbt.malformed",
            Self::Version(_) => "psbt.version",
            Self::Output(_) => "psbt.output",
            Self::Transaction { .. } => "psbt.txid",
            Self::Final(_) => "psbt.final",
            Self::Sighash(_) => "psbt.sighash",
            Self::Field { .. } => "psbt.field",
            Self::UnknownKey { .. } => "psbt.key",
            Self::Signature(_) | Self::Invalid { .. } => "psbt.signature",
            Self::Incomplete(_) => "psbt.incomplete",
            Self::Unsigned => "psbt.unsigned",
        }
    }
}
