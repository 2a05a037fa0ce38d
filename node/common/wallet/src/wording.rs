//! The words for addresses and PSBTs that cannot be read.
//!
//! The ledger stores them in receipts, so they must not change with the `bitcoin` crate. They are
//! the words that its version 0.32 had when protocol versions 0 and 1 were released.

use bitcoin::hex::DisplayHex;
use bitcoin::psbt::{Error, raw};
use bitcoin::{base58, bech32, ecdsa};

use crate::deviation::Deviation;

/// For a well-formed address of another network.
pub(crate) const OTHER_NETWORK: &str = "validation error";

const BASE58_ADDRESS_BYTES_MAX: usize = 50;
/// A prefix byte and a hash.
const BASE58_PAYLOAD_BYTES: usize = 21;

/// What is wrong with a text that is not an address of any network.
pub(crate) fn address(text: &str) -> &'static str {
    if bech32::segwit::decode(text).is_ok() {
        return "tried to parse an unknown hrp";
    }
    if text.len() > BASE58_ADDRESS_BYTES_MAX {
        return "legacy address base58 string";
    }
    match base58::decode_check(text).map(|payload| payload.len()) {
        Err(_) => "base58 error",
        Ok(BASE58_PAYLOAD_BYTES) => "legacy address base58 prefix",
        Ok(_) => "legacy address base58 data",
    }
}

/// What is wrong with bytes that are not a PSBT.
pub(crate) fn psbt(error: Error) -> Deviation {
    let key = |key: raw::Key| format!("type: {:#x}, key: {:x}", key.type_value, key.key.as_hex());
    Deviation::Malformed(match error {
        Error::InvalidEcdsaSignature(error) => {
            return Deviation::Signature(signature(&error).to_owned());
        }
        Error::InvalidKey(which) => format!("invalid key: {}", key(which)),
        Error::DuplicateKey(which) => format!("duplicate key: {}", key(which)),
        Error::NonStandardSighashType(kind) => format!("non-standard sighash type: {kind}"),
        // The library hands over parts of these four as text. Its version is pinned, and a test
        // of the ledger fails if they change.
        Error::InvalidPreimageHashPair {
            hash_type,
            preimage,
            hash,
        } => {
            format!("Preimage {preimage:?} does not match {hash_type:?} hash {hash:?}")
        }
        Error::Taproot(text) => format!("taproot error -  {text}"),
        Error::XPubKey(text) => format!("xpub key error -  {text}"),
        Error::Version(text) => format!("version error {text}"),
        other => without_details(&other).to_owned(),
    })
}

fn without_details(error: &Error) -> &'static str {
    match error {
        Error::InvalidMagic => "invalid magic",
        Error::InvalidSeparator => "invalid separator",
        Error::InvalidProprietaryKey => {
            "non-proprietary key type found when proprietary key was expected"
        }
        Error::UnsignedTxHasScriptSigs => "the unsigned transaction has script sigs",
        Error::UnsignedTxHasScriptWitnesses => "the unsigned transaction has script witnesses",
        Error::MustHaveUnsignedTx => {
            "partially signed transactions must have an unsigned transaction"
        }
        Error::NoMorePairs => "no more key-value pairs for this psbt map",
        Error::InvalidHash(_) => "invalid hash when parsing slice",
        Error::ConsensusEncoding(_) => "bitcoin consensus encoding error",
        Error::InvalidPublicKey(_) => "invalid public key",
        Error::InvalidSecp256k1PublicKey(_) => "invalid secp256k1 public key",
        Error::InvalidXOnlyPublicKey => "invalid xonly public key",
        Error::InvalidTaprootSignature(_) => "invalid taproot signature",
        Error::InvalidControlBlock => "invalid control block",
        Error::InvalidLeafVersion => "invalid leaf version",
        Error::TapTree(_) => "taproot tree error",
        Error::PartialDataConsumption => "data not consumed entirely when explicitly deserializing",
        Error::Io(_) => "I/O error",
        // The other errors come from combining and extracting, not from reading.
        _ => "it cannot be read",
    }
}

fn signature(error: &ecdsa::Error) -> &'static str {
    match error {
        ecdsa::Error::Hex(_) => "signature hex decoding error",
        ecdsa::Error::SighashType(_) => "non-standard signature hash type",
        ecdsa::Error::EmptySignature => "empty ECDSA signature",
        _ => "secp256k1",
    }
}
