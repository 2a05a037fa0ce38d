//! The formats in which programs keep a wallet of several keys.

use std::str::FromStr;

use bitcoin::Network;
use clap::ValueEnum;
use dctrl_host::settings::spelling;
use dctrl_wallet::{Chain, KEYS_MAX, Key, Wallet, WalletError};
use serde::Serialize;

use super::{bsms, caravan, coldcard, descriptors, foreign, json};
use crate::failure::Failure;

/// How a wallet is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, ValueEnum)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Format {
    /// Just the descriptor for receiving and change addresses (BIP-380, BIP-389)
    Descriptor,
    /// Sparrow's output descriptor file
    Sparrow,
    /// Specter Desktop's JSON
    Specter,
    /// Caravan's JSON, which Unchained reads too
    Caravan,
    /// Input for Bitcoin Core's `importdescriptors`
    Core,
    /// The descriptor record of BIP-129
    Bsms,
    /// Coldcard's text file, which BlueWallet, Jade, Keystone, Nunchuk and Passport also read
    Coldcard,
    /// Electrum's wallet file, which is only read
    #[value(skip)]
    Electrum,
}

/// What a file says.
#[derive(Debug)]
pub(super) struct Found {
    /// Written for which program.
    pub(super) format: Format,
    /// The wallet that it describes. [`super::account`] fills in missing origins.
    pub(super) wallet: Wallet,
    /// If the file names one.
    pub(super) first_address: Option<String>,
    /// Descriptors of single keys that the same file also has.
    pub(super) besides: usize,
}

/// The wallet for another program, with a line end.
///
/// # Errors
/// The wallet has no chain for change, which these formats expect.
pub(super) fn write(
    format: Format,
    wallet: &Wallet,
    name: &str,
    since_s: u64,
) -> Result<String, Failure> {
    let missing = || Failure::usage("wallet.change", "the wallet has no chain for change");
    let both = wallet.multipath().ok_or_else(missing)?;
    let payments = wallet.descriptor(Chain::Payments).ok_or_else(missing)?;
    let change = wallet.descriptor(Chain::Change).ok_or_else(missing)?;
    let text = match format {
        Format::Descriptor => both,
        Format::Sparrow => format!(
            "# Both chains (BIP-389)\n{both}\n\n# Payments\n{payments}\n\n# Change\n{change}"
        ),
        Format::Specter => json::specter(wallet, name, payments)?,
        Format::Caravan => caravan::write(wallet, name)?,
        Format::Core => json::core(payments, change, since_s)?,
        Format::Bsms => bsms::descriptor_record(wallet),
        Format::Coldcard => coldcard::write(wallet, name),
        Format::Electrum => return Err(Failure::usage("wallet.format", "it is only read")),
    };
    Ok(text.trim_end().to_owned() + "\n")
}

/// The text of a file. What counts is ASCII in all formats, so that names in the
/// codes of old systems do no harm.
///
/// # Errors
/// It is no text, and named if it is known.
pub(super) fn text(bytes: &[u8]) -> Result<String, Failure> {
    if let Some(other) = foreign::beginning(bytes) {
        return Err(other);
    }
    let is_binary = |byte: &u8| *byte < b'\t';
    let text = spelling::text(bytes).or_else(|none| {
        if bytes.iter().any(is_binary) {
            return Err(none);
        }
        spelling::text(String::from_utf8_lossy(bytes).as_bytes())
    });
    let text = text.map_err(|none| wrong(format!("{none}. {}", foreign::READ)))?;
    Ok(text.trim().to_owned())
}

/// What a file describes; its format shows in how it begins.
///
/// # Errors
/// It is none of the formats, or not a wallet of our kind.
pub(super) fn read(text: &str, network: Network) -> Result<Found, Failure> {
    if let Some(other) = foreign::beginning(text.as_bytes()) {
        return Err(other);
    }
    if text.starts_with(bsms::NAME) {
        return bsms::read_descriptor(text, network);
    }
    let is_origin = text.starts_with('[') && text[1..].starts_with(|c: char| c.is_ascii_hexdigit());
    if text.starts_with(['{', '[', '"']) && !is_origin {
        return json::read(text, network);
    }
    if coldcard::is_meant(text) {
        return coldcard::read(text, network);
    }
    let found = descriptors::find(text);
    if found.is_empty() {
        // With a command line or the marks of a chat around it.
        return match (text.find("\n{"), text.rfind('}')) {
            (Some(start), Some(end)) if start < end => json::read(&text[start + 1..=end], network),
            _ => Err(foreign::text(text)),
        };
    }
    Ok(Found {
        format: match found.len() {
            1 => Format::Descriptor,
            _ => Format::Sparrow,
        },
        wallet: descriptors::wallet(&found, network)?,
        first_address: None,
        besides: 0,
    })
}

/// What a file describes by its keys, of which it says how many there are.
///
/// # Errors
/// The numbers do not fit, or there is no such wallet.
pub(super) fn of_keys(
    format: Format,
    needed: usize,
    all: usize,
    keys: &[Key],
    network: Network,
) -> Result<Found, Failure> {
    if all != keys.len() || all > KEYS_MAX {
        let has = keys.len();
        return Err(wrong(format!("it is of {all} signers, and has {has} keys")));
    }
    Ok(Found {
        format,
        wallet: Wallet::of(needed, keys, network).map_err(|problems| refused(&problems))?,
        first_address: None,
        besides: 0,
    })
}

/// Why there is no such wallet.
pub(super) fn refused(problems: &[WalletError]) -> Failure {
    let problems: Vec<String> = problems.iter().map(ToString::to_string).collect();
    wrong(problems.join(" "))
}

/// A file that describes no wallet of ours.
pub(super) fn wrong(message: impl Into<String>) -> Failure {
    Failure::Unverified {
        rule: "wallet.file",
        message: message.into(),
    }
}

/// A network in the words of Bitcoin Core and of the configuration.
pub(crate) fn network(text: &str) -> Result<Network, String> {
    Network::from_str(text).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests;
