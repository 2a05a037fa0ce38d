//! How other programs write a copayer's account: the fingerprint and the path of
//! its origin, its extended key, and what stands there if they do not know.
//!
//! SLIP-132 gives extended keys other first letters for each kind of script,
//! such as Zpub for P2WSH; the key is the same.

use std::str::FromStr;

use bitcoin::{
    base58,
    bip32::{ChildNumber, DerivationPath, Fingerprint, Xpub},
};
use dctrl_wallet::Key;

use super::formats::wrong;
use crate::failure::Failure;

/// The kinds of scripts that an extended key is for, by its first letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scripts {
    /// xpub and tpub: of any kind, or P2SH if a program tells kinds apart.
    Plain,
    /// Zpub and Vpub.
    Wsh,
    /// Ypub and Upub.
    ShWsh,
    /// ypub, zpub, upub and vpub.
    OneKey,
}

const MAIN: [u8; 4] = [0x04, 0x88, 0xb2, 0x1e];
const TEST: [u8; 4] = [0x04, 0x35, 0x87, 0xcf];

/// The first bytes of each kind, with those of the plain key.
const VERSIONS: [([u8; 4], [u8; 4], Scripts); 10] = [
    (MAIN, MAIN, Scripts::Plain),
    ([0x04, 0x9d, 0x7c, 0xb2], MAIN, Scripts::OneKey),
    ([0x04, 0xb2, 0x47, 0x46], MAIN, Scripts::OneKey),
    ([0x02, 0x95, 0xb4, 0x3f], MAIN, Scripts::ShWsh),
    ([0x02, 0xaa, 0x7e, 0xd3], MAIN, Scripts::Wsh),
    (TEST, TEST, Scripts::Plain),
    ([0x04, 0x4a, 0x52, 0x62], TEST, Scripts::OneKey),
    ([0x04, 0x5f, 0x1c, 0xf6], TEST, Scripts::OneKey),
    ([0x02, 0x42, 0x89, 0xef], TEST, Scripts::ShWsh),
    ([0x02, 0x57, 0x54, 0x83], TEST, Scripts::Wsh),
];

/// An extended public key in any of its spellings.
///
/// # Errors
/// It is none; a private one is named as such, and never repeated.
pub(super) fn extended(text: &str) -> Result<(Xpub, Scripts), Failure> {
    let text = text.trim();
    if text.get(1..4) == Some("prv") {
        return Err(private());
    }
    let none = || wrong(format!("{text:?} is no extended public key"));
    let mut bytes = base58::decode_check(text).map_err(|_| none())?;
    let (version, _) = bytes.split_first_chunk_mut::<4>().ok_or_else(none)?;
    let (_, plain, scripts) = VERSIONS
        .iter()
        .find(|(known, ..)| known == version)
        .ok_or_else(none)?;
    *version = *plain;
    Ok((Xpub::decode(&bytes).map_err(|_| none())?, *scripts))
}

/// A file that can sign.
pub(super) fn private() -> Failure {
    wrong(
        "it has private keys: whoever gets this file can sign with them. \
         Keep it to yourself, and export the wallet without them",
    )
}

/// An account with what a file says of its origin.
///
/// # Errors
/// The fingerprint or the path is neither one nor said to be unknown.
pub(super) fn key(fingerprint: &str, path: &str, xpub: Xpub) -> Result<Key, Failure> {
    let (fingerprint, path) = (fingerprint.trim(), path.trim());
    let bad = |what: &str, text: &str| wrong(format!("the {what} {text:?} cannot be read"));
    Ok(Key {
        fingerprint: if is_left_open(fingerprint) {
            Fingerprint::default()
        } else {
            Fingerprint::from_str(&fingerprint.to_lowercase())
                .map_err(|_| bad("fingerprint", fingerprint))?
        },
        path: if is_left_open(path) {
            DerivationPath::default()
        } else {
            DerivationPath::from_str(&path.replace('H', "h")).map_err(|_| bad("path", path))?
        },
        xpub,
    })
}

/// Caravan writes a whole sentence behind the first word.
fn is_left_open(text: &str) -> bool {
    text.is_empty() || text.to_lowercase().starts_with("unknown")
}

/// Whether a file gives this key's master fingerprint. If not, it has zeros there, or the
/// fingerprint of the parent key.
pub(super) fn has_fingerprint(key: &Key) -> bool {
    let is_parents = key.fingerprint == key.xpub.parent_fingerprint && key.xpub.depth > 1;
    key.fingerprint != Fingerprint::default() && !is_parents
}

/// Whether a file gives this key's path. If not, it has no path, a path of zeros, or the usual path
/// after an unknown fingerprint.
pub(super) fn has_path(key: &Key) -> bool {
    let zero = ChildNumber::Normal { index: 0 };
    has_fingerprint(key) && key.path.into_iter().any(|step| *step != zero)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testnet::wallet::Wallet as Keys;

    fn xpub() -> Xpub {
        let keys = Keys::from_seeds(&[[1; 32], [2; 32], [3; 32]]).unwrap();
        let wallet = dctrl_wallet::Wallet::parse(&keys.descriptor, bitcoin::Network::Regtest);
        wallet.unwrap().keys()[0].xpub
    }

    #[test]
    fn every_spelling_of_an_extended_key_is_the_same_key() {
        let plain = xpub();
        let letters = [
            "xpub", "ypub", "zpub", "Ypub", "Zpub", "tpub", "upub", "vpub", "Upub", "Vpub",
        ];
        for ((version, as_plain, scripts), letters) in VERSIONS.iter().zip(letters) {
            let mut bytes = plain.encode();
            bytes[..4].copy_from_slice(version);
            let text = base58::encode_check(&bytes);
            assert!(text.starts_with(letters), "{text}");
            let (read, meant) = extended(&text).unwrap();
            assert_eq!(read.encode()[4..], plain.encode()[4..]);
            assert_eq!(read.encode()[..4], *as_plain);
            assert_eq!(meant, *scripts);
        }
    }

    #[test]
    fn a_private_key_is_named_and_never_repeated() {
        let master = bitcoin::bip32::Xpriv::new_master(bitcoin::NetworkKind::Test, &[7; 32]);
        let text = master.unwrap().to_string();
        let message = extended(&text).unwrap_err().to_string();
        assert!(message.contains("private keys"), "{message}");
        assert!(!message.contains(&text[4..20]), "{message}");
        let cut = &xpub().to_string()[..100];
        assert!(extended(cut).unwrap_err().to_string().contains(cut));
    }

    #[test]
    fn an_origin_that_a_program_does_not_know_is_told_from_one_that_it_knows() {
        let parent = xpub().parent_fingerprint.to_string();
        for (fingerprint, path, with_fingerprint, with_path) in [
            ("05EC7C5F", "m/48H/1h/0'/2'", true, true),
            ("05ec7c5f", "unknown", true, false),
            ("05ec7c5f", "Unknown (write it down!)", true, false),
            ("05ec7c5f", "m/0/0/0/0", true, false),
            ("05ec7c5f", "m", true, false),
            ("00000000", "m/48'/1'/0'/2'", false, false),
            ("Unknown", "", false, false),
            (&parent, "m/0", false, false),
        ] {
            let key = key(fingerprint, path, xpub()).unwrap();
            assert_eq!(has_fingerprint(&key), with_fingerprint, "{key}");
            assert_eq!(has_path(&key), with_path, "{key}");
        }
        for (fingerprint, path) in [("5ec7c5f", "m"), ("05ec7c5f", "48/x")] {
            assert!(key(fingerprint, path, xpub()).is_err());
        }
    }
}
