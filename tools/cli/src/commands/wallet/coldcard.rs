//! The text by which Coldcard takes a wallet and hands it on. BlueWallet,
//! Caravan, Electrum, Jade, Keystone, Nunchuk, Passport and Sparrow write it too.
//!
//! Each line has a label; a path is that of all keys below it, or of the next one
//! alone if it stands in a comment, as BlueWallet does it.

use std::fmt::Write;

use bitcoin::Network;
use dctrl_wallet::{Key, Wallet};

use super::{
    account::{extended, key, private},
    formats::{Format, Found, of_keys, wrong},
};
use crate::failure::Failure;

/// Longest name of a wallet that Coldcard takes, characters.
const NAME_MAX: usize = 20;

/// Whether a text is meant as one of these.
pub(super) fn is_meant(text: &str) -> bool {
    labelled(text).any(|(label, _)| label == "policy")
}

/// The wallet for all of them.
pub(super) fn write(wallet: &Wallet, name: &str) -> String {
    let name: String = name.chars().take(NAME_MAX).collect();
    let (needed, all) = (wallet.threshold(), wallet.keys().len());
    let mut text = format!(
        "# Coldcard Multisig setup file (written by dctrl)\n#\n\
         Name: {name}\nPolicy: {needed} of {all}\nFormat: P2WSH\n"
    );
    for key in wallet.keys() {
        let print = key.fingerprint.to_string().to_uppercase();
        let _ = write!(
            text,
            "\nDerivation: m/{}\n{print}: {}\n",
            key.path, key.xpub
        );
    }
    text
}

/// What such a text describes.
///
/// # Errors
/// It is no wallet of ours.
pub(super) fn read(text: &str, network: Network) -> Result<Found, Failure> {
    let mut policy = None;
    // What Coldcard takes if nothing is said.
    let mut scripts = "P2SH".to_owned();
    let (mut path, mut next_path) = ("", None);
    let mut keys: Vec<Key> = Vec::new();
    for (label, value) in labelled(text) {
        match label.as_str() {
            "policy" => policy = numbers(value),
            "derivation" => path = value,
            "#derivation" => next_path = Some(value),
            "format" => scripts = value.to_uppercase(),
            "seed" => return Err(private()),
            print if is_fingerprint(print) => {
                let (xpub, _) = extended(value)?;
                keys.push(key(print, next_path.take().unwrap_or(path), xpub)?);
            }
            _ => {}
        }
    }
    let (needed, all) = policy.ok_or_else(|| wrong("its policy is not such as \"2 of 3\""))?;
    if scripts != "P2WSH" {
        return Err(wrong(format!("its addresses are {scripts}, not P2WSH")));
    }
    of_keys(Format::Coldcard, needed, all, &keys, network)
}

/// The lines that have a label, which is in small letters.
fn labelled(text: &str) -> impl Iterator<Item = (String, &str)> {
    text.lines().filter_map(|line| {
        let (label, value) = line.split_once(':')?;
        let label = label.trim().replace("# ", "#").to_lowercase();
        Some((label, value.trim()))
    })
}

/// How many sign, and of how many: `2 of 3`, `2/3`.
fn numbers(text: &str) -> Option<(usize, usize)> {
    let digits = |character: char| !character.is_ascii_digit();
    let mut numbers = text.split(digits).filter(|number| !number.is_empty());
    Some((numbers.next()?.parse().ok()?, numbers.next()?.parse().ok()?))
}

fn is_fingerprint(text: &str) -> bool {
    text.len() == 8 && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}
