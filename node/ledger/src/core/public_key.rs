//! Which Ed25519 keys may be registered.
//!
//! The same rule as the consensus has for its rosters, which this crate does
//! not import: a canonical encoding of a curve point that is not of small
//! order. Under a key of small order one signature holds for every message.

use dctrl_proto::v1::Refusal;
use ed25519_zebra::VerificationKey;

use crate::core::ids;
use crate::core::refuse::{ensure, invalid};

/// The y coordinates of the points of small order, little-endian; the sign
/// bit is left out, so that both points of each are meant.
const SMALL_ORDER_Y: [&str; 5] = [
    "0100000000000000000000000000000000000000000000000000000000000000",
    "ecffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff7f",
    "0000000000000000000000000000000000000000000000000000000000000000",
    "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05",
    "c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a",
];

/// Refuses what is no acceptable public key.
pub(crate) fn check(field: &str, key: &[u8]) -> Result<(), Refusal> {
    require(field, key, is_acceptable)
}

/// Refuses only a key under which anybody could sign. The actions of the first release take bytes
/// that are no key at all, for a record that is not to sign yet.
pub(crate) fn check_harmless(field: &str, key: &[u8]) -> Result<(), Refusal> {
    require(field, key, is_harmless)
}

fn require(field: &str, key: &[u8], fits: fn(&[u8; 32]) -> bool) -> Result<(), Refusal> {
    ids::bytes32(field, key)?;
    let bytes = <[u8; 32]>::try_from(key).unwrap_or_default();
    ensure(fits(&bytes), || invalid(field, reason!("key.point")))
}

fn y_of(point: &[u8; 32]) -> [u8; 32] {
    let mut y = *point;
    y[31] &= 0x7f;
    y
}

/// Whether a point is written as RFC 8032 has it, if it is one.
pub(crate) fn is_canonical(point: &[u8; 32]) -> bool {
    let y = y_of(point);
    let is_high = y[31] == 0x7f && y[1..31] == [0xff; 30];
    // y is below 2^255 - 19. If it is 1 or -1, x is 0 and has no sign.
    let is_signless = (is_high && y[0] == 0xec) || (y[0] == 1 && y[1..] == [0; 31]);
    (!is_high || y[0] < 0xed) && (!is_signless || y == *point)
}

fn is_harmless(key: &[u8; 32]) -> bool {
    is_canonical(key) && !SMALL_ORDER_Y.contains(&hex::encode(y_of(key)).as_str())
}

fn is_acceptable(key: &[u8; 32]) -> bool {
    is_harmless(key) && VerificationKey::try_from(*key).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_of_small_order_or_not_canonical_is_refused_and_a_real_one_accepted() {
        for text in SMALL_ORDER_Y {
            let mut key = [0; 32];
            hex::decode_to_slice(text, &mut key).unwrap();
            assert!(!is_acceptable(&key), "{text}");
            key[31] |= 0x80;
            assert!(!is_acceptable(&key), "{text} with its sign");
        }
        // y = p + 3 names the same point as y = 3, which is on the curve.
        let mut three = [0; 32];
        three[0] = 3;
        assert!(is_acceptable(&three));
        let mut above = [0xff; 32];
        (above[0], above[31]) = (0xf0, 0x7f);
        assert!(
            VerificationKey::try_from(above).is_ok(),
            "a point, badly written"
        );
        assert!(!is_acceptable(&above));
    }

    #[test]
    fn what_is_no_point_is_harmless_and_one_of_small_order_is_not() {
        assert!(check("key", &[2; 32]).is_err() && check_harmless("key", &[2; 32]).is_ok());
        assert!(check_harmless("key", &[0; 32]).is_err());
    }

    #[test]
    fn a_key_has_32_bytes() {
        assert_eq!(check("key", &[1; 31]).unwrap_err().rule, "bytes.length");
        assert_eq!(check("key", &[1; 33]).unwrap_err().rule, "bytes.length");
    }
}
