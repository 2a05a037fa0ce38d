//! A P-256 passkey whose secret and nonce are both 1, so that it signs the same in every run.

use bitcoin::hashes::{Hash, sha256};
use dctrl_proto::member_key::passkey_challenge;
use dctrl_proto::v1::PasskeySignIn;

/// The curve's generator, as a `SubjectPublicKeyInfo`.
pub(super) const PUBLIC: &str = "3059301306072a8648ce3d020106082a8648ce3d03010703420004\
    6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296\
    4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5";
/// The two halves of its x coordinate.
const X: [u128; 2] = [
    0x6b17_d1f2_e12c_4247_f8bc_e6e5_63a4_40f2,
    0x7703_7d81_2deb_33a0_f4a1_3945_d898_c296,
];
const HOST: &str = "example.org";
const PRESENT_AND_VERIFIED: u8 = 0b101;

fn digest(bytes: &[u8]) -> [u8; 32] {
    sha256::Hash::hash(bytes).to_byte_array()
}

fn base64_url(bytes: &[u8]) -> String {
    const DIGITS: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    let byte = |at: usize| usize::from(bytes.get(at).copied().unwrap_or_default());
    let digit = |bit: usize| (byte(bit / 8) * 256 + byte(bit / 8 + 1)) >> (10 - bit % 8);
    let bits = (0..8 * bytes.len()).step_by(6);
    bits.map(|bit| char::from(DIGITS[digit(bit) % 64]))
        .collect()
}

/// The signature is `(x, x + digest)`. There is none unless that sum is encoded in just 32 bytes.
fn sign(bytes: &[u8]) -> Option<Vec<u8>> {
    let digest = digest(bytes);
    let (low, carry) = u128::from_be_bytes(*digest.last_chunk()?).overflowing_add(X[1]);
    let high = u128::from_be_bytes(*digest.first_chunk()?).checked_add(X[0] + u128::from(carry))?;
    let [r, s] = [X, [high, low]].map(|halves| halves.map(u128::to_be_bytes).concat());
    (s[0] < 0x80).then(|| [&[0x30, 68, 2, 32][..], &r, &[2, 32], &s].concat())
}

/// Fills in the authenticator's response.
pub(super) fn respond(cluster: &[u8], mut it: PasskeySignIn) -> Option<PasskeySignIn> {
    // The example of `passkey.add`, which the honest side uses, has the same key under another id.
    it.credential_id = vec![2];
    let challenge = base64_url(&passkey_challenge(cluster, &it.key, it.requested_ms));
    it.authenticator_data = [
        &digest(HOST.as_bytes())[..],
        &[PRESENT_AND_VERIFIED, 0, 0, 0, 0],
    ]
    .concat();
    (it.signature, it.client_data) = (0..u8::MAX).find_map(|attempt| {
        let client = format!(
            r#"{{"type":"webauthn.get","challenge":"{challenge}","origin":"https://{HOST}","attempt":{attempt}}}"#
        );
        let signed = [&it.authenticator_data[..], &digest(client.as_bytes())].concat();
        Some((sign(&signed)?, client.into_bytes()))
    })?;
    Some(it)
}
