//! The ledger checks a passkey's response itself.

use base64::{Engine, engine::general_purpose::URL_SAFE_NO_PAD};
use dctrl_proto::member_key::passkey_challenge;
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};

use super::*;
use crate::clubs::merged;

pub(crate) struct Passkey(u8, EcdsaKeyPair);

impl Passkey {
    pub(crate) fn new(id: u8) -> Self {
        let (kind, random) = (&ECDSA_P256_SHA256_ASN1_SIGNING, SystemRandom::new());
        let secret = EcdsaKeyPair::generate_pkcs8(kind, &random).unwrap();
        Self(
            id,
            EcdsaKeyPair::from_pkcs8(kind, secret.as_ref(), &random).unwrap(),
        )
    }

    pub(crate) fn add(&self) -> Value {
        let public = format!(
            "3059301306072a8648ce3d020106082a8648ce3d030107034200{}",
            hex::encode(self.1.public_key())
        );
        json!({"credential_id": hex::encode([self.0]), "public": public})
    }

    pub(crate) fn sign_in(&self, all: &Federation, device: u8) -> Value {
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
        self.answer(at_ms, device, &client, "example.org", [flags, 0, 0, 0, 0])
    }

    /// `rest` holds the flags and the counter.
    fn answer(&self, at_ms: u64, device: u8, client: &str, rp_id: &str, rest: [u8; 5]) -> Value {
        let data = [digest(&SHA256, rp_id.as_bytes()).as_ref(), &rest].concat();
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

/// Signs a new device in at `https://example.org`. In `client`, `@` stands for the type and challenge.
fn attempt(
    all: &mut Federation,
    passkey: &Passkey,
    client: &str,
    rp_id: &str,
    rest: [u8; 5],
) -> String {
    let device = (100..).find(|seed| !all.can_sign(*seed)).unwrap();
    let challenge = URL_SAFE_NO_PAD.encode(passkey_challenge(
        &all.cluster,
        &Key::new(device).public(),
        all.now_ms,
    ));
    let client = client.replace(
        '@',
        &format!(r#""challenge": "{challenge}", "type": "webauthn.get""#),
    );
    let response = passkey.answer(all.now_ms, device, &client, rp_id, rest);
    all.says(
        NODES[0],
        "passkey.sign_in",
        &merged(response, json!({"origin": format!("https://{rp_id}")})),
    )
}

const CLIENT: &str = r#"{"origin":"https://example.org",@}"#;
const VERIFIED: [u8; 5] = [0b101, 0, 0, 0, 0];

#[test]
fn client_data_is_read_as_json_and_has_to_name_our_origin() {
    let (mut all, passkey) = with_passkey();
    for (client, is_good) in [
        (CLIENT, true),
        (&format!("\u{feff}{CLIENT}"), true),
        (
            r#" {"x":[1e999,{}],"crossOrigin":false,@,"origin":"https:\/\/example.org"}"#,
            true,
        ),
        ("{@}", false),
        (&format!("{CLIENT}x"), false),
        (r#"{@,"origin":"https://wiki.example.org"}"#, false),
        (r#"{@,"origin":"https://example.org:8443"}"#, false),
        (r#"{@,"origin":"http://example.org"}"#, false),
        (
            r#"{@,"origin":"https://example.org","crossOrigin":true}"#,
            false,
        ),
        (
            r#"{@,"origin":"https://example.org","topOrigin":"https://example.com"}"#,
            false,
        ),
        (
            r#"{@,"origin":"https://example.com","origin":"https://example.org"}"#,
            false,
        ),
    ] {
        let answer = attempt(&mut all, &passkey, client, "example.org", VERIFIED);
        assert_eq!(
            answer,
            if is_good { "" } else { "passkey.unknown" },
            "{client}"
        );
    }
}

#[test]
fn a_passkey_belongs_to_the_host_of_its_registration_or_else_of_its_first_use() {
    let ((mut all, older), newer) = (with_passkey(), Passkey::new(2));
    all.does(
        BOB,
        "passkey.add",
        merged(newer.add(), json!({"rp_id": "example.org"})),
    );
    assert_eq!(
        attempt(&mut all, &older, CLIENT, "example.org", VERIFIED),
        ""
    );
    for passkey in [&older, &newer] {
        for client in [CLIENT, &CLIENT.replace(".org", ".com")] {
            assert_eq!(
                attempt(&mut all, passkey, client, "example.com", VERIFIED),
                "passkey.unknown"
            );
        }
    }
}

#[test]
fn a_counter_has_to_rise_and_only_an_eligible_passkey_can_be_backed_up() {
    let (mut all, passkey) = with_passkey();
    let answers = [(0x05, 7), (0x05, 7), (0x05, 0), (0x15, 8), (0x1d, 8)].map(|(flags, count)| {
        attempt(
            &mut all,
            &passkey,
            CLIENT,
            "example.org",
            [flags, 0, 0, 0, count],
        )
    });
    assert_eq!(
        answers,
        [
            "",
            "passkey.counter",
            "passkey.counter",
            "passkey.unknown",
            ""
        ]
    );
}

/// Signs a new device in through a node that claims whichever origin the response has.
fn relay(all: &mut Federation, passkey: &Passkey, origin: &str) -> String {
    let device = (100..).find(|seed| !all.can_sign(*seed)).unwrap();
    let key = Key::new(device).public();
    let challenge = URL_SAFE_NO_PAD.encode(passkey_challenge(&all.cluster, &key, all.now_ms));
    let client = json!({"type": "webauthn.get", "challenge": challenge, "origin": origin});
    let response = passkey.answer(
        all.now_ms,
        device,
        &client.to_string(),
        "example.org",
        VERIFIED,
    );
    all.says(
        NODES[3],
        "passkey.sign_in",
        &merged(response, json!({"origin": origin})),
    )
}

fn announce(all: &mut Federation, node: u8, url: &str) {
    let key = hex::encode([node; 32]);
    let it = json!({"key": key, "before": key, "sends_mail": true, "pages_url": url});
    all.does(NODES[usize::from(node)], "keeper.announce", it);
}

const USUAL: &str = "https://example.org";
const OTHER: &str = "https://example.org:8443";

#[test]
fn a_passkey_works_on_another_port_only_once_its_club_has_moved_there() {
    let (mut all, passkey) = (club(), Passkey::new(1));
    let place = json!({"rp_id": "example.org", "port": 443});
    all.does(BOB, "passkey.add", merged(passkey.add(), place));
    announce(&mut all, 3, OTHER);
    assert_eq!(
        [OTHER, USUAL].map(|it| relay(&mut all, &passkey, it)),
        ["passkey.unknown", ""]
    );
    announce(&mut all, 0, OTHER);
    assert_eq!(
        [OTHER, USUAL].map(|it| relay(&mut all, &passkey, it)),
        ["", "passkey.unknown"]
    );
}

#[test]
fn a_passkey_without_a_port_gets_that_of_its_club() {
    let (mut all, passkey) = with_passkey();
    announce(&mut all, 0, OTHER);
    announce(&mut all, 3, USUAL);
    assert_eq!(
        [USUAL, OTHER].map(|it| relay(&mut all, &passkey, it)),
        ["passkey.unknown", ""]
    );
}

#[test]
fn a_passkey_confirms_a_device_of_its_own_member_and_gives_it_no_more_rights() {
    let (mut all, passkey) = with_passkey();
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    let answers =
        [PHONE, ALICE].map(|it| all.says(NODES[0], "passkey.sign_in", &passkey.sign_in(&all, it)));
    assert_eq!(answers, ["", "key.held"]);
    assert_eq!(
        all.says(PHONE, "passkey.add", &Passkey::new(2).add()),
        "key.everyday"
    );
}
