//! The ledger checks a passkey's response itself.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_proto::member_key::passkey_challenge;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};

use super::*;
use crate::clubs::merged;

pub(super) struct Passkey(u8, EcdsaKeyPair);

impl Passkey {
    pub(super) fn new(id: u8) -> Self {
        let (kind, random) = (&ECDSA_P256_SHA256_ASN1_SIGNING, SystemRandom::new());
        let secret = EcdsaKeyPair::generate_pkcs8(kind, &random).unwrap();
        Self(
            id,
            EcdsaKeyPair::from_pkcs8(kind, secret.as_ref(), &random).unwrap(),
        )
    }

    pub(super) fn add(&self) -> Value {
        let public = format!(
            "3059301306072a8648ce3d020106082a8648ce3d030107034200{}",
            hex::encode(self.1.public_key())
        );
        json!({"credential_id": hex::encode([self.0]), "public": public})
    }

    pub(super) fn sign_in(&self, all: &Federation, device: u8) -> Value {
        self.respond(&all.cluster, all.now_ms, device, "webauthn.get", 0b101)
    }

    fn respond(&self, cluster: &[u8], at_ms: u64, device: u8, kind: &str, flags: u8) -> Value {
        let challenge = URL_SAFE_NO_PAD.encode(passkey_challenge(
            cluster,
            &Key::new(device).public(),
            at_ms,
        ));
        let client = format!(
            r#"{{"type":"{kind}","challenge":"{challenge}","origin":"https://example.org"}}"#
        );
        let data = [&[7; 32][..], &[flags, 0, 0, 0, 1]].concat();
        let signed = [&data, digest(&SHA256, client.as_bytes()).as_ref()].concat();
        json!({
            "member_id": "bob", "credential_id": hex::encode([self.0]), "key": public(device), "requested_ms": at_ms,
            "authenticator_data": hex::encode(data), "client_data": hex::encode(client),
            "signature": hex::encode(self.1.sign(&SystemRandom::new(), &signed).unwrap()),
        })
    }
}

fn with_passkey() -> (Federation, Passkey) {
    let (mut all, passkey) = (club(), Passkey::new(1));
    all.does(BOB, "passkey.add", passkey.add());
    (all, passkey)
}

#[test]
fn a_passkey_gives_a_new_device_full_rights_at_any_node_and_only_once() {
    let (mut all, passkey) = with_passkey();
    let response = passkey.sign_in(&all, PHONE);
    all.does(NODES[3], "passkey.sign_in", response.clone());
    all.does(PHONE, "key.revoke", json!({"key": public(BOB)}));
    assert!(!all.can_sign(BOB));

    all.does(NODES[3], "passkey.sign_in", passkey.sign_in(&all, TABLET));
    all.does(TABLET, "key.revoke", json!({"key": public(PHONE)}));
    assert_eq!(
        all.says(NODES[3], "passkey.sign_in", &response),
        "passkey.expired"
    );
}

#[test]
fn a_node_can_change_nothing_of_a_response() {
    let (mut all, passkey) = with_passkey();
    all.does(ALICE, "passkey.add", Passkey::new(1).add());
    let (good, cluster, now_ms) = (passkey.sign_in(&all, PHONE), all.cluster, all.now_ms);
    for (what, response) in [
        (
            "another key",
            merged(good.clone(), json!({"key": public(TABLET)})),
        ),
        (
            "another time",
            merged(good.clone(), json!({"requested_ms": now_ms + 1})),
        ),
        (
            "another member",
            merged(good.clone(), json!({"member_id": "alice"})),
        ),
        (
            "nobody",
            merged(good.clone(), json!({"member_id": "nobody"})),
        ),
        (
            "no data",
            merged(good.clone(), json!({"authenticator_data": ""})),
        ),
        ("another passkey", Passkey::new(1).sign_in(&all, PHONE)),
        (
            "another federation",
            passkey.respond(&[9; 32], now_ms, PHONE, "webauthn.get", 0b101),
        ),
        (
            "a registration",
            passkey.respond(&cluster, now_ms, PHONE, "webauthn.create", 0b101),
        ),
        (
            "an unverified user",
            passkey.respond(&cluster, now_ms, PHONE, "webauthn.get", 0b001),
        ),
    ] {
        assert_eq!(
            all.says(NODES[0], "passkey.sign_in", &response),
            "passkey.unknown",
            "{what}"
        );
    }
    all.wait(HOUR / 6);
    assert_eq!(
        all.says(NODES[0], "passkey.sign_in", &good),
        "passkey.expired"
    );
}

#[test]
fn adding_a_passkey_takes_full_rights_and_nobody_can_block_it() {
    let (mut all, passkey) = (club(), Passkey::new(1));
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    assert_eq!(
        [PHONE, ALICE, BOB, BOB].map(|key| all.says(key, "passkey.add", &passkey.add())),
        ["key.everyday", "", "", "key.held"]
    );
    assert_eq!(
        all.says(
            BOB,
            "passkey.add",
            &json!({"credential_id": "01", "public": public(1)})
        ),
        "passkey.kind"
    );
    // `key.add` answers as it does in the released protocol versions.
    let key = json!({"key": {"kind": "Passkey", "key": public(1)}});
    assert_eq!(all.says(BOB, "key.add", &key), "key.kind");
}

#[test]
fn signing_in_again_and_again_displaces_the_oldest_such_device() {
    let (mut all, passkey) = with_passkey();
    for seed in 100..116 {
        all.does(NODES[0], "passkey.sign_in", passkey.sign_in(&all, seed));
    }
    assert_eq!(
        [BOB, 101, 102, 115].map(|seed| all.can_sign(seed)),
        [true, false, true, true]
    );
}

#[test]
fn signing_in_with_somebody_elses_former_key_is_refused() {
    let (mut all, passkey) = with_passkey();
    add(&mut all, ALICE, "alice", PHONE, None).unwrap();
    all.does(PHONE, "key.revoke", json!({"key": public(ALICE)}));
    all.wait(HOUR);
    let sign_in = passkey.sign_in(&all, ALICE);
    assert_eq!(
        all.says(NODES[3], "passkey.sign_in", &sign_in),
        "key.former"
    );
}
