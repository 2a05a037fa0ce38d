//! Personal data under a key of its own, and that key wrapped for data custodians: `person.proto`.

use dctrl_proto::v1::{
    DataKeeper, PersonalDetails, Refusal, RefusalCode, SealedDetails, SecretsShare, WrappedKey,
};
use dryoc::classic::crypto_box::{crypto_box_seal, crypto_box_seal_open};
use prost::Message;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use zeroize::Zeroizing;

use crate::{curve_public_of, random};

/// A data key, or the secret key of a data custodian.
pub type Key = Zeroizing<[u8; 32]>;

const SALT_BYTES: usize = 16;
/// What the ledger keeps, less the nonce and the tag.
const DETAILS_BYTES_MAX: usize = 4_096 - 28;

/// What is sealed for one member opens in no other's record.
fn cipher(key: &Key, member_id: &str) -> (LessSafeKey, Aad<String>) {
    let key = UnboundKey::new(&AES_256_GCM, &**key).expect("a key has 32 bytes");
    (
        LessSafeKey::new(key),
        Aad::from(format!("dctrl/person/1\0{member_id}")),
    )
}

/// Seals a member's details under a fresh key, which only these data custodians can unwrap.
///
/// # Errors
/// If the details are invalid, or there is no data custodian.
pub fn seal(
    member_id: &str,
    details: PersonalDetails,
    keepers: &[DataKeeper],
) -> Result<SealedDetails, Refusal> {
    let mut details = details.tidied();
    details.check()?;
    details.club_values.clear();
    details.earlier.clear();
    if details.mail_salt.len() != SALT_BYTES {
        details.mail_salt = random::<SALT_BYTES>().to_vec();
    }
    while details.encoded_len() > DETAILS_BYTES_MAX && !details.former_addresses.is_empty() {
        details.former_addresses.remove(0);
    }
    let (sealed, _) = seal_as_they_are(member_id, &details, keepers);
    if sealed.wraps.is_empty() {
        let message =
            "No data custodian has unsealed its vault yet, so personal data cannot be saved.";
        return Err(Refusal::rule(
            RefusalCode::Precond,
            "person.keeper",
            message,
        ));
    }
    Ok(sealed)
}

/// Like [`seal`] without its checks, for details that are stored already. Also returns the key.
///
/// # Panics
/// Never: AES-GCM takes far more.
#[must_use]
pub fn seal_as_they_are(
    member_id: &str,
    details: &PersonalDetails,
    custodians: &[DataKeeper],
) -> (SealedDetails, Key) {
    let (key, nonce) = (Key::new(random()), random::<NONCE_LEN>());
    let (mut bytes, (cipher, bound)) = (details.encode_to_vec(), cipher(&key, member_id));
    cipher
        .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), bound, &mut bytes)
        .expect("details are short");
    let sealed = SealedDetails {
        sealed: [&nonce, &bytes[..]].concat(),
        wraps: custodians.iter().filter_map(|it| wrap(&key, it)).collect(),
        has_mail: !details.own_or_guardians_mail().is_empty(),
        mail_digest: mail_digest(details),
        iban_digest: iban_digest(details),
        guardian_digest: guardian_digest(details),
    };
    (sealed, key)
}

fn digest(details: &PersonalDetails, text: &str) -> Vec<u8> {
    let key = hmac::Key::new(hmac::HMAC_SHA256, &details.mail_salt);
    hmac::sign(&key, text.as_bytes()).as_ref().to_vec()
}

/// Lets the ledger see whether an email address has changed, without learning the address.
#[must_use]
pub fn mail_digest(details: &PersonalDetails) -> Vec<u8> {
    digest(details, &details.own_or_guardians_mail().to_lowercase())
}

/// The same for the IBAN.
#[must_use]
pub fn iban_digest(details: &PersonalDetails) -> Vec<u8> {
    optional_digest(details, &details.iban)
}

/// The same for the guardian's email address.
#[must_use]
pub fn guardian_digest(details: &PersonalDetails) -> Vec<u8> {
    optional_digest(details, &details.guardian_mail.to_lowercase())
}

fn optional_digest(details: &PersonalDetails, text: &str) -> Vec<u8> {
    match text {
        "" => SealedDetails::ABSENT.to_vec(),
        text => digest(details, text),
    }
}

/// Decrypts details, which may not be tidied. Returns `None` for the wrong key or member.
#[must_use]
pub fn open(member_id: &str, sealed: &[u8], key: &Key) -> Option<PersonalDetails> {
    let (nonce, rest) = sealed.split_first_chunk()?;
    let (mut bytes, (cipher, bound)) = (rest.to_vec(), cipher(key, member_id));
    let plain = cipher
        .open_in_place(Nonce::assume_unique_for_key(*nonce), bound, &mut bytes)
        .ok()?;
    PersonalDetails::decode(&*plain)
        .ok()
        .map(PersonalDetails::tidied)
}

fn secrets_cipher(key: &Key, node: &str) -> (LessSafeKey, Aad<String>) {
    (
        cipher(key, "").0,
        Aad::from(format!("dctrl/secrets/1\0{node}")),
    )
}

/// Encrypts a node's secrets for these data custodians: `server.proto`.
#[must_use]
pub fn seal_secrets(node: &str, plain: &[u8], custodians: &[DataKeeper]) -> SecretsShare {
    let (key, nonce) = (Key::new(random()), random::<NONCE_LEN>());
    let (mut bytes, (cipher, bound)) = (plain.to_vec(), secrets_cipher(&key, node));
    cipher
        .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), bound, &mut bytes)
        .expect("secrets are short");
    SecretsShare {
        sealed: [&nonce, &bytes[..]].concat(),
        wraps: custodians.iter().filter_map(|it| wrap(&key, it)).collect(),
        digest: Vec::new(),
    }
}

/// Decrypts what `node` has shared, for the data custodian with this secret key.
#[must_use]
pub fn open_secrets(node: &str, share: &SecretsShare, secret: &Key) -> Option<Zeroizing<Vec<u8>>> {
    let key = share.wraps.iter().find_map(|it| unwrap(it, secret))?;
    let (nonce, rest) = share.sealed.split_first_chunk()?;
    let (mut bytes, (cipher, bound)) = (Zeroizing::new(rest.to_vec()), secrets_cipher(&key, node));
    let plain = cipher
        .open_in_place(Nonce::assume_unique_for_key(*nonce), bound, &mut bytes)
        .ok()?;
    Some(plain.to_vec().into())
}

/// Encrypts a data key for a data custodian. Returns `None` if the custodian's key is invalid.
#[must_use]
pub fn wrap(key: &Key, custodian: &DataKeeper) -> Option<WrappedKey> {
    let mut wrapped = vec![0; 80];
    crypto_box_seal(
        &mut wrapped,
        &**key,
        custodian.key.as_slice().try_into().ok()?,
    )
    .ok()?;
    Some(WrappedKey {
        node: custodian.node.clone(),
        key: custodian.key.clone(),
        wrapped,
        generation: 0,
    })
}

/// The data key, for the data custodian with this secret key.
#[must_use]
pub fn unwrap(wrap: &WrappedKey, secret: &Key) -> Option<Key> {
    let mut key = Key::default();
    crypto_box_seal_open(&mut *key, &wrap.wrapped, &curve_public_of(secret), secret).ok()?;
    Some(key)
}
