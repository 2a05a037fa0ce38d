//! Extended public keys as other programs write them.

use bitcoin::base58;
use bitcoin::bip32::Xpub;

use crate::Key;

/// The kinds of scripts that an extended key is for, by its first letters (SLIP-132).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scripts {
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
#[must_use]
pub fn extended_key(text: &str) -> Option<(Xpub, Scripts)> {
    let mut bytes = base58::decode_check(text).ok()?;
    let (version, _) = bytes.split_first_chunk_mut::<4>()?;
    let (_, plain, scripts) = VERSIONS.iter().find(|(known, ..)| known == version)?;
    *version = *plain;
    Some((Xpub::decode(&bytes).ok()?, *scripts))
}

impl Key {
    /// The one `[fingerprint/path]xpub` in a pasted text, such as a key record of BIP-129. Mail
    /// programs may have broken its line.
    #[must_use]
    pub fn find(text: &str) -> Option<Self> {
        /// Every extended key has this many characters.
        const LENGTH: usize = 111;
        let text = text.replace(char::is_whitespace, "");
        let mut found = text.split('[').skip(1).filter_map(|part| {
            let (origin, rest) = part.split_once(']')?;
            let (fingerprint, path) = origin.split_once('/')?;
            Some(Self {
                fingerprint: fingerprint.to_lowercase().parse().ok()?,
                path: path.replace(['H', '’'], "h").parse().ok()?,
                xpub: extended_key(rest.get(..LENGTH)?)?.0,
            })
        });
        found
            .next()
            .filter(|first| found.all(|other| other == *first))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn xpub(seed: u8) -> Xpub {
        let master = bitcoin::bip32::Xpriv::new_master(bitcoin::NetworkKind::Test, &[seed; 32]);
        Xpub::from_priv(&bitcoin::secp256k1::Secp256k1::new(), &master.unwrap())
    }

    #[test]
    fn every_spelling_of_an_extended_key_is_the_same_key() {
        let plain = xpub(1);
        let letters = [
            "xpub", "ypub", "zpub", "Ypub", "Zpub", "tpub", "upub", "vpub", "Upub", "Vpub",
        ];
        for ((version, as_plain, scripts), letters) in VERSIONS.iter().zip(letters) {
            let mut bytes = plain.encode();
            bytes[..4].copy_from_slice(version);
            let text = base58::encode_check(&bytes);
            assert!(text.starts_with(letters), "{text}");
            let (read, meant) = extended_key(&text).unwrap();
            assert_eq!(read.encode()[4..], plain.encode()[4..]);
            assert_eq!(read.encode()[..4], *as_plain);
            assert_eq!(meant, *scripts);
        }
    }

    #[test]
    fn a_key_is_found_in_pasted_text_unless_there_are_two() {
        let key = format!("[05EC7C5F/48'/1h/0H/2’]{}", xpub(1));
        let expected = Key::find(&key).unwrap();
        assert_eq!(expected.xpub, xpub(1));
        let (start, end) = key.split_at(60);
        for text in [
            format!("BSMS 1.0\n00\n{key}\nAnn\n"),
            format!(" {start}\r\n{end}/0/*"),
            format!("{key} {key}"),
        ] {
            assert_eq!(Key::find(&text).as_ref(), Some(&expected), "{text}");
        }
        assert_eq!(Key::find(&format!("{key} [05ec7c5f/48h]{}", xpub(2))), None);
        assert_eq!(Key::find(start), None);
    }
}
