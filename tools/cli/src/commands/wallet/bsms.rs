//! BIP-129 (BSMS): the records by which copayers put a wallet together.
//!
//! A key record (round 1) is one copayer's account, signed with its key; a
//! descriptor record (round 2) is the wallet with its first address. Both can
//! be encrypted with a token that all or each of them share.
//!
//! Deliberately absent: sessions that expire, and tokens as mnemonics or QR
//! codes.

mod seal;
mod signature;

use bitcoin::{Network, NetworkKind, bip32::Xpriv, secp256k1::Secp256k1};
use dctrl_wallet::{Chain, Key, Wallet};

pub(super) use self::seal::Token;
use super::{
    account::{extended, has_fingerprint, key},
    descriptors,
    formats::{Format, Found, wrong},
};
use crate::failure::Failure;

/// How every record begins.
pub(super) const NAME: &str = "BSMS";
/// The first line of every record.
const VERSION: &str = "BSMS 1.0";
/// What a template's `/**` stands for in our wallets.
const CHAINS: &str = "/0/*,/1/*";
/// What stands there if the descriptor is no template.
const NO_CHAINS: &str = "No path restrictions";
/// Longest description of a key, characters.
const DESCRIPTION_MAX: usize = 80;
/// Lines of a key record.
const KEY_LINES: usize = 5;

/// A copayer's account, as a signer hands it over in round 1.
#[derive(Debug)]
pub(super) struct KeyRecord {
    /// The account.
    pub(super) key: Key,
    /// For people.
    pub(super) description: String,
    /// Of the session, in hexadecimal.
    pub(super) token: String,
}

impl KeyRecord {
    /// The record of the account of `master` at `key`'s path, signed.
    ///
    /// # Errors
    /// The description is too long or has several lines.
    pub(super) fn write(
        key: &Key,
        master: &Xpriv,
        token: &Token,
        description: &str,
    ) -> Result<String, Failure> {
        let lines = description.lines().count();
        if lines > 1 || description.chars().count() > DESCRIPTION_MAX {
            let message = format!("one line of at most {DESCRIPTION_MAX} characters");
            return Err(Failure::usage("wallet.description", message));
        }
        let body = format!("{VERSION}\n{}\n{key}\n{description}", token.hex());
        let account = master
            .derive_priv(&Secp256k1::new(), &key.path)
            .map_err(anyhow::Error::from)?;
        let signature = signature::sign(&body, &account.private_key)?;
        Ok(format!("{body}\n{signature}"))
    }

    /// Reads one and checks its signature.
    ///
    /// # Errors
    /// It is no key record, or the key has not signed it.
    pub(super) fn read(text: &str, network: NetworkKind) -> Result<Self, Failure> {
        let text = text.trim();
        let lines: Vec<&str> = text.split('\n').collect();
        version(lines[0])?;
        let [_, token, key, description, signature] = lines[..] else {
            return Err(wrong(not_five(&lines)));
        };
        let key = account(key.trim_end())?;
        if key.xpub.network != network {
            return Err(wrong("its key belongs to another network"));
        }
        let (body, _) = text.rsplit_once('\n').unwrap_or_default();
        // Blanks at the ends of lines are signed, unless a program has put them there.
        let bare: Vec<&str> = body.split('\n').map(str::trim_end).collect();
        let signs = |body: &str| signature::holds(body, signature, &key.xpub.public_key);
        if !signs(body) && !signs(&bare.join("\n")) {
            let print = key.fingerprint;
            return Err(wrong(format!(
                "the key of {print} has not signed its record"
            )));
        }
        Ok(Self {
            key,
            description: description.trim_end().to_owned(),
            token: token.trim_end().to_owned(),
        })
    }
}

/// Checks the first line of a record.
fn version(line: &str) -> Result<(), Failure> {
    let line = line.trim_end();
    if line == VERSION {
        return Ok(());
    }
    Err(wrong(format!("it is of version {line:?}, not {VERSION:?}")))
}

/// Why a text of other lines is no key record.
fn not_five(lines: &[&str]) -> String {
    let has = |part: &str| lines.get(1).is_some_and(|line| line.contains(part));
    if has("(") {
        return "it is a wallet's record, not a copayer's: `dctrl wallet check` reads it"
            .to_owned();
    }
    let number = lines.len();
    let lacking = match number {
        3 | 4 => {
            ": it lacks the signature, which Sparrow writes where its file `config` says \
             \"signBsmsExports\": true"
        }
        _ => "",
    };
    format!("a key record has {KEY_LINES} lines, not {number}{lacking}")
}

/// An account as `[fingerprint/path]xpub`.
fn account(text: &str) -> Result<Key, Failure> {
    let none = || wrong("its key is no extended public key with its origin");
    let behind_bracket = text.strip_prefix('[');
    let (origin, xpub) = behind_bracket
        .and_then(|rest| rest.split_once(']'))
        .ok_or_else(none)?;
    let (fingerprint, path) = origin.split_once('/').unwrap_or((origin, ""));
    let key = key(fingerprint, path, extended(xpub)?.0)?;
    if has_fingerprint(&key) {
        return Ok(key);
    }
    Err(none())
}

/// The record of round 2.
pub(super) fn descriptor_record(wallet: &Wallet) -> String {
    let keys = wallet.keys().iter().map(|key| format!("{key}/**"));
    let keys: Vec<String> = keys.collect();
    let (threshold, keys) = (wallet.threshold(), keys.join(","));
    let first = wallet.address(Chain::Payments, 0);
    format!("{VERSION}\nwsh(sortedmulti({threshold},{keys}))\n{CHAINS}\n{first}")
}

/// Reads a record of round 2.
///
/// # Errors
/// It is none, or its wallet is not of our kind.
pub(super) fn read_descriptor(text: &str, network: Network) -> Result<Found, Failure> {
    let lines: Vec<&str> = text.trim().lines().map(str::trim).collect();
    version(lines.first().copied().unwrap_or_default())?;
    let line = |number: usize| lines.get(number).copied().unwrap_or_default();
    let (descriptor, chains, first) = (line(1), line(2), line(3));
    if !descriptor.contains('(') && chains.contains("pub") {
        return Err(wrong(
            "it is a copayer's key record, of round 1: `dctrl wallet gather` takes those of all",
        ));
    }
    if lines.len() > 4 {
        let message = format!("a descriptor record has 4 lines, not {}", lines.len());
        return Err(wrong(message));
    }
    // Some name both chains in the descriptor already, and some do not say.
    let said = chains.replace(' ', "");
    if !["", CHAINS, &NO_CHAINS.replace(' ', "")].contains(&said.as_str()) {
        return Err(wrong(format!(
            "its path restrictions are {chains:?}, not {CHAINS:?}"
        )));
    }
    let wallet = descriptors::wallet(&descriptors::find(descriptor), network)?;
    Ok(Found {
        format: Format::Bsms,
        wallet: of_both_chains(wallet, first),
        first_address: Some(first.to_owned()).filter(|first| !first.is_empty()),
        besides: 0,
    })
}

/// Nunchuk writes `/*` and means both chains: the first address shows it.
fn of_both_chains(wallet: Wallet, first: &str) -> Wallet {
    if wallet.has_change() {
        return wallet;
    }
    let both = Wallet::of(wallet.threshold(), wallet.keys(), wallet.network());
    let both = both.ok().filter(|both| {
        let address = both.address(Chain::Payments, 0).to_string();
        address.eq_ignore_ascii_case(first)
    });
    both.unwrap_or(wallet)
}

#[cfg(test)]
mod tests;
