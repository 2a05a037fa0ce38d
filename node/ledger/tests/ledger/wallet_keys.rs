//! A member signs with a bitcoin wallet. RSA has its vectors, and a system test with OpenSSL.

use bitcoin::hashes::Hash;
use bitcoin::secp256k1::{Message, Secp256k1, SecretKey};
use bitcoin::sign_message::{MessageSignature, signed_msg_hash};
use bitcoin::{Address, CompressedPublicKey, Network};
use dctrl_ledger::admit;
use dctrl_proto::action::signing_bytes;
use dctrl_proto::member_key::{fingerprint, key_proof_bytes, wallet_message};
use dctrl_proto::v1::{KeyAdd, KeyKind, KeyRevoke, MemberKey, TabTopUp};

use crate::common::{ALICE, Federation, Key};

pub(crate) fn secret(seed: u8) -> SecretKey {
    SecretKey::from_slice(&[seed; 32]).unwrap()
}

/// `kind` is what BIP-137 adds to the first byte.
pub(crate) fn signed(seed: u8, bytes: &[u8], kind: u8) -> Vec<u8> {
    let digest = Message::from_digest(signed_msg_hash(&wallet_message(bytes)).to_byte_array());
    let signature = Secp256k1::new().sign_ecdsa_recoverable(&digest, &secret(seed));
    let mut bytes = MessageSignature::new(signature, true).serialize().to_vec();
    bytes[0] += kind;
    bytes
}

#[test]
fn the_key_of_an_address_signs_until_it_is_revoked() {
    let (own, network) = (
        CompressedPublicKey(secret(1).public_key(&Secp256k1::new())),
        Network::Bitcoin,
    );
    let mut federation = Federation::new();
    for (address, kind) in [
        (Address::p2pkh(own, network), 0),
        (Address::p2shwpkh(&own, network), 4),
        (Address::p2wpkh(&own, network), 8),
        (Address::p2wpkh(&own, network), 0),
    ] {
        let public = address.to_string().into_bytes();
        let key = fingerprint(KeyKind::Secp256k1, &public);
        let new = MemberKey {
            key: key.clone(),
            kind: KeyKind::Secp256k1.into(),
            public,
            ..MemberKey::default()
        };
        let bytes = key_proof_bytes(&federation.cluster, &"alice".into());
        let add = |seed| KeyAdd {
            key: Some(new.clone()),
            proof: signed(seed, &bytes, kind),
        };
        assert_eq!(
            federation.submit(ALICE, &add(2)).unwrap_err().rule,
            "key.proof"
        );
        federation.submit(ALICE, &add(1)).unwrap();
        let [forged, genuine, late] = [2, 1, 1].map(|seed| {
            let mut action = federation.action(ALICE, &TabTopUp {});
            (action.key, action.signature) = (
                key.clone(),
                signed(seed, &signing_bytes(&action.body), kind),
            );
            action
        });
        // Those that are judged together keep their verdicts next to them.
        let plain = federation.action(ALICE, &TabTopUp {});
        let ids = [&genuine, &plain].map(|action| dctrl_proto::action::action_id(action).to_vec());
        let done = federation
            .block(&[forged, genuine, plain])
            .into_iter()
            .filter(|one| one.refusal.is_none());
        assert_eq!(done.map(|one| one.action_id).collect::<Vec<_>>(), ids);
        let first = KeyRevoke {
            key: Key::new(ALICE).public(),
            force: false,
        };
        assert_eq!(
            federation.submit(ALICE, &first).unwrap_err().rule,
            "key.last"
        );
        federation
            .submit(ALICE, &KeyRevoke { key, force: false })
            .unwrap();
        assert_eq!(
            admit(&federation.state, federation.now_ms, &late)
                .unwrap_err()
                .rule,
            "action.signature"
        );
    }
}
