//! How other programs write a copayer's account: the fingerprint and the path of
//! its origin, its extended key, and what stands there if they do not know.
//!
//! SLIP-132 gives extended keys other first letters for each kind of script,
//! such as Zpub for P2WSH; the key is the same.

use std::str::FromStr;

use bitcoin::bip32::{ChildNumber, DerivationPath, Fingerprint, Xpub};
pub(super) use dctrl_wallet::Scripts;
use dctrl_wallet::{Key, extended_key};

use super::formats::wrong;
use crate::failure::Failure;

/// An extended public key in any of its spellings.
///
/// # Errors
/// It is none; a private one is named as such, and never repeated.
pub(super) fn extended(text: &str) -> Result<(Xpub, Scripts), Failure> {
    let text = text.trim();
    if text.get(1..4) == Some("prv") {
        return Err(private());
    }
    extended_key(text).ok_or_else(|| wrong(format!("{text:?} is no extended public key")))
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
