//! What an invoice (BOLT 11) asks a wallet to pay, and for which hash.
//!
//! This is part of the protocol, so it is read here and not by a library that may learn to take
//! more. The signature is not checked: it only says which node is paid.

use bitcoin::bech32::primitives::decode::CheckedHrpstring;
use bitcoin::bech32::{Bech32, Fe32, Fe32IterExt};
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::Sats;

/// The most that its checksum is made for, and more than a QR code on a machine holds well.
const CHARACTERS_MAX: usize = 1023;
/// Lengths in characters, of five bits each.
const TIMESTAMP: usize = 7;
const SIGNATURE: usize = 104;
const HASH: usize = 52;

/// The payment hash of an invoice for exactly `sats` on this network.
///
/// # Errors
/// What else it is.
pub(super) fn payment_hash(text: &str, network: &str, sats: Sats) -> Result<Vec<u8>, Reason> {
    let plain = |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit();
    if text.len() > CHARACTERS_MAX || !text.bytes().all(plain) {
        return Err(reason!("lightning.bolt11/characters"));
    }
    let checked =
        CheckedHrpstring::new::<Bech32>(text).map_err(|_| reason!("lightning.bolt11/format"))?;
    let prefix = match network {
        "bitcoin" => "lnbc",
        "regtest" => "lnbcrt",
        "signet" => "lntbs",
        _ => "lntb",
    };
    let asked = checked
        .hrp()
        .as_str()
        .strip_prefix(prefix)
        .and_then(pico_bitcoin);
    if asked != Some(u128::from(sats) * 10_000) {
        return Err(reason!("lightning.bolt11/amount"));
    }
    let data = checked.data_part_ascii_no_checksum().iter();
    let data: Vec<Fe32> = data
        .filter_map(|one| Fe32::from_char(char::from(*one)).ok())
        .collect();
    only_hash(&data).ok_or_else(|| reason!("lightning.bolt11/hash_count"))
}

fn pico_bitcoin(amount: &str) -> Option<u128> {
    let units = [("m", 9), ("u", 6), ("n", 3), ("p", 0), ("", 12)];
    let mut units = units.into_iter();
    let (digits, zeros) =
        units.find_map(|(unit, zeros)| Some((amount.strip_suffix(unit)?, zeros)))?;
    Some(u128::from(digits.parse::<u64>().ok()?) * 10_u128.pow(zeros))
}

/// Of two, wallets might pay the other one.
fn only_hash(data: &[Fe32]) -> Option<Vec<u8>> {
    let mut fields = data.get(TIMESTAMP..data.len().checked_sub(SIGNATURE)?)?;
    let mut hash = None;
    while let [kind, high, low, rest @ ..] = fields {
        let length = usize::from(high.to_u8()) * 32 + usize::from(low.to_u8());
        let (value, next) = rest.split_at_checked(length)?;
        if *kind == Fe32::P && (length != HASH || hash.replace(value).is_some()) {
            return None;
        }
        fields = next;
    }
    let hash = hash.filter(|_| fields.is_empty())?;
    Some(hash.iter().copied().fes_to_bytes().collect())
}
